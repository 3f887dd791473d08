//! A step of a lesson: its question, the controls of its task, and the navigation buttons.

use super::accusation::{AccusationForm, hearing, proofs};
use super::goal_settings::GoalSettings;
use super::heading::Heading;
use super::plot::Place;
use super::question::{Choices, NumberEntry, OwnWords};
use super::reply::Reply;
use super::{LessonPage, learn, open};
use crate::widgets::lesson::prose::step_title;
use crate::widgets::lesson::translatable::translatable;
use quorumscope_course::lesson::{Goal, Node, Prose, Tag, Task};
use quorumscope_engine::t;
use quorumscope_export::link;
use quorumscope_model::action::Change;
use quorumscope_model::study::{CourseAction, Phase, StepRuns};
use yew::prelude::*;

/// Renders the lesson's step with the given index.
pub(super) fn step(page: &LessonPage<'_>, index: usize) -> Html {
    let context = page.context;
    let study = page.study;
    let step = &page.lesson.steps[index];
    let task = match &step.task {
        Task::Choice(_) => html! { <Choices ..context.clone() /> },
        Task::Number(_) => html! { <NumberEntry ..context.clone() /> },
        Task::OwnWords => html! { <OwnWords ..context.clone() /> },
        // Without its run, a step has nothing to watch, select or change.
        _ if study.runs.given.is_none() => Html::default(),
        Task::Accusation(_) => html! { <AccusationForm ..context.clone() /> },
        Task::Point(_) => point_task(page),
        Task::Goal(goal) => goal_task(page, goal, step.runs.len()),
        _ => html! {
            <button type="button" class="button strong" hidden={study.phase != Phase::Open} onclick={learn(context, CourseAction::Reveal)}>{ translatable(t!("Watch the run")) }</button>
        },
    };
    let is_done =
        matches!(study.phase, Phase::Explained(_) | Phase::Reached(_)) && !study.is_pass_outdated();
    let introduction = &page.lesson.introduction;
    // The logs are wrapped in fragments, which keep their place when empty, so that the form and
    // the reply stay mounted.
    html! {
        <>
            { page.head() }
            <Heading level="h3" text={step_title(step)} lang={page.lang()} takes_focus=true />
            <div class="asks" id="question">{ page.text(&step.question) }</div>
            <>{ hearing(context, Place::Reply) }</>
            { task }
            <Reply ..context.clone() />
            <>{ proofs(context, Place::Reply) }</>
            <p class="onward">
                <button type="button" class="button" onclick={open(context, study.page)}>{ translatable(t!("Restart step")) }</button>
                <button type="button" class={classes!("button", is_done.then_some("strong"))} onclick={open(context, study.after_step(page.index, index))}>
                    { translatable(if is_done { t!("Continue") } else { t!("Skip") }) }
                </button>
            </p>
            if !step.terms.is_empty() {
                <div class="new-terms" role="group" aria-label={t!("Definitions")}>{ page.text(&Prose(without_pop_ups(page.lesson.definitions(step).0, &step.terms))) }</div>
            }
            if !introduction.is_empty() {
                <details class="definitions"><summary>{ translatable(t!("Introduction and definitions")) }</summary>{ page.text(introduction) }</details>
            }
        </>
    }
}

/// Turns the mentions of the terms that are `defined` right here into plain text.
fn without_pop_ups(nodes: Vec<Node>, defined: &[&str]) -> Vec<Node> {
    let plain = |node| match node {
        Node::Element(Tag::Term(id), content) if defined.contains(&id) => content,
        Node::Element(tag, content) => vec![Node::Element(tag, without_pop_ups(content, defined))],
        other => vec![other],
    };
    nodes.into_iter().flat_map(plain).collect()
}

/// Renders a task in which the learner selects an event: the current selection, and the button that
/// submits it.
fn point_task(page: &LessonPage<'_>) -> Html {
    let view = &page.context.view;
    let runs = &page.study.runs;
    let is_event = view.selection().event.is_some();
    let chosen = view
        .ui
        .selection
        .current
        .filter(|_| is_event && !runs.changed);
    let text = match chosen {
        Some(target) => view.target_label(target),
        None if runs.changed => {
            t!("You have changed the run. Undo that, or restart the step.").into()
        }
        None => {
            t!("Play the run, then select the event in the diagram or in \"Event log\".").into()
        }
    };
    let is_solved = matches!(page.study.phase, Phase::Reached(_) | Phase::Explained(_));
    html! {
        <>
            <p class="hint" hidden={is_solved}>{ translatable(text) }</p>
            <button type="button" class="button strong" hidden={is_solved} disabled={chosen.is_none() || runs.outcome.is_none()}
                onclick={learn(page.context, CourseAction::SubmitEvent)}>{ translatable(t!("Check selection")) }</button>
        </>
    }
}

/// Renders a task in which the learner changes the run to reach a goal: the instructions, the
/// limits, the hint and any test button.
///
/// `fixed_runs` is the number of runs that the step declares, which the tests count along with the
/// search's runs.
fn goal_task(page: &LessonPage<'_>, goal: &Goal, fixed_runs: usize) -> Html {
    let instruction = match (goal.allows_faults(), goal.allows_settings()) {
        _ if goal.is_lab() => {
            t!("Edit the program, then test it. A run that fails opens on the stage.")
        }
        _ if goal.is_tested() => "",
        (true, true) => t!("Inject faults in \"Faults\". Then play, or go to the end."),
        (true, false) => t!(
            "Click a node, or open \"Faults\". Undo removes a fault. Then play, or go to the end."
        ),
        (false, true) => t!("After a change, play, or go to the end."),
        // The caption under the stage already says to press play.
        (false, false) => "",
    };
    let max = goal.max_faults;
    let max = max.map(|max| {
        t!(
            "This goal allows at most {most:one fault|# faults}.",
            most = max
        )
    });
    let phase = page.study.phase;
    let runs = &page.study.runs;
    let is_waiting = phase == Phase::Testing || runs.outcome.is_none() && runs.problem.is_none();
    let is_reached = matches!(phase, Phase::Reached(_)) && !page.study.is_pass_outdated();
    let can_stop = goal.is_lab() && phase == Phase::Testing;
    let (action, label) = match phase {
        _ if can_stop => (CourseAction::StopTests, t!("Stop the tests")),
        Phase::Testing => (CourseAction::TestSetup, t!("Testing…")),
        _ => (CourseAction::TestSetup, t!("Test it")),
    };
    html! {
        <>
            if goal.allows_settings() { <GoalSettings ..page.context.clone() /> }
            <p class="hint" hidden={is_reached || instruction.is_empty()}>{ translatable(instruction) }{ " " }{ max }</p>
            if let Some(score) = &goal.score {
                <p class="hint">{ t!("Stars depend on the number of {some}: the fewer, the better.", some = score.counts) }</p>
            }
            if !goal.hint.is_empty() {
                <details class="goal-hint"><summary>{ translatable(t!("Show a hint")) }</summary><p lang={page.lang()}>{ translatable(goal.hint.clone()) }</p></details>
            }
            if goal.is_tested() {
                <button type="button" class={classes!("button", (!can_stop).then_some("strong"))} hidden={is_reached} disabled={is_waiting && !can_stop}
                    data-needs-program={(goal.is_lab() && !can_stop).then_some("true")} onclick={learn(page.context, action)}>{ translatable(label) }</button>
            }
            if can_stop { { test_progress(runs, fixed_runs + goal.search_runs() as usize) } }
            if goal.is_lab() && !is_reached { { saved_program(page) } }
        </>
    }
}

/// Shows which of a lab's `total` tests is running, or that a failing run is being shrunk.
fn test_progress(runs: &StepRuns, total: usize) -> Html {
    let text = match runs.attempt {
        Some(_) => t!("Shrinking the failing run…").into(),
        None => t!(
            "Test {number} of {all}",
            number = total.min(runs.tested + 1),
            all = total
        ),
    };
    html! {
        <p class="overall test-progress">
            if runs.attempt.is_none() {
                <progress value={runs.tested.to_string()} max={total.to_string()} aria-label={t!("Progress")}></progress>
            }
            <span>{ text }</span>
        </p>
    }
}

/// Renders the button that opens the program stored in the result code, which may come from another
/// device.
fn saved_program(page: &LessonPage<'_>) -> Option<Html> {
    let run = page
        .study
        .progress
        .steps
        .get(&page.study.step()?.name)?
        .run
        .clone()?;
    let act = page.context.act.clone();
    let onclick = Callback::from(move |_| {
        if let Ok((scenario, _)) = link::decode(&run) {
            act.emit(Change::Revise(scenario.into()).into());
        }
    });
    Some(html! {
        <p><button type="button" class="button" data-opens-submitted="true" {onclick}>{ t!("Open the submitted program") }</button></p>
    })
}
