//! A fake draft context with test publishers, references and files.

use std::collections::BTreeMap;

use jiff::civil::{Date, date};
use kreisnetz_entries::draft::{Context, Draft, ListedFile, Problem, RefError, Resolved};
use kreisnetz_entries::entry::{Entry, EntryRef, Writer};
use kreisnetz_entries::manifest::ManifestFile;
use kreisnetz_entries::reference::Reference;
use kreisnetz_entries::{LocalNode, Slug};
use kreisnetz_identity::{Class, Digest, PublisherId};

/// Publication date of all examples.
pub(crate) const TODAY: Date = date(2026, 11, 23);

/// A fake publisher that serves as the context for drafts.
pub(crate) struct Author {
    pub(crate) writer: Writer,
    pub(crate) today: Date,
    pub(crate) published: BTreeMap<String, Entry>,
    /// Size reported for every file, in bytes.
    pub(crate) file_size: u64,
    /// The local node, if any.
    pub(crate) node: Option<LocalNode>,
}

pub(crate) fn id_of(name: &str) -> PublisherId {
    PublisherId::from(Digest::of(name.as_bytes()))
}

/// Returns an author for a county in the official list.
pub(crate) fn county(slug: &str) -> Author {
    let ags = kreisnetz_entries::county::find(slug).unwrap().ags();
    author(Writer::new(id_of(slug), Class::County, Some(ags)))
}

/// Returns an author for a fictional research institute.
pub(crate) fn partner() -> Author {
    author(Writer::new(id_of("begleitforschung"), Class::Partner, None))
}

fn author(writer: Writer) -> Author {
    Author {
        writer,
        today: TODAY,
        published: BTreeMap::new(),
        file_size: 1000,
        node: None,
    }
}

impl Context for Author {
    fn author(&self) -> Writer {
        self.writer
    }

    fn today(&self) -> Date {
        self.today
    }

    fn previous(&self, slug: &Slug) -> Option<Entry> {
        self.published.get(slug.as_str()).cloned()
    }

    fn resolve_ref(&self, reference: &Reference, _: &[&str]) -> Result<EntryRef, RefError> {
        if reference.slug().as_str() == "gibt-es-nicht" {
            return Err(RefError::NotFound);
        }
        let publisher = reference.publisher().map_or(self.writer.id(), id_of);
        Ok(EntryRef::new(publisher, reference.slug().clone()).with_ags(
            reference.publisher().map_or(self.writer.ags(), |name| {
                Some(kreisnetz_entries::county::find(name).ok()?.ags())
            }),
        ))
    }

    fn files(&self, _: &Slug, listed: &ListedFile) -> Vec<ManifestFile> {
        let path = &listed.path;
        let file = ManifestFile::new(path.clone(), self.file_size, [7; 32], [8; 32]);
        if path.as_str() == "fehlt.pdf" {
            Vec::new()
        } else {
            vec![file]
        }
    }

    fn local_node(&self) -> Option<&LocalNode> {
        self.node.as_ref()
    }
}

impl Author {
    /// Resolves a draft, panicking on errors.
    pub(crate) fn publish(&self, slug: &str, toml: &str) -> Resolved {
        match self.try_publish(slug, toml) {
            Ok(resolved) => resolved,
            Err(problems) => panic!("{slug}: {problems:#?}"),
        }
    }

    pub(crate) fn try_publish(&self, slug: &str, toml: &str) -> Result<Resolved, Vec<Problem>> {
        Draft::parse(&format!("drafts/{slug}.toml"), toml)?.resolve(self)
    }

    /// Publishes a draft and remembers the entry, so that later calls treat it as the published
    /// version.
    pub(crate) fn publish_and_store(&mut self, slug: &str, toml: &str) -> Entry {
        let entry = self.publish(slug, toml).entry().clone();
        self.published.insert(slug.to_owned(), entry.clone());
        entry
    }

    /// Returns the identifier and key of each error and warning.
    pub(crate) fn problems(&self, slug: &str, toml: &str) -> Vec<(&'static str, String)> {
        let problems = match self.try_publish(slug, toml) {
            Ok(resolved) => resolved.warnings().to_vec(),
            Err(problems) => problems,
        };
        problems
            .into_iter()
            .map(|problem| (problem.slug, problem.key))
            .collect()
    }

    /// Asserts that a draft has exactly this one problem.
    #[track_caller]
    pub(crate) fn assert_problem(&self, slug: &str, toml: &str, problem: &str, key: &str) {
        assert_eq!(
            self.problems(slug, toml),
            [(problem_name(problem), key.to_owned())]
        );
    }
}

#[track_caller]
fn problem_name(name: &str) -> &'static str {
    kreisnetz_entries::schema::PROBLEM_SLUGS
        .iter()
        .find(|known| **known == name)
        .unwrap()
}

/// Replaces the line that sets `key`, or removes it if `value` is `None`.
#[track_caller]
pub(crate) fn edit(toml: &str, key: &str, value: Option<&str>) -> String {
    let start = format!("{key} = ");
    assert!(
        toml.lines().any(|line| line.starts_with(&start)),
        "draft does not set {key}"
    );
    let lines = toml
        .lines()
        .filter_map(|line| match (line.starts_with(&start), value) {
            (false, _) => Some(line.to_owned()),
            (true, Some(value)) => Some(format!("{start}{value}")),
            (true, None) => None,
        });
    lines.collect::<Vec<_>>().join("\n")
}

/// Prepends a line to a draft.
pub(crate) fn add(toml: &str, line: &str) -> String {
    format!("{line}\n{toml}")
}

/// Returns `draft` with `key` set to `value`. The key is added if it is missing.
pub(crate) fn set(draft: &str, key: &str, value: &str) -> String {
    if draft
        .lines()
        .any(|line| line.starts_with(&format!("{key} = ")))
    {
        edit(draft, key, Some(value))
    } else {
        add(draft, &format!("{key} = {value}"))
    }
}
