//! A node's card, and the generic widgets that it is composed of.

use crate::model::protocol::NodeId;
use crate::primitives::membership::Membership;
use crate::text::template::capital;

/// The box that shows one node's key state in the main visualization.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Card {
    /// Its role and number: `Replica 2`, or `R2` for short.
    pub title: Text,
    /// Its status: `leader`. The page adds what was done to the node, such as a crash.
    pub tag: Text,
    /// Whether others depend on it, as on a leader or a coordinator: its outline is strong.
    pub central: bool,
    /// The rows, most important first. The UI shows the system's
    /// [`summary_rows`](crate::model::spec::Spec::summary_rows), or as many of them as
    /// fit.
    pub rows: Vec<Row>,
}

impl Card {
    /// A card with the name of a node, and no rows yet.
    #[must_use]
    pub fn of(membership: &Membership, node: NodeId) -> Self {
        let given = membership.given_name(node);
        let name = given.map_or_else(|| capital(&membership.name(node)), String::from);
        Self::titled(Text::from(name).or(membership.short(node)))
    }

    /// A card with this title, and no rows yet.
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

/// One widget of a card. Unused texts are empty.
#[derive(Clone, Debug, PartialEq)]
pub enum Row {
    /// A line of small text, and a note at its right end.
    Line(Text, Text),
    /// A value in large type, such as `x = 7`, and a note at its right end.
    Value(Text, Text),
    /// Log entries, blocks, keys or queue positions.
    Cells(Cells),
    /// A bar: a timeout, a time to live, progress, suspicion.
    Meter {
        /// What it measures, at its left.
        label: Text,
        /// How full it is, from 0 to 1; `None` while it is inactive.
        level: Option<f32>,
        /// The colour of the bar.
        tone: Tone,
        /// A note at its right end.
        note: Text,
    },
    /// A count, such as votes held of votes needed, with a text beside it.
    Arc {
        /// How many segments are filled.
        held: u32,
        /// The total number of segments; if 0, only the text is shown.
        of: u32,
        /// The colour of the filled segments.
        hue: Hue,
        /// What is counted, with the numbers: `PREPARE 1 of 2`.
        text: Text,
    },
    /// A clock face.
    Dial(Dial),
}

impl Row {
    /// A line of small text without a note.
    #[must_use]
    pub fn line(text: impl Into<Text>) -> Self {
        Self::Line(text.into(), Text::default())
    }

    /// A value without a note.
    #[must_use]
    pub fn value(text: impl Into<Text>) -> Self {
        Self::Value(text.into(), Text::default())
    }

    /// A bar in the plain colour, without a note.
    #[must_use]
    pub fn meter(label: impl Into<Text>, level: Option<f32>) -> Self {
        Self::Meter {
            label: label.into(),
            level,
            tone: Tone::Plain,
            note: Text::default(),
        }
    }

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

/// A row of cells. Those that do not fit are shown as a count: `+12`.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Cells {
    /// The label left of the cells; omitted if it does not fit.
    pub label: Text,
    /// The cells, in order. A hundred are more than any card shows.
    pub cells: Vec<Cell>,
    /// The number of further cells that `cells` leaves out.
    pub more: usize,
    /// A note right of the cells; shown alone while there are no cells: `empty`.
    pub note: Text,
    /// How many lines the cells take beyond the first.
    pub extra_lines: u8,
    /// Whether the last cells matter most, as in a log, and not the first, as in a queue.
    pub keep_last: bool,
    /// Whether to reserve space above the cells for their [`Cell::heading`].
    pub headings: bool,
    /// Whether to reserve space below the cells for their [`Cell::level`].
    pub levels: bool,
}

/// One log entry, block, key or queue position.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Cell {
    /// Its content, in a few characters. Cells without a text are narrow.
    pub text: Text,
    /// What it is, for screen readers and the inspector: `entry 4, term 2, committed`.
    pub description: String,
    /// Its colour.
    pub hue: Hue,
    /// Whether it is final, tentative or empty.
    pub fill: Fill,
    /// What identifies it in its row. A cell that has a key is highlighted when it changes.
    pub key: Option<u64>,
    /// A word above it: `from 2`.
    pub heading: Text,
    /// A small bar below it, from 0 to 1.
    pub level: Option<f32>,
    /// A problem that the node itself cannot see, such as `stale`.
    pub flag: Option<String>,
}

impl Cell {
    /// A cell with a text and a description.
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

    /// Whether the cell is struck out.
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

/// A colour of the palette that message types use too; it is safe for colour-blind readers.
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

    /// The colour of the request `m{number}`. Those of m1 and m2 are the colours of two conflicting values.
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

    /// A colour that tells a term, a block or a version from its neighbours; never red or grey.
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

/// A short text in the main visualization.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Text {
    /// The full text. If it does not fit, clauses after ` · ` are dropped from the end.
    pub full: String,
    /// A shorter form, used if `full` still does not fit; may be empty.
    pub short: String,
    /// The colour of the text.
    pub tone: Tone,
    /// Whether it shows global state that the node cannot know. Such text gets an eye icon, and is
    /// hidden in exercises and in a single node's view of the run.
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

    /// Whether it says nothing.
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
    /// It went well.
    Good,
    /// Something to look out for.
    Warn,
    /// Something is wrong.
    Bad,
}
