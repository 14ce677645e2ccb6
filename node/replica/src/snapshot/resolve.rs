//! Finds the entry or the publisher that a user has named.

use kreisnetz_api::UntrustedText;
use kreisnetz_api::failure::{Cause, ErrorCode, Failure, failure};
use kreisnetz_api::i18n::{Value, msg};
use kreisnetz_catalog::Leaf;
use kreisnetz_entries::reference::Reference;
use kreisnetz_entries::release::Release;
use kreisnetz_entries::{EntryKey, Slug, county};
use kreisnetz_home::store::{needs_identity, read_failure};
use kreisnetz_identity::PublisherId;
use kreisnetz_store::ReadError;

use super::{EntryState, LiveEntry, Snapshot};
use crate::derived::{KnownPublisher, NamingError, in_use};

/// Maximum number of mirrors that are listed for an ambiguous title.
const MIRRORS_MAX: usize = 20;

/// Which entries a reference may mean. In every scope, a bare slug means our own entry, if there is one.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Scope {
    /// The beginning of a county's name is enough. A bare name may also be the title of a mirror, or
    /// a slug that only one catalog has.
    Browse,
    /// Nothing is guessed. Anybody can publish under any slug, so this is the scope for all decisions.
    Exact,
    /// Like [`Self::Exact`], and only our own entries.
    Own,
}

/// The entry that a reference means. It need not exist.
#[derive(Clone, Debug)]
pub struct Resolved {
    /// The entry under its county's current identity. For a release, this is its asset.
    pub key: EntryKey,
    /// The entry under the identity that the reference names.
    pub named: EntryKey,
    pub reference: Reference,
    scope: Scope,
}

impl Resolved {
    /// Returns the version or the ID of the release that the reference names, if any.
    pub fn pin(&self) -> Option<String> {
        match self.reference.pin() {
            Some(pin) => Some(pin.version().to_owned()),
            None => Some(self.named.slug.release_id()?.to_string()),
        }
    }
}

/// Why a reference means no entry.
#[derive(Debug, thiserror::Error)]
pub enum ResolveError {
    #[error(transparent)]
    Publisher(#[from] NamingError),
    #[error("the reference has no publisher, and this home has no catalog")]
    Unqualified,
    #[error("several mirrors have this title")]
    Ambiguous(Vec<EntryKey>),
    #[error("the entry is another publisher's")]
    NotOwn,
    #[error(transparent)]
    Read(#[from] ReadError),
}

impl Snapshot {
    /// Resolves a publisher's slug, AGS, name or id. Members take precedence over other publishers.
    pub fn resolve_publisher(
        &self,
        name: &str,
        scope: Scope,
    ) -> Result<&KnownPublisher, NamingError> {
        let find = |name| {
            self.membership
                .resolve(&self.derived, name)
                .map(|(_, known)| known)
        };
        match find(name) {
            Err(unknown @ NamingError::Unknown { .. }) if scope == Scope::Browse => {
                match county::find_by_prefix(name) {
                    Ok(county) => find(county.slug()),
                    Err(county::CountyError::Ambiguous { slugs }) => Err(NamingError::Ambiguous {
                        slugs: slugs.into_iter().map(str::to_owned).collect(),
                    }),
                    Err(county::CountyError::NotFound { .. }) => Err(unknown),
                }
            }
            found => found,
        }
    }

    pub fn resolve(&self, reference: &Reference, scope: Scope) -> Result<Resolved, ResolveError> {
        let slug = reference.slug();
        let named = match reference.publisher() {
            Some(name) => {
                let known = self.resolve_publisher(name, scope)?;
                let publisher = known.identity.publisher();
                // A partner chooses its own name, which could be what people call a county.
                if scope != Scope::Browse
                    && publisher != self.own_id()
                    && known.claim().is_short_name(name)
                {
                    let nearest = Some(known.slug());
                    return Err(NamingError::Unknown { nearest }.into());
                }
                EntryKey::new(publisher, slug.clone())
            }
            None => self.resolve_bare(slug, scope)?,
        };
        if scope == Scope::Own && named.publisher != self.own_id() {
            return Err(ResolveError::NotOwn);
        }

        let key = self.derived.current_key(&named.asset());
        Ok(Resolved {
            key,
            named,
            reference: reference.clone(),
            scope,
        })
    }

    /// Parses and resolves what a user has typed. A failure suggests similar entries.
    pub fn resolve_text(&self, text: &str, scope: Scope) -> Result<Resolved, Failure> {
        let failure = match text.parse() {
            Ok(reference) => match self.resolve(&reference, scope) {
                Ok(resolved) => return Ok(resolved),
                Err(error) => self.resolve_failure(text, reference.publisher(), error),
            },
            Err(_) => self.malformed(text),
        };
        if scope != Scope::Browse {
            return Err(failure);
        }

        // A title may contain any character.
        match self.mirror_titled(text) {
            Ok(Some(key)) => Ok(self.resolved(key)),
            Ok(None) => Err(failure),
            Err(error) => Err(self.resolve_failure(text, None, error)),
        }
    }

    /// Returns what the full name of the entry `key` resolves to.
    pub fn resolved(&self, key: EntryKey) -> Resolved {
        Resolved {
            reference: Reference::new(Some(self.derived.slug_of(&key.publisher)), key.slug.clone()),
            named: key.clone(),
            key,
            scope: Scope::Exact,
        }
    }

    /// Like [`Self::entry`], but a user may look at a former member's entry after naming its id, or
    /// if the county uses it.
    pub fn state(&self, resolved: &Resolved) -> Result<EntryState<'_>, Failure> {
        let key = &resolved.key;
        let is_by_id = resolved
            .reference
            .publisher()
            .is_some_and(|name| name.parse() == Ok(key.publisher));
        if resolved.scope != Scope::Own
            && (is_by_id || in_use(&self.derived, self.own_id(), key).is_some())
        {
            self.stored_entry(key)
        } else {
            self.entry(key)
        }
    }

    /// Returns the entry that a user has named, or explains its `state`.
    pub fn require_live<'a>(
        &self,
        resolved: &Resolved,
        state: EntryState<'a>,
    ) -> Result<LiveEntry<'a>, Failure> {
        let key = &resolved.key;
        let name = self.name(key);
        Err(match state {
            EntryState::Live(live) => return Ok(*live),
            EntryState::Withdrawn { reason } => self.withdrawal_failure(key, &reason)?,
            EntryState::Erased { reason } => {
                failure!("error-withdrawn-reason", ref = name, %reason)
            }
            EntryState::Unblocked => failure!("error-withdrawn-unblocked", ref = name),
            EntryState::Blocked => self.block_failure(key),
            EntryState::NotMember => self.admission_failure(&key.publisher),
            EntryState::Missing => self.missing_failure(resolved),
            EntryState::Damaged => failure!("error-store_damaged-ref", ref = name),
        })
    }

    fn withdrawal_failure(&self, key: &EntryKey, reason: &str) -> Result<Failure, Failure> {
        let name = self.name(key);
        // A recall says more than the reason of a withdrawal.
        let failure = match self.recall_reason(key)? {
            Some(text) => failure!("error-withdrawn-recall", ref = name, text),
            None => failure!("error-withdrawn-reason", ref = name, %reason),
        };
        if key.publisher != self.own_id() || key.slug.release_id().is_some() {
            return Ok(failure);
        }
        let slug = key.slug.to_string();
        let failure = failure.hint(msg!("hint-withdrawn-back", %slug));
        Ok(failure.with_cause(Cause::NotErased { slug }))
    }

    /// Returns the reason for the newest open recall of an entry.
    fn recall_reason(&self, key: &EntryKey) -> Result<Option<UntrustedText>, Failure> {
        let recalls = self.derived.recalls_of(key, &self.membership);
        let open = recalls.filter(|recall| !recall.is_cleared);
        let Some(newest) = open.max_by_key(|recall| recall.modified) else {
            return Ok(None);
        };
        let live = self.stored_entry(&newest.entry)?.live();
        Ok(live.and_then(|live| Some(live.entry.recall()?.reason()?.best("de")?.1.into())))
    }

    /// Returns `live` with the release that `resolved` names, if it names one.
    pub fn require_pinned<'a>(
        &self,
        resolved: &Resolved,
        live: LiveEntry<'a>,
    ) -> Result<LiveEntry<'a>, Failure> {
        let Some(pin) = resolved.pin() else {
            return Ok(live);
        };
        if live.release.is_none() && live.entry.content_version() == Some(&pin) {
            return Ok(live);
        }
        let key = live.key();
        let manifest = self.listed_releases(&key)?.select(&pin)?.manifest;
        self.require_live(
            resolved,
            self.with_release(live, self.listed_release(&key, &manifest)?)?,
        )
    }

    /// Returns the key of the entry or the release that `resolved` names. An ID needs no listed release,
    /// because a block deletes that.
    pub fn named_key(&self, resolved: &Resolved) -> Result<EntryKey, Failure> {
        let Some(pin) = resolved.pin() else {
            return Ok(resolved.named.clone());
        };
        let asset = resolved.named.asset();
        let known = self.known_releases(&asset)?;
        let id = match pin.parse() {
            Ok(id) if Release::named(&known.all, &pin).is_empty() => id,
            _ => known.select(&pin)?.id(),
        };
        Ok(asset.of_release(id))
    }

    /// Returns the leaf of an entry, whatever has become of it. Fails if no stored catalog has its name.
    pub fn require_leaf(&self, resolved: &Resolved) -> Result<Leaf, Failure> {
        let EntryKey { publisher, slug } = &resolved.named.asset();
        match self.db.leaf(publisher, slug).map_err(read_failure)? {
            Some(leaf) => Ok(leaf),
            None if self.membership.is_member_or_own(publisher) => {
                Err(self.missing_failure(resolved))
            }
            None => Err(self.admission_failure(publisher)),
        }
    }

    /// Returns the failure for a publisher that is blocked, or no member.
    pub fn admission_failure(&self, id: &PublisherId) -> Failure {
        self.membership
            .admission_failure(id, &self.derived.slug_of(id))
    }

    fn resolve_bare(&self, slug: &Slug, scope: Scope) -> Result<EntryKey, ResolveError> {
        if scope == Scope::Browse && self.db.leaf(&self.own_id(), slug)?.is_none() {
            let guess = self
                .mirror_titled(slug.as_str())?
                .or_else(|| self.only_entry_named(slug));
            if let Some(key) = guess {
                return Ok(key);
            }
        }
        if self.membership.is_reader() {
            return Err(ResolveError::Unqualified);
        }
        Ok(EntryKey::new(self.own_id(), slug.clone()))
    }

    fn mirror_titled(&self, title: &str) -> Result<Option<EntryKey>, ResolveError> {
        let mirrors = self.solutions().mirrors_named(title).take(MIRRORS_MAX);
        let mut keys: Vec<EntryKey> = mirrors.map(|row| row.entry_key.clone()).collect();
        if keys.len() > 1 {
            return Err(ResolveError::Ambiguous(keys));
        }
        Ok(keys.pop())
    }

    fn only_entry_named(&self, slug: &Slug) -> Option<EntryKey> {
        let rows = self
            .derived
            .publishers
            .keys()
            .filter_map(|id| self.derived.model.row(&EntryKey::new(*id, slug.clone())))
            .filter(|row| row.has_listed_kind());
        let mut rows = self.solutions().shown(rows);
        let first = rows.next()?;
        rows.next().is_none().then(|| first.entry_key.clone())
    }

    /// Explains why `text`, which names `publisher`, could not be resolved.
    fn resolve_failure(&self, text: &str, publisher: Option<&str>, error: ResolveError) -> Failure {
        let publisher = publisher.unwrap_or_default();
        match error {
            ResolveError::Publisher(
                error @ (NamingError::Unknown { .. } | NamingError::NoCatalog { .. }),
            ) => self.add_suggestions(text, naming_failure(publisher, error)),
            ResolveError::Publisher(error) => naming_failure(publisher, error),
            ResolveError::Unqualified => {
                let failure = self.not_found(text, msg!("error-not_found-ref", ref = text));
                let publishers = failure.suggested_publishers();
                if publishers.is_empty() {
                    return failure;
                }
                let message = msg!(
                    "error-not_found-unqualified",
                    typed = text,
                    publishers = Value::list(publishers)
                );
                failure.with_message(message)
            }
            ResolveError::Ambiguous(keys) => {
                let names: Vec<String> = keys.iter().map(|key| self.name(key).into()).collect();
                naming_failure(
                    text,
                    NamingError::Ambiguous {
                        slugs: names.clone(),
                    },
                )
                .with_suggestions(names)
            }
            ResolveError::NotOwn => failure!("error-usage-foreign_entry", ref = text),
            ResolveError::Read(error) => read_failure(error),
        }
    }

    fn missing_failure(&self, resolved: &Resolved) -> Failure {
        let name = self.name(&resolved.key);
        let message = msg!("error-not_found-ref", ref = name);
        if resolved.scope == Scope::Own {
            let mut similar = self.similar_entries(&name);
            similar.retain(|key| key.publisher == self.own_id());
            let names: Vec<String> = similar.iter().map(|key| self.name(key).into()).collect();
            return Failure::new(ErrorCode::NotFound, message).with_suggestions(names);
        }

        let typed = resolved.reference.to_string();
        match resolved.reference.publisher() {
            Some(_) => self.not_found(&typed, message),
            None => self.not_found(&typed, msg!("error-not_found-bare", typed)),
        }
    }
}

/// Converts a name resolution error into an API error.
pub fn naming_failure(name: &str, error: NamingError) -> Failure {
    match error {
        NamingError::NoIdentity => needs_identity(),
        NamingError::Unknown { nearest } => failure!("error-not_found-county", county = name)
            .hint(match nearest {
                Some(nearest) => msg!("hint-not_found-nearest", %nearest),
                None => msg!("hint-not_found-county"),
            })
            .with_cause(Cause::UnknownPublisher),
        NamingError::NoCatalog { slug } => failure!("error-not_found-no_catalog", county = %slug)
            .hint(msg!("hint-not_found-no_catalog")),
        NamingError::Ambiguous { slugs } => failure!(
            "error-ambiguous-candidates",
            name,
            candidates = Value::list(slugs)
        ),
    }
}
