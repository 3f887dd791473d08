//! The card of one client or of a group of clients, which shows the last result and the outstanding
//! requests.

use super::super::client::Client;
use super::super::{Cache, EDGES, How, ORIGIN, Object};
use super::{Run, outcome, settings, versioned};
use quorumscope_engine::analysis::operations::Operations;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::check::common_properties::{times, write_of};
use quorumscope_engine::drawing::stage::{Card, Hue, MainValue, Row, Text, Tone, duration};
use quorumscope_engine::model::protocol::{NodeId, Op};
use quorumscope_engine::trace::event_log::RequestRecord;
use quorumscope_engine::{t, text};

/// Returns when a request ended and with what result, or `None` if it is still outstanding at
/// `now`. A failed request has no result.
pub(super) fn completion(request: &RequestRecord, now: Time) -> Option<(Time, Option<u64>)> {
    let answered = request.response.map(|(at, result)| (at, Some(result)));
    let end = answered.or(request.failed.map(|(at, _)| (at, None)));
    end.filter(|(at, _)| *at <= now)
}

/// Returns whether a GET returned a value that an acknowledged write had overwritten before the GET
/// began.
pub(super) fn is_stale(run: &Run<'_>, get: &RequestRecord, result: u64) -> bool {
    let Cache::Origin(origin) = run.node(ORIGIN) else {
        return false;
    };
    let write_read = write_of(result);
    let now = run.now();
    let times = |write| times(run.world.event_log(), write, now);
    // The outer `None` stands for the initial value, and the inner `None` for a PUT that is not
    // acknowledged.
    let acknowledged = write_read.map(|write| times(write).and_then(|(_, ended)| ended));
    let newer_writes = origin.versions(get.op.key).map(|object| object.write);
    let mut newer_writes = newer_writes
        .take_while(|write| Some(*write) != write_read)
        .filter_map(times);
    // A write certainly overwrote the value only if it began after that value's PUT was
    // acknowledged. Every write overwrites the initial value.
    newer_writes.any(|(began, ended)| {
        let overwrote = acknowledged.is_none_or(|at| at.is_some_and(|at| at < began));
        overwrote && ended.is_some_and(|ended| ended < get.at)
    })
}

pub(super) fn name(run: &Run<'_>, op: Op) -> String {
    Operations::of(run.world).name(op)
}

/// Builds the card that the clients in `nodes` share, from the latest result of any of them and
/// their outstanding requests.
pub(super) fn card(run: &Run<'_>, nodes: &[NodeId]) -> Card {
    let mut card = match nodes {
        [node] => run.card(*node),
        _ => run.world.shared_title(nodes),
    };
    // Find the latest result among the clients, and count their outstanding requests.
    let mut latest_ended: Option<(Time, &RequestRecord, Option<u64>, u32)> = None;
    let mut outstanding = 0;
    let mut oldest = None;
    for &node in nodes {
        let Cache::Client(client) = run.node(node) else {
            continue;
        };
        if run.world.node_status(node).up {
            outstanding += client.pending();
            oldest = oldest.or(client.oldest());
        }
        let (number, version) = client.last;
        // Request numbers count from 1. Before the first result, the index wraps round and finds
        // nothing.
        let request =
            run.world.event_log().requests[node.index()].get((number as usize).wrapping_sub(1));
        if let Some(request) = request
            && let Some((at, result)) = completion(request, run.now())
            && latest_ended.is_none_or(|(latest, ..)| latest <= at)
        {
            latest_ended = Some((at, request, result, version));
        }
    }
    let mut row = Row::value("–");
    if let Some((at, request, result, version)) = latest_ended {
        row = last_result(run, request, at, result);
        card.tag = if request.op.read && result.is_some() {
            let write = result.and_then(write_of).unwrap_or_default();
            let entry = versioned(run, request.op.key, Object { version, write });
            Text::from(t!("got {entry}", entry)).or(entry)
        } else {
            name(run, request.op).into()
        };
    }
    card.rows = vec![row];
    // The tag shows the outstanding requests instead, if there are several or if no result exists
    // yet.
    if let Some(op) = oldest.filter(|_| outstanding > 1 || latest_ended.is_none()) {
        let text = match outstanding {
            1 => name(run, op),
            count => t!("{count} waiting", count),
        };
        card.tag = Text::from(text).toned(Tone::Active);
    }
    // A request pending for longer than the fetch timeout is shown instead of the last result.
    if let Some(op) = oldest
        && let Some((began, _)) = times(run.world.event_log(), (op.client, op.number), run.now())
        && run.now().since(began) > settings(run).fetch_timeout
    {
        let text = format!("{} · {}", name(run, op), duration(run.now().since(began)));
        card.rows = vec![Row::value(Text::from(text).toned(Tone::Warn))];
        card.tag = Text::from(t!("{count} waiting", count = outstanding)).toned(Tone::Active);
    }
    card
}

/// Returns the row that says how a request ended and how long it took.
fn last_result(run: &Run<'_>, request: &RequestRecord, at: Time, result: Option<u64>) -> Row {
    let stale = request.op.read && result.is_some_and(|result| is_stale(run, request, result));
    let stale = Text::from(if stale { t!("stale") } else { "" });
    let (word, tone) = verdict(request.op, result);
    let time = duration(at.since(request.at));
    let value = if run.membership().count(EDGES) == 0 && result.is_some() {
        Text::from(time)
    } else {
        Text::from(format!("{word} · {time}"))
    };
    Row::Value(value.toned(tone), stale.toned(Tone::Bad).observed())
}

/// Returns the word and the tone that describe how an operation ended. `result` is `None` if the
/// operation failed.
fn verdict(op: Op, result: Option<u64>) -> (&'static str, Tone) {
    let Some(result) = result else {
        return (t!("failed"), Tone::Bad);
    };
    if !op.read {
        return (t(text!("card" | "written")), Tone::Plain);
    }
    let tones = [
        (How::Hit, Tone::Good),
        (How::Miss, Tone::Warn),
        (How::Coalesced, Tone::Warn),
        (How::Expired, Tone::Warn),
    ];
    let found = tones.into_iter().find(|(how, _)| how.is_outcome_of(result));
    let (how, tone) = found.unwrap_or((How::Origin, Tone::Plain));
    (outcome(how), tone)
}

/// Returns a client's main value, which says how its last request ended. The value is drawn
/// unfilled while another request is outstanding.
pub(super) fn main_value(run: &Run<'_>, node: NodeId, client: &Client) -> MainValue {
    // Request numbers count from 1. Before the first result, the index wraps round and finds
    // nothing.
    let last_request =
        run.world.event_log().requests[node.index()].get((client.last.0 as usize).wrapping_sub(1));
    let Some((word, tone)) = last_request
        .and_then(|request| Some(verdict(request.op, completion(request, run.now())?.1)))
    else {
        return MainValue::default();
    };
    let hue = match last_request {
        _ if tone == Tone::Bad => Hue::RED,
        Some(request) if request.op.read => super::hue(client.last.1),
        _ => Hue::SLATE,
    };
    let short = if word == outcome(How::Coalesced) {
        outcome(How::Miss)
    } else {
        word
    };
    MainValue::new(
        Text::from(word).or(short),
        hue,
        f32::from(client.pending() == 0),
    )
}
