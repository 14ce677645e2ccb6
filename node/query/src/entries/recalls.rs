//! Recalls: shown with an entry, and delivered to everybody who may run it.
//!
//! Every adopter gets every recall. The recorded version only decides how urgent the message is,
//! because the record may be out of date.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use jiff::ToSpan;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::{AllClear, InboxItem, InboxKind, Moment, RecallInfo, UntrustedText, moment_of};
use kreisnetz_catalog::Content;
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::language::LangMap;
use kreisnetz_entries::release::Release;
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_identity::PublisherId;

use crate::QueryView;
use crate::resolve::ResolvedEntry;
use crate::solutions::item::title;
use kreisnetz_home::store::read_failure;
use kreisnetz_replica::derived::{Adoption, RECALL, Recall, Subject, in_use};

/// Maximum number of recalls reported for one entry.
const RECALLS_MAX: usize = 5;
/// Number of days for which a lifted recall is still shown.
const ALL_CLEAR_DAYS: i32 = 90;

/// A recall of an entry.
struct Found {
    info: RecallInfo,
    author: PublisherId,
    at: Moment,
    /// A value that changes whenever the recall changes.
    key: String,
    /// Whether the recall is active and affects the requested version.
    affects: bool,
}

impl QueryView {
    pub(crate) fn is_recalled(&self, found: &ResolvedEntry<'_>) -> bool {
        let release = found.entry.release();
        found.is_recalled()
            || self
                .derived
                .is_recalled(&found.subject(), &release, &self.membership)
    }

    /// Whether `version` of an entry is recalled. If `version` is `None`, a recall of any version
    /// counts.
    pub(crate) fn is_version_recalled(
        &self,
        subject: &Subject,
        version: Option<&UntrustedText>,
    ) -> Result<bool, Failure> {
        let version = version.map(UntrustedText::as_untrusted);
        Ok(self
            .derived
            .is_recalled(subject, &named(version), &self.membership)
            || self.recall_by_withdrawal(subject)?.is_some())
    }

    /// Returns the recalls of an entry and of the software it is based on.
    pub(crate) fn recalls(
        &self,
        found: &ResolvedEntry<'_>,
        lang: &str,
    ) -> Result<Vec<RecallInfo>, Failure> {
        let mut recalls =
            self.find_recalls(&found.subject(), found.entry.content_version(), lang)?;
        for software in self.software_of(&found.entry) {
            recalls.extend(self.find_recalls(&software, None, lang)?);
        }

        recalls.sort_by_key(|recall| recall.info.all_clear.is_some());
        Ok(recalls.into_iter().map(|recall| recall.info).collect())
    }

    /// Returns the reason for the newest active recall.
    pub(crate) fn recall_reason(
        &self,
        subject: &Subject,
    ) -> Result<Option<UntrustedText>, Failure> {
        let recalls = self.find_recalls(subject, None, "de")?.into_iter();
        Ok(recalls
            .filter(|recall| recall.affects)
            .find_map(|recall| recall.info.reason))
    }

    fn software_of(&self, entry: &Entry) -> BTreeSet<Subject> {
        if entry.kind() != Some(Kind::Service) {
            return BTreeSet::new();
        }
        let uses = entry.about().into_iter();
        uses.map(|used| self.derived.resolve(&used)).collect()
    }

    /// Returns the recalls of `subject`, starting with those that affect `version`.
    fn find_recalls(
        &self,
        subject: &Subject,
        version: Option<&str>,
        lang: &str,
    ) -> Result<Vec<Found>, Failure> {
        // A county that hides an entry may still use it.
        let membership = &self.membership;
        if membership.blocks_catalog(&subject.0)
            || membership.charter.blocked_entries.contains(subject)
        {
            return Ok(Vec::new());
        }

        let mut found = Vec::new();
        for recall in self.most_relevant_recalls(subject, version) {
            found.extend(self.read_recall(subject, recall, version, lang)?);
        }

        let covers_all_versions = found
            .iter()
            .any(|recall| recall.affects && recall.info.versions.is_empty());
        if !covers_all_versions && let Some(withdrawal) = self.recall_by_withdrawal(subject)? {
            found.insert(0, withdrawal);
        }
        Ok(found)
    }

    /// Returns the active and the recently lifted recalls that matter most to a user of `version`.
    fn most_relevant_recalls(&self, subject: &Subject, version: Option<&str>) -> Vec<&Recall> {
        let recent = Some(self.today().saturating_sub(ALL_CLEAR_DAYS.days()));
        let mut recalls: Vec<&Recall> = self
            .derived
            .recalls_of(subject, &self.membership)
            .filter(|recall| !recall.is_cleared || recall.modified >= recent)
            .collect();
        recalls.sort_by_key(|recall| {
            (
                !recall.covers(&named(version)),
                recall.is_cleared,
                Reverse(recall.modified),
            )
        });
        recalls.truncate(RECALLS_MAX);
        recalls
    }

    fn read_recall(
        &self,
        subject: &Subject,
        recall: &Recall,
        version: Option<&str>,
        lang: &str,
    ) -> Result<Option<Found>, Failure> {
        let (author, slug) = &recall.entry;
        let Some(known) = self.derived.publisher(author) else {
            return Ok(None);
        };
        let Some(live) = self.stored_entry(known, slug)? else {
            return Ok(None);
        };
        let Some(view) = live.entry.recall() else {
            return Ok(None);
        };

        let at = moment_of(known.updated_at(live.leaf.rev(), Some(&live.entry)));
        let best = |text: Option<LangMap<'_>>| Some(UntrustedText::from(text?.best(lang)?.1));
        let day = |date: Option<jiff::civil::Date>| date.map_or(at.day(), Into::into);
        let info = RecallInfo {
            reference: self.qualified_name(&subject.0, &subject.1),
            title: self
                .live_entry(subject)?
                .map(|found| self.title(&found, lang)),
            by: known.name().into_owned().into(),
            day: day(live.entry.issued()),
            versions: recall
                .names()
                .iter()
                .map(|name| name.as_str().into())
                .collect(),
            reason: best(view.reason()),
            all_clear: best(view.all_clear()).map(|text| AllClear {
                day: day(live.entry.modified()),
                text,
            }),
        };
        Ok(Some(Found {
            info,
            author: *author,
            at,
            key: live.entry.digest().to_string(),
            affects: recall.covers(&named(version)),
        }))
    }

    fn recall_by_withdrawal(&self, (id, slug): &Subject) -> Result<Option<Found>, Failure> {
        let leaf = self.reader.leaf(id, slug).map_err(read_failure)?.filter(
            |leaf| matches!(leaf.content(), Content::Withdrawn { reason } if reason == RECALL),
        );
        Ok(leaf.zip(self.derived.publisher(id)).map(|(leaf, known)| {
            let at = moment_of(known.updated_at(leaf.rev(), None));
            let info = RecallInfo {
                reference: self.qualified_name(id, slug),
                title: None,
                by: known.name().into_owned().into(),
                day: at.day(),
                versions: Vec::new(),
                reason: None,
                all_clear: None,
            };
            Found {
                info,
                author: *id,
                at,
                key: RECALL.to_owned(),
                affects: true,
            }
        }))
    }

    /// Returns the messages about all recalls that may concern this county.
    pub(crate) fn recall_messages(&self, lang: &str) -> Result<Vec<InboxItem>, Failure> {
        let own = self.membership.own;
        let mut items = self.adopter_messages(lang)?;

        // Pairs of a service and our entry that it concerns.
        let mut services = Vec::new();
        for (subject, adoption) in self.running_adoptions() {
            services.push((subject.clone(), (own, adoption.slug.clone())));
        }
        for leaf in self.reader.leaves(&own).map_err(read_failure)? {
            if leaf.kind() == Kind::Service.name() {
                let key = (own, leaf.slug().clone());
                services.push((key.clone(), key));
            }
        }

        for (service, about) in services {
            let live = self.live_entry(&service)?;
            let live = live.filter(|live| !live.entry.is_discontinued());
            for software in live.iter().flat_map(|live| self.software_of(&live.entry)) {
                if self.needs_indirect_message(&software) {
                    let recalls = self.find_recalls(&software, None, lang)?.into_iter();
                    items.extend(recalls.map(|recall| self.recall_message(recall, &about, "")));
                }
            }
        }
        Ok(items)
    }

    /// Returns references to the entries that we use and that may be affected by a recall.
    pub fn recalled_in_use(&self) -> Result<BTreeSet<String>, Failure> {
        let items = self.adopter_messages("en")?.into_iter();
        let urgent = items.filter(|item| item.what == InboxKind::Recall);
        Ok(urgent.map(|item| item.reference).collect())
    }

    fn running_adoptions(&self) -> impl Iterator<Item = (&Subject, &Adoption)> {
        let adoptions = self.derived.adoptions_by(self.membership.own);
        adoptions.filter(|(_, adoption)| adoption.stage != Stage::Ended)
    }

    /// Whether we neither publish nor use `subject`. In that case, its recall can affect us only
    /// indirectly.
    fn needs_indirect_message(&self, subject: &Subject) -> bool {
        let own = self.membership.own;
        subject.0 != own && in_use(&self.derived, own, subject).is_none()
    }

    fn adopter_messages(&self, lang: &str) -> Result<Vec<InboxItem>, Failure> {
        let own = self.membership.own;
        let mut items = Vec::new();
        for (subject, adoption) in self.running_adoptions() {
            if subject.0 == own {
                continue;
            }

            let version = self.own_version(adoption)?;
            let name = version.as_ref().map(UntrustedText::as_untrusted);
            for recall in self.find_recalls(subject, name, lang)? {
                items.push(self.adopter_message(recall, adoption, version.as_ref(), lang)?);
            }
        }
        Ok(items)
    }

    /// Returns the message about `recall` for our `adoption`, which records that we use `version`.
    fn adopter_message(
        &self,
        recall: Found,
        adoption: &Adoption,
        version: Option<&UntrustedText>,
        lang: &str,
    ) -> Result<InboxItem, Failure> {
        // Once we record our version, a recall of particular versions may no longer affect us.
        let needs_version = recall.affects && version.is_none() && !recall.info.versions.is_empty();
        // An all-clear is the same message for every version.
        let key = match version {
            Some(version) if recall.info.all_clear.is_none() => version.as_untrusted(),
            _ => "",
        };

        let about = (self.membership.own, adoption.slug.clone());
        let mut item = self.recall_message(recall, &about, key);
        item.title = self
            .adopted_entry(adoption)?
            .map(|entry| title(&entry, lang));
        item.version_before = version.cloned();
        if needs_version {
            item.next = format!("kreisnetz adopt {}@VERSION", item.reference);
        }
        Ok(item)
    }

    fn recall_message(&self, recall: Found, about: &Subject, version: &str) -> InboxItem {
        let name = &recall.info.reference;
        let known = self.derived.publisher(&recall.author);
        let key = format!("{} {version}", recall.key);
        let item = self.message(recall.kind(), name, known, recall.at, &key);
        InboxItem {
            about: Some(self.qualified_name(&about.0, &about.1)),
            reason: Some(RECALL.to_owned()),
            next: format!("kreisnetz show {name}"),
            title: recall.info.title.clone(),
            recall: Some(recall.info),
            ..item
        }
    }
}

fn named(version: Option<&str>) -> Release {
    Release {
        digest: None,
        version: version.map(str::to_owned),
    }
}

impl Found {
    const fn kind(&self) -> InboxKind {
        if self.affects {
            InboxKind::Recall
        } else if self.info.all_clear.is_some() {
            InboxKind::AllClear
        } else {
            InboxKind::RecallOther
        }
    }
}
