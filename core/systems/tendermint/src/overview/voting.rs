//! Tells the page which messages make up Tendermint's two votes, prevote and precommit, so that it
//! can count and display them.

use crate::kinds;
use quorumscope_engine::declarations::overview::Voting;

pub(crate) const PREVOTE: Voting = Voting::new(&[kinds::PREVOTE.name], &[kinds::PROPOSAL.name]);

pub(crate) const ALL: &[Voting] = &[PREVOTE, Voting::new(&[kinds::PRECOMMIT.name], &[])];
