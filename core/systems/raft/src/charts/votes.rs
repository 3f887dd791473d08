//! Builds the chart that shows who voted for whom, and why votes were denied.
//!
//! The chart is a matrix with a row for each voter, and a column for each *candidacy*, which is one
//! candidate in one term. The data comes from the `ElectionEvent`s in the run's history.

use super::key;
use crate::history::{ElectionEvent, VoteOutcome};
use quorumscope_engine::declarations::chart::{
    Chart, ChartShape, ChartSource, Head, Key, Look, Matrix, Plot,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};

pub(super) const VOTES: Chart = Chart::new("votes", ChartSource::Run(plot))
    .title("Votes")
    .question("Which votes were granted, and why were others denied?");

/// The legend: a granted vote, then the reasons for a denial, in the order of [`VoteOutcome`].
const STATES: &[Key] = &[
    key("vote granted", Look::Main),
    key("denied: stale term", Look::Second),
    key("denied: already voted", Look::Faint),
    key("denied: log not up to date", Look::Warn),
    key("denied: leader is alive", Look::Good),
];

/// The number of most recent candidacies shown. Likewise, only the first `ROWS` servers are shown.
const COLUMNS: usize = 12;
const ROWS: u16 = 31;

fn plot(world: &dyn World) -> Plot {
    let membership = &world.scenario().membership;
    // Collect the candidacies, and each answer with its candidacy's column and its voter.
    let mut candidacies: Vec<(u32, NodeId)> = Vec::new();
    let mut replies: Vec<(usize, NodeId, VoteOutcome)> = Vec::new();
    for record in world.history() {
        let Some(ElectionEvent::Voted {
            term,
            candidate,
            outcome,
        }) = ElectionEvent::decode(record.annotation)
        else {
            continue;
        };
        let candidate = (term, candidate);
        let existing_column = candidacies.iter().rposition(|other| *other == candidate);
        let column = existing_column.unwrap_or_else(|| {
            candidacies.push(candidate);
            candidacies.len() - 1
        });
        replies.push((column, record.node, outcome));
    }
    let first_shown = candidacies.len().saturating_sub(COLUMNS);
    let head = |server: NodeId| Head {
        name: membership.short(server),
        node: Some(server),
        ..Head::default()
    };
    let row = |server: NodeId| {
        let mut states = vec![None; candidacies.len() - first_shown];
        let own_replies = replies.iter().filter(|(_, node, _)| *node == server);
        for (column, _, state) in own_replies.filter(|(column, ..)| *column >= first_shown) {
            states[column - first_shown] = Some(*state as u8);
        }
        (head(server), states)
    };
    let column = |(term, candidate): &(u32, NodeId)| Head {
        name: format!("{} T{term}", membership.short(*candidate)),
        ..Head::default()
    };
    let granted = replies
        .iter()
        .filter(|(.., state)| *state == VoteOutcome::Granted)
        .count();
    let denied = replies.len() - granted;
    Plot {
        caption: match candidacies.len() {
            0 => t!("No candidate has requested votes yet.").into(),
            1 => t!(
                "One candidacy: {yes:# vote|# votes} granted, {no} denied.",
                yes = granted,
                no = denied
            ),
            total => t!(
                "{all} candidacies: {yes:# vote|# votes} granted, {no} denied.",
                all = total,
                yes = granted,
                no = denied
            ),
        },
        shape: ChartShape::Matrix(Matrix {
            of: (text!("voter"), text!("candidate")),
            states: STATES,
            rows: (0..membership.servers().min(ROWS))
                .map(NodeId)
                .map(row)
                .collect(),
            columns: candidacies[first_shown..].iter().map(column).collect(),
        }),
    }
}
