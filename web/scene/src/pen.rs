//! Fits a text into the room that it has, and draws it.
//!
//! A `Text` from a system has a full form, which may consist of clauses separated by " · ", and an
//! optional short form. A [`Pen`] is a font size, a weight and a colour. The pen picks the longest
//! form that fits, and returns a [`FittedText`], whose width the caller can use for layout before
//! drawing it.
//!
//! A text that only the observer can know gets an eye icon in front.

use super::measure::{SMALL, width};
use super::{Align, Ink, Mark, Scene, Seg};
use crate::geometry::{Point, at};
use quorumscope_engine::drawing::stage::{Text, Tone};

/// The width of the eye icon before observer-only text.
const ICON_WIDTH: f32 = 15.0;

/// A text style.
#[derive(Clone, Copy, Debug)]
pub(super) struct Pen {
    pub(super) size: f32,
    pub(super) bold: bool,
    /// The colour of a text in [`Tone::Plain`].
    pub(super) ink: Ink,
}

/// A text in the form that fits, ready to be drawn.
#[derive(Clone, Debug)]
pub(super) struct FittedText {
    content: String,
    pen: Pen,
    observer_only: bool,
    pub(super) width: f32,
}

/// Returns the colour of a tone, or `None` for the plain tone.
pub(super) const fn ink_of(tone: Tone) -> Option<Ink> {
    match tone {
        Tone::Plain => None,
        Tone::Active => Some(Ink::Accent),
        Tone::Good => Some(Ink::Good),
        Tone::Warn => Some(Ink::Warn),
        Tone::Bad => Some(Ink::Bad),
    }
}

impl Pen {
    pub(super) const NOTE: Self = Self::new(SMALL, false, Ink::Muted);
    pub(super) const LINE: Self = Self::new(12.0, false, Ink::Ink);
    pub(super) const TAG: Self = Self::new(SMALL, true, Ink::Muted);
    pub(super) const TITLE: Self = Self::new(13.0, true, Ink::Ink);
    pub(super) const VALUE: Self = Self::new(15.0, true, Ink::Ink);

    pub(super) const fn new(size: f32, bold: bool, ink: Ink) -> Self {
        Self { size, bold, ink }
    }

    /// Measures `content` in the style of `text`, without a width limit.
    pub(super) fn measure(self, text: &Text, content: &str) -> FittedText {
        let plain = if text.observed {
            Ink::Observer
        } else {
            self.ink
        };
        let ink = ink_of(text.tone).unwrap_or(plain);
        FittedText {
            content: content.into(),
            pen: Self { ink, ..self },
            observer_only: text.observed,
            width: width(content, self.size, self.bold)
                + if text.observed { ICON_WIDTH } else { 0.0 },
        }
    }

    /// Returns the longest form of a text that fits in `room` pixels: all of it, its first clauses,
    /// or its short form.
    pub(super) fn fit(self, text: &Text, room: f32) -> Option<FittedText> {
        let clauses = std::iter::successors(Some(text.full.as_str()), |content| {
            Some(content.rsplit_once(" · ")?.0)
        });
        // Skip the forms that cannot fit without measuring them. A text may have a clause for each
        // of thousands of faults, and measuring all its forms would take quadratic time. A letter
        // has at most four bytes, and is wider than a tenth of the font size.
        let max_bytes = (40.0 * room / self.size) as usize;
        let clauses = clauses.skip_while(|content| content.len() > max_bytes);
        let forms = clauses.chain([text.short.as_str()]);
        let forms = forms.filter(|content| !content.is_empty());
        let mut forms = forms.map(|content| self.measure(text, content));
        forms.find(|form| form.width <= room)
    }

    /// Fits a text like [`Self::fit`], but first tries smaller font sizes to keep the full form.
    pub(super) fn shrink(self, text: &Text, room: f32) -> Option<FittedText> {
        let fits = |size: &f32| {
            Self {
                size: *size,
                ..self
            }
            .measure(text, &text.full)
            .width
                <= room
        };
        let sizes = [self.size, (self.size - 2.0).max(SMALL), SMALL];
        // The largest size at which the full form fits comes first. Without one, shorter forms are
        // tried from the largest size down.
        let mut sizes = sizes.into_iter().find(fits).into_iter().chain(sizes);
        sizes.find_map(|size| Self { size, ..self }.fit(text, room))
    }

    /// Truncates a text with an ellipsis to fit in `room` pixels. Returns `None` if fewer than
    /// three characters would be left.
    pub(super) fn elide(self, text: &Text, room: f32) -> Option<FittedText> {
        let cut_points = text.full.char_indices().skip(3).map(|(end, _)| end);
        let forms = cut_points.map(|end| format!("{}…", text.full[..end].trim_end()));
        let forms = forms.map(|content| self.measure(text, &content));
        forms.take_while(|form| form.width <= room).last()
    }
}

impl FittedText {
    /// Draws the text, aligned to a point.
    pub(super) fn draw(self, scene: &mut Scene, point: Point, align: Align) {
        let left = match align {
            Align::Start => point.x,
            Align::Middle => point.x - self.width / 2.0,
            Align::End => point.x - self.width,
        };
        // Left-align, so that the text stays next to its icon in a narrower font.
        let (anchor, align) = if self.observer_only {
            (at(left + ICON_WIDTH, point.y), Align::Start)
        } else {
            (point, align)
        };
        if self.observer_only {
            observer_icon(scene, at(left + 6.0, point.y));
        }
        scene.marks.push(Mark::Text {
            at: anchor,
            text: self.content,
            size: self.pen.size,
            ink: self.pen.ink,
            bold: self.pen.bold,
            align,
            halo: false,
        });
    }
}

/// Draws the eye icon that marks state which no node can observe.
pub(super) fn observer_icon(scene: &mut Scene, middle: Point) {
    scene.sign(middle, super::signs::Symbol::Eye);
    let left = middle.offset(-5.5, 0.0);
    let right = middle.offset(5.5, 0.0);
    let lids = vec![
        Seg::Move(left),
        Seg::Quad(middle.offset(0.0, -7.0), right),
        Seg::Quad(middle.offset(0.0, 7.0), left),
    ];
    scene.path(lids, Some(Ink::Node), Some((Ink::Observer, 1.25)));
    scene.disc(middle, 1.9, Some(Ink::Observer), None);
}
