//! Inspects an event and its causes.

use super::{chain, json, target_button};
use crate::widgets::PageContext;
use quorumscope_core::engine::trace::EventId;
use quorumscope_core::export::trace_json;
use quorumscope_core::t;
use quorumscope_model::action::Navigation;
use quorumscope_model::run::exercise::reveals_fault;
use quorumscope_model::ui::{Level, Target};
use yew::prelude::*;

pub(super) fn moment(context: &PageContext, event: EventId) -> Html {
    let view = &context.view;
    let found = view.reader.event_log(|event_log| {
        let event = event_log.event(event)?;
        if view.ui.mode.hides_faults && reveals_fault(event) {
            return None;
        }
        // A program's run may have met more message kinds since the view was built.
        let spec = view.reader.with_world(|world| world.scenario().spec);
        let raw = format!("{:#}", trace_json::event(event, spec));
        let line = view
            .narrator()
            .with_log(event_log)
            .narrate(event, Level::Paper);
        Some((raw, event.node, line))
    });
    let Some((raw, node, line)) = found else {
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
