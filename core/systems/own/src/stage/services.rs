//! Describes a service: its card on the stage, its facts in the inspector, and its state in
//! reports.

use super::{MAX_FACT, Run, unquoted};
use crate::message::parsed;
use crate::service::{Exchange, ServiceNode};
use quorumscope_engine::base::json::clipped;
use quorumscope_engine::drawing::stage::{Card, Row, Text, Tone};
use quorumscope_engine::model::protocol::{NodeId, StateFields};
use quorumscope_engine::{t, text};
use quorumscope_sandbox::Service;
use serde_json::{Value, json};

/// How many keys a card has room for.
const CARD_KEYS: usize = 3;

/// Returns which service a node is. The node itself does not know this before its first request.
fn service_at(run: &Run<'_>, node: NodeId) -> Option<Service> {
    Service::named(run.membership().given_name(node)?)
}

/// Builds the card of a service, with the last request and its result, and the first keys with
/// their values.
pub(super) fn card(run: &Run<'_>, node: NodeId, service: &ServiceNode) -> Card {
    let mut card = Card::default();
    let last_exchange = service
        .last
        .as_ref()
        .map(|last_exchange| exchange(run, last_exchange));
    let last_exchange = last_exchange.unwrap_or_else(|| Text::from(t!("no request")).or("–"));
    card.rows.push(Row::line(last_exchange));
    if service_at(run, node) == Some(Service::LinTso) {
        let count = service.timestamps;
        let next = Text::from(t!("next: {count}", count)).or(count.to_string());
        card.rows.push(Row::value(next));
    } else {
        card.rows.extend(key_rows(service));
    }
    let count = service.store.lost;
    if service
        .last
        .as_ref()
        .is_some_and(|last_exchange| last_exchange.is_stale)
    {
        card.tag = Text::from(t!("stale")).toned(Tone::Warn);
    } else if count > 0 {
        card.tag = Text::from(t!("{count} lost", count)).toned(Tone::Warn);
    }
    card
}

fn key_rows(service: &ServiceNode) -> Vec<Row> {
    let mut entries = service.store.latest.keys().map(|key| {
        let value = value_of(service, key, clipped);
        let name = clipped(unquoted(key));
        let entry = if key.starts_with('"') {
            format!("{name}: {value}")
        } else {
            t!("key {name}: {value}", name, value)
        };
        Text::from(entry).or(value)
    });
    let first = entries.next().unwrap_or_else(|| t!("no keys").into());
    let mut rows = vec![Row::value(first)];
    let hidden_keys = service.store.latest.len().saturating_sub(CARD_KEYS);
    for index in 1..CARD_KEYS {
        let note =
            (hidden_keys > 0 && index + 1 == CARD_KEYS).then(|| format!("+{hidden_keys}").into());
        let entry = entries.next().unwrap_or_default();
        rows.push(Row::Line(entry, note.unwrap_or_default()));
    }
    rows
}

/// Formats a key's value, or the value at each replica while they differ: `1 | 2`.
fn value_of(service: &ServiceNode, key: &str, shown: fn(&str) -> String) -> String {
    let text = |value: Option<&std::rc::Rc<str>>| value.map_or("–".into(), |value| shown(value));
    match service.store.replicated(key) {
        [one, other] if one != other => format!("{} | {}", text(one), text(other)),
        [agreed, _] => text(agreed.or(service.store.latest.get(key))),
    }
}

/// Formats a request and its result: `n0: read → 2`.
fn exchange(run: &Run<'_>, last: &Exchange) -> Text {
    let result = match &last.result {
        Ok(value) => clipped(value),
        Err(code) => t!("error {code}", code),
    };
    let caller = run.membership().short(last.caller);
    let kind = clipped(&last.kind);
    let text = Text::from(format!("{caller}: {kind} → {result}")).or(format!("→ {result}"));
    if last.is_stale {
        text.toned(Tone::Warn)
    } else {
        text
    }
}

/// Lists all keys and values, and the counts of stale replies and lost writes, for the inspector.
pub(crate) fn facts(service: &ServiceNode) -> StateFields {
    let mut keys = String::new();
    for key in service.store.latest.keys() {
        if keys.len() > MAX_FACT {
            keys += ", …";
            break;
        }
        let separator = if keys.is_empty() { "" } else { ", " };
        keys += &format!(
            "{separator}{key}: {}",
            value_of(service, key, str::to_owned)
        );
    }
    let counts = [
        (text!("stale replies"), service.stale),
        (text!("lost writes"), service.store.lost),
    ];
    let counts = counts.into_iter().filter(|(_, count)| *count > 0);
    let mut facts = StateFields::from_iter(counts.map(|(name, count)| (name, count.to_string())));
    facts.extend((!keys.is_empty()).then_some((text!("keys"), keys)));
    facts
}

pub(super) fn state(run: &Run<'_>, node: NodeId, service: &ServiceNode) -> Value {
    let entries = service.store.latest.iter().map(|(key, latest)| {
        let values: Vec<Value> = match service.store.replicated(key) {
            [None, None] => vec![parsed(latest)],
            [one, other] if one == other => one.into_iter().map(|value| parsed(value)).collect(),
            both => both
                .into_iter()
                .flatten()
                .map(|value| parsed(value))
                .collect(),
        };
        json!({ "key": parsed(key), "values": values })
    });
    json!({ "name": service_at(run, node).map(Service::name), "answered": service.answered,
        "stale": service.stale, "lost": service.store.lost, "entries": Vec::from_iter(entries) })
}
