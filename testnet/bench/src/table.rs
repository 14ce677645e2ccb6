//! Renders the reports as tables.

use comfy_table::Table;
use comfy_table::presets::UTF8_FULL_CONDENSED;

use crate::machine::Machine;
use crate::report::{BlobsDocument, Document, Memory};

pub(crate) fn sync(document: &Document) -> String {
    let mut rates = table(&[
        "entries",
        "catalogs",
        "kreisnetz/s",
        "index at rest/s",
        "iroh-docs/s",
        "ratio",
        "redb bulk/s",
        "share",
        "sorted/s",
        "SHA-256/s",
    ]);
    let mut bytes = table(&[
        "entries",
        "wire MB",
        "payload MB",
        "iroh MB",
        "CPU s",
        "iroh CPU s",
    ]);
    let mut change = table(&[
        "entries",
        "catalogs",
        "ms",
        "found ms later",
        "payload B",
        "gossip B",
        "wire B",
        "pulls",
        "iroh ms",
        "iroh ms, flushed",
        "iroh wire B",
    ]);

    for row in &document.rows {
        let iroh = row.iroh_docs.as_ref();
        let or_none = |value: Option<String>| value.unwrap_or_else(|| "–".into());
        rates.add_row([
            row.entries.to_string(),
            row.catalogs.to_string(),
            format!("{:.0}", row.kreisnetz_entries_per_s),
            or_none(
                row.unindexed
                    .as_ref()
                    .map(|unindexed| format!("{:.0}", unindexed.unindexed_entries_per_s)),
            ),
            or_none(iroh.map(|iroh| format!("{:.0}", iroh.iroh_docs_entries_per_s))),
            or_none(iroh.map(|iroh| format!("{:.1}", iroh.ratio_to_iroh_docs))),
            format!("{:.0}", row.baseline.redb_bulk_entries_per_s),
            format!("{:.2}", row.share_of_redb_bulk),
            format!("{:.0}", row.baseline.redb_bulk_sorted_entries_per_s),
            format!("{:.0}", row.baseline.sha256_entries_per_s),
        ]);
        bytes.add_row([
            row.entries.to_string(),
            mega(row.kreisnetz_wire_bytes),
            mega(row.kreisnetz_payload_bytes),
            or_none(iroh.map(|iroh| mega(iroh.iroh_docs_wire_bytes))),
            format!("{:.2}", row.kreisnetz_cpu_seconds),
            or_none(iroh.map(|iroh| format!("{:.2}", iroh.iroh_docs_cpu_seconds))),
        ]);
        change.add_row([
            row.entries.to_string(),
            row.catalogs.to_string(),
            format!("{:.1}", row.one_change_kreisnetz_ms),
            format!("{:.1}", row.one_change_kreisnetz_found_ms),
            row.one_change_kreisnetz_payload_bytes.to_string(),
            row.one_change_kreisnetz_gossip_bytes.to_string(),
            row.one_change_kreisnetz_wire_bytes.to_string(),
            row.one_change_kreisnetz_pulls.to_string(),
            or_none(iroh.map(|iroh| format!("{:.1}", iroh.one_change_iroh_docs_ms))),
            or_none(iroh.map(|iroh| format!("{:.1}", iroh.one_change_iroh_docs_flushed_ms))),
            or_none(iroh.map(|iroh| iroh.one_change_iroh_docs_wire_bytes.to_string())),
        ]);
    }

    format!(
        "{}\n\nFirst sync\n{rates}\n\nBytes and CPU time of a first sync\n{bytes}\n\nOne changed entry\n{change}",
        told(&document.machine)
    )
}

pub(crate) fn blobs(document: &BlobsDocument) -> String {
    let mut blobs = table(&[
        "files",
        "MB",
        "kreisnetz MB/s",
        "iroh-blobs MB/s",
        "ratio",
        "CPU s",
        "iroh CPU s",
        "MiB over idle",
        "iroh MiB over idle",
    ]);
    let mib = |giving: Memory, taking: Memory| {
        format!("{}, {}", giving.over_idle() >> 20, taking.over_idle() >> 20)
    };
    for row in &document.rows {
        blobs.add_row([
            row.files.to_string(),
            mega(row.bytes),
            format!("{:.0}", row.kreisnetz_bytes_per_s / 1e6),
            format!("{:.0}", row.iroh_blobs_bytes_per_s / 1e6),
            format!("{:.2}", row.ratio_to_iroh_blobs),
            format!("{:.2}", row.kreisnetz_cpu_seconds),
            format!("{:.2}", row.iroh_blobs_cpu_seconds),
            mib(row.kreisnetz_giving, row.kreisnetz_taking),
            mib(row.iroh_blobs_giving, row.iroh_blobs_taking),
        ]);
    }
    format!(
        "{}\n\nFiles from one process to another; memory of the giving and the taking one\n{blobs}",
        told(&document.machine)
    )
}

pub(crate) fn table(header: &[&str]) -> Table {
    let mut table = Table::new();
    table.load_style(UTF8_FULL_CONDENSED).set_header(header);
    table
}

fn mega(bytes: u64) -> String {
    format!("{:.1}", bytes as f64 / 1e6)
}

pub(crate) fn told(machine: &Machine) -> String {
    let network = if machine.own_network {
        "a network of its own"
    } else {
        "the machine's loopback, with whatever else passed it"
    };
    let Machine {
        cpu,
        cores,
        kernel,
        load_before,
        ..
    } = machine;
    format!(
        "{cpu}, {cores} cores, Linux {kernel}, load before {load_before:.2}; bytes on the wire of {network}"
    )
}
