//! Lays out the generals' transcripts as tables, with one table for each round and each path that
//! is relayed in that round.

use super::named;
use crate::audit::{order_of, path_of};
use crate::path::Path;
use quorumscope_engine::audit::{Audit, Statement};
use quorumscope_engine::declarations::log_format::LogFormat;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;

pub(crate) const LOG_FORMAT: LogFormat = LogFormat {
    topic: |statement| {
        let before = earlier(statement)
            .into_iter()
            .fold(Path::default(), Path::then);
        [statement.view.into(), before.number(), 0]
    },
    heading,
    value: |_, _, statement| (statement.value, named(order_of(statement))),
    ..LogFormat::PLAIN
};

/// Returns the generals through whom an order came to its sender.
fn earlier(statement: &Statement) -> Vec<NodeId> {
    let mut generals: Vec<NodeId> = path_of(statement).names().collect();
    generals.pop();
    generals
}

fn heading(audit: &Audit<'_>, statement: &Statement) -> String {
    let membership = &audit.scenario().membership;
    let round = statement.view;
    let names: Vec<_> = earlier(statement)
        .iter()
        .map(|general| membership.short(*general))
        .collect();
    if names.is_empty() {
        t!("Round {round}: orders", round)
    } else {
        t!(
            "Round {round}: the order from {path}, relayed",
            round,
            path = names.join(" → ")
        )
    }
}
