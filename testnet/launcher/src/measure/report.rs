//! Formats measurement results as text and JSON.

use serde_json::{Value, json};

use super::memory::Memory;
use super::propagation::Propagation;
use super::traffic::Traffic;
use crate::state::Testnet;

/// Traffic of an idle network.
#[derive(Clone, Debug)]
pub(crate) struct Idle {
    /// Duration of the measurement.
    pub(crate) seconds: u64,
    pub(crate) traffic: Traffic,
}

/// Results of the `measure` command.
#[derive(Clone, Debug)]
pub(crate) struct Report {
    nodes: usize,
    up_ms: Option<u64>,
    converged_ms: Option<u64>,
    propagation: Propagation,
    memory: Memory,
    idle: Option<Idle>,
}

impl Report {
    pub(crate) fn new(
        testnet: &Testnet,
        propagation: &Propagation,
        memory: Memory,
        idle: Option<Idle>,
    ) -> Self {
        Self {
            nodes: testnet.nodes.len(),
            up_ms: testnet.up_ms,
            converged_ms: testnet.converged_ms,
            propagation: propagation.clone(),
            memory,
            idle,
        }
    }

    pub(crate) fn to_json(&self) -> Value {
        json!({"schema": "kreisnetz.measure/1", "data": {
            "nodes": self.nodes,
            "up_ms": self.up_ms,
            "converged_ms": self.converged_ms,
            "propagation": {
                "rounds": self.propagation.rounds,
                "head": self.propagation.head.to_json("ms"),
                "entry": self.propagation.entry.to_json("ms"),
                "everywhere": self.propagation.everywhere.to_json("ms"),
            },
            "memory": self.memory.0.to_json("kib"),
            "change": {
                "payload_bytes_per_node": self.payload_per_change(),
                "requests_per_node": self.requests_per_change(),
                "loopback_bytes_per_node": self.loopback_per_change(),
            },
            "idle": self.idle.as_ref().map(|idle| json!({
                "seconds": idle.seconds,
                "payload_bits_per_s_per_node": idle.payload_bits(),
                "loopback_bits_per_s_per_node": idle.loopback_bits(),
                "packets_per_minute_per_node": idle.packets_per_minute(),
            })),
        }})
    }

    /// Returns the human-readable output.
    pub(crate) fn lines(&self) -> Vec<String> {
        let seconds = |millis: Option<u64>| {
            millis.map_or_else(
                || "unknown".to_owned(),
                |millis| format!("{:.1} s", millis as f64 / 1e3),
            )
        };
        let spread = |spread: &super::samples::Samples| {
            let [p50, p99, max] = [spread.percentile(50), spread.percentile(99), spread.max()];
            format!("p50 {p50} ms, p99 {p99} ms, last {max} ms")
        };
        let memory = |percent: usize| self.memory.0.percentile(percent) as f64 / 1024.0;

        let mut lines = vec![
            format!(
                "Network      {} nodes, up after {}, all equal {} later",
                self.nodes,
                seconds(self.up_ms),
                seconds(self.converged_ms)
            ),
            format!(
                "Head         {}, over {} changes",
                spread(&self.propagation.head),
                self.propagation.rounds
            ),
            format!("Entry        {}", spread(&self.propagation.entry)),
            format!("Everywhere   {}", spread(&self.propagation.everywhere)),
            format!(
                "Memory       {:.1} MiB at the median, {:.1} MiB at most (RssAnon + RssShmem)",
                memory(50),
                memory(100)
            ),
            format!(
                "A change     {:.0} bytes of payload and {:.2} requests a node; {:.0} bytes with duplicates, keep-alives and headers",
                self.payload_per_change(),
                self.requests_per_change(),
                self.loopback_per_change()
            ),
        ];
        if let Some(idle) = &self.idle {
            lines.push(format!(
                "Idle         {:.0} bit/s of payload a node over {} s; {:.0} bit/s and {:.0} packets a minute with keep-alives and headers",
                idle.payload_bits(),
                idle.seconds,
                idle.loopback_bits(),
                idle.packets_per_minute()
            ));
        }
        lines
    }

    fn payload_per_change(&self) -> f64 {
        average(
            self.propagation.traffic.payload,
            self.nodes * self.propagation.rounds,
        )
    }

    fn loopback_per_change(&self) -> f64 {
        average(
            self.propagation.traffic.loopback,
            self.nodes * self.propagation.rounds,
        )
    }

    fn requests_per_change(&self) -> f64 {
        average(
            self.propagation.traffic.requests,
            self.nodes * self.propagation.rounds,
        )
    }
}

impl Idle {
    fn payload_bits(&self) -> f64 {
        self.rate(self.traffic.payload * 8)
    }

    fn loopback_bits(&self) -> f64 {
        self.rate(self.traffic.loopback * 8)
    }

    fn packets_per_minute(&self) -> f64 {
        self.rate(self.traffic.packets * 60)
    }

    fn rate(&self, sum: u64) -> f64 {
        sum as f64 / (self.seconds.max(1) * self.traffic.nodes.max(1)) as f64
    }
}

fn average(sum: u64, parts: usize) -> f64 {
    sum as f64 / parts.max(1) as f64
}
