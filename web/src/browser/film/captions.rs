//! Turns the notes of a scenario into the captions of a film. Each caption stays until the next one
//! appears.

use quorumscope_engine::scenario::Note;
use quorumscope_engine::text::lines::wrap;

/// The weight and size of the captions' font. `LINE` is the height of a line in pixels.
pub(super) const FONT: &str = "bold 14px";
pub(super) const LINE: f64 = 19.0;
/// The maximum number of lines in a caption. A longer caption is cut off with an ellipsis.
const MAX_LINES: usize = 10;

/// The captions in order. Each has the instant at which it appears, in microseconds, and its lines.
pub(super) struct Captions(Vec<(f64, Vec<String>)>);

impl Captions {
    /// Builds the captions that are visible in a time range. `fits` says whether a line is short
    /// enough.
    pub(super) fn new(notes: &[Note], range: (f64, f64), fits: &dyn Fn(&str) -> bool) -> Self {
        let (from, to) = range;
        let caption = |notes: &[Note]| {
            let texts = Vec::from_iter(notes.iter().map(|note| note.text.as_str()));
            let text = format!("{}: {}", notes[0].at, texts.join("\n"));
            let mut lines = Vec::from_iter(text.lines().flat_map(|line| wrap(line, fits)));
            if lines.len() > MAX_LINES {
                lines.truncate(MAX_LINES);
                lines[MAX_LINES - 1].push('…');
            }
            (notes[0].at.0 as f64, lines)
        };
        // Notes of the same instant share a caption.
        let moments = notes.chunk_by(|one, other| one.at == other.at);
        let mut captions = Vec::from_iter(moments.map(caption).filter(|(at, _)| *at <= to));
        // The last caption that began before the range is still visible at its start.
        let started_count = captions.partition_point(|(at, _)| *at <= from);
        Self(captions.split_off(started_count.saturating_sub(1)))
    }

    /// Returns the height of the longest caption, in pixels.
    pub(super) fn height(&self) -> f64 {
        let lines = self.0.iter().map(|(_, lines)| lines.len());
        LINE * lines.max().unwrap_or(0) as f64
    }

    /// Returns the lines that are shown at `now`, which is in microseconds.
    pub(super) fn at(&self, now: f64) -> &[String] {
        let shown = self.0.iter().rfind(|(at, _)| *at <= now);
        shown.map_or(&[], |(_, lines)| lines)
    }
}
