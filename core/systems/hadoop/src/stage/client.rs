//! A client's card: the text that goes in, and the word counts that come out.

use super::super::client::{Client, Step};
use super::super::content::{WORDS, word_at};
use super::super::word_counts::{SHOWN_LENGTH, WordCounts, hash, split};
use super::super::{Hadoop, Settings};
use super::{MAX_ITEMS, Run, settings};
use quorumscope_engine::drawing::stage::{
    Card, Cell, Cells, Fill, Hue, MainValue, Row, Text, Tone,
};
use quorumscope_engine::model::protocol::{NodeId, Op};
use quorumscope_engine::t;
use quorumscope_engine::text::lines::elided;

/// The most blocks that each get a line on the card. A longer file has only one line.
const MAX_LINES: u32 = 3;

/// Builds a client's card, with excerpts of its input blocks and the word counts that it has read
/// so far.
pub(super) fn card(run: &Run<'_>, node: NodeId, client: &Client) -> Card {
    let blocks = settings(run).blocks;
    let mut card = run.card(node);
    card.tag = main_value(run, client).text;
    let mut op = None;
    let mut writing = None;
    let mut counts = None;
    if let Some(workflow) = client.workflows.first() {
        op = Some(workflow.op);
        match &workflow.step {
            Step::Allocating { .. } | Step::Writing { .. } => writing = Some(workflow.block_index),
            Step::Reading { sums, .. } => counts = Some((sums, Fill::Tentative)),
            _ => {}
        }
    } else if let Some((finished_op, sums)) = &client.last_result {
        (op, counts) = (Some(*finished_op), Some((sums, Fill::Solid)));
    }
    // A short file shows all of its blocks. A longer file shows the block being written, or else
    // the first.
    let shown = if blocks <= MAX_LINES {
        0..blocks
    } else {
        writing.map_or(0..1, |block_index| block_index..block_index + 1)
    };
    for block_index in shown {
        let text = op.map(|op| excerpt(op, block_index, settings(run)));
        let tone = if writing == Some(block_index) {
            Tone::Active
        } else {
            Tone::Plain
        };
        card.rows
            .push(Row::line(text.unwrap_or_default().toned(tone)));
    }
    let spare_line = card.rows.len() == 1;
    card.rows.push(counts_row(counts, spare_line));
    card
}

/// Builds one card for several clients: the number of finished jobs, then the rows of the first
/// busy client.
pub(super) fn shared_card(run: &Run<'_>, nodes: &[NodeId]) -> Card {
    let mut shared = run.world.default_shared_card(nodes);
    let busy = |node: &&NodeId| run.world.summary(**node).waiting > 0;
    if let Some(&node) = nodes.iter().find(busy).or(nodes.first())
        && let Hadoop::Client(client) = run.node(node)
    {
        let mut client_card = card(run, node, client);
        let name = run.membership().short(node);
        if let Some(Row::Line(_, note)) = shared.rows.first_mut() {
            *note = t!("{name} shown", name).into();
        }
        shared.rows.append(&mut client_card.rows);
    }
    shared
}

/// Returns the first words of a block, in quotation marks.
fn excerpt(op: Op, block_index: u32, settings: &Settings) -> Text {
    // No line has room for more words.
    const MAX_WORDS: usize = 16;
    let words: Vec<String> = match settings.lines.get(block_index as usize) {
        Some(line) => split(line)
            .take(MAX_WORDS)
            .map(|word| elided(word, SHOWN_LENGTH))
            .collect(),
        None => {
            let generated = |index| WORDS[word_at(op, block_index, index)].into();
            (0..settings.words).take(MAX_WORDS).map(generated).collect()
        }
    };
    // Add words while they fit in `width` characters. Every word but the last needs two more, for a
    // space and an ellipsis.
    let truncate = |width: usize| {
        let mut text = String::new();
        for (index, word) in words.iter().enumerate() {
            let is_last = index + 1 == words.len();
            if text.chars().chain(word.chars()).count() + usize::from(!is_last) * 2 > width {
                return format!("“{text}…”");
            }
            text = format!("{text}{word}{}", if is_last { "" } else { " " });
        }
        format!("“{text}”")
    };
    Text::from(truncate(26)).or(truncate(13))
}

/// Returns a row with a cell for each counted word. With `spare_line`, the row may take one more
/// line.
fn counts_row(counts: Option<(&WordCounts, Fill)>, spare_line: bool) -> Row {
    let mut cells = Vec::new();
    let mut more = 0;
    if let Some((counts, fill)) = counts {
        let key = |word| {
            let generated = WORDS.iter().position(|known| *known == word);
            generated.map_or_else(|| hash(word).into(), |at| at as u64)
        };
        cells.extend(counts.non_zero().take(MAX_ITEMS).map(|(word, count)| Cell {
            key: Some(key(word)),
            ..Cell::new(
                format!("{} {count}", elided(word, SHOWN_LENGTH)),
                Hue::GREEN,
                fill,
                format!("{word}: {count}"),
            )
        }));
        more = counts.non_zero().count() - cells.len();
    }
    let note = if cells.is_empty() {
        Text::from(t!("no word counts yet")).or(t!("no output"))
    } else {
        Text::default()
    };
    Row::Cells(Cells {
        cells,
        more,
        note,
        extra_lines: spare_line.into(),
        ..Cells::default()
    })
}

/// Returns a client's main value, which names the current step of its job.
pub(super) fn main_value(run: &Run<'_>, client: &Client) -> MainValue {
    let Some(workflow) = client.workflows.first() else {
        let done = |_| MainValue::plain(Text::from(t!("done")).toned(Tone::Good));
        return client.last_result.as_ref().map(done).unwrap_or_default();
    };
    let text = match &workflow.step {
        Step::Allocating { .. } | Step::Writing { .. } => {
            let block = workflow.block_index + 1;
            let blocks = settings(run).blocks;
            Text::from(t!("writing {block} of {blocks}", block, blocks)).or(t!("writing"))
        }
        Step::Closing => Text::from(t!("closing file")).or(t!("writing")),
        Step::AwaitingJob => Text::from(t!("waiting for job")).or(t!("waiting")),
        Step::Locating | Step::Reading { .. } => Text::from(t!("reading output")).or(t!("output")),
    };
    MainValue::plain(text.toned(Tone::Active))
}
