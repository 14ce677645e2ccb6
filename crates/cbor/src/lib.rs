//! Deterministic CBOR: each value has exactly one encoding, and the decoder rejects all others.
//!
//! Everything that kreisnetz signs, hashes or sends follows the core deterministic encoding of RFC
//! 8949 §4.2.1: shortest forms, definite lengths, and unique map keys sorted by their encoded
//! bytes. In addition, floats, `null` and `undefined` are forbidden. Absent values are omitted.
//!
//! This crate wraps `ciborium` and adds what signed formats need: an up-front size limit, a
//! recursion limit, and the check *encode(decode(x)) == x*, without which one record could have
//! many IDs. It defines no formats itself. Use [`decode_extensible`] for formats that later
//! versions may extend.
//!
//! ```
//! #[derive(serde::Serialize, serde::Deserialize, PartialEq, Debug)]
//! #[serde(deny_unknown_fields)]
//! struct Point { x: u32, y: u32 }
//!
//! let bytes = kreisnetz_cbor::encode(&Point { x: 1, y: 2 });
//! assert_eq!(kreisnetz_cbor::decode::<Point>(&bytes, 64)?, Point { x: 1, y: 2 });
//! # Ok::<(), kreisnetz_cbor::DecodeError>(())
//! ```

mod decode;
mod encode;
mod extensible;
mod form;

pub use decode::{DecodeError, decode, fields, peek, text};
pub use encode::encode;
pub use extensible::{Opaque, decode_extensible, leading_number, split_tag};
pub use form::{DEPTH_MAX, FormError, check};
