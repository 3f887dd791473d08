//! Text layout for the summary: wrapped paragraphs, with an optional label in front.
//!
//! All text enters through [`plain`], so the only escape sequences are those of the styles.

use crate::commands::input::MainFile;
use crate::commands::style::{PLAIN, plain};
use anstyle::Style;
use console::Term;
use textwrap::core::display_width;
use textwrap::{Options, WordSplitter};

/// The minimum and maximum width of the text, in columns.
const WIDTHS: (usize, usize) = (40, 100);
/// A no-break space, which replaces spaces at which no line may break.
const GLUE: char = '\u{a0}';
/// A separator that never begins a line, and is dropped at the end of one.
pub(super) const DOT: &str = "\u{a0}· ";

/// A buffer of styled lines, wrapped to a fixed width.
pub(super) struct Sheet {
    width: usize,
    text: String,
    main: MainFile,
}

impl Sheet {
    /// Creates an empty sheet, as wide as the terminal allows.
    pub(super) fn new(main: &MainFile) -> Self {
        // A file or a pipe gets the maximum width.
        let columns = Term::stdout().size_checked();
        let columns = columns.filter(|_| !crate::commands::output::is_redirected());
        let columns = columns.map_or(WIDTHS.1, |(_, columns)| columns.into());
        Self {
            width: columns.clamp(WIDTHS.0, WIDTHS.1),
            text: String::new(),
            main: main.clone(),
        }
    }

    pub(super) fn blank(&mut self) {
        self.text.push('\n');
    }

    /// Adds a paragraph of at most `max_lines` lines.
    pub(super) fn paragraph(&mut self, style: Style, text: &str, max_lines: usize) {
        self.row((PLAIN, ""), style, text, max_lines);
    }

    /// Adds a label, and beside it a paragraph of at most `max_lines` lines.
    pub(super) fn row(&mut self, label: (Style, &str), style: Style, text: &str, max_lines: usize) {
        let indent = display_width(label.1);
        // Only the first line has the label. `{0}` starts the style, and `{0:#}` resets it.
        let mut margin = format!("{0}{1}{0:#}", label.0, label.1);
        for line in self.wrapped(indent, text, max_lines) {
            self.text += &format!("{margin}{style}{line}{style:#}\n");
            margin = " ".repeat(indent);
        }
    }

    /// Adds a line that is never broken, so that it can be copied.
    pub(super) fn unbroken(&mut self, label: (Style, &str), text: &str) {
        self.text += &format!("{0}{1}{0:#}{2}\n", label.0, label.1, plain(text));
    }

    /// Wraps a text to fit beside a margin of `margin` columns. Text beyond `max_lines` lines is
    /// replaced by an ellipsis.
    pub(super) fn wrapped(&self, margin: usize, text: &str, max_lines: usize) -> Vec<String> {
        let width = self.width.saturating_sub(margin).max(2);
        let options = Options::new(width).word_splitter(WordSplitter::NoHyphenation);
        let text = plain(&self.main.with_path(text));
        let words: Vec<&str> = text.split(' ').filter(|word| !word.is_empty()).collect();
        let text = words.join(" ");
        let lines = textwrap::wrap(&text, options);
        let is_cut = lines.len() > max_lines;
        let lines = lines
            .iter()
            .take(max_lines)
            .map(|line| line.trim_end_matches(DOT.trim_end()).replace(GLUE, " "));
        let mut lines: Vec<String> = lines.collect();
        if let Some(last_line) = lines.last_mut()
            && is_cut
        {
            while display_width(last_line) >= width {
                last_line.pop();
            }
            last_line.push('…');
        }
        lines
    }

    pub(super) fn into_text(self) -> String {
        self.text
    }
}

/// Joins items into a list whose lines can break only between items.
pub(super) fn listed(items: impl IntoIterator<Item = String>, separator: &str) -> String {
    let glued = |item: String| item.replace(' ', GLUE.encode_utf8(&mut [0; 4]));
    let items: Vec<String> = items.into_iter().map(glued).collect();
    items.join(separator)
}
