//! The inspector, a side panel with the details of the selected node, message, log cell, link or
//! event.
//!
//! Each kind of selection has a submodule. Their buttons select related items, so the user can move
//! from a message to its sender or its causes, and return with the back button.

mod cell;
mod chain;
mod json;
mod link;
mod message;
mod moment;
mod node;

use crate::browser::icons::icon;
use crate::features::{Feature, Slot};
use crate::widgets::PageContext;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_model::action::UiAction;
use quorumscope_model::action::commands::Command;
use quorumscope_model::state::Controller;
use quorumscope_model::state::features::inspector::Inspector;
use quorumscope_model::ui::Panel;
use quorumscope_session::target::Target;
use yew::prelude::*;

pub(super) struct Entry;

impl Feature for Entry {
    fn controller(&self) -> Option<&'static dyn Controller> {
        Some(&Inspector)
    }

    fn view(&self, slot: Slot, context: &PageContext) -> Option<Html> {
        (slot == Slot::Panel(Panel::Inspect)).then(|| inspector(context))
    }
}

/// Renders the back button and the details of the selection.
fn inspector(context: &PageContext) -> Html {
    let view = &context.view;
    let ui = &context.view.ui;
    let back = match ui.selection.history.last() {
        Some(target) => Some((
            t!("Back to {target}", target = view.target_label(*target)),
            context.on(UiAction::Back),
        )),
        None if ui.side.returns_to_overview => {
            let mut close = Command::panel(view, Panel::Overview);
            close.actions.push(UiAction::Select(None).into());
            Some((
                t!("Back to the overview").into(),
                context.on_all(close.actions),
            ))
        }
        None => None,
    };
    let (title, onclick) = back.unzip();
    html! {
        <>
            <button key="back" type="button" class="button bare back" hidden={title.is_none()} {onclick}>{ icon("left") }{ title.unwrap_or_default() }</button>
            <div key="selected">{ selected(context) }</div>
        </>
    }
}

fn selected(context: &PageContext) -> Html {
    let view = &context.view;
    let exists = |node: NodeId| node.index() < view.present.actors.len();
    match view.ui.selection.current {
        Some(Target::Node(node_id)) if exists(node_id) => node::node(context, node_id),
        Some(Target::Cell(node_id, sequence)) if exists(node_id) => {
            if view.ui.visibility().shows_node(node_id) {
                cell::cell(context, node_id, sequence)
            } else {
                node::node(context, node_id)
            }
        }
        Some(Target::Link(from, to)) if exists(from) && exists(to) => link::link(context, from, to),
        Some(Target::Message(..)) => match &view.details {
            Some(details) => message::message(context, details),
            None => {
                html! { <p class="lead">{ t!("No such message has been sent in this run yet.") }</p> }
            }
        },
        Some(Target::Event(event)) => html! {
            <>
                <div key="moment">{ moment::moment(context, event) }</div>
                <div key="message">{ message_link(context) }</div>
            </>
        },
        _ => node::target_list(context),
    }
}

/// Renders a button that selects the message of the selected event, if it has one.
fn message_link(context: &PageContext) -> Html {
    let Some(details) = &context.view.details else {
        return html! {};
    };
    let transit = details.transit;
    html! {
        <>
            <h3 key="title">{ t!("The message") }</h3>
            <div key="menu" class="menu">{ target_button(context, Target::Message(transit.message, transit.to)) }</div>
        </>
    }
}

/// Renders a button that selects `target`.
fn target_button(context: &PageContext, target: Target) -> Html {
    html! {
        <button key={format!("{target:?}")} type="button" class="button" onclick={context.on(UiAction::Select(Some(target)))}>{ context.view.target_label(target) }</button>
    }
}
