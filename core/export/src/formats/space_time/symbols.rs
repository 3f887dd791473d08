//! The symbols of a space-time diagram. Message kinds differ by colour, shape and letter.

use super::shapes::{Colour, INK, Pen, Point, RED, WHITE};
use crate::diagram::MarkKind;
use quorumscope_engine::analysis::space_time::MarkerKind;
use quorumscope_engine::t;
use std::f64::consts::TAU;

/// A colour-blind-safe palette, dark enough for thin lines on white.
const COLOURS: [Colour; 8] = [
    0x2a_8fc7, 0xc9_8500, 0x00_72b2, 0x00_9e73, 0xb0_578a, 0x5d_6874, 0xd5_5e00, 0x9a_8f00,
];

/// The outline for each kind of message: the number of corners (0 for a circle), the radius, and
/// the rotation in turns.
const POLYGONS: [(u8, f64, f64); 6] = [
    (0, 6.0, 0.0),
    (4, 7.6, 0.125),
    (6, 6.8, 0.0),
    (4, 7.8, 0.0),
    (5, 7.0, 0.0),
    (5, 7.0, 0.5),
];

/// Returns the colour of a kind of message.
pub(super) fn colour(kind: u8) -> Colour {
    COLOURS[usize::from(kind) % COLOURS.len()]
}

/// A small picture that stands for a message, a mark or a loss.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Symbol {
    /// A kind of message, and its letter.
    Message(u8, char),
    Mark(MarkKind),
    /// The end of a lost message.
    Lost,
}

/// The geometry of a symbol, around the origin.
pub(super) enum Outline {
    Circle(f64),
    Polygon(Vec<Point>),
    /// Open lines.
    Strokes(Vec<Vec<Point>>),
}

/// An outline with its fill and its pen.
pub(super) type Look = (Outline, Option<Colour>, Option<Pen>);

fn polygon(corners: u8, radius: f64, turn: f64) -> Outline {
    let corner = |index: u8| {
        let angle = TAU * (f64::from(index) / f64::from(corners) + turn);
        (radius * libm::sin(angle), -radius * libm::cos(angle))
    };
    match corners {
        0 => Outline::Circle(radius),
        _ => Outline::Polygon((0..corners).map(corner).collect()),
    }
}

fn cross(half: f64, width: f64) -> Look {
    let stroke = |y: f64| vec![(-half, y), (half, -y)];
    let outline = Outline::Strokes(vec![stroke(half), stroke(-half)]);
    (outline, None, Some(Pen::new(RED, width)))
}

impl Symbol {
    /// Returns the symbol of a mark. Protocol steps of the same kind share a symbol, whatever their
    /// names.
    pub(super) const fn of(kind: MarkKind) -> Self {
        let MarkKind::Sign(sign) = kind else {
            return Self::Mark(kind);
        };
        Self::Mark(MarkKind::Sign(match sign {
            MarkerKind::Reached(_) => MarkerKind::Reached(""),
            MarkerKind::Final(_) => MarkerKind::Final(""),
            MarkerKind::Executed(_) => MarkerKind::Executed(""),
            MarkerKind::Entered(_) => MarkerKind::Entered(""),
            other => other,
        }))
    }

    /// Returns the outline, the fill and the pen with which the symbol is drawn.
    pub(super) fn look(self) -> Look {
        let hollow = |outline, colour| (outline, Some(WHITE), Some(Pen::new(colour, 1.2)));
        let solid = |outline, colour| (outline, Some(colour), None);
        let stroke = |points| {
            (
                Outline::Strokes(vec![points]),
                None,
                Some(Pen::new(INK, 2.0)),
            )
        };
        let kind = match self {
            Self::Message(kind, _) => {
                let (corners, radius, turn) = POLYGONS[usize::from(kind) % POLYGONS.len()];
                let outline = polygon(corners, radius, turn);
                return hollow(outline, colour(kind));
            }
            Self::Lost => return cross(3.5, 1.8),
            Self::Mark(MarkKind::Local) => return hollow(Outline::Circle(3.5), INK),
            Self::Mark(MarkKind::Send) => return solid(Outline::Circle(3.5), INK),
            Self::Mark(MarkKind::Receive) => return solid(polygon(4, 4.8, 0.0), INK),
            Self::Mark(MarkKind::Stamped) => return solid(Outline::Circle(2.0), INK),
            Self::Mark(MarkKind::Sign(kind)) => kind,
        };
        match kind {
            MarkerKind::Reached(_) | MarkerKind::Noted => hollow(Outline::Circle(2.8), INK),
            MarkerKind::Final(_) => solid(Outline::Circle(3.0), INK),
            MarkerKind::Executed(_) => solid(polygon(4, 5.4, 0.125), INK),
            MarkerKind::Answered => stroke(vec![(-4.5, 0.0), (-1.5, 3.5), (5.0, -4.5)]),
            MarkerKind::Entered(_) => stroke(vec![(0.0, -6.0), (0.0, 6.0)]),
            MarkerKind::Timeout => {
                let glass = vec![(-3.2, -4.5), (3.2, -4.5), (-3.2, 4.5), (3.2, 4.5)];
                hollow(Outline::Polygon(glass), INK)
            }
            MarkerKind::Action => {
                // A lightning bolt is symmetric about its centre, so half of its corners suffice.
                let half = [(1.5, -7.0), (-4.5, 1.5), (-0.5, 1.5)];
                let bolt = half.into_iter().chain(half.map(|(x, y): Point| (-x, -y)));
                solid(Outline::Polygon(bolt.collect()), RED)
            }
            MarkerKind::Violated => cross(5.0, 3.0),
        }
    }
}

/// Returns the name of a kind of mark in the legend.
pub(super) fn name(kind: MarkKind) -> String {
    match kind {
        MarkKind::Local => t!("local event").into(),
        MarkKind::Send => t!("send event").into(),
        MarkKind::Receive => t!("receive event").into(),
        MarkKind::Stamped => t!("event").into(),
        MarkKind::Sign(kind) => kind.name(),
    }
}
