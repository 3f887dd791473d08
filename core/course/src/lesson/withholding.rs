//! Writes the students' copy of a lesson or course file: its questions without their key.
//!
//! The copy is assembled from the blocks that students need, so that nothing else can slip through.

mod solutions;

use super::markdown::{self, Block, dollars};
use super::parse::{BlockKind, Section, kind_of};
use super::segments::OPTIONS;
use super::{Lesson, Step, Task};
use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};
use quorumscope_engine::base::json;
use quorumscope_engine::t;
use quorumscope_export::source::{Fragment, SourceError, with_line_feeds};
use serde_json::Value;
use std::collections::BTreeMap;
use std::ops::Range;
use std::rc::Rc;

/// The fields of a task block that apply before the answer.
const QUESTION_FIELDS: [&str; 6] = ["start", "terms", "start_view", "through", "seeds", "unit"];
/// A goal also keeps its rules: students must see whether they have reached it.
const GOAL_FIELDS: [&str; 14] = [
    "goal",
    "stop",
    "view",
    "hint",
    "allow",
    "max_faults",
    "test",
    "test_at_ms",
    "search",
    "pauses",
    "given",
    "score",
    "stars",
    "counts",
];

/// The Markdown of a file by top-level block.
struct Source<'a> {
    text: &'a str,
    /// The events of each block, by its first line.
    blocks: BTreeMap<usize, Vec<(Event<'a>, Range<usize>)>>,
}

/// Removes the answer key from a file. `lesson` is the parsed file, or `None` for a course file.
pub(crate) fn without_key(text: &str, lesson: Option<&Lesson>) -> Result<String, SourceError> {
    let text = &with_line_feeds(text).replace('\u{a0}', " ");
    let options = OPTIONS | Options::ENABLE_MATH | Options::ENABLE_FOOTNOTES;
    let (masked, _) = dollars::masked(text, options);
    let parser = Parser::new_ext(&masked, options);
    let links = parser.reference_definitions().iter();
    let links: BTreeMap<_, _> = links
        .map(|(label, it)| (format!("[{label}]"), text[it.span.clone()].to_owned()))
        .collect();
    let source = Source::new(text, parser);
    let mut copy = String::new();
    let mut omitted_runs = Vec::new();
    for section in Section::split(markdown::read(text)?.blocks) {
        let step = lesson.and_then(|lesson| lesson.steps.iter().find(|step| step.at == section.at));
        let is_key_points = lesson.is_some() && section.heading.is_some() && step.is_none();
        if is_key_points || section.is_for_instructors() {
            continue;
        }
        let task = step.map_or(&Task::Read, |step| &step.task);
        match lesson.zip(step) {
            Some((lesson, step)) if lesson.is_solution_section(step) => {
                omitted_runs.extend(step.runs.iter().filter(|_| step.runs_from.is_none()));
                copy += &solutions::placeholder(lesson, step);
            }
            Some((_, step)) => {
                let key = solutions::first_line_of_key(&section, task);
                let kept = source.section(&section, task, key)?;
                omitted_runs.extend(step.runs.iter().filter(|run| run.at.line >= key));
                solutions::refuse_needed_runs(step, &kept, &omitted_runs)?;
                copy += &kept;
            }
            None => {
                let key = solutions::first_line_of_key(&section, task);
                copy += &source.section(&section, task, key)?;
            }
        }
    }
    let footnotes = source
        .blocks
        .iter()
        .filter_map(|(line, events)| match &events[0].0 {
            Event::Start(Tag::FootnoteDefinition(label)) => {
                Some((format!("[^{label}]"), source.block(*line)))
            }
            _ => None,
        });
    let mut cited = copy.to_lowercase();
    for (mark, definition) in footnotes.chain(links) {
        if cited.contains(&mark.to_lowercase()) {
            cited += &definition.to_lowercase();
            copy.extend([definition.trim_end(), "\n\n"]);
        }
    }
    Ok(copy)
}

impl<'a> Source<'a> {
    fn new(text: &'a str, parser: Parser<'a>) -> Self {
        let ends: Vec<usize> = text.match_indices('\n').map(|it| it.0).collect();
        let mut blocks = BTreeMap::<_, Vec<_>>::new();
        let mut depth = 0;
        let mut line = 0;
        for (event, range) in parser.into_offset_iter() {
            if depth == 0 {
                line = 1 + ends.partition_point(|end| *end < range.start);
            }
            depth += i32::from(matches!(event, Event::Start(_)))
                - i32::from(matches!(event, Event::End(_)));
            blocks.entry(line).or_default().push((event, range));
        }
        Self { text, blocks }
    }

    /// A section without the text and the runs from the line `key` on.
    fn section(&self, section: &Section, task: &Task, key: usize) -> Result<String, SourceError> {
        let mut copy = section
            .heading
            .as_ref()
            .map(|_| self.block(section.at.line))
            .unwrap_or_default();
        let is_asked = !matches!(task, Task::Read);
        let mut fields = Fragment::fields("", 1)?;
        for (at, block) in &section.blocks {
            match block {
                Block::Fenced(info, text)
                    if is_asked && matches!(kind_of(info), Some(BlockKind::Task)) =>
                {
                    fields = Fragment::fields(text, at.line + 1)?;
                }
                Block::Options(_) => copy += &self.options(at.line),
                _ if at.line >= key => {}
                Block::Fenced(info, text) if matches!(kind_of(info), Some(BlockKind::Run(_))) => {
                    copy += &run_block(info, text);
                }
                _ => copy += &self.block(at.line),
            }
        }
        if is_asked {
            copy += &format!("```task{}\n```\n\n", task_block(fields, task, &copy));
        }
        Ok(copy)
    }

    fn block(&self, line: usize) -> String {
        let range = &self.blocks[&line][0].1;
        let start = self.text[..range.start]
            .rfind('\n')
            .map_or(0, |end| end + 1);
        self.uncommented(line, start..range.end) + "\n\n"
    }

    /// A range of the block on this line, without its HTML comments.
    fn uncommented(&self, line: usize, mut range: Range<usize>) -> String {
        let mut kept = String::new();
        for (event, html) in &self.blocks[&line] {
            if matches!(event, Event::InlineHtml(_) | Event::Start(Tag::HtmlBlock))
                && range.contains(&html.start)
            {
                let mut parts = self.text[html.clone()].split("<!--");
                kept.extend([
                    &self.text[range.start..html.start],
                    parts.next().unwrap_or_default(),
                ]);
                kept.extend(parts.filter_map(|part| Some(part.split_once("-->")?.1)));
                range.start = html.end.min(range.end);
            }
        }
        kept + self.text[range].trim_end()
    }

    /// The first paragraph of each option, unmarked. An empty comment ends any list before them.
    fn options(&self, line: usize) -> String {
        let mut list = String::from("<!-- -->\n");
        let mut start = None;
        let mut depth = 0;
        for (event, range) in &self.blocks[&line] {
            depth += i32::from(*event == Event::Start(Tag::Item))
                - i32::from(*event == Event::End(TagEnd::Item));
            let end = match event {
                Event::TaskListMarker(_) if depth == 1 => {
                    start = Some(range.end);
                    continue;
                }
                Event::Start(
                    Tag::Paragraph
                    | Tag::Emphasis
                    | Tag::Strong
                    | Tag::Strikethrough
                    | Tag::Link { .. }
                    | Tag::Image { .. },
                ) => continue,
                Event::Start(_) | Event::Rule => range.start,
                Event::End(TagEnd::Paragraph | TagEnd::Item) => range.end,
                _ => continue,
            };
            if let Some(start) = start.take() {
                list.extend([
                    "- [ ] ",
                    self.uncommented(line, start..end.max(start)).trim(),
                    "\n",
                ]);
            }
        }
        list + "\n"
    }
}

/// A run block without its comments, in which an author may have noted the answer.
fn run_block(info: &str, text: &str) -> String {
    let read = |lines: &[&str]| Fragment::fields(&lines.join("\n"), 1).ok().map(document);
    let mut lines: Vec<&str> = text.lines().collect();
    let original = read(&lines);
    let is_json = text.trim_start().starts_with(['{', '/']);
    for (index, line) in text.lines().enumerate() {
        let slashes = line.match_indices("//").filter(|_| is_json);
        // A sign begins a comment if the run is the same without the rest of its line.
        let is_comment = |at: &usize| {
            let mut without = lines.clone();
            without[index] = &line[..*at];
            read(&without) == original
        };
        let signs = line.match_indices('#').chain(slashes).map(|it| it.0);
        if let Some(at) = signs.filter(is_comment).min() {
            lines[index] = line[..at].trim_end();
        }
    }
    let backticks = text.split(|it| it != '`').map(str::len).max();
    let fence = "`".repeat(backticks.unwrap_or(0).max(2) + 1);
    format!("{fence}{info}\n{}\n{fence}\n\n", lines.join("\n"))
}

impl Lesson {
    /// Warnings about the answers that students can still read in the copy without the key, and
    /// about the sections that the copy omits because of their titles.
    #[must_use]
    pub fn withholding_warnings(&self) -> Vec<String> {
        let has_one_script = |step: &&Rc<Step>| {
            let accusation = step.accusation();
            accusation.is_some_and(|accusation| !step.varies || accusation.case_count() < 2)
        };
        let warning = |step: &Rc<Step>| {
            t!(
                "The students' copy keeps the script that names the traitors of \"{some}\". Add \"cases\" and \"seeds: personal\", so that it does not give the answer away.",
                some = step.title
            )
        };
        let omission = |step: &Rc<Step>| {
            t!(
                "The students' copy omits the section \"{some}\", because its title announces solutions or notes for instructors. If students need it, give it another title.",
                some = step.title
            )
        };
        let omitted = self
            .steps
            .iter()
            .filter(|step| self.is_solution_section(step));
        let steps = self.steps.iter();
        let scripts = steps.filter(has_one_script).map(warning);
        scripts
            .chain(self.steps.iter().filter_map(|step| self.exposure(step)))
            .chain(omitted.map(omission))
            .collect()
    }

    /// A warning if another step openly plays the script of this accusation.
    fn exposure(&self, step: &Step) -> Option<String> {
        step.accusation()
            .filter(|accusation| !step.varies || accusation.case_count() < 2)?;
        let secret = step
            .runs
            .first()?
            .scenario()
            .ok()
            .filter(|scenario| !scenario.script.is_empty())?;
        let mut open = self.steps.iter().filter(|step| !step.hides_faults());
        let other = open.find(|other| {
            let shown = other.runs.iter().filter(|run| !run.hidden);
            let mut shown = shown.filter_map(|run| run.scenario().ok());
            shown.any(|it| {
                it.spec == secret.spec && it.canonical()["script"] == secret.canonical()["script"]
            })
        })?;
        Some(t!(
            "The step \"{title}\" shows the faults that \"{some}\" hides. Give it another script.",
            title = other.title,
            some = step.title
        ))
    }
}

/// The fields that students need, with the named figures that these or the `question` use.
fn task_block(mut fields: Fragment, task: &Task, question: &str) -> String {
    let mut kept = String::new();
    let more: &[&str] = match task {
        Task::Goal(_) => &GOAL_FIELDS,
        Task::OwnWords => &["answer", "view"],
        _ => {
            kept = format!("\nwithheld: {}", task.name());
            match task {
                Task::Point(_) => &["view"],
                Task::Accusation(_) => &["witnesses"],
                _ => &[],
            }
        }
    };
    for name in QUESTION_FIELDS.iter().chain(more) {
        kept.extend(
            fields
                .take(name)
                .map(|field| format!("\n{name}: {}", value(field))),
        );
    }
    kept.extend(
        fields
            .take("cases")
            .map(|field| format!("\ncases: {}", document(field))),
    );
    let queries = question
        .split("{{")
        .filter_map(|part| Some(part.split_once("}}")?.0));
    let mut used = format!("{kept} {}", queries.collect::<Vec<_>>().join(" "));
    let mut figures = Vec::new();
    for (name, query) in fields
        .take("figures")
        .map(Fragment::into_fields)
        .unwrap_or_default()
        .into_iter()
        .rev()
    {
        if used
            .split(|sign: char| !sign.is_alphanumeric() && sign != '_')
            .any(|word| word == name)
        {
            let query = value(query);
            used += &query.to_string();
            figures.insert(0, format!("\n  {}: {query}", Value::from(name)));
        }
    }
    if figures.is_empty() {
        kept
    } else {
        format!("{kept}\nfigures:{}", figures.concat())
    }
}

/// A field with all that is nested in it, as the changes to a run are.
fn document(field: Fragment) -> Value {
    if let Ok(text) = field.text() {
        let plain = json::parse(text).ok();
        let plain = plain.filter(|it| it.is_number() || it.is_boolean());
        return plain.unwrap_or_else(|| text.into());
    }
    match field.clone().object() {
        Ok(object) => {
            let fields = object.into_fields().into_iter();
            fields.map(|(name, it)| (name, document(it))).collect()
        }
        Err(_) if field.is_list() => field.into_items().into_iter().map(document).collect(),
        Err(_) => Value::Null,
    }
}

fn value(field: Fragment) -> Value {
    match field.text() {
        Ok(text) => text.into(),
        Err(_) => field
            .into_items()
            .iter()
            .filter_map(|it| it.text().ok())
            .collect(),
    }
}
