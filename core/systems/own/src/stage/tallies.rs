//! Shows the echo and ready votes of a Byzantine broadcast on a server's card.
//!
//! All cards show the same broadcast: the one in which a correct server last got or cast a new
//! vote.

use super::Run;
use crate::delivery::Instance;
use crate::server::Server;
use crate::spec::diagnosis::correct_servers;
use crate::votes::ROUNDS;
use quorumscope_engine::base::json::clipped;
use quorumscope_engine::drawing::stage::{HeadlineMetric, Text};
use quorumscope_engine::t;

/// Returns the broadcast that the cards show, or `None` until the run has had an echo.
fn shown<'a>(run: &Run<'a>) -> Option<&'a Instance> {
    run.world
        .kinds()
        .iter()
        .find(|kind| kind.name == ROUNDS[0])?;
    let latest_polls =
        correct_servers(run.world).filter_map(|(_, server)| server.votes.latest.as_ref());
    latest_polls.max().map(|latest| &latest.1)
}

/// Returns the headline figure that names the broadcast on the cards.
pub(super) fn figure(run: &Run<'_>) -> Option<HeadlineMetric> {
    let instance = shown(run)?;
    let id = clipped(&instance.id());
    let sender = clipped(&instance.sender());
    Some(HeadlineMetric::new(
        t!("votes in broadcast"),
        t!("{id} of {sender}", id, sender),
    ))
}

/// Returns a line for each round of votes, as in `echo: 2×11, 1×22`. A traitor gets none.
pub(super) fn lines(run: &Run<'_>, server: &Server) -> Option<[Text; 2]> {
    let poll = server
        .votes
        .of(shown(run).filter(|_| server.traitor.is_none())?);
    Some(ROUNDS.map(|round| {
        let tallies = poll.into_iter().flat_map(|poll| &poll.tallies);
        let received = tallies.filter(|tally| tally.kind == round && tally.received() > 0);
        let counts = Vec::from_iter(
            received.map(|tally| format!("{}×{}", tally.received(), clipped(&tally.message))),
        );
        let counts = if counts.is_empty() {
            "–".into()
        } else {
            counts.join(", ")
        };
        Text::from(format!("{round}: {counts}"))
            .or(format!("{} {counts}", round[..1].to_uppercase()))
    }))
}
