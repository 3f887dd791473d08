//! Inspects an event and its causes.

use super::{chain, json, node, target_button};
use crate::widgets::PageContext;
use quorumscope_engine::t;
use quorumscope_engine::trace::EventId;
use quorumscope_explain::narrator::Level;
use quorumscope_export::trace_json;
use quorumscope_model::action::Navigation;
use quorumscope_session::target::Target;
use quorumscope_session::visibility::Fact;
use yew::prelude::*;

pub(super) fn moment(context: &PageContext, event: EventId) -> Html {
    let view = &context.view;
    let found = view.events(|events| {
        let event = events.get(event)?;
        let raw = format!("{:#}", trace_json::event(event, view.latest_spec()));
        Some((raw, event.node, events.narrate(event, Level::Paper)))
    });
    let Some((raw, node, line)) = found else {
        if !view.ui.allows(Fact::OtherNodes) {
            // The viewpoint node cannot tell whether it has happened.
            return node::target_list(context);
        }
        return html! { <p class="lead">{ t!("That has not happened in this run.") }</p> };
    };
    let (text, why) = line.map_or_else(Default::default, |line| {
        (line.text, line.why.unwrap_or_default())
    });
    html! {
        <>
            <h2 key="title">{ text }</h2>
            <p key="why" class="lead">{ why }</p>
            <div key="menu" class="menu">
                <button type="button" class="button" onclick={context.on(Navigation::GoTo(event))}>{ t!("Go to this moment") }</button>
                { target_button(context, Target::Node(node)) }
            </div>
            <div key="chain">{ chain::chain(context, event) }</div>
            <div key="raw">{ json::raw(raw) }</div>
        </>
    }
}
