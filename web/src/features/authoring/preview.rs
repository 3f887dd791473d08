//! The lesson editor's preview, which shows the section at the caret as a student sees it, but with
//! the answers revealed.

use super::checking::StepResult;
use super::parsed::Document;
use super::{LessonEditor, Message};
use crate::browser::icons::icon;
use crate::widgets::icon_button;
use crate::widgets::lesson::prose::{Images, phrase, prose, step_title};
use quorumscope_course::curriculum::{Curriculum, Entry};
use quorumscope_course::lesson::{
    Choice, Exhibit, Figures, Lesson, Outcome, Prose, Run, Step, Task, Tolerance, Verdict,
};
use quorumscope_engine::t;
use quorumscope_model::edit::lesson_text::{LessonSection, Outline};
use quorumscope_model::narration::answer::accused_text;
use web_sys::Element;
use yew::html::Scope;
use yew::prelude::*;

pub(super) fn panel(editor: &LessonEditor, link: &Scope<LessonEditor>) -> Html {
    let images = &Images::of(Some(&editor.parsed.own), Some(&editor.store.draft.file));
    let content = match &editor.parsed.document {
        Some(Document::Lesson(lesson)) => section(editor, lesson, images, link),
        Some(Document::Course(course)) => list(course, images, link),
        None => Html::default(),
    };
    let stale = match editor.parsed.document {
        Some(_) => t!("The text has an error. This is its last valid version."),
        None => t!("The preview appears when the error is corrected."),
    };
    // Ignore clicks on links to chapters, since following one would leave the editor.
    let onclick = Callback::from(|event: MouseEvent| {
        let target = event.target_dyn_into::<Element>();
        if target.is_some_and(|target| matches!(target.closest("a[data-chapter]"), Ok(Some(_)))) {
            event.prevent_default();
        }
    });
    html! {
        <div class="draft-preview" {onclick}>
            <p class="draft-note" hidden={editor.parsed.error.is_none()}>{ stale }</p>
            { content }
        </div>
    }
}

/// Renders the lesson's section at the caret, with buttons for the previous and next section.
fn section(
    editor: &LessonEditor,
    lesson: &Lesson,
    images: &Images,
    link: &Scope<LessonEditor>,
) -> Html {
    let plain = |text: &Prose| prose(text, &Figures::default(), images);
    let (position_label, title, body) = match (editor.section, editor.parsed.step(editor.section)) {
        (LessonSection::Step(index), Some(step)) => {
            let number = (index + 1).min(lesson.steps.len());
            let step_count = lesson.steps.len();
            let result = editor.result.clone().unwrap_or_default();
            let position_label = t!("Step {number} of {all}", number, all = step_count);
            (
                position_label,
                step_title(step),
                self::step(step, &result, images),
            )
        }
        (LessonSection::KeyPoints, _) => (
            t!("Key points").into(),
            lesson.title.clone().into(),
            plain(&lesson.key_points),
        ),
        (LessonSection::InstructorNotes, _) => (
            t!("For instructors").into(),
            lesson.title.clone().into(),
            plain(&lesson.instructor_notes),
        ),
        _ => {
            let item = |step: &std::rc::Rc<Step>| {
                let go = Message::GoTo(editor.store.draft.file.clone(), Some((step.at.line, 1)));
                html! { <li><button type="button" class="draft-link" onclick={link.callback(move |_| go.clone())}>{ step_title(step) }</button></li> }
            };
            let body = html! {
                <>
                    <p class="hint" hidden={lesson.summary.is_empty()}>{ lesson.summary.clone() }</p>
                    { plain(&lesson.introduction) }
                    <ol class="draft-list">{ for lesson.steps.iter().map(item) }</ol>
                </>
            };
            (t!("Introduction").into(), lesson.title.clone().into(), body)
        }
    };
    let is_last = Outline::of(editor.text())
        .starts()
        .all(|start| start <= editor.caret);
    html! {
        <>
            <div class="draft-row">
                <p class="hint">{ position_label }</p>
                { icon_button("left", t!("Previous section"), editor.section == LessonSection::Introduction, link.callback(|_| Message::MoveSection(false))) }
                { icon_button("right", t!("Next section"), is_last, link.callback(|_| Message::MoveSection(true))) }
            </div>
            <h3>{ title }</h3>
            { body }
        </>
    }
}

/// Renders a step's question, task, hint and explanation, filled in with the numbers from `result`.
fn step(step: &Step, result: &StepResult, images: &Images) -> Html {
    let no_figures = Figures::default();
    let [given, solved] = [&result.given, &result.solved].map(|outcome| {
        outcome
            .as_ref()
            .map_or(&no_figures, |outcome| &outcome.figures)
    });
    let heading = match step.task {
        Task::OwnWords => t!("Model answer"),
        _ => t!("Explanation"),
    };
    let task = match &step.task {
        Task::Choice(options) => {
            html! { <ul class="draft-options">{ for options.iter().map(|choice| option(choice, given, images)) }</ul> }
        }
        _ => {
            html! { if let Some(answer) = answer(step, result) { <p class="draft-answer">{ answer }</p> } }
        }
    };
    let hint = match &step.task {
        Task::Point(point) => point.hint.as_str(),
        Task::Goal(goal) => &goal.hint,
        _ => "",
    };
    html! {
        <>
            { prose(&step.question, given, images) }
            { task }
            if !hint.is_empty() { <p class="hint"><b>{ t!("Hint") }</b>{ " " }{ hint.to_owned() }</p> }
            if !step.explanation.is_empty() {
                <div class="draft-explanation"><h4>{ heading }</h4>{ prose(&step.explanation, solved, images) }</div>
            }
            { staging(step, result.given.as_ref()) }
        </>
    }
}

fn option(option: &Choice, figures: &Figures, images: &Images) -> Html {
    html! {
        <li class={classes!(option.correct.then_some("correct"))}>
            <div>
                <div>{ phrase(&option.text, figures, images) }</div>
                if option.correct { <b>{ icon("check") }{ t!("Correct") }</b> }
            </div>
            if !option.reply.is_empty() { { prose(&option.reply, figures, images) } }
        </li>
    }
}

/// Describes the correct answer, once the runs have been evaluated.
fn answer(step: &Step, result: &StepResult) -> Option<String> {
    Some(match &step.task {
        Task::Number(number) => {
            let value = Figures::number(result.given.as_ref()?.number?);
            let margin = match number.tolerance {
                Tolerance::Absolute(margin) if margin > 0.0 => {
                    format!("± {}", Figures::number(margin))
                }
                Tolerance::Percent(percent) => format!("± {} %", Figures::number(percent)),
                _ => String::new(),
            };
            let answer = format!("{value} {} {margin}", number.unit);
            t!("Correct answer: {answer}", answer = answer.trim_end())
        }
        Task::Point(_) => t!(
            "Students select an event; {count:# event is|# events are} correct.",
            count = result.given.as_ref()?.accepted.len()
        ),
        Task::Goal(_) => match result.solved.as_ref()?.verdict {
            Some(Verdict::Reached(_)) => {
                t!("Students change the run. Your solution reaches the goal.")
            }
            _ => return None,
        }
        .into(),
        Task::Accusation(_) => {
            let ruling = result.given.as_ref()?.ruling.as_ref()?;
            let membership = step.runs.first()?.scenario().ok()?.membership;
            t!(
                "Students read the logs of {from}. Correct answer: {node}",
                from = accused_text(&ruling.witnesses, &membership),
                node = accused_text(&ruling.culprits, &membership)
            )
        }
        Task::OwnWords => t!("Students answer in their own words.").into(),
        _ => return None,
    })
}

/// Lists a step's simulation runs, where playback stops, and which view is shown.
fn staging(step: &Step, outcome: Option<&Outcome>) -> Html {
    let run = |run: &Run| {
        let scenario = run.scenario().ok()?;
        let parts = [run.label.as_str(), t(scenario.spec.title)];
        let parts: Vec<&str> = parts.into_iter().filter(|part| !part.is_empty()).collect();
        Some(html! { <><dt>{ t!("Run") }</dt><dd>{ parts.join(" · ") }</dd></> })
    };
    let exhibit = |exhibit: &Exhibit| {
        let run = exhibit
            .run
            .and_then(|run| step.runs.get(run))
            .filter(|run| !run.label.is_empty());
        html! { <><dt>{ exhibit.label.clone() }</dt><dd>{ exhibit.text() }{ run.map(|run| format!(" · {}", run.label)) }</dd></> }
    };
    let shown_outcome = outcome.filter(|_| step.goal().is_none());
    html! {
        <dl class="draft-staging" hidden={step.runs.is_empty()}>
            { for step.runs.iter().filter(|run| !run.hidden).filter_map(run) }
            if let Some(outcome) = shown_outcome { <dt>{ t!("Stops at") }</dt><dd>{ format!("{} ms", Figures::number(outcome.stop.ms())) }</dd> }
            { for shown_outcome.iter().flat_map(|outcome| &outcome.exhibits).map(exhibit) }
            if let Some(view) = &step.view { <dt>{ t!("View") }</dt><dd>{ view.name.clone() }</dd> }
        </dl>
    }
}

/// Lists a course's lessons. Clicking one that is not built in opens its file in the editor.
fn list(course: &Curriculum, images: &Images, link: &Scope<LessonEditor>) -> Html {
    let entry = |(index, entry): (usize, &Entry)| {
        let title = format!("{} · {}", index + 1, entry.lesson.title);
        html! {
            <>
                if let Some(part) = &entry.part { <h4>{ part.clone() }</h4> }
                <p>
                    if let Some(file) = entry.file.clone() {
                        <button type="button" class="draft-link" onclick={link.callback(move |_| Message::GoTo(file.clone(), None))}>{ title }</button>
                    } else {
                        <b>{ title }</b>
                    }
                    <br /><span class="hint">{ entry.lesson.summary.clone() }</span>
                </p>
            </>
        }
    };
    html! {
        <>
            <h3>{ course.title.clone() }</h3>
            { prose(&course.introduction, &Figures::default(), images) }
            { for course.lessons.iter().enumerate().map(entry) }
        </>
    }
}
