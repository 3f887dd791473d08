//! The failure models: each with its definition, how it is detected, and a button that injects it.

use crate::widgets::{PageContext, collapsible};
use quorumscope_core::engine::fault::classes::{ALL, Failure};
use quorumscope_core::engine::model::protocol::NodeId;
use quorumscope_core::t;
use quorumscope_model::action::{Action, Change};
use quorumscope_model::edit::by_hand::Deed;
use quorumscope_model::edit::setup::parse_actions;
use yew::prelude::*;

/// The collapsible list of failure models.
pub(crate) fn failures(context: &PageContext) -> Html {
    let classes =
        html! { <dl>{ for ALL.iter().filter_map(|failure| class(context, failure)) }</dl> };
    collapsible(context, "failures", t!("Failure models"), classes)
}

/// One failure model, if it applies to this system.
fn class(context: &PageContext, failure: &'static Failure) -> Option<Html> {
    let scenario = &context.view.scenario;
    let node = NodeId(scenario.servers().saturating_sub(1));
    let entry = (failure.order)(node, &scenario.cast, scenario.spec)?;
    let actions = parse_actions(std::slice::from_ref(&entry), scenario).ok()?;
    let text = context.view.narrator().describe_action(actions.first()?);
    let label = t!("Inject: {says}", says = text);
    let onclick = context.on(Action::Change(Change::ByHand(Deed::Inject(vec![entry]))));
    Some(html! {
        <div key={failure.title}>
            <dt>{ t(failure.title) }<button type="button" class="button" aria-label={label} title={text} {onclick}>{ t!("Inject") }</button></dt>
            <dd>{ t(failure.says) }<span class="hint">{ t(failure.told_apart) }</span></dd>
        </div>
    })
}
