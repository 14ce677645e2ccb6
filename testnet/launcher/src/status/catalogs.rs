//! Compares the catalogs that several nodes have.

use std::collections::BTreeMap;
use std::fmt;

use comfy_table::Table;
use comfy_table::presets::NOTHING;
use serde::{Deserialize, Serialize};

use super::NodeStatus;

/// Maximum number of publishers in the table. Beyond it, those that differ come first.
const COLUMNS_MAX: usize = 10;
/// Number of characters of a slug that head a column.
const HEADING_CHARS: usize = 8;

#[derive(Clone, Copy, Debug, Deserialize, Eq, Ord, PartialEq, PartialOrd, Serialize)]
pub(super) struct Revision {
    epoch: u64,
    seq: u64,
}

/// The nodes, and the newest revision that any of them has of each catalog.
pub(crate) struct Catalogs<'a> {
    nodes: &'a [NodeStatus],
    newest: BTreeMap<&'a str, Revision>,
}

impl<'a> Catalogs<'a> {
    pub(crate) fn of(nodes: &'a [NodeStatus]) -> Self {
        let mut newest = BTreeMap::new();
        for (publisher, revision) in nodes.iter().flat_map(|node| node.catalogs.iter().flatten()) {
            let known = newest.entry(publisher.as_str()).or_insert(*revision);
            *known = *revision.max(known);
        }
        Self { nodes, newest }
    }

    /// Whether all nodes answer, and have the same revision of each member's catalog.
    pub(crate) fn agree(&self) -> bool {
        // Nobody accepts the catalog of a county that waits for its admission.
        let is_waiting = |slug: &str| {
            self.nodes
                .iter()
                .any(|node| node.slug == slug && node.admitted == Some(false))
        };
        self.nodes.iter().all(|node| node.catalogs.is_some())
            && self
                .newest
                .keys()
                .all(|publisher| is_waiting(publisher) || !self.differs(publisher))
    }

    fn differs(&self, publisher: &str) -> bool {
        let mut answers = self.nodes.iter().filter_map(|node| node.catalogs.as_ref());
        answers.any(|catalogs| catalogs.get(publisher) != self.newest.get(publisher))
    }

    fn cell(&self, node: &NodeStatus, publisher: &str) -> String {
        let Some(catalogs) = &node.catalogs else {
            return "?".to_owned();
        };
        match catalogs.get(publisher) {
            None => "MISSING".to_owned(),
            Some(held) if *held < self.newest[publisher] => format!("r{} OLD", held.seq),
            Some(held) => format!("r{}", held.seq),
        }
    }
}

impl fmt::Display for Catalogs<'_> {
    /// Writes a table with a row for each node and a column for each publisher.
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut publishers: Vec<&str> = self.newest.keys().copied().collect();
        // The columns have the order of the rows. Publishers without a row come last.
        publishers.sort_by_key(|slug| {
            let row = self.nodes.iter().position(|node| node.slug == *slug);
            row.unwrap_or(self.nodes.len())
        });
        if publishers.len() > COLUMNS_MAX {
            publishers.sort_by_cached_key(|publisher| !self.differs(publisher));
        }
        let (shown, others) = publishers.split_at(publishers.len().min(COLUMNS_MAX));

        let mut table = Table::new();
        let headings = shown
            .iter()
            .map(|slug| slug.chars().take(HEADING_CHARS).collect());
        table.load_style(NOTHING).set_header(
            ["has the catalog of".to_owned()]
                .into_iter()
                .chain(headings),
        );
        for node in self.nodes {
            let cells = shown.iter().map(|publisher| self.cell(node, publisher));
            table.add_row([node.slug.clone()].into_iter().chain(cells));
        }
        formatter.write_str(&table.trim_fmt())?;

        if !others.is_empty() {
            let differing = others
                .iter()
                .filter(|publisher| self.differs(publisher))
                .count();
            write!(
                formatter,
                "\n and {} more catalogs, of which {differing} differ",
                others.len()
            )?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn node(slug: &str, held: &[(&str, u64)]) -> NodeStatus {
        let held = held
            .iter()
            .map(|&(slug, seq)| (slug.to_owned(), Revision { epoch: 1, seq }));
        NodeStatus {
            slug: slug.to_owned(),
            catalogs: Some(held.collect()),
            ..NodeStatus::default()
        }
    }

    #[test]
    fn marks_older_and_missing_catalogs() {
        let nodes = [
            node("celle", &[("celle", 2), ("stade", 1)]),
            node("uelzen", &[("celle", 1)]),
        ];
        let catalogs = Catalogs::of(&nodes);
        assert!(!catalogs.agree() && Catalogs::of(&nodes[1..]).agree());

        let text = catalogs.to_string();
        let rows: Vec<Vec<&str>> = text
            .lines()
            .skip(1)
            .map(|line| line.split_whitespace().collect())
            .collect();
        assert_eq!(
            rows,
            [
                &["celle", "r2", "r1"][..],
                &["uelzen", "r1", "OLD", "MISSING"]
            ]
        );
    }

    #[test]
    fn silent_node_does_not_agree() {
        assert!(!Catalogs::of(&[node("celle", &[]), NodeStatus::default()]).agree());
    }

    #[test]
    fn catalog_of_an_applicant_need_not_spread() {
        let applicant = NodeStatus {
            admitted: Some(false),
            ..node("stade", &[("stade", 1)])
        };
        assert!(Catalogs::of(&[node("celle", &[]), applicant]).agree());
    }
}
