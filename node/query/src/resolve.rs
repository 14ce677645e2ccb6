//! Resolves names and references to publishers and entries.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{Message, Value, msg};
use kreisnetz_catalog::{BLOCKED_REASON, Content, Head, Leaf, is_erasure};
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::entry::{Entry, EntryRef, SanitisedEntry, Status};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::reference::{Pin, Reference};
use kreisnetz_entries::{Slug, county};
use kreisnetz_identity::{PublisherId, Verified};

use crate::QueryView;
use kreisnetz_home::store::read_failure;
use kreisnetz_replica::derived::{KnownPublisher, NamingError, Row, in_use};

/// Alias for the local catalog in control API paths.
pub(crate) const SELF: &str = "self";
/// Maximum number of mirrors that are listed for an ambiguous name.
const MIRRORS_MAX: usize = 20;

/// A live entry with its publisher.
pub struct ResolvedEntry<'a> {
    pub(crate) known: &'a KnownPublisher,
    pub(crate) head: &'a Verified<Head>,
    pub(crate) leaf: Leaf,
    /// The entry with unknown and invalid fields removed.
    pub(crate) entry: Entry,
    pub(crate) status: Status,
}

impl<'a> ResolvedEntry<'a> {
    fn read(known: &'a KnownPublisher, head: &'a Verified<Head>, leaf: Leaf, entry: Entry) -> Self {
        let SanitisedEntry { entry, status } = entry.read(&known.writer());
        Self {
            known,
            head,
            leaf,
            entry,
            status,
        }
    }

    pub(crate) fn reference(&self) -> String {
        format!("{}/{}", self.known.slug(), self.leaf.slug())
    }

    pub(crate) fn is_adoption(&self) -> bool {
        self.entry.kind() == Some(Kind::Adoption)
    }

    pub(crate) fn subject(&self) -> EntryKey {
        EntryKey::new(self.known.identity.publisher(), self.leaf.slug().clone())
    }
}

impl QueryView {
    /// Resolves a publisher by slug, slug prefix, AGS, name or id.
    ///
    /// Non-members can only be resolved by id.
    pub(crate) fn publisher(&self, name: &str) -> Result<&KnownPublisher, Failure> {
        let known = self.any_publisher(name)?;
        let id = known.identity.publisher();
        if self.membership.is_member_or_own(&id) || name.parse() == Ok(id) {
            return Ok(known);
        }
        Err(self.membership.admission_failure(&id, &known.slug()))
    }

    /// Resolves the name of any publisher, including non-members.
    pub(crate) fn any_publisher(&self, name: &str) -> Result<&KnownPublisher, Failure> {
        if name == SELF {
            return self.own();
        }
        let found = match self.membership.resolve(&self.derived, name) {
            Err(NamingError::Unknown { nearest }) => match county::find_by_prefix(name) {
                Ok(county) => self.membership.resolve(&self.derived, county.slug()),
                Err(county::CountyError::Ambiguous { slugs }) => Err(NamingError::Ambiguous {
                    slugs: slugs.into_iter().map(str::to_owned).collect(),
                }),
                Err(county::CountyError::NotFound { .. }) => Err(NamingError::Unknown { nearest }),
            },
            found => found,
        };
        found
            .map(|(_, known)| known)
            .map_err(|error| naming_failure(name, error))
    }

    pub(crate) fn parse_reference(
        &self,
        text: &str,
    ) -> Result<(&KnownPublisher, Reference), Failure> {
        let reference: Reference = text.parse().map_err(|_| self.malformed(text))?;
        if reference.publisher().is_none() && self.is_reader() {
            return Err(self.bare_slug_failure(text));
        }

        let name = reference.publisher().unwrap_or(SELF);
        let known = self.publisher(name).or_else(|failure| {
            // An adopted entry keeps its name when its publisher is no longer a member.
            self.publisher_of_adopted(name, reference.slug())
                .ok_or_else(|| self.for_publisher(text, failure))
        })?;
        Ok((known, reference))
    }

    /// Returns the error for a reader that names a slug without a publisher.
    fn bare_slug_failure(&self, text: &str) -> Failure {
        let failure = self.not_found(text, text);
        // The default message for a bare slug speaks of the own catalog.
        let publishers = failure.suggested_publishers();
        let message = if publishers.is_empty() {
            msg!("error-not_found-ref", ref = text)
        } else {
            let publishers = Value::list(publishers);
            msg!("error-not_found-unqualified", typed = text, publishers)
        };
        failure.with_message(message)
    }

    /// Resolves the publisher `name`, member or not, if we use its entry `slug`.
    fn publisher_of_adopted(&self, name: &str, slug: &Slug) -> Option<&KnownPublisher> {
        let known = self.any_publisher(name).ok()?;
        let subject = EntryKey::new(known.identity.publisher(), slug.clone());
        let is_adopted = in_use(&self.derived, self.membership.own, &subject).is_some();
        is_adopted.then_some(known)
    }

    /// Parses a reference, following the entry if it has moved to another publisher. A reference
    /// that names a version is not redirected.
    pub(crate) fn current_reference(
        &self,
        text: &str,
    ) -> Result<(&KnownPublisher, Reference), Failure> {
        let (known, reference) = self.parse_reference(text)?;
        let named = EntryKey::new(known.identity.publisher(), reference.slug().clone());
        let EntryKey { publisher, slug } = self.derived.resolve_subject(&named);
        Ok(match self.derived.publisher(&publisher) {
            Some(current) if publisher != named.publisher && reference.pin().is_none() => {
                (current, Reference::new(Some(publisher.to_string()), slug))
            }
            _ => (known, reference),
        })
    }

    /// Resolves a reference from a signed entry and formats it as `county/slug`.
    pub(crate) fn target_name(&self, reference: &EntryRef) -> String {
        let EntryKey { publisher, slug } = self.derived.resolve(reference);
        self.qualified_name(&publisher, &slug)
    }

    /// Parses the entry reference `text` and returns its publisher and slug. The entry need not
    /// exist.
    ///
    /// Fails if `text` is a bare slug that exists only in other counties' catalogs.
    pub(crate) fn subject(&self, text: &str) -> Result<EntryKey, Failure> {
        let (known, reference) = self.parse_reference(text)?;
        let subject = EntryKey::new(known.identity.publisher(), reference.slug().clone());
        if reference.publisher().is_none()
            && self
                .reader
                .leaf(&subject.publisher, &subject.slug)
                .map_err(read_failure)?
                .is_none()
        {
            let failure = self.not_found(text, text);
            if !failure.suggested_publishers().is_empty() {
                return Err(failure);
            }
        }
        Ok(subject)
    }

    /// Whether the entry that `text` refers to is blocked. It may be one of ours.
    pub fn is_blocked_entry(&self, text: &str) -> bool {
        match self.parse_reference(text) {
            Ok((known, reference)) => {
                let subject = EntryKey::new(known.identity.publisher(), reference.slug().clone());
                self.membership.blocks(&subject)
            }
            Err(failure) => failure.code() == ErrorCode::Blocked,
        }
    }

    /// Whether local copies of an entry must be deleted because it is erased or blocked. `text` is
    /// a reference to the entry.
    ///
    /// If another machine has signed with our key, erasures in our own catalog are ignored until
    /// the operator acknowledges the alarm.
    pub fn must_delete(&self, text: &str) -> Result<bool, Failure> {
        let (known, reference) = match self.parse_reference(text) {
            Ok(parsed) => parsed,
            Err(failure) => return Ok(failure.code() == ErrorCode::Blocked),
        };

        let subject = EntryKey::new(known.identity.publisher(), reference.slug().clone());
        // The county keeps its own blocked entries.
        if subject.publisher != self.membership.own && self.membership.blocks(&subject) {
            return Ok(true);
        }
        if !kreisnetz_replica::derived::erasure::is_erased(&self.reader, &subject)? {
            return Ok(false);
        }

        // A foreign head is stored together with its alarm, so the alarm is read last.
        let trusted = self.reader.trusted_leaves().map_err(read_failure)?;
        Ok(subject.publisher != self.membership.own || trusted.is_none())
    }

    /// Resolves `text` to a live entry. A bare name means an own slug, or else the only shown mirror
    /// with that title, or else the only entry with that slug.
    pub fn find(&self, text: &str) -> Result<ResolvedEntry<'_>, Failure> {
        let failure = match self.find_entry(text) {
            Err(failure) if matches!(failure.code(), ErrorCode::NotFound | ErrorCode::Usage) => {
                failure
            }
            result => return result,
        };

        match &self.mirrors_named(text, MIRRORS_MAX)[..] {
            [] => self.find_entry(&self.only_entry_named(text).ok_or(failure)?),
            [reference] => self.find_entry(reference),
            references => {
                let ambiguous = NamingError::Ambiguous {
                    slugs: references.to_vec(),
                };
                Err(naming_failure(text, ambiguous).with_suggestions(references.to_vec()))
            }
        }
    }

    /// Adds the publisher to a bare slug that only one other catalog has.
    ///
    /// Anybody can publish under any slug, so nothing that is signed may be named in this way.
    pub(crate) fn qualify(&self, text: &str) -> String {
        self.only_entry_named(text)
            .unwrap_or_else(|| text.to_owned())
    }

    fn only_entry_named(&self, text: &str) -> Option<String> {
        let reference: Reference = text.parse().ok()?;
        let own = self.reader.leaf(&self.membership.own, reference.slug());
        if reference.publisher().is_some() || own.ok()?.is_some() {
            return None;
        }

        let rows = self
            .searched()
            .filter_map(|(id, _)| {
                self.derived
                    .model
                    .row(&EntryKey::new(*id, reference.slug().clone()))
            })
            .filter(|row| row.has_listed_kind());
        let mut rows = self.solutions().shown(rows);
        let first = rows.next()?;
        if rows.next().is_some() {
            return None;
        }
        let known = self.derived.publisher(first.publisher())?;
        Some(format!("{}/{text}", known.slug()))
    }

    /// Resolves the reference `text` to a live entry.
    ///
    /// If the entry is recalled but this county still uses it, returns the adopted version. If the
    /// entry has moved to another publisher, the reference is redirected unless it specifies a
    /// version.
    pub(crate) fn find_entry(&self, text: &str) -> Result<ResolvedEntry<'_>, Failure> {
        let (known, reference) = self.current_reference(text)?;
        let name = format!("{}/{}", known.slug(), reference.slug());
        let found =
            self.load_live(known, reference.slug(), &name)
                .map_err(|failure| match failure.code() {
                    ErrorCode::NotFound => self.not_found(text, &name),
                    ErrorCode::Withdrawn => {
                        match self.withdrawal_with_recall(known, reference.slug(), &name) {
                            Ok(Some(message)) => failure.with_message(message),
                            Ok(None) => failure,
                            Err(unreadable) => unreadable,
                        }
                    }
                    _ => failure,
                })?;
        match reference.pin() {
            Some(pin) if !matches_pin(&found, pin) => Err(Failure::new(
                ErrorCode::NotFound,
                msg!("error-not_found-version", ref = name, version = %pin.version()),
            )),
            _ => Ok(found),
        }
    }

    /// Says why a withdrawn entry was recalled, if it was. An erased entry gets no such message.
    fn withdrawal_with_recall(
        &self,
        known: &KnownPublisher,
        slug: &Slug,
        name: &str,
    ) -> Result<Option<Message>, Failure> {
        let subject = EntryKey::new(known.identity.publisher(), slug.clone());
        let Some(leaf) = self
            .reader
            .leaf(&subject.publisher, slug)
            .map_err(read_failure)?
        else {
            return Ok(None);
        };
        let Content::Withdrawn { reason } = leaf.content() else {
            return Ok(None);
        };
        let was_blocked = self.derived.omitted.contains(&subject) && reason == BLOCKED_REASON;
        if was_blocked || is_erasure(reason) {
            return Ok(None);
        }

        let text = self.recall_reason(&subject)?;
        Ok(text.map(|text| msg!("error-withdrawn-recall", ref = name, text)))
    }

    fn load_live<'a>(
        &'a self,
        known: &'a KnownPublisher,
        slug: &Slug,
        name: &str,
    ) -> Result<ResolvedEntry<'a>, Failure> {
        let missing = || Failure::new(ErrorCode::NotFound, msg!("error-not_found-ref", ref = name));
        self.membership.require_unblocked(
            &EntryKey::new(known.identity.publisher(), slug.clone()),
            name,
        )?;
        let head = known.head.as_ref().ok_or_else(missing)?;
        let leaf = self
            .reader
            .leaf(&known.identity.publisher(), slug)
            .map_err(read_failure)?
            .ok_or_else(missing)?;

        let digest = match leaf.content() {
            Content::Withdrawn { reason } => {
                let subject = EntryKey::new(known.identity.publisher(), slug.clone());
                if self.derived.omitted.contains(&subject) && reason == BLOCKED_REASON {
                    return Err(Failure::new(
                        ErrorCode::Withdrawn,
                        msg!("error-withdrawn-unblocked", ref = name),
                    ));
                }
                return Err(Failure::new(
                    ErrorCode::Withdrawn,
                    msg!("error-withdrawn-reason", ref = name, %reason),
                ));
            }
            Content::Live { digest, .. } => *digest,
        };

        // If the entry is replaced between the two reads, it briefly appears to be missing.
        let bytes = self
            .reader
            .entry(&digest)
            .map_err(read_failure)?
            .ok_or_else(missing)?;
        let entry = Entry::parse(&bytes).map_err(|_| {
            Failure::new(
                ErrorCode::StoreDamaged,
                msg!("error-store_damaged-ref", ref = name),
            )
        })?;
        Ok(ResolvedEntry::read(known, head, leaf, entry))
    }

    /// Looks up a member's entry. Returns `None` if it is missing, withdrawn or blocked.
    pub(crate) fn live_entry(
        &self,
        subject: &EntryKey,
    ) -> Result<Option<ResolvedEntry<'_>>, Failure> {
        if !self.membership.is_member_or_own(&subject.publisher) {
            return Ok(None);
        }
        let Some(known) = self.derived.publisher(&subject.publisher) else {
            return Ok(None);
        };
        self.stored_entry(known, &subject.slug)
    }

    /// Looks up a stored entry, even if its publisher is no longer a member.
    pub(crate) fn stored_entry<'a>(
        &'a self,
        known: &'a KnownPublisher,
        slug: &Slug,
    ) -> Result<Option<ResolvedEntry<'a>>, Failure> {
        match self.load_live(known, slug, slug.as_str()) {
            Ok(found) => Ok(Some(found)),
            Err(failure)
                if matches!(
                    failure.code(),
                    ErrorCode::NotFound | ErrorCode::Withdrawn | ErrorCode::Blocked
                ) =>
            {
                Ok(None)
            }
            Err(failure) => Err(failure),
        }
    }

    /// Looks up an entry that may be exported: published, valid and not recalled.
    pub(crate) fn exportable_entry<'a>(
        &'a self,
        known: &'a KnownPublisher,
        slug: &Slug,
    ) -> Result<Option<ResolvedEntry<'a>>, Failure> {
        self.valid_entry(&EntryKey::new(known.identity.publisher(), slug.clone()))
    }

    /// Looks up an entry that is valid and not withdrawn.
    pub(crate) fn valid_entry(
        &self,
        subject: &EntryKey,
    ) -> Result<Option<ResolvedEntry<'_>>, Failure> {
        let found = self.live_entry(subject)?;
        Ok(found.filter(|found| found.status.is_readable()))
    }

    pub(crate) fn reference_of(&self, row: &Row) -> String {
        let EntryKey { publisher, slug } = &row.subject;
        self.qualified_name(publisher, slug)
    }

    /// Formats an entry's name as `county/slug`.
    pub(crate) fn qualified_name(&self, publisher: &PublisherId, slug: &Slug) -> String {
        match self.derived.publisher(publisher) {
            Some(known) => format!("{}/{slug}", known.slug()),
            None => format!("{publisher}/{slug}"),
        }
    }
}

/// Whether `pin` selects the current revision of `found`.
fn matches_pin(found: &ResolvedEntry<'_>, pin: &Pin) -> bool {
    let is_seq = |seq| (found.leaf.rev()..=found.head.seq).contains(&seq);
    found.entry.release().name() == Some(pin.version()) || pin.seq().is_some_and(is_seq)
}

/// Converts a name resolution error into an API error.
pub fn naming_failure(name: &str, error: NamingError) -> Failure {
    match error {
        NamingError::Unknown {
            nearest: Some(nearest),
        } => Failure::new(
            ErrorCode::NotFound,
            msg!("error-not_found-county", county = name),
        )
        .hint(msg!("hint-not_found-nearest", %nearest)),
        NamingError::Unknown { nearest: None } => Failure::new(
            ErrorCode::NotFound,
            msg!("error-not_found-county", county = name),
        )
        .hint(msg!("hint-not_found-county")),
        NamingError::NoCatalog { slug } => Failure::new(
            ErrorCode::NotFound,
            msg!("error-not_found-no_catalog", county = %slug),
        )
        .hint(msg!("hint-not_found-no_catalog")),
        NamingError::Ambiguous { slugs } => Failure::new(
            ErrorCode::Ambiguous,
            msg!(
                "error-ambiguous-candidates",
                name,
                candidates = Value::list(slugs)
            ),
        ),
    }
}
