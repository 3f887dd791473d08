//! Finds the lab that the arguments of `lesson test` name. A lab is a step of a lesson that asks
//! the learner for a program.

use crate::commands::lesson::files;
use quorumscope_course::lesson::{Lesson, Step};
use quorumscope_course::{labs, library};
use std::path::Path;
use std::rc::Rc;

/// Returns the lab with the step number or name `wanted`, or the only lab of `input` if `wanted` is
/// `None`.
pub(super) fn find(input: &str, wanted: Option<&str>) -> Result<Rc<Step>, String> {
    let lessons = lessons(input)?;
    let steps = lessons
        .iter()
        .flat_map(|lesson| (1_usize..).zip(&lesson.steps));
    let mut labs: Vec<_> = steps.filter(|(_, step)| step.is_lab()).collect();
    if labs.is_empty() {
        return Err("the lesson has no lab: no task has `allow: code`".into());
    }
    let choices = labs.iter().map(|(number, step)| match lessons.len() {
        1 => format!("{number} ({})", step.title),
        _ => format!("{} ({})", step.name, step.title),
    });
    let choices = Vec::from_iter(choices).join(", ");
    if let Some(wanted) = wanted {
        labs.retain(|(number, step)| wanted.parse() == Ok(*number) || has_name(step, wanted));
    }
    match labs[..] {
        [(_, step)] => Ok(Rc::clone(step)),
        [] => Err(format!("--step must name a lab: {choices}")),
        _ => Err(format!("choose a lab with --step: {choices}")),
    }
}

/// Returns whether `name` is the step's name, with or without the lesson's prefix.
fn has_name(step: &Step, name: &str) -> bool {
    step.name == name
        || step
            .name
            .split_once('.')
            .is_some_and(|parts| parts.1 == name)
}

/// Loads the lessons of a built-in lab, a file or a link. A built-in lab takes precedence over a
/// path, since a learner's folder is often named after the lab.
fn lessons(input: &str) -> Result<Vec<Rc<Lesson>>, String> {
    let ids = [input.to_owned(), format!("lab-{input}")];
    if let Some(lesson) = ids
        .iter()
        .filter(|id| labs::contains(id))
        .find_map(|id| library::chapter(id))
    {
        return Ok(vec![Rc::new(lesson)]);
    }
    if input != "-" && !files::is_lesson_link(input) && !Path::new(input).exists() {
        let names = Vec::from_iter(labs::names()).join(", ");
        return Err(format!(
            "{input} is neither a file nor a built-in lab: {names}"
        ));
    }
    let entries = files::open(input)?.lessons.into_iter();
    Ok(entries.map(|entry| entry.lesson).collect())
}
