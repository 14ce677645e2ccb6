//! The few causes of a failure that callers act on.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// What a caller needs to know about a failure, where its code does not say enough.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum Cause {
    /// A reference does not name exactly one entry.
    UnknownEntry {
        /// References that the user may have meant, most likely first.
        suggestions: Vec<String>,
        /// The reference as the user gave it, if it was searched for in all catalogs.
        typed: Option<String>,
        /// The part of `typed` that names the entry, spelt as a slug.
        slug: Option<String>,
    },
    /// A name is neither a publisher's nor a county's.
    UnknownPublisher,
    /// The block applies to the entry that was asked for, which did exist.
    BlockedEntry,
    /// One of our own entries is withdrawn, and other nodes may keep its text until it is erased.
    NotErased { slug: String },
    /// A search has too many words or filters.
    QueryTooLong,
    /// An operation on one of this machine's files failed, and the message names its path.
    LocalFile,
    /// The head is published, but fewer nodes hold it than the request wanted.
    TooFewHolders,
    /// A recovery has neither a catalog nor a way to ask other nodes for it.
    NothingToRecover,
    /// The proxy or the settings prevent connections, so the machine is not merely offline.
    DialForbidden,
    /// Files did not arrive. `asked` has the slugs of the members, and "…" if there were more.
    Undelivered { asked: Vec<String> },
    /// A URL could not be fetched.
    Download { url: String, why: String },
    /// The value of a flag, such as `--reason`, is missing or invalid.
    Flag { flag: String },
    /// The other side stayed silent, so a write may still take effect.
    NoResponse { seconds: u64 },
}
