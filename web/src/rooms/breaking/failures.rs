//! The classes of failure in textbook words: what happens, how others tell, and a button that causes it.

use super::super::Room;
use super::super::widgets::folded;
use crate::edit::setup::orders;
use crate::page::actions::{Action, Change};
use quorumscope_core::engine::fault::classes::{ALL, Failure};
use quorumscope_core::engine::model::protocol::NodeId;
use quorumscope_core::t;
use yew::prelude::*;

/// The list, folded until somebody asks for it.
pub fn failures(room: &Room) -> Html {
    let classes = html! { <dl>{ for ALL.iter().filter_map(|failure| class(room, failure)) }</dl> };
    folded(room, "failures", t!("Failure models"), classes)
}

/// One class, if this system can fail like that.
fn class(room: &Room, failure: &'static Failure) -> Option<Html> {
    let scenario = &room.view.scenario;
    let node = NodeId(scenario.servers().saturating_sub(1));
    let entry = (failure.order)(node, &scenario.cast, scenario.spec)?;
    let order = orders(std::slice::from_ref(&entry), scenario).ok()?;
    let says = room.view.narrator().ordered(order.first()?);
    let label = t!("Inject: {says}", says);
    let onclick = room.on(Action::Change(Change::Order(entry)));
    Some(html! {
        <div key={failure.title}>
            <dt>{ t(failure.title) }<button type="button" class="button" aria-label={label} title={says} {onclick}>{ t!("Inject") }</button></dt>
            <dd>{ t(failure.says) }<span class="hint">{ t(failure.told_apart) }</span></dd>
        </div>
    })
}
