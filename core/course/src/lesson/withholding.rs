//! Writes the students' copy of a lesson or course file, which has the questions but not their
//! answer key.
//!
//! The copy is assembled from the blocks that students need, instead of by deleting the key, so
//! that nothing else can slip through. Prose is copied from the source without its comments.
//! Options lose their marks and replies. A task block is written anew from a list of allowed
//! fields, and a question is marked as `withheld`.
//!
//! The submodule `solutions` finds the parts of the key that stand outside task blocks.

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
/// The further fields that a goal keeps, because students must see whether they have reached it.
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

/// The source text of a file, indexed by its top-level blocks.
struct Source<'a> {
    text: &'a str,
    /// The Markdown events of each block, by the number of the block's first line.
    blocks: BTreeMap<usize, Vec<(Event<'a>, Range<usize>)>>,
}

/// Returns the text of a file without its answer key. `lesson` is the parsed file, or `None` for a
/// course file.
pub(crate) fn without_key(text: &str, lesson: Option<&Lesson>) -> Result<String, SourceError> {
    let text = &with_line_feeds(text).replace('\u{a0}', " ");
    let options = OPTIONS | Options::ENABLE_MATH | Options::ENABLE_FOOTNOTES;
    let (masked, _) = dollars::masked(text, options);
    let parser = Parser::new_ext(&masked, options);
    let links = parser.reference_definitions().iter();
    let links: BTreeMap<_, _> = links
        .map(|(label, definition)| {
            (
                format!("[{label}]"),
                text[definition.span.clone()].to_owned(),
            )
        })
        .collect();
    let source = Source::new(text, parser);
    let mut copy = String::new();
    let mut omitted_runs = Vec::new();
    for section in Section::split(markdown::read(text)?.blocks) {
        let step = lesson.and_then(|lesson| lesson.steps.iter().find(|step| step.at == section.at));
        // In a lesson, a section with a heading that is neither a step nor for instructors holds
        // the key points.
        let is_key_points = lesson.is_some() && section.heading.is_some() && step.is_none();
        if is_key_points || section.is_for_instructors() {
            continue;
        }
        let task = step.map_or(&Task::Read, |step| &step.task);
        // Replace a section of solutions by a placeholder, and copy any other section up to its
        // key.
        match lesson.zip(step) {
            Some((lesson, step)) if lesson.is_solution_section(step) => {
                omitted_runs.extend(step.runs.iter().filter(|_| step.runs_from.is_none()));
                copy += &solutions::placeholder(lesson, step);
            }
            Some((_, step)) => {
                let key_line = solutions::first_line_of_key(&section, task);
                let kept = source.section(&section, task, key_line)?;
                omitted_runs.extend(step.runs.iter().filter(|run| run.at.line >= key_line));
                solutions::refuse_needed_runs(step, &kept, &omitted_runs)?;
                copy += &kept;
            }
            None => {
                let key_line = solutions::first_line_of_key(&section, task);
                copy += &source.section(&section, task, key_line)?;
            }
        }
    }
    // Copy only the footnotes and link definitions that the remaining text refers to.
    let footnotes = source
        .blocks
        .iter()
        .filter_map(|(line, events)| match &events[0].0 {
            Event::Start(Tag::FootnoteDefinition(label)) => {
                Some((format!("[^{label}]"), source.block(*line)))
            }
            _ => None,
        });
    let mut searched_text = copy.to_lowercase();
    for (mark, definition) in footnotes.chain(links) {
        if searched_text.contains(&mark.to_lowercase()) {
            // A copied footnote may itself refer to a later footnote or to a link.
            searched_text += &definition.to_lowercase();
            copy.extend([definition.trim_end(), "\n\n"]);
        }
    }
    Ok(copy)
}

impl<'a> Source<'a> {
    fn new(text: &'a str, parser: Parser<'a>) -> Self {
        let line_ends: Vec<usize> = text
            .match_indices('\n')
            .map(|line_feed| line_feed.0)
            .collect();
        let mut blocks = BTreeMap::<_, Vec<_>>::new();
        let mut depth = 0;
        let mut line = 0;
        for (event, range) in parser.into_offset_iter() {
            // An event at depth 0 begins a top-level block, and the nested events are filed under
            // the same line.
            if depth == 0 {
                line = 1 + line_ends.partition_point(|end| *end < range.start);
            }
            depth += i32::from(matches!(event, Event::Start(_)))
                - i32::from(matches!(event, Event::End(_)));
            blocks.entry(line).or_default().push((event, range));
        }
        Self { text, blocks }
    }

    /// Returns the students' copy of a section. Text and runs from the line `key` onwards are left
    /// out.
    fn section(&self, section: &Section, task: &Task, key: usize) -> Result<String, SourceError> {
        let mut copy = section
            .heading
            .as_ref()
            .map(|_| self.block(section.at.line))
            .unwrap_or_default();
        let has_task = !matches!(task, Task::Read);
        let mut fields = Fragment::fields("", 1)?;
        for (at, block) in &section.blocks {
            match block {
                Block::Fenced(info, text)
                    if has_task && matches!(kind_of(info), Some(BlockKind::Task)) =>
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
        if has_task {
            copy += &format!("```task{}\n```\n\n", task_block(fields, task, &copy));
        }
        Ok(copy)
    }

    /// Returns the source of the block that begins on this line, without its HTML comments.
    fn block(&self, line: usize) -> String {
        let range = &self.blocks[&line][0].1;
        let start = self.text[..range.start]
            .rfind('\n')
            .map_or(0, |end| end + 1);
        self.uncommented(line, start..range.end) + "\n\n"
    }

    /// Returns a range of the block that begins on this line, without its HTML comments.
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

    /// Returns the list of options on this line, with only the first paragraph of each option and
    /// with no option marked. An empty comment comes first, which ends any list before the options.
    fn options(&self, line: usize) -> String {
        let mut list = String::from("<!-- -->\n");
        let mut start = None;
        let mut depth = 0;
        for (event, range) in &self.blocks[&line] {
            depth += i32::from(*event == Event::Start(Tag::Item))
                - i32::from(*event == Event::End(TagEnd::Item));
            // An option's text begins after its check box, and ends with its first paragraph or at
            // the first nested block.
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

/// Returns a run block without its comments, in which an author may have noted the answer.
fn run_block(info: &str, text: &str) -> String {
    let read = |lines: &[&str]| Fragment::fields(&lines.join("\n"), 1).ok().map(document);
    let mut lines: Vec<&str> = text.lines().collect();
    let original = read(&lines);
    let is_json = text.trim_start().starts_with(['{', '/']);
    for (index, line) in text.lines().enumerate() {
        let slashes = line.match_indices("//").filter(|_| is_json);
        // A `#` or `//` begins a comment if the block parses the same without the rest of that
        // line.
        let is_comment = |at: &usize| {
            let mut shortened = lines.clone();
            shortened[index] = &line[..*at];
            read(&shortened) == original
        };
        let comment_starts = line.match_indices('#').chain(slashes).map(|found| found.0);
        if let Some(at) = comment_starts.filter(is_comment).min() {
            lines[index] = line[..at].trim_end();
        }
    }
    // The fence must be longer than any run of backticks inside the block.
    let backticks = text.split(|character| character != '`').map(str::len).max();
    let fence = "`".repeat(backticks.unwrap_or(0).max(2) + 1);
    format!("{fence}{info}\n{}\n{fence}\n\n", lines.join("\n"))
}

impl Lesson {
    /// Returns warnings about the answers that students can still read in the copy without the key,
    /// and about the sections that the copy omits because of their titles.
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
        let omitted_steps = self
            .steps
            .iter()
            .filter(|step| self.is_solution_section(step));
        let steps = self.steps.iter();
        let script_warnings = steps.filter(has_one_script).map(warning);
        script_warnings
            .chain(self.steps.iter().filter_map(|step| self.exposure(step)))
            .chain(omitted_steps.map(omission))
            .collect()
    }

    /// Returns a warning if `step` is an accusation, and another step openly plays the same script.
    fn exposure(&self, step: &Step) -> Option<String> {
        step.accusation()
            .filter(|accusation| !step.varies || accusation.case_count() < 2)?;
        let hidden_scenario = step
            .runs
            .first()?
            .scenario()
            .ok()
            .filter(|scenario| !scenario.script.is_empty())?;
        let mut revealing_steps = self.steps.iter().filter(|step| !step.hides_faults());
        let other = revealing_steps.find(|other| {
            let shown = other.runs.iter().filter(|run| !run.hidden);
            let mut shown = shown.filter_map(|run| run.scenario().ok());
            shown.any(|scenario| {
                scenario.spec == hidden_scenario.spec
                    && scenario.canonical()["script"] == hidden_scenario.canonical()["script"]
            })
        })?;
        Some(t!(
            "The step \"{title}\" shows the faults that \"{some}\" hides. Give it another script.",
            title = other.title,
            some = step.title
        ))
    }
}

/// Writes the body of a task block with only the fields that students need. A named figure is kept
/// only if those fields, the `question` or another kept figure use it.
fn task_block(mut fields: Fragment, task: &Task, question: &str) -> String {
    let mut kept = String::new();
    let task_fields: &[&str] = match task {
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
    for name in QUESTION_FIELDS.iter().chain(task_fields) {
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
    // Go through the figures backwards, because a figure can use only the figures before it.
    let queries = question
        .split("{{")
        .filter_map(|part| Some(part.split_once("}}")?.0));
    let mut used_text = format!("{kept} {}", queries.collect::<Vec<_>>().join(" "));
    let mut figures = Vec::new();
    for (name, query) in fields
        .take("figures")
        .map(Fragment::into_fields)
        .unwrap_or_default()
        .into_iter()
        .rev()
    {
        if used_text
            .split(|character: char| !character.is_alphanumeric() && character != '_')
            .any(|word| word == name)
        {
            let query = value(query);
            used_text += &query.to_string();
            figures.insert(0, format!("\n  {}: {query}", Value::from(name)));
        }
    }
    if figures.is_empty() {
        kept
    } else {
        format!("{kept}\nfigures:{}", figures.concat())
    }
}

/// Converts a field and everything nested in it to JSON, as is needed for the changes to a run.
fn document(field: Fragment) -> Value {
    if let Ok(text) = field.text() {
        let number_or_flag = json::parse(text).ok();
        let number_or_flag =
            number_or_flag.filter(|parsed| parsed.is_number() || parsed.is_boolean());
        return number_or_flag.unwrap_or_else(|| text.into());
    }
    match field.clone().object() {
        Ok(object) => {
            let fields = object.into_fields().into_iter();
            fields
                .map(|(name, inner)| (name, document(inner)))
                .collect()
        }
        Err(_) if field.is_list() => field.into_items().into_iter().map(document).collect(),
        Err(_) => Value::Null,
    }
}

/// Converts a field that holds a text or a list of texts to JSON.
fn value(field: Fragment) -> Value {
    match field.text() {
        Ok(text) => text.into(),
        Err(_) => field
            .into_items()
            .iter()
            .filter_map(|item| item.text().ok())
            .collect(),
    }
}
