//! Single-threaded async runtime for commands.

use kreisnetz_api::failure::Failure;
use tokio::runtime::{Builder, Runtime};

pub(super) fn runtime() -> Result<Runtime, Failure> {
    Builder::new_current_thread()
        .enable_all()
        .build()
        .map_err(|error| Failure::internal(format!("starting: {error}")))
}
