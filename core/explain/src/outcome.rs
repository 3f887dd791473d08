//! Determines the outcome of a run, together with its reason: not only whether the properties held,
//! but why.
//!
//! The work has three stages, and data flows only forwards. `measure` condenses a run into a
//! record. `compare` makes further records from replays that are longer, have longer timeouts, or
//! lack a fault or a setting. `word` puts what the records show into sentences.
//!
//! The budget for replays is counted in events rather than in time, so the result is the same on
//! every machine.

mod compare;
mod deciding;
mod grade;
pub(crate) mod measure;
pub mod story;
mod subject;
pub mod time_limit;
mod word;

use compare::Evidence;
pub use compare::factors::Cause;
pub use compare::factors::without;
pub(crate) use compare::told as witness;
pub(crate) use deciding::conclusion;
pub use deciding::{concluding_event, deciding_event};
use explainer::{Backlog, Explainer};
use figure::Figure;
pub use grade::{Baseline, Grade, Judgement, Progress, Standing, judge};
use quorumscope_engine::analysis::situation::FirstViolation;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::declarations::overview::{Bound, Topic};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::spec::Spec;
pub use quorumscope_engine::outcome::{explainer, figure, timeouts};
use quorumscope_engine::registry;
use quorumscope_engine::replay::slices;
use quorumscope_engine::replay::trials::Trials;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::{World, open};
use quorumscope_engine::{t, text};
use serde_json::{Value, json};
use word::Dated;

/// The maximum length, in characters, of a short ending that includes its first cause.
const MAX_SHORT_LENGTH: usize = 160;

/// What became of a run. The kinds are in order of severity, the worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum OutcomeKind {
    /// A property is violated, other than `progress` and what the run gives up by design.
    Violated,
    /// Work is left, too few nodes can vote, and more time does not help.
    NoQuorum,
    /// Longer timeouts keep a correct leader from being replaced, or let the run finish.
    TimeoutTooShort,
    /// Work is left at the time limit, and more time helps.
    OutOfTime,
    /// Work is left, and nothing is pending, or a longer replay does not finish it either.
    Stuck,
    /// Clients gave up on requests.
    RequestsFailed,
    /// Work waited while there was no quorum, and was finished afterwards.
    Recovered,
    /// There are faults, but none had an effect on the work, or one with `must_act` never struck.
    NotAttacked,
    /// No property is violated, but theory does not guarantee that, or a check was not possible.
    Unguaranteed,
    /// Faults acted, and a rule or a quorum stopped them.
    Tolerated,
    /// There was no fault.
    Normal,
}

impl OutcomeKind {
    /// All kinds, the worst first.
    pub const ALL: &[Self] = &[
        Self::Violated,
        Self::NoQuorum,
        Self::TimeoutTooShort,
        Self::OutOfTime,
        Self::Stuck,
        Self::RequestsFailed,
        Self::Recovered,
        Self::NotAttacked,
        Self::Unguaranteed,
        Self::Tolerated,
        Self::Normal,
    ];

    /// Returns whether something went wrong.
    fn is_failure(self) -> bool {
        self <= Self::Recovered
    }

    /// Returns the kind's name in reports.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Violated => "violated",
            Self::NoQuorum => "no-quorum",
            Self::TimeoutTooShort => "timeout-too-short",
            Self::OutOfTime => "out-of-time",
            Self::Stuck => "stuck",
            Self::RequestsFailed => "requests-failed",
            Self::Recovered => "recovered",
            Self::NotAttacked => "not-attacked",
            Self::Unguaranteed => "unguaranteed",
            Self::Tolerated => "tolerated",
            Self::Normal => "normal",
        }
    }

    /// Returns the kind's title, in English.
    #[must_use]
    pub const fn title(self) -> &'static str {
        match self {
            Self::Violated => text!("Property violated"),
            Self::NoQuorum => text!("No quorum"),
            Self::TimeoutTooShort => text!("Timeout too short"),
            Self::OutOfTime => text!("Out of time"),
            Self::Stuck => text!("Stuck"),
            Self::RequestsFailed => text!("Requests failed"),
            Self::Recovered => text!("Recovered after an outage"),
            Self::NotAttacked => text!("Faults had no effect"),
            Self::Unguaranteed => text!("Held, but not guaranteed"),
            Self::Tolerated => text!("Faults tolerated"),
            Self::Normal => text!("No fault"),
        }
    }
}

/// The outcome of a run, and its reason.
#[derive(Clone, Debug, PartialEq)]
pub struct Outcome {
    kind: OutcomeKind,
    title: String,
    result: String,
    /// What the checker has seen, if the result is a violation.
    witness: Option<String>,
    cause_sentences: Vec<CauseSentence>,
    /// The mechanism, the cost, what would have helped, and the caveats.
    notes: Vec<String>,
    figure: Option<Figure>,
    quorums: Option<[Vec<NodeId>; 2]>,
    dated: Dated,
    causes: Vec<Cause>,
    remedy: Vec<Cause>,
    grade: Grade,
    property: Option<usize>,
    is_confirmed: bool,
    bottleneck: Option<Value>,
    past_violation: Option<PastViolation>,
}

/// The sentence about a cause, or about a fault that was tolerated.
#[derive(Clone, Debug, PartialEq)]
struct CauseSentence {
    text: String,
    /// The instant from which the sentence may be shown. Any earlier, it would reveal the future.
    known_from: Time,
}

impl CauseSentence {
    const fn timeless(text: String) -> Self {
        Self {
            text,
            known_from: Time::ZERO,
        }
    }
}

/// A violation in the past tense.
#[derive(Clone, Debug, PartialEq)]
struct PastViolation {
    /// The instant from which an ending uses this sentence.
    from: Time,
    sentence: String,
}

impl Outcome {
    /// Returns the faults and settings without which the failure is gone or smaller.
    ///
    /// If no single fault explains the failure, these are the faults that it needs, and those that
    /// can stand in for one of them.
    #[must_use]
    pub fn causes(&self) -> &[Cause] {
        &self.causes
    }

    /// Returns `false` if the replays exceeded their budget. The [causes](Self::causes) are then
    /// either empty, or all faults that acted.
    #[must_use]
    pub const fn is_confirmed(&self) -> bool {
        self.is_confirmed
    }

    /// Returns how well the run went.
    #[must_use]
    pub const fn grade(&self) -> Grade {
        self.grade
    }

    /// Returns the index of the violated property that the outcome is about, if any.
    #[must_use]
    pub const fn property(&self) -> Option<usize> {
        self.property
    }

    /// Returns the inputs that were removed, with [`without`], to make the replay that the reason
    /// describes.
    #[must_use]
    pub fn remedy(&self) -> &[Cause] {
        &self.remedy
    }

    /// Returns the translated title. The title of a violation names the property.
    #[must_use]
    pub fn title(&self) -> &str {
        &self.title
    }

    /// Returns the title to show above a picture. This title names a violation in the system's own
    /// terms, such as "Stale read".
    #[must_use]
    pub fn heading(&self, spec: &Spec) -> String {
        let has_own_name = self.kind == OutcomeKind::Violated
            && registry::system(spec.name).topic() != Topic::Consensus;
        let violated = self.property.filter(|_| has_own_name);
        match violated.and_then(|index| spec.properties.get(index)) {
            Some(property) => spec.violation(property.name),
            None if self.grade == Grade::Unchecked => t(story::BeatRole::Result.title()).into(),
            None => self.title.clone(),
        }
    }

    /// Returns the kind of outcome.
    #[must_use]
    pub const fn kind(&self) -> OutcomeKind {
        self.kind
    }

    /// Returns all sentences of the ending as one text.
    #[must_use]
    pub fn text(&self) -> String {
        self.paragraphs().join(" ")
    }

    /// Returns the sentences of the ending in up to three paragraphs: the result with its witness,
    /// the causes, and the remaining notes.
    #[must_use]
    pub fn paragraphs(&self) -> Vec<String> {
        let witness = self.witness.as_deref().unwrap_or_default();
        let causes = Vec::from_iter(self.cause_sentences.iter().map(|cause| &*cause.text));
        let mut paragraphs = vec![
            word::joined(&[&self.result, witness]),
            causes.join(" "),
            self.notes.join(" "),
        ];
        paragraphs.retain(|paragraph| !paragraph.is_empty());
        paragraphs
    }

    /// Returns the sentence that says what happened: the witness of a violation, or else the
    /// result.
    #[must_use]
    pub fn main_sentence(&self) -> &str {
        self.witness.as_ref().unwrap_or(&self.result)
    }

    /// Returns the main sentence, followed by the first cause if both fit into a caption.
    #[must_use]
    pub fn brief(&self) -> String {
        self.with_first_cause(self.main_sentence(), "", Time::NEVER)
    }

    /// Returns the short ending at the instant `now`: what happened, the first cause if it fits,
    /// and any other violation so far. A witness that may be out of date is replaced by the result.
    #[must_use]
    pub fn ending(&self, now: Time) -> String {
        let past = (self.past_violation.as_ref()).filter(|past| past.from <= now);
        match past {
            Some(past) if self.kind == OutcomeKind::Violated => {
                self.with_first_cause(&past.sentence, "", now)
            }
            Some(past) => self.with_first_cause(&self.result, &past.sentence, now),
            None => self.with_first_cause(self.main_sentence(), "", now),
        }
    }

    /// Joins `opening` and `closing`, with the first cause between them if that cause is known by
    /// `now` and fits.
    fn with_first_cause(&self, opening: &str, closing: &str, now: Time) -> String {
        let cause = (self.cause_sentences.first()).filter(|cause| cause.known_from <= now);
        let with_cause = cause.map(|cause| word::joined(&[opening, &cause.text, closing]));
        with_cause
            .filter(|with_cause| with_cause.chars().count() <= MAX_SHORT_LENGTH)
            .unwrap_or_else(|| word::joined(&[opening, closing]))
    }

    /// Returns the voters for each of the two conflicting values, if agreement was violated.
    #[must_use]
    pub const fn quorums(&self) -> Option<&[Vec<NodeId>; 2]> {
        self.quorums.as_ref()
    }

    /// Returns the picture that illustrates the reason, if there is one.
    #[must_use]
    pub const fn figure(&self) -> Option<&Figure> {
        self.figure.as_ref()
    }

    /// Returns the JSON for the field `outcome` of a report.
    pub(crate) fn to_value(&self) -> Value {
        let causes = Value::from_iter(self.causes.iter().map(Cause::to_value));
        let mut value = json!({ "kind": self.kind.name(), "says": self.text(),
            "causes": causes, "confirmed": self.is_confirmed });
        if let Some(bottleneck) = &self.bottleneck {
            value["bottleneck"] = bottleneck.clone();
        }
        if let Some(quorums) = self.quorums() {
            value["quorums"] = json!(quorums);
        }
        value
    }
}

/// Returns the explainer for code that a story reaches. Calling [`explainer()`] there would also
/// link the code for reasons.
fn story_explainer(scenario: &Scenario) -> Explainer {
    registry::system(scenario.spec.name).story_explainer()
}

fn explainer(scenario: &Scenario) -> &'static Explainer {
    let declared = registry::system(scenario.spec.name).explainer();
    declared.unwrap_or(&Explainer::GENERAL)
}

/// Returns whether the scenario's system declares that `name` has this meaning.
fn means(scenario: &Scenario, name: &str, meaning: Meaning) -> bool {
    registry::system(scenario.spec.name).means(name, meaning)
}

/// Returns the outcome of a run, or `None` if the run has neither ended nor violated a property.
#[must_use]
pub fn explain_blocking(world: &dyn World) -> Option<Outcome> {
    slices::finish(explain(world))
}

/// Simulates a scenario up to `at`, and returns the outcome at that instant. The work is done in
/// [`slices`].
pub async fn explain_at(scenario: &Scenario, at: Time) -> Option<Outcome> {
    let world = Trials::with_budget(u64::MAX)
        .run_until(scenario, at, &|_| false)
        .await?;
    explain(&*world).await
}

/// Like [`explain_blocking`], but works in [`slices`].
pub async fn explain(world: &dyn World) -> Option<Outcome> {
    let evidence = match subject::main_violation(world).await {
        Some(violation) => Evidence::of_violation(world, violation).await,
        None if world.ended() => Evidence::of_end(world).await,
        None => return None,
    };
    Some(word::outcome(&evidence))
}

/// Returns each occasion on which another node has taken over as the leader.
pub(crate) async fn changes_of_leader(world: &dyn World) -> Vec<measure::leaders::Failover> {
    let explainer = explainer(world.scenario());
    let trials = Trials::of(world);
    measure::leaders::history(world, explainer, &trials)
        .await
        .changes
}

/// Returns only the kind of an ended run's outcome, which is cheaper than [`explain_blocking`].
#[must_use]
pub fn kind_of(world: &dyn World) -> OutcomeKind {
    slices::finish(kind_within(world, &Trials::of(world)))
}

/// Like [`kind_of`], but works in [`slices`] and within the budget of `trials`.
pub async fn kind_within(world: &dyn World, trials: &Trials) -> OutcomeKind {
    judge(world, trials).await.kind
}

/// Returns whether an ended run has work left.
#[must_use]
pub fn is_unfinished(world: &dyn World) -> bool {
    backlog(world).remains(world)
}

/// Returns the system's bound on faults at the run's present instant.
#[must_use]
pub fn bound(world: &dyn World) -> Option<Bound> {
    let scenario = world.scenario();
    let of_settings = registry::system(scenario.spec.name).bound();
    Some(of_settings(scenario)?.amid(world, backlog(world).electorates))
}

fn backlog(world: &dyn World) -> Backlog {
    registry::system(world.scenario().spec.name).backlog()
}

/// Runs a scenario to its end. Returns `None` if that takes more than `max_steps`.
#[must_use]
pub fn finished(scenario: &Scenario, max_steps: u64) -> Option<Box<dyn World>> {
    let mut world = open(scenario);
    world.run_until(Time::NEVER, max_steps).then_some(world)
}

/// Returns the severity and the time of the violation that a run's outcome may explain, if there is
/// one.
#[must_use]
pub fn violation(world: &dyn World) -> Option<(u8, Time)> {
    FirstViolation::leading(world)
        .map(|violation| (violation.property.severity, violation.witness.at))
}
