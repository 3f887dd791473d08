//! Measures text without a browser.
//!
//! By default a width is an estimate that slightly exceeds common UI fonts. That suits an exported
//! picture, whose reader may have any font, and a page without its typeface, whose canvas condenses
//! text that is wider than the estimate.
//!
//! Once the page has its typeface, it passes the real widths to [`set_typeface`]. They apply only
//! inside [`on_canvas`], and never exceed the estimate, so whatever fits the estimate still fits.

use super::{Align, Mark};
use crate::geometry::{Point, Rect};
use quorumscope_engine::text::lines::{elided, wrap_words};
use std::cell::{Cell, RefCell};

/// The smallest size of any text on the stage.
pub const SMALL: f32 = 11.0;
/// How far the baseline of a text is below its middle, in font sizes.
pub const BASELINE: f32 = 0.35;
/// How much wider than the sum of its letters a text may be drawn, in font sizes. Kerning and the
/// signs that the typeface lacks make up the difference.
const TOLERANCE: f32 = 0.25;

/// The estimated advance widths of the printable ASCII characters, in hundredths of the font size.
const ADVANCES: [u8; 95] = [
    30, 36, 44, 72, 61, 90, 72, 26, 37, 37, 48, 70, 30, 38, 30, 34, 61, 61, 61, 61, 61, 61, 61, 61,
    61, 61, 31, 31, 70, 70, 70, 51, 95, 66, 66, 68, 73, 60, 56, 73, 72, 28, 40, 63, 54, 84, 72, 75,
    59, 75, 66, 61, 60, 70, 66, 94, 66, 61, 65, 37, 33, 37, 70, 48, 48, 58, 60, 53, 60, 59, 34, 60,
    60, 26, 26, 55, 26, 92, 60, 58, 60, 60, 39, 50, 37, 60, 56, 79, 56, 56, 51, 50, 32, 50, 70,
];

thread_local! {
    /// The regular and the bold advance of each Latin-1 character in the page's typeface, in font sizes.
    static TYPEFACE: RefCell<Vec<[f32; 2]>> = const { RefCell::new(Vec::new()) };
    /// Whether text is measured by `TYPEFACE` at present.
    static USES_TYPEFACE: Cell<bool> = const { Cell::new(false) };
}

/// Records the page's typeface. `advance` returns a character's width in font sizes, given the
/// character and whether it is bold.
pub fn set_typeface(advance: &dyn Fn(char, bool) -> f32) {
    let both = |character: char| {
        if character.is_control() {
            [0.0; 2]
        } else {
            [advance(character, false), advance(character, true)]
        }
    };
    TYPEFACE.set(('\0'..='ÿ').map(both).collect());
}

/// Calls `draw` with the real widths of the page's typeface, if the page has it.
pub fn on_canvas<R>(draw: impl FnOnce() -> R) -> R {
    let has_typeface = TYPEFACE.with_borrow(|advances| !advances.is_empty());
    measuring(has_typeface, draw)
}

/// Calls `lay_out` with estimated widths, even on a canvas. Positions that the page's buttons or
/// the pointer share with a canvas are computed this way, so they never depend on the typeface.
pub(crate) fn with_estimates<R>(lay_out: impl FnOnce() -> R) -> R {
    measuring(false, lay_out)
}

/// Calls `work` with the typeface switched on or off, and then restores the previous setting.
fn measuring<R>(uses_typeface: bool, work: impl FnOnce() -> R) -> R {
    let before = USES_TYPEFACE.replace(uses_typeface);
    let result = work();
    USES_TYPEFACE.set(before);
    result
}

/// Returns the width of a text in pixels.
#[must_use]
pub fn width(text: &str, size: f32, bold: bool) -> f32 {
    let estimated = estimate(text, size, bold);
    if !USES_TYPEFACE.get() {
        return estimated;
    }
    let real: f32 = TYPEFACE.with_borrow(|advances| {
        let advance = |letter: char| match advances.get(letter as usize) {
            Some(regular_and_bold) => regular_and_bold[usize::from(bold)],
            None => estimate(letter.encode_utf8(&mut [0; 4]), 1.0, bold),
        };
        text.chars().map(advance).sum()
    });
    estimated.min(real * size)
}

/// Returns the width beyond which a canvas condenses a text, in pixels.
#[must_use]
pub fn max_width(text: &str, size: f32, bold: bool) -> f32 {
    let tolerance = if USES_TYPEFACE.get() { TOLERANCE } else { 0.0 };
    width(text, size, bold) + tolerance * size
}

/// Estimates the width of a text in pixels, for any common font. Bold text counts as 8% wider.
fn estimate(text: &str, size: f32, bold: bool) -> f32 {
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

/// Shortens a name to at most `room` pixels. Returns `None` if fewer than three characters would be
/// left.
#[must_use]
pub fn abridged(name: &str, size: f32, bold: bool, room: f32) -> Option<String> {
    const MIN_CHARS: usize = 3;
    // Limit the lengths to try, since a word may have thousands of letters. No letter is narrower
    // than a quarter of the font size.
    let max_chars = (4.0 * room / size) as usize;
    let shortened = (MIN_CHARS..name.chars().count().min(max_chars.saturating_add(1)))
        .rev()
        .map(|kept| elided(name, kept + 1));
    let mut forms = std::iter::once(name.to_owned()).chain(shortened);
    forms.find(|form| width(form, size, bold) <= room)
}

/// Breaks a text into lines that fit `room`, but never within a word.
#[must_use]
pub fn wrap(text: &str, size: f32, bold: bool, room: f32) -> Vec<String> {
    wrap_words(text, &|line| width(line, size, bold) <= room)
}

/// Abbreviates a node name for use as a label, so that it does not overlap its neighbours.
#[must_use]
pub fn short_name(name: &str) -> String {
    abridged(name, SMALL, false, 84.0).unwrap_or_default()
}

/// Returns the bounding box of a text that is anchored at a point.
#[must_use]
pub fn bounds(at: Point, text: &str, size: f32, bold: bool, align: Align) -> Rect {
    let width = width(text, size, bold);
    let shift = match align {
        Align::Start => width / 2.0,
        Align::Middle => 0.0,
        Align::End => -width / 2.0,
    };
    Rect::from_center(at.offset(shift, 0.0), (width, size))
}

impl Mark {
    /// Returns the bounding box of a text mark, or `None` for a path.
    #[must_use]
    pub fn text_bounds(&self) -> Option<Rect> {
        match self {
            Self::Text {
                at,
                text,
                size,
                bold,
                align,
                ..
            } => Some(bounds(*at, text, *size, *bold, *align)),
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::{max_width, on_canvas, set_typeface, width, with_estimates};

    #[test]
    fn real_widths_apply_only_on_a_canvas_that_has_the_typeface() {
        let measure = || width("Prüfer", 10.0, false);
        let estimated = measure();
        let is_near = |found: f32, wanted: f32| (found - wanted).abs() < 0.001;
        assert!(is_near(on_canvas(measure), estimated));
        assert!(is_near(
            on_canvas(|| max_width("Prüfer", 10.0, false)),
            estimated
        ));

        set_typeface(&|_, bold| if bold { 0.5 } else { 0.25 });
        assert!(is_near(on_canvas(measure), 15.0));
        assert!(is_near(on_canvas(|| width("Prüfer", 10.0, true)), 30.0));
        assert!(is_near(on_canvas(|| width("a→b", 10.0, false)), 14.0));
        assert!(is_near(on_canvas(|| with_estimates(measure)), estimated));
        assert!(is_near(measure(), estimated));

        set_typeface(&|_, _| 2.0);
        assert!(is_near(on_canvas(measure), estimated));
    }

    #[test]
    fn no_line_ends_between_a_number_and_its_unit() {
        assert_eq!(
            super::wrap("after 1.6 s, so", 12.0, false, 1.0),
            ["after", "1.6 s,", "so"]
        );
    }
}
