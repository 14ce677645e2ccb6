//! Lists the files of a share in its draft, and copies them for the node.

use std::path::Path;

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{DraftText, Problem, ProblemLevel};
use kreisnetz_entries::encoding::decode_lossy;
use kreisnetz_entries::path::{PICTURE_COPIES, WHOLE_FOLDER};
use kreisnetz_entries::vocabulary::PACKAGE_ROLE;
use toml::{Value, toml};

use super::fields::{AssetFields, is_main, path_of, role_of};
use super::{Share, suggestions};
use crate::files::is_cleanable;
use crate::files::staging::stage_only;

const README_PICTURES_MAX: usize = 2;
/// The label by which the next release tells the README's pictures from those that the author chose.
const README_LABEL: &str = "Bild aus der README";

impl Share {
    /// Returns the draft with `fields` and these files that replaces `earlier`.
    ///
    /// # Errors
    ///
    /// `import_invalid` if software has several main files, and this is none of them.
    pub fn draft(
        &self,
        mut fields: AssetFields,
        earlier: Option<&DraftText>,
        problems: &mut Vec<Problem>,
    ) -> Result<DraftText, Failure> {
        self.set_main_file(&mut fields)?;
        self.set_packages(&mut fields, earlier, problems);
        if self.tree.is_some() && fields.is_software() {
            self.set_pictures(&mut fields);
        }

        let earlier = earlier.cloned().unwrap_or_default();
        Ok(DraftText {
            path: self.label.clone(),
            slug: earlier.slug,
            based_on: earlier.based_on,
            text: fields.into_toml(),
            is_generated: true,
            ..DraftText::default()
        })
    }

    /// Lists the packages in place of the earlier ones, which must not pass for those of a new version.
    fn set_packages(
        &self,
        fields: &mut AssetFields,
        earlier: Option<&DraftText>,
        problems: &mut Vec<Problem>,
    ) {
        let commit = self.checkout.as_ref().map(|checkout| &checkout.commit);
        let is_same_commit =
            commit.is_some() && commit == earlier.and_then(|draft| draft.commit.as_ref());
        // The same commit is no new version, so its packages stay unless the author names others.
        if is_same_commit && self.packages.is_empty() {
            return;
        }

        let is_outdated = |file: &Value| {
            let is_replaced = self.packages.iter().any(|new| new.name == path_of(file));
            role_of(file) == Some(PACKAGE_ROLE) && (is_replaced || !self.has_file(path_of(file)))
        };
        let (outdated, mut files): (Vec<_>, Vec<_>) =
            fields.files().iter().cloned().partition(is_outdated);
        if self.packages.is_empty() && !outdated.is_empty() {
            let names: Vec<&str> = outdated.iter().map(path_of).collect();
            let message = msg!("problem-package_dropped", names = names.join(", "));
            problems.push(Problem::new(ProblemLevel::Warning, &self.label, message));
        }

        for package in &self.packages {
            let path = package.name.as_str();
            files.push(toml! { path = path role = PACKAGE_ROLE }.into());
        }
        fields.set_files(files);
    }

    /// Lists the README's first pictures, unless the author has chosen some.
    fn set_pictures(&self, fields: &mut AssetFields) {
        let has = |file: &Value, key, text| file.get(key).and_then(Value::as_str) == Some(text);
        let mut files = fields.files().to_vec();
        files.retain(|file| !has(file, "label", README_LABEL));
        let has_chosen = files
            .iter()
            .any(|file| has(file, "role", "screenshot") || has(file, "role", "logo"));

        if !has_chosen && let Some(name) = self.readme() {
            let paths =
                suggestions::pictures(name, &decode_lossy(&self.bytes(name).unwrap_or_default()));
            let shown = paths
                .into_iter()
                .filter(|path| self.format_of(path).is_some_and(is_cleanable));
            for path in shown.take(README_PICTURES_MAX) {
                let role = if path.to_lowercase().contains("logo") {
                    "logo"
                } else {
                    "screenshot"
                };
                files.push(toml! { path = path role = role label = README_LABEL }.into());
            }
        }
        fields.set_files(files);
    }

    /// Returns the folder from which the entry's paths count, and the path of this in it.
    fn listing(&self, fields: &AssetFields) -> (&Path, &str) {
        if self.checkout.is_some() || (self.tree.is_some() && fields.is_software()) {
            (&self.path, WHOLE_FOLDER)
        } else {
            (self.parent(), &self.name)
        }
    }

    /// Lists this in `fields`, in place of the earlier main file.
    fn set_main_file(&self, fields: &mut AssetFields) -> Result<(), Failure> {
        let (_, path) = self.listing(fields);
        let mut files = fields.files().to_vec();
        if !files.iter().any(|file| path_of(file) == path) {
            // Of several main files, nothing tells which one is outdated. Documents can all stay, but a
            // package must neither vanish nor pass for the new version.
            let main: Vec<&str> = files
                .iter()
                .filter(|file| is_main(file))
                .map(path_of)
                .collect();
            if main.len() <= 1 {
                files.retain(|file| !is_main(file));
            } else if fields.is_software() {
                return Err(
                    failure!("error-import_invalid-packages", names = main.join(", "))
                        .hint(msg!("hint-import_invalid-packages")),
                );
            }
            files.insert(0, toml! { path = path role = "main" }.into());
        }
        // The copy of a picture goes with its original.
        if path == WHOLE_FOLDER {
            files.retain(|file| {
                path_of(file)
                    .strip_prefix(PICTURE_COPIES)
                    .is_none_or(|original| self.files().any(|file| file == original))
            });
        }
        fields.set_files(files);
        Ok(())
    }

    /// Copies the files for `draft` to the folder `target`. Returns problems that name those left out.
    pub fn stage(&self, draft: &mut DraftText, target: &Path) -> Result<Vec<Problem>, Failure> {
        let (folder, path) = self.listing(&AssetFields::of(draft));
        let packages: Vec<_> = self
            .packages
            .iter()
            .filter(|package| !self.has_file(&package.name))
            .map(|package| (package.parent(), package.name()))
            .collect();
        let problems = stage_only(&self.home, draft, (folder, path), &packages, target)?;
        // The author has not written the draft, so its lines and columns would mean nothing.
        Ok(problems
            .into_iter()
            .map(|problem| problem.at(None, None))
            .collect())
    }
}
