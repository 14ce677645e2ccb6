//! `cargo compare operations`: times what users do, at one size and at ten times that size.
//!
//! [`country`] grows the network around a county, and [`publishing`] what the county itself handles.

mod country;
mod material;
mod publishing;
mod stopwatch;

use std::path::{Path, PathBuf};

use anyhow::ensure;
use serde::Serialize;

use self::stopwatch::{Lap, Sample, Stopwatch};
use crate::args::Common;
use crate::machine::Machine;
use crate::program::PROGRAM;
use crate::statistics::median;
use crate::table;

/// How much larger the second size is.
const FACTOR: usize = 10;

/// Times the operations of one scene at the given size.
type Scene = fn(&mut Stopwatch, &Path, usize) -> anyhow::Result<()>;

/// Each scene with its name, its smaller size and the unit of that.
const SCENES: [(&str, usize, &str, Scene); 8] = [
    ("pilot", 7, "counties", country::with_documents),
    ("uses", 40, "counties", country::with_uses),
    ("documents", 40, "counties", country::with_documents),
    ("task", 440, "entries", publishing::one_task),
    ("drafts", 100, "drafts", publishing::drafts),
    ("pdfs", 20, "files", publishing::pdfs),
    ("release", 500, "files", publishing::releases),
    ("backup", 107, "MB", publishing::backup),
];

#[derive(Debug, clap::Args)]
pub(crate) struct Operations {
    /// Comma-separated scenes to run. Defaults to all.
    #[arg(long, value_delimiter = ',', value_parser = SCENES.map(|(name, ..)| name))]
    scenes: Vec<String>,
    /// How often each scene is played at each size. The median is reported.
    #[arg(long, default_value_t = 3, value_parser = clap::value_parser!(u8).range(1..))]
    runs: u8,
    /// Leaves out the operations whose name contains this text.
    #[arg(long)]
    skip: Vec<String>,
    /// Another build of kreisnetz, which plays each scene once, at the larger size.
    #[arg(long, value_name = "PROGRAM")]
    beside: Option<PathBuf>,
    /// Like --skip, for the other build alone.
    #[arg(long, requires = "beside")]
    skip_beside: Vec<String>,
    #[command(flatten)]
    common: Common,
}

/// One operation at both sizes. A sample is missing if the operation has failed.
#[derive(Debug, Serialize)]
struct Row {
    scene: String,
    operation: String,
    small: Option<Sample>,
    large: Option<Sample>,
    /// What does the same work at the larger size, and its seconds.
    baseline: Option<(String, f64)>,
    /// The other build at the larger size.
    beside: Option<Sample>,
}

pub(crate) fn run(given: &Operations) -> anyhow::Result<()> {
    let machine = Machine::look();
    if !given.common.json {
        println!("{}", table::told(&machine));
    }

    let mut all = Vec::new();
    for (name, size, unit, scene) in SCENES {
        if !given.scenes.is_empty() && !given.scenes.iter().any(|wanted| wanted == name) {
            continue;
        }
        let rows = measure(given, name, size, scene)?;
        if !given.common.json {
            let larger = size * FACTOR;
            println!(
                "\n{name}, with {size} and {larger} {unit}\n{}",
                render(&rows)
            );
        }
        all.extend(rows);
    }

    if given.common.json {
        println!("{}", serde_json::to_string_pretty(&all)?);
    }
    let failed = all.iter().filter(|row| row.small.and(row.large).is_none());
    let failed = failed.count();
    ensure!(failed == 0, "{failed} operations have failed");
    Ok(())
}

/// Plays `scene` at both sizes in turns, so that a slow minute of the machine cannot pass for growth.
fn measure(given: &Operations, name: &str, size: usize, scene: Scene) -> anyhow::Result<Vec<Row>> {
    let play = |size, skipped: &[String]| {
        let mut stopwatch = Stopwatch::new(skipped.to_vec());
        scene(&mut stopwatch, given.common.folder()?.path(), size)?;
        anyhow::Ok(stopwatch.laps)
    };
    let mut small = Vec::new();
    let mut large = Vec::new();
    let mut beside = Vec::new();
    for run in 0..given.runs {
        small.push(play(size, &given.skip)?);
        large.push(play(size * FACTOR, &given.skip)?);
        if let Some(build) = &given.beside
            && run == given.runs / 2
        {
            let skipped = [&given.skip[..], &given.skip_beside].concat();
            beside.push(PROGRAM.replaced_by(build, || play(size * FACTOR, &skipped))?);
        }
    }

    let rows = large[0].iter().map(|Lap { operation, .. }| Row {
        scene: name.to_owned(),
        operation: operation.clone(),
        small: median_sample(&small, operation),
        large: median_sample(&large, operation),
        baseline: median_baseline(&large, operation),
        beside: median_sample(&beside, operation),
    });
    Ok(rows.collect())
}

fn laps_of<'a>(runs: &'a [Vec<Lap>], operation: &str) -> impl Iterator<Item = &'a Lap> {
    let laps = runs.iter().flatten();
    laps.filter(move |lap| lap.operation == operation)
}

/// Returns `None` if `operation` has failed in one of the `runs`.
fn median_sample(runs: &[Vec<Lap>], operation: &str) -> Option<Sample> {
    let samples = laps_of(runs, operation).map(|lap| lap.sample);
    Sample::median(&samples.collect::<Option<Vec<_>>>()?)
}

fn median_baseline(runs: &[Vec<Lap>], operation: &str) -> Option<(String, f64)> {
    let baselines = || laps_of(runs, operation).filter_map(|lap| lap.baseline.as_ref());
    let (name, _) = baselines().next()?;
    let seconds = median(baselines().map(|(_, seconds)| *seconds));
    Some((name.clone(), seconds))
}

fn render(rows: &[Row]) -> comfy_table::Table {
    let mut table = table::table(&[
        "operation",
        "ms",
        "ms at ten times",
        "growth",
        "CPU ms",
        "MiB",
        "growth",
        "other build, ms",
        "baseline, ms",
    ]);
    let ms = |seconds: f64| format!("{:.0}", seconds * 1e3);
    for row in rows {
        let growth = |of: fn(Sample) -> f64| {
            let (small, large) = row.small.zip(row.large)?;
            (of(small) > 0.0).then(|| format!("{:.1}", of(large) / of(small)))
        };
        let baseline = row.baseline.as_ref();
        let cells = [
            Some(row.operation.clone()),
            row.small.map(|sample| ms(sample.seconds)),
            row.large.map(|sample| ms(sample.seconds)),
            growth(|sample| sample.seconds),
            row.large.map(|sample| ms(sample.cpu_seconds)),
            row.large.map(|sample| format!("{:.0}", sample.mib)),
            growth(|sample| sample.mib),
            row.beside.map(|sample| ms(sample.seconds)),
            baseline.map(|(name, seconds)| format!("{} {name}", ms(*seconds))),
        ];
        table.add_row(cells.map(|cell| cell.unwrap_or_else(|| "–".into())));
    }
    table
}

#[cfg(test)]
mod tests {
    use super::*;

    fn run_of(seconds: Option<f64>) -> Vec<Lap> {
        let sample = seconds.map(|seconds| Sample {
            seconds,
            cpu_seconds: 0.0,
            mib: 0.0,
        });
        vec![Lap {
            operation: "list".to_owned(),
            sample,
            baseline: None,
        }]
    }

    #[test]
    fn one_slow_run_does_not_decide_but_a_failed_one_does() {
        let seconds = |runs: [Option<f64>; 3]| {
            median_sample(&runs.map(run_of), "list").map(|sample| sample.seconds)
        };
        assert_eq!(seconds([Some(9.0), Some(1.0), Some(2.0)]), Some(2.0));
        assert_eq!(seconds([Some(1.0), None, Some(2.0)]), None);
    }
}
