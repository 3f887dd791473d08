//! The election history that servers record for charts and metrics.
//!
//! The engine stores an [`Annotation`], which is common to all systems. Only this module knows how an
//! [`ElectionEvent`] is encoded as one.

use crate::rules;
use quorumscope_engine::model::protocol::{NodeId, Rule};
use quorumscope_engine::trace::annotation::{Annotation, Task};

/// A server's change of role, or its answer to a candidate.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ElectionEvent {
    BecameCandidate {
        term: u32,
    },
    CandidacyEnded {
        term: u32,
        won: bool,
    },
    BecameLeader {
        term: u32,
    },
    SteppedDown {
        term: u32,
    },
    Voted {
        term: u32,
        candidate: NodeId,
        outcome: VoteOutcome,
    },
}

/// A vote, or the reason why it was denied.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum VoteOutcome {
    Granted,
    StaleTerm,
    AlreadyVoted,
    LogNotUpToDate,
    LeaderAlive,
}

impl VoteOutcome {
    const ALL: [Self; 5] = [
        Self::Granted,
        Self::StaleTerm,
        Self::AlreadyVoted,
        Self::LogNotUpToDate,
        Self::LeaderAlive,
    ];

    /// The rule that gives this outcome.
    pub(crate) const fn rule(self) -> &'static Rule {
        match self {
            Self::Granted => rules::VOTE,
            Self::StaleTerm => rules::OLD_TERM,
            Self::AlreadyVoted => rules::VOTED,
            Self::LogNotUpToDate => rules::STALE_LOG,
            Self::LeaderAlive => rules::LEADER_ALIVE,
        }
    }
}

const CANDIDACY: u8 = 0;
const LEADERSHIP: u8 = 1;
const VOTE: u8 = 2;

impl ElectionEvent {
    pub(crate) fn encode(self) -> Annotation {
        let task = |kind, job| Task {
            job,
            kind,
            number: 0,
            attempt: 1,
        };
        match self {
            Self::BecameCandidate { term } => Annotation::Began(task(CANDIDACY, term)),
            Self::CandidacyEnded { term, won } => Annotation::Ended(task(CANDIDACY, term), won),
            Self::BecameLeader { term } => Annotation::Began(task(LEADERSHIP, term)),
            Self::SteppedDown { term } => Annotation::Ended(task(LEADERSHIP, term), true),
            Self::Voted {
                term,
                candidate,
                outcome,
            } => {
                let vote = Task {
                    number: candidate.0.into(),
                    attempt: outcome as u16,
                    ..task(VOTE, term)
                };
                Annotation::Ended(vote, outcome == VoteOutcome::Granted)
            }
        }
    }

    /// `None` for the engine's own annotations, such as a crash.
    pub(crate) fn decode(annotation: Annotation) -> Option<Self> {
        let (task, result) = match annotation {
            Annotation::Began(task) => (task, None),
            Annotation::Ended(task, success) => (task, Some(success)),
            _ => return None,
        };
        let term = task.job;
        Some(match (task.kind, result) {
            (CANDIDACY, None) => Self::BecameCandidate { term },
            (CANDIDACY, Some(won)) => Self::CandidacyEnded { term, won },
            (LEADERSHIP, None) => Self::BecameLeader { term },
            (LEADERSHIP, Some(_)) => Self::SteppedDown { term },
            (VOTE, Some(_)) => Self::Voted {
                term,
                candidate: NodeId(task.number as u16),
                outcome: *VoteOutcome::ALL.get(usize::from(task.attempt))?,
            },
            _ => return None,
        })
    }
}
