//! The Faults panel, from which the user can inject any fault that the system accepts.
//!
//! The panel has a button for each fault, a form for the chosen one, a list of the faults already
//! in the script, and a summary of what the last change did to the run.

mod choices;
mod form;
mod script;
mod what_if;

use crate::features::{Feature, Slot};
use crate::widgets::PageContext;
use quorumscope_engine::fault::{Fault, actions};
use quorumscope_engine::t;
use quorumscope_model::action::{Action, UiAction, commands};
use quorumscope_model::edit::faults::{grouped, is_offered};
use quorumscope_model::ui::{BottomPanel, Panel};
use quorumscope_session::visibility::Fact;
use yew::prelude::*;

pub(super) struct Entry;

impl Feature for Entry {
    fn view(&self, slot: Slot, context: &PageContext) -> Option<Html> {
        (slot == Slot::Panel(Panel::Faults)).then(|| html! { <>{ faults(context) }{ what_if::what_if(context) }{ failure_models(context) }</> })
    }
}

/// Renders the button that opens the table of failure models. The course does not offer it, since
/// it would leave the step.
fn failure_models(context: &PageContext) -> Html {
    let command = commands::failure_table(&context.view);
    html! {
        <p class="failure-models" hidden={!context.view.offers(BottomPanel::Failures)}>
            <button type="button" class="button" onclick={context.on_all(command.actions)}>{ t!("Compare the failure models") }</button>
        </p>
    }
}

/// Renders the fault buttons, the selected fault's form, and the script.
fn faults(context: &PageContext) -> Html {
    let view = &context.view;
    let selected = view.ui.tools.fault.and_then(actions::find);
    // The action that sets a Byzantine node's message is offered only while such a message awaits
    // the user's choice.
    let has_held_message = !view.present.awaited.is_empty();
    let accepted =
        actions::accepted_by(view.scenario.spec).filter(|fault| is_offered(fault, &view.scenario));
    let offered = accepted.filter(|fault| {
        has_held_message
            || !choices::sets_held_message(fault)
            || view.ui.tools.fault == Some(fault.name)
    });
    // In a lesson or on a phone, the other buttons are hidden to save space.
    let sole_fault = selected.filter(|_| view.ui.place.study.is_some() || view.ui.viewport.narrow);
    let offered = Vec::from_iter(
        offered.filter(|fault| sole_fault.is_none_or(|chosen| chosen.name == fault.name)),
    );
    let button = |fault: &'static Fault| {
        let is_open = view.ui.tools.fault == Some(fault.name);
        let action = Action::Ui(UiAction::ChooseFault((!is_open).then_some(fault.name)));
        html! {
            <button key={fault.name} type="button" class="button" data-fault={fault.name} aria-pressed={is_open.to_string()} title={t(fault.description)} onclick={context.on(action)}>{ t(fault.title) }</button>
        }
    };
    let group = |(title, faults): (&'static str, Vec<&'static Fault>)| {
        html! {
            <div key={title} class="fault-group" role="group" aria-label={t(title)}>
                <p aria-hidden="true" hidden={sole_fault.is_some()}>{ t(title) }</p>{ for faults.into_iter().map(button) }
            </div>
        }
    };
    let dragged = view
        .ui
        .tools
        .dragged
        .and_then(|(name, at)| Some((actions::find(name)?, at)));
    let form = selected.map_or_else(
        || html! { <p class="lead">{ t!("Pick a fault, then click a node, link or message, or drag the fault onto it. It is injected \
            at the current time, and the rest of the run is recomputed. Undo removes it.") }</p> },
        |fault| html! { <form::FaultForm key={fault.name} view={view.clone()} act={context.act.clone()} fault={fault.name} /> },
    );
    html! {
        <>
            <div key="menu" class="menu" role="group" aria-label={t!("Faults and actions")}><>{ for grouped(&offered).into_iter().map(group) }</>
                if sole_fault.is_some() { <button type="button" class="button bare" onclick={context.on(UiAction::ChooseFault(None))}>{ t!("Other actions") }</button> }
            </div>
            <div key="form">{ form }</div>
            { drag_preview(dragged) }
            <h2 key="title">{ t!("Faults in this run") }</h2>
            <div key="script"><script::Script ..context.clone() /></div>
            <p key="hidden" class="lead" hidden={view.ui.allows(Fact::OtherNodes)}>{ t!("Hidden until you press Reveal: no node has this information.") }</p>
            <p key="none" class="lead" hidden={!view.scenario.script.is_empty() || !view.ui.allows(Fact::OtherNodes)}>{ t!("None yet.") }</p>
        </>
    }
}

/// Renders the label that follows the pointer while a fault is dragged.
fn drag_preview(dragged: Option<(&'static Fault, quorumscope_scene::geometry::Point)>) -> Html {
    let (title, style) = dragged.map_or_else(Default::default, |(fault, at)| {
        (
            t(fault.title),
            format!("left:{:.0}px;top:{:.0}px", at.x, at.y),
        )
    });
    html! { <p key="hand" class="carried" hidden={dragged.is_none()} {style}>{ title }</p> }
}
