//! The `attack` command: runs hostile peers against real nodes and checks metrics against limits.
//!
//! Each attack is a module with a `run` function that starts the victims, spawns the attackers and
//! returns the measurements. Attackers implement the wire format independently ([`foreign`]), so
//! they can send messages that our own node never would.

mod downloads;
mod foreign;
mod nginx;
mod observer;
mod proxy;
mod stage;
mod victims;

mod calm;
mod conflict_flood;
mod crowded_node;
mod dial_back_scan;
mod dishonest_member;
mod endless_body;
mod endless_form;
mod false_addresses;
mod false_checksum;
mod forged_heads;
mod forwarded_garbage;
mod future_peer;
mod greedy_county;
mod half_requests;
mod held_requests;
mod https_requests;
mod idle_guests;
mod idle_streams;
mod invented_identities;
mod large_catalog;
mod newer_head;
mod offered_losers;
mod reading_socket;
mod slow_head;
mod sparse_backup;
mod stalled_pulls;
mod strangers_heads;
mod unread_catalogs;
mod unread_gossip;
mod unwanted_files;
mod wide_windows;

use kreisnetz_testnet::cli::Attack as Arguments;
use kreisnetz_testnet::failure::Failure;
use kreisnetz_testnet::measurement::Measurement;
use kreisnetz_testnet::terminal::{Terminal, Tone};

use stage::Stage;

struct Attack {
    name: &'static str,
    description: &'static str,
    run: fn(&Stage) -> Result<Vec<Measurement>, Failure>,
}

const ATTACKS: &[Attack] = &[
    Attack {
        name: "calm",
        description: "no attack: the baseline on this machine",
        run: calm::run,
    },
    Attack {
        name: "forged-heads",
        description: "heads in a member's name with a forged delegation or signature",
        run: forged_heads::run,
    },
    Attack {
        name: "strangers-heads",
        description: "heads of invented publishers, from ten connections",
        run: strangers_heads::run,
    },
    Attack {
        name: "private-flood",
        description: "the same from a private range, whose guests are never banned",
        run: strangers_heads::from_private_range,
    },
    Attack {
        name: "foreign-topic",
        description: "large messages on a topic that nobody subscribes to",
        run: strangers_heads::on_foreign_topic,
    },
    Attack {
        name: "large-messages",
        description: "gossip of 64 KiB with an unknown type, from a private range",
        run: strangers_heads::with_large_messages,
    },
    Attack {
        name: "slow-head",
        description: "a guest that announces a head first and then sends it slowly",
        run: slow_head::run,
    },
    Attack {
        name: "stalled-pulls",
        description: "guests that claim newer heads of all counties and never deliver",
        run: stalled_pulls::run,
    },
    Attack {
        name: "unread-catalogs",
        description: "guests that request a large catalog on 300 streams and never read it",
        run: unread_catalogs::run,
    },
    Attack {
        name: "unread-gossip",
        description: "500 members that join the mesh and never read, while 20 of them gossip",
        run: unread_gossip::run,
    },
    Attack {
        name: "wide-windows",
        description: "guests that make the node widen its receive windows, and then fill them",
        run: wide_windows::run,
    },
    Attack {
        name: "newer-head",
        description: "claims to hold a newer head of the node itself, after its start",
        run: newer_head::run,
    },
    Attack {
        name: "conflict-flood",
        description: "a member that signs one pair of conflicting heads after the other",
        run: conflict_flood::run,
    },
    Attack {
        name: "offered-losers",
        description: "a thief of the signing key who offers losing heads and never delivers",
        run: offered_losers::run,
    },
    Attack {
        name: "invented-identities",
        description: "more identities than a node stores",
        run: invented_identities::run,
    },
    Attack {
        name: "idle-streams",
        description: "guests that fill all file stream slots with idle streams",
        run: idle_streams::run,
    },
    Attack {
        name: "false-addresses",
        description: "a member that lists another county's key with a false address",
        run: false_addresses::run,
    },
    Attack {
        name: "false-checksum",
        description: "a member whose list of files has a false SHA-256",
        run: false_checksum::run,
    },
    Attack {
        name: "unwanted-files",
        description: "files of an invalid entry, and of a member that is then blocked",
        run: unwanted_files::run,
    },
    Attack {
        name: "future-peer",
        description: "a member that runs a later version, and a guest that pretends to",
        run: future_peer::run,
    },
    Attack {
        name: "large-catalog",
        description: "a member with 5,000 entries of 32 KiB",
        run: large_catalog::run,
    },
    Attack {
        name: "dishonest-member",
        description: "a member with two identities that distorts hits, costs, findings and an inbox",
        run: dishonest_member::run,
    },
    Attack {
        name: "greedy-county",
        description: "a county that fills its catalog with costly entries, and its quota with tiny files",
        run: greedy_county::run,
    },
    Attack {
        name: crowded_node::NAME,
        description: "`greedy-county` beside 400 members over HTTPS; needs nginx, and is not part of `all`",
        run: crowded_node::run,
    },
    Attack {
        name: "full-store",
        description: "as many such counties as the store of a node holds",
        run: greedy_county::run_filling,
    },
    Attack {
        name: "half-requests",
        description: "1,100 requests to the listener for other catalogs that never end",
        run: half_requests::run,
    },
    Attack {
        name: "https-requests",
        description: "10,000 sessions over HTTPS that nobody needs, and bodies that never end",
        run: https_requests::run,
    },
    Attack {
        name: "endless-body",
        description: "a member's web address that answers with an endless body",
        run: endless_body::run,
    },
    Attack {
        name: "endless-form",
        description: "uploads without a boundary, before any handshake",
        run: endless_form::run,
    },
    Attack {
        name: "held-requests",
        description: "660 held requests from one address, beside a county that has only HTTPS",
        run: held_requests::run,
    },
    Attack {
        name: "forwarded-garbage",
        description: "an invalid byte in X-Forwarded-For, to pass for the web server",
        run: forwarded_garbage::run,
    },
    Attack {
        name: "dial-back-scan",
        description: "a member that has intranet addresses dialled back",
        run: dial_back_scan::run,
    },
    Attack {
        name: "idle-guests",
        description: "32 idle guests from two addresses",
        run: idle_guests::run,
    },
    Attack {
        name: "unread-downloads",
        description: "700 unread downloads over the read-only socket",
        run: reading_socket::downloads,
    },
    Attack {
        name: "sparse-backup",
        description: "a sparse 4 KiB backup that expands to 2 GiB",
        run: sparse_backup::run,
    },
];

/// Runs one or all attacks and prints the measurements.
///
/// # Errors
///
/// Fails if the attack is unknown, the nodes do not start, or a measurement violates its limit
/// (exit code 50).
pub(crate) fn run(terminal: Terminal, arguments: &Arguments) -> Result<(), Failure> {
    if arguments.list {
        for attack in ATTACKS {
            terminal.line(&format!("{:<20} {}", attack.name, attack.description));
        }
        return Ok(());
    }

    let name = arguments.name.as_deref().unwrap_or_default();
    let selected: Vec<&Attack> = ATTACKS
        .iter()
        .filter(|attack| match name {
            "all" => attack.name != crowded_node::NAME,
            name => attack.name == name,
        })
        .collect();
    if selected.is_empty() {
        return Err(Failure::UnknownAttack(name.to_owned()));
    }

    let stage = Stage::new(terminal, arguments.seconds)?;
    let mut failed = Vec::new();
    for attack in selected {
        terminal.line(&terminal.paint(
            Tone::Strong,
            &format!("{}: {}", attack.name, attack.description),
        ));

        let mut figures = (attack.run)(&stage)?;
        if arguments.untimed {
            figures = figures.into_iter().map(Measurement::untimed).collect();
        }

        for figure in &figures {
            let (tone, mark) = if figure.passes() {
                (Tone::Good, "✓")
            } else {
                (Tone::Bad, "✗")
            };
            terminal.line(&format!("  {} {figure}", terminal.paint(tone, mark)));
        }
        if !figures.iter().all(Measurement::passes) {
            failed.push(attack.name);
        }
    }

    if failed.is_empty() {
        Ok(())
    } else {
        Err(Failure::AttackSucceeded(failed.join(", ")))
    }
}
