//! End-to-end simulator tests: each scenario with a few seeds, determinism, and injected faults
//! that the checker must detect.
#![allow(clippy::unwrap_used)]

use super::clock::SECOND;
use super::invariants::Invariant;
use super::report::Report;
use super::run::{Broken, Setup};
use super::scenario::{Firewalls, Hostile, Mode, Requirements, Scenario};
use super::world::{InjectedBug, Side};

fn setup(name: &str, publishers: Option<usize>) -> Setup {
    let mut scenario = Scenario::load(name).unwrap();
    scenario.publishers = publishers.unwrap_or(scenario.publishers);
    Setup::new(scenario).unwrap()
}

fn holds(name: &str, publishers: Option<usize>, seeds: std::ops::Range<u64>) {
    let setup = setup(name, publishers);
    for seed in seeds {
        if let Err(failed) = setup.run(seed, || ()) {
            panic!(
                "{}; replay: cargo testnet sim {name} --seed {seed}\n{:#?}",
                failed.what, failed.steps
            );
        }
    }
}

#[test]
fn network_converges_when_nodes_join_gradually() {
    holds("join", None, 0..3);
}

#[test]
fn new_network_converges_within_thirty_seconds() {
    holds("quick-join", None, 0..3);
}

#[test]
fn burst_of_changes_crosses_a_star() {
    holds("bursts", None, 0..3);
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn converges_without_gossip() {
    holds("no-gossip", None, 0..3);
}

#[test]
fn converges_when_a_third_of_all_requests_fail() {
    holds("refusals", None, 0..3);
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn member_cannot_delay_a_change_by_announcing_it_first() {
    holds("stalling", None, 0..3);
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn county_with_many_nodes_cannot_withhold_a_recall() {
    for name in ["siege", "siege-random"] {
        for lost in [0, 1_000] {
            let mut scenario = Scenario::load(name).unwrap();
            scenario.links.lost = lost;
            if let Err(failed) = Setup::new(scenario).unwrap().run(0, || ()) {
                panic!("{name} with {lost} of 1,000 messages lost: {}", failed.what);
            }
        }
    }
}

#[test]
#[ignore = "slow: one of the longest simulations"]
fn halves_rejoin_after_a_long_partition() {
    holds("islands", None, 0..1);
}

#[test]
fn partition_heals_within_a_minute() {
    holds("partition", None, 0..3);
}

#[test]
fn converges_under_churn() {
    holds("churn", None, 0..3);
}

#[test]
fn crashes_lose_no_acknowledged_change() {
    holds("crash", None, 0..3);
}

/// Runs a scenario with 12 seeds. Each predicate in `figures` must hold for at least one run.
fn holds_with(name: &str, figures: &[fn(&Report) -> bool]) {
    let setup = setup(name, None);
    let run = |seed| match setup.run(seed, || ()) {
        Ok(report) => report,
        Err(failed) => panic!(
            "{}; replay: cargo testnet sim {name} --seed {seed}",
            failed.what
        ),
    };
    let reports: Vec<Report> = (0..12).map(run).collect();
    for (index, figure) in figures.iter().enumerate() {
        assert!(reports.iter().any(figure), "figure {index} is always zero");
    }
}

const FORKS: [fn(&Report) -> bool; 3] = [
    |report| report.merges > 0,
    |report| report.losers_pulled > 0,
    |report| report.drafts > 0,
];

#[test]
fn no_change_is_lost_when_a_backup_is_restored() {
    holds_with("restored-backup", &FORKS);
}

#[test]
fn cloned_nodes_converge_without_data_loss() {
    holds_with("clone", &FORKS);
}

#[test]
fn key_rotation_quickly_invalidates_a_stolen_key() {
    holds_with(
        "thief",
        &[
            |report| report.forgeries_stored > 0,
            |report| report.intakes_used_up > 0,
        ],
    );
}

/// Regression test: a key thief could stop a node from fetching the victim's recovered catalog (see
/// "Choosing a source" in `docs/protocol.md`).
#[test]
fn stolen_key_cannot_block_replication_after_recovery() {
    for seed in [276, 739, 1_597, 51_752] {
        holds("thief", None, seed..seed + 1);
    }
}

#[test]
fn forgeries_signed_with_old_keys_have_no_lasting_effect() {
    holds_with("old-keys", &[|report| report.forgeries_stored > 0]);
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn resists_replay_attack() {
    holds("replay", None, 0..2);
}

#[test]
fn all_nodes_show_the_same_conflict() {
    holds("equivocation", None, 5..8);
}

#[test]
fn nodes_converge_after_receiving_conflicting_updates() {
    holds("split-view", None, 0..3);
}

#[test]
fn updates_propagate_even_if_attackers_withhold_them() {
    holds("freeze", None, 0..2);
}

#[test]
fn attackers_cannot_suppress_a_recall_notice() {
    holds("recall", None, 0..4);
}

#[test]
#[ignore = "slow: one of the longest simulations"]
fn recall_notice_propagates_while_publisher_is_offline() {
    holds("recall-orphaned", None, 0..2);
    let setup = setup("recall-orphaned", None);
    let late = setup.scenario.recall.clone().unwrap().late;
    let reached: usize = (0..2)
        .map(|seed| {
            let mut world = setup.world(seed, Side::Hostile);
            world.run(|| ()).unwrap();
            let recall = world.recall.clone().unwrap();
            late.iter()
                .filter(|name| recall.has(world.cast.by_name(name).unwrap()))
                .count()
        })
        .sum();
    assert!(
        reached > 0,
        "vacuous run: no late adopter queried an honest holder"
    );
}

#[test]
fn attacker_can_suppress_recall_of_unused_product() {
    let mut scenario = Scenario::load("recall").unwrap();
    scenario.recall.as_mut().unwrap().adopters.clear();
    scenario.hold.recalled = 0;
    let mut watched = Setup::new(scenario).unwrap().world(1, Side::Hostile);
    let names = ["stade", "lueneburg", "goslar", "steinburg", "nordfriesland"];
    watched.run(|| ()).unwrap();
    let recall = watched.recall.clone().unwrap();
    let (_, seq) = recall.signed.unwrap();
    let holds = |name: &&&str| {
        let node = watched.cast.by_name(name).unwrap();
        watched
            .node(node)
            .store
            .rank(recall.publisher)
            .is_some_and(|rank| rank.seq >= seq)
    };
    assert!(
        names.iter().filter(holds).count() < names.len(),
        "suppression must affect the run"
    );
}

#[test]
fn flooding_peers_are_banned() {
    holds("flood", None, 0..2);
}

#[test]
#[ignore = "slow: one of the longest simulations"]
fn all_counties_are_admitted_by_endorsement() {
    holds("admission", Some(30), 0..2);
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn new_network_stays_within_request_limits() {
    let setup = setup("admission", None);
    for seed in 0..10 {
        setup
            .world(seed, Side::Hostile)
            .run_until(60 * SECOND)
            .unwrap();
    }
}

fn small_sybil() -> Scenario {
    let mut scenario = Scenario::load("sybil").unwrap();
    scenario.publishers = 44;
    scenario.sybil.as_mut().unwrap().identities = 40;
    scenario
}

#[test]
#[ignore = "slow: one of the longest simulations"]
fn sybil_attack_has_bounded_impact() {
    let report = Setup::new(small_sybil()).unwrap().run(0, || ()).unwrap();
    assert_eq!(report.figures["two Länder: false members admitted"], 40);
}

#[test]
#[ignore = "slow: one of the longest simulations"]
fn small_network_survives_a_decade() {
    let mut scenario = Scenario::load("decade").unwrap();
    scenario.publishers = 30;
    let setup = Setup::new(scenario).unwrap();
    let run = |seed| setup.run(seed, || ()).unwrap();
    let reports: Vec<Report> = (0..3).map(run).collect();
    for figure in [
        "departures",
        "new identities",
        "thefts ended by recovery",
        "thefts from silent counties",
        "at the end: blocked publishers",
        "at the end: blocked entries",
        "spare copies deleted for space",
    ] {
        let happened = |report: &Report| report.figures.get(figure) > Some(&0);
        assert!(reports.iter().any(happened), "no {figure}");
    }
    assert!(reports.iter().any(|report| report.merges > 0));
    assert_eq!(run(0).trace, reports[0].trace);
}

#[test]
fn ten_year_simulation_detects_injected_bugs() {
    let setup = setup("decade", Some(30));
    for (injected_bug, invariant) in [
        (InjectedBug::IgnoresSilentVouchers, Invariant::StaysMember),
        (
            InjectedBug::IgnoresListedMembers,
            Invariant::ListedStaysVisible,
        ),
        (InjectedBug::ReplacesNoKeeper, Invariant::Files),
        (InjectedBug::DropsCharters, Invariant::Agreement),
    ] {
        let mut world = setup.world(0, Side::Hostile);
        world.injected_bug = Some(injected_bug);
        assert_eq!(world.run(|| ()).unwrap_err().invariant, invariant);
    }
}

#[test]
fn entries_propagate_within_a_second() {
    holds("country", Some(120), 0..1);
}

/// The asserted limits come from a baseline run that fetched every change instead of gossiping it.
/// The traffic limit adds 300 bytes for each of the 290 heads that a node sends.
#[test]
#[ignore = "slow: one of the longest simulations"]
fn gossip_has_lower_latency_than_fetching() {
    let Ok(report) = setup("country", None).run(42, || ()) else {
        panic!("replay: cargo testnet sim country --seed 42")
    };
    let entries = report.entries;
    let sent = report.sent_per_node;
    assert!(
        entries.p50_ms < 214.0 && entries.p99_ms < 293.0,
        "{entries:?}"
    );
    assert!(
        sent.gossip.bytes + sent.pull.bytes + sent.frames.bytes < 381_766 + 290 * 300,
        "{sent:?}"
    );
}

/// Returns a setup with 100 counties, of which only 10 accept inbound connections.
fn small_firewalls() -> Setup {
    let mut scenario = Scenario::load("firewalls").unwrap();
    scenario.publishers = 100;
    scenario.firewalls = Some(Firewalls {
        open: 10,
        // Just enough while four of the ten are away.
        places: 50,
    });
    for (outages, count) in scenario.outages.iter_mut().zip([15, 10, 4]) {
        outages.count = count;
    }
    Setup::new(scenario).unwrap()
}

#[test]
#[ignore = "slow: one of the longest simulations"]
fn nodes_behind_firewalls_stay_connected() {
    let setup = small_firewalls();
    for seed in 0..2 {
        let report = setup.run(seed, || ()).unwrap();
        assert!(report.gave_way > 0, "vacuous run: there are slots for all");
    }
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn network_with_many_attackers_converges() {
    holds("besieged", Some(80), 0..1);
}

#[test]
#[ignore = "slow: one of the longest simulations"]
fn one_honest_open_node_serves_the_whole_country() {
    holds("firewalls-hostile", None, 0..1);
}

/// Returns `firewalls-hostile` with 80 counties, of which all hidden ones wait for the recall.
fn withheld_recall(within_s: u64) -> Scenario {
    let mut scenario = Scenario::load("firewalls-hostile").unwrap();
    scenario.publishers = 80;
    scenario.publications.clear();

    let recall = scenario.recall.as_mut().unwrap();
    let hidden = kreisnetz_testnet::counties::first(80).into_iter().skip(4);
    recall.adopters = hidden.map(|county| county.slug).collect();
    recall.adopters.retain(|name| *name != recall.node);

    scenario.until_s = recall.at_s + within_s;
    scenario.hold = Requirements {
        recalled: recall.adopters.len(),
        recalled_s: Some(within_s),
        ..Requirements::default()
    };
    scenario
}

#[test]
fn two_of_three_neighbours_cannot_stall_a_recall() {
    for mode in [Mode::Stall, Mode::BesiegeAtRandom] {
        let mut scenario = withheld_recall(150);
        for hostile in &mut scenario.hostile {
            hostile.mode = mode;
        }
        if let Err(failed) = Setup::new(scenario).unwrap().run(0, || ()) {
            panic!("{mode:?}: {}", failed.what);
        }
    }
}

#[test]
fn rotation_frees_a_node_from_three_hostile_neighbours() {
    let run = |within_s| {
        let mut scenario = withheld_recall(within_s);
        scenario.firewalls.as_mut().unwrap().open = 4;
        scenario.hostile.push(Hostile {
            node: "coesfeld".to_owned(),
            ..scenario.hostile[0].clone()
        });
        let ended = Setup::new(scenario).unwrap().run(0, || ());
        ended.map(drop).map_err(|failed| failed.what)
    };
    assert!(run(150).is_err(), "vacuous run: nobody is surrounded");
    assert_eq!(run(600), Ok(()));
}

#[test]
#[ignore = "slow: one of the longest simulations"]
fn same_seed_produces_same_trace() {
    for name in ["churn", "crash", "split-view", "flood", "clone", "thief"] {
        let setup = setup(name, None);
        let run = |seed| {
            setup
                .run(seed, || ())
                .map(|report| (report.state, report.trace, report.steps))
                .unwrap()
        };
        assert_eq!(run(1_000), run(1_000), "{name}");
        assert_ne!(run(1_000).1, run(1_001).1, "{name}");
    }
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn runs_are_independent() {
    let fresh = setup("crash", None).run(7, || ()).unwrap().trace;
    let setup = setup("crash", None);
    setup.run(8, || ()).unwrap();
    assert_eq!(setup.run(7, || ()).unwrap().trace, fresh);
}

#[test]
fn node_catches_up_quickly_after_outage() {
    let text = "about = \"One county is away.\"\npublishers = 8\nentries = 3\nsynced = true\nuntil_s = 300\n\
                [[outage]]\nfrom_s = 5\nover_s = 1\ncount = 1\naway_s = [200, 200]\n\
                [[publish]]\nfrom_s = 20\nover_s = 100\ncount = 30\n[hold]\nconverged_s = 15\n";
    let setup = Setup::new(Scenario::parse("away", "away.toml", text).unwrap()).unwrap();
    for seed in 0..10 {
        setup.run(seed, || ()).unwrap();
    }
}

#[test]
fn simulation_fails_if_a_requirement_is_not_met() {
    let mut scenario = Scenario::load("partition").unwrap();
    scenario.hold.converged_s = Some(0);
    let failed = Setup::new(scenario).unwrap().run(1, || ()).unwrap_err();
    assert!(matches!(failed.what, Broken::Demand(_)), "{}", failed.what);
}

fn violated_by(injected_bug: InjectedBug, scenario: &str) -> Invariant {
    let mut world = setup(scenario, None).world(3, Side::Hostile);
    world.injected_bug = Some(injected_bug);
    world.run(|| ()).unwrap_err().invariant
}

#[test]
fn checker_detects_loss_of_acknowledged_change() {
    assert_eq!(
        violated_by(InjectedBug::ForgetsAcknowledged, "crash"),
        Invariant::Acknowledged
    );
}

#[test]
fn checker_detects_data_loss_after_a_fork() {
    let setup = setup("restored-backup", None);
    let broken = (0..12).find_map(|seed| {
        let mut world = setup.world(seed, Side::Hostile);
        world.injected_bug = Some(InjectedBug::KeepsNoLosers);
        world.run(|| ()).err().map(|violation| violation.invariant)
    });
    assert!(matches!(
        broken,
        Some(Invariant::Acknowledged | Invariant::ErasureKept)
    ));
}

#[test]
fn checker_detects_penalty_for_honest_peer() {
    assert_eq!(
        violated_by(InjectedBug::PenalisesAllPeers, "partition"),
        Invariant::NoHonestPenalties
    );
}

#[test]
fn simulation_detects_fake_members() {
    let mut world = Setup::new(small_sybil()).unwrap().world(3, Side::Hostile);
    world.injected_bug = Some(InjectedBug::AdmitsFalseIdentity);
    let violation = world.run(|| ()).unwrap_err();
    assert_eq!(violation.invariant, Invariant::FalseMembers);
}

#[test]
#[ignore = "slow: one of the longest simulations"]
fn firewalled_nodes_stay_isolated_without_peer_eviction() {
    let mut world = small_firewalls().world(1, Side::Hostile);
    world.injected_bug = Some(InjectedBug::NeverEvicts);
    world.run(|| ()).unwrap();
    let (longest, _) = world.connectivity.longest.unwrap();
    assert!(longest > world.scenario.hold.lonely_s.unwrap() * SECOND);
}

#[test]
fn help_text_mentions_every_scenario() {
    let command =
        <kreisnetz_testnet::cli::Sim as clap::Args>::augment_args(clap::Command::new("sim"));
    let help = command.get_after_help().unwrap().to_string();
    let named: Vec<&str> = help.split([' ', ',', ';', '\n']).collect();
    assert!(
        Scenario::names().all(|name| named.contains(&name)),
        "{help}"
    );
}
