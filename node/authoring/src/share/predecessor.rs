//! Finds the entry that some files are a new version of.

use kreisnetz_api::DraftText;
use kreisnetz_entries::schema::FieldName;
use kreisnetz_entries::text::clean_line;

use super::fields::{AssetFields, is_main, path_of};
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

/// One of our entries, parsed once for all the files that a command publishes.
#[derive(Debug)]
pub struct OwnAsset<'a> {
    entry: &'a DraftText,
    fields: AssetFields,
    title: Name,
}

impl<'a> OwnAsset<'a> {
    pub fn new(entry: &'a DraftText) -> Self {
        let fields = AssetFields::of(entry);
        let title = Name::new(fields.text(FieldName::Title).unwrap_or_default());
        Self {
            entry,
            fields,
            title,
        }
    }

    /// Whether `name` is the title, or was the first one. The slug keeps that.
    fn has_name(&self, name: &Name) -> bool {
        let mut slugs = name.slugs.iter().zip(&self.title.slugs);
        self.title.lowercase == name.lowercase
            || slugs
                .any(|(slug, present)| self.entry.slug.as_ref() == Some(slug) && present != slug)
    }
}

/// The forms in which titles are compared.
#[derive(Debug)]
struct Name {
    lowercase: String,
    slugs: [String; 2],
}

impl Name {
    fn new(text: &str) -> Self {
        let text = clean_line(text);
        Self {
            lowercase: text.to_lowercase(),
            slugs: [stem(&text), short_stem(&text)],
        }
    }
}

type Rule<'r> = &'r dyn Fn(&OwnAsset<'_>) -> bool;

impl Share {
    fn is_main_file_of(&self, fields: &AssetFields) -> bool {
        let mut files = fields.files().iter();
        files.any(|file| is_main(file) && path_of(file) == self.name)
    }

    /// Returns the one of our `assets` that this is probably a new version of. A `title` that the author
    /// gave decides alone.
    pub fn predecessor<'a>(
        &self,
        assets: &[OwnAsset<'a>],
        found: &Evidence,
        title: Option<&str>,
    ) -> Option<Predecessor<'a>> {
        let first = |rule: Rule<'_>| {
            let mut matches = assets.iter().filter(|asset| rule(asset));
            let entry = matches.next()?.entry;
            let is_certain = matches.next().is_none();
            Some(Predecessor { entry, is_certain })
        };
        let may_be_any_sort = title.is_some() && !has_extension(&self.name, DOCUMENTS);
        let is_named = |asset: &OwnAsset<'_>, name: &Name| {
            let fields = &asset.fields;
            // A concept does not replace the program of the same name, but a folder of tables can be one.
            asset.has_name(name)
                && (fields.is_software() == found.guessed.is_software()
                    || (fields.is_software() && self.tree.is_some())
                    || self.is_main_file_of(fields)
                    || may_be_any_sort)
        };
        if let Some(title) = title.map(Name::new) {
            return first(&|asset| is_named(asset, &title));
        }

        let history = |asset: &OwnAsset<'_>| self.checkout.as_ref().zip(asset.entry.commit.clone());
        let is_in_history = |asset: &OwnAsset<'_>| {
            history(asset).is_some_and(|(checkout, commit)| checkout.has_commit(&commit))
        };
        // Many repositories keep the texts of their template, so unrelated ones share a name.
        let is_unrelated = |asset: &OwnAsset<'_>| {
            history(asset).is_some_and(|(checkout, commit)| checkout.is_unrelated_to(&commit))
        };
        let is_top = self.is_top();
        let repository = found
            .guessed
            .text(FieldName::Repository)
            .or(found.proposed.text(FieldName::Repository));
        // A shallow clone lacks the commit of the last release, but it knows its repository.
        let has_repository = |asset: &OwnAsset<'_>| {
            let is_same =
                repository.is_some() && asset.fields.text(FieldName::Repository) == repository;
            is_same && asset.entry.commit.is_some() && !is_unrelated(asset)
        };

        let name = Name::new(&found.name);
        let stated: Vec<_> = found
            .stated_names
            .iter()
            .map(|name| Name::new(name))
            .collect();
        let certain: [Rule<'_>; 4] = [
            &|asset| stated.iter().any(|name| is_named(asset, name)) && !is_unrelated(asset),
            // One repository can have several entries.
            &|asset| is_named(asset, &name) && is_in_history(asset),
            &|asset| is_top && has_repository(asset),
            &|asset| is_top && is_in_history(asset),
        ];
        let guesses: [Rule<'_>; 2] = [
            &|asset| self.is_main_file_of(&asset.fields) && !asset.fields.is_software(),
            &|asset| is_named(asset, &name) && !is_unrelated(asset),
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
