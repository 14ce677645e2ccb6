//! The clients whose proxy has cut a long response.
//!
//! A cut in a response of many pieces ends its session, whereas a single piece can be resumed. A proxy with a
//! limit on responses would otherwise end every session in which a file is fetched.

use std::collections::BTreeMap;
use std::net::IpAddr;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use crate::limits::CONNECTIONS_IN_MAX;

/// Single pieces are slower, and the cut may have been an accident.
const REMEMBERED: Duration = Duration::from_hours(1);

/// The time of each address's last cut.
#[derive(Debug, Default)]
pub(super) struct Cutters(Mutex<BTreeMap<IpAddr, Instant>>);

impl Cutters {
    pub(super) fn add(&self, client: IpAddr, now: Instant) {
        let mut cuts = self.lock();
        if cuts.len() >= CONNECTIONS_IN_MAX as usize
            && let Some((&oldest, _)) = cuts.iter().min_by_key(|(_, at)| **at)
        {
            cuts.remove(&oldest);
        }
        cuts.insert(client, now);
    }

    pub(super) fn contains(&self, client: IpAddr, now: Instant) -> bool {
        let cuts = self.lock();
        cuts.get(&client).is_some_and(|at| now - *at < REMEMBERED)
    }

    fn lock(&self) -> MutexGuard<'_, BTreeMap<IpAddr, Instant>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
