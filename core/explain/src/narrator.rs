//! Describes the events of a run in sentences, at three levels of detail.
//!
//! A `Narrator` turns an event, or a group of similar events, into a `Line`. The sentences are
//! templates. A system's `Spec` supplies those that use the protocol's own terms, and the templates
//! in this file cover what all systems share, such as lost messages and timers.
//!
//! The submodules build on this: `story` groups the events of a whole log into lines, `brief` gives
//! the short captions of playback, and `caption` finds the lines to show while a run is paused.

mod about;
mod actions;
mod brief;
pub mod caption;
mod claims;
mod line;
mod participants;
pub mod story;

pub use brief::{LIE, Topic, Viewer};
pub use line::Line;

use participants::Participants;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::{About, Claim, Label, NodeId, Op, Rule};
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text::template::{Rendered, say};
use quorumscope_engine::trace::event_log::{EventLog, NoEffectActions};
use quorumscope_engine::trace::{DropReason, Event, EventId, EventKind, Recipients, Transit};
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};

/// The narration's level of detail.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Level {
    /// A summary.
    Summary,
    /// Also messages and protocol rules.
    Steps,
    /// Everything, with references to the paper's sections.
    Paper,
}

/// The visual style of a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    /// A message of this kind.
    Kind(u8),
    /// A protocol step.
    Step,
    /// Something was executed or answered.
    Good,
    /// Something was lost or went wrong.
    Lost,
    /// A timer.
    Timer,
    /// A script action.
    Action,
    /// A property was violated.
    Violation,
}

/// An event in the group that a line narrates.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Member {
    /// The event's id.
    pub id: EventId,
    /// The event's time.
    pub at: Time,
    /// The node at which the event occurred.
    pub node: NodeId,
}

/// Turns a run's events into sentences.
#[derive(Clone, Copy, Debug)]
pub struct Narrator<'a> {
    /// The scenario, which supplies the fault script and the protocol's terminology.
    pub scenario: &'a Scenario,
    /// The properties, with the witnesses of their violations.
    pub properties: &'a [quorumscope_engine::check::property::PropertyStatus],
    /// The event log, where sentences need to look up other events.
    pub event_log: Option<&'a EventLog>,
    /// Script actions that had no effect, by index.
    pub no_effect_actions: &'a NoEffectActions,
    /// The repeated events in order, each with its repetition count.
    pub repeats: &'a [(EventId, u32)],
}

/// A line's tone, text and reason.
type LineParts = (Tone, Rendered, Option<Rendered>);

/// Templates shared by all systems.
const RECEIVES: &str = text!("{Who} receives {message} from {from}[: {about}].");
const SENDS: &str = text!("{Who} sends {message} to {to}[: {about}].");
const SENDS_ALL: &str = text!("{Who} sends {message} to all {servers}[: {about}].");
const SENDS_BYZANTINE: &str =
    text!("{Who} (Byzantine) {who:sends|send} {message} to {to|all others}[: {about}].");
const REPEATS: &str =
    text!("{Who}[{?liar} (Byzantine)] repeats its {kind}[ ({about})]{again:.|, # times.}");
const FIRES_AGAIN: &str = text!("The {timer} timer of {who} expires {again:again.|# more times.}");
const LOSES: &str = text!("{Message} from {from} to {to} is lost.");
const DISCARDS: &str = text!("{Message} from {from} to {to} is corrupted and discarded.");
const OMITS: &str = text!("{Message} from {from} to {to} is never sent.");
const SETS: &str = text!("{Who} starts its {timer} timer: it expires at {until}.");
const STOPS: &str = text!("{Who} stops its {timer} timer.");
const FIRES: &str = text!("The {timer} {who:timer|timers} of {who} {who:expires|expire}.");
const BEGINS: &str = text!("{Who} starts processing: {piece}.");
const IS_DONE: &str = text!("{Who} finishes processing: {piece}.");
const HAPPENS: &str = text!("A local event occurs at {who}.");
const CRASHES: &str = text!("{Who} crashes at random.");
const IS_REPAIRED: &str = text!("{Who} is repaired.");
const CITES: &str = text!("{rule}, {source}[ ({about})]");
const VIOLATES: &str = text!("Property violated: {Promise}.");
const VIOLATION: &str = text!("Violation: {Violation}.");
const WITNESSES: &str = text!("{Witness}.");

impl<'a> Narrator<'a> {
    /// Creates a narrator for a recorded run. `repeats` lists the run's repeated events.
    pub fn of(world: &'a dyn World, repeats: &'a [(EventId, u32)]) -> Self {
        Self {
            scenario: world.scenario(),
            properties: world.properties(),
            event_log: Some(world.event_log()),
            no_effect_actions: &world.event_log().no_effect,
            repeats,
        }
    }

    /// Attaches an event log.
    #[must_use]
    pub const fn with_log<'b>(self, event_log: &'b EventLog) -> Narrator<'b>
    where
        Self: 'b,
    {
        Narrator {
            event_log: Some(event_log),
            ..self
        }
    }

    /// Returns the events of the attached log, or an empty slice if there is no log.
    #[must_use]
    pub fn events(&self) -> &'a [Event] {
        self.event_log.map_or(&[], |run| &run.events)
    }

    /// Describes one event, if this level includes it.
    #[must_use]
    pub fn narrate(&self, event: &Event, level: Level) -> Option<Line> {
        if !self.is_narrated(event, level) {
            return None;
        }
        self.line(&[event], level)
    }

    /// Describes similar events, given in order, in one line.
    fn line(&self, events: &[&Event], level: Level) -> Option<Line> {
        let first = events.first()?;
        let last = events.last()?;
        let participants = Participants::of(events);
        let repeats = match level {
            Level::Summary => self.repeat_count(last.id),
            _ => 0,
        };
        let (tone, sentence, why) = match repeats {
            0 => match self.summarize_bucket(events, &participants) {
                Some(parts) => parts,
                None => self.line_parts(first, level, &participants)?,
            },
            repeats => self.repeated(last, repeats)?,
        };
        // A repeated event is placed at its last occurrence.
        let first = if repeats > 0 { last } else { first };
        let mut args = sentence.values;
        let why = why.map(|mut why| {
            args.append(&mut why.values);
            self.operations().with_keys(why.text)
        });
        let member = |event: &&Event| Member {
            id: event.id,
            at: event.at,
            node: event.node,
        };
        Some(Line {
            id: first.id,
            at: first.at,
            last: (last.id, last.at),
            target: last.id,
            members: events.iter().map(member).collect(),
            nodes: participants.nodes,
            tone,
            text: self.operations().with_keys(sentence.text),
            why: why.filter(|why| !why.is_empty()),
            args,
            beat: None,
        })
    }

    /// Returns an event's repetition count, which is 0 for a first occurrence.
    pub fn repeat_count(&self, event: EventId) -> u32 {
        let found = self.repeats.binary_search_by_key(&event, |(id, _)| *id);
        let count = found.map_or(0, |index| self.repeats[index].1);
        // The empty blocks of two branches share a label, so an apparent first repeat may be the
        // other branch's block.
        let is_empty_block = |event: &Event| matches!(event.kind, EventKind::Sent { kind, label, .. } if label.digest == 0 && self.label_meaning(kind, label) == About::Number);
        let is_other_branch = count == 1
            && self
                .event_log
                .and_then(|log| log.event(event))
                .is_some_and(is_empty_block);
        if is_other_branch { 0 } else { count }
    }

    /// Describes a repeated event with its count.
    fn repeated(&self, event: &Event, repeats: u32) -> Option<LineParts> {
        let fields = self
            .fields()
            .node("who", event.node)
            .number("again", repeats);
        Some(match &event.kind {
            EventKind::Sent { kind, label, .. } => {
                let about = self.about(
                    self.label_meaning(*kind, *label),
                    *label,
                    &[event.node],
                    false,
                );
                let byzantine = self.is_byzantine_at(event).then_some("yes");
                let fields = fields
                    .maybe("liar", byzantine)
                    .maybe("about", non_empty(&about));
                let fields = fields.text("kind", self.kind(*kind)?.title);
                (
                    Tone::Kind(*kind),
                    merge_args(say(REPEATS, &fields), about),
                    None,
                )
            }
            EventKind::TimerFired { timer } => {
                let fields = fields.text("timer", self.word(timer));
                (Tone::Timer, say(FIRES_AGAIN, &fields), None)
            }
            _ => return None,
        })
    }

    /// Returns the tone, the sentence and the reason for an event that is not a repeat.
    fn line_parts(
        &self,
        event: &Event,
        level: Level,
        participants: &Participants,
    ) -> Option<LineParts> {
        let paper = level == Level::Paper;
        Some(match &event.kind {
            EventKind::Requested { number } => {
                let op = self
                    .operations()
                    .name(Op::plain(event.node, *number, false));
                let fields = self.who(participants).text("op", op);
                let sentence = say(self.scenario.spec.sentences.asked, &fields);
                (Tone::Step, sentence, None)
            }
            EventKind::Sent {
                kind, label, to, ..
            } => {
                let sentence = match level {
                    Level::Summary => self.explain_message(event, *kind, *label, participants),
                    _ => self.sent(event, *kind, *label, to, paper),
                };
                (Tone::Kind(*kind), sentence, None)
            }
            EventKind::Delivered(transit) => {
                (Tone::Kind(transit.kind), self.delivered(transit), None)
            }
            EventKind::Dropped(transit, reason) => {
                let text = drop_reason(*reason).into();
                let why = Rendered {
                    text,
                    ..Rendered::default()
                };
                let sentence = self.lost(transit, *reason, participants);
                (Tone::Lost, sentence, Some(why))
            }
            EventKind::TimerSet { timer, until } => {
                let fields = self.who(participants).text("timer", self.word(timer));
                let sentence = say(SETS, &fields.text("until", ms(*until)));
                (Tone::Timer, sentence, None)
            }
            EventKind::TimerCancelled { timer } => {
                let fields = self.who(participants).text("timer", self.word(timer));
                let sentence = say(STOPS, &fields);
                (Tone::Timer, sentence, None)
            }
            EventKind::TimerFired { timer } => {
                let fields = self.who(participants).text("timer", self.word(timer));
                let sentence = say(FIRES, &fields);
                (Tone::Timer, sentence, None)
            }
            EventKind::WorkBegun { .. }
            | EventKind::WorkDone { .. }
            | EventKind::Scripted
            | EventKind::RandomCrash
            | EventKind::Repaired => self.local_event(&event.kind, participants)?,
            EventKind::RuleApplied(rule, label) => self.rule(rule, *label, participants, level),
            EventKind::Claimed(claim) => {
                claims::describe(self, participants, claim, event.at, paper)
            }
            EventKind::ActionStarted(index) => {
                let why = self.no_effect_reason(*index);
                let why = why.map(|text| Rendered {
                    text,
                    ..Rendered::default()
                });
                (Tone::Action, self.narrate_action(*index, false)?, why)
            }
            EventKind::ActionEnded(index) => {
                (Tone::Action, self.narrate_action(*index, true)?, None)
            }
            EventKind::Violated { property, witness } => self.violation(*property, *witness)?,
        })
    }

    /// Narrates processing, local events, random crashes and repairs.
    fn local_event(&self, kind: &EventKind, participants: &Participants) -> Option<LineParts> {
        let fields = self.who(participants);
        Some(match kind {
            EventKind::WorkBegun { piece: work, .. } => (
                Tone::Step,
                say(BEGINS, &fields.text("piece", self.word(work))),
                None,
            ),
            EventKind::WorkDone { piece: work } => (
                Tone::Step,
                say(IS_DONE, &fields.text("piece", self.word(work))),
                None,
            ),
            EventKind::Scripted => (Tone::Step, say(HAPPENS, &fields), None),
            EventKind::RandomCrash => (Tone::Lost, say(CRASHES, &fields), None),
            EventKind::Repaired => (Tone::Good, say(IS_REPAIRED, &fields), None),
            _ => return None,
        })
    }

    /// Explains a sent message for beginners. A Byzantine sender's message is named but not
    /// explained.
    fn explain_message(
        &self,
        event: &Event,
        kind: u8,
        label: Label,
        participants: &Participants,
    ) -> Rendered {
        let about = self.label_meaning(kind, label);
        let fields = self.who(participants);
        if self.is_byzantine_at(event) {
            let about = self.about(about, label, &participants.to, false);
            let fields = self.message(fields, kind).maybe("about", non_empty(&about));
            return merge_args(say(SENDS_BYZANTINE, &fields), about);
        }
        let fields = self.labelled(fields, about, label, &[]);
        say(self.beginner_template(kind).unwrap_or_default(), &fields)
    }

    /// Describes the sending of a message, with its recipients. `paper` adds the digest.
    fn sent(
        &self,
        event: &Event,
        kind: u8,
        label: Label,
        to: &Recipients,
        paper: bool,
    ) -> Rendered {
        let fields = self.message(self.fields().node("who", event.node), kind);
        let (template, fields, endpoints) = match to {
            Recipients::One(to) => (SENDS, fields.node("to", *to), vec![event.node, *to]),
            Recipients::Role { role, copies: 1 } => {
                let all = self.scenario.membership.nodes_of((*role).into());
                // The single recipient is the first node of the role, or the second if the first is
                // the sender.
                let only = NodeId(all.start + u16::from(all.start == event.node.0));
                (SENDS, fields.node("to", only), vec![event.node])
            }
            Recipients::Role { role, .. } => {
                let role = self.scenario.membership.roles().get(usize::from(*role));
                let all = role.map_or(text!("nodes"), |role| role.nouns());
                (SENDS_ALL, fields.text("servers", all), vec![event.node])
            }
            Recipients::These(nodes) => (SENDS, fields.nodes("to", nodes), vec![event.node]),
        };
        let about = self.about(self.label_meaning(kind, label), label, &endpoints, paper);
        merge_args(
            say(template, &fields.maybe("about", non_empty(&about))),
            about,
        )
    }

    fn delivered(&self, transit: &Transit) -> Rendered {
        let ends = [transit.from, transit.to];
        let about = self.about(
            self.label_meaning(transit.kind, transit.label),
            transit.label,
            &ends,
            true,
        );
        let fields = self.fields().node("who", transit.to);
        let fields = self.message(fields.node("from", transit.from), transit.kind);
        merge_args(
            say(RECEIVES, &fields.maybe("about", non_empty(&about))),
            about,
        )
    }

    fn lost(&self, transit: &Transit, reason: DropReason, participants: &Participants) -> Rendered {
        let fields = self.fields().nodes("to", &participants.to);
        let fields = self.message(fields.node("from", transit.from), transit.kind);
        match reason {
            DropReason::Corruption => say(DISCARDS, &fields),
            DropReason::Silent | DropReason::Withheld => say(OMITS, &fields),
            _ => say(LOSES, &fields),
        }
    }

    /// Adds the `message` field, such as "a PREPARE".
    fn message<'b>(
        &self,
        fields: quorumscope_engine::text::template::Fields<'b>,
        kind: u8,
    ) -> quorumscope_engine::text::template::Fields<'b> {
        fields.text(
            "message",
            self.kind(kind).map_or(text!("a message"), |kind| kind.one),
        )
    }

    /// Describes the application of a rule. The reason gives the rule's subject and, at the `Paper`
    /// level, cites its source.
    fn rule(
        &self,
        rule: &Rule,
        label: Label,
        participants: &Participants,
        level: Level,
    ) -> LineParts {
        let fields = self.labelled(
            self.who(participants),
            rule.about,
            label,
            &participants.nodes,
        );
        let sentence = say(rule.description, &self.with_quorums(fields));
        let about = self.about(
            rule.about,
            label,
            &participants.nodes,
            level == Level::Paper,
        );
        let why = match level {
            Level::Summary => None,
            Level::Steps => Some(about),
            Level::Paper => {
                let fields = self.fields().text("rule", rule.name);
                let fields = fields.text("source", rule.source);
                Some(merge_args(
                    say(CITES, &fields.maybe("about", non_empty(&about))),
                    about,
                ))
            }
        };
        (Tone::Step, sentence, why)
    }

    /// Returns whether `level` narrates an event. Callers check this first, because most events are
    /// not narrated.
    #[must_use]
    pub fn is_narrated(&self, event: &Event, level: Level) -> bool {
        // A Byzantine node's progress reports are unreliable, so omit them from the summary level.
        let is_stage_claim = matches!(event.kind, EventKind::Claimed(Claim::Reached { .. }));
        let min_level = match &event.kind {
            _ if is_stage_claim && self.is_byzantine_at(event) => Level::Steps,
            EventKind::Sent { kind, .. } if self.beginner_template(*kind).is_some() => {
                Level::Summary
            }
            EventKind::RuleApplied(rule, _) if rule.narrated => Level::Summary,
            EventKind::TimerFired { timer } if self.scenario.spec.timeouts.contains(timer) => {
                Level::Summary
            }
            EventKind::Sent { .. }
            | EventKind::TimerFired { .. }
            | EventKind::RuleApplied(..)
            | EventKind::WorkBegun { .. }
            | EventKind::WorkDone { .. } => Level::Steps,
            EventKind::Delivered(_)
            | EventKind::TimerSet { .. }
            | EventKind::TimerCancelled { .. } => Level::Paper,
            EventKind::Dropped(_, reason) => drop_level(*reason),
            _ => Level::Summary,
        };
        level >= min_level
    }

    /// Describes a violation of a property, with the witness as the reason.
    fn violation(&self, property: u8, witness: u32) -> Option<LineParts> {
        let property = self.properties.get(usize::from(property))?;
        let witness = property.witnesses.get(witness as usize);
        let why = witness.map(|witness| {
            let fields = self
                .fields()
                .text("witness", self.operations().witness(witness));
            say(WITNESSES, &fields)
        });
        let title = self.scenario.spec.property_title(property.promise.name);
        // "Property violated: No stale reads" would read as its opposite.
        let names = registry::system(self.scenario.spec.name).violations();
        let declared_name = names
            .iter()
            .find(|(name, _)| *name == property.promise.name);
        let sentence = match declared_name {
            Some((_, name)) => say(VIOLATION, &self.fields().text("violation", *name)),
            None => say(VIOLATES, &self.fields().text("promise", title)),
        };
        Some((Tone::Violation, sentence, why))
    }
}

/// Returns the text of a sentence fragment, unless it is empty.
fn non_empty(part: &Rendered) -> Option<&str> {
    (!part.text.is_empty()).then_some(&part.text)
}

/// Adds the template arguments of `part` to a sentence.
fn merge_args(mut sentence: Rendered, mut part: Rendered) -> Rendered {
    sentence.values.append(&mut part.values);
    sentence
}

/// Returns the lowest level that narrates a loss. The summary omits routine drops by crashed,
/// silent or withholding nodes.
fn drop_level(reason: DropReason) -> Level {
    match reason {
        DropReason::Crashed | DropReason::Silent | DropReason::Withheld => Level::Steps,
        _ => Level::Summary,
    }
}

/// Returns a sentence that says why a message was lost.
#[must_use]
pub fn drop_reason(reason: DropReason) -> &'static str {
    match reason {
        DropReason::Crashed => t!("The recipient has crashed."),
        DropReason::Silent => t!("The sender is silenced, or has crashed before the message left."),
        DropReason::Partition => t!("A partition or link failure blocked it."),
        DropReason::RouterQueueOverflow => t!("The router's queue overflowed."),
        DropReason::Corruption => t!("It was corrupted in transit and failed its checksum."),
        DropReason::ReceiveBufferOverflow => t!("The receive buffer overflowed."),
        DropReason::Chosen => t!("An injected fault dropped it."),
        DropReason::Withheld => t!("The Byzantine sender withheld it."),
    }
}

/// Formats a digest as four hexadecimal digits, or as "null" for the null request.
#[must_use]
pub fn digest(digest: u64) -> String {
    if digest == 0 {
        return t!("null").into();
    }
    // Show the top 16 of the 64 bits.
    format!("{:04x}", digest >> 48)
}

/// Formats a time, rounded to a tenth of a millisecond.
#[must_use]
pub fn ms(Time(micros): Time) -> String {
    Time((micros + 50) / 100 * 100).to_string()
}
