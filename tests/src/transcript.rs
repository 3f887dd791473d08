//! A readable transcript of a pBFT run, with one line per significant event.
//!
//! `r0` is a replica and `c4` a client; `*` marks a node that is Byzantine at the end. The messages
//! that a rule sends follow it: `prepared v0 s1 c4#1 → commit to all`.

use quorumscope_engine::model::protocol::{Claim, Label, NodeId, value_name};
use quorumscope_engine::scenario::action_to_value;
use quorumscope_engine::trace::{Event, EventId, EventKind, Recipients, Transit};
use quorumscope_engine::world::World;
use std::collections::BTreeMap;
use std::fmt::Write;

/// Rules that get no transcript line, because the `Claim` emitted with them has more detail.
const COVERED_BY_CLAIMS: [&str; 3] = ["executed", "accept-reply", "transferred"];

/// Rules and message kinds whose digest identifies a value; other digests identify states.
const ABOUT_VALUES: [&str; 8] = [
    "propose",
    "pre-prepared",
    "conflict",
    "prepared",
    "committed",
    "pre-prepare",
    "prepare",
    "commit",
];

/// Returns the transcript of a recorded run.
#[must_use]
pub fn transcript(world: &dyn World) -> String {
    let mut transcriber = Transcriber {
        world,
        values: values(world),
        requests: BTreeMap::new(),
        lines: Vec::new(),
        line_of: BTreeMap::new(),
    };
    for event in &world.event_log().events {
        transcriber.add_event(event);
    }
    let mut transcript = String::new();
    for line in &transcriber.lines {
        let _ = writeln!(transcript, "{}", line.trim_end());
    }
    transcript + &final_state(world)
}

/// Returns the names of the executed values, by digest.
fn values(world: &dyn World) -> BTreeMap<u64, String> {
    let all = world.event_log().executed.iter().flatten();
    all.map(|entry| (entry.digest, value_name(&entry.ops)))
        .collect()
}

/// Describes the final state of each replica, and the violated properties.
fn final_state(world: &dyn World) -> String {
    let mut lines = String::from("\n");
    for node in (0..world.scenario().servers()).map(NodeId) {
        let executed = world.executed(node);
        let entries = executed
            .iter()
            .map(|entry| format!("{}:{}", entry.sequence, value_name(&entry.ops)));
        let entries: Vec<String> = entries.collect();
        let summary = world.summary(node);
        let _ = writeln!(
            lines,
            "r{node} in view {}, stable at {}, executed {}",
            summary.round,
            world
                .details(node)
                .fact("stable checkpoint")
                .unwrap_or("nothing"),
            if entries.is_empty() {
                "nothing".to_owned()
            } else {
                entries.join(" ")
            },
        );
    }
    for property in world
        .properties()
        .iter()
        .filter(|property| !property.holds())
    {
        let _ = writeln!(
            lines,
            "broken: {}: {}",
            property.promise.name, property.witnesses[0].says
        );
    }
    lines
}

struct Transcriber<'a> {
    world: &'a dyn World,
    values: BTreeMap<u64, String>,
    /// The name of each request, by digest.
    requests: BTreeMap<u64, String>,
    lines: Vec<String>,
    /// The line of each event, to which the messages that it caused are appended.
    line_of: BTreeMap<EventId, usize>,
}

impl Transcriber<'_> {
    fn add_event(&mut self, event: &Event) {
        match &event.kind {
            EventKind::Sent {
                kind, to, label, ..
            } => self.sent(event, *kind, to, *label),
            EventKind::Dropped(transit, reason) => self.lost(event, transit, reason.name()),
            EventKind::RuleApplied(rule, _) if COVERED_BY_CLAIMS.contains(&rule.name) => {
                self.line_of.insert(event.id, self.lines.len());
            }
            EventKind::RuleApplied(rule, label) => {
                if rule.name == "ask" || rule.name == "read" {
                    let name = format!("c{}#{}", event.node, label.sequence);
                    self.requests.entry(label.digest).or_insert(name);
                }
                let text = format!("{} {}", rule.name, self.format_label(*label, rule.name));
                self.line(event, &text);
            }
            EventKind::Claimed(claim) => self.claimed(event, claim),
            EventKind::ActionStarted(index) => {
                let action = action_to_value(&self.world.scenario().script[*index as usize]);
                self.line(event, &format!("ORDER {action}"));
            }
            EventKind::ActionEnded(index) => self.line(event, &format!("END OF ORDER {index}")),
            EventKind::Requested { number } => {
                self.line(event, &format!("wants c{}#{number}", event.node));
            }
            EventKind::TimerFired { timer } => self.line(event, &format!("{timer} timer runs out")),
            EventKind::Violated { property, witness } => {
                let property = &self.world.properties()[usize::from(*property)];
                let witness = property.witnesses.get(*witness as usize);
                let says = witness.map_or("", |witness| witness.says.as_str());
                self.line(event, &format!("BROKEN {}: {says}", property.promise.name));
            }
            EventKind::WorkDone { piece } => self.line(event, &format!("is done with {piece}")),
            EventKind::Scripted => self.line(event, "acts by order"),
            EventKind::RandomCrash => self.line(event, "breaks"),
            EventKind::Repaired => self.line(event, "is repaired"),
            EventKind::Delivered(_)
            | EventKind::TimerSet { .. }
            | EventKind::TimerCancelled { .. }
            | EventKind::WorkBegun { .. } => {}
        }
    }

    fn claimed(&mut self, event: &Event, claim: &Claim) {
        let text = match claim {
            Claim::Applied { label, ops, .. } => {
                format!(
                    "executed v{} s{} {}",
                    label.view,
                    label.sequence,
                    value_name(ops)
                )
            }
            Claim::StateTransferred { label } => {
                format!("takes over the state of s{}", label.sequence)
            }
            Claim::RolledBack { to } => format!("has lost what came after s{to}"),
            Claim::Answered { op, .. } => format!("accepts the answer to {op}"),
            Claim::Entered { round, .. } => format!("is in view {round}"),
            Claim::Failed { op, degraded: true } => format!("takes a default for {op}"),
            Claim::Failed { op, .. } => format!("gives up on {op}"),
            Claim::Worked { op } => format!("has done the work of {op}"),
            Claim::Voted { round, candidate } => format!("votes for {candidate} in view {round}"),
            Claim::Truncated { label } => {
                format!("deletes what it had from s{} on", label.sequence)
            }
            Claim::Reached { .. }
            | Claim::RoundChangeRequested { .. }
            | Claim::SetClock { .. }
            | Claim::Suspects { .. } => return,
        };
        self.line(event, &text);
    }

    fn sent(&mut self, event: &Event, kind: u8, to: &Recipients, label: Label) {
        let kind = self.world.kinds()[usize::from(kind)].name;
        let to = match to {
            Recipients::One(node) => self.name(*node),
            Recipients::Role { .. } | Recipients::These(_) => "all".to_owned(),
        };
        match self.line_of.get(&event.cause) {
            Some(line) if *line < self.lines.len() => {
                let _ = write!(self.lines[*line], " → {kind} to {to}");
            }
            _ => self.line(
                event,
                &format!("sends {kind} {} to {to}", self.format_label(label, kind)),
            ),
        }
    }

    /// Adds a dropped message. Simultaneous drops of one multicast share a line that lists the
    /// recipients.
    fn lost(&mut self, event: &Event, transit: &Transit, reason: &str) {
        let kind = self.world.kinds()[usize::from(transit.kind)].name;
        let to = self.name(transit.to);
        let about = match kind {
            "reply" => format!("{to}#{}", transit.label.sequence),
            _ => self.format_label(transit.label, kind),
        };
        let at = at(event);
        let from = self.name(transit.from);
        let head = format!("{at} {from} LOST {kind} {about} ({reason}) for ");
        match self.lines.last_mut().filter(|last| last.starts_with(&head)) {
            Some(last) => {
                let _ = write!(last, ", {to}");
            }
            None => self.lines.push(head + &to),
        }
    }

    fn line(&mut self, event: &Event, text: &str) {
        self.line_of.insert(event.id, self.lines.len());
        let line = format!("{} {} {text}", at(event), self.name(event.node));
        self.lines.push(line.trim_end().to_owned());
    }

    fn name(&self, node: NodeId) -> String {
        let short = self.world.scenario().membership.short(node).to_lowercase();
        let mark = if self.world.node_status(node).honest {
            ""
        } else {
            "*"
        };
        format!("{short}{mark}")
    }

    /// Formats the parts of a label that apply to a rule or message kind: view, sequence number and
    /// value.
    fn format_label(&self, label: Label, rule_or_kind: &str) -> String {
        if let Some(request) = self.requests.get(&label.digest) {
            return request.clone();
        }
        if label.sequence == 0 {
            return format!("v{}", label.view);
        }
        let place = format!("v{} s{}", label.view, label.sequence);
        match self.values.get(&label.digest) {
            _ if !ABOUT_VALUES.contains(&rule_or_kind) => place,
            Some(value) => format!("{place} {value}"),
            None if label.digest == 0 => format!("{place} null"),
            None => format!("{place} #{:04x}", label.digest >> 48),
        }
    }
}

fn at(event: &Event) -> String {
    format!("{:>9.3}", event.at.ms())
}
