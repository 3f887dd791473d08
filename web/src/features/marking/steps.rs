//! Lists one student's steps in the checker, with each result, what the student typed, and a link
//! to each run.

use super::job::SLICE_MS;
use super::report::MarkingReport;
use crate::browser::{parts, tasks, window};
use quorumscope_course::code::Finding;
use quorumscope_course::gradebook::{Mark, Student};
use quorumscope_course::lesson::{Evaluation, Figures, Node, Prose, Step, Task};
use quorumscope_course::progress::Progress;
use quorumscope_engine::t;
use quorumscope_export::link;
use quorumscope_model::narration::answer;
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

pub(super) fn steps(report: &MarkingReport, student: &Student) -> Html {
    let mut marks: Vec<&Mark> = student.marks.iter().collect();
    // Sort the steps in the order of the lessons, with unknown steps last.
    marks.sort_by_cached_key(|mark| report.step(&mark.step).map_or(usize::MAX, |(at, _)| at));
    let typed_name = Some(student.who().trim()).filter(|who| *who != student.name());
    html! {
        <div class="checker-steps">
            <p class="hint">
                { t!("From {from}.", from = student.places()) }
                if let Some(by) = typed_name { { " " }{ t!("The name in the code is {by}.", by = by.to_owned()) } }
            </p>
            if !marks.is_empty() {
                <table aria-label={t!("Steps of {by}", by = student.label())}>
                    <thead>
                        <tr>
                            <th scope="col">{ t!("Step") }</th>
                            <th scope="col">{ t!("Result") }</th>
                            <th scope="col">{ t!("Attempts") }</th>
                            <th scope="col">{ t!("Answer or run") }</th>
                        </tr>
                    </thead>
                    <tbody>{ for marks.iter().map(|mark| row(report, student, mark)) }</tbody>
                </table>
            }
        </div>
    }
}

fn row(report: &MarkingReport, student: &Student, mark: &Mark) -> Html {
    let step = report.step(&mark.step).map(|(_, step)| step);
    let title = step.map_or(&mark.step, |step| &step.title);
    let class = mark
        .right
        .map(|is_right| if is_right { "right" } else { "missed" });
    let progress = student.progress_for(mark);
    let record = progress.and_then(|progress| progress.steps.get(&mark.step));
    let seed = progress.and_then(|progress| progress.seed(&mark.step));
    // The options of another version are not known.
    let same_version_step = step.filter(|_| mark.finding != Finding::OtherVersion);
    let option_text = same_version_step.and_then(|step| chosen_option(step, record?.first?, seed));
    let in_words = same_version_step.zip(progress).map(|(step, progress)| {
        html! { <Answer step={Rc::clone(step)} progress={Rc::new(progress.clone())} /> }
    });
    let run = record.and_then(|record| record.run.as_ref());
    // Link only to a valid encoded scenario: arbitrary text in the fragment would let a student
    // choose what the link opens.
    let run = run.filter(|run| link::decode(run).is_ok());
    html! {
        <tr>
            <th scope="row">
                { title.clone() }
                if step.is_some() { { " " }<span class="hint">{ mark.step.clone() }</span> }
            </th>
            <td class={classes!(class)}>{ result(mark, step.map(|step| &step.task)) }{ mark.stars().map(stars) }</td>
            <td>{ mark.tries }</td>
            <td class="typed">
                { option_text.or(in_words).unwrap_or_else(|| mark.typed.clone().into()) }
                if let Some(run) = run {
                    <a href={format!("{}#s={run}", window::base_url())} target="_blank" rel="noopener">{ t!("Open the run in a new tab") }</a>
                }
            </td>
        </tr>
    }
}

#[derive(Properties)]
struct AnswerProps {
    step: Rc<Step>,
    progress: Rc<Progress>,
}

impl PartialEq for AnswerProps {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.step, &other.step) && self.progress == other.progress
    }
}

/// Shows what a student typed, accused or selected. This is a component so that the step is run
/// only once.
#[component]
fn Answer(AnswerProps { step, progress }: &AnswerProps) -> Html {
    let typed = || progress.typed(&step.name).unwrap_or_default().into();
    answer::in_words(step, progress)
        .unwrap_or_else(typed)
        .into()
}

/// Renders the number and text of an option, if the task is multiple choice.
fn chosen_option(step: &Rc<Step>, index: u8, seed: Option<u64>) -> Option<Html> {
    let (Task::Choice(options), index) = (&step.task, usize::from(index)) else {
        return None;
    };
    let text = options.get(index)?.text.clone();
    Some(
        html! { <>{ format!("({}) ", index + 1) }<OptionText step={Rc::clone(step)} {index} {text} {seed} /></> },
    )
}

#[derive(Clone, Properties)]
struct OptionProps {
    step: Rc<Step>,
    index: usize,
    text: Prose,
    seed: Option<u64>,
}

impl PartialEq for OptionProps {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.step, &other.step) && self.index == other.index && self.seed == other.seed
    }
}

/// An option as the student saw it. If it has placeholders, the step is run to fill them in.
#[component]
fn OptionText(props: &OptionProps) -> Html {
    let figures = use_state(Figures::default);
    let setter = figures.setter();
    use_effect_with(props.clone(), move |props| {
        let cancelled = Rc::new(Cell::new(false));
        let nodes = props.text.nodes();
        if nodes
            .iter()
            .any(|node| matches!(node, Node::Placeholder(_)))
        {
            let props = props.clone();
            let cancelled = Rc::clone(&cancelled);
            spawn_local(async move {
                if let Some(figures) = compute_figures(&props, &cancelled).await {
                    setter.set(figures);
                }
            });
        }
        move || cancelled.set(true)
    });
    props.text.plain(&figures).into()
}

/// Runs the step with the student's seed, in time slices, and returns the values for its
/// placeholders.
async fn compute_figures(props: &OptionProps, cancelled: &Cell<bool>) -> Option<Figures> {
    parts::fetch_for(&props.step).await.then_some(())?;
    let mut evaluation = Evaluation::of_learner(&props.step, props.seed).ok()?;
    while !cancelled.get() {
        let slice = window::deadline(SLICE_MS);
        evaluation.go_on(&mut || !slice.passed());
        if let Some(result) = evaluation.result() {
            return Some(result.as_ref().ok()?.figures.clone());
        }
        tasks::pause().await;
    }
    None
}

/// Describes a step's result in a few words.
fn result(mark: &Mark, task: Option<&Task>) -> &'static str {
    let is_goal = matches!(task, Some(Task::Goal(_)));
    let is_question = task.is_some() && !is_goal;
    match (mark.finding, mark.right) {
        (Finding::Reproduced(_), _) if is_question => t!("Right answer"),
        (Finding::NotReproduced, _) if is_question => t!("Wrong answer"),
        (Finding::Unknown, _) => t!("Unknown step"),
        (Finding::Reproduced(_), _) => t!("Goal reached in the replay"),
        (Finding::NotReproduced, _) => t!("The replay misses the goal"),
        (Finding::OtherSeed, _) => t!("Made with somebody else's seed"),
        (Finding::OtherVersion, _) => t!("Made by another version, and not reproduced"),
        (_, None) if is_goal => t!("Claimed without a run"),
        (_, None) => t!("Not graded"),
        (_, Some(_)) if is_goal => t!("Goal not reached"),
        (_, Some(true)) => t!("Right answer"),
        (_, Some(false)) => t!("Wrong answer"),
    }
}

fn stars(stars: u8) -> Html {
    let signs: String = (0..3)
        .map(|at| if at < stars { '★' } else { '☆' })
        .collect();
    html! { <span role="img" aria-label={t!("{stars} of 3 stars", stars)}>{ " " }{ signs }</span> }
}
