//! End-to-end tests that run real node processes on loopback and use them as a user would.
#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::print_stdout,
    clippy::print_stderr,
    clippy::disallowed_methods
)]

mod access;
mod addresses;
mod admission;
mod assets;
mod backups;
mod browser_year;
mod browsing;
mod bundles;
mod charter;
mod connecting;
mod control_api;
mod crashes;
mod daemon;
mod disk;
mod doctor;
mod drafting;
mod erasure;
mod everyday;
mod firewalls;
mod flags;
mod floods;
mod forks;
mod forwarder;
mod health;
mod host;
mod human_input;
mod imports;
mod index;
mod instances;
mod interop;
mod invalid_input;
mod joining;
mod kinds;
mod laptop;
mod listeners;
mod mail;
mod mirrors;
mod openapi;
mod outcomes;
mod page_serving;
mod pictures;
mod portals;
mod prerequisites;
mod proposals;
mod proxy;
mod public_page;
mod recall;
mod recipes;
mod reconnecting;
mod recovery;
mod release;
mod replication;
mod retention;
mod settings;
mod sheets;
mod signing;
mod silence;
mod status_coverage;
mod stolen_key_files;
mod succession;
mod suggestions;
mod syncing;
mod synthetic;
mod systemd;
mod tables;
mod terminal;
mod terminal_size;
mod town;
