//! The forms in which a learner answers: multiple choice, a number, or their own words.

use super::LessonPage;
use super::poll::{counts, winner};
use crate::browser::icons::icon;
use crate::widgets::PageContext;
use crate::widgets::committed::Committed;
use crate::widgets::lesson::prose::phrase;
use crate::widgets::lesson::translatable::translatable;
use quorumscope_course::lesson::{Choice, Task, fingerprint};
use quorumscope_engine::t;
use quorumscope_model::action::Change;
use quorumscope_model::study::{Answer, CourseAction, Phase};
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

/// The maximum number of options in a question.
const MAX_OPTIONS: usize = 10;

/// Returns a submit handler that dispatches the action that `answer` returns.
pub(super) fn submit(
    context: &PageContext,
    answer: impl Fn() -> CourseAction + 'static,
) -> Callback<SubmitEvent> {
    context.act.reform(move |event: SubmitEvent| {
        event.prevent_default();
        Change::Study(answer()).into()
    })
}

/// Renders the submit button. In projector mode, a question may be run without an answer.
pub(super) fn submit_button(page: &LessonPage<'_>, has_answer: bool) -> Html {
    let projector = page.context.view.ui.preferences.projector;
    html! {
        <button type="submit" class="button strong" hidden={page.study.phase != Phase::Open} disabled={!has_answer && !projector}>
            { translatable(if projector { t!("Run it") } else { t!("Submit answer") }) }
        </button>
    }
}

/// Reminds a returning learner of their first answer, which is the one that counts.
///
/// If the step's key is withheld, the reminder also stays after a later answer, which replaces the
/// first only on the screen.
pub(super) fn first_answer(page: &LessonPage<'_>, answer: Option<Html>) -> Option<Html> {
    let step = page.study.step().filter(|step| step.withheld);
    let record = step.and_then(|step| page.study.progress.steps.get(&step.name));
    let is_repeated = record.is_some_and(|record| record.tries > 1);
    let answer = answer.filter(|_| page.study.phase == Phase::Open || is_repeated)?;
    Some(
        html! { <div class="hint">{ translatable(t!("Your first answer:")) }{ " " }{ answer }</div> },
    )
}

/// A multiple-choice question.
#[component]
pub(super) fn Choices(context: &PageContext) -> Html {
    let chosen = use_state(|| None::<usize>);
    let votes = use_state(|| vec![[0; 2]; MAX_OPTIONS]);
    let Some(page) = LessonPage::of(context) else {
        return Html::default();
    };
    let study = page.study;
    let Some((step, Task::Choice(options))) = study.step().map(|step| (step, &step.task)) else {
        return Html::default();
    };
    // In projector mode, the option with the most votes is the answer.
    let projector = context.view.ui.preferences.projector;
    let checked = match study.phase {
        Phase::Open => winner(&votes).filter(|_| projector).or(*chosen),
        Phase::Evaluating(Answer::Option(index))
        | Phase::Running(Answer::Option(index))
        | Phase::Explained(Answer::Option(index)) => Some(index),
        _ => None,
    };
    let text = |option: &Choice| {
        translatable(page.with_figures(|figures| phrase(&option.text, figures, &page.images)))
    };
    let is_revealed = matches!(study.phase, Phase::Explained(_)) && !step.withheld;
    let correct = step.correct_option(study.runs.outcome.as_deref());
    let option = |(index, option): (usize, &Choice)| {
        let chosen = chosen.setter();
        let onchange = Callback::from(move |_: Event| chosen.set(Some(index)));
        let checked = checked == Some(index);
        let is_right_option = is_revealed && correct == Some(index);
        html! {
            <>
                <label class={classes!("answer", checked.then_some("chosen"), is_right_option.then_some("right"))}>
                    <input type="radio" name="answer" {checked} disabled={study.phase != Phase::Open} {onchange} />
                    <span lang={page.lang()}>{ text(option) }</span>
                    if is_right_option {
                        { icon("check") }<i class="visually-hidden">{ t!("This is the correct answer.") }</i>
                    } else if is_revealed && checked {
                        { icon("cross") }
                    }
                </label>
                if projector { { counts(&votes, index) } }
            </>
        }
    };
    let first_choice = study
        .progress
        .steps
        .get(&step.name)
        .and_then(|step| step.first);
    let first_choice = first_choice.and_then(|first_choice| options.get(usize::from(first_choice)));
    html! {
        <form class="question" onsubmit={submit(context, move || checked.map_or(CourseAction::Reveal, CourseAction::Choose))}>
            <fieldset aria-labelledby="question">{ for options.iter().enumerate().map(option) }</fieldset>
            { first_answer(&page, first_choice.map(text)) }
            { submit_button(&page, checked.is_some()) }
        </form>
    }
}

/// A question whose answer is a number.
#[component]
pub(super) fn NumberEntry(context: &PageContext) -> Html {
    let typed = use_state(String::new);
    let Some(page) = LessonPage::of(context) else {
        return Html::default();
    };
    let study = page.study;
    let Some((step, Task::Number(number))) = study.step().map(|step| (step, &step.task)) else {
        return Html::default();
    };
    let oninput = {
        let typed = typed.setter();
        Callback::from(move |event: InputEvent| {
            typed.set(event.target_unchecked_into::<HtmlInputElement>().value());
        })
    };
    let value = match study.phase {
        Phase::Open => (*typed).clone(),
        _ => study.runs.typed.to_string(),
    };
    let action = match value.trim() {
        "" => CourseAction::Reveal,
        typed => CourseAction::EnterNumber(typed.into()),
    };
    let first_typed = study.progress.typed(&step.name).map(str::to_owned);
    html! {
        <form class="question" onsubmit={submit(context, move || action.clone())}>
            <label for="number-answer">{ translatable(t!("Your answer")) }</label>
            <p class="number-entry">
                <input id="number-answer" type="text" autocomplete="off" maxlength="40" value={value.clone()} {oninput}
                    readonly={study.phase != Phase::Open} aria-describedby="number-unit" aria-invalid={study.runs.rejection.is_some().to_string()} />
                <span id="number-unit" lang={page.lang()}>{ translatable(number.unit.clone()) }</span>
            </p>
            { first_answer(&page, first_typed.map(Html::from)) }
            { submit_button(&page, !value.trim().is_empty()) }
        </form>
    }
}

/// A question that is answered in the learner's own words.
#[component]
pub(super) fn OwnWords(context: &PageContext) -> Html {
    let Some(study) = &context.view.ui.place.study else {
        return Html::default();
    };
    let Some(step) = study.step() else {
        return Html::default();
    };
    let value = study
        .progress
        .typed(&step.name)
        .unwrap_or_default()
        .to_owned();
    let oninput = context.act.reform(|event: InputEvent| {
        let words = event.target_unchecked_into::<HtmlTextAreaElement>().value();
        Change::Study(CourseAction::Write(words.into())).into()
    });
    let onchange = context.on::<Event>(Change::Study(CourseAction::FinishWriting));
    let field = move |node: NodeRef| html! { <textarea ref={node} rows="5" maxlength="4000" oninput={&oninput} onchange={&onchange} /> };
    let onsubmit = submit(context, || CourseAction::Reveal);
    // Offer the answers to earlier versions of the step, so that the learner need not write the
    // answer again after a typo in the question has been corrected.
    let earlier = fingerprint::kept_apart(&study.progress, &step.name);
    let earlier = earlier.iter().filter_map(|name| study.progress.typed(name));
    let earlier = Vec::from_iter(earlier.map(|words| html! { <p>{ words.to_owned() }</p> }));
    let may_submit = !value.trim().is_empty() || context.view.ui.preferences.projector;
    let label = if step.explanation.is_empty() {
        t!("Save my answer")
    } else {
        t!("Save and show the model answer")
    };
    html! {
        <form class="question" {onsubmit}>
            <label>{ translatable(t!("Your answer")) }<Committed {value} {field} /></label>
            if !earlier.is_empty() {
                <details><summary>{ t!("Your answer before the step changed") }</summary>{ for earlier.into_iter() }</details>
            }
            <p class="hint">{ t!("It is part of your progress and your result code, and is not graded automatically.") }</p>
            <button type="submit" class="button strong" hidden={study.phase != Phase::Open} disabled={!may_submit}>{ translatable(label) }</button>
        </form>
    }
}
