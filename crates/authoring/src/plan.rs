//! Computes how publishing the drafts would change the catalog. All drafts are validated before
//! anything is signed.

use std::collections::BTreeMap;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{ContactInfo, DraftText, Problem, Publisher};
use kreisnetz_catalog::{Change, Leaf, LeafTree, Position, Rank, Revision, RevisionError};
use kreisnetz_entries::draft::{Draft, order};
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::manifest::Manifest;
use kreisnetz_entries::schema::Origin;
use kreisnetz_entries::vocabulary::nearest;
use kreisnetz_entries::{Slug, Vouch};
use kreisnetz_store::Reader;

use super::changes::{ChangeSet, published_entry};
use super::skipped_drafts::SkippedDrafts;
use super::{DraftContext, PlanSources, View, confirmation};
use crate::problems;
use kreisnetz_home::store::read_failure;

/// The validated changes of one command, ready to be signed.
pub(super) struct Plan {
    pub(super) view: View,
    pub(super) based_on: Option<Rank>,
    pub(super) next: Position,
    pub(super) changes: Vec<Change>,
    pub(super) descriptions: Vec<kreisnetz_api::Change>,
    /// Digest that identifies this plan when the user confirms it. See [`confirmation`].
    pub(super) digest: String,
    pub(super) problems: Vec<Problem>,
    /// File manifests of the drafts.
    pub(super) manifests: Vec<(Slug, Manifest)>,
    /// The publishers that would lose their membership through this plan.
    pub(super) lapsing: Vec<Publisher>,
    /// The contact in our profile, if it will be shown with one of the changed entries.
    pub(super) profile_contact: Option<ContactInfo>,
    /// Merkle root of the resulting catalog.
    pub(super) root: String,
    pub(super) count: u64,
}

impl Plan {
    /// Plans the publication of the drafts `slugs`. An empty `slugs` means all drafts.
    pub(super) fn from_drafts(
        sources: &PlanSources,
        drafts: &[DraftText],
        slugs: &[String],
        next: Position,
    ) -> Result<Self, Failure> {
        let view = sources.view();
        let selected = select_drafts(drafts, slugs)?;
        let own = view
            .derived
            .publisher(&view.own())
            .cloned()
            .ok_or(Failure::new(ErrorCode::NotInitialised))?;
        let name = own.slug();
        let context = DraftContext::new(
            view.clone(),
            sources.store_view.reader.clone(),
            own,
            sources.clock.today(),
            sources.drafts.clone(),
            next.seq,
        )
        .with_node(sources.this_node())
        .with_proposal(sources.proposal.clone());
        let skipped = SkippedDrafts::new(&view, &context, &selected, slugs.is_empty());
        let mut change_set = resolve(
            &selected,
            &context,
            &name,
            &skipped,
            &sources.store_view.reader,
            &view,
        )?;
        change_set
            .descriptions
            .sort_by(|a, b| a.reference.cmp(&b.reference));
        let mut plan = Self::new(sources, view, next, change_set)?;
        let is_node = |draft: &&&DraftText| Some(draft.slug.as_str()) == Kind::Node.fixed_slug();
        if let Some(node) = selected.iter().find(is_node) {
            plan.digest = confirmation::with_node_draft(&plan.digest, &node.text);
        }
        Ok(plan)
    }

    /// Creates the plan for applying `change_set` to the stored catalog.
    pub(super) fn new(
        sources: &PlanSources,
        view: View,
        next: Position,
        change_set: ChangeSet,
    ) -> Result<Self, Failure> {
        let leaves: Vec<Leaf> = sources
            .store_view
            .reader
            .catalog(&view.own())
            .map_err(read_failure)?
            .leaves()
            .to_vec();
        let head = view.derived.head(&view.own());
        let floor = head.map_or(0, |head| head.purge_floor);
        // Enforce the limits on entry count and size early. They are checked again when signing.
        let changes = change_set.changes.clone();
        let revision = Revision::next(head, &LeafTree::new(&leaves), changes, floor);
        let revision = revision.map_err(|error| match error {
            RevisionError::NotFound(slug) => Failure::new(ErrorCode::NotFound).with("ref", slug),
            RevisionError::SeqExhausted => Failure::new(ErrorCode::SeqExhausted),
            error => Failure::new(ErrorCode::TooLarge)
                .detail("catalog")
                .with("why", error),
        })?;
        Ok(Self {
            based_on: view.rank(),
            digest: confirmation::digest(view.own(), &leaves, &change_set.changes),
            lapsing: lapsing(&view, &change_set.changes),
            profile_contact: profile_contact(
                &sources.store_view.reader,
                &view,
                &change_set.changes,
            ),
            view,
            next,
            changes: change_set.changes,
            descriptions: change_set.descriptions,
            problems: change_set.problems,
            manifests: change_set.manifests,
            root: revision.root().to_string(),
            count: revision.count() as u64,
        })
    }
}

/// Returns the contact that our profile has after `changes`, if a changed entry inherits it.
fn profile_contact(reader: &Reader, view: &View, changes: &[Change]) -> Option<ContactInfo> {
    let entry_of = |change: &Change| match change {
        Change::Put { entry, .. } => Entry::parse(entry).ok(),
        Change::Withdraw { .. } => None,
    };
    let inherits_contact = |entry: Entry| {
        let is_draft = entry
            .schema()
            .is_some_and(|schema| schema.origin == Origin::Draft);
        (is_draft || entry.kind() == Some(Kind::Adoption))
            && entry.contact().is_none()
            && entry.mirror().is_none()
    };
    if !changes.iter().filter_map(entry_of).any(inherits_contact) {
        return None;
    }
    let slug: Slug = Kind::County.name().parse().ok()?;
    let profile = match changes.iter().find(|change| *change.slug() == slug) {
        Some(change) => entry_of(change)?,
        None => published_entry(reader, view, &slug).ok()??,
    };
    let contact = profile.contact()?;
    Some(ContactInfo {
        reference: format!("{}/{slug}", view.own_publisher().ok()?.slug),
        role: contact.role()?.best("de")?.1.into(),
        email: contact.email()?.into(),
        phone: contact.phone().map(Into::into),
        url: contact.url().map(Into::into),
    })
}

/// Returns our vouches after applying `changes`, in slug order.
pub(super) fn vouches_after(view: &View, changes: &[Change]) -> Vec<Vouch> {
    let own = view.own();
    let current = view.derived.vouches.by_author(&own);
    let mut vouches: BTreeMap<_, _> = current.map(|(slug, vouch)| (slug, *vouch)).collect();
    for change in changes {
        vouches.remove(change.slug());
        if let Change::Put { slug, entry, kind } = change
            && kind == Kind::Vouch.name()
            && let Some(vouch) = Entry::parse(entry)
                .ok()
                .as_ref()
                .and_then(Vouch::from_entry)
        {
            vouches.insert(slug, vouch);
        }
    }
    vouches.into_values().collect()
}

/// Returns the publishers that would lose their membership if `changes` were published.
///
/// Even adding a vouch can end a membership. Only a limited number of our vouches count, so a new
/// one may displace an existing one.
fn lapsing(view: &View, changes: &[Change]) -> Vec<Publisher> {
    let after = vouches_after(view, changes);
    if after == vouches_after(view, &[]) {
        return Vec::new();
    }
    view.membership.lapsing_with_vouches(&view.derived, &after)
}

fn select_drafts<'d>(
    drafts: &'d [DraftText],
    slugs: &[String],
) -> Result<Vec<&'d DraftText>, Failure> {
    if let Some(missing) = slugs
        .iter()
        .find(|slug| !drafts.iter().any(|draft| draft.slug == **slug))
    {
        let failure = Failure::new(ErrorCode::NotFound).with("draft", missing);
        // Users may type a file name or a full reference instead of the slug.
        let name = missing
            .rsplit('/')
            .next()
            .unwrap_or(missing)
            .trim_end_matches(".toml");
        return Err(
            match nearest(name, drafts.iter().map(|draft| draft.slug.as_str())) {
                Some(nearest) => failure.with("nearest", nearest).hint("nearest"),
                None => failure,
            },
        );
    }
    Ok(drafts
        .iter()
        .filter(|draft| slugs.is_empty() || slugs.contains(&draft.slug))
        .collect())
}

/// Converts drafts into entries and collects all errors. Invalid drafts are skipped if the whole
/// drafts folder is being published.
fn resolve(
    texts: &[&DraftText],
    context: &DraftContext,
    county: &str,
    skipped: &SkippedDrafts<'_>,
    reader: &Reader,
    view: &View,
) -> Result<ChangeSet, Failure> {
    let (mut drafts, mut change_set) = (Vec::new(), ChangeSet::default());
    for text in texts {
        match Draft::parse(&text.path, &text.text) {
            Ok(draft) => drafts.push(draft),
            Err(diagnostics) => change_set
                .problems
                .extend(diagnostics.into_iter().filter_map(problems::problem)),
        }
    }
    let indices = order(
        &drafts,
        |name| context.is_own(name),
        |slug| context.is_published(slug),
    )
    .unwrap_or_else(|diagnostics| {
        change_set
            .problems
            .extend(diagnostics.into_iter().filter_map(problems::problem));
        // Continue in input order, so that each draft's own errors are still reported.
        (0..drafts.len()).collect()
    });
    for index in indices {
        let draft = &drafts[index];
        let result = draft.resolve(context);
        if change_set.has_errors(Some(draft.file())) {
            change_set.problems.extend(
                result
                    .err()
                    .into_iter()
                    .flatten()
                    .filter_map(problems::problem),
            );
            continue;
        }
        if let Some(skip_problems) = skipped.reason_to_skip(draft, &result) {
            change_set.problems.extend(skip_problems);
            continue;
        }
        match result {
            Ok(resolved) => {
                change_set.problems.extend(
                    resolved
                        .warnings()
                        .iter()
                        .cloned()
                        .filter_map(problems::problem),
                );
                change_set.manifests.extend(
                    resolved
                        .manifest()
                        .map(|manifest| (draft.slug().clone(), manifest.clone())),
                );
                context.add_resolved(resolved.entry().clone());
                if resolved.is_changed() {
                    change_set.problems.extend(skipped.warning(draft));
                    let before = published_entry(reader, view, resolved.entry().slug())?;
                    change_set.put(
                        county,
                        resolved.entry(),
                        before.as_ref(),
                        resolved.manifest(),
                    );
                }
            }
            Err(diagnostics) => change_set
                .problems
                .extend(diagnostics.into_iter().filter_map(problems::problem)),
        }
    }
    if change_set.has_errors(None) {
        change_set
            .problems
            .sort_by(|a, b| (&a.file, a.line, a.column).cmp(&(&b.file, b.line, b.column)));
        if !skipped.may_skip() || change_set.changes.is_empty() {
            return Err(problems::draft_invalid(change_set.problems));
        }
    }
    Ok(change_set)
}
