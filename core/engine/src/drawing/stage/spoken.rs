//! Text alternatives for cards and figures, for screen readers and the inspector.

use super::{Card, Cell, Cells, Headline, Row, Text};
use crate::base::time::Span;
use crate::t;
use crate::text::language::numeral;

/// Formats a duration with two or three significant digits, such as `0.4 ms`, `310 ms`, `1.9 s` or
/// `12 min`.
#[must_use]
pub fn duration(span: Span) -> String {
    let ms = span.ms();
    // Milliseconds give way to seconds once they round to 1000, seconds to minutes at two minutes,
    // and minutes to hours at two hours.
    let (value, unit) = match ms {
        ..999.5 => (ms, "ms"),
        ..120_000.0 => (ms / 1e3, "s"),
        ..7_200_000.0 => (ms / 6e4, "min"),
        _ => (ms / 3.6e6, "h"),
    };
    // Formatting a float would add several kilobytes to the page's first download.
    let number = if value < 9.95 && value.fract() != 0.0 {
        let tenths = (value * 10.0).round_ties_even() as u64;
        format!("{}.{}", tenths / 10, tenths % 10)
    } else {
        (value.round_ties_even() as u64).to_string()
    };
    format!("{} {unit}", numeral(&number))
}

/// Joins the non-empty parts with a separator.
fn joined(parts: &[&str], separator: &str) -> String {
    let mut parts = parts.to_vec();
    parts.retain(|part| !part.is_empty());
    parts.join(separator)
}

fn pair(first: &Text, second: &Text) -> String {
    joined(&[&first.full, &second.full], ", ")
}

impl Card {
    /// Returns everything that the card shows as text, with one sentence for each row.
    #[must_use]
    pub fn spoken(&self) -> String {
        let mut text = pair(&self.title, &self.tag);
        for row in &self.rows {
            text = joined(&[&text, &row.spoken()], ". ");
        }
        text
    }
}

impl Row {
    /// Returns what the row shows as text, which is empty if it shows nothing.
    #[must_use]
    pub fn spoken(&self) -> String {
        match self {
            Self::Line(text, note) | Self::Value(text, note) => pair(text, note),
            Self::Cells(cells) => cells.spoken(),
            Self::Meter {
                label, level, note, ..
            } => {
                let percent = level.map(|level| format!("{} %", (level * 100.0).round() as u32));
                let reading = joined(&[&percent.unwrap_or_default(), &note.full], ", ");
                if reading.is_empty() {
                    reading
                } else {
                    joined(&[&label.full, &reading], ": ")
                }
            }
            Self::Arc { text, .. } => text.full.clone(),
            Self::Dial(dial) => pair(&dial.reading, &dial.note),
        }
    }
}

impl Cells {
    /// Describes the first or last few cells, collapsing repeats, and gives a count of the rest.
    fn spoken(&self) -> String {
        const MAX_RUNS: usize = 8;
        // Collapse each run of equal cells into one text and its count.
        let mut runs: Vec<(String, usize)> = Vec::new();
        for text in self.cells.iter().map(Cell::spoken) {
            match runs.last_mut().filter(|run| run.0 == text) {
                Some(run) => run.1 += 1,
                None => runs.push((text, 1)),
            }
        }
        // Keep the runs at the end that matters, and count the cells of the others.
        let dropped = if self.keep_last {
            0..runs.len().saturating_sub(MAX_RUNS)
        } else {
            runs.len().min(MAX_RUNS)..runs.len()
        };
        let omitted = self.more + runs.drain(dropped).map(|run| run.1).sum::<usize>();
        let mut description = String::new();
        for (text, count) in runs {
            let text = match count {
                1 => text,
                _ => format!("{count} × {text}"),
            };
            description = joined(&[&description, &text], "; ");
        }
        let omitted = (omitted > 0).then(|| t!("{more} more", more = omitted));
        let description = joined(
            &[&description, &omitted.unwrap_or_default(), &self.note.full],
            "; ",
        );
        if description.is_empty() {
            description
        } else {
            joined(&[&self.label.full, &description], ": ")
        }
    }
}

impl Cell {
    fn spoken(&self) -> String {
        let what = if self.description.is_empty() {
            &self.text.full
        } else {
            &self.description
        };
        joined(&[what, self.flag.as_deref().unwrap_or_default()], ", ")
    }
}

impl Headline {
    /// Returns the title, the figures and the alert as text.
    #[must_use]
    pub fn spoken(&self) -> String {
        let mut figures = String::new();
        for figure in &self.figures {
            let figure_text = format!("{}: {}", figure.label, figure.value.full);
            figures = joined(&[&figures, &figure_text], ", ");
        }
        let alert = self.alert.as_ref().map_or("", |alert| &alert.full);
        joined(&[&self.title.full, &figures, alert], ". ")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_short_durations_have_a_decimal() {
        let micros = [0, 420, 5_000, 9_960, 310_400, 1_870_000, 720_000_000];
        assert_eq!(
            micros.map(|micros| duration(Span(micros))).join(", "),
            "0 ms, 0.4 ms, 5 ms, 10 ms, 310 ms, 1.9 s, 12 min"
        );
    }
}
