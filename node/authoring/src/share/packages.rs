//! Attaches the files that were built from a folder of software to that folder.

use std::path::Path;

use file_format::FileFormat;
use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_blobs::open_beneath;

use super::{Share, is_document};
use crate::files::datasets::is_spreadsheet;

impl Share {
    /// If one of `shares` is a folder of software, makes the files that are no documents its packages.
    ///
    /// # Errors
    ///
    /// `import_invalid` if a package has the name of another file of the release.
    pub fn attach_packages(shares: Vec<Self>) -> Result<Vec<Self>, Failure> {
        let is_source = |share: &Self| share.tree.is_some() && share.looks_like_software();
        if shares.iter().filter(|share| is_source(share)).count() != 1 {
            return Ok(shares);
        }

        let (packages, mut others): (Vec<_>, Vec<_>) = shares.into_iter().partition(|share| {
            share.tree.is_none() && !is_document(&share.name) && !share.is_spreadsheet()
        });
        if let Some(source) = others.iter_mut().find(|share| is_source(share)) {
            for package in packages {
                source.attach(package)?;
            }
        }
        Ok(others)
    }

    fn attach(&mut self, package: Self) -> Result<(), Failure> {
        let name = package.name.to_lowercase();
        let is_own_file = package.parent() == self.path && self.has_file(&package.name);
        // The package goes to the top of the release, where a folder can have its name too.
        let is_taken = self
            .exported_files()
            .chain(self.packages.iter().map(Self::name))
            .any(|path| Path::new(&path.to_lowercase()).starts_with(&name));
        if is_taken && !is_own_file {
            return Err(
                failure!("error-import_invalid-package_name", name = package.name)
                    .hint(msg!("hint-import_invalid-package_name")),
            );
        }
        self.packages.push(package);
        Ok(())
    }

    /// Whether this file is a spreadsheet under any name.
    fn is_spreadsheet(&self) -> bool {
        let opened = self
            .home
            .as_user(&self.path, || open_beneath(self.parent(), &self.name));
        let format = opened
            .ok()
            .and_then(|file| FileFormat::from_reader(file).ok());
        is_spreadsheet(&self.name, format.unwrap_or_default())
    }
}
