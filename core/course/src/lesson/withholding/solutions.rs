//! Finds the solutions that stand outside a task block, so that the students' copy can omit them.
//!
//! An author may put a solution into a section of its own, under a heading, or into a run of an
//! explanation. Sections and headings are recognised by their titles. If the remaining text needs
//! an omitted run, the copy is refused.

use crate::lesson::keywords::{ANSWERS, EXPLANATIONS, PRIVATE, SOLUTIONS};
use crate::lesson::markdown::Block;
use crate::lesson::parse::Section;
use crate::lesson::{Lesson, Run, Step, Task};
use quorumscope_engine::base::json::{clipped, quoted};
use quorumscope_engine::t;
use quorumscope_export::source::SourceError;

/// Returns a title in lower case, without the number and the punctuation around it.
fn bare(title: &str) -> String {
    title
        .trim_matches(|character: char| !character.is_alphabetic())
        .to_lowercase()
}

/// Returns whether a title announces solutions or addresses instructors.
fn announces_key(title: &str) -> bool {
    let title = bare(title);
    let first_word = title.split(|sign: char| !sign.is_alphabetic()).next();
    first_word.is_some_and(|word| SOLUTIONS.contains(&word))
        || ANSWERS.contains(&title.as_str())
        || PRIVATE.iter().any(|part| title.contains(part))
}

impl Lesson {
    /// Returns whether a step has no task, and has a title such as "Solutions". The text of such a
    /// step appears neither in the students' copy nor on a printed sheet of questions.
    #[must_use]
    pub fn is_solution_section(&self, step: &Step) -> bool {
        let follows_question = || {
            let previous = self
                .steps
                .iter()
                .rfind(|other| other.at.line < step.at.line);
            previous.is_some_and(|previous| !matches!(previous.task, Task::Read))
        };
        // An author who types one number sign too few turns an explanation into a step.
        let is_explanation = EXPLANATIONS.contains(&bare(&step.title).as_str());
        matches!(step.task, Task::Read)
            && (announces_key(&step.title) || is_explanation && follows_question())
    }
}

/// Returns the Markdown of the step that replaces a section of solutions. Later steps may use their
/// numbers as identifiers, so the copy must have as many steps as the original.
pub(super) fn placeholder(lesson: &Lesson, step: &Step) -> String {
    let id = &step.name[lesson.id.len() + 1..];
    let title = t!("Withheld section");
    let text = t!("This section is not part of the students' copy.");
    format!("## {title} {{#{id} .no-run}}\n\n{text}\n\n")
}

/// Returns the first line of a section that students may not read, or `usize::MAX` if they may read
/// everything. That line begins a question's explanation, or has a heading such as "Solution".
pub(super) fn first_line_of_key(section: &Section, task: &Task) -> usize {
    let has_task = !matches!(task, Task::Read);
    let mut headings = section.blocks.iter().filter_map(|(at, block)| match block {
        Block::Heading(heading) => Some((at.line, heading)),
        _ => None,
    });
    let key_heading = headings.find(|(_, heading)| {
        let is_lesson_title = section.heading.is_none() && heading.level == 1;
        has_task && heading.level > 2 || !is_lesson_title && announces_key(&heading.title())
    });
    key_heading.map_or(usize::MAX, |(line, _)| line)
}

/// Returns whether a text has a query that reads the run `name`, such as `NAME.messages`.
fn reads_run(text: &str, name: &str) -> bool {
    let is_in_word = |character: char| character.is_alphanumeric() || character == '_';
    let prefix = format!("{name}.");
    !name.is_empty()
        && text.match_indices(&prefix).any(|(at, _)| {
            !text[..at].ends_with(is_in_word) && text[at + prefix.len()..].starts_with(is_in_word)
        })
}

/// Fails if a step cannot do without one of the `omitted` runs. `copy` is the step's text in the
/// students' copy. The run is not simply kept, because only the author can tell whether it gives
/// the answer away.
pub(super) fn refuse_needed_runs(
    step: &Step,
    copy: &str,
    omitted: &[&Run],
) -> Result<(), SourceError> {
    let is_omitted = |run: &Run| omitted.iter().any(|other| other.at == run.at);
    let has_task = !matches!(step.task, Task::Read);
    // Marking accepts an answer that was given with all runs of the explanation, or with none.
    let can_be_marked = (step.runs.iter()).all(|run| run.is_in_explanation == is_omitted(run));
    // A kept run needs the run that it builds on. The step needs its own omitted run if its task, a
    // placeholder, marking or a lab depends on that run.
    let needs = |index: usize, run: &Run, missing: &Run| {
        if run.at != missing.at {
            return !is_omitted(run) && run.builds_on(missing);
        }
        index == 0 && (has_task || copy.contains("{{"))
            || has_task && !can_be_marked
            || step.is_lab()
            || reads_run(copy, &run.name)
    };
    let needed = omitted.iter().find(|missing| {
        let mut runs = step.runs.iter().enumerate();
        runs.any(|(index, run)| needs(index, run, missing))
    });
    needed.map_or(Ok(()), |run| {
        Err(run.at.refuse(t!(
            "the step {title} needs this run, but the students' copy omits the runs of explanations and solutions: if students may see it, move it up into a question",
            title = quoted(&clipped(&step.title))
        )))
    })
}
