//! Finds the sections and fenced blocks of a lesson's Markdown.
//!
//! The scan works line by line and never fails, so the editor can use it on a draft that the lesson
//! parser would reject. It knows only front matter, fenced blocks, HTML comments and second-level
//! headings. Each such heading begins a section.

use std::ops::Range;

/// A section of a lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LessonSection {
    /// The front matter and the text before the first step.
    Introduction,
    /// A step, counted from 0.
    Step(usize),
    /// The key points.
    KeyPoints,
    /// The notes for instructors.
    InstructorNotes,
}

/// The syntactic category of a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LineKind {
    /// Prose.
    Text,
    /// The heading of a section.
    Heading,
    /// Front matter or a fenced block.
    Data,
}

/// A section and its byte range.
#[derive(Clone, Debug)]
pub(super) struct SectionRange {
    pub(super) section: LessonSection,
    pub(super) range: Range<usize>,
}

/// A fenced block: its info string, its byte range, and the range of its content.
#[derive(Clone, Debug)]
pub(super) struct Block<'a> {
    pub(super) info: &'a str,
    pub(super) range: Range<usize>,
    pub(super) content: Range<usize>,
}

#[derive(Clone, Debug)]
struct SourceLine<'a> {
    start: usize,
    text: &'a str,
    kind: LineKind,
    /// Whether the line is part of an HTML comment.
    commented: bool,
}

/// The structure of a text.
#[derive(Clone, Debug)]
pub struct Outline<'a> {
    length: usize,
    lines: Vec<SourceLine<'a>>,
    /// The sections in order. Never empty, because the introduction comes first.
    parts: Vec<SectionRange>,
    blocks: Vec<Block<'a>>,
}

impl Block<'_> {
    /// Returns whether the block's info string names `kind`, ignoring a language name such as
    /// `yaml`.
    fn is(&self, kind: &str) -> bool {
        let mut words = self.info.split_whitespace();
        let word = words.find(|word| !["yaml", "yml", "json"].contains(word));
        word.is_some_and(|word| word.eq_ignore_ascii_case(kind))
    }

    pub(super) fn as_run(&self) -> Option<&Self> {
        self.is("run").then_some(self)
    }

    pub(super) fn as_task(&self) -> Option<&Self> {
        self.is("task").then_some(self)
    }
}

impl<'a> Outline<'a> {
    /// Scans a text whose lines end with line feeds.
    #[must_use]
    pub fn of(text: &'a str) -> Self {
        let mut next_start = 0;
        let lines = text.split('\n').map(|text| SourceLine {
            start: {
                next_start += text.len() + 1;
                next_start - text.len() - 1
            },
            text,
            kind: LineKind::Text,
            commented: false,
        });
        let mut outline = Self {
            length: text.len(),
            lines: lines.collect(),
            parts: vec![SectionRange {
                section: LessonSection::Introduction,
                range: 0..text.len(),
            }],
            blocks: Vec::new(),
        };
        let mut index = 0;
        while index < outline.lines.len() {
            index = outline.scan(index) + 1;
        }
        outline
    }

    /// Returns each line with its kind.
    pub fn lines(&self) -> impl Iterator<Item = (&'a str, LineKind)> {
        self.lines.iter().map(|line| (line.text, line.kind))
    }

    /// Returns the section that contains a byte offset.
    #[must_use]
    pub fn section_at(&self, offset: usize) -> LessonSection {
        self.part_at(offset).section
    }

    /// Returns the byte offset at which each section begins.
    pub fn starts(&self) -> impl Iterator<Item = usize> {
        self.parts.iter().map(|part| part.range.start)
    }

    pub(super) fn part_at(&self, offset: usize) -> &SectionRange {
        let after = self
            .parts
            .partition_point(|part| part.range.start <= offset);
        &self.parts[after - 1]
    }

    pub(super) fn blocks(&self) -> impl Iterator<Item = &Block<'a>> {
        self.blocks.iter()
    }

    /// Returns the byte offset for a new step: after the caret's step, and before the key points.
    ///
    /// A step with its own run (`has_run`) is inserted after the steps that would otherwise inherit
    /// that run.
    pub(super) fn next_step_at(&self, caret: usize, has_run: bool) -> usize {
        let inherits = |part: &SectionRange| {
            let mut runs = self.blocks().filter_map(Block::as_run);
            has_run && !runs.any(|run| part.range.contains(&run.range.start))
        };
        let steps = self.parts.iter();
        let steps = steps.filter(|part| matches!(part.section, LessonSection::Step(_)));
        let steps_before = steps.take_while(|part| part.range.start <= caret || inherits(part));
        steps_before.last().unwrap_or(&self.parts[0]).range.end
    }

    /// Returns the offset at which the explanation begins, in the outline of a single step. Without
    /// an explanation, returns the end of the text.
    pub(super) fn question_end(&self) -> usize {
        let mut lines = self.lines.iter();
        let heading = lines.find(|line| {
            line.kind == LineKind::Text && !line.commented && line.text.starts_with("###")
        });
        heading.map_or(self.length, |line| line.start)
    }

    /// Returns the start of the first empty line after the caret that lies outside any block.
    pub(super) fn break_after(&self, caret: usize) -> usize {
        let mut lines = self.lines.iter();
        let empty_line = lines.find(|line| {
            let is_prose = line.kind == LineKind::Text && !line.commented;
            line.start >= caret && is_prose && line.text.trim().is_empty()
        });
        empty_line.map_or(self.length, |line| line.start)
    }

    /// Classifies the element that starts on a line, and returns the index of its last line.
    fn scan(&mut self, first_line: usize) -> usize {
        let text = self.lines[first_line].text;
        let unindented = text.trim_start_matches(' ');
        // In Markdown, a line that is indented by four spaces starts no heading or fence.
        if text.len() - unindented.len() > 3 {
            return first_line;
        }
        // A line of hyphens turns the text above it into a second-level heading.
        let underlined = |line: &SourceLine<'_>| {
            let rule = line.text.trim_end();
            rule.len() > 1 && rule.bytes().all(|character| character == b'-')
        };
        if unindented.starts_with("```") || unindented.starts_with("~~~") {
            return self.scan_block(first_line, unindented);
        } else if first_line == 0 && text.trim_end() == "---" {
            // The front matter extends to the next `---`.
            let last_line = self.find(1, |line| line.trim_end() == "---").unwrap_or(0);
            self.mark_data(0, last_line);
            return last_line;
        } else if unindented.starts_with("<!--") {
            let last_line = self.find(first_line, |line| line.contains("-->"));
            let last_line = last_line.unwrap_or(self.lines.len() - 1);
            let comment = &mut self.lines[first_line..=last_line];
            comment.iter_mut().for_each(|line| line.commented = true);
            return last_line;
        } else if unindented == "##" || unindented.starts_with("## ") {
            self.begin_section(first_line, &unindented[2..]);
        } else if text.starts_with(char::is_alphanumeric)
            && self.lines.get(first_line + 1).is_some_and(underlined)
        {
            self.begin_section(first_line, text);
        }
        first_line
    }

    /// Records the fenced block that opens on the line `first_line`, and returns the index of its
    /// last line. An unclosed block runs to the end of the text.
    fn scan_block(&mut self, first_line: usize, opening: &'a str) -> usize {
        let fence_char = if opening.starts_with('`') { '`' } else { '~' };
        let info = opening.trim_start_matches(fence_char);
        let fence = &opening[..opening.len() - info.len()];
        let closing = self.find(first_line + 1, |line| {
            let is_unindented = !line.starts_with("    ");
            is_unindented
                && line.trim().starts_with(fence)
                && line.trim().chars().all(|found| found == fence_char)
        });
        let last_line = closing.unwrap_or(self.lines.len() - 1);
        let start = |index: usize| self.lines.get(index).map_or(self.length, |line| line.start);
        self.blocks.push(Block {
            info: info.trim(),
            range: start(first_line)..start(last_line + 1),
            content: start(first_line + 1)..start(closing.unwrap_or(last_line + 1)),
        });
        self.mark_data(first_line, last_line);
        last_line
    }

    fn find(&self, from: usize, predicate: impl Fn(&str) -> bool) -> Option<usize> {
        (from..self.lines.len()).find(|index| predicate(self.lines[*index].text))
    }

    fn mark_data(&mut self, first: usize, last: usize) {
        let lines = &mut self.lines[first..=last];
        lines.iter_mut().for_each(|line| line.kind = LineKind::Data);
    }

    /// Starts a new section at a heading, whose title or attributes determine the kind of section.
    fn begin_section(&mut self, line: usize, heading: &str) {
        let heading = heading.to_ascii_lowercase();
        let (title, attributes) = heading.split_once('{').unwrap_or((&heading, ""));
        let title = title.trim_matches([' ', '#', ':']);
        let section = if attributes.contains(".instructor")
            || ["for instructors", "for teachers"].contains(&title)
        {
            LessonSection::InstructorNotes
        } else if attributes.contains(".key-points") || title == "key points" {
            LessonSection::KeyPoints
        } else {
            let is_step = |part: &&SectionRange| matches!(part.section, LessonSection::Step(_));
            LessonSection::Step(self.parts.iter().filter(is_step).count())
        };
        let start = self.lines[line].start;
        self.lines[line].kind = LineKind::Heading;
        if let Some(previous) = self.parts.last_mut() {
            previous.range.end = start;
        }
        let range = start..self.length;
        self.parts.push(SectionRange { section, range });
    }
}
