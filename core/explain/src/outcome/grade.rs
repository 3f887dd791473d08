//! The one judgement of a run, from which every view takes its colour and its sign.

use super::compare::diagnosis::{Finding, diagnose};
use super::measure::Record;
use super::trials::Trials;
use super::{OutcomeKind, explainer, subject};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::NodeId;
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
    /// Nothing shows how it went.
    Unchecked,
    /// Its faults met nothing.
    Untested,
    /// The work was done, and its properties hold.
    Good,
}

impl Grade {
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
            Finding::Tolerated | Finding::Normal => Self::Good,
            _ => Self::Doubtful,
        }
    }
}

/// An outcome without its reason, which is cheaper.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Judgement {
    /// What became of the run.
    pub kind: OutcomeKind,
    /// How well it went.
    pub grade: Grade,
    /// The index of the violated property that it is about.
    pub property: Option<usize>,
    /// The leaders that were replaced while they worked, and when.
    pub deposed: Vec<(NodeId, Time)>,
}

/// Judges an ended run, in [`slices`](super::slices).
pub async fn judge(world: &dyn World, trials: &Trials) -> Judgement {
    if let Some(violation) = subject::of(world).await {
        return Judgement {
            kind: OutcomeKind::Violated,
            grade: Grade::Violated,
            property: Some(violation.index),
            deposed: Vec::new(),
        };
    }
    let (run, finding) = diagnose(world, explainer(world.scenario()), trials).await;
    Judgement {
        kind: finding.kind(),
        grade: Grade::of(&finding, &run),
        property: finding.property(&run),
        deposed: run.leaders.deposed,
    }
}
