//! A complete run of admission. It follows the vouches in the order of time, starting from the
//! founders, and starts again if a member of the previous run is no longer one.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

use jiff::civil::Date;

use super::rule::Tally;
use super::run_input::{Candidate, RunInput};
use super::step::{QueuedStep, Rank, Time, What};
use super::{Admission, Holds, Reason, Register, Voucher};

/// What one run gave.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Outcome {
    /// Who is a member, and why.
    pub admission: Admission,
    /// What the store keeps for the next run.
    pub holds: Holds,
}

/// What a run makes of a publisher.
#[derive(Clone, Debug, Default)]
struct Candidacy {
    tally: Tally,
    vouchers: Vec<Voucher>,
    is_member: bool,
    conflict_with: Option<Rank>,
}

struct Run<'g> {
    input: &'g RunInput,
    /// Who has each AGS, by its number.
    holders: Vec<Option<Rank>>,
    candidacies: Vec<Candidacy>,
    /// For whom further vouches change nothing.
    ready: Vec<bool>,
    heap: BinaryHeap<Reverse<QueuedStep>>,
}

impl Register {
    /// Says who belongs to the network on a day (UTC), given what was kept of the run before.
    #[must_use]
    pub fn admit(&self, today: Date, holds: &Holds) -> Outcome {
        let input = RunInput::new(self, today);
        let mut held = input.held(holds);
        let candidacies = loop {
            let candidacies = Run::new(&input, &held).finish();
            let fallen = |holder: &Option<Rank>| {
                holder.is_some_and(|rank| !candidacies[rank as usize].is_member)
            };
            if !held.iter().any(fallen) {
                break candidacies;
            }
            for holder in held.iter_mut().filter(|holder| fallen(holder)) {
                *holder = None;
            }
        };
        outcome(&input, candidacies, today, holds)
    }
}

impl<'g> Run<'g> {
    fn new(input: &'g RunInput, held: &[Option<Rank>]) -> Self {
        let candidacies = vec![Candidacy::default(); input.candidates.len()];
        let ready = vec![false; input.candidates.len()];
        let mut run = Self {
            input,
            holders: held.to_vec(),
            candidacies,
            ready,
            heap: BinaryHeap::new(),
        };
        for (rank, candidate) in input.ranked() {
            if candidate.is_founder || candidate.is_allowed {
                run.ready[rank as usize] = true;
                run.heap
                    .push(Reverse(QueuedStep::member(Time::BEGINNING, rank)));
            }
        }
        run
    }

    fn finish(mut self) -> Vec<Candidacy> {
        while let Some(Reverse(step)) = self.heap.pop() {
            let (time, who, what) = step.parts();
            match what {
                What::Edge { from, place } => self.count(time, who, from, place),
                What::Member => self.admit(time, who),
            }
        }
        self.candidacies
    }

    /// A vouch of a member is counted for whom it is for.
    fn count(&mut self, time: Time, who: Rank, from: Rank, place: u32) {
        let input = self.input;
        let (candidate, author) = (
            &input.candidates[who as usize],
            &input.candidates[from as usize],
        );
        let since = self.candidacies[from as usize].since();
        let candidacy = &mut self.candidacies[who as usize];
        if self.ready[who as usize] || !candidacy.tally.count(candidate.claim, author.claim) {
            return;
        }
        let edge = input.edges[place as usize];
        let (issued, expires) = (edge.issued.day(), edge.expires.day());
        let counts_from = since.map_or(issued, |since| since.max(issued));
        candidacy.vouchers.push(Voucher {
            publisher: author.publisher,
            issued,
            counts_from,
            expires,
        });
        if candidacy
            .tally
            .suffices(candidate.claim.class(), input.quorum)
        {
            self.ready[who as usize] = true;
            self.heap.push(Reverse(QueuedStep::member(time, who)));
        }
    }

    /// A publisher for which the rule holds becomes a member, unless its AGS is another's.
    fn admit(&mut self, time: Time, who: Rank) {
        let input = self.input;
        let candidate = &input.candidates[who as usize];
        if candidate.is_blocked {
            return;
        }
        if let Some(key) = candidate.key {
            let holder = *self.holders[key as usize].get_or_insert(who);
            if holder != who {
                self.candidacies[who as usize].conflict_with = Some(holder);
                return;
            }
        }
        self.candidacies[who as usize].is_member = true;
        for (place, edge) in input.vouches(who) {
            // For whoever is ready a further vouch changes nothing, now or later.
            if self.ready[edge.to as usize] {
                continue;
            }
            // One that counts from this moment on would come next, before any other member, and is
            // for another publisher than the rest of this author's: it needs no place in the order.
            if edge.issued <= time {
                self.count(time, edge.to, who, place);
            } else {
                self.heap.push(Reverse(QueuedStep::edge(
                    time.max(edge.issued),
                    edge.to,
                    who,
                    place,
                )));
            }
        }
    }
}

impl Candidacy {
    /// Returns since when it is a member by vouches.
    fn since(&self) -> Option<Date> {
        self.vouchers
            .last()
            .filter(|_| self.is_member)
            .map(|last| last.counts_from)
    }
}

fn outcome(input: &RunInput, candidacies: Vec<Candidacy>, today: Date, before: &Holds) -> Outcome {
    let mut rows = Vec::with_capacity(candidacies.len());
    let (mut members, mut lapsed) = (Vec::with_capacity(candidacies.len()), Vec::new());
    for (candidate, candidacy) in input.candidates.iter().zip(candidacies) {
        if !candidate.is_shown() {
            continue;
        }
        if candidacy.is_member {
            members.push((candidate.publisher, candidate.identity.ags()));
        }
        let reason = reason(input, candidate, candidacy, today, before);
        if let Reason::Lapsed { since, .. } = &reason {
            lapsed.push((candidate.publisher, *since));
        }
        rows.push((candidate.publisher, reason));
    }
    Outcome {
        admission: Admission::from_rows(rows, input.quorum),
        holds: Holds::of(members, lapsed),
    }
}

fn reason(
    input: &RunInput,
    candidate: &Candidate,
    candidacy: Candidacy,
    today: Date,
    before: &Holds,
) -> Reason {
    let since = candidacy.since();
    let Candidacy {
        tally,
        vouchers,
        is_member,
        conflict_with,
    } = candidacy;
    match since {
        _ if is_member && candidate.is_founder => return Reason::Founding,
        Some(since) if !candidate.is_allowed => return Reason::Vouched { since, vouchers },
        _ if is_member => return Reason::Allowed,
        _ if candidate.is_blocked => return Reason::Blocked,
        _ => {}
    }
    if let Some(with) = conflict_with {
        return Reason::Conflict {
            with: input.candidates[with as usize].publisher,
        };
    }
    let lacks = tally.lacks(candidate.claim.class(), input.quorum);
    let was_member = before.has(&candidate.publisher, candidate.identity.ags());
    match before
        .lapsed_since(&candidate.publisher)
        .or(was_member.then_some(today))
    {
        Some(since) => Reason::Lapsed {
            since,
            vouchers,
            lacks,
        },
        None => Reason::Pending { vouchers, lacks },
    }
}
