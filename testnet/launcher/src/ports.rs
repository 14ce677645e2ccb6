//! Reserves loopback ports.
//!
//! Ports are chosen below the ephemeral range, which starts at 32,768 (see ip(7)). Otherwise an
//! outbound connection could take the port of a node that has not started yet.

use std::io;
use std::net::{Ipv4Addr, TcpListener};
use std::sync::atomic::{AtomicU16, Ordering};

/// First port of the range that the testnet uses. The tests in `testnet/e2e` use the ports above
/// this range.
const FIRST: u16 = 12_000;
const COUNT: u16 = 8_000;
/// Maximum number of ports to try per reservation.
const ATTEMPTS_MAX: usize = 2_000;

/// Number of ports this process has tried so far.
static TRIED: AtomicU16 = AtomicU16::new(0);

/// A port that stays bound until this value is dropped.
#[derive(Debug)]
pub struct ReservedPort {
    number: u16,
    _tcp: TcpListener,
}

impl ReservedPort {
    pub fn any() -> io::Result<Self> {
        let mut last = Self::try_next();
        for _ in 1..ATTEMPTS_MAX {
            if last.is_ok() {
                break;
            }
            last = Self::try_next();
        }
        last
    }

    /// Tries to reserve the next port in the range.
    fn try_next() -> io::Result<Self> {
        let start = std::process::id().wrapping_mul(401) % u32::from(COUNT);
        let offset = (start + u32::from(TRIED.fetch_add(1, Ordering::Relaxed))) % u32::from(COUNT);
        let number = FIRST + u16::try_from(offset).unwrap_or_default();
        let tcp = TcpListener::bind((Ipv4Addr::LOCALHOST, number))?;
        Ok(Self { number, _tcp: tcp })
    }

    pub fn number(&self) -> u16 {
        self.number
    }
}

pub(crate) fn is_free(port: u16) -> bool {
    TcpListener::bind((Ipv4Addr::LOCALHOST, port)).is_ok()
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    #[test]
    fn reserved_ports_are_distinct_and_bound() {
        let ports: Vec<ReservedPort> = (0..50).map(|_| ReservedPort::any().unwrap()).collect();
        assert_eq!(
            ports
                .iter()
                .map(ReservedPort::number)
                .collect::<BTreeSet<_>>()
                .len(),
            50
        );
        assert!(ports.iter().all(|port| !is_free(port.number())));
    }
}
