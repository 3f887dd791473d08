//! A course's front page, with its parts and lessons, the learner's progress, and the result code
//! to hand in.

use super::contents::{self, Card};
use super::handout::handout;
use super::{buttons, code, learn, route};
use crate::features::Handout;
use crate::widgets::PageContext;
use crate::widgets::lesson::prose::{Images, prose};
use quorumscope_course::lesson::Figures;
use quorumscope_engine::t;
use quorumscope_model::action::UiAction;
use quorumscope_model::study::{CourseAction, CoursePage, Study};
use quorumscope_model::ui::Dialog;
use yew::prelude::*;

/// Renders the front page, with a card for every lesson.
pub(super) fn map(context: &PageContext, study: &Study) -> Html {
    let course = &study.curriculum;
    let figures = Figures::default();
    let images = Images::of(study.own.as_ref(), None);
    let indices = course.reading_order();
    // A lesson that names a part begins a new group.
    let parts = indices.chunk_by(|_, next| course.lessons[*next].part.is_none());
    let part = |lessons: &[usize]| {
        let title = course.lessons[lessons[0]].part.clone();
        let cards = lessons.iter().map(|index| card(study, *index));
        contents::part(context, study, title, cards.collect())
    };
    let introduction = prose(&course.introduction, &figures, &images);
    html! {
        <>
            <div class="course-parts">
                { contents::top(context, study, &course.title, introduction, route::entry(context, study)) }
                { for parts.map(part) }
            </div>
            <div class="front-end">
                <div class="onward">
                    { handout(study, Handout::RevisionSheet) }
                    { tools(context) }
                    { study.own.as_ref().map_or_else(|| buttons::write(context), |own| buttons::edit(context, own)) }
                    <button type="button" class="button" hidden={!context.view.ui.mode.abilities().navigates} onclick={learn(context, CourseAction::Leave)}>{ if study.is_labs() { t!("Leave the labs") } else { t!("Leave the course") } }</button>
                </div>
                if !study.has_keyword() {
                    <details class="teacher">
                        <summary>{ t!("For instructors") }</summary>
                        { prose(&course.instructor_notes, &figures, &images) }
                        { handout(study, Handout::AssignmentLink) }
                    </details>
                }
                <code::Code context={context.clone()} />
            </div>
        </>
    }
}

/// Renders the instructor's tools, which appear on a course's front page and on the last page of a
/// standalone lesson.
pub(super) fn tools(context: &PageContext) -> Html {
    let onclick = context.on(UiAction::ShowDialog(Some(Dialog::Checker)));
    html! {
        <p class="to-checker" hidden={!context.view.ui.may_open(Dialog::Checker)}>
            <button type="button" class="button" aria-haspopup="dialog" {onclick}>{ t!("For instructors: check result codes") }</button>
        </p>
    }
}

/// Returns a lesson's card, which opens the lesson's beginning or its first step that is not done.
fn card(study: &Study, index: usize) -> Card {
    let course = &study.curriculum;
    let lesson = &course.lessons[index].lesson;
    let progress = &study.progress;
    let done = progress.done_in(lesson);
    let next = lesson
        .steps
        .iter()
        .position(|step| !progress.is_done(&step.name));
    // Page 0 is the lesson's beginning, and its steps are numbered from 1.
    let number = next.filter(|_| done > 0).map_or(0, |next| next + 1);
    Card {
        lesson: index,
        title: format!("{} · {}", course.reading_number(index), lesson.title),
        about: lesson.summary.clone(),
        minutes: lesson.minutes,
        steps: (done, lesson.steps.len()),
        retired: progress.retired_in(lesson),
        page: CoursePage::numbered(course, index, number),
    }
}
