//! The debriefing that follows the player's answer to a case.
//!
//! The debriefing gives the ruling on the answer. If the case has a *lookalike*, another run that
//! the logs cannot tell from the real one, both runs are shown. The truth about the traitors is
//! revealed last, when the player asks for it.

use super::Answer;
use crate::browser::icons::icon;
use crate::widgets::PageContext;
use quorumscope_engine::audit::Servers;
use quorumscope_engine::t;
use quorumscope_model::action::{Change, UiAction};
use quorumscope_model::evidence::case::{CaseRun, File};
use quorumscope_model::evidence::names;
use quorumscope_model::ui::PageRegion;
use quorumscope_systems::cases::Ruling;
use std::rc::Rc;
use yew::prelude::*;

pub(super) fn debrief(context: &PageContext, file: &File, answer: Answer) -> Html {
    html! {
        <>
            { ruling(file, answer) }
            if let Some((other, differing)) = &file.lookalike { { two_runs(context, file, other, *differing) } }
            if answer.shows_truth { { truth(context, file, answer) } }
        </>
    }
}

/// Renders whether the answer solved the case, and why.
fn ruling(file: &File, answer: Answer) -> Html {
    let named = |nodes| names(&file.run.scenario.membership, nodes);
    let reason = match answer.ruling {
        Ruling::Solved if !answer.is_solved() => t!(
            "The logs convict {nodes}, but not by the messages that you picked.",
            nodes = named(answer.unproved)
        ),
        Ruling::Solved if answer.accused.is_empty() => t!("The logs convict nobody.").into(),
        Ruling::Solved => t!("The logs convict {nodes}.", nodes = named(answer.accused)),
        Ruling::Unfounded(nodes) => t!(
            "The logs hold no proof against {nodes}.",
            nodes = named(nodes)
        ),
        Ruling::Overlooked(nodes) => t!(
            "You missed the proof against {nodes}.",
            nodes = named(nodes)
        ),
    };
    let (class, sign, title) = if answer.is_solved() {
        ("solved", "check", t!("Solved."))
    } else {
        ("unsolved", "cross", t!("Not solved."))
    };
    html! { <p id="case-ruling" class={classes!("ruling", class)} tabindex="-1">{ icon(sign) }<span><strong>{ title }</strong>{ " " }{ reason }</span></p> }
}

/// Renders the real run and its lookalike, in an order that does not reveal which is real.
/// `differing` holds the witnesses whose logs differ between the two.
fn two_runs(context: &PageContext, file: &File, other: &CaseRun, differing: Servers) -> Html {
    let mut runs = [&file.run, other];
    // The runs are ordered by their traitors, whichever is the real one.
    if runs[0].traitors.iter().gt(runs[1].traitors.iter()) {
        runs.reverse();
    }
    let comparison = if differing.is_empty() {
        t!("Each of these two runs leaves exactly the same logs.").into()
    } else {
        t!(
            "{nodes} could have added the telling lines to its own log, so nobody else can tell these two runs apart.",
            nodes = names(&other.scenario.membership, differing)
        )
    };
    // A run that differs from the logs is possible only if its witnesses have forged theirs.
    let forgers = |run: &CaseRun| {
        (std::ptr::eq(run, other) && !differing.is_empty())
            .then(|| names(&run.scenario.membership, differing))
    };
    let card = |run: &CaseRun| {
        let title =
            forgers(run).map_or_else(|| culprits(run), |nodes| t!("{nodes} is lying.", nodes));
        let story = match forgers(run) {
            Some(_) => story(
                context,
                run,
                t!("The run has no fault, and the log was forged afterwards."),
            ),
            None => story(context, run, t!("Nothing fails.")),
        };
        html! { <div class="possible-run"><strong>{ title }</strong>{ story }</div> }
    };
    html! { <div class="lookalike"><p>{ comparison }</p><div class="possible-runs">{ for runs.map(card) }</div></div> }
}

/// Reveals the traitors, and points out if the player accused them without a proof.
fn truth(context: &PageContext, file: &File, answer: Answer) -> Html {
    let is_lucky = matches!(answer.ruling, Ruling::Unfounded(nodes) if nodes.without(file.run.traitors).is_empty());
    html! {
        <div id="case-truth" class="truth" tabindex="-1">
            <h4>{ t!("The truth") }</h4>
            <strong>{ culprits(&file.run) }</strong>
            if is_lucky { <p>{ t!("You guessed right, but a guess is no proof.") }</p> }
            if file.lookalike.is_none() { { story(context, &file.run, t!("Nothing fails.")) } }
        </div>
    }
}

fn culprits(run: &CaseRun) -> String {
    let nodes = names(&run.scenario.membership, run.traitors);
    match run.traitors.len() {
        0 => t!("There is no traitor.").into(),
        1 => t!("The traitor is {nodes}.", nodes),
        _ => t!("The traitors are {nodes}.", nodes),
    }
}

/// Renders a run's faults, or the text `without_faults` if it has none, and a button that plays the
/// run on the stage.
fn story(context: &PageContext, run: &CaseRun, without_faults: &str) -> Html {
    let watch = context.on_all(vec![
        UiAction::ShowDialog(None).into(),
        Change::Watch(Rc::clone(&run.scenario)).into(),
        UiAction::ScrollTo(PageRegion::Stage).into(),
    ]);
    html! {
        <>
            <p>if run.scenario.script.is_empty() { { without_faults } } else { { run.story().join(" ") } }</p>
            <button type="button" class="button" onclick={watch}>{ icon("play") }{ t!("Watch this run") }</button>
        </>
    }
}
