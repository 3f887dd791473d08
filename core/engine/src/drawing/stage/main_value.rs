//! The main value of a node, which the stage shows when there is no room for the node's card.

use super::{Card, Fill, Hue, Row, Text};

/// What a node shows at any size. A small node has the text beside it, and a dot shows everything
/// but the text.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct MainValue {
    /// The value in a few characters, as on the card, such as `m1`, `retreat` or `+15 ms`. The
    /// short form has at most seven characters.
    ///
    /// Mark the text as observed either always or never. An exercise hides observed text, and a
    /// single gap would give the answer away.
    pub text: Text,
    /// The colour of the value, which also determines the shape, or `None` while the node is idle.
    pub hue: Option<Hue>,
    /// How far the node is filled, from 0 to 1. This shows its progress with the value, or its
    /// load.
    pub level: f32,
    /// For a clock, how far it is ahead of true time, in turns. Only the observer knows that.
    pub hand: Option<f32>,
}

impl MainValue {
    /// Creates a value without a colour.
    #[must_use]
    pub fn plain(text: impl Into<Text>) -> Self {
        Self {
            text: text.into(),
            ..Self::default()
        }
    }

    /// Creates a coloured value that is filled to `level`.
    #[must_use]
    pub fn new(text: impl Into<Text>, hue: Hue, level: f32) -> Self {
        Self {
            hue: Some(hue),
            level,
            ..Self::plain(text)
        }
    }

    /// Reduces a row of a card to its main value.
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
                hand: dial.truth.map(|truth| dial.hand - truth),
                ..Self::plain(dial.note)
            },
            Row::Cells(row) => {
                // Show the most important cell that is not empty, which is the last in a log and
                // the first otherwise.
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

    /// Reduces a card to its default main value, which is that of its first row.
    #[must_use]
    pub fn of_card(card: Card) -> Self {
        card.rows
            .into_iter()
            .next()
            .map(Self::of_row)
            .unwrap_or_default()
    }

    /// Removes what the node itself cannot know. If the text is marked as observed, the colour and
    /// level go too.
    pub fn conceal(&mut self) {
        self.hand = None;
        if self.text.observed {
            *self = Self::default();
        }
    }
}
