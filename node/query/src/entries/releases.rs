//! Compares the version that this county runs with the one on offer.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::SuggestedCommand;
use kreisnetz_api::{InboxEvent, InboxItem, UntrustedText, moment_of};
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::tree::{Tree, TreeMap};
use kreisnetz_replica::LiveEntry;

use crate::QueryView;
use crate::solutions::item::{best_text, title};
use kreisnetz_replica::derived::{Adoption, in_use, pinned_entry};

/// Fields whose change is no revision: they only describe an entry, or have a message of their own.
const WORDING: [&str; 15] = [
    "words",
    "pages",
    "searchable",
    "commit",
    "release_digest",
    "earlier_releases",
    "successor",
    "modified",
    "title",
    "summary",
    "description",
    "keywords",
    "features",
    "release_notes",
    "mirror",
];

/// How an entry has changed since we adopted it.
struct Change {
    event: InboxEvent,
    /// Distinguishes this change from others of the same `event`.
    key: String,
}

impl QueryView {
    /// Returns which version of an adopted product our county uses. The version may be confidential
    /// and must not be published.
    pub(crate) fn own_version(
        &self,
        adoption: &Adoption,
    ) -> Result<Option<UntrustedText>, Failure> {
        let private = || {
            self.derived
                .local_releases
                .version_in_use(adoption)
                .name
                .map(Into::into)
        };
        Ok(self.version_in_use(adoption)?.or_else(private))
    }

    /// Returns the entry as it was when we adopted it, if it is known and stored.
    pub(crate) fn adopted_entry(&self, adoption: &Adoption) -> Result<Option<Entry>, Failure> {
        pinned_entry(
            self.derived.local_releases.version_in_use(adoption).pin,
            &self.db,
        )
    }

    /// Whether `upstream` offers an update to the version that we use. A recalled or discontinued
    /// entry never does.
    pub(crate) fn is_newer(
        &self,
        upstream: &LiveEntry<'_>,
        adoption: &Adoption,
    ) -> Result<bool, Failure> {
        if self.is_recalled(upstream) || upstream.entry.is_discontinued() {
            return Ok(false);
        }

        let offered = upstream.entry.content_version();
        if let Some((in_use, offered)) = self.own_version(adoption)?.zip(offered) {
            let in_use = in_use.as_untrusted();
            return Ok(in_use != offered && !upstream.entry.is_older(offered, in_use));
        }
        Ok(match self.adopted_entry(adoption)? {
            Some(before) if offered.is_none() => before.manifest() != upstream.entry.manifest(),
            Some(before) => before.content_version() != offered,
            None => {
                let released = upstream.entry.asset().and_then(|asset| asset.released());
                offered.is_some() && released.or(upstream.entry.modified()) > adoption.modified
            }
        })
    }

    /// Whether an adopted entry's files have changed while its version number stayed the same.
    pub(crate) fn has_changed_files(&self, found: &LiveEntry<'_>) -> Result<bool, Failure> {
        let Some(adoption) = in_use(&self.derived, self.membership.own, &found.key()) else {
            return Ok(false);
        };
        let version = found.entry.content_version();
        Ok(self.adopted_entry(adoption)?.is_some_and(|before| {
            version.is_some()
                && before.content_version() == version
                && before.manifest() != found.entry.manifest()
        }))
    }

    /// Returns an inbox item if an adopted entry has a new version, changed files or changed facts.
    /// Changes to the wording are ignored.
    pub(crate) fn release_message(
        &self,
        live: &LiveEntry<'_>,
        adoption: &Adoption,
        lang: &str,
    ) -> Result<Option<InboxItem>, Failure> {
        let Some(Change { event, key }) = self.change_since_adoption(live, adoption, lang)? else {
            return Ok(None);
        };

        let entry = &live.entry;
        let offered = entry.content_version();
        let version_before = match event {
            InboxEvent::FilesChanged => offered.map(Into::into),
            _ => self.own_version(adoption)?,
        };
        let name = live.reference();
        let next = if self
            .derived
            .local_releases
            .adopted_digest(adoption)
            .is_some()
        {
            SuggestedCommand::new(["show", &name, "--diff"])
        } else {
            SuggestedCommand::new(["show", &name])
        };

        let at = moment_of(live.known.updated_at(live.leaf.rev(), Some(entry)));
        let item = InboxItem {
            about: Some(self.name(&adoption.key())),
            title: Some(title(entry, lang)),
            version_before,
            next,
            ..self.message(event, &name, Some(live.known), at, &key)
        };
        Ok(Some(item))
    }

    /// Returns the most urgent way in which `live` differs from what we adopted.
    fn change_since_adoption(
        &self,
        live: &LiveEntry<'_>,
        adoption: &Adoption,
        lang: &str,
    ) -> Result<Option<Change>, Failure> {
        let entry = &live.entry;
        let before = match self.adopted_entry(adoption)? {
            // A new identity's copy differs from the original in any case.
            Some(before) if adoption.target == live.key() => {
                Some(before.read(&live.known.writer()).entry)
            }
            _ => None,
        };

        let files = entry.manifest().map(|files| files.digest().to_string());
        if self.has_changed_files(live)? {
            return Ok(Some(Change {
                event: InboxEvent::FilesChanged,
                key: files.unwrap_or_default(),
            }));
        }

        // A county that named an older version has already seen the one on offer.
        let offered = entry.content_version();
        let is_known =
            offered.is_some() && before.as_ref().and_then(Entry::content_version) == offered;
        if !is_known && self.is_newer(live, adoption)? {
            return Ok(Some(Change {
                event: InboxEvent::NewVersion {
                    version_after: entry.content_version().map(Into::into),
                    release_notes: best_text(
                        entry.asset().and_then(|asset| asset.release_notes()),
                        lang,
                    ),
                },
                key: offered.map(str::to_owned).or(files).unwrap_or_default(),
            }));
        }

        let is_revised = before.is_some_and(|before| {
            before.content_version() == offered && facts(&before) != facts(entry)
        });
        if is_revised && !entry.is_discontinued() && !self.is_recalled(live) {
            return Ok(Some(Change {
                event: InboxEvent::Revised,
                key: hex::encode(Tree::Map(facts(entry)).encode()),
            }));
        }
        Ok(None)
    }
}

/// Returns all fields of `entry` except the descriptive ones listed in [`WORDING`].
fn facts(entry: &Entry) -> TreeMap {
    let fields = entry
        .root()
        .iter()
        .chain(entry.body().into_iter().flat_map(TreeMap::iter));
    fields
        .filter(|(key, _)| *key != "body" && !WORDING.contains(key))
        .map(|(key, value)| (key, value.clone()))
        .collect()
}
