//! The replicas' transcripts as tables: one for each view, sequence number and kind of message.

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
    settles: |it| (it.kind == COMMIT).then_some(it.sequence),
    ..LogFormat::PLAIN
};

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

/// The request of a vote, or the requests in a VIEW-CHANGE or a NEW-VIEW.
fn value(world: &dyn World, audit: &Audit<'_>, statement: &Statement) -> (u64, Text) {
    let digests = match (statement.body::<ViewChange>(), statement.body::<NewView>()) {
        (Some(change), _) => change.prepared.iter().map(|it| it.label().digest).collect(),
        (_, Some(new)) => new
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
            let gap = if between.is_empty() { ", " } else { "…" };
            (rank, format!("{first}{gap}{last}"))
        }
    };
    (rank, name.into())
}
