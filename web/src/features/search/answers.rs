//! Search results that are common questions, steps of the course, or static pages of the site.

use super::commands::after_closing;
use super::results::{Props, row};
use quorumscope_course::chapters;
use quorumscope_course::glossary::questions::{Answer, Question};
use quorumscope_course::search::companions::Companion;
use quorumscope_course::search::primer::{self, PrimerSection};
use quorumscope_engine::t;
use quorumscope_model::action::Change;
use quorumscope_model::study::CourseAction;
use yew::prelude::*;

/// Returns whether the question's answer can be opened here, and is not already listed among the
/// commands.
pub(super) fn is_offered(props: &Props, question: &Question) -> bool {
    let table = &props.failure_table;
    question.answer != Answer::FailureModels || table.enabled && !props.commands.contains(table)
}

/// Renders a common question, with the place of its answer.
pub(super) fn question(props: &Props, question: &Question) -> Option<Html> {
    let (place, actions) = match question.answer {
        Answer::Step(id, number) => {
            let title = t(chapters::LISTED[chapters::find(id)?].title);
            let open = Change::Study(CourseAction::FindAnswer(id.into(), number));
            (place(title, number), vec![open.into()])
        }
        Answer::FailureModels => {
            let table = &props.failure_table;
            (t(table.title).into(), table.actions.clone())
        }
        Answer::Route => {
            let open = Change::Study(CourseAction::ShowRoute(true));
            (t!("Short route").into(), vec![open.into()])
        }
        _ => return None,
    };
    Some(row(
        t(question.text),
        t!("Question"),
        &place,
        t!("Open the answer"),
        after_closing(&props.act, actions),
    ))
}

/// Renders a step of the course, given the indices of its chapter and of the step.
pub(super) fn step(props: &Props, chapter: usize, index: usize) -> Option<Html> {
    let lesson = &props.course.as_ref()?.lessons.get(chapter)?.lesson;
    let title = &lesson.steps.get(index)?.title;
    let place = place(&lesson.title, index + 1);
    let find = Change::Study(CourseAction::Find(lesson.id.as_str().into(), index + 1));
    let open = after_closing(&props.act, vec![find.into()]);
    Some(row(title, t!("Lesson"), &place, t!("Open the step"), open))
}

/// Renders a section of the primer at `url`, or the whole primer if the section has no anchor.
pub(super) fn section(url: &str, section: PrimerSection) -> Html {
    let title = t(primer::opening().heading);
    let anchor = section.anchor;
    let href = match anchor {
        "" => url.to_owned(),
        _ => format!("{url}#{anchor}"),
    };
    html! {
        <li class="result">
            <h2>{ t(section.heading) }</h2><span class="kind">{ t!("Primer") }</span>
            if !anchor.is_empty() { <p>{ t!("A section of “{title}”", title) }</p> }
            { link(href) }
        </li>
    }
}

/// Renders the manual or the gallery of figures, which is at `url`.
pub(super) fn companion(url: &str, companion: Companion) -> Html {
    html! {
        <li class="result">
            <h2>{ t(companion.title()) }</h2>
            <p>{ t(companion.description()) }</p>
            { link(url.to_owned()) }
        </li>
    }
}

fn link(href: String) -> Html {
    html! { <p class="does"><a class="button open" {href} target="_blank" rel="noopener">{ t!("Open in a new tab") }</a></p> }
}

fn place(title: &str, number: usize) -> String {
    t!("Step {number} of the chapter “{title}”", number, title)
}
