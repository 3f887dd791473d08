//! Assembles a lesson from the Markdown blocks of its file.
//!
//! After the front matter, the file is split into sections at its second-level headings. The text
//! before the first heading is the introduction. Each other section is a step, unless it holds the
//! key points or notes for instructors.
//!
//! Within a step, the first deeper heading separates the question from the explanation. Fenced
//! `run` and `task` blocks hold the step's data. A step without runs of its own reuses those of the
//! latest step that has some.

pub(crate) mod front_matter;
mod lint;
mod screen;
mod task;

use super::keywords::{EXPLANATIONS, READING_LISTS};
use super::markdown::{self, Block, Document, Footnotes, Heading};
use super::{Choice, Lesson, Prose, Run, Secret, Step};
use front_matter::{FrontMatter, identifier};
use quorumscope_engine::base::json::{clipped, quoted};
use quorumscope_engine::t;
use quorumscope_export::source::{Fragment, Position, SourceError};
use std::rc::Rc;

const MAX_STEPS: usize = 100;
/// The maximum number of runs in a step, of which at most `MAX_SHOWN` are displayed.
const MAX_RUNS: usize = 12;
const MAX_SHOWN: usize = 2;
/// The level of the heading that begins a step. A deeper heading begins the step's explanation.
const STEP_LEVEL: usize = 2;

/// The kinds of fenced block that hold data.
pub(super) enum BlockKind<'a> {
    /// A run, with its name, which may be empty.
    Run(&'a str),
    Task,
}

/// Returns the kind of a fenced block from the words after its fence, or `None` for ordinary code.
pub(super) fn kind_of(info: &str) -> Option<BlockKind<'_>> {
    let mut words = info.split_whitespace().peekable();
    words.next_if(|word| ["yaml", "yml", "json"].contains(word));
    match words.next()?.to_ascii_lowercase().as_str() {
        "run" => Some(BlockKind::Run(words.next().unwrap_or_default())),
        "task" => Some(BlockKind::Task),
        _ => None,
    }
}

/// The blocks under one second-level heading, or before the first such heading.
pub(crate) struct Section {
    pub(crate) at: Position,
    pub(crate) heading: Option<Heading>,
    pub(crate) blocks: Vec<(Position, Block)>,
}

impl Section {
    /// Splits a file's blocks at the headings that begin steps. The first section has no heading.
    pub(crate) fn split(blocks: Vec<(Position, Block)>) -> Vec<Self> {
        let new = |at, heading| Self {
            at,
            heading,
            blocks: Vec::new(),
        };
        let mut sections = Vec::new();
        let mut current = new(Position::START, None);
        for (at, block) in blocks {
            match block {
                Block::Heading(heading) if heading.level == STEP_LEVEL => {
                    sections.push(std::mem::replace(&mut current, new(at, Some(heading))));
                }
                block => current.blocks.push((at, block)),
            }
        }
        sections.push(current);
        sections
    }

    pub(crate) fn is_for_instructors(&self) -> bool {
        let is = |heading: &Heading| heading.is("instructor", &["for instructors", "for teachers"]);
        self.heading.as_ref().is_some_and(is)
    }

    /// Converts the section to a text that belongs to no step. Fails if the section has runs,
    /// tasks, options or placeholders.
    pub(crate) fn into_prose(self) -> Result<Prose, SourceError> {
        let mut prose = Prose::default();
        for (at, block) in self.blocks {
            let is_data = matches!(&block, Block::Fenced(info, _) if kind_of(info).is_some());
            let outside =
                t!("this belongs in a step: begin one with a heading such as \"## My question\"");
            let node = block.into_node().filter(|_| !is_data);
            prose.0.push(node.ok_or_else(|| at.refuse(outside))?);
        }
        refuse_placeholders(&prose)?;
        Ok(prose)
    }
}

/// Fails if a text outside a step has a placeholder, since no run could fill it in.
fn refuse_placeholders(prose: &Prose) -> Result<(), SourceError> {
    match prose.placeholders().next() {
        Some(first) => Err(first.query.at().refuse(t!(
            "a placeholder is filled from a step's runs, so it belongs in a step"
        ))),
        None => Ok(()),
    }
}

/// Parses the text of a lesson file.
pub(super) fn lesson(text: &str) -> Result<Lesson, SourceError> {
    markdown::read(text)
        .and_then(assemble)
        .or_else(|mut error| {
            // Files of format 1 may predate formulas and footnotes, so those never make a file
            // invalid. Retry with them as plain text, and turn the error into a warning.
            let Ok(mut lesson) = markdown::read_basic(text).and_then(assemble) else {
                return Err(error);
            };
            error.problem.message = t!(
                "formulas and footnotes are shown as plain text: {reason}",
                reason = error.problem.message
            );
            lesson.warnings.insert(0, error);
            Ok(lesson)
        })
}

/// Builds a lesson from a parsed file, and collects the warnings about it.
fn assemble(mut document: Document) -> Result<Lesson, SourceError> {
    let front = FrontMatter::take(&mut document.blocks, "lesson")?;
    let mut lesson = Lesson {
        id: front.id,
        title: front.title,
        summary: front.summary,
        minutes: front.minutes,
        topics: front.topics,
        language: front.language,
        introduction: Prose::default(),
        steps: Vec::new(),
        key_points: Prose::default(),
        instructor_notes: Prose::default(),
        warnings: [front.warnings, document.warnings].concat(),
        formulas: document.formulas,
    };
    let mut known_runs = Vec::new();
    lesson.warnings.extend(
        document
            .blocks
            .iter()
            .filter_map(|(at, block)| lint::likely_slip(*at, block)),
    );
    for mut section in Section::split(document.blocks) {
        if section.is_for_instructors() {
            lesson.instructor_notes.0.extend(section.into_prose()?.0);
            continue;
        }
        lesson.warnings.extend(lint::exposed_notes(&section));
        match section.heading.take() {
            None => lesson.introduction = section.into_prose()?,
            Some(heading) if heading.is("key-points", &["key points"]) => {
                lesson.key_points.0.extend(section.into_prose()?.0);
            }
            Some(heading) => {
                lesson
                    .warnings
                    .extend(lint::hidden_question(&section.blocks));
                let step = step(
                    &lesson,
                    &heading,
                    section,
                    &mut known_runs,
                    &document.footnotes,
                )?;
                lesson.warnings.extend(lint::exposed_secret(&step));
                lesson.steps.push(Rc::new(step));
            }
        }
    }
    if lesson.steps.is_empty() {
        let message =
            t!("the lesson has no step: begin each with a heading such as \"## My question\"");
        return Err(Position::START.refuse(message));
    }
    for text in [
        &mut lesson.introduction,
        &mut lesson.key_points,
        &mut lesson.instructor_notes,
    ] {
        document.footnotes.append(text, []);
        refuse_placeholders(text)?;
    }
    lesson
        .warnings
        .sort_by_key(|warning| warning.position.map(|at| at.line));
    Ok(lesson)
}

/// The blocks of a step, sorted by their purpose.
#[derive(Default)]
struct StepBlocks {
    question: Prose,
    explanation: Option<Prose>,
    /// The heading that begins the explanation.
    subheading: Option<Heading>,
    runs: Vec<Run>,
    runs_from: Option<String>,
    options: Option<(Position, Vec<Choice>)>,
    task: Option<Fragment>,
}

/// Reads the next step of a lesson. `known` holds the runs of all earlier steps, and this step's
/// runs are added to it.
fn step(
    lesson: &Lesson,
    heading: &Heading,
    section: Section,
    known: &mut Vec<Run>,
    footnotes: &Footnotes,
) -> Result<Step, SourceError> {
    let at = section.at;
    if lesson.steps.len() >= MAX_STEPS {
        return Err(at.refuse(t!("a lesson has at most {most} steps", most = MAX_STEPS)));
    }
    let id = match &heading.id {
        Some(id) => identifier(id, at)?,
        None => (lesson.steps.len() + 1).to_string(),
    };
    let name = format!("{}.{id}", lesson.id);
    if let Some(other) = lesson.step(&name) {
        let id = quoted(&id);
        let line = other.at.line;
        return Err(at.refuse(t!(
            "the step on line {line} already has the identifier {id}",
            line,
            id
        )));
    }
    let mut parts = StepBlocks::default();
    for (at, block) in section.blocks {
        parts.add(at, block, known)?;
    }
    parts.complete_text(footnotes);
    let mut texts = parts
        .explanation
        .iter()
        .chain(std::iter::once(&parts.question));
    let is_text_only = !parts.has_task() && texts.all(|text| text.placeholders().next().is_none());
    // A step opts out of inherited runs with the class `no-run`, or by being a reading list without
    // a task or placeholders.
    let wants_no_run = heading.is("no-run", if is_text_only { &READING_LISTS } else { &[] });
    // A step without runs reuses those of the latest step that has its own.
    let has_own_runs = |step: &&Rc<Step>| !step.runs.is_empty() && step.runs_from.is_none();
    if parts.runs.is_empty()
        && !wants_no_run
        && let Some(owner) = lesson.steps.iter().rfind(has_own_runs)
    {
        parts.runs.clone_from(&owner.runs);
        parts.runs_from = Some(owner.title.clone());
    }
    let mut step = task::step(name, heading, at, parts)?;
    step.secrets = Secret::inherited(&step, &lesson.steps);
    Ok(step)
}

impl StepBlocks {
    const fn has_task(&self) -> bool {
        self.task.is_some() || self.options.is_some()
    }

    /// Completes the step's texts by adding their footnotes. If the step has no answer to explain,
    /// its first subheading is kept as part of the text.
    fn complete_text(&mut self, footnotes: &Footnotes) {
        let kept_heading = self
            .subheading
            .take()
            .filter(|heading| !self.has_task() && !heading.is("", &EXPLANATIONS));
        let explanation = self.explanation.get_or_insert_default();
        if let Some(heading) = kept_heading.and_then(|heading| Block::Heading(heading).into_node())
        {
            explanation.0.insert(0, heading);
        }
        let options = || self.options.iter().flat_map(|(_, options)| options);
        footnotes.append(&mut self.question, options().map(|option| &option.text));
        footnotes.append(explanation, options().map(|option| &option.reply));
    }

    /// Adds a block to the part of the step that it belongs to. A run is also added to `known`.
    fn add(&mut self, at: Position, block: Block, known: &mut Vec<Run>) -> Result<(), SourceError> {
        let second = || at.refuse(t!("a step has one task: begin another step for this one"));
        if let Block::Fenced(info, text) = &block
            && let Some(kind) = kind_of(info)
        {
            let fields = Fragment::fields(text, at.line + 1)?;
            return match kind {
                BlockKind::Task => self.task.replace(fields).map_or(Ok(()), |_| Err(second())),
                BlockKind::Run(name) => {
                    let mut run = Run::read(name, at, fields, known)?;
                    run.is_in_explanation = self.explanation.is_some();
                    known.push(run.clone());
                    self.add_run(run)
                }
            };
        }
        match block {
            Block::Options(options) => {
                return self
                    .options
                    .replace((at, options))
                    .map_or(Ok(()), |_| Err(second()));
            }
            Block::Heading(heading) if heading.level > STEP_LEVEL && self.explanation.is_none() => {
                self.explanation = Some(Prose::default());
                self.subheading = Some(heading);
            }
            Block::FrontMatter(_) => {
                return Err(at.refuse(t!(
                    "a line of three hyphens begins front matter here: put an empty line after it"
                )));
            }
            block => {
                let text = self.explanation.as_mut().unwrap_or(&mut self.question);
                text.0.extend(block.into_node());
            }
        }
        Ok(())
    }

    /// Adds a run, after checking its name and the limits on the number of runs.
    fn add_run(&mut self, run: Run) -> Result<(), SourceError> {
        let is_name_character =
            |character: char| character.is_ascii_alphanumeric() || matches!(character, '_' | '-');
        let shown_count = self.runs.iter().filter(|run| !run.hidden).count();
        let name = quoted(&clipped(&run.name));
        let refusal =
            if !run.name.chars().all(is_name_character) || run.name.starts_with(char::is_numeric) {
                t!(
                    "{name} cannot name a run: begin with a letter, and use letters, digits and _",
                    name
                )
            } else if !run.name.is_empty() && self.runs.iter().any(|other| other.name == run.name) {
                t!("this step already has a run named {name}", name)
            } else if self.runs.len() >= MAX_RUNS {
                t!("a step has at most {most} runs", most = MAX_RUNS)
            } else if run.hidden && self.runs.is_empty() {
                t!("the first run of a step is on stage, so it cannot be hidden").into()
            } else if !run.hidden && shown_count >= MAX_SHOWN {
                t!("two runs can be shown side by side: give this one \"hidden: true\"").into()
            } else {
                self.runs.push(run);
                return Ok(());
            };
        Err(run.at.refuse(refusal))
    }
}
