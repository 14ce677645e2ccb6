//! `cargo compare operations`: times what users do, at one size and at ten times that size.
//!
//! [`country`] grows the network around a county, and [`publishing`] what the county itself handles.

mod country;
mod material;
mod publishing;
mod stopwatch;

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use anyhow::ensure;
use serde::{Deserialize, Serialize};

use self::stopwatch::{Sample, Stopwatch};
use crate::args::Common;
use crate::machine::Machine;
use crate::program::OTHER_PROGRAM;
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
    /// How often an operation runs if it changes nothing. The median is reported.
    #[arg(long, default_value_t = 3, value_parser = clap::value_parser!(u8).range(1..))]
    runs: u8,
    /// Leaves out the operations whose name contains this text.
    #[arg(long)]
    skip: Vec<String>,
    /// Another build of kreisnetz, which is timed after each scene.
    #[arg(long, value_name = "PROGRAM")]
    beside: Option<PathBuf>,
    #[command(flatten)]
    common: Common,
}

/// One operation at both sizes. A sample is missing if the operation has failed.
#[derive(Debug, Deserialize, Serialize)]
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
        let mut rows = measure(given, name, size, scene)?;
        if let Some(program) = &given.beside {
            add_other_build(given, name, program, &mut rows)?;
        }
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

fn measure(given: &Operations, name: &str, size: usize, scene: Scene) -> anyhow::Result<Vec<Row>> {
    let at = |size| {
        let mut stopwatch = Stopwatch::new(given.runs, given.skip.clone());
        scene(&mut stopwatch, given.common.folder()?.path(), size)?;
        anyhow::Ok(stopwatch.laps)
    };
    let laps = at(size)?.into_iter().zip(at(size * FACTOR)?);
    let rows = laps.map(|(small, large)| Row {
        scene: name.to_owned(),
        operation: large.operation,
        small: small.sample,
        large: large.sample,
        baseline: large.baseline,
        beside: None,
    });
    Ok(rows.collect())
}

/// Runs one scene with `program`. An earlier version may lack some commands, so its failures are no error.
fn add_other_build(
    given: &Operations,
    scene: &str,
    program: &Path,
    rows: &mut [Row],
) -> anyhow::Result<()> {
    let mut command = Command::new(std::env::current_exe()?);
    command.args(["operations", "--json", "--scenes", scene]);
    command.args(["--runs", &given.runs.to_string()]);
    command.args(given.skip.iter().flat_map(|text| ["--skip", text]));
    if let Some(folder) = &given.common.folder {
        command.arg("--folder").arg(folder);
    }
    command.env(OTHER_PROGRAM, program).stderr(Stdio::inherit());

    let others: Vec<Row> = serde_json::from_slice(&command.output()?.stdout)?;
    for (row, other) in rows.iter_mut().zip(others) {
        row.beside = other.large;
    }
    Ok(())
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
