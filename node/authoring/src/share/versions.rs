//! Finds the version of a release in the tags of its commit, or in its name.

use kreisnetz_api::{DraftText, Problem};
use kreisnetz_entries::schema::FieldName;

use super::fields::AssetFields;
use super::{Share, release};
use crate::files::git::Checkout;

impl Share {
    /// Returns the commit's tags that name a version of this folder, each with that version.
    pub(super) fn version_tags(&self, checkout: &Checkout) -> Vec<(String, String)> {
        let origin = checkout.origin().unwrap_or_default();
        let mut names = vec![self.name.as_str()];
        // A clone may lie in a folder of any name.
        if self.is_top()
            && let Some(repository_name) = origin.trim_end_matches(".git").rsplit(['/', ':']).next()
        {
            names.push(repository_name);
        }
        let tags = checkout.tags.iter().filter_map(|tag| {
            let version = names
                .iter()
                .find_map(|name| release::version_of_tag(tag, name))?
                .to_owned();
            Some((tag.clone(), version))
        });
        tags.collect()
    }

    /// Returns what the name of a package suggests, if it has a version in it but does not clearly end in one.
    pub fn unclear_versions(&self) -> Option<[&str; 2]> {
        let (_, Some(rest)) = release::split_name(self.stem()) else {
            return None;
        };
        let is_unclear = self.checkout.is_none() && release::plain_version(self.stem()).is_none();
        let numbers = rest
            .split(|c: char| !c.is_ascii_digit() && c != '.')
            .next()?;
        is_unclear.then_some([numbers.trim_end_matches('.'), rest])
    }

    /// Returns the version that the author has `typed`. A script passes its tag on, whose name is no part of it.
    pub fn typed_version(&self, typed: &str) -> String {
        let mut tags = self
            .checkout
            .iter()
            .flat_map(|checkout| self.version_tags(checkout));
        let named =
            tags.find(|(tag, version)| tag == typed && tag.len() > version.len() + "v".len());
        named.map_or_else(|| typed.to_owned(), |(_, version)| version)
    }

    /// Returns the versions that the commit gives, or the name of software. Among several, the author has to
    /// choose. An author who `can_be_asked` is also offered what other tags suggest.
    pub fn versions(
        &self,
        fields: &AssetFields,
        earlier: Option<&DraftText>,
        can_be_asked: bool,
    ) -> Vec<String> {
        let Some(checkout) = &self.checkout else {
            let version = release::plain_version(self.stem()).filter(|_| fields.is_software());
            return version.into_iter().map(str::to_owned).collect();
        };

        let mut versions = Vec::new();
        for (_, version) in self.version_tags(checkout) {
            if !versions.contains(&version) {
                versions.push(version);
            }
        }
        // A commit that is published again keeps the name that its author gave it.
        if let Some(earlier) = earlier
            && earlier.commit.as_ref() == Some(&checkout.commit)
            && let Some(published) = AssetFields::of(earlier).text(FieldName::Version)
            && (versions.is_empty() || versions.iter().any(|version| version == published))
        {
            return vec![published.to_owned()];
        }
        if versions.is_empty() {
            if can_be_asked {
                let tags = checkout.tags.iter();
                let guesses = tags.filter_map(|tag| release::version_at_end(tag));
                versions.extend(guesses.map(str::to_owned));
            }
            versions.push(format!("git-{:.8}", checkout.commit));
        }
        versions
    }

    /// Sets the `version` with its date and its notes.
    pub fn set_release(
        &self,
        fields: &mut AssetFields,
        version: &str,
        problems: &mut Vec<Problem>,
    ) {
        // The author may have corrected the notes of the published version.
        if fields.text(FieldName::Version) != Some(version) {
            fields.set(FieldName::Version, version);
            fields.remove(FieldName::Released);
            fields.remove(FieldName::ReleaseNotes);
            if let Some(notes) = self.notes(version, problems) {
                fields.set(FieldName::ReleaseNotes, &notes);
            }
        }
        if let Some(date) = self.checkout.as_ref().and_then(Checkout::date) {
            fields.set(FieldName::Released, &date.to_string());
        }
    }
}
