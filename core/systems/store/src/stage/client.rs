//! Builds a client's card, which shows its current or last operation and its progress towards a
//! quorum.

use super::super::client::{Client, Outcome, Pending};
use super::super::{Settings, Store};
use super::recent::Recent;
use super::{Run, empty, empty_entry, entry, hue, is_up, settings, siblings, value, version};
use quorumscope_engine::analysis::operations::{Operations, key_name};
use quorumscope_engine::drawing::stage::{
    Card, Cell, Cells, Fill, Hue, MainValue, Row, Text, Tone,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;

/// The largest quorum size for which a client's card labels each response.
const MAX_LABELLED: usize = 3;

pub(super) fn card(run: &Run<'_>, node: NodeId, client: &Client) -> Card {
    let mut card = run.card(node);
    let Some((pending, outcome)) = shown(client) else {
        card.tag = t!("idle").into();
        card.rows = vec![Row::value(""), Row::Cells(Cells::default())];
        return card;
    };
    let op = pending.op;
    let text = operation(run, pending, outcome);
    let mut note = Text::default();
    if op.read
        && matches!(outcome, Some(Outcome::Done(_)))
        && Recent::of(run).stale_reads().contains(&(node, op.number))
    {
        note = Text::from(t!("stale")).toned(Tone::Bad).observed();
    }
    if outcome == Some(Outcome::TimedOut) {
        note = Text::from(t!("timeout")).toned(Tone::Bad);
    }
    if is_up(run, node) {
        card.tag = status(pending, outcome);
    }
    let short = text.replace(" = ", "=").replace(" → ", "→");
    card.rows = vec![
        Row::Value(Text::from(text).or(short), note),
        quorum(run, pending),
    ];
    card
}

fn status(pending: &Pending, outcome: Option<Outcome>) -> Text {
    let (full, short, tone) = match (outcome, pending.op.read, pending.stored.is_some()) {
        (Some(Outcome::TimedOut), ..) => (t!("failed"), "", Tone::Bad),
        (Some(_), true, _) => (t!("read done"), t!("done"), Tone::Good),
        (Some(_), false, _) => (t!("write done"), t!("done"), Tone::Good),
        (None, true, false) => (
            t(quorumscope_engine::text!("client" | "reading")),
            "",
            Tone::Active,
        ),
        (None, true, true) => (t!("writing back"), t!("writing"), Tone::Active),
        (None, false, false) => (t!("getting version"), t!("writing"), Tone::Active),
        (None, false, true) => (t!("writing"), "", Tone::Active),
    };
    Text::from(full).or(short).toned(tone)
}

/// Returns how many responses the current phase needs, and a progress text such as `1 of 2 acks`.
fn progress(run: &Run<'_>, settings: &Settings, pending: &Pending) -> (usize, Text) {
    let received = pending.responses.len();
    if settings.primary {
        let primary = pending
            .targets
            .first()
            .map(|node| run.membership().short(*node));
        let primary = primary.unwrap_or_default();
        let text = match (received, pending.op.read) {
            (0, _) => t!("sent to {primary}", primary),
            (_, true) => t!("reply from {primary}", primary),
            (_, false) => t!("ack from {primary}", primary),
        };
        return (1, Text::from(text).or(primary));
    }
    let r = settings.r;
    let w = settings.w;
    let (needed, text) = match pending.stored {
        Some(_) => (w, t!("{held} of {w} acks", held = received, w)),
        None => (r, t!("{held} of {r} replies", held = received, r)),
    };
    let short = format!("{received}/{needed}");
    (needed.into(), Text::from(text).or(short))
}

/// Returns a row with a cell for each response that is needed. A reply's cell shows its version,
/// and an ack's cell shows its sender.
fn quorum(run: &Run<'_>, pending: &Pending) -> Row {
    let (needed, note) = progress(run, settings(run), pending);
    let mut cells = Vec::new();
    for index in 0..needed {
        let (text, hue, fill, description) = match pending.responses.get(index) {
            None => (
                " ".into(),
                Hue::SLATE,
                Fill::Empty,
                t!("no response yet").into(),
            ),
            Some(&(from, stored)) => {
                let from = run.membership().short(from);
                let (text, hue, detail) = match stored {
                    _ if pending.stored.is_some() => (from.clone(), Hue::SLATE, t!("ack").into()),
                    Some(stored) if index < pending.reply_siblings.len() => {
                        let values =
                            siblings::values(run, pending.reply_siblings[index].all().iter());
                        let detail = format!("{} = {values}", key_name(pending.op.key));
                        (values.replace(' ', ""), hue(run, stored), detail)
                    }
                    Some(stored) => (
                        version(run, stored),
                        hue(run, stored),
                        format!(
                            "{}, {}",
                            entry(run, pending.op.key, stored),
                            version(run, stored)
                        ),
                    ),
                    None => (
                        empty(run).into(),
                        Hue::SLATE,
                        empty_entry(run, pending.op.key),
                    ),
                };
                (text, hue, Fill::Solid, format!("{from}: {detail}"))
            }
        };
        let text = if needed > MAX_LABELLED {
            String::new()
        } else {
            text
        };
        cells.push(Cell {
            key: Some(index as u64),
            ..Cell::new(text, hue, fill, description)
        });
    }
    Row::Cells(Cells {
        cells,
        note,
        ..Cells::default()
    })
}

/// Builds the card that many clients share: how many reads and writes are in progress, and how many
/// operations have completed.
pub(super) fn shared_card(run: &Run<'_>, nodes: &[NodeId]) -> Card {
    let mut reads = 0;
    let mut writes = 0;
    for node in nodes {
        if let Store::Client(client) = run.node(*node) {
            let reading = client
                .pending
                .values()
                .filter(|pending| pending.op.read)
                .count();
            reads += reading;
            writes += client.pending.len() - reading;
        }
    }
    let mut card = run.world.default_shared_card(nodes);
    let text = t!(
        "{reads:# read|# reads}, {writes:# write|# writes}",
        reads,
        writes
    );
    card.tag = Text::default();
    card.rows
        .push(Row::Line(text.into(), t!("in progress").into()));
    card
}

/// Returns the client's oldest pending operation, or else its last one with the outcome.
fn shown(client: &Client) -> Option<(&Pending, Option<Outcome>)> {
    match (client.pending.values().next(), &client.last) {
        (Some(pending), _) => Some((pending, None)),
        (None, Some((pending, outcome))) => Some((pending, Some(*outcome))),
        (None, None) => None,
    }
}

/// Names an operation, and adds the result if it is a finished read.
fn operation(run: &Run<'_>, pending: &Pending, outcome: Option<Outcome>) -> String {
    let name = Operations::of(run.world).name(pending.op);
    let Some(Outcome::Done(result)) = outcome.filter(|_| pending.op.read) else {
        return name;
    };
    let result = match pending.siblings.all() {
        [] => result.map_or(empty(run).into(), |stored| value(run, stored).to_string()),
        versions => siblings::values(run, versions.iter()),
    };
    format!("{name} → {result}")
}

/// Returns the client's operation as its main value, in the colour of the version. The node fills
/// up as the responses arrive.
pub(super) fn main_value(run: &Run<'_>, client: &Client) -> MainValue {
    let Some((pending, outcome)) = shown(client) else {
        return MainValue::default();
    };
    let (stored, level) = match outcome {
        Some(Outcome::TimedOut) => return MainValue::plain(status(pending, outcome)),
        Some(Outcome::Done(result)) => (result.or(pending.stored), 1.0),
        None => {
            let (needed, _) = progress(run, settings(run), pending);
            (
                pending.stored,
                (pending.responses.len() as f32 / needed as f32).min(1.0),
            )
        }
    };
    let text = operation(run, pending, outcome);
    // The short form has no verb.
    let short = String::from_iter(text.split(' ').skip(1));
    MainValue::new(
        Text::from(text).or(short),
        stored.map_or(Hue::SLATE, |stored| hue(run, stored)),
        level,
    )
}
