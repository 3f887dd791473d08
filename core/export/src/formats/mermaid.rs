//! Mermaid export: a sequence diagram that many wikis and Markdown viewers render.
//!
//! Mermaid gives each message its own row. Rows are in order of arrival, so that no effect is drawn
//! above its cause.

use super::logical::{self, Entry, Item};
use crate::writing::signs::{self, Sign};
use crate::writing::{arrows, names, notes, text};
use crate::{Format, Stretch, Way, at_most};
use quorumscope_engine::analysis::logical_time::timeline::Timeline;
use quorumscope_engine::analysis::space_time::stage_label;
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::Claim;
use quorumscope_engine::text::language::t;
use quorumscope_engine::trace::{Event, EventKind, Transit};
use quorumscope_engine::world::World;
use quorumscope_systems::declared;
use std::fmt::Write;

pub(crate) const MERMAID: Format = Format {
    name: "mermaid",
    title: "Sequence diagram (Mermaid)",
    says: "For Markdown, wikis and documentation.",
    mime: "text/vnd.mermaid",
    extension: "mmd",
    write: Way::Whole(write),
};

/// Mermaid renders at most 50,000 characters; a line takes about forty.
const MOST: usize = 800;
/// The character budget, which matters with long names, notes and vector clocks.
const MAX_LETTERS: usize = 48_000;

fn write(world: &dyn World, stretch: Stretch) -> Result<String, Problem> {
    let mut lines: Vec<(Time, String)> = if let Some(timeline) = Timeline::of(world)? {
        let entries = logical::entries(world, &timeline, stretch);
        let lines = entries.iter().flat_map(|entry| {
            let own = logical_lines(world, &timeline, entry).into_iter().flatten();
            own.map(|line| (entry.at, line))
        });
        lines.collect()
    } else {
        let events = arrows::events(world, stretch).iter();
        let lines = events.filter_map(|event| Some((event.at, line(world, event)?)));
        lines.collect()
    };
    for note in notes::of(world, stretch).iter().rev() {
        let place = lines.partition_point(|(at, _)| *at < note.at);
        lines.insert(place, (note.at, caption(world, &note.text)));
    }
    let mut text = head(world);
    let mut letters = text.len();
    let fitting = lines.iter().take_while(|(_, line)| {
        letters += line.len() + 3;
        letters <= MAX_LETTERS
    });
    let instants: Vec<_> = lines.iter().map(|(at, _)| *at).collect();
    let most = MOST.min(fitting.count());
    at_most(most, "messages and notes", &instants, stretch)?;
    for (_, line) in lines {
        let _ = writeln!(text, "  {line}");
    }
    Ok(text)
}

/// The title, the participants and the description.
fn head(world: &dyn World) -> String {
    let scenario = world.scenario();
    let mut head = String::from("sequenceDiagram\n");
    if !scenario.title().is_empty() {
        let _ = writeln!(head, "  title {}", escape_prose(&scenario.title()));
    }
    for node in names::order(world) {
        let (short, long) = (names::short(world, node), names::long(world, node));
        let _ = writeln!(head, "  participant {short} as {}", escape_prose(&long));
    }
    if !scenario.description().is_empty() {
        let _ = writeln!(head, "  {}", caption(world, &scenario.description()));
    }
    head
}

/// A note with the author's text across all participants.
fn caption(world: &dyn World, words: &str) -> String {
    // Mermaid draws participants 200 pixels apart, and notes in a font of 16 pixels.
    let width = 200.0 * world.nodes().saturating_sub(1).clamp(1, 4) as f64;
    let lines = text::wrap(words, 16.0, width);
    let lines = Vec::from_iter(lines.iter().map(|line| escape_prose(line)));
    format!("Note over {}: {}", everyone(world), lines.join("<br/>"))
}

/// Whether the system's messages and steps are told apart by a value, not by a sequence number.
fn is_about_values(world: &dyn World) -> bool {
    declared::labels_by_value(world.scenario().spec.name)
}

fn line(world: &dyn World, event: &Event) -> Option<String> {
    let (transit, arrow, why) = match &event.what {
        EventKind::Delivered(transit) => (transit, "->>", String::new()),
        EventKind::Dropped(transit, reason) => (transit, "-x", format!(" ({})", reason.name())),
        EventKind::Claimed(Claim::Reached { stage, .. }) if is_about_values(world) => {
            let step = t(world.scenario().spec.stages.get(usize::from(*stage))?.name);
            let value = escape(&stage_label(event, world.scenario())?);
            let node = names::short(world, event.node);
            return Some(format!("Note over {node}: {step} ({value})"));
        }
        _ => return note(world, &signs::sign(world, event)?),
    };
    let (from, to) = (
        names::short(world, transit.from),
        names::short(world, transit.to),
    );
    let kind = t(world.kinds()[usize::from(transit.kind)].title);
    let label = transit.label;
    let value = (world.scenario().spec.extensions().value_name)(label.digest);
    let subject = match (value.filter(|_| label.digest != 0), is_about_values(world)) {
        (Some(value), true) => format!(" {}", escape(&value)),
        (None, true) => String::new(),
        (Some(value), false) if label.sequence == 0 => format!(" {}", escape_name(&value)),
        _ => format!(" {}", label.sequence),
    };
    Some(format!("{from}{arrow}{to}: {}{subject}{why}", escape(kind)))
}

/// The Mermaid lines for one entry of a logical time diagram: its incoming arrow and its note.
fn logical_lines(world: &dyn World, timeline: &Timeline, entry: &Entry<'_>) -> [Option<String>; 2] {
    let short = |node| names::short(world, node);
    let arrow = |transit: &Transit, head: &str| {
        let name = escape_name(logical::message(timeline, transit));
        format!("{}{head}{}: {name}", short(transit.from), short(transit.to))
    };
    match &entry.item {
        Item::Event(event, received) => {
            let (node, stamps) = (short(event.node), logical::stamps(event));
            let words = logical::words(world, event, escape_name);
            // The timestamps come first: Mermaid takes `wrap:` at the start for a directive.
            let note = format!("Note over {node}: {stamps} {words}");
            [received.map(|transit| arrow(transit, "->>")), Some(note)]
        }
        Item::Loss(transit, reason) => {
            let lost = format!("{} ({})", arrow(transit, "-x"), reason.name());
            [Some(lost), None]
        }
        Item::Sign(sign) => [None, note(world, sign)],
    }
}

fn note(world: &dyn World, sign: &Sign) -> Option<String> {
    if !sign.kind.notable() {
        return None;
    }
    let over = match sign.node {
        Some(node) => names::short(world, node),
        None => everyone(world),
    };
    // The text may contain the name of a client.
    let says = match world.scenario().cast.given_names().next() {
        Some(_) => escape_prose(&sign.says),
        None => escape(&sign.says),
    };
    Some(format!("Note over {over}: {says}"))
}

fn everyone(world: &dyn World) -> String {
    let order = names::order(world);
    let ends = [order.first(), order.last()];
    let ends: Vec<String> = ends
        .iter()
        .flatten()
        .map(|node| names::short(world, **node))
        .collect();
    ends.join(",")
}

/// `#` begins an entity and `;` ends a statement.
fn escape(text: &str) -> String {
    let mut plain = String::with_capacity(text.len());
    for letter in text.chars() {
        match letter {
            '#' | ';' | '<' | '>' => {
                let _ = write!(plain, "#{};", u32::from(letter));
            }
            '\n' | '\r' => plain.push(' '),
            _ => plain.push(letter),
        }
    }
    plain
}

/// Escapes user text, in which any punctuation could be markup, a comment or a directive.
fn escape_name(name: &str) -> String {
    entities(name, "()")
}

/// Like `escape_name`, but keeps harmless punctuation so that sentences stay readable.
fn escape_prose(words: &str) -> String {
    entities(&text::one_line(words), "().,!?'-")
}

/// Replaces all ASCII punctuation but `kept` with entities.
fn entities(words: &str, kept: &str) -> String {
    let letter = |letter: char| match letter.is_ascii_punctuation() && !kept.contains(letter) {
        true => format!("#{};", u32::from(letter)),
        false => letter.into(),
    };
    words.chars().map(letter).collect()
}
