//! The outcome of a run, for the caption at rest.

use super::Run;
use quorumscope_engine::t;

/// How many processes decided which value.
pub(crate) fn conclusion(run: &Run<'_>) -> Option<String> {
    let deciders = |value| {
        run.nodes
            .iter()
            .filter(|node| node.decided == Some(value))
            .count()
    };
    let zeros = deciders(false);
    let ones = deciders(true);
    let all = run.nodes.len();
    Some(match (zeros, ones) {
        (0, 0) => t!("None of the {all} processes has decided", all),
        (0, count) | (count, 0) => t!(
            "{count} of {all} processes decided {value}",
            count,
            all,
            value = u8::from(ones > 0)
        ),
        _ => t!(
            "{zeros} of {all} processes decided 0, but {ones} decided 1",
            zeros,
            ones,
            all
        ),
    })
}
