//! Lays out sections, entries and fields as wrapped text.

use anstyle::Style;
use textwrap::{Options, WordSplitter};

/// The maximum length of a line.
const WIDTH: usize = 80;

/// One kind of thing that a system has, such as its settings.
pub(super) struct Section {
    /// The topic arguments of `describe` that select this section. Topic lists show only the first.
    pub(super) topics: &'static [&'static str],
    pub(super) heading: &'static str,
    /// Where its entries go in a scenario or report.
    pub(super) introduction: Vec<String>,
    pub(super) entries: Vec<Entry>,
}

/// One named thing, such as a setting or an action.
pub(super) struct Entry {
    /// Its identifier.
    pub(super) name: &'static str,
    /// What follows the identifier on its line: its display name, type and default.
    pub(super) summary: String,
    pub(super) paragraphs: Vec<String>,
    /// The name and the description of each of its fields.
    pub(super) fields: Vec<(&'static str, String)>,
    /// Paragraphs that follow the fields.
    pub(super) remarks: Vec<String>,
}

/// The text that is being written.
pub(super) struct Outline {
    text: String,
    emphasis: Style,
}

impl Outline {
    /// An empty page, whose headings and identifiers are `bold` or plain.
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
        let first = " ".repeat(first_indent);
        let others = " ".repeat(indent);
        let options = Options::new(WIDTH)
            .initial_indent(&first)
            .subsequent_indent(&others)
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

    /// The finished text, with these sections at its end.
    pub(super) fn with(mut self, sections: &[Section]) -> String {
        for section in sections {
            self.blank_line();
            self.heading(section.heading);
            for text in &section.introduction {
                self.paragraph(text, 0);
            }
            let spaced = section.entries.iter().any(|entry| !entry.fields.is_empty());
            for (index, entry) in section.entries.iter().enumerate() {
                if spaced || index == 0 {
                    self.blank_line();
                }
                self.entry(entry);
            }
        }
        self.text
    }
}
