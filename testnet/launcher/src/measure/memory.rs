//! Resident memory of the node processes, excluding file-backed pages.

use std::fs;

use super::samples::Samples;
use crate::failure::Failure;
use crate::network::Network;

/// `RssAnon` + `RssShmem` of each node in KiB, from `/proc/<pid>/status` (proc(5)).
#[derive(Clone, Debug)]
pub(crate) struct Memory(pub(crate) Samples);

impl Memory {
    /// Reads the memory usage of every node.
    pub(crate) fn sample(network: &Network) -> Result<Self, Failure> {
        let sample = |member: &crate::state::Member| {
            let process = member
                .running()
                .ok_or_else(|| Failure::NotRunning(member.slug.clone()))?;
            let status =
                fs::read_to_string(format!("/proc/{}/status", process.pid())).unwrap_or_default();
            resident_kib(&status).ok_or_else(|| Failure::NotRunning(member.slug.clone()))
        };
        network
            .testnet
            .nodes
            .iter()
            .map(sample)
            .collect::<Result<Samples, Failure>>()
            .map(Self)
    }
}

/// Parses `RssAnon` + `RssShmem` from the contents of `/proc/<pid>/status`.
pub fn resident_kib(status: &str) -> Option<u64> {
    Some(field_kib(status, "RssAnon")? + field_kib(status, "RssShmem")?)
}

/// Parses the highest resident size so far. It includes mapped files, such as the program.
pub(crate) fn peak_kib(status: &str) -> Option<u64> {
    field_kib(status, "VmHWM")
}

fn field_kib(status: &str, name: &str) -> Option<u64> {
    let line = status.lines().find_map(|line| line.strip_prefix(name))?;
    let number = line.trim_start_matches(':').split_whitespace().next()?;
    number.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ignores_file_backed_pages() {
        let status = "Name:\tkreisnetz\nVmRSS:\t   41000 kB\nRssAnon:\t   15000 kB\nRssFile:\t   26000 kB\nRssShmem:\t      12 kB\n";
        assert_eq!(resident_kib(status), Some(15_012));
        assert_eq!(resident_kib("Name:\tgone\n"), None);
    }
}
