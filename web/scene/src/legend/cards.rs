//! Builds the legend entries for cards. Each entry draws a sample card in one state, with the same
//! code as the stage.

use super::super::Scene;
use super::super::card::{CardStyle, Status, draw};
use super::{Entry, SIZE, entry};
use crate::geometry::rect;
use quorumscope_engine::drawing::stage::{Card, Cell, Cells, Fill, Hue, Row, Text};
use quorumscope_engine::{t, text};

/// Puts a sample card into the state to illustrate.
type CardSetup = fn(&mut Card, &mut Status<'_>);

/// Returns a row of two cells: a solid one, and then one with the given fill, flag and key.
fn cells(fill: Fill, flag: Option<String>, key: Option<u64>) -> Row {
    let cell = |number: &str| Cell::new(number, Hue::GREEN, Fill::Solid, String::new());
    let last = Cell {
        fill,
        flag,
        key,
        ..cell("2")
    };
    Row::Cells(Cells {
        cells: vec![cell("1"), last],
        ..Cells::default()
    })
}

/// The description of each entry, and the setup of its sample card.
const SAMPLES: [(&str, CardSetup); 10] = [
    (
        text!("solid cells are final: committed, stored or done; dashed ones are tentative"),
        |card, _| card.rows = vec![cells(Fill::Tentative, None, None)],
    ),
    (text!("a cell that has just changed"), |card, _| {
        card.rows = vec![cells(Fill::Solid, None, Some(2))];
    }),
    (text!("a deleted item, kept as a tombstone"), |card, _| {
        let cell = Cell::new("A 0.1", Hue::SLATE, Fill::Empty, String::new());
        card.rows = vec![Row::Cells(Cells {
            cells: vec![cell.struck_out()],
            ..Cells::default()
        })];
    }),
    (
        text!("an eye marks what only the observer knows; no node can see it"),
        |card, _| card.rows = vec![Row::line(Text::from("+12 ms").observed())],
    ),
    (
        text!("a cell that only the observer knows to be wrong, such as a stale copy"),
        |card, _| card.rows = vec![cells(Fill::Solid, Some(String::new()), None)],
    ),
    (
        text!("a timeout, a time to live, or the progress of a task"),
        |card, _| card.rows = vec![Row::meter("", Some(0.6))],
    ),
    (
        text!("a running timer: when the pie is full, the node times out"),
        |_, status| status.timeout = Some(0.35),
    ),
    (text!("a leader or a coordinator"), |card, status| {
        (card.central, status.leads) = (true, true);
    }),
    (text!("crashed"), |_, status| status.down = true),
    (text!("Byzantine"), |_, status| status.byzantine = true),
];

/// Returns the entries for cards and their rows.
#[must_use]
pub fn cards() -> Vec<Entry> {
    let sample = |(description, setup): (&str, CardSetup)| {
        let mut card = Card::titled("N0");
        let mut status = Status::default();
        setup(&mut card, &mut status);
        let style = CardStyle {
            status,
            full_width: true,
            changed: &|_, _| 1.0,
        };
        let mut scene = Scene::default();
        let place = rect(0.0, 0.0, SIZE.0, SIZE.1);
        draw(&mut scene, &card, place.inflate(-6.0), &style);
        entry(scene, t(description))
    };
    SAMPLES.map(sample).into()
}
