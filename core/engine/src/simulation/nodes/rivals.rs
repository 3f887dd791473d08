//! Remembers what Byzantine leaders have proposed, so that their accomplices can vote for it.
//!
//! A Byzantine leader may send different proposals to different nodes. Byzantine nodes collude, so
//! any of them can vote for the rival proposal, even if it never received that proposal.

use crate::model::protocol::{Message, Protocol};

/// How many proposals are kept. A vote follows its proposal closely.
const REMEMBERED: usize = 32;

/// The latest proposals of Byzantine nodes, oldest first.
#[derive(Clone)]
pub(super) struct Rivals<P: Protocol>(Vec<P::Msg>);

impl<P: Protocol> Rivals<P> {
    pub(super) const fn new() -> Self {
        Self(Vec::new())
    }

    /// Keeps a message, if it is a new proposal.
    pub(super) fn add(&mut self, msg: &P::Msg) {
        if P::is_proposal(msg) && self.0.iter().all(|known| known.label() != msg.label()) {
            self.0.drain(..self.0.len().saturating_sub(REMEMBERED - 1));
            self.0.push(msg.clone());
        }
    }

    /// Returns the same kind of vote, but for the latest other proposal with the same view and
    /// sequence number.
    pub(super) fn vote_in_place_of(&self, vote: &P::Msg) -> Option<P::Msg> {
        let vote_label = vote.label();
        let rival = self.0.iter().rfind(|proposal| {
            let proposal_label = proposal.label();
            (proposal_label.view, proposal_label.sequence) == (vote_label.view, vote_label.sequence)
                && proposal_label.digest != vote_label.digest
        })?;
        P::vote_for(vote, rival)
    }
}
