//! Fatal parse errors and input limits.

/// Maximum file size in bytes.
pub const BYTES_MAX: usize = 256 * 1024;
/// Maximum nesting depth of lists and mappings.
pub const DEPTH_MAX: usize = 16;

/// A fatal parse error and its position.
#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
#[error("line {line}, column {column}: {reason}")]
pub struct ParseError {
    /// 1-based line.
    pub line: u32,
    /// 1-based column, in characters.
    pub column: u32,
    pub reason: ParseErrorKind,
}

#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
pub enum ParseErrorKind {
    /// More than [`BYTES_MAX`] bytes.
    #[error("the file has {bytes} bytes, more than {BYTES_MAX}")]
    TooLarge {
        /// Size of the file.
        bytes: usize,
    },
    #[error("the file is not UTF-8")]
    NotUtf8,
    /// Lists and mappings are nested deeper than [`DEPTH_MAX`].
    #[error("lists and mappings are nested deeper than {DEPTH_MAX}")]
    TooDeep,
    /// An anchor (`&x`) or alias (`*x`). Rejected because a few bytes can expand to gigabytes.
    #[error("anchors and aliases are not accepted")]
    Alias,
    /// Invalid YAML, with the parser's English error message.
    #[error("not YAML: {0}")]
    NotYaml(String),
    #[error("more than one document")]
    MultipleDocuments,
    /// The file is empty, or its root is a list or a scalar.
    #[error("not a mapping")]
    NotMapping,
}

impl ParseErrorKind {
    /// Returns the stable identifier used to look up the localized message.
    pub const fn slug(&self) -> &'static str {
        match self {
            Self::TooLarge { .. } => "too_large",
            Self::NotUtf8 => "not_utf8",
            Self::TooDeep => "too_deep",
            Self::Alias => "alias",
            Self::NotYaml(_) => "not_yaml",
            Self::MultipleDocuments => "several_documents",
            Self::NotMapping => "not_mapping",
        }
    }
}

impl ParseError {
    pub(crate) const fn at(mark: Mark, reason: ParseErrorKind) -> Self {
        Self {
            line: mark.line,
            column: mark.column,
            reason,
        }
    }
}

/// A 1-based position in the file. Columns count characters.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub struct Mark {
    pub line: u32,
    pub column: u32,
}

impl Mark {
    /// The first character of a file.
    pub const START: Self = Self { line: 1, column: 1 };
}
