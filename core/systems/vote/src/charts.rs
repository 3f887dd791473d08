//! The vote's chart, which shows each process's estimate and the valence of every round.
//!
//! The *valence* of a round says which values can still be decided. A round is *bivalent* if the
//! order of messages can still lead to either value, and *univalent* otherwise. An endless run
//! shows up as a vote that stays bivalent in every round.
//!
//! Numbers in brackets refer to the rules in `docs/systems/vote.md`.

use crate::spec::settings;
use crate::spec::stages::index::BEGINS_FOR_1;
use quorumscope_engine::declarations::chart::{
    Chart, ChartShape, ChartSource, Head, Key, Look, Matrix, Plot,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};

/// The vote's charts, in the order of their tabs.
pub(super) const ALL: &[&Chart] = &[&ROUNDS];

const ROUNDS: Chart = Chart::new("rounds", ChartSource::Run(plot))
    .title("Bivalence")
    .question("Bivalence: which values can still be decided?");

const fn key(name: &'static str, style: Look) -> Key {
    Key { name, style }
}

const STATES: &[Key] = &[
    key("0", Look::Main),
    key("1", Look::Warn),
    key(text!("bivalent"), Look::Faint),
];
/// The valence of a round in which either value can still be decided. The other valences are 0 and 1.
pub(super) const BOTH: u8 = 2;

/// The most rounds that get a column. Earlier rounds are left out.
const MAX_ROUNDS: usize = 40;

/// Builds a matrix with a column per round, a row of estimates per process, and a last row for the
/// valence.
fn plot(world: &dyn World) -> Plot {
    let membership = &world.scenario().membership;
    let nodes = (0..membership.total()).map(NodeId);
    let histories: Vec<_> = nodes
        .map(|node| {
            let log = world.details(node).log;
            let estimates = log
                .iter()
                .map(|cell| Some(u8::from(cell.stage? == BEGINS_FOR_1)));
            (node, estimates.collect::<Vec<_>>())
        })
        .collect();
    let round_count = histories
        .iter()
        .map(|(_, estimates)| estimates.len())
        .max()
        .unwrap_or(0);
    let first_shown = round_count.saturating_sub(MAX_ROUNDS);
    let of = |estimates: &[Option<u8>], round: usize| estimates.get(round).copied().flatten();
    let mut rows: Vec<(Head, Vec<Option<u8>>)> = histories
        .iter()
        .map(|(node, estimates)| {
            let summary = world.summary(*node);
            let decision = if summary.done > 0 {
                t(summary.phase)
            } else {
                ""
            };
            let head = Head {
                name: membership.short(*node),
                node: Some(*node),
                note: decision.into(),
                ..Head::default()
            };
            (
                head,
                (first_shown..round_count)
                    .map(|round| of(estimates, round))
                    .collect(),
            )
        })
        .collect();
    let coin = world.scenario().settings.flag(settings::COIN.name);
    // A round's valence is known only once every process has begun the round.
    let possible = |round: usize| {
        let estimates_of_round = histories.iter().map(|(_, estimates)| of(estimates, round));
        possible(&estimates_of_round.collect::<Option<Vec<u8>>>()?, coin)
    };
    let possible: Vec<Option<u8>> = (first_shown..round_count).map(possible).collect();
    let latest_valence = possible.iter().rev().flatten().next().copied();
    let decided = histories
        .iter()
        .filter(|(node, _)| world.summary(*node).done > 0);
    let decided = decided.count();
    rows.push((
        Head {
            name: t!("valence").into(),
            group: 1,
            ..Head::default()
        },
        possible,
    ));
    let column = |round: usize| Head {
        name: (round + 1).to_string(),
        ..Head::default()
    };
    Plot {
        caption: caption(decided, histories.len(), latest_valence, round_count),
        shape: ChartShape::Matrix(Matrix {
            of: (text!("process"), text!("round")),
            states: STATES,
            rows,
            columns: (first_shown..round_count).map(column).collect(),
        }),
    }
}

/// Returns the valence of a round that starts with these estimates: 0, 1 or [`BOTH`] [19].
pub(super) fn possible(votes: &[u8], coin: bool) -> Option<u8> {
    let ones = votes.iter().filter(|vote| **vote == 1).count();
    Some(match ones {
        0 => 0,
        ones if ones == votes.len() => 1,
        _ if coin => BOTH,
        // No process can see a majority for 1, and without a proposal each falls back to 0.
        ones if 2 * ones <= votes.len() => 0,
        _ => BOTH,
    })
}

/// Returns the chart's caption: how many processes have decided or, if none has, the last round's
/// valence.
fn caption(decided: usize, total: usize, valence: Option<u8>, round: usize) -> String {
    match (decided, valence) {
        (0, Some(BOTH)) => t!(
            "In round {last} the configuration is still bivalent: either value can be decided.",
            last = round
        ),
        (0, Some(value)) => t!(
            "The configuration is univalent: only {value} can be decided, whatever the message order.",
            value
        ),
        (0, None) => t!("The first round has begun.").into(),
        (count, _) => t!("{some} of {all} have decided.", some = count, all = total),
    }
}
