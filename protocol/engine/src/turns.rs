//! Sources take turns by member, because peer IDs cost an attacker nothing.

use std::collections::BTreeMap;

use kreisnetz_identity::PublisherId;

/// The peers that share one turn: all guests, or the nodes of one member.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub(crate) enum Party {
    Guests,
    Member(PublisherId),
}

/// The order in which the parties were last asked. Only asking one changes it.
#[derive(Debug, Default)]
pub(crate) struct Turns {
    latest: BTreeMap<Party, Turn>,
    count: u64,
}

#[derive(Clone, Copy, Debug, Default)]
struct Turn {
    /// Counts from 1.
    number: u64,
    /// How often the party was asked since [`Turns::reset_tries`].
    tries: u32,
}

/// The number of a party's latest turn, or 0. The lowest goes next.
#[derive(Clone, Copy, Debug, Default, Eq, Ord, PartialEq, PartialOrd)]
pub(crate) struct LastTurn(u64);

impl LastTurn {
    pub(crate) const fn is_first_try(self) -> bool {
        self.0 == 0
    }
}

impl Turns {
    pub(crate) const fn new() -> Self {
        Self {
            latest: BTreeMap::new(),
            count: 0,
        }
    }

    pub(crate) fn take(&mut self, party: Party) {
        self.count += 1;
        let turn = self.latest.entry(party).or_default();
        turn.number = self.count;
        turn.tries = turn.tries.saturating_add(1);
    }

    pub(crate) fn last(&self, party: Party) -> LastTurn {
        LastTurn(self.turn(party).number)
    }

    pub(crate) fn tries(&self, party: Party) -> u32 {
        self.turn(party).tries
    }

    pub(crate) fn reset_tries(&mut self) {
        for turn in self.latest.values_mut() {
            turn.tries = 0;
        }
    }

    fn turn(&self, party: Party) -> Turn {
        self.latest.get(&party).copied().unwrap_or_default()
    }
}
