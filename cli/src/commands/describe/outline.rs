//! Lays out the output of `describe` as wrapped, indented text.
//!
//! The output consists of sections, such as the settings. Each section has entries, and an entry
//! may have fields.

use anstyle::Style;
use textwrap::{Options, WordSplitter};

/// The maximum length of a line.
const WIDTH: usize = 80;

/// A group of entries of the same kind, such as a system's settings.
pub(super) struct Section {
    /// The topic arguments of `describe` that select this section. Topic lists show only the first.
    pub(super) topics: &'static [&'static str],
    pub(super) heading: &'static str,
    /// Paragraphs that say where the section's entries go in a scenario or report.
    pub(super) introduction: Vec<String>,
    pub(super) entries: Vec<Entry>,
}

/// The description of one named item, such as a setting or an action.
pub(super) struct Entry {
    /// The identifier of the item.
    pub(super) name: &'static str,
    /// The text that follows the identifier on the same line: the display name, type and default.
    pub(super) summary: String,
    pub(super) paragraphs: Vec<String>,
    /// The name and the description of each of the item's fields.
    pub(super) fields: Vec<(&'static str, String)>,
    /// Paragraphs that follow the fields.
    pub(super) remarks: Vec<String>,
}

/// A builder that accumulates the formatted text.
pub(super) struct Outline {
    text: String,
    emphasis: Style,
}

impl Outline {
    /// Creates an empty outline. `bold` says whether headings and identifiers are emphasised.
    pub(super) fn new(bold: bool) -> Self {
        let plain = Style::new();
        Self {
            text: String::new(),
            emphasis: if bold { plain.bold() } else { plain },
        }
    }

    pub(super) fn heading(&mut self, text: &str) {
        let style = self.emphasis;
        self.text += &format!("{style}{text}{style:#}\n");
    }

    pub(super) fn blank_line(&mut self) {
        if !self.text.is_empty() {
            self.text.push('\n');
        }
    }

    pub(super) fn paragraph(&mut self, text: &str, indent: usize) {
        self.wrapped(text, indent, indent);
    }

    fn wrapped(&mut self, text: &str, first_indent: usize, indent: usize) {
        let first_margin = " ".repeat(first_indent);
        let other_margin = " ".repeat(indent);
        let options = Options::new(WIDTH)
            .initial_indent(&first_margin)
            .subsequent_indent(&other_margin)
            .break_words(false)
            .word_splitter(WordSplitter::NoHyphenation);
        // A no-break space keeps each key of a JSON example with its value.
        let text = text.replace("\": ", "\":\u{a0}");
        self.text += &textwrap::fill(&text, options).replace('\u{a0}', " ");
        self.text.push('\n');
    }

    fn entry(&mut self, entry: &Entry) {
        let style = self.emphasis;
        let name = entry.name;
        self.wrapped(&format!("{style}{name}{style:#}{}", entry.summary), 2, 4);
        for text in &entry.paragraphs {
            self.paragraph(text, 6);
        }
        for (name, text) in &entry.fields {
            self.wrapped(&format!("- {name}: {text}"), 6, 8);
        }
        for text in &entry.remarks {
            self.paragraph(text, 6);
        }
    }

    /// Appends the sections, and returns the finished text.
    pub(super) fn with(mut self, sections: &[Section]) -> String {
        for section in sections {
            self.blank_line();
            self.heading(section.heading);
            for text in &section.introduction {
                self.paragraph(text, 0);
            }
            let separates_entries = section.entries.iter().any(|entry| !entry.fields.is_empty());
            for (index, entry) in section.entries.iter().enumerate() {
                if separates_entries || index == 0 {
                    self.blank_line();
                }
                self.entry(entry);
            }
        }
        self.text
    }
}
