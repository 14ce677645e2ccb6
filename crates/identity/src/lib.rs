//! Identities of publishers: keys, signatures, and the two statements that authorise a signing key.
//!
//! The [`Inception`] names a publisher and its root keys, which never change. Its digest is the
//! [`PublisherId`]. A [`Delegation`], signed by the root keys, names a signing key and an epoch. Neither
//! expires: a key is revoked by publishing under a higher epoch.
//!
//! The crate is pure: it reads no clock, opens no file, and receives randomness from its callers.
//! Parsing yields a [`Signed`]; only a signature check turns it into a [`Verified`]. The crate
//! depends on `kreisnetz-cbor` only.
//!
//! Begin with `inception.rs` and `delegation.rs`.
//!
//! ```
//! use kreisnetz_identity::{Digest, SecretKey};
//!
//! let key = SecretKey::from_seed(&[7; 32]);
//! let signature = key.sign(b"message");
//! assert!(key.public().verify(b"message", &signature).is_ok());
//! assert!(key.public().verify(b"another", &signature).is_err());
//! assert_eq!(Digest::of(b"").to_string(), "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855");
//! ```

mod ags;
mod bytes;
pub mod cose;
mod delegation;
mod digest;
mod id;
mod inception;
mod key;
mod key_file;
mod recovery_key;
mod signed;
mod time;

pub use ags::{Ags, AgsError};
pub use delegation::{
    DELEGATION_BYTES_MAX, Delegation, DelegationError, FIRST_EPOCH, Signer, next_epoch,
};
pub use digest::Digest;
pub use id::{CheckDigits, NetworkId, PublisherId, check_digits};
pub use inception::{
    Class, INCEPTION_BYTES_MAX, Identity, IdentityError, Inception, ROOT_KEYS_MAX,
};
pub use key::{BadSignature, PublicKey, PublicKeyError, SecretKey, Signature};
pub use key_file::{KEY_FILE_BYTES_MAX, KeyFileError, KeyRole, decode_key_file, encode_key_file};
pub use recovery_key::{RecoveryKey, RecoveryKeyError};
pub use signed::{Signed, Verified};
pub use time::Timestamp;
