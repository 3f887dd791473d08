//! The verdict on a run so far: its gravest violation, its outcome, a stall, or that its properties
//! hold.

use crate::run::present::Present;
use quorumscope_engine::analysis::situation::Violation;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::overview::Topic;
use quorumscope_engine::model::spec::Focus;
use quorumscope_engine::text::times::rounded;
use quorumscope_engine::{t, text};
use quorumscope_explain::outcome::{Grade, Outcome, OutcomeKind, Progress, Standing};
use quorumscope_systems::declared::explains_outcomes;

/// The verdict while no node has decided. A system can give it another name among its labels.
const NO_DECISION: &str = text!("No decision");

/// What is known of a run besides its present state, and may be shown.
#[derive(Clone, Copy, Debug, Default)]
pub struct Known<'a> {
    /// Its outcome.
    pub outcome: Option<&'a Outcome>,
    /// Whether its system's bound fails at present.
    pub is_beyond_bound: bool,
    /// Whether its work is blocked although the correct nodes that can reach each other are a quorum.
    pub is_stalled_with_quorum: bool,
    /// Whether it is over, and was meant to show an attack that did not take place.
    pub is_unattacked: bool,
    /// Whether a client has given up, where no outcome tells it.
    pub has_failed_request: bool,
    /// Whether it is a demo, whose verdict speaks of requests and not of properties.
    pub is_demo: bool,
    /// What it is about.
    pub focus: Focus,
}

/// The verdict on a run up to an instant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    /// How well the run has gone.
    pub grade: Grade,
    /// Its text, in the page's language; empty while there is nothing to judge.
    pub text: String,
    /// The index of the violated property that it names, and the time of the violation.
    pub violation: Option<(usize, Time)>,
}

impl Verdict {
    /// The verdict on a run.
    #[must_use]
    pub fn of(present: &Present, known: Known<'_>) -> Self {
        // A demo's conclusion tells a violation even if the faults have not caused it.
        let decisive =
            (known.outcome).filter(|outcome| !known.is_demo || outcome.grade() != Grade::Good);
        let leads = |violation: &Violation<'_>| match decisive {
            Some(outcome) => outcome.property() == Some(violation.index),
            None => present.trade_off != Some(violation.property.name),
        };
        let name = |violation: Violation<'_>| present.spec.violation(violation.property.name);
        if let Some(violation) = Violation::gravest(&present.properties, &leads) {
            let at = violation.witness.at;
            let when = t!("at {time}", time = rounded(at.since(Time::ZERO).rounded()));
            return Self {
                grade: Grade::Violated,
                text: format!("{} {when}", name(violation)),
                violation: Some((violation.index, at)),
            };
        }
        let (grade, text) = without_violation(present, known);
        // What a run gives up matters more than what it keeps.
        let text = match Violation::gravest(&present.properties, &|_| {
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

fn without_violation(present: &Present, known: Known<'_>) -> (Grade, String) {
    let is_consensus = Topic::of(present.spec.name) == Topic::Consensus;
    let is_checked = present.properties.iter().any(|property| property.checked);
    // Where agreement is checked only at the end, nodes may disagree until then.
    let tells_agreement = is_consensus
        && !(present.properties.iter()).any(|property| {
            property.promise.name == "agreement"
                && property.promise.is_state_based()
                && !property.checked
        });
    let has_decided = is_checked
        && (present.actors.iter()).any(|actor| actor.status.honest && actor.summary.done > 0);
    let tells_requests = known.focus == Focus::Requests;
    // Many properties are checked from the first event on, before anything could violate them.
    let has_evidence = if tells_requests {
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
        lacks_decision: tells_agreement && !has_decided,
        has_ended: present.ended,
        is_checked: has_evidence,
        // Absences bound progress; only traitors endanger agreement.
        is_beyond_bound: known.is_beyond_bound
            && present.actors.iter().any(|actor| !actor.status.honest)
            && (present.spec.is_programmable()
                || tells_agreement && explains_outcomes(present.spec.name)),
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
        Standing::Holds if tells_agreement => t!("Agreement holds"),
        Standing::Holds if known.is_demo || tells_requests => nothing_failed(present),
        Standing::Holds => return (standing.grade(), name_kept(present, known.focus)),
    };
    (standing.grade(), text.into())
}

/// Whether a correct node has a timeout that can still expire in this run.
fn has_timeout(present: &Present) -> bool {
    let mut statuses = present.actors.iter().map(|actor| actor.status);
    !present.ended
        && statuses.any(|status| status.up && status.honest && status.pending_timeout.is_some())
}

/// Names a property that was checked and holds: that in focus, or else the gravest.
fn name_kept(present: &Present, focus: Focus) -> String {
    let kept = (present.properties.iter().rev()).filter(|status| status.is_satisfied());
    let named = kept.max_by_key(|status| {
        if focus == Focus::Property(status.promise.name) {
            u8::MAX
        } else {
            status.promise.severity
        }
    });
    named.map_or_else(String::new, |status| {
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
