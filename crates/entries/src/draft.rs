//! Drafts: the TOML form of an entry, and its conversion into the entry.
//!
//! A draft is first parsed and then resolved into the bytes of an entry. The caller supplies
//! references, files, the previous version and the date through [`Context`]. A single run reports
//! up to 200 problems, each with its line and column. This module does no I/O.

mod content;
mod context;
mod exclude;
mod files;
mod lower;
mod order;
mod source;

use std::collections::BTreeMap;

pub use content::Content;
pub use context::{Context, ListedFile, RefError};
pub use exclude::is_excluded;
pub(crate) use files::is_picture;
use jiff::civil::Date;
use lower::{Lowered, Lowering};
pub use order::order;
use source::{Source, SourcePosition};

use crate::entry::{Entry, EntryRef};
use crate::kind::{Kind, KindError};
use crate::manifest::Manifest;
use crate::reference::Reference;
use crate::schema::{self, Issue, Level, Path, Schema, ValidationContext, slug};
use crate::tree::{Tree, TreeMap};
use crate::vocabulary::{ASSET_TYPE, AssetType};
use crate::{ENTRY_BYTES_MAX, LocalNode, Slug};

pub const DRAFT_BYTES_MAX: usize = 256 * 1024;
/// The problems of a draft are reported up to this many errors.
const ERRORS_MAX: usize = 200;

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
    manifests: files::Manifests,
    changed: bool,
    warnings: Vec<Problem>,
}

impl Resolved {
    pub const fn entry(&self) -> &Entry {
        &self.entry
    }

    /// Returns the manifest, if the entry has files.
    pub const fn manifest(&self) -> Option<&Manifest> {
        self.manifests.files.as_ref()
    }

    /// Returns the manifest of an asset's logo and screenshots.
    pub const fn pictures(&self) -> Option<&Manifest> {
        self.manifests.pictures.as_ref()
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
    manifests: files::Manifests,
    problems: Vec<Problem>,
}

impl Draft {
    /// Parses a draft. `file` is the name used in diagnostics. Its last component, without `.toml`,
    /// becomes the entry's slug.
    ///
    /// # Errors
    ///
    /// Returns the first syntax errors. Also fails if the file name is not a valid slug or if `text`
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
        files::listed(&self.unresolved_body())
    }

    /// Whether the author has set `searchable = false`.
    pub fn declines_words(&self) -> bool {
        self.unresolved_body().get("searchable") == Some(&Tree::Bool(false))
    }

    fn unresolved_body(&self) -> TreeMap {
        let mut unresolved = |_: &Path, _: &Reference, _: &[&str]| Err(RefError::NotFound);
        let lowered = self
            .kind()
            .map(|kind| Lowering::new(&mut unresolved).entry(&self.source, schema::of(kind)));
        lowered
            .and_then(|lowered| lowered.root.map("body").cloned())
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

    pub fn is_software(&self) -> bool {
        let term = self
            .source
            .text("type")
            .and_then(|label| ASSET_TYPE.by_label(label));
        term.is_some_and(|term| term.value == AssetType::Software.value())
    }

    /// Returns the licence in its canonical spelling, if the draft has a valid one.
    pub fn licence(&self) -> Option<String> {
        schema::licence::canonical(self.source.text("licence")?).ok()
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
            Some(previous) => previous,
            None => self.build_entry(checked.root)?,
        };

        Ok(Resolved {
            entry,
            manifests: checked.manifests,
            changed,
            warnings: checked.problems,
        })
    }

    /// Encodes a `root` that passed the check.
    fn build_entry(&self, root: TreeMap) -> Result<Entry, Vec<Problem>> {
        // Parsing should succeed. If it does not, report that instead of signing invalid bytes.
        Entry::parse(&Tree::Map(root).encode()).map_err(|error| {
            let args = [("detail", error.to_string())];
            let issue = Issue::new(Path::default(), slug::TOML_SYNTAX, args);
            vec![self.source.problem(&issue)]
        })
    }

    fn check(&self, context: &dyn Context) -> Checked {
        let kind = match parse_kind(self.source.text("kind")) {
            Ok(kind) => kind,
            Err(issue) => return Checked::from_problem(self.source.problem(&issue)),
        };
        let schema = schema::of(kind);
        let previous = context.previous(&self.slug);
        let Lowered {
            mut root,
            mut issues,
            failed,
        } = self.lower(kind, context, previous.as_ref());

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
        let manifests = files::add_manifests(&mut root, kind, &self.slug, context, &mut issues);
        if kind == Kind::Asset
            && let Some(commit) = context.commit()
            && let Some(Tree::Map(body)) = root.get_mut("body")
        {
            body.insert("commit", Tree::from(commit));
        }

        issues.extend(check_schema(schema, &root, context, &failed));
        if let Some(previous) = previous {
            issues.extend(check_changes(schema, &root, &previous));
        }
        // The checks for prose would take two neighbours in the list of words for a name.
        context.content().record(&mut root);
        issues.extend(check_size(&root));

        Checked {
            root,
            manifests,
            problems: self.source.sorted_problems(&issues),
        }
    }

    /// Converts the draft's values and resolves its references.
    fn lower(&self, kind: Kind, context: &dyn Context, previous: Option<&Entry>) -> Lowered {
        let published = previous.map(Entry::about).unwrap_or_default();
        let mut resolve = |_: &Path, reference: &Reference, kinds: &[&str]| {
            Ok(with_published_product(
                context.resolve_ref(reference, kinds)?,
                &published,
            ))
        };
        Lowering::new(&mut resolve).entry(&self.source, schema::of(kind))
    }
}

impl Checked {
    fn from_problem(problem: Problem) -> Self {
        Self {
            root: TreeMap::default(),
            manifests: files::Manifests::default(),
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

fn parse_kind(label: Option<&str>) -> Result<Kind, Issue> {
    let Some(label) = label else {
        return Err(Issue::new(Path::from_key("kind"), slug::MISSING, []));
    };
    Kind::by_label(label).map_err(|error| unknown_kind(label, error))
}

fn unknown_kind(label: &str, error: KindError) -> Issue {
    let actual = ("actual", label.to_owned());
    let path = Path::from_key("kind");

    match error {
        KindError::Unknown {
            nearest: Some(nearest),
        } => Issue::new(
            path,
            slug::UNKNOWN_KIND_NEAREST,
            [("nearest", nearest.to_owned()), actual],
        ),
        KindError::Unknown { nearest: None } => {
            let names: Vec<_> = Kind::ALL.iter().map(|kind| kind.name()).collect();
            Issue::new(
                path,
                slug::UNKNOWN_KIND,
                [("allowed", names.join(", ")), actual],
            )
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
pub(crate) fn is_unchanged(root: &TreeMap, previous: &Entry) -> bool {
    let mut root = root.clone();
    for key in ["issued", "modified"] {
        if let Some(before) = previous.root().get(key) {
            root.insert(key, before.clone());
        }
    }
    root == *previous.root()
}

/// Checks `root` against its schema, except for the values whose conversion has `failed`.
fn check_schema(
    schema: &Schema,
    root: &TreeMap,
    context: &dyn Context,
    failed: &[Path],
) -> Vec<Issue> {
    let author = context.author();
    let validation = ValidationContext::default().with_author(&author);

    let mut issues = schema::check(schema, root, validation);
    issues.retain(|issue| !failed.iter().any(|path| issue.path().is_within(path)));
    issues
}

/// Checks that `root` may replace the `previous` version.
fn check_changes(schema: &Schema, root: &TreeMap, previous: &Entry) -> Vec<Issue> {
    let empty = TreeMap::default();
    let body = root.map("body").unwrap_or(&empty);
    let before = previous.body().unwrap_or(&empty);

    let mut issues = Vec::new();
    issues.extend(check_same_kind(schema, previous));
    issues.extend((schema.change_rules)(body, before));
    issues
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
    /// Locates `issues` in the file, and sorts them by position.
    fn sorted_problems(&self, issues: &[Issue]) -> Vec<Problem> {
        let mut problems: Vec<Problem> = issues.iter().map(|issue| self.problem(issue)).collect();
        problems.sort_by(|a, b| (a.line, a.column, &a.key).cmp(&(b.line, b.column, &b.key)));

        let mut errors = 0;
        problems.retain(|problem| {
            if problem.level == Level::Error {
                errors += 1;
            }
            errors <= ERRORS_MAX
        });
        problems
    }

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
