//! Accounts: what a run means, in a few steps that an author writes and the run proves.
//!
//! A system declares a [`WrittenAccount`] account, and [`Written::prove`] turns it into the [`Account`] of
//! one run. `quorumscope_explain::account` chooses among them, and infers what nobody has written.

use crate::base::sorted::insertion_sort_by_key;
use crate::base::time::Time;
use crate::check::property::PropertyStatus;
use crate::model::protocol::{Claim, NodeId};
use crate::scenario::Scenario;
use crate::t;
use crate::text::template::{Arg, Rendered};
use crate::trace::{Event, EventKind, MessageId, Transit};
use crate::world::World;

/// The account of one run.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Account {
    /// The steps that lead to the point, in the order of time.
    pub lead: Vec<AccountStep>,
    /// The last step.
    pub point: AccountStep,
    /// Whether the point is about the whole run, and so is still true at its end.
    pub concludes: bool,
    /// Where its point comes from.
    pub source: PointSource,
    /// The violation that its point tells.
    pub callouts: Callouts,
    /// Whether the run that has proved its written steps violates a property.
    pub has_violation: bool,
    /// The presets for which those steps were written.
    pub presets: &'static [&'static str],
}

impl Account {
    /// An account that does not conclude, and may tell any violation.
    #[must_use]
    pub const fn new(lead: Vec<AccountStep>, point: AccountStep, source: PointSource) -> Self {
        Self {
            lead,
            point,
            concludes: false,
            source,
            callouts: Callouts::Any,
            has_violation: false,
            presets: &[],
        }
    }
}

/// Where the point of an account comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PointSource {
    /// The scenario's notes, whose words stay as they are.
    Notes,
    /// The point of an unchanged preset.
    Preset,
    /// A [`WrittenAccount`] account.
    System,
    /// The votes that the recipient of one lost, late, repeated or forged message has counted.
    Count,
    /// The run itself.
    Inferred,
}

/// Which violation a sentence tells. A picture beside it marks no other.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Callouts {
    /// The one that has just happened, or else the gravest, but not the trade-off of a demo.
    #[default]
    Any,
    /// The first of the property with this index.
    First(usize),
    /// None.
    Off,
}

/// One sentence about one instant.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct AccountStep {
    /// The instant.
    pub at: Time,
    /// What the run shows there.
    pub sentence: String,
    /// The nodes that it is about.
    pub nodes: Vec<NodeId>,
    /// The messages that it is about.
    pub messages: Vec<MessageId>,
    /// The speed of what follows, in simulated milliseconds per second, if its author has set one.
    pub speed: Option<u32>,
    /// What it does in a failure's story, such as "Detection", or the title of the outcome.
    pub title: Option<String>,
    /// Whether it tells of a fault or a repair.
    pub is_cause: bool,
    /// A later instant that shows it better, such as that at which its messages are halfway.
    pub clearest: Option<Time>,
    /// When it is over, if that is known.
    pub end: Option<Time>,
    /// Whether the step says that the run's violations are over. As the point of a written account,
    /// its picture then marks none of them.
    pub is_recovery: bool,
}

impl AccountStep {
    /// A step about the whole system.
    #[must_use]
    pub fn new(at: Time, sentence: impl Into<String>) -> Self {
        Self {
            at,
            sentence: sentence.into(),
            nodes: Vec::new(),
            messages: Vec::new(),
            speed: None,
            title: None,
            is_cause: false,
            clearest: None,
            end: None,
            is_recovery: false,
        }
    }

    /// A step about the nodes that its sentence names.
    #[must_use]
    pub fn naming(at: Time, sentence: Rendered) -> Self {
        let mut step = Self::new(at, sentence.text);
        for (_, value) in sentence.values {
            if let Arg::Nodes(nodes) = value {
                step.nodes.extend(nodes);
            }
        }
        step
    }

    /// A step about an event: its nodes, and its message if it has one.
    #[must_use]
    pub fn about(event: &Event, scenario: &Scenario, sentence: String) -> Self {
        let (nodes, messages) = match &event.kind {
            EventKind::Sent { message, .. } => (vec![event.node], vec![*message]),
            EventKind::Delivered(transit) | EventKind::Dropped(transit, _) => {
                (vec![transit.from, transit.to], vec![transit.message])
            }
            EventKind::ActionStarted(index) => {
                let target = scenario.script[*index as usize].args.node("node");
                (Vec::from_iter(target), Vec::new())
            }
            _ => (vec![event.node], Vec::new()),
        };
        Self {
            nodes,
            messages,
            ..Self::new(event.at, sentence)
        }
    }

    /// The step about the messages that pass a test too, and about their senders and receivers.
    #[must_use]
    pub fn with_messages(mut self, world: &dyn World, test: &dyn Fn(&Transit) -> bool) -> Self {
        for event in &world.event_log().events {
            if let EventKind::Delivered(transit) | EventKind::Dropped(transit, _) = &event.kind
                && test(transit)
            {
                self.messages.push(transit.message);
                for node in [transit.from, transit.to] {
                    if !self.nodes.contains(&node) {
                        self.nodes.push(node);
                    }
                }
            }
        }
        self
    }

    /// The point at the end of a run, from a clause without its full stop.
    #[must_use]
    pub fn closing(world: &dyn World, outcome: &str) -> Self {
        Self::new(world.now(), t!("{outcome}.", outcome))
    }
}

/// The account of two runs that share a figure.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Twins {
    /// The steps of both. A step's instant and nodes apply to each run.
    pub account: Account,
    /// What it says of each run.
    pub sides: [Side; 2],
}

impl Twins {
    /// The account that leads to this point.
    #[must_use]
    pub const fn new(lead: Vec<AccountStep>, point: AccountStep, sides: [Side; 2]) -> Self {
        let account = Account::new(lead, point, PointSource::System);
        Self { account, sides }
    }
}

/// What the account of twins says of one of them.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Side {
    /// What sets the run apart. It must not tell how the run ends.
    pub title: String,
    /// Whether the run passes the test that this side is about.
    pub holds: bool,
    /// The result of that test, in a few words.
    pub verdict: String,
}

impl Side {
    /// A side with its title, and the result of its test.
    #[must_use]
    pub fn new(title: impl Into<String>, holds: bool, verdict: impl Into<String>) -> Self {
        Self {
            title: title.into(),
            holds,
            verdict: verdict.into(),
        }
    }
}

/// The account of two runs that have ended, if its claims are true of them.
pub type TwinProof = fn([&dyn World; 2]) -> Option<Twins>;

/// The event that a step waits for.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub enum Trigger {
    /// The first event of the run.
    Start,
    /// A node applies the rule with this name.
    Rule(&'static str),
    /// A node sends a message of the kind with this name.
    Send(&'static str),
    /// A message of the kind with this name is lost.
    Loss(&'static str),
    /// An action of the script with this name begins, such as `crash`.
    Action(&'static str),
    /// A request gets its response, or fails.
    EndOfRequest,
    /// Any event that passes this test. The run may have gone on since the event.
    Where(fn(&Event, &dyn World) -> bool),
}

impl Trigger {
    /// Whether this is such an event.
    #[must_use]
    pub fn is(self, event: &Event, world: &dyn World) -> bool {
        let scenario = world.scenario();
        let kind_name = |kind: u8| scenario.spec.kinds[usize::from(kind)].name;
        match (self, &event.kind) {
            (Self::Start, _) => true,
            (Self::Where(test), _) => test(event, world),
            (Self::Rule(name), EventKind::RuleApplied(rule, _)) => rule.name == name,
            (Self::Send(name), EventKind::Sent { kind, .. }) => kind_name(*kind) == name,
            (Self::Loss(name), EventKind::Dropped(lost, _)) => kind_name(lost.kind) == name,
            (Self::Action(name), EventKind::ActionStarted(index)) => {
                let action = scenario.script.get(*index as usize);
                action.is_some_and(|action| action.fault.name == name)
            }
            (Self::EndOfRequest, EventKind::Claimed(claim)) => {
                matches!(claim, Claim::Answered { .. } | Claim::Failed { .. })
            }
            _ => false,
        }
    }
}

/// What the claim of a step reads.
#[derive(Clone, Copy)]
#[non_exhaustive]
pub struct StepContext<'a> {
    /// The run. It may have gone on, so a claim must not take its state for that of the step.
    pub world: &'a dyn World,
    /// The event that the step has waited for.
    pub event: &'a Event,
    /// When the sentence is shown. During playback, that may be after the event.
    pub at: Time,
}

/// What a step says, if that is true of the run.
#[derive(Clone, Copy, Debug)]
enum StepWording {
    Sentence(fn(StepContext<'_>) -> Option<String>),
    Whole(fn(StepContext<'_>) -> Option<AccountStep>),
}

/// A step as its author writes it.
#[derive(Clone, Copy, Debug)]
pub struct WrittenStep {
    trigger: Trigger,
    claim: StepWording,
    speed: Option<u32>,
    is_optional: bool,
}

impl WrittenStep {
    /// A step at the first such event after the last required step. Its claim returns the sentence
    /// only if that is true of the run. The sentence must not tell how the run ends.
    #[must_use]
    pub const fn at(trigger: Trigger, claim: fn(StepContext<'_>) -> Option<String>) -> Self {
        Self::new(trigger, StepWording::Sentence(claim))
    }

    /// Like [`Self::at`], but its claim also chooses the step's instant, nodes and messages.
    #[must_use]
    pub const fn showing(
        trigger: Trigger,
        claim: fn(StepContext<'_>) -> Option<AccountStep>,
    ) -> Self {
        Self::new(trigger, StepWording::Whole(claim))
    }

    const fn new(trigger: Trigger, claim: StepWording) -> Self {
        Self {
            trigger,
            claim,
            speed: None,
            is_optional: false,
        }
    }

    /// Lets the account fit a run that lacks this step.
    #[must_use]
    pub const fn optional(self) -> Self {
        Self {
            is_optional: true,
            ..self
        }
    }

    /// Makes it a passage of a demo: the caption until the next one begins, at a speed in simulated
    /// milliseconds per second. A slider may remove a passage, so the account fits without it.
    #[must_use]
    pub const fn passage(self, speed: u32) -> Self {
        Self {
            speed: Some(speed),
            ..self.optional()
        }
    }

    /// Its speed, if it is a passage.
    #[must_use]
    pub const fn speed(&self) -> Option<u32> {
        self.speed
    }

    /// The first of these events that it waits for.
    #[must_use]
    pub fn event<'a>(&self, events: &'a [Event], world: &dyn World) -> Option<&'a Event> {
        events.iter().find(|event| self.trigger.is(event, world))
    }

    /// Its sentence at an instant, if its claim holds.
    #[must_use]
    pub fn sentence(&self, world: &dyn World, event: &Event, at: Time) -> Option<String> {
        Some(self.step(StepContext { world, event, at })?.sentence)
    }

    fn step(&self, moment: StepContext<'_>) -> Option<AccountStep> {
        let mut step = match self.claim {
            StepWording::Sentence(claim) => {
                AccountStep::about(moment.event, moment.world.scenario(), claim(moment)?)
            }
            StepWording::Whole(claim) => claim(moment)?,
        };
        step.speed = self.speed.or(step.speed);
        Some(step)
    }
}

/// One way in which an account ends: its point, if that is true of the ended run.
pub type Ending = fn(&dyn World) -> Option<AccountStep>;

/// The steps that tell one mechanism of a system, such as a null request; none if the run has not
/// used it so far. They must not tell how the run ends.
pub type Episode = fn(&dyn World) -> Vec<AccountStep>;

/// An account as its author writes it. It fits every run in which its claims hold.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct WrittenAccount {
    /// The presets that name it. A test checks that it fits them.
    pub presets: &'static [&'static str],
    /// The titles of the experiments that name it, for the opening run. The same test checks them.
    pub experiments: &'static [&'static str],
    /// What all of its sentences take for granted.
    pub premise: fn(&dyn World) -> bool,
    /// The steps before the point.
    pub steps: &'static [WrittenStep],
    /// The first that holds is the point.
    pub endings: &'static [Ending],
    /// See [`Account::concludes`].
    pub concludes: bool,
    /// If it is about two runs: the presets that name it, and its proof. It then fits no single run.
    pub twins: Option<([&'static str; 2], TwinProof)>,
    /// If it is only a part of other accounts: its steps. It then fits no run by itself.
    pub episode: Option<Episode>,
}

impl WrittenAccount {
    /// An account that these presets name, and whose point is about one instant.
    #[must_use]
    pub const fn new(presets: &'static [&'static str], endings: &'static [Ending]) -> Self {
        Self {
            presets,
            experiments: &[],
            premise: |_| true,
            steps: &[],
            endings,
            concludes: false,
            twins: None,
            episode: None,
        }
    }

    /// Steps that join the inferred steps of every run that has them, whatever its faults are.
    #[must_use]
    pub const fn of_episode(episode: Episode) -> Self {
        Self {
            episode: Some(episode),
            ..Self::new(&[], &[])
        }
    }

    /// An account of two runs that share a figure, such as these presets.
    #[must_use]
    pub const fn of_twins(presets: [&'static str; 2], proof: TwinProof) -> Self {
        Self {
            twins: Some((presets, proof)),
            ..Self::new(&[], &[])
        }
    }

    /// Sets the experiments that name it.
    #[must_use]
    pub const fn and_experiments(self, experiments: &'static [&'static str]) -> Self {
        Self {
            experiments,
            ..self
        }
    }

    /// Sets its premise. It is also asked before the run begins, to save that run, so it must read
    /// only the scenario.
    #[must_use]
    pub const fn given(self, premise: fn(&dyn World) -> bool) -> Self {
        Self { premise, ..self }
    }

    /// Sets the steps before its point.
    #[must_use]
    pub const fn after(self, steps: &'static [WrittenStep]) -> Self {
        Self { steps, ..self }
    }

    /// Says that its point is about the whole run.
    #[must_use]
    pub const fn concluding(self) -> Self {
        Self {
            concludes: true,
            ..self
        }
    }

    /// The whole account of a run that has come to rest, or `None` if a claim fails.
    #[must_use]
    pub fn prove(&self, world: &dyn World) -> Option<Account> {
        if !(self.premise)(world) {
            return None;
        }
        let point = self.endings.iter().find_map(|ending| ending(world))?;
        self.leading_to(point, world)
    }

    /// The account with this point, or `None` if the run lacks a required step before it.
    fn leading_to(&self, point: AccountStep, world: &dyn World) -> Option<Account> {
        let all = &world.event_log().events[..];
        // A log that has lost its beginning cannot tell which event was the first of its kind.
        let is_whole = all.first().is_some_and(|event| event.id == 0);
        let before = all.partition_point(|event| is_whole && event.at <= point.at);
        let mut events = &all[..before];
        let mut lead = Vec::new();
        for written in self.steps {
            let event = written.event(events, world);
            let step = event.and_then(|event| {
                let at = event.at;
                written.step(StepContext { world, event, at })
            });
            match event.zip(step) {
                Some((event, step)) => {
                    lead.push(step);
                    if !written.is_optional {
                        events = &events[events.partition_point(|other| other.id <= event.id)..];
                    }
                }
                None if written.is_optional => {}
                None => return None,
            }
        }
        // Passages may begin in any order.
        insertion_sort_by_key(&mut lead, |step| step.at);
        let callouts = if point.is_recovery {
            Callouts::Off
        } else {
            Callouts::Any
        };
        Some(Account {
            callouts,
            concludes: self.concludes,
            has_violation: !world.properties().iter().all(PropertyStatus::holds),
            presets: self.presets,
            ..Account::new(lead, point, PointSource::System)
        })
    }
}
