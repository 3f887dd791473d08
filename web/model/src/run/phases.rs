//! Tracks the selected or current request (or round) through the protocol's phases.

use crate::run::focus::Focus;
use crate::run::present::Present;
use crate::run::request::focused_request;
use quorumscope_core::analysis::overview::{Occurs, Phase};
use quorumscope_core::engine::base::time::Time;
use quorumscope_core::engine::model::protocol::{About, Claim, Label};
use quorumscope_core::engine::trace::event_log::{EventLog, RequestRecord};
use quorumscope_core::engine::trace::{Event, EventKind, Recipients, event_index};
use quorumscope_core::systems;

/// How many events are read on each side of the current instant.
const SCAN_LIMIT: usize = 40_000;

/// Where a phase is, relative to the current instant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    /// It has not begun.
    Ahead,
    /// It is under way.
    Current,
    /// It is over.
    Done,
}

/// A phase of the request or round in focus.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PhaseState {
    /// The phase.
    pub phase: &'static Phase,
    /// How far it is.
    pub progress: Progress,
    /// When it began, or will begin if that is known.
    pub start: Option<Time>,
    /// The kinds of message that it lists but this run's variant does not use, as a bit mask.
    pub unused: u64,
}

/// The sending of a message that belongs to a phase.
struct Sending<'a> {
    event: &'a Event,
    /// The index of the phase.
    phase: usize,
    /// Whether it is a proposal that serves several slots.
    is_pipelined: bool,
    about: About,
    label: Label,
    to: &'a Recipients,
}

struct Reader<'a> {
    log: &'a EventLog,
    present: &'a Present,
    phases: &'static [Phase],
    /// The index of each message kind's phase.
    phase_of: Vec<Option<usize>>,
    /// The kind of proposal that several phases list, if the system has a pipelined variant.
    shared: Option<u8>,
    /// Whether the run is of that variant, as far as its events tell.
    is_pipelined: bool,
    /// The proposal of that kind which holds the request in focus, and its slot.
    head: Option<(&'a Event, u64)>,
    /// The events around the current instant, and those of them that have happened.
    events: &'a [Event],
    past: &'a [Event],
}

/// The phases of the normal case, and any other that has begun; empty if the system has none.
pub fn phases(log: &EventLog, present: &Present, focus: &Focus) -> Vec<PhaseState> {
    let phases = systems::overview(present.spec.name).phases;
    if phases.is_empty() {
        return Vec::new();
    }
    let now = event_index(&log.events, present.events);
    let first = now.saturating_sub(SCAN_LIMIT);
    let kinds = present.kinds.iter();
    let listings = |name| phases.iter().filter(|it| it.kinds.contains(name)).count();
    let shared = kinds.clone().position(|kind| listings(&kind.name) > 1);
    let mut reader = Reader {
        log,
        present,
        phases,
        shared: shared.map(|kind| kind as u8),
        is_pipelined: true,
        head: None,
        phase_of: kinds
            .map(|kind| phases.iter().position(|it| it.kinds.contains(&kind.name)))
            .collect(),
        events: &log.events[first..log.events.len().min(now + SCAN_LIMIT)],
        past: &log.events[first..now],
    };
    if shared.is_some() {
        let mut sent = reader.events.iter().filter_map(|it| reader.sending(it));
        let first = reader
            .shared
            .and_then(|it| reader.phase_of[usize::from(it)]);
        reader.is_pipelined = !sent.any(|it| Some(it.phase) == first);
    }
    let mut states = match present.spec.workload.is_empty() {
        true => reader.of_round(focus),
        false => reader.of_request(focus),
    };
    states.retain(|it| it.phase.occurs == Occurs::Always || it.progress != Progress::Ahead);
    states
}

impl<'a> Reader<'a> {
    fn sending(&self, event: &'a Event) -> Option<Sending<'a>> {
        let EventKind::Sent {
            kind, label, to, ..
        } = &event.what
        else {
            return None;
        };
        let (is_pipelined, kind) = (self.shared == Some(*kind), usize::from(*kind));
        Some(Sending {
            event,
            phase: match is_pipelined {
                true => self.pipelined_phase(event, kind, label.sequence)?,
                false => self.phase_of[kind]?,
            },
            is_pipelined,
            about: self.present.kinds[kind].about,
            label: *label,
            to,
        })
    }

    /// In a pipeline, each proposal after the request's own begins its next phase. The one that is
    /// sent when the request is decided begins the last.
    fn pipelined_phase(&self, event: &Event, kind: usize, sequence: u64) -> Option<usize> {
        let (_, slot) = self.head.filter(|(head, _)| head.id <= event.id)?;
        let name = self.present.kinds[kind].name;
        let last = self
            .phases
            .iter()
            .rposition(|it| it.kinds.contains(&name))?;
        let later = sequence.checked_sub(slot)? as usize;
        match self.log.decided.get(&slot) {
            Some(decided) if decided.at < event.at => None,
            Some(decided) if decided.at == event.at => Some(last),
            _ => Some((self.phase_of[kind]? + later).min(last - 1)),
        }
    }

    /// The latest pipelined proposal of a request, or else the first to come, with its slot.
    fn head(&self, request: &RequestRecord) -> Option<(&'a Event, u64)> {
        let shared = self.shared?;
        let proposes = |event: &'a Event| match event.what {
            EventKind::Sent { kind, label, .. } if kind == shared => {
                let ops = self.log.value(label.digest)?;
                ops.contains(&request.op).then_some((event, label.sequence))
            }
            _ => None,
        };
        let past = self.past.iter().rev().take_while(|it| it.at >= request.at);
        (past.chain(&self.events[self.past.len()..])).find_map(proposes)
    }

    /// The kinds in a phase of the pipeline that belong to the other variant, as a bit mask.
    fn unused(&self, phase: &Phase) -> u64 {
        let (spec, shared) = (self.present.spec, self.shared.map_or(0, |kind| 1 << kind));
        match spec.mask_of(phase.kinds) {
            all if all & shared == 0 => 0,
            all if self.is_pipelined => all & !shared,
            _ => shared,
        }
    }

    /// The phases of the messages that `belongs` accepts. A phase begins again in a later view.
    fn states(&self, belongs: &dyn Fn(&Sending<'_>) -> bool, is_over: bool) -> Vec<PhaseState> {
        let ahead = |phase| PhaseState {
            phase,
            progress: Progress::Ahead,
            start: None,
            unused: self.unused(phase),
        };
        let mut states: Vec<PhaseState> = self.phases.iter().map(ahead).collect();
        let (mut views, mut latest) = (vec![None; states.len()], None);
        let mut previous = None;
        for sent in self
            .events
            .iter()
            .filter_map(|it| self.sending(it))
            .filter(belongs)
        {
            // A leader replies in the step in which it announces its decision. That phase comes first.
            let step = (sent.event.at, sent.event.node);
            let is_early =
                previous == Some((step, sent.phase.wrapping_sub(1))) && self.shared.is_some();
            if sent.about == About::Request && is_early && self.present.servers() > 1 {
                continue;
            }
            previous = Some((step, sent.phase));
            let state = &mut states[sent.phase];
            if sent.event.id >= self.present.events {
                state.start.get_or_insert(sent.event.at);
            } else if views[sent.phase] < Some(sent.label.view) {
                views[sent.phase] = Some(sent.label.view);
                (state.start, state.progress) = (Some(sent.event.at), Progress::Done);
                latest = Some(sent.phase);
            }
        }
        if let Some(latest) = latest.filter(|_| !is_over) {
            states[latest].progress = Progress::Current;
        }
        states
    }

    /// The phase states for the round and slot of the selected message, or else for the round and
    /// slot that began last.
    fn of_round(&self, focus: &Focus) -> Vec<PhaseState> {
        /// Late messages of this many earlier rounds are recognized as such.
        const RECENT: usize = 64;
        let key = |label: Label| (label.view, label.sequence);
        let mut begun = Vec::new();
        for sent in self.past.iter().filter_map(|it| self.sending(it)) {
            if !begun[begun.len().saturating_sub(RECENT)..].contains(&key(sent.label)) {
                begun.push(key(sent.label));
            }
        }
        let first = || {
            Some(key(self
                .events
                .iter()
                .find_map(|it| self.sending(it))?
                .label))
        };
        let selected = focus.transit.map(|it| key(it.label));
        let (round, slot) = selected.or(begun.pop()).or_else(first).unwrap_or_default();
        // Slot 0 stands for all slots.
        let belongs = |sent: &Sending<'_>| {
            sent.label.view == round && (slot == 0 || [0, slot].contains(&sent.label.sequence))
        };
        self.states(&belongs, self.present.ended)
    }

    fn of_request(&mut self, focus: &Focus) -> Vec<PhaseState> {
        let request = self.request(focus);
        self.head = request.and_then(|it| self.head(&it));
        let mut states = match request {
            Some(request) => {
                self.states(&|sent| self.carries(sent, &request), self.is_over(&request))
            }
            None => self.states(&|_| false, true),
        };
        let Some((phase, start, end)) = self.leader_change() else {
            return states;
        };
        let submitted = request.map(|it| it.at).filter(|at| *at <= self.present.now);
        if end.is_none() {
            for state in states
                .iter_mut()
                .filter(|it| it.progress == Progress::Current)
            {
                state.progress = Progress::Done;
            }
            states[phase].progress = Progress::Current;
        } else if end >= submitted {
            states[phase].progress = Progress::Done;
        }
        states[phase].start = Some(start);
        states
    }

    fn is_over(&self, request: &RequestRecord) -> bool {
        let end = request
            .answered
            .map(|it| it.0)
            .or(request.failed.map(|it| it.0));
        end.is_some_and(|end| end <= self.present.now)
    }

    /// The selected request, or else the oldest open one, the latest, or the first to come.
    fn request(&self, focus: &Focus) -> Option<RequestRecord> {
        let (now, all) = (self.present.now, self.log.asked.iter().flatten());
        let open = all
            .clone()
            .filter(|it| focus.sequence.is_none() && it.at <= now && !self.is_over(it));
        let oldest = open
            .min_by_key(|it| (Some(it.op.client) != focus.node, it.at))
            .copied();
        oldest
            .or_else(|| focused_request(self.log, focus, now))
            .or_else(|| all.min_by_key(|it| it.at).copied())
    }

    /// Whether a message concerns `request`: directly, or through a log slot that is undecided or
    /// was decided with that request.
    fn carries(&self, sent: &Sending<'_>, request: &RequestRecord) -> bool {
        let (op, sequence) = (request.op, sent.label.sequence);
        match sent.about {
            _ if sent.event.at < request.at || sequence == 0 => false,
            _ if sent.is_pipelined => true,
            About::Request => {
                sequence == u64::from(op.number)
                    && (sent.event.node == op.client || *sent.to == Recipients::One(op.client))
            }
            About::Number => self.log.decided.get(&sequence).is_none_or(|value| {
                value
                    .ops
                    .iter()
                    .any(|it| (it.client, it.number) == (op.client, op.number))
            }),
            About::State | About::View => false,
        }
    }

    /// The phase index, start and end of the latest leader change. If no node moves to the new
    /// round, the change ends when a node next executes an operation.
    fn leader_change(&self) -> Option<(usize, Time, Option<Time>)> {
        let (mut change, mut round) = (None, 0);
        for event in self.past {
            let ends = match event.what {
                EventKind::Claimed(Claim::Entered { round: entered, .. }) => entered >= round,
                EventKind::Claimed(Claim::Applied { .. }) => true,
                _ => false,
            };
            if let Some(sent) = self.sending(event)
                && self.phases[sent.phase].occurs == Occurs::LeaderChange
                && sent.label.view > round
            {
                (change, round) = (Some((sent.phase, event.at, None)), sent.label.view);
            } else if let (true, Some((_, _, end @ None))) = (ends, &mut change) {
                *end = Some(event.at);
            }
        }
        change
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::run::session::Session;
    use quorumscope_core::engine::base::time::Span;
    use quorumscope_core::engine::scenario::Scenario;

    /// The titles of the successive current phases, with `-` while there is none.
    fn active_phases(document: &str, until_ms: u64) -> String {
        let mut session = Session::open(&Scenario::parse(document).unwrap());
        session.precompute(&mut || true);
        let mut titles = Vec::new();
        for ms in (1..until_ms).step_by(4) {
            session.advance(Time(ms * 1000), &mut || true);
            let present = session.present(Span::ZERO);
            let states = session
                .reader()
                .event_log(|log| phases(log, &present, &Focus::default()));
            let current = states.iter().find(|it| it.progress == Progress::Current);
            titles.push(current.map_or("-", |it| quorumscope_core::t(it.phase.title)));
        }
        titles.dedup();
        titles.join(", ")
    }

    const LATENCY: &str = r#""latency": { "model": "constant", "ms": 10 }"#;

    #[test]
    fn each_request_passes_the_phases_in_order() {
        let one = "Request, Pre-prepare, Prepare, Commit, Reply, -";
        assert_eq!(
            active_phases(&format!("{{ {LATENCY} }}"), 600),
            [one; 2].join(", ")
        );
    }

    #[test]
    fn in_a_pipeline_later_proposals_are_the_phases_of_a_request() {
        let one = "Request, Prepare, Pre-commit, Commit, Decide, Reply, -";
        for settings in [r#""views_per_leader": 2"#, r#""variant": "basic""#] {
            let document =
                format!(r#"{{ "protocol": "hotstuff", {LATENCY}, "settings": {{ {settings} }} }}"#);
            assert_eq!(active_phases(&document, 700), [one; 2].join(", "));
        }
    }

    #[test]
    fn a_view_change_interrupts_the_request() {
        let document = format!(r#"{{ {LATENCY}, "script": [{{ "do": "crash", "node": 0 }}] }}"#);
        assert_eq!(
            active_phases(&document, 1700),
            "Request, View change, Pre-prepare, Prepare, Commit, Reply, -"
        );
    }

    #[test]
    fn election_is_highlighted_without_a_request_and_heartbeats_are_not() {
        let document = format!(
            r#"{{ "protocol": "raft", {LATENCY}, "workload": {{ "requests": 0 }}, "script": [{{ "at_ms": 1000, "do": "request" }}], "settings": {{ "timeouts_ms": [200, 500, 500, 500, 500] }} }}"#
        );
        assert_eq!(
            active_phases(&document, 1500),
            "-, Election, -, Request, Replicate, Acknowledge, Reply, -"
        );
    }

    #[test]
    fn systems_without_clients_follow_a_round() {
        let paxos = format!(r#"{{ "protocol": "paxos", {LATENCY} }}"#);
        assert_eq!(
            active_phases(&paxos, 48),
            "Prepare, Promise, Accept, Accepted, Learn"
        );
        let commit =
            format!(r#"{{ "protocol": "commit", {LATENCY}, "settings": {{ "phases": 3 }} }}"#);
        assert_eq!(
            active_phases(&commit, 58),
            "Prepare, Vote, Precommit, Decision, Acknowledge"
        );
    }
}
