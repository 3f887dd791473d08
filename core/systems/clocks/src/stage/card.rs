//! Draws a clock's card: its reading against true time, what its node measured, and how it was
//! corrected.
//!
//! Every card has a dial. The other rows depend on the algorithm and the role. A node that polls
//! time servers shows its round trips and its error bound, and the Berkeley coordinator shows the
//! offsets that it has collected.

use super::{
    Run, error_bound, followers, offset, out_of_bounds, settings, signed, sources, sync_failure,
    time_of_day,
};
use crate::ClockNode;
use crate::average::{average, inliers};
use crate::polling::SyncFailure;
use crate::spec::{Mode, SERVERS};
use quorumscope_engine::fault::names;

use quorumscope_engine::base::time::Span;
use quorumscope_engine::drawing::stage::{
    Card, Cell, Cells, Dial, Fill, Hue, MainValue, Row, Text, Tone, duration,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_engine::text::language::numeral;

/// Builds a node's card, with the rows that suit its role and the algorithm.
pub(super) fn card(run: &Run<'_>, id: NodeId) -> Card {
    let node = run.node(id);
    let mut card = run.card(id);
    card.central = sources(run).contains(&id.0);
    card.rows.push(dial(run, id));
    match (node.context.settings.mode, node.is_server()) {
        (Mode::Berkeley, _) if card.central => {
            card.tag = Text::from(t!("coordinator")).or(t!("coord."));
            card.rows.extend(poll(run, node));
        }
        (Mode::Berkeley, _) => card.tag = correction(node),
        (Mode::None, _) | (_, true) => {}
        (mode, false) => {
            card.tag = status(run, id);
            if node.context.settings.time_of_day.is_some() {
                card.rows.push(Row::value(estimate(run, node)));
            }
            card.rows.extend((mode == Mode::Ntp).then(|| samples(node)));
            card.rows.push(Row::line(last_sync(node)));
            card.rows
                .extend((mode != Mode::Ntp).then(|| Row::line(round_trip(node))));
            card.rows.push(Row::line(correction(node)));
        }
    }
    if let Some(drift) = drift(run, id) {
        card.rows.push(Row::line(drift.observed()));
    }
    card
}

/// Returns a typical offset for this scenario, in microseconds, which sets the scale of the dials.
/// The value does not depend on the present readings, so all dials keep one scale.
fn usual_offset(run: &Run<'_>) -> f64 {
    const LEAST: Span = Span::from_ms(60);
    let scenario = run.world.scenario();
    let settings = settings(run);
    let delay = scenario.max_delay().unwrap_or_default();
    // Without synchronization, drift is counted over the whole run, but for at most a minute.
    let (initial, drifts_for) = match settings.mode {
        Mode::None => (settings.spread.0, scenario.until.0.min(60_000_000)),
        Mode::Berkeley => (settings.spread.0, settings.period.0),
        Mode::Cristian | Mode::Ntp => (0, settings.period.0),
    };
    let drifts = scenario
        .script
        .iter()
        .filter(|action| action.fault.name == names::DRIFT);
    let ppm = drifts
        .filter_map(|drift| drift.args.number("ppm"))
        .map(i64::unsigned_abs)
        .max();
    let drifted = ppm.unwrap_or(0) as f64 * drifts_for as f64 / 1e6;
    // Take the largest of the drift, a round trip, `LEAST` and the initial offset.
    drifted.max(delay.times(2).max(LEAST).0.max(initial) as f64)
}

/// Converts a difference between clocks to an angle, in turns. The angle is almost proportional up
/// to the `usual` difference, and always stays below half a turn.
fn angle(micros: i64, usual: f64) -> f32 {
    let ratio = micros as f64 / usual;
    // The function x / √(1 + x²) stays between -1 and 1, so the angle stays within 0.48 turns.
    (0.48 * ratio / (1.0 + ratio * ratio).sqrt()) as f32
}

/// Describes the error bound as of the last synchronization. Drift may have added to the error
/// since then.
fn last_sync(node: &ClockNode) -> Text {
    error_bound(node).map_or_else(Text::default, |bound| {
        let bound = duration(bound);
        Text::from(t!("was ± {bound} at last sync", bound)).or(t!("was ± {bound}", bound))
    })
}

/// Builds the clock dial, which is drawn relative to the node's own reading. The hand marks that
/// reading, and true time lies within the wedge around the hand exactly if the error bound holds.
fn dial(run: &Run<'_>, id: NodeId) -> Row {
    let offset = offset(run, id);
    let up = run.world.node_status(id).up;
    let note = match offset {
        0 => Text::from(t!("on time")).toned(Tone::Good),
        _ => {
            let by = duration(Span(offset.unsigned_abs()));
            let words = if offset < 0 {
                t!("{by} behind", by)
            } else {
                t!("{by} ahead", by)
            };
            let text = Text::from(words).or(signed(offset));
            text.bad_if(out_of_bounds(run, id))
        }
    };
    let bound = error_bound(run.node(id)).filter(|_| up);
    let usual = usual_offset(run);
    Row::Dial(Dial {
        hand: 0.0,
        truth: Some(angle(-offset, usual)),
        bound: bound.map(|bound| angle(bound.0 as i64, usual)),
        reading: if up {
            time_of_day(run, run.now().0 as i64 + offset)
        } else {
            "–".into()
        },
        note: note.observed(),
    })
}

/// Describes the time of day that the last synchronization estimated.
fn estimate(run: &Run<'_>, node: &ClockNode) -> Text {
    node.estimate.map_or_else(Text::default, |reading| {
        let time = time_of_day(run, reading).full;
        Text::from(t!("set to {time}", time)).or(time)
    })
}

/// Returns the tag of a polling node's card, such as "waiting" or "slewing".
fn status(run: &Run<'_>, id: NodeId) -> Text {
    let node = run.node(id);
    let up = run.world.node_status(id).up;
    let answered = |sent| node.samples.iter().any(|sample| sample.sent == sent);
    if !up {
        Text::default()
    } else if let Some(failure) = sync_failure(run, id) {
        let text = match failure {
            SyncFailure::NoReply => t!("no reply"),
            SyncFailure::NoMajority | SyncFailure::Disagreement => t!("no majority"),
        };
        Text::from(text).or(t!("unsynced")).toned(Tone::Bad)
    } else if node.request_sent.is_some_and(|sent| !answered(sent)) {
        Text::from(t!("waiting")).toned(Tone::Active)
    } else if node.slew_remaining > 0 {
        Text::from(t!("slewing")).toned(Tone::Warn)
    } else if node.error_bound.is_some() {
        let drift = drift(run, id).filter(|drift| !drift.is_empty());
        drift.map_or_else(Text::default, Text::observed)
    } else {
        Text::from(t!("unsynchronized")).or(t!("unsynced"))
    }
}

/// Describes the round-trip time measured in the last synchronization.
fn round_trip(node: &ClockNode) -> Text {
    let time = node.round_trip.map_or_else(|| "–".into(), duration);
    Text::from(t!("round trip {time}", time)).or(format!("RTT {time}"))
}

/// Describes what remains to be slewed away, or else the last step of the clock.
fn correction(node: &ClockNode) -> Text {
    let (text, by) = match (node.slew_remaining, node.last_step) {
        (0, None) => return Text::default(),
        (0, Some(step)) => (t!("step {by}", by = signed(step)), step),
        (ahead, _) => (t!("slew {by}", by = signed(-ahead)), -ahead),
    };
    let tone = if by < 0 { Tone::Warn } else { Tone::Plain };
    Text::from(text).or(signed(by)).toned(tone)
}

/// Builds the row of NTP's round-trip delays in milliseconds, with each server's best sample
/// highlighted. With several servers, the row shows only the best samples.
fn samples(node: &ClockNode) -> Row {
    let membership = &node.context.membership;
    let has_several_servers = membership.count(SERVERS) > 1;
    let mut cells = Vec::new();
    for server in membership.nodes_of(SERVERS).map(NodeId) {
        let own = || node.samples.iter().filter(|one| one.server == server);
        let best = node.best_of(server);
        for sample in own().filter(|one| !has_several_servers || Some(*one) == best) {
            let delay = Span(sample.delay.unsigned_abs());
            let time = duration(delay);
            let server = membership.short(server);
            let (fill, description) = if Some(sample) == best {
                (Fill::Solid, t!("{server}: {time}, selected", server, time))
            } else {
                (Fill::Tentative, format!("{server}: {time}"))
            };
            // Round to whole milliseconds.
            let ms = ((delay.0 + 500) / 1000).to_string();
            cells.push(Cell {
                key: Some(sample.sent.cast_unsigned() << 3 | u64::from(sample.server.0)),
                ..Cell::new(ms, Hue::SKY, fill, description)
            });
        }
    }
    Row::Cells(Cells {
        label: "RTT".into(),
        cells,
        extra_lines: 1,
        keep_last: true,
        ..Cells::default()
    })
}

/// Builds the Berkeley coordinator's rows: how far it found each clock ahead of its own, and the
/// average that it chose.
fn poll(run: &Run<'_>, node: &ClockNode) -> [Row; 2] {
    let is_polling = node.request_sent.is_some();
    let round = if is_polling {
        &node.round
    } else {
        &node.last_round
    };
    let ahead: Vec<i64> = round.iter().map(|(_, ahead)| *ahead).collect();
    let gamma = node.context.settings.gamma;
    let averaged = inliers(&ahead, gamma);
    let cell = |peer: NodeId| {
        let name = run.membership().short(peer);
        let cell = match round.iter().find(|(node, _)| *node == peer) {
            None => Cell::new("", Hue::SLATE, Fill::Empty, t!("{name}: no reply", name)),
            Some((_, ahead)) => {
                let by = signed(*ahead);
                let text = by.trim_end_matches(" ms").replace(' ', "");
                if is_polling || averaged.contains(ahead) {
                    Cell::new(text, Hue::SKY, Fill::Solid, format!("{name}: {by}"))
                } else {
                    let description = t!("{name}: {by}, outlier", name, by);
                    Cell::new(text, Hue::RED, Fill::Tentative, description)
                }
            }
        };
        Cell {
            key: Some(peer.0.into()),
            heading: name.into(),
            ..cell
        }
    };
    let result = if !is_polling {
        t!("average {by}", by = signed(average(&ahead, gamma)))
    } else if run.world.node_status(node.context.id()).up {
        t!("polling offsets (ms)").into()
    } else {
        String::new()
    };
    let cells = Cells {
        cells: followers(run).map(NodeId).map(cell).collect(),
        headings: true,
        ..Cells::default()
    };
    [Row::Cells(cells), Row::line(result)]
}

/// Describes the present drift rate of a clock. Returns empty text if the clock is not drifting
/// now, and `None` if the scenario never makes it drift.
fn drift(run: &Run<'_>, id: NodeId) -> Option<Text> {
    let begun = run.world.begun_actions();
    let mut total = None;
    for (index, action) in run.world.scenario().script.iter().enumerate() {
        if action.fault.name == names::DRIFT && action.args.node("node") == Some(id) {
            let active = begun
                .iter()
                .any(|begun| begun.index == index && begun.ended.is_none());
            let ppm = action.args.number("ppm").filter(|_| active);
            *total.get_or_insert(0) += ppm.unwrap_or(0);
        }
    }
    let ppm: i64 = total?;
    let sign = if ppm < 0 { "−" } else { "+" };
    let magnitude = ppm.unsigned_abs();
    // A drift of 1000 ppm is one millisecond per second.
    let rate = match magnitude {
        0 => return Some(Text::default()),
        1..1000 => format!("{sign}{magnitude} ppm"),
        _ if magnitude.is_multiple_of(1000) => format!("{sign}{} ms/s", magnitude / 1000),
        _ => numeral(&format!(
            "{sign}{}.{} ms/s",
            magnitude / 1000,
            magnitude % 1000 / 100
        )),
    };
    Some(Text::from(t!("drift {rate}", rate)).or(rate))
}

/// Returns a node's main value, which is its clock's offset from true time.
pub(crate) fn main_value(run: &Run<'_>, node: NodeId) -> MainValue {
    let mut main_value = MainValue::of_row(dial(run, node));
    let offset = signed(offset(run, node));
    (main_value.text.short, main_value.text.full) = (offset.replace(' ', ""), offset);
    main_value
}
