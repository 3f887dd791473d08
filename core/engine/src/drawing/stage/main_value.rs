//! The main value of a node: what is left of its card when it shrinks.

use super::{Card, Fill, Hue, Row, Text};

/// What a node shows at any size. A small node has the text beside it; a dot has only the rest.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct MainValue {
    /// The value in a few characters, as on the card: `m1`, `retreat`, `+15 ms`. Its short form has
    /// at most seven. Mark it as observed always or never: an exercise hides it, and a single gap
    /// would give the answer away.
    pub text: Text,
    /// The colour of the value, which also gives the shape; none while the node is idle.
    pub hue: Option<Hue>,
    /// How far it is filled, from 0 to 1: its progress with the value, or its load.
    pub level: f32,
    /// For a clock, how far it is ahead of true time, in turns. Only the observer knows that.
    pub hand: Option<f32>,
}

impl MainValue {
    /// A value without a colour.
    #[must_use]
    pub fn plain(text: impl Into<Text>) -> Self {
        Self {
            text: text.into(),
            ..Self::default()
        }
    }

    /// A value in its colour, filled to a level.
    #[must_use]
    pub fn new(text: impl Into<Text>, hue: Hue, level: f32) -> Self {
        Self {
            hue: Some(hue),
            level,
            ..Self::plain(text)
        }
    }

    /// What a row of a card shrinks to.
    #[must_use]
    pub fn of_row(row: Row) -> Self {
        match row {
            Row::Line(text, _) | Row::Value(text, _) | Row::Arc { of: 0, text, .. } => {
                Self::plain(text)
            }
            Row::Arc {
                held,
                of,
                hue,
                text,
            } => Self::new(text, hue, held as f32 / of as f32),
            Row::Meter {
                level: None, note, ..
            } => Self::plain(note),
            Row::Meter {
                level: Some(level),
                note,
                ..
            } => Self::new(note, Hue::SKY, level),
            Row::Dial(dial) => Self {
                hand: dial.truth.map(|it| dial.hand - it),
                ..Self::plain(dial.note)
            },
            Row::Cells(row) => {
                let mut cells = row
                    .cells
                    .into_iter()
                    .filter(|cell| cell.fill != Fill::Empty);
                match if row.keep_last {
                    cells.next_back()
                } else {
                    cells.next()
                } {
                    Some(cell) => {
                        Self::new(cell.text, cell.hue, f32::from(cell.fill == Fill::Solid))
                    }
                    None => Self::default(),
                }
            }
        }
    }

    /// What a card shrinks to by default: its first row.
    #[must_use]
    pub fn of_card(card: Card) -> Self {
        card.rows
            .into_iter()
            .next()
            .map(Self::of_row)
            .unwrap_or_default()
    }

    /// Removes what the node itself cannot know. An observed text takes its colour with it.
    pub fn conceal(&mut self) {
        self.hand = None;
        if self.text.observed {
            *self = Self::default();
        }
    }
}
