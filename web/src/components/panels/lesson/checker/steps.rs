//! One student's steps in the checker: each result, what was typed, and a link to each run.

use super::report::Report;
use crate::browser::window;
use quorumscope_core::course::code::Finding;
use quorumscope_core::course::gradebook::{Mark, Student, place};
use quorumscope_core::course::lesson::{Figures, Task};
use quorumscope_core::export::link;
use quorumscope_core::t;
use yew::prelude::*;

pub(super) fn steps(report: &Report, student: &Student) -> Html {
    let mut marks: Vec<&Mark> = student.marks.iter().collect();
    marks.sort_by_cached_key(|mark| report.step(&mark.step).map_or(usize::MAX, |(at, _)| at));
    let typed_name = Some(student.who().trim()).filter(|who| *who != student.name());
    html! {
        <div class="checker-steps">
            <p class="hint">
                { t!("From {from}.", from = place(&student.submission)) }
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

fn row(report: &Report, student: &Student, mark: &Mark) -> Html {
    let step = report.step(&mark.step).map(|(_, step)| step);
    let title = step.map_or(&mark.step, |step| &step.title);
    let class = mark.right.map(|it| if it { "right" } else { "missed" });
    let record = student.progress().and_then(|it| it.steps.get(&mark.step));
    let chosen = step.and_then(|step| option_text(&step.task, record?.first?));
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
                { chosen.unwrap_or_else(|| mark.typed.clone()) }
                if let Some(run) = run {
                    <a href={format!("{}#s={run}", window::base_url())} target="_blank" rel="noopener">{ t!("Open the run in a new tab") }</a>
                }
            </td>
        </tr>
    }
}

/// The number and text of an option, if the task is multiple choice.
fn option_text(task: &Task, index: u8) -> Option<String> {
    let (Task::Choice(options), index) = (task, usize::from(index)) else {
        return None;
    };
    let text = options.get(index)?.text.plain(&Figures::default());
    Some(format!("({}) {text}", index + 1))
}

/// A step's result in a few words.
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
