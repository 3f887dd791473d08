//! Defines the election events that servers record for charts and metrics.
//!
//! A server records an event with `out.note`, and observers read it back from the run's history.
//! The engine stores each event as an [`Annotation`], a type that all systems share. Only this
//! module knows how an [`ElectionEvent`] is encoded as an annotation.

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

/// A server's answer to a candidate: a granted vote, or the reason why the vote was denied.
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

    /// Returns the rule that leads to this outcome.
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

/// The kinds of `Task` under which events are encoded.
const CANDIDACY: u8 = 0;
const LEADERSHIP: u8 = 1;
const VOTE: u8 = 2;

impl ElectionEvent {
    /// Encodes the event as the beginning or end of a `Task`, whose `job` is the term. A vote also
    /// stores its candidate in `number`, and its outcome in `attempt`.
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

    /// Decodes an annotation. Returns `None` for the engine's own annotations, such as a crash.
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
