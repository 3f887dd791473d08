//! Writes the short captions that name each step during playback.
//!
//! Every event has a `Topic`, such as the kind of a message or the name of a rule. A system can
//! declare a caption (a `Brief`) for a topic. Without one, the caption is a shared template or the
//! first clause of the event's narration. Events of the same instant and topic share one caption.
//!
//! A system with phases gets one caption for each stretch of a phase instead, which also says what
//! traitors do to the votes. A `Viewer` limits what any caption may reveal.

use super::participants::Participants;
use super::story::NarratedLog;
use super::{Line, Narrator, Tone};
use crate::narrator::Level;
use crate::phases::Stretch;
use crate::votes::{Ballots, cast, stated};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::overview::{Brief, Speech};
use quorumscope_engine::fault::{self, Family, first_clause, names};
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::registry;
use quorumscope_engine::text::template::{Fields, Rendered, list, say};
use quorumscope_engine::trace::{Event, EventId, EventKind, event_index};
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};
use std::ops::Range;

/// Identifies what a caption is about, so that repeats of a step can be recognised. A topic
/// consists of a class, a name and a number.
pub type Topic = (&'static str, &'static str, u64);

/// Decides what a caption may reveal to the person who watches.
pub trait Viewer {
    /// Returns whether a caption may mention this event, once the event has happened.
    fn sees(&self, event: &Event) -> bool;
    /// Returns whether a caption may say who is Byzantine.
    fn knows_traitors(&self) -> bool;
    /// Returns whether a caption may depend on events that are yet to come.
    fn knows_future(&self) -> bool;
}

/// The class of a topic that is a kind of message.
const MESSAGE: &str = Brief::MESSAGE;
/// The topic of a traitor's message.
pub const LIE: Topic = (Brief::EVENT, "lie", 0);
/// A caption of more words than this counts even two nodes, instead of naming them.
const MAX_WORDS: usize = 12;
/// The votes that a phase confirms were sent at most this many message delays before it.
const VOTE_DELAYS: u64 = 4;
/// The maximum number of events that are read for one phase.
const SCAN_LIMIT: usize = 60_000;

impl Narrator<'_> {
    /// Returns what an event is about: its class and its name, as a `Brief` names them. Returns
    /// `None` for events that get no caption.
    pub fn topic(&self, event: &Event, viewer: &dyn Viewer) -> Option<Topic> {
        self.topic_with(event, viewer, &|| self.is_byzantine_at(event))
    }

    /// Like [`Self::topic`], for a caller that can tell more quickly whether the event's node is
    /// Byzantine.
    pub(crate) fn topic_with(
        &self,
        event: &Event,
        viewer: &dyn Viewer,
        is_byzantine: &dyn Fn() -> bool,
    ) -> Option<Topic> {
        let spec = self.scenario.spec;
        let action = |index: u32| Some(self.scenario.script.get(index as usize)?.fault.name);
        Some(match &event.kind {
            EventKind::Sent { .. } if viewer.knows_traitors() && is_byzantine() => LIE,
            EventKind::Sent { kind, .. } => (MESSAGE, self.kind(*kind)?.name, 0),
            EventKind::RuleApplied(rule, _) => (Brief::RULE, rule.name, 0),
            EventKind::TimerFired { timer } => ("timer:", timer, 0),
            EventKind::WorkBegun { piece, .. } => ("work:", piece, 0),
            EventKind::Dropped(_, reason) => ("lost:", reason.name(), 0),
            // A scripted request is told when its client sends it.
            EventKind::ActionStarted(index)
                if matches!(action(*index)?, names::REQUEST | names::READ | names::WRITE) =>
            {
                return None;
            }
            EventKind::ActionStarted(index) => {
                // The last action may be the user's, which is never a repeat.
                let is_last = *index as usize + 1 == self.scenario.script.len();
                (
                    Brief::ACTION,
                    action(*index)?,
                    if is_last { event.at.0 + 1 } else { 0 },
                )
            }
            EventKind::ActionEnded(index) => ("lifted:", action(*index)?, 0),
            EventKind::Violated { property, .. } => ("violation:", "", u64::from(*property)),
            EventKind::Claimed(Claim::Reached { .. }) if is_byzantine() => {
                return None;
            }
            EventKind::Claimed(Claim::Reached { stage, .. }) => {
                (Brief::STAGE, spec.stages.get(usize::from(*stage))?.name, 0)
            }
            EventKind::Claimed(claim) => (Brief::EVENT, claim_name(claim), 0),
            EventKind::Requested { .. } => (Brief::EVENT, "asked", 0),
            EventKind::Scripted => (Brief::EVENT, "happened", 0),
            EventKind::RandomCrash => (Brief::EVENT, "crashed", 0),
            EventKind::Repaired => (Brief::EVENT, "repaired", 0),
            _ => return None,
        })
    }

    /// Returns the captions that the system declares for a topic.
    fn briefs(&self, topic: Topic) -> impl Iterator<Item = &'static Brief> {
        let (class, name, _) = topic;
        let briefs = registry::system(self.scenario.spec.name).briefs().iter();
        briefs.filter(move |brief| (brief.class, brief.name) == (class, name))
    }

    /// Returns the topic's unconditional caption. An empty caption means that the topic is not to
    /// be told.
    fn declared(&self, topic: Topic) -> Option<&'static str> {
        let plain = self.briefs(topic).find(|brief| brief.condition.is_none());
        Some(plain?.caption)
    }

    /// Returns the topic's conditional caption whose condition `events` meet.
    fn special(&self, topic: Topic, events: &[&Event]) -> Option<&'static str> {
        let log = self.event_log?;
        let applies = |brief: &&Brief| brief.condition.is_some_and(|test| test(log, events));
        Some(self.briefs(topic).find(applies)?.caption)
    }

    /// Returns the declared caption of a topic. In a system with message phases, messages and rules
    /// have none, because the phases cover them.
    pub fn template(&self, topic: Topic) -> Option<&'static str> {
        let has_phases = registry::system(self.scenario.spec.name).has_message_phases();
        self.declared(topic)
            .filter(|_| !(has_phases && matches!(topic.0, MESSAGE | Brief::RULE)))
    }

    /// Returns the topic and the caption of an event. The caption also covers similar events of the
    /// same instant.
    pub fn brief(&self, id: EventId, viewer: &dyn Viewer) -> Option<(Topic, Line)> {
        let log = self.event_log?;
        // A caption ignores repeat counts, so narrate with a copy that has none.
        let mut narrator = *self;
        narrator.repeats = &[];
        let first = log.event(id)?;
        let topic = self.topic(first, viewer)?;
        let is_similar = |event: &Event| {
            event.at == first.at && self.topic(event, viewer) == Some(topic) && viewer.sees(event)
        };
        // Collect the similar events of this instant.
        let later = self.events()[event_index(self.events(), id)..].iter();
        let same_instant = later.take_while(|event| event.at == first.at);
        let mut events = Vec::from_iter(same_instant.filter(|event| is_similar(event)));
        let mut line = Line::summary((first.id, first.at), Tone::Step, String::new());
        let kind_of = |event: &Event| match event.kind {
            EventKind::Sent { kind, .. } => Some(kind),
            _ => None,
        };
        // A lie covers one traitor's messages of one kind, and sets its other kinds aside. Other
        // topics cover the events of their narrated line.
        let mut other_kinds = Vec::new();
        if topic == LIE {
            events.retain(|event| event.node == first.node);
            (events, other_kinds) = events
                .iter()
                .partition(|event| kind_of(event) == kind_of(first));
        } else if self.is_narrated(first, Level::Summary) {
            line = NarratedLog::new(narrator, Level::Summary, &is_similar)
                .after(id as usize, 1)
                .pop()?;
            events = Vec::from_iter(
                line.members
                    .iter()
                    .filter_map(|member| log.event(member.id)),
            );
        }
        // Build the template's fields. The values from the narrated line take precedence.
        let mut fields = self.fields_of(&events);
        for (name, value) in line.args.clone() {
            fields = fields.without(name).with(name, value);
        }
        if let Some(second) = other_kinds.first().and_then(|event| kind_of(event)) {
            other_kinds.retain(|event| kind_of(event) == Some(second));
            fields = fields
                .nodes("others", &Participants::of(&other_kinds).to)
                .text("second", self.kind(second)?.title);
        }
        // Choose the template: a conditional caption, the declared caption, or a shared one.
        let conditional = self.special(topic, &events);
        let template = match topic {
            (Brief::ACTION, names::CORRUPT, _) if viewer.knows_traitors() => {
                let traitors = Vec::from_iter(self.scenario.byzantine_by(first.at));
                fields = self.fields().nodes("who", &traitors);
                (!traitors.is_empty()).then_some(text!("{Who} {who:is a traitor|are traitors}."))
            }
            _ => conditional
                .or_else(|| self.template(topic))
                .filter(|caption| !caption.is_empty())
                .or(shared(topic)),
        };
        // Without a template, shorten the narration, except for a violation.
        let values = std::mem::take(&mut line.args);
        line.text = self.with_counts(match template {
            Some(template) => say(template, &fields),
            None if line.tone == Tone::Violation => Rendered {
                text: line.text,
                values,
            },
            None => Rendered {
                text: self
                    .action(first)
                    .unwrap_or_else(|| first_clause(&line.text)),
                values,
            },
        });
        // A conditional caption counts as a separate topic, because different words need their own
        // time to be read.
        let topic = conditional.map_or(topic, |says| (topic.0, says, 0));
        Some((topic, Line { why: None, ..line }))
    }

    /// Returns the short caption for the start or end of a fault, unless the caption would need a
    /// message from the event log.
    fn action(&self, event: &Event) -> Option<String> {
        let (index, is_over) = match event.kind {
            EventKind::ActionStarted(index) => (index, false),
            EventKind::ActionEnded(index) => (index, true),
            _ => return None,
        };
        let action = self.scenario.script.get(index as usize)?;
        let is_plain = action.fault.family != Family::Control && !action.fault.targets_message();
        is_plain.then(|| fault::brief(action, self.scenario, is_over, None))
    }

    /// Returns the text of a sentence, with each long list of nodes replaced by a count.
    fn with_counts(&self, sentence: Rendered) -> String {
        let is_long = sentence.text.split(' ').count() > MAX_WORDS;
        // The number is the most nodes that a list may name.
        let text = sentence.counting(&self.scenario.membership, if is_long { 1 } else { 2 });
        self.operations().with_keys(text)
    }

    /// Returns the template fields for a group of similar events: their nodes, and the subject of
    /// the first event.
    fn fields_of(&self, events: &[&Event]) -> Fields<'_> {
        let participants = Participants::of(events);
        let ends: Vec<NodeId> = [&participants.nodes[..], &participants.to].concat();
        let fields = self.who(&participants);
        match events.first().map(|event| &event.kind) {
            Some(&EventKind::Sent { kind, label, .. }) => {
                let fields = self
                    .message(fields, kind)
                    .maybe("kind", self.kind(kind).map(|kind| kind.title));
                self.labelled(fields, self.label_meaning(kind, label), label, &ends)
            }
            Some(&EventKind::RuleApplied(rule, label)) => {
                self.labelled(fields, rule.about, label, &ends)
            }
            _ => fields,
        }
    }

    /// Returns the topic and the caption of a stretch of a phase: what its messages do, or what the
    /// traitors do to them.
    ///
    /// The caption is based on the whole stretch, so that it does not change while it is being
    /// read.
    pub fn phase_caption(
        &self,
        world: &dyn World,
        stretch: &Stretch,
        viewer: &dyn Viewer,
    ) -> (Topic, String) {
        let spec = self.scenario.spec;
        let phase_kinds = stretch.brief.kinds(spec);
        // Collect the messages of this phase and slot, as far as the viewer may know them.
        let is_known = |event: &&Event| viewer.knows_future() || event.id < world.events();
        let (earlier, later) = self
            .events()
            .split_at(event_index(self.events(), stretch.event));
        let earlier = earlier.iter().rev().take(SCAN_LIMIT);
        let later = later.iter().take(SCAN_LIMIT).take_while(is_known);
        let during = later.clone().take_while(|event| event.at < stretch.to);
        let sent = Vec::from_iter(during.filter(|event| stretch.shares_slot(event, phase_kinds)));
        // The caption describes the messages of correct nodes, or those of traitors if there are no
        // others.
        let (lies, correct): (Vec<&Event>, Vec<_>) =
            sent.iter().partition(|event| self.is_byzantine_at(event));
        let speakers = if correct.is_empty() { &sent } else { &correct };
        let mut ballots = stated(world, speakers.iter().copied());
        let mut traitors = Participants::of(&lies).nodes;
        let nearby_events = earlier.chain(later);
        let proposal_kinds = self.kinds_of(Speech::Proposal);
        let proposals = nearby_events
            .clone()
            .filter(|event| stretch.shares_slot(event, proposal_kinds));
        let is_attack =
            viewer.knows_traitors() && self.scenario.byzantine_by(stretch.from).next().is_some();
        let has_false_votes = || stated(world, sent.iter().copied()).len() > 1;
        // Choose the template by the phase's role and the number of distinct values in its
        // messages.
        let template = match (stretch.brief.speech, ballots.len()) {
            (Speech::Other, _) => self.rule_behind(&sent).unwrap_or(stretch.brief.caption),
            (Speech::Vote | Speech::Confirmation, 0) => text!("the votes are for nil."),
            // Without a proposal that all have seen, correct nodes disagree by themselves.
            (Speech::Vote, 2..) if !is_attack => text!("the votes split between several values."),
            (Speech::Confirmation, _) if !is_attack && self.has_split(world, stretch) => {
                text!("the votes have split, and {who} {who:confirms|confirm} {first}.")
            }
            _ if !is_attack => stretch.brief.caption,
            (Speech::Proposal, 2..) if correct.is_empty() => {
                text!("the traitor offers {first} to some, {second} to others.")
            }
            (Speech::Vote | Speech::Confirmation, _) if correct.is_empty() => {
                text!("only {traitors:a traitor votes|traitors vote}.")
            }
            (Speech::Confirmation, 2..) => {
                text!("both {first} and {second} have a quorum of {quorum}.")
            }
            (Speech::Confirmation, _) if stated(world, proposals.clone()).len() > 1 => {
                text!("only {first} has a quorum of {quorum:# vote|# votes}.")
            }
            (Speech::Vote, 2..) => {
                if let Some((_, voting)) = stretch.voting(spec) {
                    ballots = cast(world, voting, voting.slot(stretch.label), nearby_events);
                }
                // With exactly two values, the traitors to name are the nodes that voted for both.
                if let [first, second] = &ballots[..] {
                    traitors.clone_from(&first.voters);
                    traitors.retain(|voter| second.voters.contains(voter));
                }
                match (ballots.len(), traitors.len()) {
                    (2, 1..) => text!(
                        "{traitors:the traitor votes|# traitors vote} for both: {some} for {first}, {rest} for {second}."
                    ),
                    _ => text!("the votes split between several values."),
                }
            }
            (Speech::Vote, _) if has_false_votes() => {
                text!("{traitors:a traitor votes|traitors vote} for another value than {first}.")
            }
            (Speech::Confirmation, _) if has_false_votes() => {
                text!("only {first} has a quorum; false votes do not count.")
            }
            _ => stretch.brief.caption,
        };
        let fields = self.fields_of(speakers).without("value");
        let fields = fields.maybe("value", self.values(speakers));
        let fields = with_values(self.with_quorums(fields), &ballots).nodes("traitors", &traitors);
        let text = self.with_counts(say(template, &fields));
        ((spec.name, template, 0), self.in_phase(stretch, &text))
    }

    /// Returns the sentence that says why a phase is needed, or `None` if `topic` is not the
    /// phase's usual course.
    pub fn phase_reason(&self, stretch: &Stretch, topic: Topic) -> Option<&'static str> {
        let brief = stretch.brief;
        let is_usual = topic == (self.scenario.spec.name, brief.caption, 0);
        (is_usual && !brief.reason.is_empty()).then(|| t(brief.reason))
    }

    /// Returns whether the votes that a phase confirms were for several values.
    fn has_split(&self, world: &dyn World, stretch: &Stretch) -> bool {
        let span = self.scenario.latency.sampled_mean().times(VOTE_DELAYS);
        let kinds = self.kinds_of(Speech::Vote);
        let earlier = &self.events()[..event_index(self.events(), stretch.event)];
        let earlier = earlier.iter().rev().take(SCAN_LIMIT);
        let recent = earlier.take_while(|event| event.at + span >= stretch.from);
        let votes = recent.filter(|event| stretch.shares_slot(event, kinds));
        stated(world, votes).len() > 1
    }

    /// Returns the kinds of message with the given role in the protocol, as a bit mask.
    fn kinds_of(&self, speech: Speech) -> u64 {
        let spec = self.scenario.spec;
        let briefs = registry::system(spec.name).briefs().iter();
        briefs
            .filter(|brief| brief.speech == speech)
            .fold(0, |mask, brief| mask | spec.mask_of(&[brief.name]))
    }

    /// Returns the declared caption of the rule that made one node send all the messages in `sent`.
    fn rule_behind(&self, sent: &[&Event]) -> Option<&'static str> {
        let first = sent
            .first()
            .filter(|first| sent.iter().all(|event| event.node == first.node))?;
        let earlier = self.events()[..event_index(self.events(), first.id)]
            .iter()
            .rev();
        let mut same_step =
            earlier.take_while(|event| (event.at, event.node) == (first.at, first.node));
        same_step.find_map(|event| match (&event.kind, &first.kind) {
            (EventKind::RuleApplied(rule, rule_label), EventKind::Sent { label, .. })
                if rule_label.sequence == label.sequence =>
            {
                self.declared((Brief::RULE, rule.name, 0))
            }
            _ => None,
        })
    }

    /// Lists the distinct values that the messages in `sent` carry.
    fn values(&self, sent: &[&Event]) -> Option<String> {
        let mut names = Vec::new();
        for events in sent.chunk_by(|a, b| a.node == b.node) {
            let name = say("{value}", &self.fields_of(&events[..1])).text;
            if !name.is_empty() && !names.contains(&name) {
                names.push(name);
            }
        }
        (!names.is_empty()).then(|| list(&names))
    }

    fn in_phase(&self, stretch: &Stretch, text: &str) -> String {
        let phases = registry::system(self.scenario.spec.name).phases();
        format!("{}: {text}", t(phases[stretch.phase].title))
    }

    /// Returns the event that the run mainly waits for `during` a pause between two steps. That
    /// event ends the longest link in the causal chain that leads to `next`.
    pub fn awaited(
        &self,
        next: Option<EventId>,
        during: &Range<Time>,
        viewer: &dyn Viewer,
    ) -> Option<&Event> {
        let log = self.event_log.filter(|_| viewer.knows_future());
        let event = |id| log?.event(id);
        // Follow the causes back from `next`, as far as the start of the pause.
        let chain = std::iter::successors(next.and_then(event), |effect| event(effect.cause));
        let links = chain
            .take(SCAN_LIMIT)
            .take_while(|link| link.at > during.start);
        // A link's length is the time since its cause, counting only the part inside the pause.
        let awaited = links.max_by_key(|link| {
            link.at.since(
                event(link.cause)
                    .map_or(during.start, |event| event.at)
                    .max(during.start),
            )
        });
        awaited.filter(|event| viewer.sees(event))
    }

    /// Returns whether an event ends the synchronous round that was under way at `at`.
    pub fn ends_round(&self, event: &Event, at: Time) -> bool {
        let cause = self.event_log.and_then(|log| log.event(event.cause));
        matches!(event.kind, EventKind::TimerFired { timer: "round" })
            && cause.is_none_or(|cause| cause.at <= at)
    }

    /// Returns the caption for a pause between two steps, which names the `awaited` event.
    pub fn lull(&self, awaited: Option<&Event>) -> String {
        let Some(awaited) = awaited else {
            return t!("Nothing new happens.").into();
        };
        let fields = self.fields().node("who", awaited.node);
        let (template, fields) = match awaited.kind {
            EventKind::TimerFired { timer } => (
                text!("Waiting for the {timer} timer of {who}."),
                fields.text("timer", self.word(timer)),
            ),
            EventKind::Delivered(transit) => (
                text!("Waiting for {message} from {from}."),
                self.message(fields, transit.kind)
                    .node("from", transit.from),
            ),
            EventKind::WorkDone { .. } => (text!("Waiting for {who} to finish its work."), fields),
            EventKind::Requested { .. } => (text!("Waiting for the next request."), fields),
            _ => (text!("Nothing new happens."), fields),
        };
        say(template, &fields).text
    }
}

/// Adds the first two values, and how many votes they have.
fn with_values<'a>(mut fields: Fields<'a>, ballots: &[Ballots]) -> Fields<'a> {
    for (tally, (name, count)) in ballots.iter().zip([("first", "some"), ("second", "rest")]) {
        // The stage's name for a digest without a request is not a noun, so it needs a phrase here.
        let value = if tally.name == t!("forged") && ballots.len() == 1 {
            t!("a forged value")
        } else {
            &tally.name
        };
        fields = fields
            .text(name, value)
            .number(count, tally.voters.len() as u64);
    }
    fields
}

/// Returns a caption that all systems share, for a topic whose narration is too long.
fn shared(topic: Topic) -> Option<&'static str> {
    Some(match topic {
        LIE => text!("{Who}, a traitor, sends {message}."),
        (MESSAGE, ..) => text!("{Who} {who:sends|send} {message}."),
        ("lost:", "corruption", _) => text!("{Message} from {from} is corrupted and discarded."),
        ("lost:", ..) => text!("{Message} from {from} is lost."),
        _ => return None,
    })
}

const fn claim_name(claim: &Claim) -> &'static str {
    match claim {
        Claim::Reached { .. } => "reached",
        Claim::Applied { .. } => "applied",
        Claim::StateTransferred { .. } => "took-over",
        Claim::RolledBack { .. } => "rolled-back",
        Claim::RoundChangeRequested { .. } => "gave-up",
        Claim::Entered { .. } => "entered",
        Claim::Voted { .. } => "voted",
        Claim::Truncated { .. } => "erased",
        Claim::Answered { .. } => "answered",
        Claim::Failed { degraded: true, .. } => "degraded",
        Claim::Failed { .. } => "failed",
        Claim::Worked { .. } => "worked",
        Claim::SetClock { .. } => "set-clock",
        Claim::Suspects { on: true, .. } => "suspects",
        Claim::Suspects { .. } => "trusts",
    }
}
