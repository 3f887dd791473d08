//! Gives the verdict on a run so far, which is a grade and a few words.
//!
//! The verdict names the most severe violation of a property if there is one. Otherwise it gives
//! the run's outcome, reports a stall, or says that the properties hold. It uses only facts that
//! the viewer may see, which are gathered in [`Known`].
//!
//! The page and exported pictures both judge a run here, so that they agree.

use crate::present::{Present, RunReader};
use crate::visibility::{Fact, Visibility};
use quorumscope_engine::analysis::requests::Requests;
use quorumscope_engine::analysis::situation::FirstViolation;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::overview::Topic;
use quorumscope_engine::fault::names;
use quorumscope_engine::model::spec::Focus;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text::times::rounded;
use quorumscope_engine::{t, text};
use quorumscope_explain::outcome::{self, Grade, Outcome, OutcomeKind, Progress, Standing};
use quorumscope_systems::Presentation;

/// The verdict while no node has decided. A system can give it another name among its labels.
const NO_DECISION: &str = text!("No decision");

/// The number of events above which an outcome is computed only on request, because that takes
/// replays of the run.
const MAX_UNASKED_EVENTS: u64 = 1_000_000;

/// The facts about a run, beyond its present state, that are known and may be shown.
#[derive(Clone, Copy, Debug, Default)]
pub struct Known<'a> {
    /// The run's outcome, if it is known.
    pub outcome: Option<&'a Outcome>,
    /// Whether the run currently has more faults than its system's bound allows.
    pub is_beyond_bound: bool,
    /// Whether the work is blocked although the correct nodes that can reach each other are a
    /// quorum.
    pub is_stalled_with_quorum: bool,
    /// Whether the run is over, and was meant to show an attack that did not take place.
    pub is_unattacked: bool,
    /// Whether a client has given up on a request, in a run without an outcome that says so.
    pub has_failed_request: bool,
    /// Whether the run is a demo, whose verdict speaks of requests and not of properties.
    pub is_demo: bool,
    /// What the run is mainly about, such as its requests or one property.
    pub focus: Focus,
}

/// A run as its viewer sees it at the present instant.
#[derive(Clone, Copy)]
pub struct SeenRun<'a> {
    /// The run.
    pub reader: &'a RunReader,
    /// The run's state at the instant.
    pub present: &'a Present,
    /// The scenario on the stage, which tells whether the run is a demo.
    pub scenario: &'a Scenario,
    /// What the viewer may see.
    pub visibility: Visibility,
    /// Whether the run belongs to a lesson, where a program is expected to answer its requests.
    pub is_in_lesson: bool,
}

impl SeenRun<'_> {
    /// Gathers what may be shown of the run. `is_unattacked` is left to the caller, since it depends
    /// on the runs beside this one.
    #[must_use]
    pub fn known<'a>(&self, outcome: Option<&'a Outcome>) -> Known<'a> {
        let Self {
            reader, present, ..
        } = *self;
        let is_wanted = |fact| outcome.is_none() && self.visibility.allows(fact);
        let has_traitor = present.actors.iter().any(|actor| !actor.status.honest);
        // The requests of a program may fail by design.
        let counts_requests =
            is_wanted(Fact::OtherNodes) && (!present.spec.is_programmable() || self.is_in_lesson);
        let requests = counts_requests.then(|| reader.with_world(Requests::of));
        let is_stalled = present.board.headline.alert.is_some();
        let bound_holds = || Some(reader.with_world(outcome::bound)?.holds);
        Known {
            outcome,
            is_beyond_bound: has_traitor
                && is_wanted(Fact::Outcome)
                && bound_holds() == Some(false),
            is_stalled_with_quorum: is_stalled && bound_holds() == Some(true),
            is_unattacked: false,
            is_demo: Presentation::of(self.scenario).preset.is_some(),
            focus: reader.with_world(present.spec.focus),
            has_failed_request: requests.is_some_and(|all| all.failed > all.degraded),
        }
    }

    /// Returns the verdict on a run that is shown alone. A run `is_over` once it has ended, or only
    /// repeats itself.
    #[must_use]
    pub fn verdict(&self, outcome: Option<&Outcome>, is_over: bool) -> Verdict {
        let known = Known {
            is_unattacked: outcome.is_none()
                && self.visibility.allows(Fact::GlobalState)
                && is_over
                && self.has_only_idle_traitors(),
            ..self.known(outcome)
        };
        Verdict::of(self.present, known)
    }

    /// Returns whether the run has Byzantine nodes, and none of them has deviated from the
    /// protocol.
    fn has_only_idle_traitors(&self) -> bool {
        let script = (0..).zip(&self.scenario.script);
        let mut attacks = script
            .filter(|(_, action)| action.fault.name == names::CORRUPT)
            .peekable();
        self.reader.event_log(|log| {
            attacks.peek().is_some() && attacks.all(|(index, _)| log.warnings.contains_key(&index))
        })
    }
}

/// Returns the instant at which to compute the run's outcome, or `None` if the run has no outcome
/// yet.
///
/// A run has an outcome once it violates a property, or once it is over and no Byzantine node
/// awaits the user's choice.
#[must_use]
pub fn outcome_instant(present: &Present, has_violation: bool, is_over: bool) -> Option<Time> {
    let mut awaited = present.awaited.iter();
    let is_asking = awaited.any(|held| held.transit.sent == present.now);
    // Playback ends where only repeats are left, but the outcome is judged at the time limit.
    let at = if is_over { Time::NEVER } else { present.now };
    (has_violation || is_over && !is_asking).then_some(at)
}

/// Returns whether the replays for an outcome take so long that they are made only on request. One
/// step of a user's program can take longer than a frame, so programs count as costly unless
/// `replays_programs` is set.
#[must_use]
pub fn is_outcome_costly(present: &Present, replays_programs: bool) -> bool {
    present.events > MAX_UNASKED_EVENTS || present.spec.is_programmable() && !replays_programs
}

/// The verdict on a run up to an instant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    /// How well the run has gone.
    pub grade: Grade,
    /// The verdict in the page's language. Empty while there is nothing to judge.
    pub text: String,
    /// The index of the violated property that the verdict names, and the time of the violation.
    pub violation: Option<(usize, Time)>,
}

impl Verdict {
    /// Returns the verdict on a run.
    #[must_use]
    pub fn of(present: &Present, known: Known<'_>) -> Self {
        // A demo's conclusion reports a violation even if the faults have not caused it.
        let decisive_outcome =
            (known.outcome).filter(|outcome| !known.is_demo || outcome.grade() != Grade::Good);
        let leads = |violation: &FirstViolation<'_>| match decisive_outcome {
            Some(outcome) => outcome.property() == Some(violation.index),
            None => present.trade_off != Some(violation.property.name),
        };
        let name = |violation: FirstViolation<'_>| present.spec.violation(violation.property.name);
        if let Some(violation) = FirstViolation::gravest(&present.properties, &leads) {
            let at = violation.witness.at;
            let when = t!("at {time}", time = rounded(at.since(Time::ZERO).rounded()));
            return Self {
                grade: Grade::Violated,
                text: format!("{} {when}", name(violation)),
                violation: Some((violation.index, at)),
            };
        }
        let (grade, text) = without_violation(present, known);
        // A property that the run gives up by design matters more than the properties that it
        // keeps.
        let text = match FirstViolation::gravest(&present.properties, &|_| {
            grade == Grade::Good && !known.is_demo
        }) {
            None => text,
            Some(given_up) => match known
                .outcome
                .filter(|outcome| outcome.kind() != OutcomeKind::Normal)
            {
                Some(outcome) => outcome.title().into(),
                None => t!("{what}, by design", what = name(given_up)),
            },
        };
        Self {
            grade,
            text,
            violation: None,
        }
    }
}

/// Returns the grade and the text for a run in which no violation decides the verdict.
fn without_violation(present: &Present, known: Known<'_>) -> (Grade, String) {
    let is_consensus = registry::system(present.spec.name).topic() == Topic::Consensus;
    let is_checked = present.properties.iter().any(|property| property.checked);
    // Where agreement is checked only at the end, nodes may disagree until then.
    let is_about_agreement = is_consensus
        && !(present.properties.iter()).any(|property| {
            property.promise.name == "agreement"
                && property.promise.is_state_based()
                && !property.checked
        });
    let has_decided = is_checked
        && (present.actors.iter()).any(|actor| actor.status.honest && actor.summary.done > 0);
    let is_about_requests = known.focus == Focus::Requests;
    // Many properties are checked from the first event on, before anything could violate them.
    let has_evidence = if is_about_requests {
        is_checked && present.request_and_response_counts().1 > 0
    } else {
        has_decided || is_checked && (present.ended || known.outcome.is_some())
    };
    let leader = present.spec.words.leads.filter(|_| is_consensus);
    let standing = Standing::of(Progress {
        outcome: known.outcome,
        is_unattacked: known.is_unattacked,
        is_stalled: present.board.headline.alert.is_some(),
        may_replace_leader: leader.is_some()
            && known.is_stalled_with_quorum
            && has_timeout(present),
        has_failed_request: known.has_failed_request,
        lacks_decision: is_about_agreement && !has_decided,
        has_ended: present.ended,
        is_checked: has_evidence,
        // Missing nodes only limit progress. Only Byzantine nodes endanger agreement.
        is_beyond_bound: known.is_beyond_bound
            && present.actors.iter().any(|actor| !actor.status.honest)
            && (present.spec.is_programmable()
                || is_about_agreement && registry::system(present.spec.name).explains_outcomes()),
    });
    let text = match standing {
        Standing::Unattacked => t(OutcomeKind::NotAttacked.title()),
        Standing::Judged(outcome) if outcome.grade() == Grade::Unchecked => "",
        Standing::Judged(outcome) if known.is_demo && outcome.kind() == OutcomeKind::Normal => {
            nothing_failed(present)
        }
        Standing::Judged(outcome) => outcome.title(),
        Standing::AwaitsLeader => {
            let leader = leader.unwrap_or_default();
            return (
                standing.grade(),
                t!("Waiting for a working {leader}", leader),
            );
        }
        Standing::Stalled if is_consensus => t!("No progress"),
        Standing::Stalled => t!("Disrupted"),
        Standing::RequestsFailed => t(OutcomeKind::RequestsFailed.title()),
        Standing::Undecided | Standing::NeverDecided => t(present.spec.word(NO_DECISION)),
        Standing::Unchecked => "",
        Standing::Unguaranteed => t!("Holds, but not guaranteed"),
        Standing::Holds if is_about_agreement => t!("Agreement holds"),
        Standing::Holds if known.is_demo || is_about_requests => nothing_failed(present),
        Standing::Holds => return (standing.grade(), name_kept(present, known.focus)),
    };
    (standing.grade(), text.into())
}

/// Returns whether a correct node has a timeout that can still expire in this run.
fn has_timeout(present: &Present) -> bool {
    let mut statuses = present.actors.iter().map(|actor| actor.status);
    !present.ended
        && statuses.any(|status| status.up && status.honest && status.pending_timeout.is_some())
}

/// Returns a text that names a property that was checked and holds. The property in focus is
/// preferred, and otherwise the most severe one.
fn name_kept(present: &Present, focus: Focus) -> String {
    // The properties are reversed because `max_by_key` returns the last of equal maxima.
    let kept = (present.properties.iter().rev()).filter(|status| status.is_satisfied());
    let chosen = kept.max_by_key(|status| {
        if focus == Focus::Property(status.promise.name) {
            u8::MAX
        } else {
            status.promise.severity
        }
    });
    chosen.map_or_else(String::new, |status| {
        let title = present.spec.property_title(status.promise.name);
        t!("{title}: holds", title)
    })
}

fn nothing_failed(present: &Present) -> &'static str {
    if present.spec.words.jobs {
        t!("No job failed")
    } else {
        t!("No request failed")
    }
}
