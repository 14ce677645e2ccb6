//! End-to-end tests that run real nodes on loopback and use them as a user would.
//!
//! Tests start in alphabetical order. One that waits for a long timeout belongs in an early module.
#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::print_stdout,
    clippy::print_stderr
)]

mod access;
mod addresses;
mod administration;
mod admission;
mod assets;
mod availability;
mod backups;
mod bad_days;
mod browser_year;
mod browsing;
mod bundles;
mod charter;
mod compromised_keys;
mod connecting;
mod connections;
mod control_api;
mod crashes;
mod daemon;
mod disk;
mod doctor;
mod documents;
mod drafting;
mod durability;
mod erasure;
mod everyday;
mod firewalls;
mod flags;
mod floods;
mod follow;
mod forks;
mod former_nodes;
mod forwarder;
mod handing_over;
mod health;
mod host;
mod hostile_node;
mod human_input;
mod imports;
mod index;
mod instances;
mod interop;
mod interruptions;
mod invalid_input;
mod joining;
mod judging;
mod keepers;
mod kinds;
mod languages;
mod laptop;
mod listeners;
mod mail;
mod mirrors;
mod new_identity;
mod nginx;
mod openapi;
mod outcomes;
mod oversized;
mod page_serving;
mod pictures;
mod portals;
mod prerequisites;
mod private_content;
mod proposals;
mod proxy;
mod public_page;
mod readme;
mod recall;
mod recipes;
mod recovery;
mod references;
mod release;
mod releases;
mod replication;
mod retention;
mod services;
mod sessions;
mod settings;
mod settings_as_typed;
mod sheets;
mod signing;
mod site;
mod software;
mod starter;
mod status_coverage;
mod staying_a_member;
mod surroundings;
mod syncing;
mod synthetic;
mod systemd;
mod terminal;
mod terminal_size;
mod town;
mod updating;
mod upgrades;
