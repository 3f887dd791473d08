//! The pictures of the lessons on a course's front page.
//!
//! The pictures are drawn in advance, so that the page does not have to load any system to show
//! them.

use crate::features::{Feature, Inset};
use quorumscope_course::curriculum;
use quorumscope_course::lesson::Lesson;
use quorumscope_systems::Absent;
use std::rc::Rc;
use yew::prelude::*;

/// A picture for each chapter and lab, each preceded by a line with the lesson's identifier and
/// system. `page/stills/covers.rs` generates the file.
const PICTURES: &str = include_str!("pictures.html");

pub(super) struct Entry;

impl Feature for Entry {
    fn inset(&self, inset: Inset<'_>) -> Option<Html> {
        let Inset::Cover(entry) = inset else {
            return None;
        };
        Some(html! { <Cover entry={Rc::new(entry.clone())} /> })
    }
}

#[derive(Properties)]
struct Props {
    entry: Rc<curriculum::Entry>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.entry.lesson, &other.entry.lesson)
    }
}

#[component]
fn Cover(props: &Props) -> Html {
    Html::from_html_unchecked(picture(&props.entry).unwrap_or_default().into())
}

/// Returns the HTML of a lesson's picture. An instructor's own lesson has no picture, and borrows
/// the first one that shows the same system.
fn picture(entry: &curriculum::Entry) -> Option<&'static str> {
    // A label has the form `<!-- lesson: system -->`, so either half can be searched for.
    let key = match entry.file {
        None => format!("<!-- {}:", entry.lesson.id),
        Some(_) => format!(": {} -->", system(&entry.lesson)?),
    };
    let mut pictures = PICTURES
        .split("\n\n")
        .filter_map(|block| block.split_once('\n'));
    Some(pictures.find(|(label, _)| label.contains(&key))?.1)
}

/// Returns the name of the system in a lesson's first run, whether or not that system is loaded.
fn system(lesson: &Lesson) -> Option<&'static str> {
    let run = lesson.steps.iter().find_map(|step| step.runs.first())?;
    match run.scenario() {
        Ok(scenario) => Some(scenario.spec.name),
        Err(error) => {
            let (Absent::System(name) | Absent::Whole(name)) = error.problem.absent?;
            Some(name)
        }
    }
}
