//! Mermaid export: a sequence diagram that many wikis and Markdown viewers render.
//!
//! Mermaid gives each message its own row. Rows are in order of arrival, so that no effect is drawn
//! above its cause.

use super::logical::{self, Entry, Item};
use crate::analysis::logical_time::timeline::Timeline;
use crate::engine::base::problem::Problem;
use crate::engine::base::time::Time;
use crate::engine::text::language::t;
use crate::engine::trace::{Event, EventKind, Transit};
use crate::engine::world::World;
use crate::export::writing::signs::{self, Sign};
use crate::export::writing::{arrows, names};
use crate::export::{Format, Stretch, Way, at_most};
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
/// The character budget for lines with names and vector clocks.
const MOST_LETTERS: usize = 48_000;

fn write(world: &dyn World, stretch: Stretch) -> Result<String, Problem> {
    let mut most = MOST;
    let lines: Vec<(Time, String)> = if let Some(timeline) = Timeline::of(world)? {
        let entries = logical::entries(world, &timeline, stretch);
        let lines = entries.iter().flat_map(|entry| {
            let own = logical_lines(world, &timeline, entry).into_iter().flatten();
            own.map(|line| (entry.at, line))
        });
        let lines: Vec<_> = lines.collect();
        let mut letters = 0;
        let fitting = lines.iter().take_while(|(_, line)| {
            letters += line.len() + 3;
            letters <= MOST_LETTERS
        });
        most = most.min(fitting.count());
        lines
    } else {
        let events = arrows::events(world, stretch).iter();
        let lines = events.filter_map(|event| Some((event.at, line(world, event)?)));
        lines.collect()
    };
    let instants: Vec<_> = lines.iter().map(|(at, _)| *at).collect();
    at_most(most, "messages and notes", &instants, stretch)?;
    let mut text = String::from("sequenceDiagram\n");
    for node in names::order(world) {
        let (short, long) = (names::short(world, node), names::long(world, node));
        let _ = writeln!(text, "  participant {short} as {long}");
    }
    for (_, line) in lines {
        let _ = writeln!(text, "  {line}");
    }
    Ok(text)
}

fn line(world: &dyn World, event: &Event) -> Option<String> {
    let (transit, arrow, why) = match &event.what {
        EventKind::Delivered(transit) => (transit, "->>", String::new()),
        EventKind::Dropped(transit, reason) => (transit, "-x", format!(" ({})", reason.name())),
        _ => return note(world, &signs::sign(world, event)?),
    };
    let (from, to) = (
        names::short(world, transit.from),
        names::short(world, transit.to),
    );
    let kind = t(world.kinds()[usize::from(transit.kind)].title);
    Some(format!(
        "{from}{arrow}{to}: {}",
        escape(&format!("{kind} {}{why}", transit.label.sequence))
    ))
}

/// The arrow that ends with an entry of logical time, and its note.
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
    Some(format!("Note over {over}: {}", escape(&sign.says)))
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
    let letter = |letter: char| match letter.is_ascii_punctuation() && !"()".contains(letter) {
        true => format!("#{};", u32::from(letter)),
        false => letter.into(),
    };
    name.chars().map(letter).collect()
}
