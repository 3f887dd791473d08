//! Formats the signed statements that replicas have received as tables, with one table for each
//! view, sequence number and kind of message.

use super::EMPTY;
use crate::audit::COMMIT;
use crate::message::{NewView, ViewChange};
use quorumscope_bft::stage::ranked;
use quorumscope_engine::audit::{Audit, Statement};
use quorumscope_engine::declarations::log_format::LogFormat;
use quorumscope_engine::drawing::stage::Text;
use quorumscope_engine::t;
use quorumscope_engine::world::World;

pub(crate) const LOG_FORMAT: LogFormat = LogFormat {
    heading,
    value,
    settles: |statement| (statement.kind == COMMIT).then_some(statement.sequence),
    ..LogFormat::PLAIN
};

/// Returns the heading of the table that a statement belongs to.
fn heading(audit: &Audit<'_>, statement: &Statement) -> String {
    let kind = audit.kind(statement).title;
    let view = statement.view;
    if statement.body::<ViewChange>().is_some() {
        t!(
            "{kind}, view {view}: the requests that it lists",
            kind,
            view
        )
    } else if statement.body::<NewView>().is_some() {
        t!(
            "{kind}, view {view}: the requests that it proposes",
            kind,
            view
        )
    } else {
        let slot = statement.sequence;
        t!(
            "{kind}, view {view}, sequence number {slot}",
            kind,
            view,
            slot
        )
    }
}

/// Returns the rank and name of the request that a statement is about. For a VIEW-CHANGE or
/// NEW-VIEW with several requests, the name gives the first and the last.
fn value(world: &dyn World, audit: &Audit<'_>, statement: &Statement) -> (u64, Text) {
    let digests = match (statement.body::<ViewChange>(), statement.body::<NewView>()) {
        (Some(change), _) => change
            .prepared
            .iter()
            .map(|certificate| certificate.label().digest)
            .collect(),
        (_, Some(new_view)) => new_view
            .proposals
            .iter()
            .map(|proposal| proposal.digest)
            .collect(),
        _ => vec![statement.value],
    };
    let named = |digest: &u64| ranked(world, audit, *digest, EMPTY);
    let (rank, name) = match &digests[..] {
        [] => (u64::MAX, t!("none").into()),
        [only] => named(only),
        [first, between @ .., last] => {
            let (rank, first) = named(first);
            let last = named(last).1;
            let separator = if between.is_empty() { ", " } else { "…" };
            (rank, format!("{first}{separator}{last}"))
        }
    };
    (rank, name.into())
}
