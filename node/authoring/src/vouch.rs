//! `vouch`: attests in our catalog that an identity is genuine.
//!
//! Each node computes for itself which vouches count (docs/protocol.md, "Members"). A vouch that
//! would not count is rejected here, before it is signed.

use jiff::civil::Date;
use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::{SuggestedCommand, msg};
use kreisnetz_api::{ApiResponse, IssuedVouch, VouchData, VouchRequest};
use kreisnetz_catalog::admission::{Policy, Register};
use kreisnetz_catalog::{Membership, Position};
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::reference::EntryName;
use kreisnetz_entries::schema::VERSION;
use kreisnetz_entries::tree::{Tree, TreeMap};
use kreisnetz_entries::{Slug, Vouch};
use kreisnetz_identity::{Class, PublisherId};
use kreisnetz_replica::Snapshot;
use kreisnetz_replica::naming_failure;

use super::plan::Plan;
use super::{Announce, Authoring, PlanSources};
use crate::plan::ChangeSet;
use kreisnetz_replica::derived::{KnownPublisher, NamingError};

/// Number of hex digits of a publisher's ID to use in a slug.
const SLUG_ID_DIGITS: usize = 16;

impl<N: Announce> Authoring<N> {
    /// Publishes a vouch, which states that another publisher's identity is genuine. A dry run only
    /// returns the plan.
    ///
    /// A vouch for an earlier identity of the same county stays.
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
            given: issued,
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
    let mut given = snapshot.derived.vouches.by_author(&snapshot.membership.own);
    let existing = given.find(|(_, existing)| **existing == vouch);
    let mut change_set = ChangeSet::default();
    let mut undo = None;
    let slug = if let Some((slug, _)) = existing {
        slug.clone()
    } else {
        let mut register = network_register(&snapshot);
        add_vouch(&mut register, snapshot.own_id(), vouch)?;
        if register.admit().membership(&id) != Membership::Admitted {
            undo = Some(SuggestedCommand::new([
                "vouch",
                &unique_name(&snapshot, known),
                "--withdraw",
            ]));
        }

        let slug = free_slug(sources, &vouch)?;
        change_set.put(&build_entry(&slug, &vouch, sources.clock.today())?, None);
        slug
    };
    let plan = Plan::new(sources, snapshot.clone(), next, change_set)?;

    let members = known
        .identity
        .ags()
        .map(|ags| snapshot.membership.admission.with_ags(ags));
    let held_by = members.into_iter().flatten().find(|member| **member != id);
    let seq_before = plan.snapshot.own_rank().map_or(0, |rank| rank.seq);
    let seq_after = if plan.set.changes.is_empty() {
        seq_before
    } else {
        next.seq
    };

    let issued = IssuedVouch {
        unique_name: unique_name(&snapshot, known),
        shown: plan.digest.clone(),
        publisher: snapshot.membership.publisher(known),
        check_digits: id.check_digits().to_string(),
        reference: EntryName::new(&own.slug(), &slug),
        held_by: held_by.map(ToString::to_string),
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
        failure!("error-not_found-identity", county).hint(msg!("hint-not_found-identity"))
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

/// Returns the input of admission as other nodes have it, so that no local block hides a member.
fn network_register(snapshot: &Snapshot) -> Register {
    snapshot
        .derived
        .register(&snapshot.membership.charter, Policy::default())
}

/// Returns the slugs of our vouches for the publisher `name`.
///
/// # Errors
///
/// `not_found` if there are none, and `usage` if that publisher is a member only by its vouches.
pub(crate) fn withdrawable(snapshot: &Snapshot, name: &str) -> Result<Vec<Slug>, Failure> {
    // The subject of a vouch need not be known here.
    let id = match name.parse() {
        Ok(id) => id,
        Err(_) => resolve(snapshot, name)?.identity.publisher(),
    };
    let given = snapshot.derived.vouches.by_author(&snapshot.membership.own);
    let slugs: Vec<_> = given
        .filter(|(_, vouch)| vouch.publisher() == id)
        .map(|(slug, _)| slug.clone())
        .collect();
    if slugs.is_empty() {
        return Err(
            failure!("error-not_found-vouch", county = name).hint(msg!("hint-not_found-vouch"))
        );
    }

    if network_register(snapshot).admit().membership(&id) == Membership::Admitted {
        let name = snapshot.derived.slug_of(&id);
        let failure = failure!("error-usage-vouch_member", name);
        return Err(failure.hint(msg!("hint-usage-vouch_member", name)));
    }
    Ok(slugs)
}

/// Fails if our entry `slug` is a vouch that counts.
pub(crate) fn require_no_vouch(snapshot: &Snapshot, slug: &Slug) -> Result<(), Failure> {
    let mut given = snapshot.derived.vouches.by_author(&snapshot.membership.own);
    let Some((_, vouch)) = given.find(|(other, _)| *other == slug) else {
        return Ok(());
    };
    let id = vouch.publisher();
    let known = snapshot.derived.publisher(&id);
    let name = known.map_or_else(|| id.to_string(), |known| unique_name(snapshot, known));
    let failure = failure!("error-usage-withdraw_vouch", %slug);
    Err(failure.hint(msg!("hint-usage-withdraw_vouch", name)))
}

/// Returns an unused slug for `vouch`. That of a county's second identity also has its ID.
fn free_slug(sources: &PlanSources, vouch: &Vouch) -> Result<Slug, Failure> {
    let plain = format!("vouch-{}", subject(vouch));
    let with_id = format!("{plain}-{:.SLUG_ID_DIGITS$}", vouch.publisher().to_string());
    for slug in [&plain, &with_id] {
        let slug = slug.parse().map_err(Failure::internal)?;
        if sources.signed(&slug)?.is_none() {
            return Ok(slug);
        }
    }
    Err(failure!("error-exists-entry", ref = with_id))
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

/// Adds `vouch` to those of `author`. Fails if there is no place for it, because it could displace another.
fn add_vouch(register: &mut Register, author: PublisherId, vouch: Vouch) -> Result<(), Failure> {
    let vouches = [register.vouches_by(&author), &[vouch]].concat();
    let limit = register.vouches_max(&author);
    if vouches.len() > limit {
        return Err(failure!("error-vouch_limit-counties", %limit));
    }
    register.set_vouches(author, vouches);
    Ok(())
}
