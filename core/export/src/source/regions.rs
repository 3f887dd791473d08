//! Accepts regions and their round-trip times in the forms that cloud providers publish: by region
//! code, and as a triangular table.

use super::spelling::same;
use super::tree::{Content, Node};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::network::latency::{KNOWN_REGIONS, Latency};

/// Amazon's names for the [`KNOWN_REGIONS`].
const CODES: [&str; KNOWN_REGIONS.len()] = [
    "us-east-1",
    "us-west-2",
    "sa-east-1",
    "eu-west-1",
    "eu-central-1",
    "ap-south-1",
    "ap-northeast-1",
    "ap-southeast-2",
];
/// A larger table is left for the scenario parser to reject.
const MAX_ROWS: usize = 64;

/// Returns the built-in region that a text names, by its name or its Amazon code.
pub(super) fn known(text: &str) -> Option<&'static str> {
    let text = text.replace(['ã', 'Ã'], "a").replace('\u{303}', "");
    let mut names = KNOWN_REGIONS.into_iter().zip(CODES);
    names
        .find(|name| same(name.0, &text) || same(name.1, &text))
        .map(|name| name.0)
}

/// Fills each empty cell of a square or triangular table from its mirror image, and an empty
/// diagonal with 0. A table that lacks both directions of a pair stays as it is.
pub(super) fn complete(table: &mut Node) -> Option<()> {
    let rows: Vec<&[Node]> = items(table)?.iter().map(items).collect::<Option<_>>()?;
    let size = Some(rows.len()).filter(|count| *count <= MAX_ROWS)?;
    // The columns that a row has in each accepted shape: a square, or either triangle with or
    // without its diagonal.
    let shapes = |row: usize| [0..size, 0..row + 1, 0..row, row..size, row + 1..size];
    let fits = |shape: &usize| (0..size).all(|row| shapes(row)[*shape].len() == rows[row].len());
    let shape = (0..shapes(0).len()).find(fits)?;
    let cell = |row: usize, column: usize| {
        let cell = rows[row].get(column.checked_sub(shapes(row)[shape].start)?)?;
        let is_empty = cell.is_null() || matches!(cell.text(), Some("" | "-" | "–" | "—"));
        (!is_empty).then(|| cell.clone())
    };
    // Build the full square. Each cell comes from the table, from its mirror image, or is a zero on
    // the diagonal.
    let at = table.at;
    let mut square = Vec::new();
    for row in 0..size {
        let zero = |column| (row == column).then(|| Node::of(&0.into(), at));
        let cells =
            (0..size).map(|column| cell(row, column).or(cell(column, row)).or(zero(column)));
        let content = Content::List(cells.collect::<Option<_>>()?);
        square.push(Node { at, content });
    }
    table.content = Content::List(square);
    Some(())
}

fn items(node: &Node) -> Option<&[Node]> {
    match &node.content {
        Content::List(items) => Some(items),
        _ => None,
    }
}

/// Whether exactly one half of a round-trip table is all zeros.
pub(super) fn is_padded(latency: &Latency) -> bool {
    let Latency::Regions(regions) = latency else {
        return false;
    };
    let is_zero = |cells: &[Span]| cells.iter().all(|cell| *cell == Span::ZERO);
    let rows = || regions.round_trip.iter().enumerate();
    rows().all(|(diagonal, row)| is_zero(&row[..diagonal]))
        != rows().all(|(diagonal, row)| is_zero(&row[diagonal + 1..]))
}
