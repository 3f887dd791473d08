//! Accounts, which explain a run in a few captioned steps.
//!
//! An account consists of some leading steps and a final step, its *point*. A system's author
//! writes a [`WrittenAccount`], in which each step waits for an event and makes a claim about the
//! run. [`WrittenAccount::prove`] tests those claims against one run, and yields an [`Account`]
//! only if they hold. A caption therefore stays true when the user changes the scenario.
//!
//! `quorumscope_explain::account` chooses among the written accounts, and infers the steps that no
//! one has written.

use crate::base::sorted::insertion_sort_by_key;
use crate::base::time::Time;
use crate::check::property::PropertyStatus;
use crate::model::protocol::{Claim, NodeId};
use crate::scenario::Scenario;
use crate::t;
use crate::text::template::{Arg, Rendered};
use crate::trace::{Event, EventKind, MessageId, Transit};
use crate::world::World;

/// The explanation of one run, as a sequence of captioned steps.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Account {
    /// The steps that lead up to the point, in order of time.
    pub lead: Vec<AccountStep>,
    /// The last step, which states what the run shows.
    pub point: AccountStep,
    /// Whether the point is about the whole run, and so is still true at its end.
    pub concludes: bool,
    /// Where the point comes from.
    pub source: PointSource,
    /// Which violation the point describes.
    pub callouts: Callouts,
    /// Whether the run against which the written steps were proved violates a property.
    pub has_violation: bool,
    /// The presets for which the steps were written.
    pub presets: &'static [&'static str],
}

impl Account {
    /// Creates an account whose point is about one instant, and may describe any violation.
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
    /// The scenario's notes, which are shown word for word.
    Notes,
    /// The point of an unchanged preset.
    Preset,
    /// A system's [`WrittenAccount`].
    System,
    /// The votes that the recipient of one lost, late, repeated or forged message has counted.
    Count,
    /// The run itself, from which the point was inferred.
    Inferred,
}

/// Which violation a sentence describes. A picture beside the sentence marks no other violation.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Callouts {
    /// The violation that has just happened, or else the most severe, but not the trade-off of a
    /// demo.
    #[default]
    Any,
    /// The first violation of the property with this index.
    First(usize),
    /// No violation.
    Off,
}

/// A step of an account: one sentence about one instant.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct AccountStep {
    /// The instant that the step is about.
    pub at: Time,
    /// The sentence that says what the run shows at that instant.
    pub sentence: String,
    /// The nodes that the step is about.
    pub nodes: Vec<NodeId>,
    /// The messages that the step is about.
    pub messages: Vec<MessageId>,
    /// The playback speed after this step, in simulated milliseconds per second, if the author has
    /// set one.
    pub speed: Option<u32>,
    /// The step's part in the story of a failure, such as "Detection", or the title of the outcome.
    pub title: Option<String>,
    /// Whether the step describes a fault or a repair.
    pub is_cause: bool,
    /// A later instant that shows the step more clearly, such as when its messages are halfway.
    pub clearest: Option<Time>,
    /// When the step is over, if that is known.
    pub end: Option<Time>,
    /// Whether the step says that the run's violations are over. If such a step is the point of a
    /// written account, its picture marks no violation.
    pub is_recovery: bool,
}

impl AccountStep {
    /// Creates a step about the whole system.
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

    /// Creates a step about the nodes that `sentence` names.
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

    /// Creates a step about an event, including the event's nodes and its message, if it has one.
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

    /// Adds to the step the messages that pass `test`, together with their senders and recipients.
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

    /// Creates a step at the end of a run, from a clause that lacks its full stop.
    #[must_use]
    pub fn closing(world: &dyn World, outcome: &str) -> Self {
        Self::new(world.now(), t!("{outcome}.", outcome))
    }
}

/// The joint account of *twins*: two runs that are shown together in one figure.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Twins {
    /// The steps for both runs. A step's instant and nodes apply to each run.
    pub account: Account,
    /// What the account says about each run.
    pub sides: [Side; 2],
}

impl Twins {
    /// Creates an account of two runs that leads to the given point.
    #[must_use]
    pub const fn new(lead: Vec<AccountStep>, point: AccountStep, sides: [Side; 2]) -> Self {
        let account = Account::new(lead, point, PointSource::System);
        Self { account, sides }
    }
}

/// What an account of two runs says about one of them.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Side {
    /// What sets this run apart from the other. The title must not reveal how the run ends.
    pub title: String,
    /// Whether the run passes the test that this side is about.
    pub holds: bool,
    /// The result of that test, in a few words.
    pub verdict: String,
}

impl Side {
    /// Creates a side from its title and the result of its test.
    #[must_use]
    pub fn new(title: impl Into<String>, holds: bool, verdict: impl Into<String>) -> Self {
        Self {
            title: title.into(),
            holds,
            verdict: verdict.into(),
        }
    }
}

/// A function that returns the account of two finished runs, if its claims are true of them.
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
    /// A script action with this name begins, such as `crash`.
    Action(&'static str),
    /// A request gets its response, or fails.
    EndOfRequest,
    /// An event passes this test. The run may have continued since the event.
    Where(fn(&Event, &dyn World) -> bool),
}

impl Trigger {
    /// Returns whether `event` matches this trigger.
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

/// The input to the function that tests a step's claim.
#[derive(Clone, Copy)]
#[non_exhaustive]
pub struct StepContext<'a> {
    /// The run. Since the run may have continued, its current state need not be the state at the
    /// step.
    pub world: &'a dyn World,
    /// The event that the step has waited for.
    pub event: &'a Event,
    /// When the sentence is shown. During playback, that may be after the event.
    pub at: Time,
}

/// A function that returns a step's sentence, or the whole step, if that is true of the run.
#[derive(Clone, Copy, Debug)]
enum StepWording {
    Sentence(fn(StepContext<'_>) -> Option<String>),
    Whole(fn(StepContext<'_>) -> Option<AccountStep>),
}

/// A step as its author writes it: an event to wait for, and a claim to test at that event.
#[derive(Clone, Copy, Debug)]
pub struct WrittenStep {
    trigger: Trigger,
    claim: StepWording,
    speed: Option<u32>,
    is_optional: bool,
}

impl WrittenStep {
    /// Creates a step at the first event that matches `trigger` after the last required step.
    ///
    /// `claim` returns the sentence only if it is true of the run. The sentence must not reveal how
    /// the run ends.
    #[must_use]
    pub const fn at(trigger: Trigger, claim: fn(StepContext<'_>) -> Option<String>) -> Self {
        Self::new(trigger, StepWording::Sentence(claim))
    }

    /// Works like [`Self::at`], but `claim` also chooses the step's instant, nodes and messages.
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

    /// Makes the step optional, so that the account also fits a run that lacks it.
    #[must_use]
    pub const fn optional(self) -> Self {
        Self {
            is_optional: true,
            ..self
        }
    }

    /// Makes the step a *passage* of a demo, which stays as the caption until the next passage
    /// begins. `speed` is the playback speed, in simulated milliseconds per second.
    ///
    /// Moving a slider may remove a passage from the run, so a passage is also optional.
    #[must_use]
    pub const fn passage(self, speed: u32) -> Self {
        Self {
            speed: Some(speed),
            ..self.optional()
        }
    }

    /// Returns the playback speed, if the step is a passage.
    #[must_use]
    pub const fn speed(&self) -> Option<u32> {
        self.speed
    }

    /// Returns the first of `events` that matches the step's trigger.
    #[must_use]
    pub fn event<'a>(&self, events: &'a [Event], world: &dyn World) -> Option<&'a Event> {
        events.iter().find(|event| self.trigger.is(event, world))
    }

    /// Returns the step's sentence at the instant `at`, if its claim holds.
    #[must_use]
    pub fn sentence(&self, world: &dyn World, event: &Event, at: Time) -> Option<String> {
        Some(self.step(StepContext { world, event, at })?.sentence)
    }

    fn step(&self, context: StepContext<'_>) -> Option<AccountStep> {
        let mut step = match self.claim {
            StepWording::Sentence(claim) => {
                AccountStep::about(context.event, context.world.scenario(), claim(context)?)
            }
            StepWording::Whole(claim) => claim(context)?,
        };
        step.speed = self.speed.or(step.speed);
        Some(step)
    }
}

/// A possible ending of an account. The function returns the point, if that is true of the finished
/// run.
pub type Ending = fn(&dyn World) -> Option<AccountStep>;

/// A function that returns the steps about one mechanism of a system, such as a null request, or no
/// steps if the run has not used it so far. The steps must not reveal how the run ends.
pub type Episode = fn(&dyn World) -> Vec<AccountStep>;

/// An account as its author writes it, which fits every run in which its claims hold.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct WrittenAccount {
    /// The presets for which the account is written. A test checks that it fits them.
    pub presets: &'static [&'static str],
    /// The titles of the experiments whose opening run the account explains. The same test checks
    /// these.
    pub experiments: &'static [&'static str],
    /// Checks the condition that all of the account's sentences take for granted.
    pub premise: fn(&dyn World) -> bool,
    /// The steps before the point.
    pub steps: &'static [WrittenStep],
    /// The possible endings. The first that holds becomes the point.
    pub endings: &'static [Ending],
    /// See [`Account::concludes`].
    pub concludes: bool,
    /// For an account of two runs, their presets and the function that proves it. Such an account
    /// fits no single run.
    pub twins: Option<([&'static str; 2], TwinProof)>,
    /// For a fragment of other accounts, the function that returns its steps. A fragment fits no
    /// run by itself.
    pub episode: Option<Episode>,
}

impl WrittenAccount {
    /// Creates an account for the given presets, whose point is about one instant.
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

    /// Creates a fragment whose steps join the inferred steps of every run that has them, whatever
    /// its faults are.
    #[must_use]
    pub const fn of_episode(episode: Episode) -> Self {
        Self {
            episode: Some(episode),
            ..Self::new(&[], &[])
        }
    }

    /// Creates an account of two runs that share a figure, such as the runs of these presets.
    #[must_use]
    pub const fn of_twins(presets: [&'static str; 2], proof: TwinProof) -> Self {
        Self {
            twins: Some((presets, proof)),
            ..Self::new(&[], &[])
        }
    }

    /// Sets the experiments for which the account is written.
    #[must_use]
    pub const fn and_experiments(self, experiments: &'static [&'static str]) -> Self {
        Self {
            experiments,
            ..self
        }
    }

    /// Sets the premise. The premise must read only the scenario, because it is also tested before
    /// the run begins, to avoid a needless run.
    #[must_use]
    pub const fn given(self, premise: fn(&dyn World) -> bool) -> Self {
        Self { premise, ..self }
    }

    /// Sets the steps that come before the point.
    #[must_use]
    pub const fn after(self, steps: &'static [WrittenStep]) -> Self {
        Self { steps, ..self }
    }

    /// Declares that the point is about the whole run.
    #[must_use]
    pub const fn concluding(self) -> Self {
        Self {
            concludes: true,
            ..self
        }
    }

    /// Tests the account against a run that has come to rest. Returns the resulting account, or
    /// `None` if a claim fails.
    #[must_use]
    pub fn prove(&self, world: &dyn World) -> Option<Account> {
        if !(self.premise)(world) {
            return None;
        }
        let point = self.endings.iter().find_map(|ending| ending(world))?;
        self.leading_to(point, world)
    }

    /// Returns the account that ends in `point`, or `None` if the run lacks a required step before
    /// it.
    fn leading_to(&self, point: AccountStep, world: &dyn World) -> Option<Account> {
        let logged = &world.event_log().events[..];
        // A log that has lost its beginning cannot tell which event was the first of its kind, so
        // none of its events is used.
        let is_whole = logged.first().is_some_and(|event| event.id == 0);
        let count_to_point = logged.partition_point(|event| is_whole && event.at <= point.at);
        let mut remaining = &logged[..count_to_point];
        let mut lead = Vec::new();
        for written_step in self.steps {
            let event = written_step.event(remaining, world);
            let step = event.and_then(|event| {
                let at = event.at;
                written_step.step(StepContext { world, event, at })
            });
            match event.zip(step) {
                Some((event, step)) => {
                    lead.push(step);
                    // Later steps must follow a required step, but need not follow an optional one.
                    if !written_step.is_optional {
                        remaining =
                            &remaining[remaining.partition_point(|other| other.id <= event.id)..];
                    }
                }
                None if written_step.is_optional => {}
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
