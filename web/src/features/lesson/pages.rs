//! The first and last pages of a lesson: its introduction, and its key points with the hand-in.

use super::code::Code;
use super::handout::handout;
use super::{LessonPage, buttons, learn, map, open};
use crate::features::Handout;
use crate::widgets::lesson::prose::step_title;
use crate::widgets::lesson::translatable::translatable;
use quorumscope_engine::t;
use quorumscope_model::study::{CourseAction, CoursePage};
use yew::prelude::*;

/// Renders the introduction, which comes before the first step.
pub(super) fn introduction(page: &LessonPage<'_>) -> Html {
    let context = page.context;
    let lesson = page.lesson;
    html! {
        <>
            { page.head() }
            <p class="story" lang={page.lang()} hidden={lesson.summary.is_empty()}>{ translatable(lesson.summary.clone()) }</p>
            { page.text(&lesson.introduction) }
            if page.study.is_single() && !page.study.is_assigned() { <Code context={context.clone()} /> }
            <p class="onward">
                <button type="button" class="button strong" onclick={open(context, CoursePage::Step(page.index, 0))}>{ translatable(t!("Start the lesson")) }</button>
            </p>
        </>
    }
}

/// Renders the last page, with the key points, the questions to review and the notes for
/// instructors.
pub(super) fn recap(page: &LessonPage<'_>) -> Html {
    let context = page.context;
    let study = page.study;
    let lesson = page.lesson;
    let done = study.progress.done_in(lesson);
    let total = lesson.steps.len();
    let next = study.after_lesson(page.index);
    let topics = lesson.topics.join("; ");
    let edit_button = match (&study.own, &study.curriculum.lessons[page.index].file) {
        (Some(own), Some(_)) => buttons::edit(context, own),
        _ => buttons::edit_copy(context, &lesson.id),
    };
    html! {
        <>
            { page.head() }
            <p class="story">{ t!("Steps done: {done}/{all}", done, all = total) }</p>
            if !lesson.key_points.is_empty() {
                <h3>{ translatable(t!("Key points")) }</h3>
                { page.text(&lesson.key_points) }
            }
            { review(page) }
            if !study.is_assigned() { <Code context={context.clone()} open=true /> }
            if !study.has_keyword() {
                <details class="teacher">
                    <summary>{ t!("For instructors") }</summary>
                    { page.text(&lesson.instructor_notes) }
                    <p class="hint" hidden={topics.is_empty()}>{ t!("Topics:") }{ " " }{ topics.clone() }</p>
                    { handout(study, Handout::Worksheet) }
                    <p>{ edit_button }</p>
                    <p class="hint">{ t!("In projector mode, each question takes a show of hands before and after discussion.") }</p>
                    { handout(study, Handout::AssignmentLink) }
                </details>
            }
            if study.is_single() { { map::tools(context) } }
            <p class="onward">
                if study.is_single() {
                    <button type="button" class="button" hidden={!context.view.ui.mode.abilities().navigates} onclick={learn(context, CourseAction::Leave)}>{ t!("Leave the lesson") }</button>
                } else {
                    <button type="button" class="button" onclick={open(context, CoursePage::Contents)}>{ page.list_label() }</button>
                }
                if let Some((page, next)) = next.and_then(|following| Some((following, following.lesson()?))) {
                    <button type="button" class="button strong" onclick={open(context, page)}>
                        { t!("Next:") }{ " " }{ study.curriculum.lessons[next].lesson.title.clone() }
                    </button>
                }
            </p>
        </>
    }
}

/// Lists the questions whose first answer was wrong, if there are any.
fn review(page: &LessonPage<'_>) -> Option<Html> {
    let progress = &page.study.progress;
    let wrong = page.lesson.steps.iter().enumerate().filter(|(_, step)| {
        step.task.is_question()
            && !step.withheld
            && progress
                .steps
                .get(&step.name)
                .is_some_and(|step| !step.right)
    });
    let items: Vec<Html> = wrong
        .map(|(index, step)| {
            let onclick = open(page.context, CoursePage::Step(page.index, index));
            html! { <li><button type="button" class="decided" lang={page.lang()} {onclick}>{ translatable(step_title(step)) }</button></li> }
        })
        .collect();
    (!items.is_empty()).then(|| {
        html! { <><h3>{ translatable(t!("Questions to review")) }</h3><ul class="wrong">{ items }</ul></> }
    })
}
