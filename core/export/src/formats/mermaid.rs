//! Mermaid export: a sequence diagram that many wikis and Markdown viewers render.
//!
//! Mermaid gives each message its own row. Rows are in order of arrival, so that no effect is drawn
//! above its cause.

use crate::diagram::{Diagram, Mark, Message};
use crate::writing::arrows::{self, MessageArrow};
use crate::writing::{names, text};
use crate::{Format, Stretch, Way, at_most};
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::trace::EventId;
use quorumscope_engine::world::World;
use std::fmt::Write;

pub(crate) const MERMAID: Format = Format {
    name: "mermaid",
    title: "Sequence diagram (Mermaid)",
    description: "For Markdown, wikis and documentation.",
    mime: "text/vnd.mermaid",
    extension: "mmd",
    write: Way::Whole(|world, stretch| write(world, stretch, false)),
};

pub(crate) const EXERCISE: Format = Format {
    name: "mermaid-exercise",
    write: Way::Whole(|world, stretch| write(world, stretch, true)),
    ..MERMAID
};

/// The maximum number of lines. Mermaid renders at most 50,000 characters, and a line takes about
/// forty.
const MOST: usize = 800;
/// The character budget, which matters with long names, notes and vector clocks.
const MAX_LETTERS: usize = 48_000;

fn write(world: &dyn World, stretch: Stretch, is_exercise: bool) -> Result<String, Problem> {
    // Beyond the limit, messages are only counted for the error, and not described.
    let ends = arrows::events(world, stretch)
        .iter()
        .filter_map(MessageArrow::of);
    let mut ends = ends.map(|arrow| arrow.ended);
    let to = ends.nth(MOST).unwrap_or(stretch.to);
    let diagram = Diagram::of(world, Stretch { to, ..stretch })?.concealed_if(is_exercise);
    let mut text = head(&diagram);
    let mut lines = lines(&diagram, true);
    // If the diagram is too long, try again without its minor marks.
    if fitting(&text, &lines) < lines.len() {
        lines = self::lines(&diagram, false);
    }
    let instants = lines.iter().map(|(at, _)| *at);
    let instants = Vec::from_iter(instants.chain(ends.filter(|at| *at > to)));
    let max_lines = fitting(&text, &lines);
    at_most(max_lines, "messages and notes", &instants, stretch)?;
    for (_, line) in lines {
        let _ = writeln!(text, "  {line}");
    }
    Ok(text)
}

/// Returns how many of the lines Mermaid can render after the head.
fn fitting(head: &str, lines: &[(Time, String)]) -> usize {
    let mut length = head.len();
    let fitting = lines.iter().take(MOST).take_while(|(_, line)| {
        // Each line also has an indentation of two spaces and a line feed.
        length += line.len() + 3;
        length <= MAX_LETTERS
    });
    fitting.count()
}

/// Returns the Mermaid statements of a diagram with their times. Minor marks are included only if
/// `with_minor` is set.
fn lines(diagram: &Diagram<'_>, with_minor: bool) -> Vec<(Time, String)> {
    let world = diagram.world;
    let stretch = diagram.stretch;
    let mut statements: Vec<(Time, EventId, String)> = Vec::new();
    for message in &diagram.messages {
        let at = message.arrow.ended;
        // An exercise omits lost messages, because Mermaid has no arrow that simply ends on its
        // way.
        let is_hidden = diagram.is_exercise && message.arrow.lost.is_some();
        let end = message.end.filter(|_| !is_hidden);
        statements.extend(end.map(|end| (at, end, arrow(world, message))));
    }
    for mark in &diagram.marks {
        if with_minor || !mark.is_minor() {
            statements.push((mark.at, mark.event, note(world, mark)));
        }
    }
    // A stay in the critical section becomes an activation of its participant.
    for bar in &diagram.bars {
        let [(start, entry), (end, exit)] = bar.ends;
        let node = names::short(world, bar.node);
        let start = start.max(stretch.from);
        let end = end.min(stretch.to);
        let entry = entry.unwrap_or(0);
        statements.push((start, entry, format!("activate {node}")));
        if let Some(remark) = bar.remark() {
            let note = format!("Note over {node}: {}", escape(remark));
            statements.push((start, entry, note));
        }
        let exit = exit.unwrap_or(EventId::MAX);
        statements.push((end, exit, format!("deactivate {node}")));
    }
    statements.sort_by_key(|(at, event, _)| (*at, *event));
    // An action and the step that it causes may have the same name.
    statements
        .dedup_by(|one, other| one.2.starts_with("Note") && (one.0, &one.2) == (other.0, &other.2));
    let mut lines = Vec::from_iter(statements.into_iter().map(|(at, _, line)| (at, line)));
    // Each note goes before the statements of its instant. Inserting in reverse keeps simultaneous
    // notes in order.
    for note in diagram.notes.iter().rev() {
        let position = lines.partition_point(|(at, _)| *at < note.at);
        lines.insert(position, (note.at, caption(world, &note.text)));
    }
    lines
}

/// Returns the start of the diagram: the title, the participants and the description.
fn head(diagram: &Diagram<'_>) -> String {
    let world = diagram.world;
    let (title, description) = diagram.heading();
    let mut head = String::from("sequenceDiagram\n");
    if !title.is_empty() {
        let _ = writeln!(head, "  title {}", escape(&title));
    }
    for node in names::order(world) {
        let short = names::short(world, node);
        let long = names::long(world, node);
        let _ = writeln!(head, "  participant {short} as {}", escape(&long));
    }
    if !description.is_empty() {
        let _ = writeln!(head, "  {}", caption(world, &description));
    }
    head
}

/// Returns a note with the author's text, spanning all participants.
fn caption(world: &dyn World, words: &str) -> String {
    // Mermaid draws participants 200 pixels apart, and notes in a font of 16 pixels.
    let width = 200.0 * world.nodes().saturating_sub(1).clamp(1, 4) as f64;
    let lines = text::wrap(words, 16.0, width);
    let lines = Vec::from_iter(lines.iter().map(|line| escape(line)));
    format!("Note over {}: {}", everyone(world), lines.join("<br/>"))
}

fn arrow(world: &dyn World, message: &Message) -> String {
    let transit = &message.arrow.transit;
    let [from, to] = [transit.from, transit.to].map(|node| names::short(world, node));
    let description = escape(&message.description());
    match message.arrow.lost {
        None => format!("{from}->>{to}: {description}"),
        Some(reason) => format!("{from}-x{to}: {description} ({})", reason.name()),
    }
}

fn note(world: &dyn World, mark: &Mark) -> String {
    let over = (mark.node).map_or_else(|| everyone(world), |node| names::short(world, node));
    let stamps = mark
        .timestamps
        .as_ref()
        .map(|timestamps| format!("{timestamps} "));
    let stamps = stamps.unwrap_or_default();
    let description = escape(&mark.description);
    format!("Note over {over}: {stamps}{description}")
}

/// Returns the first and the last participant, which is how Mermaid spans a note over all of them.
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

/// Writes the punctuation that could be markup, a comment or a directive as entities.
pub(crate) fn escape(words: &str) -> String {
    let mut plain = String::with_capacity(words.len());
    for letter in text::one_line(words).chars() {
        let is_harmless = match letter {
            // `wrap:` and `nowrap:` are directives, and a scheme such as `javascript:` is removed.
            ':' => !["wrap", "script"]
                .iter()
                .any(|word| plain.to_lowercase().ends_with(word)),
            _ => !letter.is_ascii_punctuation() || "().,!?'-=[]/_".contains(letter),
        };
        if is_harmless {
            plain.push(letter);
        } else {
            let _ = write!(plain, "#{};", u32::from(letter));
        }
    }
    plain
}
