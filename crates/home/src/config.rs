//! Layered settings: defaults, then files, then environment variables. Later layers win.
//!
//! Errors in all layers are reported together, each with its file and line. Settings refer to
//! secrets by file name and never contain them.

mod check;
mod describe;
mod edit;
mod keys;
mod layer;
mod load;
mod place;
mod proxy;
mod reload;
mod settings;
mod units;

pub use describe::schema;
pub use edit::find;
pub use keys::{KEYS, Key, Kind};
pub use layer::Origin;
pub use layer::nearest;
pub use load::{Loaded, Sources, language, load, load_without_files};
pub use place::{HomeLocation, find_home};
pub use reload::Reloaded;
pub use settings::{
    Assets, Backup, Config, Control, Health, Log, LogAddresses, LogFormat, Metrics,
    NetworkSettings, Node, Proxy, Replication, Search, Ui, Web,
};
pub use units::{Rate, Share, Size, Span, UnitError};

/// Maximum size of a config file.
pub const CONFIG_BYTES_MAX: u64 = 1024 * 1024;
