//! The attributes by which `git archive` differs from a commit.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_api::failure::Failure;

use super::git::{Checkout, Object};

const EXPORT_IGNORE: &str = "export-ignore";
/// These change the bytes of a file. Only the commands that also run filters would apply them.
const CONVERSIONS: [&str; 4] = ["eol", "export-subst", "ident", "working-tree-encoding"];

#[derive(Default)]
pub(super) struct Attributes {
    /// The path of a folder ends in `/`.
    export_ignored: BTreeSet<Vec<u8>>,
    /// Whether that includes the checkout's folder, or one around it.
    is_all_ignored: bool,
    conversions: BTreeMap<Vec<u8>, Vec<String>>,
}

impl Attributes {
    /// Asks git about the `objects` of `checkout`, and about the folders around them.
    pub(super) fn of(checkout: &Checkout, objects: &[Object]) -> Result<Self, Failure> {
        let mut paths: BTreeSet<Vec<u8>> = objects.iter().flat_map(steps).collect();
        let outer: Vec<Vec<u8>> = (0..checkout.depth)
            .map(|level| format!("./{}", "../".repeat(level)).into_bytes())
            .collect();
        paths.extend(outer.iter().cloned());

        let mut attributes = Self::default();
        let names = [&[EXPORT_IGNORE][..], &CONVERSIONS].concat();
        for found in checkout.attributes(&names, &paths)? {
            let conversion = match (found.name.as_str(), found.value.as_str()) {
                (EXPORT_IGNORE, "set") => {
                    attributes.is_all_ignored |= outer.contains(&found.path);
                    attributes.export_ignored.insert(found.path);
                    continue;
                }
                ("export-subst" | "ident", "set") => found.name,
                ("eol", "crlf") | ("working-tree-encoding", _) => {
                    format!("{}={}", found.name, found.value)
                }
                _ => continue,
            };
            attributes
                .conversions
                .entry(found.path)
                .or_default()
                .push(conversion);
        }
        Ok(attributes)
    }

    /// Returns the path of `object`, or of the outermost folder around it, if that is marked.
    pub(super) fn export_ignored(&self, object: &Object) -> Option<String> {
        if self.is_all_ignored {
            return Some("./".to_owned());
        }
        let marked = steps(object).find(|step| self.export_ignored.contains(step))?;
        Some(String::from_utf8_lossy(&marked).into_owned())
    }

    /// Returns the attributes that would change the bytes of `object`, such as `eol=crlf`.
    pub(super) fn conversions(&self, object: &Object) -> &[String] {
        self.conversions
            .get(&object.path)
            .map_or(&[], Vec::as_slice)
    }
}

/// Returns the folders on the way to `object`, and then its own path. A file does not inherit the
/// attributes of its folder, and git knows a folder or a submodule by the final slash.
fn steps(object: &Object) -> impl Iterator<Item = Vec<u8>> + use<> {
    let mut path = object.path.clone();
    if object.is_submodule() {
        path.push(b'/');
    }
    (1..=path.len()).filter_map(move |end| {
        let is_step = end == path.len() || path[end - 1] == b'/';
        is_step.then(|| path[..end].to_vec())
    })
}
