//! Estimates text widths without a browser.
//!
//! The estimates slightly exceed common UI fonts. The canvas condenses text that is wider in the
//! user's font, so text that fits the estimate always fits on screen.

use super::{Align, Mark};
use crate::geometry::{Point, Rect};
use quorumscope_engine::text::lines::{elided, wrap_words};

/// The smallest size of any text on the stage.
pub const SMALL: f32 = 11.0;

/// The advances of the printable ASCII characters, in hundredths of the size.
const ADVANCES: [u8; 95] = [
    30, 36, 44, 72, 61, 90, 72, 26, 37, 37, 48, 70, 30, 38, 30, 34, 61, 61, 61, 61, 61, 61, 61, 61,
    61, 61, 31, 31, 70, 70, 70, 51, 95, 66, 66, 68, 73, 60, 56, 73, 72, 28, 40, 63, 54, 84, 72, 75,
    59, 75, 66, 61, 60, 70, 66, 94, 66, 61, 65, 37, 33, 37, 70, 48, 48, 58, 60, 53, 60, 59, 34, 60,
    60, 26, 26, 55, 26, 92, 60, 58, 60, 60, 39, 50, 37, 60, 56, 79, 56, 56, 51, 50, 32, 50, 70,
];

/// The width of a text in pixels.
#[must_use]
pub fn width(text: &str, size: f32, bold: bool) -> f32 {
    let advance = |letter: char| match letter {
        ' '..='~' => ADVANCES[letter as usize - 32].into(),
        '·' | 'í' | '\u{a0}' | '\u{202f}' => 30,
        '…' | '→' | '←' | '—' => 90,
        'à'..='ÿ' | 'ß' | '–' => 59,
        // Chinese, Japanese and Korean, and their full-width signs.
        '\u{2e80}'..='\u{d7af}' | '\u{ff00}'..='\u{ff60}' => 100,
        _ => 74,
    };
    let hundredths: u32 = text.chars().map(advance).sum();
    hundredths as f32 * size * if bold { 0.0108 } else { 0.01 }
}

/// A name in at most `room` pixels; `None` if too little of it would be left.
#[must_use]
pub(crate) fn abridged(name: &str, (size, bold): (f32, bool), room: f32) -> Option<String> {
    const MIN_CHARS: usize = 3;
    // No letter is narrower than a quarter of the size, and a word may have thousands.
    let most = (4.0 * room / size) as usize;
    let shortened = (MIN_CHARS..name.chars().count().min(most.saturating_add(1)))
        .rev()
        .map(|kept| elided(name, kept + 1));
    let mut forms = std::iter::once(name.to_owned()).chain(shortened);
    forms.find(|form| width(form, size, bold) <= room)
}

/// Breaks a text into lines that fit `room`, but never within a word.
#[must_use]
pub fn wrap(text: &str, (size, bold): (f32, bool), room: f32) -> Vec<String> {
    wrap_words(text, &|line| width(line, size, bold) <= room)
}

/// Abbreviates a node name for use as a label, so that it does not overlap its neighbours.
#[must_use]
pub fn short_name(name: &str) -> String {
    abridged(name, (SMALL, false), 84.0).unwrap_or_default()
}

/// The bounding box of a text anchored at a point.
#[must_use]
pub fn bounds(at: Point, text: &str, (size, bold): (f32, bool), align: Align) -> Rect {
    let width = width(text, size, bold);
    let shift = match align {
        Align::Start => width / 2.0,
        Align::Middle => 0.0,
        Align::End => -width / 2.0,
    };
    Rect::from_center(at.offset(shift, 0.0), (width, size))
}

impl Mark {
    /// The bounding box, if this mark is text.
    #[must_use]
    pub(crate) fn text_bounds(&self) -> Option<Rect> {
        match self {
            Self::Text {
                at,
                text,
                size,
                bold,
                align,
                ..
            } => Some(bounds(*at, text, (*size, *bold), *align)),
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn no_line_ends_between_a_number_and_its_unit() {
        assert_eq!(
            super::wrap("after 1.6 s, so", (12.0, false), 1.0),
            ["after", "1.6 s,", "so"]
        );
    }
}
