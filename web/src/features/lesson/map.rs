//! A course's contents page: its parts and lessons, the learner's progress, and submitting the
//! results.

use super::handout::handout;
use super::heading::Heading;
use super::{buttons, code, learn, open, route};
use crate::features::Handout;
use crate::widgets::PageContext;
use crate::widgets::lesson::prose::{Images, prose};
use crate::widgets::lesson::translatable::translatable;
use quorumscope_core::course::lesson::Figures;
use quorumscope_core::t;
use quorumscope_model::action::UiAction;
use quorumscope_model::study::{CourseAction, CoursePage, Study};
use quorumscope_model::ui::Dialog;
use yew::prelude::*;

/// All lessons.
pub(super) fn map(context: &PageContext, study: &Study) -> Html {
    let course = &study.curriculum;
    let (figures, images) = (Figures::default(), Images::of(study.own.as_ref(), None));
    let indices = course.reading_order();
    let parts = indices.chunk_by(|_, next| course.lessons[*next].part.is_none());
    let part = |lessons: &[usize]| {
        html! {
            <>
                if let Some(title) = course.lessons[lessons[0]].part.clone() { <h3>{ translatable(title) }</h3> }
                <ol class="chapters">{ for lessons.iter().map(|index| entry(context, study, *index)) }</ol>
            </>
        }
    };
    let lessons = || course.lessons.iter().map(|entry| &entry.lesson);
    let done: usize = lessons().map(|it| study.answers().done_in(it)).sum();
    let all: usize = lessons().map(|it| it.steps.len()).sum();
    html! {
        <>
            <Heading level="h2" text={course.title.clone()} takes_focus=true />
            { prose(&course.introduction, &figures, &images) }
            <p class="overall" hidden={done == 0}>
                <progress value={done.to_string()} max={all.to_string()} aria-label={t!("Progress")}></progress>
                { t!("Steps done: {done}/{all}", done, all) }
            </p>
            <code::Code context={context.clone()} />
            { route::entry(context, study) }
            { for parts.map(part) }
            { handout(study, Handout::RevisionSheet) }
            if !study.has_keyword() {
                <details class="teacher">
                    <summary>{ t!("For instructors") }</summary>
                    { prose(&course.instructor_notes, &figures, &images) }
                    { handout(study, Handout::AssignmentLink) }
                </details>
            }
            { tools(context) }
            <p class="onward">
                { study.own.as_ref().map_or_else(|| buttons::write(context), |own| buttons::edit(context, own)) }
                <button type="button" class="button" hidden={context.view.ui.mode.embed} onclick={learn(context, CourseAction::Leave)}>{ if study.is_labs() { t!("Leave the labs") } else { t!("Leave the course") } }</button>
            </p>
        </>
    }
}

/// The instructor's tools, shown on a course's contents page or on the last page of a standalone
/// lesson.
pub(super) fn tools(context: &PageContext) -> Html {
    let onclick = context.on(UiAction::ShowDialog(Some(Dialog::Checker)));
    html! {
        <p class="to-checker" hidden={!context.view.ui.may_open(Dialog::Checker)}>
            <button type="button" class="button" aria-haspopup="dialog" {onclick}>{ t!("For instructors: check result codes") }</button>
        </p>
    }
}

/// How many of some steps are done, in words; empty if none is.
pub(super) fn state(done: usize, all: usize) -> String {
    match done {
        0 => String::new(),
        done if done == all => t!("done").into(),
        done => t!("{done} of {all}", done, all),
    }
}

/// A lesson's button, which opens its beginning or the first step that is not done.
fn entry(context: &PageContext, study: &Study, index: usize) -> Html {
    let (lesson, progress) = (&study.curriculum.lessons[index].lesson, &study.answers());
    let (done, all) = (progress.done_in(lesson), lesson.steps.len());
    let next = lesson
        .steps
        .iter()
        .position(|it| !progress.is_done(&it.name));
    let number = next.filter(|_| done > 0).map_or(0, |next| next + 1);
    let minutes = lesson.minutes.map(|minutes| t!("{minutes} min.", minutes));
    let retired = progress.retired_in(lesson);
    html! {
        <li>
            <button type="button" onclick={open(context, CoursePage::numbered(&study.curriculum, index, number))}>
                <b lang={lesson.language.clone()}>{ translatable(format!("{} · {}", study.curriculum.reading_number(index), lesson.title)) }</b>
                <span class="state">{ state(done, all) }</span>
                <span class="about">{ minutes }{ " " }<span lang={lesson.language.clone()}>{ translatable(lesson.summary.clone()) }</span></span>
                if retired > 0 {
                    <span class="about retired">{ t!("Your result code also keeps {retired:one step|# steps} of an earlier version.", retired) }</span>
                }
            </button>
        </li>
    }
}
