//! Finds the entry that some files are a new version of.

use kreisnetz_api::DraftText;
use kreisnetz_entries::text::clean_line;
use toml::Table;

use super::fields::{fields_of, is_software, text_of};
use super::{DOCUMENTS, Evidence, Share};
use crate::files::names::has_extension;
use crate::planner::{short_stem, stem};

/// One of our entries that a [`Share`] may replace.
#[derive(Clone, Copy, Debug)]
pub struct Predecessor<'a> {
    pub entry: &'a DraftText,
    /// Whether the author's word or the history selects it, and no other. A mere name never decides.
    pub is_certain: bool,
}

type Rule<'r> = &'r dyn Fn(&DraftText, &Table) -> bool;

impl Share {
    /// Returns the one of our `assets` that this is probably a new version of. A `title` that the author
    /// gave decides alone.
    pub fn predecessor<'a>(
        &self,
        assets: &'a [DraftText],
        found: &Evidence,
        title: Option<&str>,
    ) -> Option<Predecessor<'a>> {
        let assets: Vec<_> = assets
            .iter()
            .map(|asset| (asset, fields_of(asset)))
            .collect();
        let first = |rule: Rule<'_>| {
            let mut matches = assets.iter().filter(|(asset, fields)| rule(asset, fields));
            let (entry, _) = matches.next()?;
            let is_certain = matches.next().is_none();
            Some(Predecessor { entry, is_certain })
        };
        let is_named = |asset: &DraftText, fields: &Table, name: &str| {
            let may_be_any_sort = title.is_some() && !has_extension(&self.name, DOCUMENTS);
            // A concept does not replace the program of the same name, but a folder of tables can be one.
            let is_same_sort = is_software(fields) == is_software(&found.guessed)
                || (is_software(fields) && self.tree.is_some())
                || self.is_main_file_of(fields)
                || may_be_any_sort;
            is_same_sort && has_name(asset, fields, name)
        };
        if let Some(title) = title {
            return first(&|asset, fields| is_named(asset, fields, title));
        }

        let history = |asset: &'_ DraftText| self.checkout.as_ref().zip(asset.commit.clone());
        let is_in_history = |asset: &DraftText| {
            history(asset).is_some_and(|(checkout, commit)| checkout.has_commit(&commit))
        };
        // Many repositories keep the texts of their template, so unrelated ones share a name.
        let is_unrelated = |asset: &DraftText| {
            history(asset).is_some_and(|(checkout, commit)| checkout.is_unrelated_to(&commit))
        };
        let is_top = self.is_top();
        let repository =
            text_of(&found.guessed, "repository").or(text_of(&found.proposed, "repository"));
        // A shallow clone lacks the commit of the last release, but it knows its repository.
        let has_repository = |asset: &DraftText, fields: &Table| {
            let is_same = repository.is_some() && text_of(fields, "repository") == repository;
            is_same && asset.commit.is_some() && !is_unrelated(asset)
        };

        let certain: [Rule<'_>; 4] = [
            &|asset, fields| {
                let mut names = found.stated_names.iter();
                names.any(|name| is_named(asset, fields, name)) && !is_unrelated(asset)
            },
            // One repository can have several entries.
            &|asset, fields| is_named(asset, fields, &found.name) && is_in_history(asset),
            &|asset, fields| is_top && has_repository(asset, fields),
            &|asset, _| is_top && is_in_history(asset),
        ];
        let guesses: [Rule<'_>; 2] = [
            &|_, fields| self.is_main_file_of(fields) && !is_software(fields),
            &|asset, fields| is_named(asset, fields, &found.name) && !is_unrelated(asset),
        ];
        certain.into_iter().find_map(first).or_else(|| {
            let Predecessor { entry, .. } = guesses.into_iter().find_map(first)?;
            Some(Predecessor {
                entry,
                is_certain: false,
            })
        })
    }
}

/// Whether `name` is the title of `asset`, or was its first one. The slug keeps that.
fn has_name(asset: &DraftText, fields: &Table, name: &str) -> bool {
    let name = clean_line(name);
    let present = text_of(fields, "title").unwrap_or_default();
    let had_name = [stem, short_stem]
        .into_iter()
        .any(|slug_of| asset.slug == Some(slug_of(&name)) && slug_of(present) != slug_of(&name));
    had_name || clean_line(present).to_lowercase() == name.to_lowercase()
}
