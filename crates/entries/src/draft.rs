//! Drafts: the TOML form of an entry, and its conversion into the entry.
//!
//! A draft is first parsed and then resolved into the bytes of an entry. The caller supplies
//! references, files, the previous version and the date through [`Context`]. A single run reports
//! all problems, each with its line and column. This module does no I/O.

mod context;
mod exclude;
mod files;
mod lower;
mod order;
mod source;

use std::collections::BTreeMap;

pub use context::{Context, RefError};
pub use exclude::{assigns_password, contains_secret, is_excluded, is_secret_name};
pub use files::ListedFile;
use jiff::civil::Date;
pub use order::order;
use source::{Source, SourcePosition};

use crate::entry::EntryRef;
use crate::{
    ENTRY_BYTES_MAX, LocalNode, Slug,
    entry::Entry,
    kind::{Kind, KindError},
    manifest::Manifest,
    reference::Reference,
    schema::{self, Issue, Level, Path, Schema, ValidationContext, slug},
    tree::{Tree, TreeMap},
};
use lower::{Lowered, Lowering};

pub const DRAFT_BYTES_MAX: usize = 256 * 1024;

/// Entry kinds whose references can reveal which software version the author runs.
const STATES_USE: [Kind; 3] = [Kind::Adoption, Kind::Service, Kind::Report];

/// A diagnostic for a draft, with its location and message arguments.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Problem {
    pub level: Level,
    /// File name, as passed by the caller.
    pub file: String,
    /// Line number, starting at 1.
    pub line: usize,
    /// Column in characters, starting at 1.
    pub column: usize,
    /// The affected key, such as `links[0].url`. Empty if the problem concerns the entire file.
    pub key: String,
    /// Problem identifier, one of [`schema::PROBLEM_SLUGS`].
    pub slug: &'static str,
    /// Message arguments, as listed by [`schema::problem_args`].
    pub args: BTreeMap<&'static str, String>,
}

/// A parsed draft. Only its TOML syntax and its file name have been validated.
#[derive(Clone, Debug)]
pub struct Draft {
    slug: Slug,
    source: Source,
}

/// The result of converting a draft into an entry.
#[derive(Clone, Debug)]
pub struct Resolved {
    entry: Entry,
    manifest: Option<Manifest>,
    changed: bool,
    warnings: Vec<Problem>,
}

impl Resolved {
    pub const fn entry(&self) -> &Entry {
        &self.entry
    }

    /// Returns the manifest, if the entry has files.
    pub const fn manifest(&self) -> Option<&Manifest> {
        self.manifest.as_ref()
    }

    /// Returns whether the entry is new or differs from its previous version.
    pub const fn is_changed(&self) -> bool {
        self.changed
    }

    /// Returns the problems that do not prevent publishing.
    pub fn warnings(&self) -> &[Problem] {
        &self.warnings
    }
}

/// A checked draft: its problems and the partially built entry.
struct Checked {
    root: TreeMap,
    manifest: Option<Manifest>,
    problems: Vec<Problem>,
}

impl Draft {
    /// Parses a draft. `file` is the name used in diagnostics. Its last component, without `.toml`,
    /// becomes the entry's slug.
    ///
    /// # Errors
    ///
    /// Returns all syntax errors. Also fails if the file name is not a valid slug or if `text`
    /// exceeds [`DRAFT_BYTES_MAX`].
    pub fn parse(file: &str, text: &str) -> Result<Self, Vec<Problem>> {
        let name = file.rsplit(['/', '\\']).next().unwrap_or(file);
        Self::parse_as(name.strip_suffix(".toml").unwrap_or(name), file, text)
    }

    /// Like [`Self::parse`], with a slug that is independent of the file's name.
    pub fn parse_as(slug: &str, file: &str, text: &str) -> Result<Self, Vec<Problem>> {
        let (source, mut problems) = Source::parse(file, text);
        match slug.parse() {
            Ok(slug) if problems.is_empty() => Ok(Self { slug, source }),
            Ok(_) => Err(problems),
            Err(_) => {
                problems.push(source.problem(&Issue::new(
                    Path::default(),
                    slug::FILE_NAME,
                    [("actual", slug.to_owned())],
                )));
                Err(problems)
            }
        }
    }

    /// Returns the line and column of the value at `path`, or else of its nearest parent.
    pub fn position(&self, path: &Path) -> (usize, usize) {
        let SourcePosition { line, column } = self.source.position(path, false);
        (line, column)
    }

    /// Returns the files and folders that the draft lists with a valid path.
    pub fn files(&self) -> Vec<ListedFile> {
        let mut unresolved = |_: &Path, _: &Reference, _: &[&str]| Err(RefError::NotFound);
        let lowered = self
            .kind()
            .map(|kind| Lowering::new(&mut unresolved).entry(&self.source, schema::of(kind)));
        lowered
            .and_then(|lowered| lowered.root.map("body").map(files::listed))
            .unwrap_or_default()
    }

    pub const fn slug(&self) -> &Slug {
        &self.slug
    }

    /// Returns the file name, as passed by the caller.
    pub fn file(&self) -> &str {
        self.source.file()
    }

    /// Returns the kind, or `None` if it is missing or unknown.
    pub fn kind(&self) -> Option<Kind> {
        Kind::by_label(self.source.text("kind")?).ok()
    }

    /// Returns the references to other entries, each with its key path.
    pub fn references(&self) -> Vec<(Path, Reference)> {
        let mut found = Vec::new();
        if let Some(kind) = self.kind() {
            let mut record = |path: &Path, reference: &Reference, _: &[&str]| {
                found.push((path.clone(), reference.clone()));
                Err(RefError::NotFound)
            };
            Lowering::new(&mut record).entry(&self.source, schema::of(kind));
        }
        found
    }

    /// Converts the draft into an entry.
    ///
    /// An unchanged draft yields the previous version of the entry.
    ///
    /// # Errors
    ///
    /// Returns all problems if any of them is an error.
    pub fn resolve(&self, context: &dyn Context) -> Result<Resolved, Vec<Problem>> {
        let checked = self.check(context);
        if checked
            .problems
            .iter()
            .any(|problem| problem.level == Level::Error)
        {
            return Err(checked.problems);
        }

        let previous = context.previous(&self.slug);
        let unchanged = previous.filter(|previous| is_unchanged(&checked.root, previous));
        let changed = unchanged.is_none();
        let entry = match unchanged {
            Some(previous) => Ok(previous),
            None => Entry::parse(&Tree::Map(checked.root).encode()),
        };

        // The check passed, so parsing should succeed. If it does not, report that instead of
        // signing invalid bytes.
        let to_problems = |error: crate::entry::EntryParseError| {
            vec![self.source.problem(&Issue::new(
                Path::default(),
                slug::TOML_SYNTAX,
                [("detail", error.to_string())],
            ))]
        };
        Ok(Resolved {
            entry: entry.map_err(to_problems)?,
            manifest: checked.manifest,
            changed,
            warnings: checked.problems,
        })
    }

    fn check(&self, context: &dyn Context) -> Checked {
        let label = self.source.text("kind");
        let kind = match label.map(Kind::by_label) {
            Some(Ok(kind)) => kind,
            other => {
                let issue = kind_issue(label, other.and_then(Result::err));
                return Checked::from_problem(self.source.problem(&issue));
            }
        };
        let schema = schema::of(kind);
        let Lowered {
            mut root,
            mut issues,
            failed,
        } = self.lower(kind, context);

        let previous = context.previous(&self.slug);
        set_envelope(
            &mut root,
            kind,
            &self.slug,
            previous.as_ref(),
            context.today(),
        );
        if let Some(node) = context.local_node()
            && kind == Kind::Node
        {
            issues.extend(add_local_node(&mut root, node));
        }
        let manifest = files::add_manifest(&mut root, &self.slug, context, &mut issues);

        let author = context.author();
        let context_info = ValidationContext::default()
            .with_author(&author)
            .with_predecessors(context.predecessors());
        let schema_faults = schema::check(schema, &root, context_info);
        issues.extend(
            schema_faults
                .into_iter()
                .filter(|issue| !failed.iter().any(|path| issue.path().is_within(path))),
        );

        if let Some(previous) = previous {
            issues.extend(check_same_kind(schema, &previous));
            let empty = TreeMap::default();
            let body = root.map("body").unwrap_or(&empty);
            let before = previous.body().unwrap_or(&empty);
            issues.extend((schema.change_rules)(body, before));
        }
        issues.extend(check_size(&root));

        let mut problems: Vec<Problem> = issues
            .iter()
            .map(|issue| self.source.problem(issue))
            .collect();
        problems.sort_by(|a, b| (a.line, a.column, &a.key).cmp(&(b.line, b.column, &b.key)));
        Checked {
            root,
            manifest,
            problems,
        }
    }

    /// Converts the draft's values and resolves its references. Warns about each value that reveals
    /// which version the author runs.
    fn lower(&self, kind: Kind, context: &dyn Context) -> Lowered {
        let mut older_version = None;
        let mut disclosures = Vec::new();
        let stated_version = self.source.text("version");
        let published = context
            .previous(&self.slug)
            .map(|previous| previous.about())
            .unwrap_or_default();

        let mut resolve = |path: &Path, reference: &Reference, kinds: &[&str]| {
            let found = context
                .resolve_ref(reference, kinds)
                .map(|found| with_published_product(found, &published));
            if reference.pin().is_some() && STATES_USE.contains(&kind) {
                disclosures.push(path.clone());
            }

            let is_adopted = kind == Kind::Adoption && *path == Path::from_key("about");
            match (found, reference.pin()) {
                // A county may run a version that is no longer offered. The `version` field then
                // names it, and the reference is not pinned.
                (Err(RefError::Version), Some(pin))
                    if is_adopted
                        && pin.seq().is_none()
                        && stated_version.is_none_or(|stated| stated == pin.version()) =>
                {
                    older_version = Some(Tree::from(pin.version()));
                    let current = Reference::new(
                        reference.publisher().map(str::to_owned),
                        reference.slug().clone(),
                    );
                    let found = context.resolve_ref(&current, kinds);
                    found.map(|found| found.with_pin(None))
                }
                // The target of `continues` may have been withdrawn or deleted. Fall back to the
                // reference in this entry's previous version.
                (Err(error), _) if *path == Path::from_key("continues") => context
                    .previous(&self.slug)
                    .and_then(|previous| previous.continues())
                    .filter(|continued| continued.slug() == reference.slug())
                    .ok_or(error),
                (found, _) => found,
            }
        };
        let mut lowered = Lowering::new(&mut resolve).entry(&self.source, schema::of(kind));

        if let Some(version) = older_version
            && let Some(Tree::Map(body)) = lowered.root.get_mut("body")
        {
            body.insert("version", version);
        }

        if kind == Kind::Adoption && stated_version.is_some() {
            disclosures.push(Path::from_key("version"));
        }
        for path in disclosures {
            lowered
                .issues
                .push(Issue::new(path, slug::VERSION_PUBLIC, []));
        }
        lowered
    }
}

impl Checked {
    fn from_problem(problem: Problem) -> Self {
        Self {
            root: TreeMap::default(),
            manifest: None,
            problems: vec![problem],
        }
    }
}

/// A published reference keeps its product, whatever its target names now.
fn with_published_product(found: EntryRef, published: &[EntryRef]) -> EntryRef {
    let before = published
        .iter()
        .find(|before| before.publisher() == found.publisher() && before.slug() == found.slug());
    match before {
        Some(before) => found.with_product(before.product().cloned()),
        None => found,
    }
}

fn kind_issue(given: Option<&str>, error: Option<KindError>) -> Issue {
    let allowed = || {
        Kind::ALL
            .iter()
            .map(|kind| kind.name())
            .collect::<Vec<_>>()
            .join(", ")
    };
    let actual = ("actual", given.unwrap_or_default().to_owned());
    let path = Path::from_key("kind");

    match error {
        None => Issue::new(path, slug::MISSING, []),
        Some(KindError::Unknown {
            nearest: Some(nearest),
        }) => Issue::new(
            path,
            slug::UNKNOWN_KIND_NEAREST,
            [("nearest", nearest.to_owned()), actual],
        ),
        Some(KindError::Unknown { nearest: None }) => {
            Issue::new(path, slug::UNKNOWN_KIND, [("allowed", allowed()), actual])
        }
    }
}

/// Fills in the fields that are set automatically on publication.
fn set_envelope(
    root: &mut TreeMap,
    kind: Kind,
    slug: &Slug,
    previous: Option<&Entry>,
    today: Date,
) {
    let first = previous.and_then(Entry::issued);
    // Clamp to today. Otherwise a date written while the clock was ahead would block later changes.
    let issued = first.map_or(today, |first| first.min(today));
    root.insert("v", Tree::Uint(schema::VERSION));
    root.insert("kind", Tree::from(kind.name()));
    root.insert("slug", Tree::from(slug.as_str()));
    root.insert("issued", Tree::from(issued.to_string()));
    root.insert("modified", Tree::from(today.to_string()));
}

/// Writes the peer id and addresses of `node` into the entry.
///
/// Returns a diagnostic if the draft lists different addresses.
fn add_local_node(root: &mut TreeMap, node: &LocalNode) -> Option<Issue> {
    if root.get("body").is_none() {
        root.insert("body", Tree::Map(TreeMap::default()));
    }
    let Some(Tree::Map(body)) = root.get_mut("body") else {
        return None;
    };

    let index = node.index_in(body);
    let drafted = body.items("nodes").get(index).and_then(Tree::as_map);
    let differs = drafted.is_some_and(|drafted| {
        drafted.get("addresses").is_some() && !drafted.texts("addresses").eq(&node.addresses)
    });

    node.write_to(body);
    differs.then(|| {
        Issue::new(
            Path::from_key("nodes").index(index).key("addresses"),
            slug::KEPT_ADDRESSES,
            [],
        )
    })
}

/// Returns whether `root` equals the previous version, ignoring `issued` and `modified`.
fn is_unchanged(root: &TreeMap, previous: &Entry) -> bool {
    let mut root = root.clone();
    for key in ["issued", "modified"] {
        if let Some(before) = previous.root().get(key) {
            root.insert(key, before.clone());
        }
    }
    root == *previous.root()
}

fn check_same_kind(schema: &Schema, previous: &Entry) -> Option<Issue> {
    let args = [("before", previous.kind_name().to_owned())];
    (previous.kind_name() != schema.name)
        .then(|| Issue::new(Path::from_key("kind"), slug::KIND_CHANGED, args))
}

/// Checks the size limit. The error lists the three largest fields.
fn check_size(root: &TreeMap) -> Option<Issue> {
    let actual = Tree::Map(root.clone()).encode().len();
    if actual <= ENTRY_BYTES_MAX {
        return None;
    }

    let own = root.iter().filter(|(key, _)| *key != "body");
    let body = root.map("body").into_iter().flat_map(TreeMap::iter);
    let mut sizes: Vec<(usize, &str)> = own
        .chain(body)
        .map(|(key, value)| (value.encode().len(), key))
        .collect();
    sizes.sort_by(|a, b| b.cmp(a));
    let largest: Vec<String> = sizes
        .iter()
        .take(3)
        .map(|(size, key)| format!("{key} {size}"))
        .collect();

    let path = sizes
        .first()
        .map_or_else(Path::default, |(_, key)| Path::from_key(key));
    let args = [
        ("limit", ENTRY_BYTES_MAX.to_string()),
        ("actual", actual.to_string()),
        ("largest", largest.join(", ")),
    ];
    Some(Issue::new(path, slug::ENTRY_TOO_LARGE, args))
}

impl Source {
    fn problem(&self, issue: &Issue) -> Problem {
        let at_key = issue.slug().starts_with("unknown_key") || issue.slug().starts_with("set_by");
        let SourcePosition { line, column } = self.position(issue.path(), at_key);
        Problem {
            level: issue.level(),
            file: self.file().to_owned(),
            line,
            column,
            key: issue.path().to_string(),
            slug: issue.slug(),
            args: issue.args().clone(),
        }
    }
}
