//! Sources take turns by voice, because peer IDs and municipalities cost an attacker nothing.

use std::collections::BTreeMap;

use kreisnetz_identity::Voice;

/// The peers that share one turn: a county's own nodes, those of its municipalities, those of a
/// partner, or all guests.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub(crate) struct Party {
    /// `None` for the guests.
    pub(crate) voice: Option<Voice>,
    pub(crate) is_municipal: bool,
}

impl Party {
    pub(crate) const GUESTS: Self = Self {
        voice: None,
        is_municipal: false,
    };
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

/// The numbers of the latest turns of a party and its voice, or 0. The lowest goes next.
#[derive(Clone, Copy, Debug, Default, Eq, Ord, PartialEq, PartialOrd)]
pub(crate) struct LastTurn {
    voice: u64,
    party: u64,
}

impl LastTurn {
    pub(crate) const fn is_first_try(self) -> bool {
        self.party == 0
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
        let own = self.turn(party).number;
        let sibling = self
            .turn(Party {
                is_municipal: !party.is_municipal,
                ..party
            })
            .number;
        LastTurn {
            voice: own.max(sibling),
            party: own,
        }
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
