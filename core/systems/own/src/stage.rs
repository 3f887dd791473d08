//! The user's program on the stage, in the inspector and in reports.

pub(crate) mod console;
pub(crate) mod story;

use crate::message::{Msg, parsed};
use crate::node::{Node, Role};
use crate::server::{CARD_FIELDS, Fields, Server};
use crate::stage::console::RECENT_LINES;
use quorumscope_engine::analysis::opening::Opening;
use quorumscope_engine::base::json::clipped;
use quorumscope_engine::model::protocol::{Facts, NodeId};
use quorumscope_engine::model::stage::{
    Card, Figure, Headline, MessageLabel, Observer, Row, Staging, Text, Tone,
};
use quorumscope_engine::trace::Transit;
use quorumscope_engine::{t, text};
use serde_json::{Deserializer, Map, Value, json};

type Run<'a> = Observer<'a, Node>;

/// A longer body is not parsed for its label, which is drawn in every frame.
const MAX_LABELLED_BYTES: usize = 200;
/// The most characters of a body's fields in a label.
const MAX_LABEL: usize = 18;
/// The most characters of a fact in the inspector.
const MAX_FACT: usize = 20_000;

pub(crate) const STAGING: Staging<Node> = Staging {
    headline,
    card,
    label,
    state,
    ..Staging::DEFAULT
};

pub(crate) const OPENING: Opening = Opening {
    preset: Some("own-set"),
    still_ms: 70,
    settings: &["servers", "loss", "type", "latency", "tolerates"],
    ..Opening::DEFAULT
};

fn headline(run: &Run<'_>) -> Headline {
    let mut headline = run.world.default_headline();
    let servers = run.nodes.iter().filter_map(Node::server);
    let sent: u64 = servers.map(|it| it.sent_to_servers).sum();
    headline
        .figures
        .push(Figure::new(t!("between servers"), sent.to_string()));
    headline
}

fn card(run: &Run<'_>, node: NodeId) -> Card {
    let mut card = match run.node(node).server() {
        Some(server) => server_card(server),
        None => run.world.default_card(node),
    };
    card.title = run.membership().name(node).into();
    card
}

/// The shown fields fill the left column, then the right one.
fn server_card(server: &Server) -> Card {
    const ROWS: usize = CARD_FIELDS / 2;
    let field = |index: usize| {
        let name = server.card_fields.get(index)?;
        let value = clipped(unquoted(server.shown.get(name)?));
        Some(Text::from(format!("{}: {value}", clipped(name))).or(value))
    };
    let row = |index| {
        Row::Line(
            field(index).unwrap_or_default(),
            field(index + ROWS).unwrap_or_default(),
        )
    };
    let mut card = Card {
        rows: (0..ROWS).map(row).collect(),
        ..Card::default()
    };
    if server.card_fields.is_empty() {
        let count = server.received;
        card.rows[0] = Row::line(Text::from(t!("{count} received", count)).or(count.to_string()));
    }
    if server.has_failed {
        card.tag = Text::from(t!("error")).toned(Tone::Bad);
    }
    card
}

/// A JSON text without its quotes, if it is a string that has no escape.
fn unquoted(json: &str) -> &str {
    if json.contains('\\') {
        json
    } else {
        json.trim_matches('"')
    }
}

/// The message's type, with as many fields of its body as are short.
fn label(_: &Run<'_>, _: &Transit, msg: &Msg) -> MessageLabel {
    let kind = clipped(&msg.kind);
    if msg.body.len() > MAX_LABELLED_BYTES {
        return MessageLabel::new(kind);
    }
    let mut payload = fields_in_order(&msg.body)
        .filter(|(name, _)| !["type", "msg_id", "in_reply_to"].contains(&name.as_str()))
        .peekable();
    if payload.peek().is_none() && kind.ends_with("_ok") {
        return MessageLabel::faint(kind);
    }
    let mut fields = String::new();
    for (name, value) in payload {
        let longer = format!("{fields} {}={value}", name.escape_debug());
        if longer.trim_start().chars().count() > MAX_LABEL {
            fields += if fields.is_empty() { "" } else { " …" };
            break;
        }
        fields = longer;
    }
    MessageLabel::new(Text::from(format!("{kind}{fields}")).or(kind))
}

/// The fields of a JSON object without white space, in the order of its text.
fn fields_in_order(mut text: &str) -> impl Iterator<Item = (String, Value)> {
    // Each name and each value follows one sign: a brace, a colon or a comma.
    let mut next = move || {
        let rest = text.get(1..)?;
        let mut values = Deserializer::from_str(rest).into_iter::<Value>();
        let value = values.next()?.ok()?;
        text = &rest[values.byte_offset()..];
        Some(value)
    };
    std::iter::from_fn(move || Some((next()?.as_str()?.to_owned(), next()?)))
}

/// All shown fields and the disk, for the inspector.
pub(crate) fn facts(server: &Server) -> Facts {
    let listed = |fields: &Fields| {
        let parts = fields
            .iter()
            .flat_map(|(name, value)| [", ", name, ": ", value]);
        let mut all = parts.skip(1).flat_map(str::chars);
        let mut text: String = all.by_ref().take(MAX_FACT).collect();
        text.extend(all.next().map(|_| '…'));
        if text.is_empty() { "–".into() } else { text }
    };
    vec![
        (text!("shown"), listed(&server.shown)),
        (text!("disk"), listed(&server.disk)),
    ]
}

fn state(run: &Run<'_>, node: NodeId) -> Value {
    let server = match &run.node(node).role {
        Role::Server(server) => server,
        Role::Client(client) => return json!({ "history": client.history_json() }),
    };
    let object = |fields: &Fields| {
        let mut object = Map::new();
        object.extend(
            fields
                .iter()
                .map(|(name, value)| (name.to_string(), parsed(value))),
        );
        object
    };
    let log: Vec<&str> = server
        .last_lines(RECENT_LINES)
        .map(|line| &*line.text)
        .collect();
    let error = server.errors.last().map(
        |it| json!({ "kind": it.kind, "file": it.file, "line": it.line, "message": it.message }),
    );
    json!({ "shown": object(&server.shown), "disk": object(&server.disk), "log": log, "error": error })
}
