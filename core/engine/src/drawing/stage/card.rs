//! A node's card, and the generic widgets that it is composed of.

use crate::model::protocol::NodeId;
use crate::primitives::membership::Membership;
use crate::text::template::capital;

/// The box that shows one node's key state on the stage.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Card {
    /// The node's role and number, such as `Replica 2`, or `R2` for short.
    pub title: Text,
    /// The node's status, such as `leader`. The page adds what was done to the node, such as a
    /// crash.
    pub tag: Text,
    /// Whether other nodes depend on this one, as on a leader or a coordinator. Such a card has a
    /// strong outline. A crash must not change this field: the page marks a crashed node itself,
    /// and hides that mark in an exercise.
    pub central: bool,
    /// The rows, most important first. The UI shows the system's
    /// [`summary_rows`](crate::model::spec::Spec::summary_rows), or as many of them as
    /// fit.
    pub rows: Vec<Row>,
}

impl Card {
    /// Creates a card with the name of a node, and no rows yet.
    #[must_use]
    pub fn of(membership: &Membership, node: NodeId) -> Self {
        let custom_name = membership.given_name(node);
        let name = custom_name.map_or_else(|| capital(&membership.name(node)), String::from);
        Self::titled(Text::from(name).or(membership.short(node)))
    }

    /// Creates a card with the given title, and no rows yet.
    #[must_use]
    pub fn titled(title: impl Into<Text>) -> Self {
        Self {
            title: title.into(),
            ..Self::default()
        }
    }

    /// Removes information that the node itself cannot know. The rows stay, so the layout is
    /// stable.
    pub fn conceal(&mut self) {
        self.tag.conceal();
        self.rows.iter_mut().for_each(Row::conceal);
    }
}

/// A row of a card, which holds one widget. Leave unused texts empty.
#[derive(Clone, Debug, PartialEq)]
pub enum Row {
    /// A line of small text, and a note at its right end.
    Line(Text, Text),
    /// A value in large type, such as `x = 7`, and a note at its right end.
    Value(Text, Text),
    /// Log entries, blocks, keys or queue positions.
    Cells(Cells),
    /// A bar that shows a level, such as a timeout, a time to live, progress or suspicion.
    Meter {
        /// What the bar measures, shown at its left.
        label: Text,
        /// How full the bar is, from 0 to 1, or `None` while it is inactive.
        level: Option<f32>,
        /// The colour of the bar.
        tone: Tone,
        /// A note at the right end of the bar.
        note: Text,
    },
    /// A count, such as votes held of votes needed, with a text beside it.
    Arc {
        /// How many segments are filled.
        held: u32,
        /// The total number of segments. If this is 0, only the text is shown.
        of: u32,
        /// The colour of the filled segments.
        hue: Hue,
        /// What is counted, including the numbers, such as `PREPARE 1 of 2`.
        text: Text,
    },
    /// A clock face.
    Dial(Dial),
}

impl Row {
    /// Creates a line of small text without a note.
    #[must_use]
    pub fn line(text: impl Into<Text>) -> Self {
        Self::Line(text.into(), Text::default())
    }

    /// Creates a value without a note.
    #[must_use]
    pub fn value(text: impl Into<Text>) -> Self {
        Self::Value(text.into(), Text::default())
    }

    /// Creates a bar in the plain colour, without a note.
    #[must_use]
    pub fn meter(label: impl Into<Text>, level: Option<f32>) -> Self {
        Self::Meter {
            label: label.into(),
            level,
            tone: Tone::Plain,
            note: Text::default(),
        }
    }

    /// Removes the information that the row's node cannot know.
    fn conceal(&mut self) {
        let (first, second) = match self {
            Self::Line(first, second) | Self::Value(first, second) => (first, second),
            Self::Meter { label, note, .. } => (label, note),
            Self::Arc { text, .. } => return text.conceal(),
            Self::Cells(row) => {
                row.cells.iter_mut().for_each(|cell| cell.flag = None);
                (&mut row.label, &mut row.note)
            }
            Self::Dial(dial) => {
                dial.truth = None;
                (&mut dial.reading, &mut dial.note)
            }
        };
        first.conceal();
        second.conceal();
    }
}

/// A row of cells. Cells that do not fit are shown as a count, such as `+12`.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Cells {
    /// The label to the left of the cells, which is omitted if it does not fit.
    pub label: Text,
    /// The cells, in order. No card shows as many as a hundred.
    pub cells: Vec<Cell>,
    /// The number of further cells that `cells` leaves out.
    pub more: usize,
    /// A note to the right of the cells. While there are no cells, the note is shown alone, as in
    /// `empty`.
    pub note: Text,
    /// How many lines the cells take beyond the first.
    pub extra_lines: u8,
    /// Whether the last cells matter most, as in a log, rather than the first, as in a queue.
    pub keep_last: bool,
    /// Whether to reserve space above the cells for their [`Cell::heading`].
    pub headings: bool,
    /// Whether to reserve space below the cells for their [`Cell::level`].
    pub levels: bool,
}

/// A cell that stands for one log entry, block, key or queue position.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Cell {
    /// The content, in a few characters. Cells without a text are narrow.
    pub text: Text,
    /// A description for screen readers and the inspector, such as `entry 4, term 2, committed`.
    pub description: String,
    /// The colour of the cell.
    pub hue: Hue,
    /// Whether the content is final, tentative or empty.
    pub fill: Fill,
    /// An identifier that is unique within the row. A cell that has one is highlighted when it
    /// changes.
    pub key: Option<u64>,
    /// A word above the cell, such as `from 2`.
    pub heading: Text,
    /// The level of a small bar below the cell, from 0 to 1.
    pub level: Option<f32>,
    /// A problem that the node itself cannot see, such as `stale`.
    pub flag: Option<String>,
}

impl Cell {
    /// Creates a cell with a text and a description.
    #[must_use]
    pub fn new(text: impl Into<Text>, hue: Hue, fill: Fill, description: String) -> Self {
        Self {
            text: text.into(),
            description,
            hue,
            fill,
            ..Self::default()
        }
    }

    /// Strikes the cell out, as for a tombstone: it becomes empty, with a text in [`Tone::Bad`].
    #[must_use]
    pub fn struck_out(mut self) -> Self {
        (self.fill, self.text.tone) = (Fill::Empty, Tone::Bad);
        self
    }

    /// Returns whether the cell is struck out.
    #[must_use]
    pub fn is_struck_out(&self) -> bool {
        self.fill == Fill::Empty && self.text.tone == Tone::Bad
    }
}

/// Whether the content of a cell is final, tentative or empty.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Fill {
    /// Filled with its colour: committed, stored, done.
    #[default]
    Solid,
    /// A dashed outline in its colour: proposed, in progress, abandoned.
    Tentative,
    /// A dashed grey outline: nothing yet.
    Empty,
}

/// A colour from the palette that message types also use. The palette is safe for colour-blind
/// readers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Hue(pub u8);

impl Hue {
    /// Light blue.
    pub const SKY: Self = Self(0);
    /// Orange.
    pub const ORANGE: Self = Self(1);
    /// Dark blue.
    pub const BLUE: Self = Self(2);
    /// Green.
    pub const GREEN: Self = Self(3);
    /// Purple.
    pub const PURPLE: Self = Self(4);
    /// Grey.
    pub const SLATE: Self = Self(5);
    /// Vermilion.
    pub const RED: Self = Self(6);
    /// Yellow.
    pub const YELLOW: Self = Self(7);

    /// Returns the colour of the request `m{number}`. The colours of m1 and m2 are also those of
    /// two conflicting values.
    #[must_use]
    pub const fn of_request(number: u64) -> Self {
        [
            Self::YELLOW,
            Self::BLUE,
            Self::ORANGE,
            Self::GREEN,
            Self::PURPLE,
            Self::SKY,
        ][(number % 6) as usize]
    }

    /// Returns a colour that distinguishes a term, a block or a version from its neighbours. The
    /// colour is never red or grey.
    #[must_use]
    pub const fn nth(number: u64) -> Self {
        Self([7, 0, 1, 3, 4, 2][(number % 6) as usize])
    }
}

/// A clock face. Angles are fractions of a turn, clockwise from the top.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Dial {
    /// Where the hand points.
    pub hand: f32,
    /// The angle of true time, which the node cannot know. The face is rotated to put it at the
    /// top.
    pub truth: Option<f32>,
    /// The error bound to either side of the hand.
    pub bound: Option<f32>,
    /// The reading, in large type beside the face.
    pub reading: Text,
    /// A line below the reading.
    pub note: Text,
}

/// A short text on the stage, with an optional shorter form for when space is tight.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Text {
    /// The full text. If it does not fit, clauses after ` · ` are dropped from the end.
    pub full: String,
    /// A shorter form, which is used if `full` still does not fit. May be empty.
    pub short: String,
    /// The colour of the text.
    pub tone: Tone,
    /// Whether the text shows global state that the node cannot know. Such text gets an eye icon,
    /// and is hidden in exercises and in a single node's view of the run.
    pub observed: bool,
}

impl Text {
    /// Sets the shorter form, used if the full text does not fit.
    #[must_use]
    pub fn or(self, short: impl Into<String>) -> Self {
        let short = short.into();
        Self { short, ..self }
    }

    /// Sets the colour.
    #[must_use]
    pub fn toned(self, tone: Tone) -> Self {
        Self { tone, ..self }
    }

    /// Sets the colour to [`Tone::Bad`] if `wrong`.
    #[must_use]
    pub fn bad_if(self, wrong: bool) -> Self {
        let tone = if wrong { Tone::Bad } else { self.tone };
        self.toned(tone)
    }

    /// Marks the text as global state that the node itself cannot know.
    #[must_use]
    pub fn observed(self) -> Self {
        let observed = true;
        Self { observed, ..self }
    }

    /// Returns whether the text is empty.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.full.is_empty()
    }

    /// Empties the text if it shows what its node cannot know.
    pub fn conceal(&mut self) {
        if self.observed {
            *self = Self::default();
        }
    }
}

impl From<String> for Text {
    fn from(full: String) -> Self {
        Self {
            full,
            ..Self::default()
        }
    }
}

impl From<&str> for Text {
    fn from(full: &str) -> Self {
        full.to_owned().into()
    }
}

/// The semantic colour of a text or a bar.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tone {
    /// Nothing special.
    #[default]
    Plain,
    /// Work in progress.
    Active,
    /// Something went well.
    Good,
    /// Something to look out for.
    Warn,
    /// Something is wrong.
    Bad,
}
