//! Encoding of `[type, body]` messages, and the macro that derives it from a table.

use kreisnetz_catalog::{Fingerprint, FrontierItem, Leaf, Rank};
use kreisnetz_identity::{Digest, PublisherId, Timestamp};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_bytes::{ByteBuf, Bytes};

#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
pub enum MessageError {
    /// This software does not know the message type. The sender is not penalised.
    #[error("unknown message type {0}; upgrade kreisnetz")]
    UnknownType(u64),
    /// The message is not valid deterministic CBOR for its type, or exceeds a limit.
    #[error("malformed: {0}")]
    Malformed(String),
}

/// Defines a message enum together with its `encode` and `decode` methods. Each variant is declared
/// as:
///
/// ```text
/// TYPE => Variant, bytes <= LIMIT, if CONDITION, policy = POLICY;
/// ```
///
/// A variant may have up to two fields, whose types must implement [`Field`]. A single field is
/// encoded as the message body. Zero or two fields are encoded as an array.
///
/// The remaining clauses are optional:
///
/// - `bytes` sets a lower size limit than that of the enum.
/// - `if` is a condition on the fields that a valid message must meet.
/// - `policy` is the value that the generated `policy` method returns. It may refer to the fields.
macro_rules! messages {
    (@body) => { [0_u64; 0] };
    (@body $($field:ident)+) => { ($($field.to_wire()),+) };
    (
        $(#[$meta:meta])*
        pub enum $name:ident, bytes <= $limit:ident $(, policy: $policy_type:ty)? {$(
            $(#[$variant_meta:meta])*
            $code:literal => $variant:ident
            $(($value:ident: $value_type:ty))?
            $({ $($(#[$field_meta:meta])* $field:ident: $field_type:ty),+ $(,)? })?
            $(, bytes <= $variant_limit:ident)?
            $(, if $condition:expr)?
            $(, policy = $policy:expr)?;
        )+}
    ) => {
        $(#[$meta])*
        pub enum $name {$(
            $(#[$variant_meta])*
            $variant $(($value_type))? $({ $($(#[$field_meta])* $field: $field_type),+ })?,
        )+}

        #[allow(dead_code, unused_parens, unused_variables, clippy::double_parens, clippy::unused_unit)]
        #[deny(unreachable_patterns, reason = "each type code is used once")]
        impl $name {
            const TYPES: &[u64] = &[$($code),+];

            pub fn encode(&self) -> Vec<u8> {
                match self {$(
                    Self::$variant $(($value))? $({ $($field),+ })? => {
                        let code: u64 = $code;
                        let body = messages!(@body $($value)? $($($field)+)?);
                        kreisnetz_cbor::encode(&(code, body))
                    }
                )+}
            }

            #[doc = concat!("Decodes a message of up to [`", stringify!($limit), "`] bytes.")]
            pub fn decode(bytes: &[u8]) -> Result<Self, MessageError> {
                match peek(bytes, $limit)? {
                    $($code => {
                        let limit = $limit $(.min($variant_limit))?;
                        let ($($value)? $($($field),+)?): ($($value_type)? $($($field_type),+)?) =
                            fields(bytes, limit)?;
                        $(require($condition, stringify!($condition))?;)?
                        Ok(Self::$variant $(($value))? $({ $($field),+ })?)
                    })+
                    unknown => Err(MessageError::UnknownType(unknown)),
                }
            }

            /// Returns the name of an encoded message's type, without reading its body.
            pub fn type_name(bytes: &[u8]) -> &'static str {
                match peek(bytes, $limit) {
                    $(Ok($code) => stringify!($variant),)+
                    _ => "Unknown",
                }
            }

            pub(crate) fn policy(&self) -> ($($policy_type)?) {
                match self {$(
                    Self::$variant $(($value))? $({ $($field),+ })? => ($($policy)?),
                )+}
            }
        }
    };
}
pub(super) use messages;

/// A type that can be part of a message body.
pub(super) trait Field {
    type Wire: DeserializeOwned;

    fn from_wire(wire: Self::Wire) -> Self;

    fn to_wire(&self) -> impl Serialize;
}

/// A [`Field`] that is encoded by its serde implementation.
pub(super) trait Plain: Serialize + DeserializeOwned {}

impl Plain for u64 {}
impl Plain for Digest {}
impl Plain for Fingerprint {}
impl Plain for FrontierItem {}
impl Plain for Leaf {}
impl Plain for PublisherId {}

impl<T: Plain> Field for T {
    type Wire = Self;

    fn from_wire(wire: Self) -> Self {
        wire
    }

    fn to_wire(&self) -> impl Serialize {
        self
    }
}

/// Encoded as an empty array.
impl Field for () {
    type Wire = [u64; 0];

    fn from_wire(_: Self::Wire) -> Self {}

    fn to_wire(&self) -> impl Serialize {
        [0_u64; 0]
    }
}

impl<A: Field, B: Field> Field for (A, B) {
    type Wire = (A::Wire, B::Wire);

    fn from_wire((a, b): Self::Wire) -> Self {
        (A::from_wire(a), B::from_wire(b))
    }

    fn to_wire(&self) -> impl Serialize {
        (self.0.to_wire(), self.1.to_wire())
    }
}

impl<T: Field> Field for Vec<T> {
    type Wire = Vec<T::Wire>;

    fn from_wire(wire: Self::Wire) -> Self {
        wire.into_iter().map(T::from_wire).collect()
    }

    fn to_wire(&self) -> impl Serialize {
        self.iter().map(T::to_wire).collect::<Vec<_>>()
    }
}

/// Encoded as a CBOR byte string.
impl Field for Vec<u8> {
    type Wire = ByteBuf;

    fn from_wire(wire: ByteBuf) -> Self {
        wire.into_vec()
    }

    fn to_wire(&self) -> impl Serialize {
        Bytes::new(self)
    }
}

/// Encoded as seconds since the Unix epoch.
impl Field for Timestamp {
    type Wire = u64;

    fn from_wire(seconds: u64) -> Self {
        Self::from_seconds(seconds)
    }

    fn to_wire(&self) -> impl Serialize {
        self.as_seconds()
    }
}

impl Field for Option<Rank> {
    type Wire = OptionalRank;

    fn from_wire(wire: OptionalRank) -> Self {
        match wire {
            OptionalRank::None(_) => None,
            OptionalRank::Some(rank) => Some(rank),
        }
    }

    fn to_wire(&self) -> impl Serialize {
        self.map_or(OptionalRank::None([]), OptionalRank::Some)
    }
}

/// The wire format of an `Option<Rank>`: the CBOR array `[]` or `[epoch, seq, digest]`.
#[derive(Deserialize, Serialize)]
#[serde(untagged, try_from = "RankRow")]
pub(super) enum OptionalRank {
    None([u64; 0]),
    Some(Rank),
}

#[derive(Deserialize)]
struct RankRow(
    #[serde(default)] Option<u64>,
    #[serde(default)] Option<u64>,
    #[serde(default)] Option<Digest>,
);

impl TryFrom<RankRow> for OptionalRank {
    type Error = &'static str;

    fn try_from(row: RankRow) -> Result<Self, Self::Error> {
        match row {
            RankRow(None, ..) => Ok(Self::None([])),
            RankRow(Some(epoch), Some(seq), Some(digest)) => {
                Ok(Self::Some(Rank { epoch, seq, digest }))
            }
            _ => Err("incomplete rank"),
        }
    }
}

/// Returns the type of a message without reading its body.
pub(crate) fn peek(bytes: &[u8], limit: usize) -> Result<u64, MessageError> {
    match kreisnetz_cbor::leading_number(bytes) {
        Some(code) if bytes.len() <= limit => Ok(code),
        _ => Err(MessageError::Malformed(format!(
            "expected a [type, body] array of up to {limit} bytes"
        ))),
    }
}

pub(crate) fn body<T: DeserializeOwned>(bytes: &[u8], limit: usize) -> Result<T, MessageError> {
    let (_, body): (u64, T) = kreisnetz_cbor::decode_extensible(bytes, limit).map_err(malformed)?;
    Ok(body)
}

pub(super) fn fields<T: Field>(bytes: &[u8], limit: usize) -> Result<T, MessageError> {
    body(bytes, limit).map(T::from_wire)
}

pub(super) fn require(is_met: bool, condition: &str) -> Result<(), MessageError> {
    if is_met {
        Ok(())
    } else {
        Err(MessageError::Malformed(format!("expected {condition}")))
    }
}

pub(super) fn malformed(error: kreisnetz_cbor::DecodeError) -> MessageError {
    MessageError::Malformed(error.to_string())
}
