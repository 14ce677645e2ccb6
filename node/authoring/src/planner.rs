//! The one validation: converts drafts into entries, and collects the changes.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use jiff::civil::Date;
use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::{Message, msg};
use kreisnetz_api::{Difference, DraftText, Finding, Problem, ProblemKind, ProblemLevel};
use kreisnetz_catalog::{Content, Position};
use kreisnetz_entries::draft::{self, Context, Draft, order};
use kreisnetz_entries::entry::{Entry, EntryRef, Writer};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::manifest::{Manifest, ManifestFile};
use kreisnetz_entries::path::{SafePath, WHOLE_FOLDER};
use kreisnetz_entries::reference::Reference;
use kreisnetz_entries::text::slugify;
use kreisnetz_entries::{EntryKey, LocalNode, Slug, schema};
use kreisnetz_replica::Snapshot;
use kreisnetz_replica::derived::KnownPublisher;
use toml::Table;

use self::releases::Retractions;
use self::uses::Uses;
use crate::files::public::PublicFiles;
use crate::plan::{ChangeSet, Plan};
use crate::{PlanSources, draft_text, files, publiccode};

mod documents;
mod latest;
mod references;
mod releases;
mod uses;

/// Maximum length of a generated slug, excluding any numeric suffix.
const STEM_MAX: usize = 56;
/// Length up to which the slug of a new entry takes the words of its title.
const SHORT_STEM_MAX: usize = 48;
/// The reason for a withdrawal after which the slug may be used again.
pub(crate) const MISTAKE: &str = "mistake";
/// The fields that are never left out because of a problem.
const ESSENTIAL_FIELDS: [&str; 6] = ["kind", "type", "title", "product", "stage", "mirror"];
/// The other fields that the author of a shared file has decided.
const ANSWERED_FIELDS: [&str; 5] = ["files", "licence", "summary", "tasks", "version"];

pub(crate) struct Planner<'a> {
    pub(crate) sources: &'a PlanSources,
    pub(crate) snapshot: Snapshot,
    pub(crate) own: KnownPublisher,
    pub(crate) set: ChangeSet,
    pub(crate) uses: Uses,
    next: Position,
    node: Option<LocalNode>,
    /// The entries that were accepted so far. Later drafts may refer to them.
    accepted: BTreeMap<Slug, Entry>,
    /// The files that came with the draft being checked.
    supplied: Vec<ManifestFile>,
    /// Whether they include all of [`WHOLE_FOLDER`].
    has_whole_folder: bool,
    /// The paths that the draft lists as pictures.
    pictures: Vec<SafePath>,
    /// The git commit of its files.
    commit: Option<String>,
    /// What its documents say.
    content: draft::Content,
    /// The size of each published list of words, once it was needed.
    published_words: Option<BTreeMap<Slug, usize>>,
    /// Loaded for the first new release.
    retractions: Option<Retractions>,
    public: PublicFiles<'a>,
}

/// The files that came with a form.
#[derive(Clone)]
pub(crate) struct Uploads {
    pub(crate) folder: PathBuf,
    /// What their author has ticked.
    pub(crate) allowed: BTreeSet<Finding>,
}

/// The result of validating one draft.
pub(crate) struct Checked {
    /// `None` if one of the problems is an error.
    pub(crate) entry: Option<Entry>,
    pub(crate) before: Option<Entry>,
    pub(crate) problems: Vec<Problem>,
    parts: Vec<Part>,
    /// Whether the rest of the draft is ignored, because its release is not the latest.
    is_release_only: bool,
    /// Holds the files that came with the draft.
    folder: Option<PathBuf>,
}

/// One of the entries that a draft is signed as.
struct Part {
    entry: Entry,
    before: Option<Entry>,
    files: Option<Manifest>,
}

impl Part {
    fn is_unchanged(&self) -> bool {
        self.before.as_ref() == Some(&self.entry)
    }
}

impl<'a> Planner<'a> {
    pub(crate) fn new(sources: &'a PlanSources, next: Position) -> Result<Self, Failure> {
        let snapshot = sources.snapshot();
        let own = snapshot
            .derived
            .publisher(&snapshot.own_id())
            .ok_or(ErrorCode::NotInitialised)?
            .clone();
        Ok(Self {
            uses: Uses::new(sources.all_published(Kind::Adoption)?),
            node: sources.this_node(),
            set: ChangeSet::default(),
            accepted: BTreeMap::new(),
            supplied: Vec::new(),
            has_whole_folder: false,
            pictures: Vec::new(),
            commit: None,
            content: draft::Content::default(),
            published_words: None,
            retractions: None,
            public: PublicFiles::new(sources),
            sources,
            snapshot,
            own,
            next,
        })
    }

    /// Validates a draft. `folder` holds the files that came with it.
    fn check(
        &mut self,
        draft: &Draft,
        input: &DraftText,
        folder: Option<PathBuf>,
    ) -> Result<Checked, Failure> {
        let mut problems = Vec::new();
        let before = self.sources.published(draft.slug())?;
        let kinds = [draft.kind(), before.as_ref().and_then(Entry::kind)];
        if kinds.contains(&Some(Kind::Vouch)) {
            problems.push(Problem::error(draft.file(), msg!("problem-draft_vouch")));
        }

        let current = self.sources.published_files(before.as_ref());
        // These fields describe the current draft. `draft.resolve` gets them through the planner.
        self.supplied = match &folder {
            Some(folder) => {
                files::admit(draft, input, folder, &current, &self.public, &mut problems)?
            }
            None => Vec::new(),
        };
        let files = [&current[..], &self.supplied[..]];
        problems.extend(files::licences::contradiction(
            draft,
            input,
            before.as_ref(),
            files,
        ));
        self.has_whole_folder = input.verbatim.contains(WHOLE_FOLDER);
        self.pictures = draft
            .files()
            .into_iter()
            .filter(|listed| listed.is_picture)
            .map(|listed| listed.path)
            .collect();
        let has_new_main = draft
            .files()
            .iter()
            .any(|listed| listed.is_main && self.is_supplied(listed));
        let commit = if has_new_main {
            input.commit.as_deref()
        } else {
            before.as_ref().and_then(Entry::commit)
        };
        self.commit = commit.map(str::to_owned);
        self.content =
            self.read_documents(draft, folder.as_deref(), before.as_ref(), &mut problems)?;

        let mut entry = None;
        let mut parts = Vec::new();
        let mut is_release_only = false;
        match draft.resolve(self) {
            Ok(resolved) => {
                let (completed, findings) =
                    uses::complete(self, resolved.entry(), before.as_ref())?;
                problems.extend(resolved.warnings().iter().cloned().map(Problem::from));
                for (key, finding) in findings {
                    problems.push(files::located(draft, &key, finding));
                }
                let split = self.split(draft, &completed, &resolved, input)?;
                parts = split.parts;
                is_release_only = split.is_release_only;
                problems.extend(split.problems);
                if let Some(before) = &before
                    && !is_release_only
                {
                    problems.extend(documents::outdated_quotes(draft, before, &split.joined));
                }
                entry = Some(split.joined);
            }
            Err(found) => problems.extend(found.into_iter().map(Problem::from)),
        }

        if has_errors(&problems) {
            entry = None;
        }
        // If nothing changes, the warnings can go. One about a repeat stays, because it may explain
        // why nothing changes.
        if entry.is_some() && !is_release_only && parts.iter().all(Part::is_unchanged) {
            problems.retain(|problem| problem.kind == Some(ProblemKind::Repeat));
        }
        Ok(Checked {
            entry,
            before,
            problems,
            parts,
            is_release_only,
            folder,
        })
    }

    fn is_supplied(&self, listed: &draft::ListedFile) -> bool {
        if listed.path.as_str() == WHOLE_FOLDER {
            return self.has_whole_folder;
        }
        self.supplied
            .iter()
            .any(|file| file.path().is_within(&listed.path))
    }

    /// Validates fields that no file contains, so its problems have no line. `label` names their origin.
    pub(crate) fn check_fields(
        &mut self,
        label: &str,
        slug: &Slug,
        fields: &Table,
        uploads: Option<Uploads>,
    ) -> Result<Checked, Failure> {
        let (folder, allow) = match uploads {
            Some(Uploads { folder, allowed }) => (Some(folder), allowed),
            None => (None, BTreeSet::new()),
        };
        let text = toml::to_string(fields).map_err(Failure::internal)?;
        let mut checked = match Draft::parse_as(slug.as_str(), label, &text) {
            Ok(draft) => {
                let input = DraftText {
                    is_generated: true,
                    allow,
                    // The preview of a form warns of a repeat, and somebody approves that.
                    allow_repeat: true,
                    latest: has_upload(&draft, folder.as_deref()).then_some(true),
                    ..DraftText::default()
                };
                self.check(&draft, &input, folder)?
            }
            Err(found) => Checked {
                entry: None,
                before: None,
                problems: found.into_iter().map(Problem::from).collect(),
                parts: Vec::new(),
                is_release_only: false,
                folder: None,
            },
        };
        for problem in &mut checked.problems {
            problem.line = None;
            problem.column = None;
        }
        Ok(checked)
    }

    /// Adds a valid draft to the plan. Returns the problems of any draft.
    pub(crate) fn accept(&mut self, checked: Checked) -> Vec<Problem> {
        if let Some(entry) = checked.entry {
            for part in checked.parts {
                self.add_part(part, checked.folder.as_deref());
            }
            self.uses.insert(entry.clone());
            self.accepted.insert(entry.slug().clone(), entry);
        }
        checked.problems
    }

    /// Adds `part` to the plan. `folder` holds its files that are not stored yet.
    fn add_part(&mut self, part: Part, folder: Option<&Path>) {
        if !part.is_unchanged() {
            self.set.put(&part.entry, part.before.as_ref());
        }
        if let Some(manifest) = part.files {
            let files = (manifest, folder.map(Path::to_owned));
            self.set.files.insert(part.entry.slug().clone(), files);
        }
    }

    /// Validates `fields` and adds them, or their errors, to the plan.
    pub(crate) fn add_fields(
        &mut self,
        slug: &Slug,
        fields: &Table,
        uploads: Option<Uploads>,
    ) -> Result<(), Failure> {
        let checked = self.check_fields(slug.as_str(), slug, fields, uploads)?;
        let problems = self.accept(checked);
        self.set.problems.extend(problems);
        Ok(())
    }

    /// Validates drafts and adds them, or their errors, to the plan.
    pub(crate) fn add_drafts(&mut self, texts: &[DraftText]) -> Result<(), Failure> {
        let (drafts, inputs): (Vec<Draft>, Vec<&DraftText>) =
            self.parse_drafts(texts)?.into_iter().unzip();

        let indices = order(
            &drafts,
            |name| self.is_own(name),
            |slug| self.previous(slug).is_some(),
        );
        let indices = indices.unwrap_or_else(|cycle| {
            self.set
                .problems
                .extend(cycle.into_iter().map(Problem::from));
            // Continue in input order, so that each draft's own errors are still reported.
            (0..drafts.len()).collect()
        });

        for index in indices {
            self.add_draft(&drafts[index], inputs[index])?;
        }
        Ok(())
    }

    /// Parses `texts`. Reports and skips those that are malformed or repeat a slug.
    fn parse_drafts<'t>(
        &mut self,
        texts: &'t [DraftText],
    ) -> Result<Vec<(Draft, &'t DraftText)>, Failure> {
        let mut drafts = Vec::new();
        let mut slugs: BTreeMap<String, &String> = BTreeMap::new();
        for text in texts {
            let slug = match &text.slug {
                Some(slug) => slug.clone(),
                None => {
                    // Different files can have one title, or long ones that start alike.
                    let words = self.slug_words(&text.text.parse().unwrap_or_default());
                    let is_taken = |slug: &Slug| {
                        text.is_generated
                            && slugs
                                .get(slug.as_str())
                                .is_some_and(|other| **other != text.path)
                    };
                    self.free_slug_except(&words, is_taken)?.to_string()
                }
            };
            if let Some(other) = slugs.insert(slug.clone(), &text.path) {
                self.report(
                    ProblemLevel::Error,
                    &text.path,
                    msg!("problem-draft_twice", slug, other),
                );
                continue;
            }

            match Draft::parse_as(&slug, &text.path, &self.completed(text, &slug)) {
                Ok(draft) => drafts.push((draft, text)),
                Err(found) => self
                    .set
                    .problems
                    .extend(found.into_iter().map(Problem::from)),
            }
        }
        Ok(drafts)
    }

    /// Returns the text of a draft, with the published fields that a partial draft omits.
    fn completed(&self, text: &DraftText, slug: &str) -> String {
        if !text.is_partial {
            return text.text.clone();
        }
        let before = slug.parse().ok().and_then(|slug| self.previous(&slug));
        let (Some(before), Ok(mut given)) = (before, text.text.parse::<Table>()) else {
            return text.text.clone();
        };

        let mut fields = self.fields(Some(&before));
        if text.is_generated {
            given.retain(|key, _| !publiccode::keeps_published(&fields, key));
        }
        fields.extend(given);
        fields.to_string()
    }

    fn add_draft(&mut self, draft: &Draft, input: &DraftText) -> Result<(), Failure> {
        let leaf = self.sources.leaf(draft.slug())?;
        let slug = draft.slug();
        // A purge or a recovery removes tombstones.
        let is_withdrawn = leaf
            .as_ref()
            .map_or(!input.based_on.is_empty(), |leaf| leaf.entry().is_none());
        if is_withdrawn && input.skip_withdrawn {
            self.report(
                ProblemLevel::Note,
                &input.path,
                msg!("problem-draft_withdrawn", %slug),
            );
            return Ok(());
        }
        let objection = match leaf.filter(|leaf| leaf.entry().is_none()) {
            // The entry would replace the tombstone, which is the only record of the erasure.
            Some(leaf) if leaf.is_erased() => Some(msg!("problem-draft_erased", %slug)),
            Some(leaf)
                if draft.kind().is_some_and(|kind| kind.name() != leaf.kind())
                    && self.has_legacy(slug) =>
            {
                Some(msg!("problem-draft_inherits", %slug))
            }
            _ => None,
        };
        self.set.problems.extend(objection.map(|message| Problem {
            file: input.path.clone(),
            ..releases::repeat(message, input)
        }));

        let folder = input
            .files
            .as_deref()
            .map(|path| self.sources.upload(path))
            .transpose()?;
        let mut checked = self.check(draft, input, folder.clone())?;
        if let Some((pruned, reasons)) = without_bad_suggestions(draft, input, &checked.problems) {
            checked = self.check(&pruned, input, folder)?;
            checked.problems.extend(reasons);
        }
        if let (Some(before), Some(entry)) = (&checked.before, &checked.entry)
            && !checked.is_release_only
            && is_outdated(input, before, entry)
        {
            self.report(
                ProblemLevel::Error,
                &input.path,
                msg!("problem-draft_outdated", %slug),
            );
            self.report_differences(draft, before, entry);
            return Ok(());
        }

        if input.is_generated {
            if !draft.is_software() && !checked.is_release_only {
                let warning = self.replacement(draft, &checked);
                checked.problems.extend(warning);
            }
            for problem in &mut checked.problems {
                problem.line = None;
                problem.column = None;
                // A problem with a file names that file.
                problem.key.take_if(|key| key.starts_with("files["));
            }
        }
        let problems = self.accept(checked);
        self.set.problems.extend(problems);
        Ok(())
    }

    /// Says which entry a shared document replaces. It may have been chosen only by the file's name.
    fn replacement(&self, draft: &Draft, checked: &Checked) -> Option<Problem> {
        let before = checked.before.as_ref()?;
        if before.manifest()? == checked.entry.as_ref()?.manifest()? {
            return None;
        }
        let (_, title) = before.title()?.best("de")?;
        let name = format!("{title} ({}/{})", self.own.slug(), before.slug());
        Some(Problem::new(
            ProblemLevel::Warning,
            draft.file(),
            msg!("problem-document_replaces", names = name),
        ))
    }

    fn report_differences(&mut self, draft: &Draft, published: &Entry, ours: &Entry) {
        let [published, ours] = [published, ours].map(|entry| {
            serde_json::to_value(self.fields(Some(entry)))
                .ok()
                .and_then(|value| value.as_object().cloned())
                .unwrap_or_default()
        });

        for difference in Difference::between(&published, &ours) {
            let Difference {
                field,
                before,
                after,
            } = difference;
            let [published, ours] = [before, after]
                .map(|side| side.map_or("–".to_owned(), |value| value.to_string()));
            let message = msg!("problem-draft_differs", published, ours);
            self.set
                .problems
                .push(Problem::new(ProblemLevel::Note, draft.file(), message).with_key(field));
        }
    }

    pub(crate) fn report(&mut self, level: ProblemLevel, file: &str, message: Message) {
        self.set.problems.push(Problem::new(level, file, message));
    }

    /// Returns the fields of `entry` as a draft has them.
    pub(crate) fn fields(&self, entry: Option<&Entry>) -> Table {
        entry.map_or_else(Table::new, |entry| {
            draft_text::fields(&self.sources.store_view.db, entry)
        })
    }

    /// Returns an unused slug for a new entry with these fields.
    pub(crate) fn slug_for(&self, fields: &Table) -> Result<Slug, Failure> {
        self.free_slug(&self.slug_words(fields))
    }

    /// Returns the words from which the slug of a new entry is derived.
    fn slug_words(&self, fields: &Table) -> String {
        let text = |key: &str, part: &str| {
            let value = fields.get(key)?;
            value.get(part).unwrap_or(value).as_str()
        };
        // These titles may name a person, and a slug remains after its entry is erased.
        let kind = text("kind", "").and_then(|kind| kind.parse().ok());
        if let Some(kind @ (Kind::Request | Kind::Offer | Kind::Report)) = kind {
            return format!("{} {}", kind.label("de"), self.today());
        }

        let about = text("about", "").and_then(|about| about.parse::<Reference>().ok());
        let title = text("title", "de").or_else(|| text("title", "en"));
        match (title, about) {
            (Some(title), _) => title.to_owned(),
            (None, Some(about)) => format!("nachnutzung {}", about.slug()),
            (None, None) => format!("nutzung {}", text("product", "name").unwrap_or_default()),
        }
    }

    /// Returns an unused slug that is derived from `name`.
    pub(crate) fn free_slug(&self, name: &str) -> Result<Slug, Failure> {
        self.free_slug_except(name, |_| false)
    }

    fn free_slug_except(
        &self,
        name: &str,
        is_taken: impl Fn(&Slug) -> bool,
    ) -> Result<Slug, Failure> {
        for slug in numbered_slugs(name) {
            if !is_taken(&slug)
                && !self.accepted.contains_key(&slug)
                && self.previous(&slug).is_none()
                && !self.is_retired(&slug)?
                && !self.has_legacy(&slug)
            {
                return Ok(slug);
            }
        }
        Err(ErrorCode::Exists.into())
    }

    /// Whether a new entry would inherit the users, reports or recalls of one that was withdrawn.
    fn has_legacy(&self, slug: &Slug) -> bool {
        let snapshot = &self.snapshot;
        let key = EntryKey::new(snapshot.own_id(), slug.clone());
        let mut recalls = snapshot.derived.recalls_of(&key, &snapshot.membership);
        let solution = snapshot.solutions().of_entry(&key);
        recalls.next().is_some() || !solution.uses().is_empty() || !solution.referrers().is_empty()
    }

    /// Whether the entry was blocked, or withdrawn for a reason other than a mistake.
    pub(crate) fn is_retired(&self, slug: &Slug) -> Result<bool, Failure> {
        let is_deliberate = |content: &Content| matches!(content, Content::Withdrawn { reason } if reason != MISTAKE);
        let leaf = self.sources.leaf(slug)?;
        let charter = &self.snapshot.membership.charter;
        Ok(leaf.is_some_and(|leaf| is_deliberate(leaf.content()))
            || charter.blocks_entry(&self.snapshot.own_id(), slug))
    }

    pub(crate) fn has_accepted(&self, slug: &Slug) -> bool {
        self.accepted.contains_key(slug)
    }

    /// Returns the plan. A catalog's first publication also gets the profile and the `node` entry.
    ///
    /// # Errors
    ///
    /// `draft_invalid`, with all problems, if one of them is an error.
    pub(crate) fn finish(mut self) -> Result<Plan, Failure> {
        let is_first = self.snapshot.own_rank().is_none() && !has_errors(&self.set.problems);
        if is_first {
            for kind in [Kind::County, Kind::Node] {
                let slug = kind.name().parse().map_err(Failure::internal)?;
                if let Some(fields) = draft_text::initial(self.sources, kind)
                    && !self.has_accepted(&slug)
                {
                    self.add_fields(&slug, &fields, None)?;
                }
            }
        }

        if has_errors(&self.set.problems) {
            return Err(invalid(self.set.problems));
        }
        Plan::new(self.sources, self.snapshot, self.next, self.set)
    }
}

impl Context for Planner<'_> {
    fn author(&self) -> Writer {
        self.own.writer()
    }

    fn today(&self) -> Date {
        self.sources.clock.today()
    }

    fn previous(&self, slug: &Slug) -> Option<Entry> {
        self.sources.published(slug).ok().flatten()
    }

    fn resolve_ref(
        &self,
        reference: &Reference,
        kinds: &[&str],
    ) -> Result<EntryRef, draft::RefError> {
        self.find(reference, kinds)
    }

    fn files(&self, slug: &Slug, listed: &draft::ListedFile) -> Vec<ManifestFile> {
        let path = &listed.path;
        let within = |files: &[ManifestFile]| -> Vec<ManifestFile> {
            files
                .iter()
                .filter(|file| file.path().is_within(path))
                .cloned()
                .collect()
        };
        let mut files = within(&self.supplied);
        // A file that is listed beside the whole folder replaces only itself.
        if files.is_empty() || (path.as_str() == WHOLE_FOLDER && !self.has_whole_folder) {
            // A new screenshot must not make a new release of the folder around it.
            files.retain(|file| {
                !self
                    .pictures
                    .iter()
                    .any(|picture| file.path().is_within(picture))
            });

            let previous = self.previous(slug);
            let mut sets = [
                previous.as_ref().and_then(Entry::manifest),
                previous.as_ref().and_then(Entry::pictures),
            ];
            if listed.is_picture {
                sets.reverse();
            }
            // The file is in the other set if its role has changed.
            let mut found = sets
                .into_iter()
                .map(|set| within(&self.sources.files.of(self.snapshot.own_id(), slug, set)));
            let mut published = found.find(|files| !files.is_empty()).unwrap_or_default();
            published.retain(|old| files.iter().all(|new| new.path() != old.path()));
            files.extend(published);
        }
        files
    }

    fn commit(&self) -> Option<&str> {
        self.commit.as_deref()
    }

    fn content(&self) -> draft::Content {
        self.content.clone()
    }

    fn local_node(&self) -> Option<&LocalNode> {
        self.node.as_ref()
    }
}

/// Whether `folder` holds one of the files of `draft`, other than a picture.
fn has_upload(draft: &Draft, folder: Option<&Path>) -> bool {
    let Some(folder) = folder else {
        return false;
    };
    let mut files = draft.files().into_iter();
    files.any(|file| !file.is_picture && folder.join(file.path.as_str()).is_file())
}

/// Returns the draft for a shared file without the suggested fields that have errors, and warnings in
/// their place. Its author has no text in which to correct them.
fn without_bad_suggestions(
    draft: &Draft,
    input: &DraftText,
    problems: &[Problem],
) -> Option<(Draft, Vec<Problem>)> {
    if !input.is_generated || input.is_partial {
        return None;
    }
    let mut fields: Table = input.text.parse().ok()?;
    let mut reasons = Vec::new();
    for problem in problems.iter().filter(|problem| is_error(problem)) {
        let field = crate::editing::field_of(problem.key.as_deref().unwrap_or_default());
        if !ESSENTIAL_FIELDS.contains(&field)
            && !ANSWERED_FIELDS.contains(&field)
            && fields.remove(field).is_some()
        {
            reasons.extend(left_out(problem, field));
        }
    }
    if reasons.is_empty() {
        return None;
    }
    let pruned = Draft::parse_as(draft.slug().as_str(), draft.file(), &fields.to_string()).ok()?;
    Some((pruned, reasons))
}

/// Says that `field` is left out because of `problem`.
pub(crate) fn left_out(problem: &Problem, field: &str) -> [Problem; 2] {
    let reason = Problem {
        level: ProblemLevel::Warning,
        ..problem.clone()
    };
    let dropped = Problem::new(
        ProblemLevel::Note,
        &problem.file,
        msg!("problem-field_left_out"),
    );
    [reason, dropped.with_key(field)]
}

/// Whether `entry` would replace a `published` version that the author of `input` has not seen.
fn is_outdated(input: &DraftText, published: &Entry, entry: &Entry) -> bool {
    // The node updates its own entry.
    if published == entry || input.based_on.is_empty() || entry.kind() == Some(Kind::Node) {
        return false;
    }
    !input.based_on.contains(&published.digest().to_string())
}

/// Returns the slug for `name`, and then the same with `-2`, `-3` and so on.
fn numbered_slugs(name: &str) -> impl Iterator<Item = Slug> + use<> {
    let stem = short_stem(name);
    let first = std::iter::once(stem.clone());
    let numbered = (2..=u16::MAX).map(move |number| format!("{stem}-{number}"));
    first.chain(numbered).map_while(|slug| slug.parse().ok())
}

/// Converts `name` to a slug that leaves room for a number, and that no technical entry needs.
pub(crate) fn stem(name: &str) -> String {
    let mut stem = slugify(name);
    let is_singleton = schema::by_name(&stem).is_some_and(|schema| schema.singleton);
    if stem.is_empty() || is_singleton || stem.split('-').next() == Some(Kind::Vouch.name()) {
        stem.insert_str(0, "eintrag-");
    }
    stem.truncate(STEM_MAX);
    stem.trim_end_matches('-').to_owned()
}

/// Like [`stem`], but ends with a word. The slug is public for good.
pub(crate) fn short_stem(name: &str) -> String {
    let mut stem = stem(name);
    if let Some(end) = stem
        .get(..=SHORT_STEM_MAX)
        .and_then(|start| start.rfind('-'))
    {
        stem.truncate(end);
    }
    stem
}

pub(crate) fn has_errors(problems: &[Problem]) -> bool {
    problems.iter().any(is_error)
}

pub(crate) fn is_error(problem: &Problem) -> bool {
    problem.level == ProblemLevel::Error
}

/// Builds a `draft_invalid` error that lists all `problems`.
pub(crate) fn invalid(problems: Vec<Problem>) -> Failure {
    let errors = problems.iter().filter(|problem| is_error(problem)).count();
    failure!("error-draft_invalid-errors", %errors).with_problems(problems)
}
