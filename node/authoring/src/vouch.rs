//! `vouch`: attests in our catalog that an identity is genuine.
//!
//! Each node computes for itself which vouches count (docs/protocol.md, "Members"). A vouch that
//! would not count is rejected here, before it is signed.

use jiff::civil::Date;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{SuggestedCommand, msg};
use kreisnetz_api::{ApiResponse, IssuedVouch, Operation, VouchData, VouchRequest};
use kreisnetz_catalog::Position;
use kreisnetz_catalog::admission::VouchStatus;
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::reference::EntryName;
use kreisnetz_entries::schema::VERSION;
use kreisnetz_entries::tree::{Tree, TreeMap};
use kreisnetz_entries::{Slug, Vouch};
use kreisnetz_identity::{Class, PublisherId};
use kreisnetz_replica::Snapshot;
use kreisnetz_replica::naming_failure;

use super::plan::{Plan, vouches_after};
use super::{Announce, Authoring, PlanSources};
use crate::plan::ChangeSet;
use kreisnetz_query::vouch_items;
use kreisnetz_replica::derived::{KnownPublisher, NamingError};

/// Number of hex digits of a partner's ID to use in a slug.
const SLUG_ID_DIGITS: usize = 16;

impl<N: Announce> Authoring<N> {
    /// Publishes a vouch, which states that another publisher's identity is genuine. A dry run only
    /// returns the plan.
    ///
    /// Replaces our previous vouch for the same county.
    ///
    /// # Errors
    ///
    /// `usage` if the vouch would not count, `not_found` if the identity is unknown to this node,
    /// `ambiguous`, `blocked`, `vouch_limit`, and the errors of [`publish`](Self::publish).
    pub async fn vouch(&self, request: VouchRequest) -> Result<ApiResponse<VouchData>, Failure> {
        let make_plan = move |sources: &PlanSources, next| plan(sources, &request.county, next);
        let (plan, mut issued, signed) = self
            .apply(request.dry_run, request.shown, make_plan)
            .await?;
        if let Some(signed) = signed {
            issued.seq_after = signed.head.seq;
        }
        let snapshot = &plan.snapshot;
        Ok(self.sources.respond(VouchData {
            dry_run: request.dry_run,
            own: snapshot.own_publisher()?,
            charter_check_digits: snapshot.membership.charter.check_digits().to_string(),
            given: Some(issued),
            items: vouch_items(&self.sources.store_view.derived(), &snapshot.membership),
        }))
    }
}

fn plan(
    sources: &PlanSources,
    county: &str,
    next: Position,
) -> Result<(Plan, IssuedVouch), Failure> {
    let snapshot = sources.snapshot();
    let own = snapshot
        .derived
        .publisher(&snapshot.own_id())
        .ok_or(Failure::from(ErrorCode::NotInitialised))?;
    let known = resolve(&snapshot, county)?;
    check_eligible(&snapshot, own, known)?;

    let id = known.identity.publisher();
    let vouch = Vouch::new(id, known.identity.class(), known.identity.ags());
    let slug = slug_for(&snapshot, &vouch)?;
    let reference = EntryName::new(&own.slug(), &slug);
    let before = sources.published(&slug)?;
    let earlier = before.as_ref().and_then(Vouch::from_entry);
    if before.is_some() && !earlier.is_some_and(|earlier| has_same_subject(&earlier, &vouch)) {
        return Err(Failure::new(
            ErrorCode::Exists,
            msg!("error-exists-entry", ref = reference),
        ));
    }

    let entry = build_entry(&slug, &vouch, sources.clock.today())?;
    let mut change_set = ChangeSet::default();
    if before.as_ref().map(Entry::body) != Some(entry.body()) {
        change_set.put(&entry, before.as_ref());
    }
    require_capacity(&snapshot, &vouch, &change_set.changes)?;
    let plan = Plan::new(sources, snapshot.clone(), next, change_set)?;

    let replaces = earlier
        .map(|earlier| earlier.publisher())
        .filter(|earlier| *earlier != id);
    let seq_before = plan.snapshot.own_rank().map_or(0, |rank| rank.seq);
    let seq_after = if plan.set.changes.is_empty() {
        seq_before
    } else {
        next.seq
    };
    let (op, undo) = if earlier.is_some() {
        let undo = replaces.map(|old| SuggestedCommand::new(["vouch", &old.to_string()]));
        (Operation::Change, undo)
    } else {
        let undo = SuggestedCommand::new(["vouch", &unique_name(&snapshot, known), "--withdraw"]);
        (Operation::Add, Some(undo))
    };

    let issued = IssuedVouch {
        unique_name: unique_name(&snapshot, known),
        shown: plan.digest.clone(),
        publisher: snapshot.membership.publisher(known),
        check_digits: id.check_digits().to_string(),
        op,
        reference,
        replaces: replaces.map(|id| id.to_string()),
        lapsing: plan.lapsing.clone(),
        epoch: next.epoch,
        seq_before,
        seq_after,
        undo,
    };
    Ok((plan, issued))
}

/// Returns the publisher's slug, or its ID if the slug is ambiguous.
fn unique_name(snapshot: &Snapshot, known: &KnownPublisher) -> String {
    let slug = known.stable_slug();
    let namesakes = snapshot
        .derived
        .publishers
        .values()
        .filter(|other| other.stable_slug() == slug);
    if namesakes.count() == 1 {
        slug
    } else {
        known.identity.publisher().to_string()
    }
}

/// Resolves the name `county` to a publisher. Fails if the name is ambiguous.
pub(super) fn resolve<'v>(
    snapshot: &'v Snapshot,
    county: &str,
) -> Result<&'v KnownPublisher, Failure> {
    let resolved = snapshot.membership.resolve(&snapshot.derived, county);
    let (id, known) = resolved.map_err(|error| {
        if matches!(error, NamingError::Ambiguous { .. }) {
            return naming_failure(county, error);
        }
        Failure::new(
            ErrorCode::NotFound,
            msg!("error-not_found-identity", county),
        )
        .hint(msg!("hint-not_found-identity"))
    })?;

    let is_exact = county.parse::<PublisherId>() == Ok(id) || known.has_exact_slug(county);
    let rivals = snapshot.derived.publishers.iter().filter(|(other, rival)| {
        rival.identity.ags().is_some()
            && rival.identity.ags() == known.identity.ags()
            && !snapshot.membership.is_blocked(other)
    });
    if !is_exact && rivals.clone().count() > 1 {
        let error = NamingError::ambiguous(rivals.map(|(_, rival)| rival));
        return Err(naming_failure(county, error).hint(msg!("hint-ambiguous-identities")));
    }
    Ok(known)
}

fn check_eligible(
    snapshot: &Snapshot,
    own: &KnownPublisher,
    known: &KnownPublisher,
) -> Result<(), Failure> {
    let id = known.identity.publisher();
    let refused = |message| Err(Failure::new(ErrorCode::Usage, message));

    if id == snapshot.own_id() {
        return refused(msg!("error-usage-vouch_self"));
    }
    if own.identity.class() != Class::County {
        return refused(msg!("error-usage-vouch_class"));
    }
    if own.identity.ags() == known.identity.ags() {
        return refused(msg!("error-usage-vouch_self"));
    }
    if snapshot.membership.is_blocked(&id) {
        return Err(snapshot.admission_failure(&id));
    }
    Ok(())
}

/// Whether two vouches are for the same county or partner organisation.
fn has_same_subject(one: &Vouch, other: &Vouch) -> bool {
    one.ags() == other.ags() && (one.ags().is_some() || one.publisher() == other.publisher())
}

/// Returns the slug for `vouch`. An existing vouch for the same organisation keeps its slug.
fn slug_for(snapshot: &Snapshot, vouch: &Vouch) -> Result<Slug, Failure> {
    let own = snapshot.own_id();
    let mut existing = snapshot.derived.vouches.by_author(&own);
    match existing.find(|(_, existing)| has_same_subject(existing, vouch)) {
        Some((slug, _)) => Ok(slug.clone()),
        None => format!("vouch-{}", subject(vouch))
            .parse()
            .map_err(Failure::internal),
    }
}

/// Returns a label for the subject of a vouch: its AGS or its shortened ID.
///
/// The subject's name is not used, because the subject could not erase it from our catalog.
fn subject(vouch: &Vouch) -> String {
    match vouch.ags() {
        Some(ags) => ags.to_string(),
        None => vouch
            .publisher()
            .to_string()
            .chars()
            .take(SLUG_ID_DIGITS)
            .collect(),
    }
}

fn build_entry(slug: &Slug, vouch: &Vouch, today: Date) -> Result<Entry, Failure> {
    let class = match vouch.class() {
        Class::County => "county",
        Class::Partner => "partner",
    };
    let mut body = TreeMap::from_iter([
        (
            "publisher",
            Tree::Bytes(vouch.publisher().as_bytes().to_vec()),
        ),
        ("class", Tree::from(class)),
    ]);
    if let Some(ags) = vouch.ags() {
        body.insert("ags", Tree::from(ags.as_str()));
    }

    let title = Tree::from(format!("Bürgschaft für {}", subject(vouch)));
    let root = TreeMap::from_iter([
        ("v", Tree::Uint(VERSION)),
        ("kind", Tree::from(Kind::Vouch.name())),
        ("slug", Tree::from(slug.as_str())),
        ("title", Tree::Map(TreeMap::from_iter([("de", title)]))),
        ("issued", Tree::from(today.to_string())),
        ("modified", Tree::from(today.to_string())),
        ("body", Tree::Map(body)),
    ]);
    Entry::parse(&Tree::Map(root).encode()).map_err(Failure::internal)
}

/// Fails if adding `vouch` would exceed the limit on our vouches.
fn require_capacity(
    snapshot: &Snapshot,
    vouch: &Vouch,
    changes: &[crate::plan::EntryChange],
) -> Result<(), Failure> {
    let own = snapshot.own_id();
    let mut register = snapshot.membership.current_register(&snapshot.derived);
    let mut over_limit = |changes| {
        register.set_vouches(own, vouches_after(snapshot, changes));
        let evaluated = register.vouch_statuses(&own).into_iter();
        let over = evaluated.filter(|(_, counting)| *counting == VouchStatus::OverLimit);
        over.map(|(vouch, _)| vouch).collect::<Vec<_>>()
    };
    let before = over_limit(&[]);
    let after = over_limit(changes);
    if after.len() <= before.len() && !after.contains(vouch) {
        return Ok(());
    }

    let message = msg!("error-vouch_limit-counties", limit = %register.vouches_max(&own));
    Err(Failure::new(ErrorCode::VouchLimit, message))
}
