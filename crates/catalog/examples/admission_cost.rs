//! Benchmarks admission with one publisher per German county: `cargo run --release
//! -p kreisnetz-catalog --example admission_cost`.
#![allow(clippy::print_stdout, reason = "a measurement, run by hand")]

use std::hint::black_box;
use std::time::{Duration, Instant};

use kreisnetz_catalog::admission::{Profile, Register, VOUCHES_MAX};
use kreisnetz_entries::{Vouch, county};
use kreisnetz_identity::{Class, Digest, PublisherId};

const COUNTIES: usize = 400;
const FOUNDERS: usize = 7;
const RUNS: usize = 31;

fn id(number: usize) -> PublisherId {
    Digest::of(&number.to_be_bytes()).into()
}

fn profile(number: usize) -> Profile {
    // A stride of 57 puts consecutive publishers in different Länder.
    let county = county::all()[number * 57 % COUNTIES].ags();
    Profile::new(Class::County, Some(county))
}

/// Builds a register of all German counties.
fn germany(vouches: usize) -> Register {
    let mut register = Register::starting_from((0..FOUNDERS).map(id));
    for number in 0..COUNTIES {
        register.set_identity(id(number), profile(number));
    }
    for author in 0..COUNTIES {
        let counties = (1..=vouches).map(|step| (author + step) % COUNTIES);
        let vouch = |number| Vouch::new(id(number), profile(number).class(), profile(number).ags());
        register.set_vouches(id(author), counties.map(vouch));
    }
    register
}

fn median<T>(run: impl Fn() -> T) -> Duration {
    let mut times = [(); RUNS].map(|()| {
        let start = Instant::now();
        black_box(run());
        start.elapsed()
    });
    times.sort_unstable();
    times[RUNS / 2]
}

fn main() {
    for vouches in [5, VOUCHES_MAX] {
        let register = germany(vouches);
        println!(
            "{vouches} vouches per county: {} members in {:.1?}",
            register.admit().members().count(),
            median(|| register.admit()),
        );
    }
}
