//! Layered settings: defaults, then files, then environment variables. Later layers win.
//!
//! Each setting is declared once, in `settings.rs`. Errors in all layers are reported together,
//! each with its file and line. Settings refer to secrets by file name and never contain them.

mod describe;
mod edit;
mod key;
mod layer;
mod load;
mod location;
pub mod login;
mod proxy;
mod settings;
#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests;
mod units;

pub use edit::find;
pub use key::{Key, proxy_authority};
pub use load::{LoadedConfig, Sources, language, load, load_lenient, load_without_files};
pub use location::{HomeLocation, find_home};
pub use proxy::ProxySettings;
pub use settings::{
    Assets, Backup, Config, Log, LogAddresses, LogFormat, Mail, Metrics, NetworkSettings, Node,
    Proxy, Ui, Web,
};
pub use units::{Rate, Size, Span, UnitError};

/// Maximum size of a config file.
pub const CONFIG_BYTES_MAX: u64 = 1024 * 1024;
