//! Gathers what the name and the files say about a share, before its author is asked.

use kreisnetz_api::Problem;
use kreisnetz_api::failure::Failure;
use kreisnetz_blobs::open_beneath;
use kreisnetz_entries::markdown::is_markdown;
use kreisnetz_entries::schema::FieldName;
use kreisnetz_entries::vocabulary::AssetType;
use toml::Table;

use super::fields::{AssetFields, report_unfit, text_of};
use super::{Share, document, release, suggestions};
use crate::files::git::Checkout;
use crate::files::licences;
use crate::files::names::is_publiccode;
use crate::publiccode::Publiccode;

/// The fields that the author is asked for. The file may have those of the original of a fork.
const ANSWERS: [FieldName; 3] = [FieldName::Title, FieldName::Summary, FieldName::Repository];

/// What the name and the files say about a [`Share`].
#[derive(Debug, Default)]
pub struct Evidence {
    /// The fields that its `publiccode.yml` states for every release.
    pub stated: AssetFields,
    /// The title, summary and repository in that file. They may be those of the original of a fork, so
    /// they only stand in for the author's first answers.
    pub proposed: AssetFields,
    /// The suggested answers.
    pub guessed: AssetFields,
    /// The title inside a document.
    pub heading: Option<String>,
    /// A summary that is not German, as a help for writing one.
    pub foreign_summary: Option<String>,
    /// The name that suggests an earlier release. It need not be fit for a title.
    pub(super) name: String,
    /// The names in its `publiccode.yml`.
    pub(super) stated_names: Vec<String>,
    /// The fields for which that file has a value that was refused.
    pub(super) left_out: Vec<String>,
}

impl Share {
    /// Reads the document, or the `publiccode.yml`, README and licence of a folder.
    ///
    /// # Errors
    ///
    /// `import_invalid` if the `publiccode.yml` cannot be parsed.
    pub fn evidence(&self, problems: &mut Vec<Problem>) -> Result<Evidence, Failure> {
        let mut found = if self.looks_like_software() {
            self.software_evidence(problems)?
        } else {
            self.document_evidence()
        };
        // An entry cannot do without a title.
        if !found.guessed.contains(FieldName::Title) {
            report_unfit(&self.label, FieldName::Title, &found.name, problems);
            let asset_type = found.guessed.asset_type();
            let title = asset_type.unwrap_or(AssetType::Document).label("de");
            found.guessed.set(FieldName::Title, title);
        }
        Ok(found)
    }

    fn document_evidence(&self) -> Evidence {
        let mut found = Evidence {
            name: suggestions::title_of_name(self.stem()),
            ..Evidence::default()
        };
        if self.tree.is_some() {
            suggestions::suggest(
                &mut found.guessed,
                FieldName::Title,
                suggestions::title(&found.name),
            );
            return found;
        }

        // Publishing reports why a file cannot be read.
        let file = self
            .home
            .as_user(&self.path, || open_beneath(self.parent(), &self.name));
        let reading = match file {
            Ok(file) => kreisnetz_extract::read(&self.name, file).ok().flatten(),
            Err(_) => None,
        };
        let reading = reading.unwrap_or_default();
        found.guessed = document::suggest(&self.name, &reading);
        found.heading = document::own_title(&reading);
        found
    }

    fn software_evidence(&self, problems: &mut Vec<Problem>) -> Result<Evidence, Failure> {
        let (mut stated, original_name, left_out) = self.read_publiccode(problems)?;
        let proposed = AssetFields(take_answers(&mut stated));
        let title = proposed.text(FieldName::Title).map(str::to_owned);
        let stated_names = title.into_iter().chain(original_name).collect();

        let readme = self
            .readme()
            .and_then(|name| self.read(name, problems).filter(|_| is_markdown(name)));
        let (heading, sentence) = suggestions::title_and_summary(&readme.unwrap_or_default());
        let (stem, _) = release::split_name(self.stem());
        let name = proposed
            .text(FieldName::Title)
            .map(str::to_owned)
            .or(heading)
            .unwrap_or_else(|| suggestions::title_of_name(stem));

        let (german, foreign) = match sentence {
            Some(sentence) if suggestions::is_german(&sentence) => (Some(sentence), None),
            other => (None, other),
        };
        let summary = proposed
            .text(FieldName::Summary)
            .map(str::to_owned)
            .or(german);
        let english = proposed.english_text(FieldName::Summary).map(str::to_owned);
        let foreign_summary = english.or(foreign).filter(|_| summary.is_none());

        let origin = self.checkout.as_ref().and_then(Checkout::origin);
        let mut guessed = AssetFields::default();
        guessed.set_type(AssetType::Software);
        for (field, value) in [
            (FieldName::Title, suggestions::title(&name)),
            (FieldName::Summary, summary),
            (
                FieldName::Licence,
                licences::of_files(&self.licence_texts()),
            ),
            (
                FieldName::Repository,
                origin.as_deref().and_then(suggestions::web_address),
            ),
        ] {
            suggestions::suggest(&mut guessed, field, value);
        }
        Ok(Evidence {
            stated: AssetFields(stated),
            proposed,
            guessed,
            heading: None,
            foreign_summary,
            name,
            stated_names,
            left_out,
        })
    }

    /// Returns the fields of the `publiccode.yml`, its `name`, and the fields that were left out.
    fn read_publiccode(
        &self,
        problems: &mut Vec<Problem>,
    ) -> Result<(Table, Option<String>, Vec<String>), Failure> {
        let Some(name) = self.top_file(is_publiccode) else {
            return Ok(Default::default());
        };
        let Some(bytes) = self.bytes(name) else {
            return Ok(Default::default());
        };
        let mut read = Publiccode::read_with(name, &bytes, &|path| self.format_of(path))?;
        // The author is asked for a summary that the file cannot give.
        let is_asked = |key: &String| key.ends_with(".shortDescription");
        read.problems
            .retain(|problem| !problem.key.as_ref().is_some_and(is_asked));
        problems.extend(read.problems);
        Ok((for_entry(read.fields), read.name, read.left_out))
    }
}

/// Returns the fields of a `publiccode.yml` that hold for every release.
pub(super) fn for_entry(mut fields: Table) -> Table {
    // Authors forget to update version and date, and the file itself names no type of asset.
    for key in ["kind", "version", "released", "type"] {
        fields.remove(key);
    }
    // The file may name a git remote, possibly with credentials, where the entry needs a web address.
    if let Some(address) = text_of(&fields, "repository").and_then(suggestions::web_address) {
        fields.insert("repository".into(), address.into());
    }
    fields
}

pub(super) fn take_answers(stated: &mut Table) -> Table {
    let answers = ANSWERS.into_iter();
    answers
        .filter_map(|field| stated.remove_entry(field.as_str()))
        .collect()
}
