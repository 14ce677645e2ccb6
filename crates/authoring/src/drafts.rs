//! Lists, creates, checks and imports drafts on disk. Needs no running node and signs nothing.

mod checkout;
mod confirm;
pub mod folder;
mod images;
pub mod import;
mod lint;
mod list;
pub mod mirror;
mod new_draft;
mod offline_context;
pub mod published;
pub mod schema_files;
pub mod table;
#[cfg(test)]
mod tests;
mod update;
pub mod withdrawn;

pub use crate::drafts::new_draft::create;
pub use confirm::confirm;
pub use import::import;
pub use lint::lint;
pub use list::list;

use kreisnetz_home::Home;
use kreisnetz_home::config::LoadedConfig;
use kreisnetz_home::system::clock::Clock;

/// Settings and clock needed to work on the drafts folder.
#[derive(Clone, Copy, Debug)]
pub struct DraftsFolder<'a> {
    /// Loaded settings, including the home path.
    pub loaded: &'a LoadedConfig,
    /// The clock that supplies the date for new drafts.
    pub clock: Clock,
}

impl DraftsFolder<'_> {
    fn home(&self) -> Home {
        Home::new(self.loaded.home())
    }

    fn drafts(&self) -> std::path::PathBuf {
        self.home().resolve(&self.loaded.config.node.drafts)
    }
}
