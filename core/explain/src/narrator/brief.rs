//! The few words that name a step during playback.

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

/// What the captions of a repeated step have in common: two names and a number.
pub type Topic = (&'static str, &'static str, u64);

/// What a caption may tell.
pub trait Viewer {
    /// Whether it may tell this event, once that has happened.
    fn sees(&self, event: &Event) -> bool;
    /// Whether it may tell who is Byzantine.
    fn knows_traitors(&self) -> bool;
    /// Whether it may read events that are yet to come.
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
/// How many events of one phase are read.
const SCAN_LIMIT: usize = 60_000;

impl Narrator<'_> {
    /// What an event is about: its class and its name, as a `Brief` names them.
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

    /// The captions that the system declares for a topic.
    fn briefs(&self, topic: Topic) -> impl Iterator<Item = &'static Brief> {
        let (class, name, _) = topic;
        let briefs = registry::system(self.scenario.spec.name).briefs().iter();
        briefs.filter(move |brief| (brief.class, brief.name) == (class, name))
    }

    /// The one without a condition. An empty one leaves the topic untold.
    fn declared(&self, topic: Topic) -> Option<&'static str> {
        let plain = self.briefs(topic).find(|brief| brief.condition.is_none());
        Some(plain?.caption)
    }

    /// The one whose condition these events meet.
    fn special(&self, topic: Topic, events: &[&Event]) -> Option<&'static str> {
        let log = self.event_log?;
        let applies = |brief: &&Brief| brief.condition.is_some_and(|test| test(log, events));
        Some(self.briefs(topic).find(applies)?.caption)
    }

    /// The declared caption of a step. Where there are phases, messages and rules belong to those.
    pub fn template(&self, topic: Topic) -> Option<&'static str> {
        let has_phases = registry::system(self.scenario.spec.name).has_message_phases();
        self.declared(topic)
            .filter(|_| !(has_phases && matches!(topic.0, MESSAGE | Brief::RULE)))
    }

    /// The caption of an event, together with the similar ones of its instant, and its topic.
    pub fn brief(&self, id: EventId, viewer: &dyn Viewer) -> Option<(Topic, Line)> {
        let log = self.event_log?;
        let mut narrator = *self;
        narrator.repeats = &[];
        let first = log.event(id)?;
        let topic = self.topic(first, viewer)?;
        let is_similar = |it: &Event| {
            it.at == first.at && self.topic(it, viewer) == Some(topic) && viewer.sees(it)
        };
        let later = self.events()[event_index(self.events(), id)..].iter();
        let moment = later.take_while(|it| it.at == first.at);
        let mut events = Vec::from_iter(moment.filter(|it| is_similar(it)));
        let mut line = Line::summary((first.id, first.at), Tone::Step, String::new());
        let kind_of = |it: &Event| match it.kind {
            EventKind::Sent { kind, .. } => Some(kind),
            _ => None,
        };
        let mut others = Vec::new();
        if topic == LIE {
            events.retain(|it| it.node == first.node);
            (events, others) = events.iter().partition(|it| kind_of(it) == kind_of(first));
        } else if self.is_narrated(first, Level::Summary) {
            line = NarratedLog::new(narrator, Level::Summary, &is_similar)
                .after(id as usize, 1)
                .pop()?;
            events = Vec::from_iter(line.members.iter().filter_map(|it| log.event(it.id)));
        }
        let mut fields = self.fields_of(&events);
        for (name, value) in line.args.clone() {
            fields = fields.without(name).with(name, value);
        }
        if let Some(second) = others.first().and_then(|it| kind_of(it)) {
            others.retain(|it| kind_of(it) == Some(second));
            fields = fields
                .nodes("others", &Participants::of(&others).to)
                .text("second", self.kind(second)?.title);
        }
        let special = self.special(topic, &events);
        let template = match topic {
            (Brief::ACTION, names::CORRUPT, _) if viewer.knows_traitors() => {
                let traitors = Vec::from_iter(self.scenario.byzantine_by(first.at));
                fields = self.fields().nodes("who", &traitors);
                (!traitors.is_empty()).then_some(text!("{Who} {who:is a traitor|are traitors}."))
            }
            _ => special
                .or_else(|| self.template(topic))
                .filter(|it| !it.is_empty())
                .or(shared(topic)),
        };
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
        // Other words need their own time to be read.
        let topic = special.map_or(topic, |says| (topic.0, says, 0));
        Some((topic, Line { why: None, ..line }))
    }

    /// The few words for a fault's start or end, unless they need a message from the event log.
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

    /// A sentence in which each long list of nodes is their number.
    fn with_counts(&self, sentence: Rendered) -> String {
        let is_long = sentence.text.split(' ').count() > MAX_WORDS;
        let text = sentence.counting(&self.scenario.membership, if is_long { 1 } else { 2 });
        self.operations().with_keys(text)
    }

    /// The nodes of some similar events, and what the first is about.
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

    /// The caption of a phase: what its messages do, or what the traitors do to them. It reads the
    /// whole stretch, so that it does not change while it is read.
    pub fn phase_caption(
        &self,
        world: &dyn World,
        stretch: &Stretch,
        viewer: &dyn Viewer,
    ) -> (Topic, String) {
        let spec = self.scenario.spec;
        let own = stretch.brief.kinds(spec);
        let is_known = |it: &&Event| viewer.knows_future() || it.id < world.events();
        let (earlier, later) = self
            .events()
            .split_at(event_index(self.events(), stretch.event));
        let earlier = earlier.iter().rev().take(SCAN_LIMIT);
        let later = later.iter().take(SCAN_LIMIT).take_while(is_known);
        let during = later.clone().take_while(|it| it.at < stretch.to);
        let sent = Vec::from_iter(during.filter(|it| stretch.shares_slot(it, own)));
        let (lies, correct): (Vec<&Event>, Vec<_>) =
            sent.iter().partition(|it| self.is_byzantine_at(it));
        let speakers = if correct.is_empty() { &sent } else { &correct };
        let mut ballots = stated(world, speakers.iter().copied());
        let mut traitors = Participants::of(&lies).nodes;
        let all = earlier.chain(later);
        let kinds = self.kinds_of(Speech::Proposal);
        let proposals = all.clone().filter(|it| stretch.shares_slot(it, kinds));
        let is_attack =
            viewer.knows_traitors() && self.scenario.byzantine_by(stretch.from).next().is_some();
        let has_false_votes = || stated(world, sent.iter().copied()).len() > 1;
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
                    ballots = cast(world, voting, voting.slot(stretch.label), all);
                }
                if let [first, second] = &ballots[..] {
                    traitors.clone_from(&first.voters);
                    traitors.retain(|it| second.voters.contains(it));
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

    /// The sentence that says why a phase is needed. A caption has none if its `topic` is not the
    /// phase's usual course.
    pub fn phase_reason(&self, stretch: &Stretch, topic: Topic) -> Option<&'static str> {
        let brief = stretch.brief;
        let is_usual = topic == (self.scenario.spec.name, brief.caption, 0);
        (is_usual && !brief.reason.is_empty()).then(|| t(brief.reason))
    }

    /// Whether the votes that a phase confirms were for several values.
    fn has_split(&self, world: &dyn World, stretch: &Stretch) -> bool {
        let span = self.scenario.latency.sampled_mean().times(VOTE_DELAYS);
        let kinds = self.kinds_of(Speech::Vote);
        let earlier = &self.events()[..event_index(self.events(), stretch.event)];
        let earlier = earlier.iter().rev().take(SCAN_LIMIT);
        let recent = earlier.take_while(|event| event.at + span >= stretch.from);
        let votes = recent.filter(|event| stretch.shares_slot(event, kinds));
        stated(world, votes).len() > 1
    }

    /// The kinds of message that say one sort of thing, as a bit mask.
    fn kinds_of(&self, speech: Speech) -> u64 {
        let spec = self.scenario.spec;
        let briefs = registry::system(spec.name).briefs().iter();
        briefs
            .filter(|brief| brief.speech == speech)
            .fold(0, |mask, it| mask | spec.mask_of(&[it.name]))
    }

    /// The declared caption of a rule by which one node has sent all these messages.
    fn rule_behind(&self, sent: &[&Event]) -> Option<&'static str> {
        let first = sent
            .first()
            .filter(|first| sent.iter().all(|it| it.node == first.node))?;
        let earlier = self.events()[..event_index(self.events(), first.id)]
            .iter()
            .rev();
        let mut step = earlier.take_while(|event| (event.at, event.node) == (first.at, first.node));
        step.find_map(|it| match (&it.kind, &first.kind) {
            (EventKind::RuleApplied(rule, about), EventKind::Sent { label, .. })
                if about.sequence == label.sequence =>
            {
                self.declared((Brief::RULE, rule.name, 0))
            }
            _ => None,
        })
    }

    /// The different values that these messages carry, as a list.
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

    /// What takes longest of all that leads to the `next` event, in the time between two steps.
    pub fn awaited(
        &self,
        next: Option<EventId>,
        during: &Range<Time>,
        viewer: &dyn Viewer,
    ) -> Option<&Event> {
        let log = self.event_log.filter(|_| viewer.knows_future());
        let event = |id| log?.event(id);
        let chain = std::iter::successors(next.and_then(event), |it| event(it.cause));
        let links = chain.take(SCAN_LIMIT).take_while(|it| it.at > during.start);
        let awaited = links.max_by_key(|it| {
            it.at.since(
                event(it.cause)
                    .map_or(during.start, |event| event.at)
                    .max(during.start),
            )
        });
        awaited.filter(|event| viewer.sees(event))
    }

    /// Whether an event ends the synchronous round that was under way at an instant.
    pub fn ends_round(&self, event: &Event, at: Time) -> bool {
        let cause = self.event_log.and_then(|log| log.event(event.cause));
        matches!(event.kind, EventKind::TimerFired { timer: "round" })
            && cause.is_none_or(|cause| cause.at <= at)
    }

    /// The caption between two steps.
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
            EventKind::Delivered(it) => (
                text!("Waiting for {message} from {from}."),
                self.message(fields, it.kind).node("from", it.from),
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
    for (it, (name, count)) in ballots.iter().zip([("first", "some"), ("second", "rest")]) {
        // The stage's name for a digest without a request is no noun.
        let value = if it.name == t!("forged") && ballots.len() == 1 {
            t!("a forged value")
        } else {
            &it.name
        };
        fields = fields
            .text(name, value)
            .number(count, it.voters.len() as u64);
    }
    fields
}

/// The caption of a topic in any system, where its narration is too long.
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
