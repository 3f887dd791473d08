//! The state machine of a process in Ben-Or's algorithm.
//!
//! Each process holds an estimate, 0 or 1, and works in rounds of two phases. First it reports its
//! estimate. Then it proposes the value that a majority reported, or "?" if it saw no majority.
//! With f + 1 proposals of a value it decides, and with at least one it adopts the value. With
//! none, it tosses a coin or falls back to 0.
//!
//! In each phase, a process waits for only n - f messages, because the other f senders may have
//! crashed. The order of arrival thus determines what it sees.
//!
//! Numbers in brackets refer to the rules in `docs/systems/vote.md`.

use crate::labels::{decided_stage, initial_stage, reached, round_label};
use crate::message::Msg;
use crate::spec::{self, SPEC, Settings};
use crate::{flaw, rules, stage};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::drawing::stage::{Observer, RingSource, Staging};
use quorumscope_engine::model::parameter::Args;
use quorumscope_engine::model::protocol::{
    AuthenticatedSender, Claim, DiskState, Input, LogSlot, Moment, NodeDetails, NodeSummary, Out,
    Protocol, Voters, counted,
};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::{skips, t, text};
use std::rc::Rc;

type NodeContext = quorumscope_engine::model::protocol::NodeContext<Rc<Settings>>;

/// The messages counted in one phase of one round. `senders` holds the senders of 0, of 1 and of
/// "?", in that order.
#[derive(Clone, Debug, Default)]
pub(crate) struct Tally {
    pub(crate) round: u32,
    pub(crate) proposals: bool,
    pub(crate) senders: [Voters; 3],
}

impl Tally {
    pub(crate) fn total(&self) -> u32 {
        self.senders.iter().map(Voters::count).sum()
    }
}

/// A process that takes part in the vote.
#[derive(Clone, Debug)]
pub(crate) struct Voter {
    pub(crate) context: NodeContext,
    /// The current round, counted from 1, or `u32::MAX` once the process has stopped.
    pub(crate) round: u32,
    /// Whether the process is in phase 2, and so waits for proposals.
    pub(crate) proposed: bool,
    pub(crate) estimate: bool,
    pub(crate) decided: Option<bool>,
    /// The number of further rounds that the process takes part in once it has decided.
    extra_rounds: u32,
    /// The tallies of the current phase and of later ones.
    pub(crate) tallies: Vec<Tally>,
    /// The last completed tallies of reports and of proposals. Used only for display.
    pub(crate) counted: [Tally; 2],
    /// The estimate with which the process began each round.
    pub(crate) estimates: Vec<bool>,
    /// The time at which the current round began, on the process's own clock.
    round_started_at: i64,
    /// Whether the process is waiting for the timer before it begins its next round [27].
    pausing: bool,
}

impl Protocol for Voter {
    type Msg = Msg;
    type Timer = ();
    type Settings = Rc<Settings>;
    const SPEC: &'static Spec = SPEC;
    const RINGS: Option<RingSource<Self>> = Some(stage::RINGS);
    const STAGING: Staging<Self> = stage::STAGING;
    const CONCLUSION: fn(&Observer<'_, Self>) -> Option<String> = stage::conclusion::conclusion;

    fn settings(args: &Args, membership: &Membership) -> Rc<Settings> {
        spec::settings(args, membership).into()
    }

    fn new(context: NodeContext) -> Self {
        Self {
            estimate: context.settings.initial_value(context.id()),
            context,
            round: 0,
            proposed: false,
            decided: None,
            extra_rounds: 1,
            tallies: Vec::new(),
            counted: Default::default(),
            estimates: Vec::new(),
            round_started_at: 0,
            pausing: false,
        }
    }

    fn step(&mut self, input: Input<'_, Self>, moment: &Moment, out: &mut Out<Self>) {
        match input {
            Input::Start if self.round == 0 => {
                out.claim(reached(initial_stage(self.estimate), 1, 1));
                self.start_round(moment, out);
            }
            // A restart loses the timer, so set it again.
            Input::Start if self.pausing => self.pause(out),
            Input::Timer(()) => {
                self.pausing = false;
                self.start_round(moment, out);
                self.advance(moment, out);
            }
            Input::Message { from, msg } => {
                self.receive(from, msg);
                self.advance(moment, out);
            }
            _ => {}
        }
    }

    /// All state is persistent. After losing its disk, a process no longer participates.
    fn rebooted(&self, kept: DiskState) -> Self {
        match kept {
            DiskState::Nothing => Self {
                round: u32::MAX,
                ..Self::new(self.context.clone())
            },
            _ => self.clone(),
        }
    }

    fn sketch(&self) -> NodeSummary {
        NodeSummary {
            phase: match (self.decided, self.estimate) {
                (Some(false), _) => text!("decided 0"),
                (Some(true), _) => text!("decided 1"),
                (None, false) => text!("for 0"),
                (None, true) => text!("for 1"),
            },
            round: if self.round == u32::MAX {
                0
            } else {
                self.round
            },
            done: u64::from(self.decided.is_some()),
            state: self.decided.map_or(0, |value| 1 + u64::from(value)),
            ..NodeSummary::default()
        }
    }

    fn details(&self) -> NodeDetails {
        let cell = |(round, estimate): (u64, &bool)| LogSlot {
            slot: round,
            name: Some(t!("round {round}", round)),
            stage: Some(initial_stage(*estimate)),
            value: Some(u8::from(*estimate).to_string()),
            ..LogSlot::default()
        };
        NodeDetails {
            summary: self.sketch(),
            log: (1..).zip(&self.estimates).map(cell).collect(),
            waiting: Vec::new(),
            facts: vec![counted(text!("rounds"), self.estimates.len() as u64)],
            ..NodeDetails::default()
        }
    }

    fn timer_name(_timer: ()) -> &'static str {
        text!("pause")
    }
}

impl Voter {
    /// Counts a message unless its phase is over. Only the first n - f - 1 from other processes
    /// count, since the rest might have crashed [18].
    fn receive(&mut self, from: AuthenticatedSender, msg: &Msg) {
        let is_late = (msg.round, msg.proposes) < (self.round, self.proposed);
        let phase = |proposes| 1 + u32::from(proposes);
        if is_late
            && !skips!(
                self.context,
                flaw::COUNTS_LATE,
                self.round < u32::MAX,
                [
                    from = from.sender(),
                    old_round = msg.round,
                    old_phase = phase(msg.proposes),
                    round = self.round,
                    phase = phase(self.proposed)
                ]
            )
        {
            return;
        }
        // Only a deliberate bug lets a late message get this far, and then counts it in the current
        // phase.
        let phase_key = if is_late {
            (self.round, self.proposed)
        } else {
            (msg.round, msg.proposes)
        };
        // Index 2 stands for "?".
        let value_index = msg.value.map_or(2, usize::from);
        let own_id = self.context.id();
        let n = u32::from(self.context.membership.total());
        let awaited_from_others = n - self.context.settings.f - 1;
        let tally = self.tally_mut(phase_key);
        let has_own = tally.senders.iter().any(|voters| voters.contains(own_id));
        if tally.total() - u32::from(has_own) < awaited_from_others {
            tally.senders[value_index].insert(from);
        }
    }

    /// Returns the tally for a round and phase, which is created if there is none yet.
    fn tally_mut(&mut self, phase_key: (u32, bool)) -> &mut Tally {
        let (round, proposals) = phase_key;
        let existing_index = self
            .tallies
            .iter()
            .position(|tally| (tally.round, tally.proposals) == (round, proposals));
        let index = existing_index.unwrap_or_else(|| {
            self.tallies.push(Tally {
                round,
                proposals,
                ..Tally::default()
            });
            self.tallies.len() - 1
        });
        &mut self.tallies[index]
    }

    /// Starts the next round and broadcasts REPORT.
    fn start_round(&mut self, moment: &Moment, out: &mut Out<Self>) {
        debug_assert!(
            self.estimates.len() == self.round as usize,
            "each round has one estimate"
        );
        debug_assert!(
            self.decided.is_none() || self.extra_rounds == 0,
            "a process runs only one more round after it decides"
        );
        self.round += 1;
        self.round_started_at = moment.local();
        self.proposed = false;
        self.estimates.push(self.estimate);
        out.claim(Claim::Entered {
            round: self.round,
            leader: None,
        });
        self.broadcast(Some(self.estimate), out);
    }

    /// Sends `value` to the others for the current phase, and counts it as this process's own
    /// message.
    fn broadcast(&mut self, value: Option<bool>, out: &mut Out<Self>) {
        let phase_key = (self.round, self.proposed);
        let value_index = value.map_or(2, usize::from);
        let sender = self.context.sender();
        self.tally_mut(phase_key).senders[value_index].insert(sender);
        out.multicast(Msg {
            round: phase_key.0,
            proposes: phase_key.1,
            value,
        });
    }

    /// Completes phases for as long as the current one has n - f messages. Messages that arrived
    /// early can complete several phases at once.
    fn advance(&mut self, moment: &Moment, out: &mut Out<Self>) {
        loop {
            let phase_key = (self.round, self.proposed);
            let n = u32::from(self.context.membership.total());
            let needed = n - self.context.settings.f;
            let tally = self.tally_mut(phase_key);
            if tally.total() < needed {
                return;
            }
            debug_assert!(
                tally.total() == needed,
                "a phase counts exactly n - f messages"
            );
            let counts = [0, 1].map(|value| tally.senders[value].count());
            self.counted[usize::from(phase_key.1)] = std::mem::take(tally);
            self.tallies
                .retain(|tally| (tally.round, tally.proposals) > phase_key);
            if !self.proposed {
                self.propose(counts, n, out);
            } else if !self.finish_round(counts, moment, out) {
                return;
            }
        }
    }

    /// Proposes the value that a majority of all processes reported, or "?".
    fn propose(&mut self, counts: [u32; 2], n: u32, out: &mut Out<Self>) {
        let enough = |count: u32| {
            if self.context.flawed(flaw::HALF_IS_ENOUGH) {
                2 * count >= n - 1
            } else {
                2 * count > n
            }
        };
        let values = [true, false].into_iter();
        let value = values
            .into_iter()
            .find(|value| enough(counts[usize::from(*value)]));
        self.proposed = true;
        self.broadcast(value, out);
    }

    /// Ends a round, given the `counts` of proposals for 0 and for 1. The process decides a value
    /// with f + 1 proposals, and adopts it with at least one.
    ///
    /// Returns whether the next round has started.
    fn finish_round(&mut self, counts: [u32; 2], moment: &Moment, out: &mut Out<Self>) -> bool {
        debug_assert!(
            counts.contains(&0)
                || self.context.flawed(flaw::HALF_IS_ENOUGH)
                || self.context.flawed(flaw::COUNTS_LATE),
            "at most one value is proposed in a round"
        );
        // At most one value has proposals. If neither has, `count` is 0.
        let value = counts[1] > 0;
        let count = counts[usize::from(value)];
        if count > self.context.settings.f && self.decided.is_none() {
            self.decided = Some(value);
            out.claim(reached(decided_stage(value), count, self.round));
        }
        let keeps_own = self.decided.is_none()
            && skips!(
                self.context,
                flaw::ADOPTS_NOTHING,
                count > 0 && value != self.estimate,
                [
                    count,
                    round = self.round,
                    value = u32::from(value),
                    own = u32::from(self.estimate)
                ]
            );
        self.estimate = match count {
            0 if self.context.settings.coin => {
                out.record_rule(rules::TOSS, round_label(self.round));
                moment.bits(0) & 1 == 1
            }
            0 => false,
            _ if keeps_own => self.estimate,
            _ => value,
        };
        if self.decided.is_some() {
            // A decided process keeps voting for `extra_rounds`, since others may need its votes to
            // decide.
            if self.extra_rounds == 0 {
                self.round = u32::MAX;
                return false;
            }
            self.extra_rounds -= 1;
        }
        if self.round_started_at == moment.local() {
            // With zero latency, endless rounds would keep simulated time from advancing.
            self.pause(out);
            return false;
        }
        self.start_round(moment, out);
        true
    }

    /// Sets a timer to begin the next round in a millisecond [27].
    fn pause(&mut self, out: &mut Out<Self>) {
        self.pausing = true;
        out.set_timer((), Span::from_ms(1));
    }
}
