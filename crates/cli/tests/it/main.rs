//! End-to-end tests that run real node processes on loopback and use them as a user would.
#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::print_stdout,
    clippy::print_stderr,
    clippy::disallowed_methods
)]

mod access;
mod admission;
mod assets;
mod backups;
mod bundles;
mod charter;
mod control_api;
mod disk;
mod doctor;
mod drafting;
mod erasure;
mod everyday;
mod faults;
mod figures;
mod firewalls;
mod flags;
mod floods;
mod foreign;
mod forks;
mod health;
mod imports;
mod index;
mod kinds;
mod line;
mod listeners;
mod mirrors;
mod openapi;
mod outcomes;
mod own_machine;
mod page_serving;
mod paper;
mod portals;
mod prerequisites;
mod proofs;
mod proposals;
mod proxy;
mod reach;
mod recall;
mod recipes;
mod reconnecting;
mod recovery;
mod release;
mod replication;
mod serving;
mod settings;
mod sheets;
mod signing;
mod silence;
mod software_api;
mod succession;
mod suggestions;
mod survival;
mod systemd;
mod terminal;
mod thief_files;
mod town;
mod typing;
mod upgrades;
mod window;
