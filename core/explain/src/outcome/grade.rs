//! Grades how well a run went. Every view takes its colour and its sign from this one judgement.
//!
//! [`Grade::of`] grades an ended run. [`Standing`] is the grade so far, which the page shows during
//! playback. [`Baseline`] grades a fault against the run without it, as a row of a table does.

use super::compare::diagnosis::{Finding, diagnose};
use super::measure::{Record, work};
use super::{Outcome, OutcomeKind, explainer, subject};
use quorumscope_engine::analysis::situation::FirstViolation;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::replay::trials::Trials;
use quorumscope_engine::world::World;

/// How well a run went, the worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Grade {
    /// A property is violated.
    Violated,
    /// Work has failed, or is left undone.
    Failed,
    /// The work was done, but at a price other than time, or without a guarantee.
    Doubtful,
    /// Nothing shows how the run went.
    Unchecked,
    /// The faults had no effect, so the run tests nothing.
    Untested,
    /// The work was done, and the properties hold.
    Good,
}

impl Grade {
    /// Grades an ended run from its finding and its record.
    pub(super) fn of(finding: &Finding, run: &Record) -> Self {
        match finding {
            _ if finding.property(run).is_some() => Self::Violated,
            _ if run.is_unfinished || run.requests.failed > 0 => Self::Failed,
            Finding::Unchecked(_) => Self::Unchecked,
            // No request has got a response, so no work shows how it went.
            Finding::Tolerated if run.requests.answered == 0 && run.requests.open() > 0 => {
                Self::Unchecked
            }
            Finding::NotAttacked(..) | Finding::TooLate => Self::Untested,
            Finding::Tolerated if run.has_timed_out || run.deposed().is_some() => Self::Doubtful,
            Finding::Tolerated if run.leaders.is_unstable() => Self::Doubtful,
            Finding::Tolerated | Finding::Normal => Self::Good,
            _ => Self::Doubtful,
        }
    }
}

/// What is known about a run at an instant when it has no violation to show.
#[derive(Clone, Copy, Debug)]
pub struct Progress<'a> {
    /// The run's outcome, once that is known and may be shown.
    pub outcome: Option<&'a Outcome>,
    /// Whether the run is over, and was meant to show an attack that did not take place.
    pub is_unattacked: bool,
    /// Whether the work is blocked now.
    pub is_stalled: bool,
    /// Whether a quorum is reachable, and a timeout is running that can replace the leader.
    pub may_replace_leader: bool,
    /// Whether a client has given up.
    pub has_failed_request: bool,
    /// Whether the run is about agreement, and no correct node has decided.
    pub lacks_decision: bool,
    /// Whether the run has ended.
    pub has_ended: bool,
    /// Whether any property has been checked.
    pub is_checked: bool,
    /// Whether the run has more traitors than its system tolerates.
    pub is_beyond_bound: bool,
}

/// How a run stands so far.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Standing<'a> {
    /// The attack that the run was meant to show did not take place.
    Unattacked,
    /// The outcome is known, and its grade is worse than good.
    Judged(&'a Outcome),
    /// The work waits for a new leader, which a timeout can bring about.
    AwaitsLeader,
    /// The work is blocked.
    Stalled,
    /// A client has given up.
    RequestsFailed,
    /// The run has not reached a decision yet, or its outcome is good because no decision was due.
    Undecided,
    /// The run has ended without a decision, and there is no outcome to say whether one was due.
    NeverDecided,
    /// No property has been checked.
    Unchecked,
    /// The properties hold, but without a guarantee.
    Unguaranteed,
    /// The properties hold.
    Holds,
}

impl<'a> Standing<'a> {
    /// Determines how a run stands. A known outcome overrules what the present instant suggests.
    #[must_use]
    pub fn of(progress: Progress<'a>) -> Self {
        let has_failed = (progress.outcome).is_some_and(|outcome| outcome.kind().is_failure());
        match progress.outcome {
            _ if progress.is_unattacked && !has_failed => Self::Unattacked,
            Some(outcome) if outcome.grade() != Grade::Good => Self::Judged(outcome),
            None if progress.is_stalled && progress.may_replace_leader => Self::AwaitsLeader,
            None if progress.is_stalled => Self::Stalled,
            None if progress.has_failed_request => Self::RequestsFailed,
            None if progress.lacks_decision && progress.has_ended => Self::NeverDecided,
            _ if progress.lacks_decision => Self::Undecided,
            _ if !progress.is_checked => Self::Unchecked,
            None if progress.is_beyond_bound => Self::Unguaranteed,
            _ => Self::Holds,
        }
    }

    /// Returns the grade so far.
    #[must_use]
    pub const fn grade(self) -> Grade {
        match self {
            Self::Unattacked => Grade::Untested,
            Self::Judged(outcome) => outcome.grade(),
            Self::Stalled | Self::RequestsFailed | Self::NeverDecided => Grade::Failed,
            Self::Undecided | Self::Unchecked => Grade::Unchecked,
            Self::AwaitsLeader | Self::Unguaranteed => Grade::Doubtful,
            Self::Holds => Grade::Good,
        }
    }
}

/// An outcome without its reason, which is cheaper to compute.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Judgement {
    /// What became of the run.
    pub kind: OutcomeKind,
    /// How well the run went.
    pub grade: Grade,
    /// The index of the violated property that the judgement is about.
    pub property: Option<usize>,
    /// The leaders that were replaced while they worked, and when.
    pub deposed: Vec<(NodeId, Time)>,
    /// How many more requests fail than in its [`Baseline`], if some fail in both.
    pub added_failures: Option<usize>,
}

/// Judges an ended run, in [`slices`](quorumscope_engine::replay::slices).
pub async fn judge(world: &dyn World, trials: &Trials) -> Judgement {
    judge_given(world, subject::main_violation(world).await, trials).await
}

async fn judge_given(
    world: &dyn World,
    subject: Option<FirstViolation<'_>>,
    trials: &Trials,
) -> Judgement {
    if let Some(violation) = subject {
        return Judgement {
            kind: OutcomeKind::Violated,
            grade: Grade::Violated,
            property: Some(violation.index),
            deposed: Vec::new(),
            added_failures: None,
        };
    }
    let (run, finding) = diagnose(world, explainer(world.scenario()), trials).await;
    Judgement {
        kind: finding.kind(),
        grade: Grade::of(&finding, &run),
        property: finding.property(&run),
        deposed: run.leaders.deposed,
        added_failures: None,
    }
}

/// An ended run without faults, against which runs with a fault are graded.
///
/// A property that the baseline gives up by design counts against none of those runs, and the
/// requests that it loses are a price that all of them pay. No fault gets a better grade than its
/// absence.
pub struct Baseline {
    world: Box<dyn World>,
    grade: Grade,
}

impl Baseline {
    /// Creates a baseline from an ended run, and grades that run against itself.
    pub async fn new(world: Box<dyn World>) -> Self {
        let mut baseline = Self {
            world,
            grade: Grade::Good,
        };
        baseline.grade = baseline.judge(&*baseline.world, true).await.grade;
        baseline
    }

    /// Returns the run without faults.
    #[must_use]
    pub fn world(&self) -> &dyn World {
        &*self.world
    }

    /// Judges the same run with a fault. `has_acted` says whether the fault did what it was meant
    /// to show.
    pub async fn judge(&self, world: &dyn World, has_acted: bool) -> Judgement {
        let subject = subject::added(world, self.world());
        let mut judgement = judge_given(world, subject, &Trials::of(world)).await;
        let baseline_failures = work::requests(self.world()).failed;
        if judgement.kind == OutcomeKind::RequestsFailed && baseline_failures > 0 {
            judgement.added_failures = Some(
                work::requests(world)
                    .failed
                    .saturating_sub(baseline_failures),
            );
        }
        let own_grade = match judgement.added_failures {
            Some(0) => Grade::Doubtful,
            _ => judgement.grade,
        };
        judgement.grade = match own_grade {
            Grade::Violated | Grade::Failed => own_grade,
            // If the run fails without faults, a fault that spares it the failure does so by luck.
            _ if own_grade == Grade::Untested || !has_acted || self.grade <= Grade::Failed => {
                Grade::Untested
            }
            _ => own_grade.min(self.grade),
        };
        judgement
    }
}
