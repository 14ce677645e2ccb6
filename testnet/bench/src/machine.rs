//! Information about the machine running the benchmark.

use serde::Serialize;

/// Properties of the machine that affect the results.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct Machine {
    pub(crate) cpu: String,
    pub(crate) cores: usize,
    pub(crate) kernel: String,
    /// One-minute load average before the run. Above about 0.5, the machine was not idle.
    pub(crate) load_before: f64,
    /// Whether the run had its own network namespace. If not, the traffic figures include all other
    /// loopback traffic on the machine.
    pub(crate) own_network: bool,
}

impl Machine {
    pub(crate) fn look() -> Self {
        let read = |path: &str| std::fs::read_to_string(path).unwrap_or_default();
        let cpuinfo = read("/proc/cpuinfo");
        let model = cpuinfo
            .lines()
            .find_map(|line| line.strip_prefix("model name"))
            .unwrap_or_default();
        Self {
            cpu: model.trim_start_matches([' ', '\t', ':']).to_owned(),
            cores: std::thread::available_parallelism().map_or(1, usize::from),
            kernel: read("/proc/sys/kernel/osrelease").trim().to_owned(),
            load_before: read("/proc/loadavg")
                .split(' ')
                .next()
                .and_then(|load| load.parse().ok())
                .unwrap_or_default(),
            own_network: crate::namespace::is_inside(),
        }
    }
}
