//! Reports the origin of mirrored entries, and who publishes the same software.

use kreisnetz_api::{ApiResult, Day, Mirror, MirrorsData, MirrorsRequest, Warning};

use super::QueryView;
use super::resolve::ResolvedEntry;
use crate::{Context, Query};
use kreisnetz_home::store::read_failure;
use kreisnetz_replica::derived::mirrors::originals;

impl QueryView {
    /// Returns the origin of an entry, if it is mirrored.
    pub(super) fn mirror(&self, found: &ResolvedEntry<'_>) -> Option<Mirror> {
        let (entry, subject) = (&found.entry, found.subject());
        let mirror = entry.mirror()?;
        // If the original cannot be read, do not link to it.
        let original = originals(&subject, &self.derived).into_iter().find(|it| {
            let valid = self.valid_entry(it).ok().flatten();
            valid.is_some_and(|valid| !valid.known.is_silent(self.now))
        });
        let repository = entry.asset().and_then(|asset| asset.repository());
        Some(Mirror {
            source: mirror.source().unwrap_or_default().into(),
            repository: repository.unwrap_or_default().into(),
            as_of: mirror.as_of().map(Day::from),
            delisted: mirror.is_delisted(),
            superseded_by: original.map(|(publisher, slug)| self.qualified_name(publisher, slug)),
        })
    }
}

/// Returns the warnings to show for a mirrored entry.
pub(super) fn warnings(entry: &kreisnetz_api::Entry) -> Vec<Warning> {
    let Some(mirror) = &entry.mirror else {
        return Vec::new();
    };
    let source = || Some(mirror.source.as_untrusted().to_owned());
    let mut warnings = vec![Warning::new("mirrored", source())];
    if mirror.delisted {
        warnings.push(Warning::new("mirror_delisted", source()));
    }
    if mirror.superseded_by.is_some() {
        warnings.push(Warning::new(
            "mirror_superseded",
            mirror.superseded_by.clone(),
        ));
    }
    warnings
}

impl Query for MirrorsRequest {
    fn run(&self, context: &Context<'_>) -> ApiResult<MirrorsData> {
        let catalogs = context.catalogs;
        let own = catalogs.membership.own;
        let mut data = MirrorsData::default();
        for leaf in catalogs.reader.leaves(&own).map_err(read_failure)? {
            data.taken.insert(leaf.slug().to_string());
            if leaf.entry().is_none() {
                data.withdrawn.insert(leaf.slug().to_string());
            }
            let found = catalogs.live_entry(&(own, leaf.slug().clone()))?;
            if let Some(mirror) = found.and_then(|found| catalogs.mirror(&found)) {
                data.mirrors.insert(leaf.slug().to_string(), mirror);
            }
        }
        Ok(catalogs.respond(data))
    }
}
