//! The context menu's two pages about messages: the faults for a single message, and the list of
//! messages that a node has sent.

use super::pages::{FIRST, Pages, group, item};
use crate::widgets::inspect;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_engine::trace::Transit;
use quorumscope_model::action::UiAction;
use quorumscope_model::edit::by_hand::Offer;
use quorumscope_model::edit::message_faults::{lies, of_network, sent_by};
use quorumscope_model::view::View;
use quorumscope_scene::text::capital;
use quorumscope_session::target::Target;
use quorumscope_session::visibility::Fact;
use yew::prelude::*;

/// The name of the page that lists the messages that a node has sent.
pub(super) const MESSAGES: &str = "messages";

/// Returns the message that the menu is about, if any.
pub(super) fn selected(view: &View) -> Option<Transit> {
    let is_message = matches!(view.fault_target(), Some(Target::Message(..)));
    is_message.then(|| view.selection().transit)?
}

/// Returns the lies that the menu offers for a message. Finding them takes a replay of the run.
pub(super) fn offered_lies(view: &View, transit: Option<Transit>) -> Vec<Offer> {
    let transit = transit.filter(|_| view.ui.is_own_run());
    transit.map_or_else(Vec::new, |transit| lies(transit, &view.scenario))
}

impl Pages<'_> {
    /// Renders the page with the faults for a single message.
    pub(super) fn message(&self, transit: Transit) -> Html {
        let view = &self.context.view;
        let has_editors = view.ui.mode.offers_editors();
        let mut flights = view.present.flights.iter();
        let in_flight = flights.any(|flight| flight.transit == transit);
        let mut faults = of_network(
            transit,
            in_flight.then_some(view.present.now),
            &view.scenario,
        );
        // A fault for a message that has already arrived changes the past, which a lesson's run
        // does not allow.
        faults.retain(|_| in_flight || view.ui.is_own_run());
        let mut faults = Vec::from_iter(faults.iter().map(|offer| {
            let description = if has_editors { &*offer.description } else { "" };
            item(offer.title, description, self.choose(offer))
        }));
        let title = t!("Make it a lie");
        // A single lie joins the other faults, while several lies get a group of their own.
        let mut lie_items = Vec::new();
        match self.lies {
            [only] => faults.push(item(title, &capital(only.title), self.choose(only))),
            lies => lie_items
                .extend((lies.iter()).map(|lie| item(&capital(lie.title), "", self.choose(lie)))),
        }
        let details = has_editors.then(|| item(t!("Inspect"), "", inspect(self.context)));
        html! { <>{ group("", "", faults) }{ group(title, "", lie_items) }{ group("", "", Vec::from_iter(details)) }</> }
    }

    /// Renders the item that opens the list of a node's messages, if the node has sent any.
    ///
    /// The list is needed because a keyboard cannot point at a message, and a table does not draw
    /// messages.
    pub(super) fn to_messages(&self, node: NodeId) -> Option<Html> {
        let has_sent = !self.sent(node).is_empty();
        has_sent.then(|| self.opens(MESSAGES, t!("Messages")))
    }

    /// Renders the list of the messages that `node` has sent. Choosing a message opens its menu.
    pub(super) fn messages(&self, node: NodeId) -> Html {
        let items = self.sent(node).into_iter().map(|transit| {
            let choose = vec![
                UiAction::Select(Some(Target::Message(transit.message, transit.to))).into(),
                UiAction::MenuHere(None).into(),
            ];
            let label = self.context.view.message_label(&transit);
            // A repeated message has the same label, so the label cannot serve as the key.
            html! { <key={format!("{} {}", transit.message.0, transit.to)}>{ item(&label, "", self.context.on_all(choose)) }</> }
        });
        html! { <>{ self.back(FIRST) }{ group(t!("Messages"), "", items.collect()) }</> }
    }

    fn sent(&self, node: NodeId) -> Vec<Transit> {
        let view = &self.context.view;
        let sent = view.world_for(Fact::GlobalState, |world| sent_by(node, world));
        sent.filter(|_| view.ui.is_own_run()).unwrap_or_default()
    }
}
