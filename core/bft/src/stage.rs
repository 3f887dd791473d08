//! Describes how requests and clients appear on the stage.
//!
//! A request has the same short name, such as `m3`, and the same colour in every protocol and in
//! every picture. This module derives both from the request's number, and builds the card of a
//! client. The submodules add the rings of votes, and the values of a run that stores keys.

pub mod rings;
pub mod stored;

use crate::request::NULL;
use quorumscope_engine::analysis::operations::Operations;
use quorumscope_engine::audit::Audit;
use quorumscope_engine::check::property::Witness;
use quorumscope_engine::drawing::stage::{
    Card, Cell, Cells, Fill, Hue, MainValue, Row, Text, Tone,
};
use quorumscope_engine::model::protocol::{NodeId, Op, value_name};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_engine::trace::Transit;
use quorumscope_engine::trace::event_log::{EventLog, Executed};
use quorumscope_engine::world::World;

/// The placeholder for every digest that no proposal has carried. All such digests share one
/// placeholder, because a faulty server can invent any number of them.
pub const INVENTED: u64 = u64::MAX;

/// Returns the name that is shown for an [`INVENTED`] digest.
#[must_use]
pub fn forged() -> &'static str {
    t!("forged")
}

/// Returns a short name for a batch, or `empty` if the batch has no requests.
///
/// Requests are numbered across all clients, as in `m3`. A conflicting request with the same
/// timestamp is `m3b`, and a batch of three that starts with `m3` is `m3+2`.
#[must_use]
pub fn batch_name(world: &dyn World, batch: &[Op], empty: &str) -> String {
    let Some((op, others)) = batch.split_first() else {
        return empty.into();
    };
    let name = Operations::of(world).compact(&op.to_string());
    match others.len() {
        0 => name,
        others => format!("{name}+{others}"),
    }
}

/// Returns the colour of a batch in all pictures: the colour of its first request, or grey if the
/// batch is empty.
#[must_use]
pub fn batch_hue(world: &dyn World, batch: &[Op]) -> Hue {
    (batch.first()).map_or(Hue::SLATE, |op| request_hue(Operations::of(world), *op))
}

fn request_hue(names: Operations<'_>, op: Op) -> Hue {
    Hue::of_request(names.value(op.client, op.number) + u64::from(op.variant))
}

/// Returns the colour of the request that a message is about, for `Spec::value_hue`.
#[must_use]
pub fn message_hue(scenario: &Scenario, log: &EventLog, transit: &Transit) -> Option<Hue> {
    let names = Operations::new(scenario, Some(log));
    if let Some(op) = stored::answered(scenario, log, transit) {
        return Some(stored::result_cell(names, op, transit.label.digest).hue);
    }
    Some(request_hue(names, names.carried(transit)?))
}

/// Returns the rank and the name of the batch with this digest, for `Values::name`. Requests rank
/// by their number, before the empty batch and invented digests.
#[must_use]
pub fn ranked_name(world: &dyn World, digest: u64, empty: &str) -> (u64, Text) {
    let batch = match world.event_log().value(digest) {
        Some(batch) => &batch[..],
        None if digest == NULL => &[],
        None => return (INVENTED, Text::from(forged()).or("?")),
    };
    // Each request has two ranks: an even rank for the original, and the next rank for an altered
    // variant.
    let rank = batch.first().map_or(INVENTED - 1, |op| {
        2 * Operations::of(world).value(op.client, op.number) + u64::from(op.variant > 0)
    });
    (rank, batch_name(world, batch, empty).into())
}

/// Returns the value that a proposal or a vote with this digest states, for `Values::stated`. Every
/// unknown digest maps to [`INVENTED`].
#[must_use]
pub fn stated_value(log: &EventLog, digest: u64) -> u64 {
    if digest == NULL || log.value(digest).is_some() {
        digest
    } else {
        INVENTED
    }
}

/// Finds one of the conflicting executions in a violation of agreement. `index` selects the node
/// and the value from the witness.
#[must_use]
pub fn execution<'a>(log: &'a EventLog, witness: &Witness, index: usize) -> Option<&'a Executed> {
    // Search only what the node had executed by the time of the violation.
    let executed = log.executed[witness.nodes.get(index)?.index()].iter();
    let mut executed = executed.take_while(|entry| entry.at <= witness.at);
    let value = witness.values.get(index)?;
    executed.find(|entry| entry.sequence == witness.sequence && value_name(&entry.ops) == *value)
}

/// Returns the gauge that shows a node's votes towards a quorum. The gauge shows `text` instead
/// while the node is down or counts no votes.
#[must_use]
pub fn vote_gauge(world: &dyn World, node: NodeId, text: Text) -> Row {
    /// The most votes whose marks on the gauge can be counted at a glance.
    const MAX_COUNTABLE: u32 = 5;
    let mut row = world.votes_row(node);
    // When the marks already show the count, a narrow card uses its text to say which kind of votes
    // these are.
    if let (Row::Arc { of, text, .. }, Some(votes)) = (&mut row, world.summary(node).votes)
        && *of <= MAX_COUNTABLE
    {
        text.short = votes.kind.into();
    }
    match row {
        Row::Arc { of: 1.., .. } if world.node_status(node).up => row,
        _ => Row::Arc {
            held: 0,
            of: 0,
            hue: Hue::SLATE,
            text,
        },
    }
}

/// Returns a client's card, which shows its matching replies and its latest request.
#[must_use]
pub fn client_card(world: &dyn World, node: NodeId) -> Card {
    let mut card = world.default_card(node);
    let summary = world.summary(node);
    if summary.phase == "retrying" {
        card.tag = Text::from(t!("retrying")).toned(Tone::Warn);
    }
    // The text of the default card's last row becomes the fallback text of the gauge.
    let answered = match card.rows.pop() {
        Some(Row::Line(text, _)) => text,
        _ => Text::default(),
    };
    card.rows = vec![
        vote_gauge(world, node, answered),
        latest_request(world, node),
    ];
    card
}

/// Returns the rank and the name of a digest in the tables of transcripts. Requests rank by their
/// number, before the empty batch and digests that no proposal has carried.
#[must_use]
pub fn ranked(world: &dyn World, audit: &Audit<'_>, digest: u64, empty: &str) -> (u64, String) {
    const NULL_RANK: u64 = 1 << 62;
    // Each request has two ranks, for the original and for an altered variant. An unknown digest is
    // shifted so that its rank cannot overflow.
    match audit.requests(digest) {
        Some(batch @ [op, ..]) => {
            let number = Operations::of(world).value(op.client, op.number);
            let rank = 2 * number + u64::from(op.variant > 0);
            (rank, batch_name(world, batch, empty))
        }
        _ if digest == NULL => (NULL_RANK, empty.into()),
        _ => (NULL_RANK + 1 + (digest >> 2), t!("unknown").into()),
    }
}

/// Returns a client's main value: its latest request, which fills up as matching replies arrive.
#[must_use]
pub fn client_main_value(world: &dyn World, node: NodeId) -> MainValue {
    let mut main_value = MainValue::of_row(latest_request(world, node));
    if let Some(votes) = world.summary(node).votes {
        main_value.level = main_value
            .level
            .max(votes.held.min(votes.needed) as f32 / votes.needed.max(1) as f32);
    }
    main_value
}

/// Returns a row that shows the client's outstanding request, or else its last answered request.
fn latest_request(world: &dyn World, node: NodeId) -> Row {
    let summary = world.summary(node);
    let is_waiting = summary.slot > 0;
    let mut cells = Vec::new();
    let number = if is_waiting {
        summary.slot
    } else {
        summary.done
    };
    // Requests are numbered from 1, so 0 means that the client has sent none.
    if number > 0 {
        let batch = [Op::plain(node, number as u32, false)];
        let text = batch_name(world, &batch, "");
        let hue = batch_hue(world, &batch);
        let fill = if is_waiting {
            Fill::Tentative
        } else {
            Fill::Solid
        };
        cells.push(Cell::new(text, hue, fill, String::new()));
    }
    Row::Cells(Cells {
        cells,
        ..Cells::default()
    })
}
