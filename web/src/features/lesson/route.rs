//! The short route, a selection of a course's steps. This module renders the link to the route, the
//! route's own front page, and its end.

use super::code::Code;
use super::contents::{self, Card};
use super::handout::handout;
use super::learn;
use crate::features::Handout;
use crate::widgets::PageContext;
use crate::widgets::lesson::prose::{Images, prose};
use quorumscope_course::curriculum::Route;
use quorumscope_course::lesson::Figures;
use quorumscope_engine::t;
use quorumscope_model::study::{CourseAction, CoursePage, Study};
use yew::prelude::*;

/// Renders the link that opens the route, if the curriculum has one.
pub(super) fn entry(context: &PageContext, study: &Study) -> Option<Html> {
    let route = study.curriculum.route.as_ref()?;
    let minutes = route.minutes(&study.curriculum);
    Some(html! {
        <button type="button" class="decided" onclick={learn(context, CourseAction::ShowRoute(true))}>
            { route.title.clone() }{ ", " }{ t!("{minutes} min.", minutes) }
        </button>
    })
}

/// Renders the route's front page, with a card for each of its lessons.
pub(super) fn list(context: &PageContext, study: &Study, route: &Route) -> Html {
    let introduction = prose(&route.introduction, &Figures::default(), &Images::default());
    let whole_course = html! {
        <button type="button" class="decided" onclick={learn(context, CourseAction::ShowRoute(false))}>{ t!("All chapters") }</button>
    };
    let cards = route.by_lesson().map(|steps| card(study, steps));
    html! {
        <>
            <div class="course-parts">
                { contents::top(context, study, &route.title, introduction, Some(whole_course)) }
                { contents::part(context, study, None, cards.collect()) }
            </div>
            <div class="front-end">
                { handout(study, Handout::RevisionSheet) }
                <Code context={context.clone()} />
            </div>
        </>
    }
}

/// Returns the card for a lesson's steps on the route. The card opens the first step that is not
/// done.
fn card(study: &Study, steps: &[(usize, usize)]) -> Card {
    let remaining = study.open_steps(steps);
    let (index, next) = *remaining.first().unwrap_or(&steps[0]);
    let lesson = &study.curriculum.lessons[index].lesson;
    let titles = steps.iter().map(|(_, step)| &*lesson.steps[*step].title);
    Card {
        lesson: index,
        title: lesson.title.clone(),
        about: Vec::from_iter(titles).join(" · "),
        minutes: None,
        steps: (steps.len() - remaining.len(), steps.len()),
        retired: 0,
        page: CoursePage::Step(index, next),
    }
}

/// Returns the number of the open step on the route, counted from 1, or `None` if the step is not
/// on the route.
pub(super) fn number(study: &Study) -> Option<usize> {
    let mut steps = study.route()?.steps.iter();
    Some(steps.position(|&(lesson, step)| study.page == CoursePage::Step(lesson, step))? + 1)
}

/// Renders the open page's position on the route: a step's number, or the revision sheet at the
/// route's end.
pub(super) fn position(study: &Study) -> Option<Html> {
    let route = study.route()?;
    match study.page {
        CoursePage::Step(..) => {
            let number = number(study)?;
            let text = t!(
                "Short route: step {number} of {all}",
                number,
                all = route.steps.len()
            );
            Some(html! { <p class="hint">{ text }</p> })
        }
        CoursePage::Recap(lesson) if route.steps.last()?.0 == lesson => Some(html! {
            <div class="reply good">
                <p>{ t!("The short route ends here. The revision sheet has the definitions and key points of its chapters.") }</p>
                { handout(study, Handout::RevisionSheet) }
            </div>
        }),
        _ => None,
    }
}
