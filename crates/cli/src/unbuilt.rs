//! Names that the documented interface has and this version does not implement. They are refused
//! with their own message.

/// Commands of later versions.
pub(super) const COMMANDS: &[&str] = &["evaluate"];

/// Subcommands of later versions, after their command.
pub(super) const ACTIONS: &[(&str, &str)] =
    &[("peers", "ping"), ("peers", "ban"), ("peers", "unban")];

/// Flags of later versions, after their command.
pub(super) const FLAGS: &[(&str, &str)] = &[("completions", "--dynamic")];

/// Values of later versions, after their command and flag.
pub(super) const VALUES: &[(&str, &str, &str)] = &[("export", "--files", "held")];
