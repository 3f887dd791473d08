//! Compares theory with practice: for each property, whether theory guarantees it for this cluster,
//! and whether it has held in this run.

use super::overlap::overlap;
use crate::browser::icons::icon;
use crate::widgets::{PageContext, with_tooltip};
use quorumscope_engine::analysis::verdict::{Status, Verdict, verdicts};
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::property::{Guarantee, PropertyStatus};
use quorumscope_engine::t;
use quorumscope_model::action::UiAction;
use quorumscope_model::edit::setup::Field;
use quorumscope_model::ui::Dialog;
use quorumscope_model::view::View;
use quorumscope_session::visibility::Fact;
use yew::prelude::*;

/// Renders the table of properties, together with the quorum formula and any warning about the
/// fault assumptions.
pub(super) fn theory(context: &PageContext) -> Html {
    let view = &context.view;
    let assumptions = view.world_for(Fact::Faults, FaultAssumptions::of);
    let verdicts = view.world_for(Fact::Faults, verdicts).unwrap_or_default();
    let formula = view.scenario.quorums().map(|votes| {
        t!(
            "n = {n} tolerates f = {f} · quorum {quorum}",
            n = votes.n,
            f = votes.f,
            quorum = votes.quorum
        )
    });
    let byzantine_now = view
        .ui
        .allows(Fact::GlobalState)
        .then(|| view.present.byzantine_count());
    let features_traitors = Field::first(view.scenario.spec).contains(&Field::Byzantine);
    let search = Dialog::Counterexample { searches: true };
    html! {
        <section class="theory" aria-label={t!("What theory guarantees, and what this run has shown")}>
            { for formula.map(|formula| html! { <p class="formula">{ formula }</p> }) }
            { for byzantine_now.filter(|byzantine_now| features_traitors || *byzantine_now > 0).map(|byzantine_now| html! { <p class="now">{ t!("Byzantine nodes now: {now}", now = byzantine_now) }</p> }) }
            { overlap(context) }
            if view.ui.may_open(search) {
                <button type="button" class="button to-finder" aria-haspopup="dialog" onclick={context.on(UiAction::ShowDialog(Some(search)))}>{ icon("search") }{ t!("Find a counterexample") }</button>
            }
            <table class="verdicts properties">
                <thead><tr><th scope="col"><span class="visually-hidden">{ t!("Property") }</span></th><th scope="col">{ t!("Theory") }</th><th scope="col">{ t!("This run") }</th></tr></thead>
                <tbody>
                    { for view.present.properties.iter().zip(verdicts).map(|(state, verdict)| row(view, state, verdict)) }
                </tbody>
            </table>
            if let Some(assumptions) = assumptions { { warning(&assumptions) } }
        </section>
    }
}

/// Renders a property's row, with its theoretical guarantee and its status in this run.
fn row(view: &View, state: &PropertyStatus, Verdict { status, given }: Verdict) -> Html {
    let property = state.promise;
    let given = match given {
        Guarantee::Promised if view.scenario.spec.is_programmable() => {
            verdict(None, t!("required"), "")
        }
        Guarantee::Promised => verdict(Some(true), t!("guaranteed"), ""),
        Guarantee::NotNow(why) => with_reason(
            property.name,
            why,
            verdict(None, t!("assumption not met"), ""),
        ),
        Guarantee::Never(why) => with_reason(
            property.name,
            why,
            verdict(Some(false), "", t!("not guaranteed")),
        ),
    };
    let observed = match status {
        Status::Violated => verdict(Some(false), "", t!("violated")),
        Status::Holds => verdict(Some(true), t!("holds"), ""),
        Status::NotChecked(why) => with_tooltip(
            &format!("checked {}", property.name),
            verdict(None, t!("not checked"), ""),
            why,
        ),
    };
    html! {
        <tr key={property.name}>
            <th scope="row">{ with_tooltip(property.name, view.scenario.spec.property_title(property.name).into(), t(property.description).into()) }</th>
            <td>{ given }</td>
            <td>{ unless_local_view(view, observed) }</td>
        </tr>
    }
}

/// Adds the reason to a verdict, as a tooltip.
fn with_reason(property: &str, why: String, verdict: Html) -> Html {
    with_tooltip(&format!("given {property}"), verdict, why)
}

/// Hides the verdict in a node's local view.
fn unless_local_view(view: &View, shown: Html) -> Html {
    if view.ui.allows(Fact::OtherNodes) {
        shown
    } else {
        verdict(None, t!("not known"), "")
    }
}

/// Renders a verdict with its icon. The text is `no` for a bad verdict, and `yes` for a good or an
/// undecided one.
fn verdict(good: Option<bool>, yes: &str, no: &str) -> Html {
    let (class, sign, word) = match good {
        Some(true) => ("good", "check", yes),
        Some(false) => ("bad", "cross", no),
        None => ("open", "wait", yes),
    };
    html! { <span class={classes!("verdict", class)}>{ icon(sign) }{ word.to_string() }</span> }
}

/// Warns if the scenario exceeds the system's fault assumptions.
fn warning(assumptions: &FaultAssumptions) -> Html {
    let warnings = assumptions.warnings();
    let bad = !assumptions.safe();
    html! { <p class={classes!("warning", bad.then_some("bad"))} role="status" hidden={warnings.is_empty()}>{ warnings.join(" ") }</p> }
}
