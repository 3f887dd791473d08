//! Builds the status cards that the stage shows for replicas and clients.
//!
//! A replica's card has a tag with its role, and three rows: a gauge of the votes that it is
//! collecting, the recent slots of its log, and its phase with the time left on its timer.
//! `main_value` gives the single value that sums up a node.

use super::rings::has_caught_up;
use super::{Run, request_name};
use crate::Pbft;
use crate::kinds::{self, KINDS};
use crate::replica::Replica;
use crate::replica::log::{Slot, Stage};
use crate::spec::stages::index::PREPARED;
use quorumscope_bft::stage::{batch_hue, client_card, client_main_value, vote_gauge};
use quorumscope_engine::analysis::operations::Operations;
use quorumscope_engine::drawing::stage::{
    Card, Cell, Cells, Fill, Hue, MainValue, Row, Text, Tone, duration,
};
use quorumscope_engine::model::protocol::{Claim, NodeId, Op, value_name};
use quorumscope_engine::t;
use quorumscope_engine::trace::EventKind;

/// The number of executed slots that a card shows. `AHEAD` more slots follow the last executed
/// slot.
const BEHIND: u64 = 10;
const AHEAD: u64 = 3;

pub(super) fn card(run: &Run<'_>, node: NodeId) -> Card {
    match run.node(node) {
        Pbft::Replica(replica) => replica_card(run, node, replica),
        Pbft::Client(_) => client_card(run.world, node),
    }
}

/// Returns the value that sums up a node.
///
/// For a replica, this is the request in the slot that it is working on, or else in its last
/// executed slot. The level is empty once the request is proposed, half full once it is prepared,
/// and full once it is committed.
pub(crate) fn main_value(run: &Run<'_>, node: NodeId) -> MainValue {
    let Pbft::Replica(replica) = run.node(node) else {
        return client_main_value(run.world, node);
    };
    if !replica.active && !has_caught_up(replica) {
        let text = Text::from(t!("view change")).or(t!("view {view}", view = replica.view));
        return MainValue::plain(text.toned(Tone::Warn));
    }
    let of_slot = |sequence| {
        let slot = replica.log.get(sequence)?;
        let (batch, level) = match (&slot.committed, &slot.accepted) {
            (Some(proof), _) => (proof.batch(), 1.0),
            (_, Some((_, batch))) if slot.stage == Stage::PrePrepared => (batch, 0.0),
            (_, accepted) => (&accepted.as_ref()?.1, 0.5),
        };
        Some(MainValue::new(
            request_name(run, batch),
            batch_hue(run.world, batch),
            level,
        ))
    };
    let last_executed = replica.last_executed;
    let checkpoint = || {
        (last_executed > 0).then(|| MainValue::new(checkpoint_name(last_executed), Hue::SLATE, 1.0))
    };
    of_slot(last_executed + 1)
        .or_else(|| of_slot(last_executed))
        .or_else(checkpoint)
        .unwrap_or_default()
}

/// Returns the name of a stable checkpoint. The short form is the range of sequence numbers that
/// the checkpoint covers.
fn checkpoint_name(sequence: u64) -> Text {
    Text::from(t!("checkpoint {sequence}", sequence)).or(format!("1–{sequence}"))
}

/// Returns a replica's role, together with its view once that is no longer 0.
fn role(replica: &Replica) -> Text {
    let view = replica.view;
    let in_view = t!("view {view}", view);
    match (replica.active, replica.is_primary(), view) {
        (false, ..) => Text::from(t!("wants view {view}", view))
            .or(in_view)
            .toned(Tone::Warn),
        (true, true, 0) => Text::from(t!("primary")).toned(Tone::Good),
        (true, true, _) => Text::from(t!("primary, view {view}", view))
            .or(t!("primary"))
            .toned(Tone::Good),
        (true, false, 0) => Text::from(t!("backup")),
        (true, false, _) => Text::from(t!("backup, view {view}", view)).or(in_view),
    }
}

fn replica_card(run: &Run<'_>, node: NodeId, replica: &Replica) -> Card {
    let is_up = run.world.node_status(node).up;
    let phase = match run.world.summary(node).phase {
        _ if !is_up => "",
        "view-change" => t!("view change"),
        "idle" if replica.is_behind() => t!("catching up"),
        "idle" if !replica.pending.is_empty() => t!("waiting"),
        phase => t(phase),
    };
    let time_left = run.timeout_left(node).filter(|_| is_up);
    let timer = Row::Meter {
        label: phase.into(),
        level: time_left,
        tone: Tone::Plain,
        note: time_left.map_or("", |_| t!("timeout")).into(),
    };
    // While no votes are being counted, show a pending timeout, which would start a view change.
    let status = match run
        .world
        .node_status(node)
        .pending_timeout
        .filter(|_| is_up)
    {
        Some((_, due)) => {
            let time = duration(due.since(run.now()));
            Text::from(t!("timeout in {time}", time)).or(time)
        }
        None => last_executed(run, replica),
    };
    Card {
        tag: role(replica),
        central: replica.active && replica.is_primary(),
        rows: vec![
            completed_prepares(run, node, replica)
                .unwrap_or_else(|| vote_gauge(run.world, node, status)),
            log(run, replica, AHEAD),
            timer,
        ],
        ..run.card(node)
    }
}

/// Returns a full gauge of PREPAREs at the instant when the replica becomes prepared, and `None` at
/// any other time. The replica starts counting COMMITs at once, so its quorum of PREPAREs would
/// otherwise never be seen.
fn completed_prepares(run: &Run<'_>, node: NodeId, replica: &Replica) -> Option<Row> {
    let world = run.world;
    let next_sequence = replica.last_executed + 1;
    let is_prepared = replica.active && replica.log.get(next_sequence)?.stage == Stage::Prepared;
    if !is_prepared || !world.node_status(node).up {
        return None;
    }
    // Return `None` unless the replica reported this slot as prepared at the present instant.
    let events = &world.event_log().events;
    let from_now = &events[events.partition_point(|event| event.at < run.now())..];
    let mut at_this_instant = from_now.iter().take_while(|event| event.at == run.now());
    at_this_instant.find(|event| {
        event.node == node
            && matches!(event.kind, EventKind::Claimed(Claim::Reached { stage: PREPARED, label, .. })
                if label.sequence == next_sequence)
    })?;
    let kind = KINDS
        .iter()
        .position(|kind| kind.name == kinds::PREPARE.name)?;
    let title = KINDS[kind].title;
    let needed = replica.context.quorums.quorum;
    let text = t!("{title} {held} of {needed}", title, held = needed, needed);
    Some(Row::Arc {
        held: needed,
        of: needed,
        hue: world.scenario().spec.kind_hue(kind as u8),
        text: Text::from(text).or(format!("{needed}/{needed}")),
    })
}

/// Returns the name of the last executed request, or its sequence number if the slot has been
/// discarded.
fn last_executed(run: &Run<'_>, replica: &Replica) -> Text {
    let slot = replica.last_executed;
    match replica
        .log
        .get(slot)
        .and_then(|entry| entry.committed.as_ref())
    {
        Some(proof) => {
            let request = request_name(run, proof.batch());
            Text::from(t!("executed {request}", request)).or(format!("✓ {request}"))
        }
        None if slot == 0 => Text::from(t!("nothing executed")).or("–"),
        None => Text::from(t!("last executed: {slot}", slot)).or(slot.to_string()),
    }
}

/// Returns a row of the replica's recent slots. Each cell shows its request, and is solid once
/// committed. The row ends at most `ahead` slots after the last executed slot.
pub(super) fn log(run: &Run<'_>, replica: &Replica, ahead: u64) -> Row {
    let low_watermark = replica.log.low_watermark();
    let last_hidden = replica
        .last_executed
        .saturating_sub(BEHIND)
        .max(low_watermark);
    let mut cells = Vec::new();
    // If the row reaches back to the stable checkpoint, a first cell stands for that checkpoint.
    if low_watermark > 0 && last_hidden == low_watermark {
        let description = t!("stable checkpoint at {sequence}", sequence = low_watermark);
        cells.push(Cell {
            key: Some(low_watermark),
            ..Cell::new(
                checkpoint_name(low_watermark),
                Hue::SLATE,
                Fill::Solid,
                description,
            )
        });
    }
    let last_shown = replica.last_executed.max(low_watermark) + ahead;
    for (sequence, slot) in (last_hidden + 1..=last_shown).zip(replica.log.after(last_hidden)) {
        let mut cell = slot_cell(run, replica, sequence, slot);
        cell.key = Some(sequence);
        cells.push(cell);
    }
    let note = match replica.log.after(last_shown).len() {
        0 if cells.is_empty() => t!("empty log").into(),
        0 => String::new(),
        later_count => t!("{more} more", more = later_count),
    };
    Row::Cells(Cells {
        cells,
        more: if last_hidden > low_watermark {
            last_hidden as usize
        } else {
            0
        },
        note: note.into(),
        keep_last: true,

        ..Cells::default()
    })
}

/// Returns the cell of one slot, flagged if another correct replica executed a different request
/// there.
fn slot_cell(run: &Run<'_>, replica: &Replica, sequence: u64, slot: &Slot) -> Cell {
    let (digest, batch, phase) = match (&slot.committed, &slot.accepted, &slot.prepared) {
        (Some(proof), ..) if sequence <= replica.last_executed => {
            (proof.label().digest, proof.batch(), t!("executed"))
        }
        (Some(proof), ..) => (proof.label().digest, proof.batch(), t!("committed")),
        (_, Some((digest, batch)), _) if slot.stage == Stage::PrePrepared => {
            (*digest, batch, t!("pre-prepared"))
        }
        (_, Some((digest, batch)), _) => (*digest, batch, t!("prepared")),
        // A prepared certificate outlives its view.
        (_, _, Some(proof)) => (proof.label().digest, proof.batch(), t!("prepared")),
        _ => {
            let description = t!("sequence number {sequence}: no PRE-PREPARE", sequence);
            return Cell::new("?", Hue::SLATE, Fill::Empty, description);
        }
    };
    let request = Operations::of(run.world).resolve(&value_name(batch));
    let description = t!(
        "sequence number {sequence}: {request}, {phase}",
        sequence,
        request,
        phase
    );
    Cell {
        flag: conflict(run, replica.context.id(), sequence, digest).map(|(node, batch)| {
            let name = run.membership().short(node);
            let request = request_name(run, batch);
            t!("{name} executed {request} here", name, request)
        }),
        ..request_cell(run, batch, slot.committed.is_some(), description)
    }
}

/// Finds a correct replica that executed a different request at this sequence number than the
/// correct replica `node`. Both replicas get a flag, because neither is authoritative.
fn conflict<'a>(
    run: &Run<'a>,
    node: NodeId,
    sequence: u64,
    digest: u64,
) -> Option<(NodeId, &'a [Op])> {
    let is_correct = |node| run.world.node_status(node).honest;
    for (other, state) in (0..).map(NodeId).zip(run.nodes) {
        if let Pbft::Replica(replica) = state
            && sequence <= replica.last_executed
            && let Some(Slot {
                committed: Some(proof),
                ..
            }) = replica.log.get(sequence)
            && proof.label().digest != digest
            && is_correct(other)
            && is_correct(node)
        {
            return Some((other, proof.batch()));
        }
    }
    None
}

/// Returns a request's cell. Each request has the same colour on all cards, and the null request is
/// grey.
fn request_cell(run: &Run<'_>, batch: &[Op], committed: bool, description: String) -> Cell {
    let hue = batch_hue(run.world, batch);
    let fill = if committed {
        Fill::Solid
    } else {
        Fill::Tentative
    };
    Cell::new(request_name(run, batch), hue, fill, description)
}
