//! The steps in which votes are counted.

use crate::kinds;
use quorumscope_engine::declarations::overview::Voting;

pub(crate) const PREVOTE: Voting = Voting::new(&[kinds::PREVOTE.name], &[kinds::PROPOSAL.name]);

pub(crate) const ALL: &[Voting] = &[PREVOTE, Voting::new(&[kinds::PRECOMMIT.name], &[])];
