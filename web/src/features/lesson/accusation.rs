//! The lesson task in which the learner accuses nodes.
//!
//! The learner reads the witnesses' logs, and selects every node that the logs prove faulty. This
//! module renders the logs, the form, and the explanation of what was wrong with an answer.

use super::LessonPage;
use super::plot::Place;
use super::question::{first_answer, submit, submit_button};
use crate::browser::icons::icon;
use crate::widgets::PageContext;
use crate::widgets::lesson::logs::Logs;
use quorumscope_course::lesson::{Accusation, Ruling};
use quorumscope_engine::audit::{MAX_SERVERS, Statement};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::t;
use quorumscope_model::action::UiAction;
use quorumscope_model::narration::answer::accused_text;
use quorumscope_model::study::{Answer, CourseAction, Phase, Study};
use quorumscope_model::ui::Panel;
use yew::prelude::*;

/// Returns the accused nodes as a bit set, after the checkbox of `node` has been toggled.
///
/// A `node` of `None` is the checkbox "cannot tell". That answer is represented by `Some(0)`, while
/// `None` means that nothing is selected.
fn toggled(accused: Option<u64>, node: Option<NodeId>) -> Option<u64> {
    match node {
        Some(node) => Some(accused.unwrap_or(0) ^ 1 << node.0).filter(|bits| *bits != 0),
        None => (accused != Some(0)).then_some(0),
    }
}

/// Returns whether the step's proofs may be shown.
fn is_revealed(study: &Study) -> bool {
    matches!(study.phase, Phase::Explained(_)) && study.step().is_some_and(|step| !step.withheld)
}

/// Renders the logs of an accusation before its proofs may be shown, if the layout puts them in
/// `place`.
pub(super) fn hearing(context: &PageContext, place: Place) -> Option<Html> {
    let ui = &context.view.ui;
    let study = ui
        .place
        .study
        .as_ref()
        .filter(|study| !is_revealed(study))?;
    let ruling = study.runs.outcome.as_ref()?.ruling.as_ref()?;
    let scenario = study.runs.given.clone()?;
    let witnesses = ruling.witnesses.clone();
    let on_pick = context.act.reform(|picked: Vec<Statement>| {
        let signers = picked.iter().map(|statement| 1 << statement.signer.0);
        UiAction::Accuse(signers.reduce(|mask, bit| mask | bit)).into()
    });
    (place == Place::of(ui) && ui.shown_panel() == Some(Panel::Lesson))
        .then(|| html! { <Logs key={study.link.to_string()} {scenario} {witnesses} is_revealed=false {on_pick} /> })
}

/// Renders the logs with their proofs once those may be shown, if the layout puts them in `place`.
pub(super) fn proofs(context: &PageContext, place: Place) -> Option<Html> {
    let ui = &context.view.ui;
    let study = ui
        .place
        .study
        .as_ref()
        .filter(|study| is_revealed(study) && place == Place::of(ui))?;
    let ruling = study.runs.outcome.as_ref()?.ruling.as_ref()?;
    let scenario = study.runs.given.clone()?;
    let witnesses = ruling.witnesses.clone();
    // Beside the stage the section scrolls, so it must be focusable.
    let tabindex = (place == Place::MainArea).then_some("0");
    Some(html! {
        <section class="lesson-proofs" aria-label={t!("Evidence")} {tabindex}><Logs {scenario} {witnesses} is_revealed=true /></section>
    })
}

/// The form in which the learner selects the accused nodes.
#[component]
pub(super) fn AccusationForm(context: &PageContext) -> Html {
    let selected_bits = context.view.ui.selection.accused;
    let Some(page) = LessonPage::of(context) else {
        return Html::default();
    };
    let study = page.study;
    let runs = &page.study.runs;
    let ruling = runs
        .outcome
        .as_ref()
        .and_then(|outcome| outcome.ruling.as_ref());
    let (Some(step), Some(given), Some(ruling)) = (study.step(), &runs.given, ruling) else {
        return html! { <p class="hint" hidden={runs.problem.is_some()}>{ t!("Simulating…") }</p> };
    };
    // While the question is open, the form shows the selection. Afterwards it shows the submitted
    // answer.
    let accused = match study.phase {
        Phase::Open => selected_bits.map(|bits| {
            Vec::from_iter(
                (0..MAX_SERVERS)
                    .filter(|node| bits >> node & 1 == 1)
                    .map(NodeId),
            )
        }),
        _ => Accusation::read(&runs.typed),
    };
    let is_revealed = is_revealed(study);
    // A `node` of `None` is the option "cannot tell", which stands for the empty list.
    let option = |node: Option<NodeId>| {
        let has = |all: &[NodeId]| node.map_or(all.is_empty(), |node| all.contains(&node));
        let checked = accused.as_deref().is_some_and(has);
        let is_correct = is_revealed && has(&ruling.culprits);
        let onchange = context.on::<Event>(UiAction::Accuse(toggled(selected_bits, node)));
        html! {
            <label class={classes!("answer", checked.then_some("chosen"), is_correct.then_some("right"))}>
                <input type="checkbox" {checked} disabled={study.phase != Phase::Open} {onchange} />
                <span>{ node.map_or_else(|| accused_text(&[], &given.membership), |node| given.membership.short(node)) }</span>
                if is_correct {
                    { icon("check") }<i class="visually-hidden">{ t!("This is the correct answer.") }</i>
                } else if is_revealed && checked {
                    { icon("cross") }
                }
            </label>
        }
    };
    let servers = (0..given.servers()).map(|node| Some(NodeId(node)));
    let first_given = study.progress.typed(&step.name).and_then(Accusation::read);
    let first_given = first_given.map(|nodes| accused_text(&nodes, &given.membership).into());
    let action = accused.as_ref().map_or(CourseAction::Reveal, |nodes| {
        CourseAction::Accuse(Accusation::written(nodes).into())
    });
    html! {
        <form class="question accusation" onsubmit={submit(context, move || action.clone())}>
            <fieldset>
                <legend>{ t!("Select every node that the logs prove faulty.") }</legend>
                <div class="suspects">{ for servers.map(option) }</div>
                { option(None) }
            </fieldset>
            { first_answer(&page, first_given) }
            { submit_button(&page, accused.is_some()) }
        </form>
    }
}

/// Returns whether the answer is right, or `None` in its place if no accusation was made, together
/// with the sentences that compare the answer with the logs.
pub(super) fn judgement(page: &LessonPage<'_>, answer: Answer) -> Option<(Option<bool>, Html)> {
    let runs = &page.study.runs;
    let ruling = runs.outcome.as_ref()?.ruling.as_ref()?;
    let membership = &runs.given.as_ref()?.membership;
    let accused = Accusation::read(&runs.typed).unwrap_or_default();
    let finding = match ruling.culprits.as_slice() {
        [] => t!("These logs prove nobody faulty.").into(),
        culprits => t!(
            "These logs hold a proof against {node}.",
            node = accused_text(culprits, membership)
        ),
    };
    let unproved = accused
        .iter()
        .filter(|node| !ruling.culprits.contains(node));
    let unproved =
        unproved.map(|node| html! { <>{ " " }{ why_unproved(*node, ruling, membership) }</> });
    let is_correct = (answer == Answer::Accusation).then(|| ruling.accepts(&runs.typed));
    Some((is_correct, html! { <p>{ finding }{ for unproved }</p> }))
}

fn why_unproved(accused: NodeId, ruling: &Ruling, membership: &Membership) -> String {
    let node = membership.short(accused);
    if ruling.byzantine.contains(&accused) {
        t!(
            "{node} is Byzantine, but without a proof that was a lucky guess.",
            node
        )
    } else {
        t!("You accused {node}, which is not Byzantine.", node)
    }
}
