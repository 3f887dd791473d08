//! The reply that a step gives to the learner's answer.
//!
//! The reply has a verdict, the step's explanation and exhibits, a link to the event that proves
//! the answer, and any authoring errors in the step. When a reply appears, it is scrolled into
//! view, and takes the focus if the control that had it is gone.

use super::accusation::judgement;
use super::exhibits::exhibits;
use super::heading::focus;
use super::plot::{self, Place};
use super::{LessonPage, learn};
use crate::browser::icons::icon;
use crate::browser::window;
use crate::widgets::PageContext;
use crate::widgets::clues;
use crate::widgets::lesson::prose::prose;
use crate::widgets::lesson::translatable::translatable;
use quorumscope_course::lesson::{Figures, Number, Step, Task};
use quorumscope_engine::t;
use quorumscope_engine::text::language::decimal;
use quorumscope_model::study::{Answer, CourseAction, Phase};
use quorumscope_session::target::Target;
use web_sys::HtmlElement;
use yew::prelude::*;

/// The first lines of a reply.
#[derive(Default)]
struct Feedback {
    /// Whether the learner is right, if that is judged.
    good: Option<bool>,
    text: String,
    detail: Option<Html>,
}

impl Feedback {
    fn new(good: Option<bool>, text: &str) -> Self {
        Self {
            good,
            text: text.into(),
            detail: None,
        }
    }

    /// Returns the verdict on an answer. If `right` is `None`, no answer was given, and only the
    /// detail is shown.
    fn about(right: Option<bool>, detail: Html) -> Self {
        match right {
            Some(right) => Self::graded(right, detail),
            None => Self {
                detail: Some(detail),
                ..Self::default()
            },
        }
    }

    fn graded(right: bool, detail: Html) -> Self {
        let text = if right {
            t!("Correct.")
        } else {
            t!("Incorrect.")
        };
        Self {
            detail: Some(detail),
            ..Self::new(Some(right), text)
        }
    }
}

/// The reply to what the learner has done in the open step.
#[component]
pub(super) fn Reply(context: &PageContext) -> Html {
    let element = use_node_ref();
    let step = context
        .view
        .ui
        .place
        .study
        .as_ref()
        .and_then(|study| study.step());
    use_scroll_and_focus(
        &element,
        context
            .view
            .ui
            .place
            .study
            .as_ref()
            .map(|study| study.phase),
        step.is_some_and(|step| step.is_lab()),
    );
    let (Some(page), Some(step)) = (LessonPage::of(context), step) else {
        return Html::default();
    };
    let study = page.study;
    let Feedback { good, text, detail } = verdict(&page, step);
    let is_revealed =
        matches!(study.phase, Phase::Explained(_) | Phase::Reached(_)) && !study.is_pass_outdated();
    let has_explanation = is_revealed && !step.explanation.is_empty();
    let figures = study
        .shown_outcome()
        .map(|outcome| outcome.figures.clone())
        .unwrap_or_default();
    let evidence = evidence(&page, step).filter(|_| is_revealed);
    let plot = plot::placed(context, Place::Reply).filter(|_| is_revealed);
    let is_empty = text.is_empty()
        && detail.is_none()
        && !has_explanation
        && plot.is_none()
        && evidence.is_none()
        && study.exhibits().is_empty();
    let class = good.map(|good| if good { "good" } else { "bad" });
    let verdict_icon = good.map(|good| icon(if good { "check" } else { "cross" }));
    let is_answered = is_revealed || matches!(study.phase, Phase::Running(_));
    html! {
        <>
            <div ref={element} class={classes!("replies", is_answered.then_some("answered"))} role="status" tabindex="-1">
                if !is_empty {
                    <div class={classes!("reply", class)}>
                        if !text.is_empty() { <p><b>{ verdict_icon }{ translatable(text) }</b></p> }
                        { detail }
                        { exhibits(&context.view, study) }
                        { plot }
                        if has_explanation { <div lang={page.lang()}>{ prose(&step.explanation, &figures, &page.images) }</div> }
                        { evidence }
                    </div>
                }
                { errors(&page, step, is_revealed) }
            </div>
            if matches!(study.phase, Phase::Running(_)) {
                <button type="button" class="button strong" onclick={learn(context, CourseAction::SkipToAnswer)}>{ translatable(t!("Skip to the result")) }</button>
            }
        </>
    }
}

/// Chooses the first lines of the reply, from the step's phase and its kind of task.
fn verdict(page: &LessonPage<'_>, step: &Step) -> Feedback {
    let phase = page.study.phase;
    let runs = &page.study.runs;
    // While a failing run is shrunk, its first description stays.
    let failure = match phase {
        Phase::Testing => runs.rejection.as_deref(),
        _ => runs
            .attempt
            .as_ref()
            .and_then(|attempt| attempt.failure.as_deref()),
    };
    if let Some(failure) = failure {
        return Feedback {
            detail: Some(
                html! { <><p>{ failure }</p>{ clues::list(page.context, clues::of_failed_test(page.context)) }</> },
            ),
            ..Feedback::new(Some(false), t!("Not passed yet."))
        };
    }
    if let Some(rejection) = &page.study.runs.rejection {
        return Feedback::new((phase == Phase::Missed).then_some(false), rejection);
    }
    match (phase, &step.task) {
        (Phase::Explained(_), _) if step.withheld => Feedback::new(
            None,
            t!("Your first answer is saved. It is graded after you hand it in."),
        ),
        (Phase::Evaluating(_), _) => Feedback::new(None, t!("Simulating…")),
        (Phase::Running(_), Task::Choice(_) | Task::Number(_)) => {
            Feedback::new(None, t!("Watch the run for the answer."))
        }
        (Phase::Explained(Answer::Option(index)), Task::Choice(options)) => {
            let correct = step.correct_option(page.study.runs.outcome.as_deref());
            let (Some(option), Some(correct)) = (options.get(index), correct) else {
                return unanswerable();
            };
            // Show the option's reply only if the run agrees with how the author marked that
            // option.
            let agrees_with_author = option.correct == (index == correct);
            Feedback::graded(
                index == correct,
                html! { if agrees_with_author { { page.text(&option.reply) } } },
            )
        }
        (Phase::Explained(answer), Task::Number(number)) => number_verdict(page, number, answer),
        (Phase::Explained(answer), Task::Accusation(_)) => match judgement(page, answer) {
            Some((right, detail)) => Feedback::about(right, detail),
            None => unanswerable(),
        },
        (Phase::Explained(_), Task::OwnWords) if step.explanation.is_empty() => {
            Feedback::new(None, t!("Your answer is saved."))
        }
        (Phase::Explained(_), Task::OwnWords) => Feedback::new(None, t!("Model answer")),
        _ if page.study.is_pass_outdated() => Feedback::new(
            None,
            t!(
                "The program has changed since it passed. Your result code holds the earlier version until this one passes too."
            ),
        ),
        (Phase::Reached(None), _) if step.is_lab() => Feedback::new(
            Some(true),
            t!("All tests pass. Your result code now holds this program."),
        ),
        (Phase::Reached(stars), _) => Feedback::new(Some(true), reached(stars)),
        (Phase::Missed, Task::Point(point)) => Feedback {
            detail: Some(html! { <p lang={page.lang()}>{ translatable(point.hint.clone()) }</p> }),
            ..Feedback::new(Some(false), t!("This is not the event."))
        },
        (Phase::Missed, _) => Feedback::new(
            None,
            t!("This run does not reach the goal. Change it, undo, or restart the step."),
        ),
        _ => Feedback::default(),
    }
}

fn unanswerable() -> Feedback {
    Feedback::new(
        None,
        t!("This question has no answer, so yours was not counted."),
    )
}

fn number_verdict(page: &LessonPage<'_>, number: &Number, answer: Answer) -> Feedback {
    let runs = &page.study.runs;
    let Some(value) = runs.outcome.as_ref().and_then(|outcome| outcome.number) else {
        return unanswerable();
    };
    let value_text = format!("{} {}", Figures::number(value), number.unit);
    let detail = html! { <p>{ translatable(t!("Answer:")) }{ " " }<b>{ value_text }</b></p> };
    let right = (answer == Answer::Number).then(|| number.accepts(&runs.typed, value));
    Feedback::about(right, detail)
}

fn reached(stars: Option<u8>) -> &'static str {
    match stars {
        Some(3) => t!("Done, with three stars out of three."),
        Some(2) => t!("Done, with two stars out of three."),
        Some(_) => t!("Done, with one star out of three."),
        None => t!("Done."),
    }
}

/// Renders the link to the event that proves the answer, if the run that has the event is still on
/// the stage.
fn evidence(page: &LessonPage<'_>, step: &Step) -> Option<Html> {
    let view = &page.context.view;
    let runs = &page.study.runs;
    let is_run_on_stage = !runs.changed || runs.attempt.is_some() && !step.is_lab();
    let evidence = page
        .study
        .shown_outcome()?
        .evidence
        .filter(|_| is_run_on_stage)?;
    let event = Target::Event(evidence.event);
    let (mut text, label) = match evidence.run {
        0 => (view.target_label(event), &runs.labels[0]),
        run if Some(run) == step.beside() => (
            view.comparison_view(0)?.target_label(event),
            &runs.labels[1],
        ),
        _ => return None,
    };
    if text.is_empty() {
        text = t!(
            "The deciding event, at {time} ms",
            time = decimal(evidence.at.ms(), 1)
        );
    }
    Some(html! {
        <button type="button" class="decided" title={t!("Go there")} onclick={learn(page.context, CourseAction::Evidence)}>
            if !label.is_empty() { { format!("{label} · ") } }{ text }
        </button>
    })
}

/// Lists the authoring errors in the step. The author's failed assertions about the run could
/// reveal the answer, so they appear only once `is_revealed` is set.
fn errors(page: &LessonPage<'_>, step: &Step, is_revealed: bool) -> Option<Html> {
    let runs = &page.study.runs;
    let mut messages: Vec<String> = runs.problem.iter().map(ToString::to_string).collect();
    if let Some(outcome) = runs.outcome.as_ref().filter(|_| is_revealed) {
        // The events that a goal refers to need not exist before the learner has changed the run.
        let missing = outcome.missing.iter().filter(|_| step.goal().is_none());
        messages.extend(
            outcome
                .refuted
                .iter()
                .chain(missing)
                .map(ToString::to_string),
        );
    }
    (!messages.is_empty()).then(|| {
        html! {
            <div class="step-error">
                <p><b>{ t!("This step has an error. Please tell its author.") }</b></p>
                { for messages.into_iter().map(|error| html! { <p>{ error }</p> }) }
            </div>
        }
    })
}

/// Scrolls a new verdict into view, and focuses it if the focused control was hidden or disabled.
#[hook]
fn use_scroll_and_focus(element: &NodeRef, phase: Option<Phase>, is_lab: bool) {
    let element = element.clone();
    let is_first_render = use_mut_ref(|| true);
    use_effect_with(phase, move |phase| {
        // The phase in which the step opens is not a new verdict.
        let is_new = !is_first_render.replace(false);
        let Some(element) = element.cast::<HtmlElement>().filter(|_| is_new) else {
            return;
        };
        let is_reading = element.closest(".reading").ok().flatten().is_some();
        let focused = window::document().and_then(|document| document.active_element());
        let lost_focus_selector =
            "body, [data-parked], .lesson :is([hidden], :disabled, [readonly])";
        if *phase != Some(Phase::Open)
            && focused.is_none_or(|control| control.matches(lost_focus_selector) == Ok(true))
        {
            focus(&element);
        }
        let has_failed = *phase == Some(Phase::Missed) && is_lab;
        let is_over = matches!(phase, Some(Phase::Explained(_) | Phase::Reached(_)));
        if leads_the_panel(&element) {
            show_with_stages(&element);
        } else if (has_failed || is_over) && !is_reading {
            bring_into_view(&element);
        }
    });
}

/// Returns whether the style sheet has moved the reply above the question, so that it is directly
/// below two stages.
fn leads_the_panel(reply: &HtmlElement) -> bool {
    let question = reply
        .parent_element()
        .and_then(|parent| parent.query_selector(".asks").ok()?);
    question.is_some_and(|question| {
        reply.get_bounding_client_rect().top() < question.get_bounding_client_rect().top()
    })
}

/// Scrolls the page to the top of the stages, or further if the verdict would be below the screen.
fn show_with_stages(reply: &HtmlElement) -> Option<()> {
    /// The room for the verdict, in pixels.
    const VERDICT: f64 = 64.0;
    let root = window::document()?.document_element()?;
    let stages = root
        .query_selector(".stages")
        .ok()??
        .get_bounding_client_rect();
    let overflow =
        reply.get_bounding_client_rect().top() + VERDICT - f64::from(root.client_height());
    root.set_scroll_top(root.scroll_top() + stages.top().max(overflow) as i32);
    Some(())
}

/// Scrolls the side panel or the page as little as possible, and never a host page.
fn bring_into_view(element: &HtmlElement) -> Option<()> {
    /// The room for the buttons below the reply, in pixels.
    const BELOW: f64 = 64.0;
    let root = window::document()?.document_element()?;
    // An accusation's logs move below its reply, which may then be above the view.
    let may_go_back = root.query_selector(".accusation").ok()?.is_some();
    let pane = element
        .closest(".pane")
        .ok()?
        .filter(|pane| pane.scroll_height() > pane.client_height());
    let (container, top, bottom) = if let Some(pane) = pane {
        let rect = pane.get_bounding_client_rect();
        (pane, rect.top(), rect.bottom())
    } else {
        // In one column, the stage and the playback controls stay at the top.
        let height = |selector| Some(root.query_selector(selector).ok()??.client_height());
        let covered_height = height(".stages")? + height(".controls")?;
        let viewport = root.client_height();
        (
            root,
            f64::from(covered_height.min(viewport / 2)),
            f64::from(viewport),
        )
    };
    let rect = element.get_bounding_client_rect();
    // Scroll until the reply's bottom is visible, but never so far that its top leaves the view.
    let distance = (rect.bottom() + BELOW - bottom)
        .max(0.0)
        .min(rect.top() - top);
    let distance = if may_go_back {
        distance
    } else {
        distance.max(0.0)
    };
    container.set_scroll_top(container.scroll_top() + distance as i32);
    Some(())
}
