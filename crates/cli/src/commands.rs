//! One module per command.
//!
//! Most commands have a single `run` function, which queries the node or its store, prints the
//! response and returns the exit code. Interactive commands need stdin, which is unavailable once
//! the output is open, so they have a second function that runs first: `perform`, `confirm` or
//! `read`.

pub(crate) mod acknowledge;
pub(crate) mod adopt;
mod adopt_files;
pub(crate) mod adopters;
pub(crate) mod adoptions;
pub(crate) mod backup;
mod bundle_file;
pub(crate) mod charter;
pub(crate) mod compare;
pub(crate) mod config;
pub(crate) mod doctor;
pub(crate) mod draft;
pub(crate) mod export;
pub(crate) mod import;
pub(crate) mod inbox;
pub(crate) mod init;
pub(crate) mod migrate;
mod output_file;
pub(crate) mod paper;
pub(crate) mod peers;
pub(crate) mod pending;
pub(crate) mod proof;
pub(crate) mod publish;
pub(crate) mod publisher;
pub(crate) mod recover;
pub(crate) mod search;
pub(crate) mod show;
pub(crate) mod status;
pub(crate) mod trust;
pub(crate) mod verify;
pub(crate) mod version;
pub(crate) mod vouch;
pub(crate) mod watch;
pub(crate) mod web;
pub(crate) mod withdraw;
