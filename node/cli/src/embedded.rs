//! The nodes that run inside this process. They are kept here so that Ctrl-C can stop them.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, MutexGuard, PoisonError};

use kreisnetz_api::failure::Failure;
use kreisnetz_daemon::daemon::{Contact, Embedded};
use kreisnetz_home::config::LoadedConfig;

/// The nodes that run in this process, keyed by home. The mutex is held while a node stops, so the
/// process cannot exit midway.
static NODES: Mutex<BTreeMap<PathBuf, Embedded>> = Mutex::new(BTreeMap::new());

/// Stops an in-process node when dropped.
#[derive(Debug)]
pub(crate) struct Guard(PathBuf);

impl Guard {
    pub(crate) fn new(home: &Path, node: Embedded) -> Self {
        nodes().insert(home.to_owned(), node);
        Self(home.to_owned())
    }

    /// Starts an in-process node. Ctrl-C takes effect only after the startup.
    pub(crate) fn start(loaded: &LoadedConfig, contacts: Vec<Contact>) -> Result<Self, Failure> {
        let mut nodes = nodes();
        let home = loaded.home().to_owned();
        nodes.insert(home.clone(), Embedded::start(loaded.clone(), contacts)?);
        Ok(Self(home))
    }

    pub(crate) fn stop(&self) -> Result<(), Failure> {
        nodes().remove(&self.0).map_or(Ok(()), Embedded::stop)
    }
}

impl Drop for Guard {
    fn drop(&mut self) {
        // The command is already failing with an error of its own.
        let _ = self.stop();
    }
}

pub(crate) fn is_running(home: &Path) -> bool {
    nodes().contains_key(home)
}

/// Gives up the in-process node of `home`, if any, so that the command can end although the node
/// is stuck.
pub(crate) fn abandon(home: &Path) {
    if let Some(node) = nodes().remove(home) {
        node.abandon();
    }
}

/// Stops all in-process nodes and prevents new ones from starting. The process must exit
/// afterwards.
pub(crate) fn stop_all() {
    let mut nodes = nodes();
    nodes.clear();
    std::mem::forget(nodes);
}

/// Runs `work`, deferring Ctrl-C until it returns. If Ctrl-C was already pressed, `work` never
/// starts.
///
/// `work` must be short, and must not start or stop a node.
pub(crate) fn uninterrupted<T>(work: impl FnOnce() -> T) -> T {
    let _nodes = nodes();
    work()
}

fn nodes() -> MutexGuard<'static, BTreeMap<PathBuf, Embedded>> {
    NODES.lock().unwrap_or_else(PoisonError::into_inner)
}
