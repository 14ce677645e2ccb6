//! A table of when each county received each catalog.

use std::time::{Duration, UNIX_EPOCH};

use serde_json::Value;

use super::scenario::Scenario;
use crate::failure::Failure;
use crate::terminal::Terminal;

const QUERY_TIMEOUT: Duration = Duration::from_secs(30);
const HEADING: [&str; 9] = ["County", "Network", "1", "2", "3", "4", "5", "6", "7"];

/// Prints when each county received the catalogs. Returns the time from the last node's start until
/// the last catalog arrived.
pub(super) fn print(terminal: Terminal, scenario: &Scenario) -> Result<Duration, Failure> {
    let since = |unix_ms: u64| {
        let moment = UNIX_EPOCH + Duration::from_millis(unix_ms);
        // If a catalog arrived before the last node started, its time counts as zero.
        moment
            .duration_since(scenario.last_start)
            .unwrap_or_default()
    };

    let slugs: Vec<&str> = scenario
        .sites
        .iter()
        .map(|site| site.county.slug.as_str())
        .collect();
    let all: Vec<usize> = (0..slugs.len()).collect();
    let arrivals = scenario.network.for_each(&all, |_, node| {
        let times = slugs.iter().map(|slug| {
            let arguments = ["show", "--versions", &format!("{slug}/")];
            Ok(since(node.poll_until(
                &arguments,
                QUERY_TIMEOUT,
                received_at,
            )?))
        });
        times.collect::<Result<Vec<Duration>, Failure>>()
    })?;

    let mut rows = Vec::new();
    for (index, (site, times)) in scenario.sites.iter().zip(&arrivals).enumerate() {
        let mut row: [String; HEADING.len()] = Default::default();
        row[0] = format!("{} {}", index + 1, site.county.slug);
        row[1] = site.access.label().to_owned();
        for (cell, time) in row[2..].iter_mut().zip(times) {
            *cell = format!("{:.1}", time.as_secs_f64());
        }
        rows.push(row);
    }

    terminal
        .line("Seconds from the last start until each county received the catalog of 1, 2, 3 …");
    terminal.table(&HEADING, &rows);
    Ok(arrivals.into_iter().flatten().max().unwrap_or_default())
}

/// Returns when the publisher's newest head was received, in Unix milliseconds.
fn received_at(publisher: &Value) -> Result<u64, String> {
    let received = publisher["heads"][0]["received_unix_ms"].as_u64();
    received.ok_or_else(|| "no head was received".to_owned())
}
