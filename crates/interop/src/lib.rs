//! Interoperability with other catalogs: import and export of publiccode.yml, and export of
//! DCAT-AP.de.
//!
//! This crate performs no I/O and contains no user-facing text. An import reports
//! [`publiccode::Finding`]s, which the node localizes.
//!
//! Start with `publiccode/import.rs` for imports and `dcat.rs` for RDF exports.
//!
//! ```
//! use kreisnetz_interop::publiccode::{import, Context, Origin};
//!
//! let file = b"publiccodeYmlVersion: '0.5'\nname: kuubu\nlegal: {license: eupl-1.2}\n";
//! let imported = import(file, &Origin::new("publiccode.yml"), &Context::default())?;
//! assert_eq!(imported.slug, "kuubu");
//! assert!(imported.draft.contains("licence = \"EUPL-1.2\""));
//! assert!(imported.missing.iter().any(|missing| missing.key == "privacy"));
//! # Ok::<(), kreisnetz_interop::publiccode::ParseError>(())
//! ```

pub mod dcat;
pub mod publiccode;
