//! Inspects a message: its contents, causes and effects.

use super::{chain, json, target_button};
use crate::browser::image::data_url;
use crate::widgets::{PageContext, glossed};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::{About, Label, NodeId};
use quorumscope_engine::registry;
use quorumscope_engine::text::language::decimal;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::trace::{DropReason, EventId};
use quorumscope_engine::{t, text};
use quorumscope_explain::narrator::drop_reason;
use quorumscope_explain::narrator::ms;
use quorumscope_model::action::{Action, Navigation, UiAction};
use quorumscope_model::narration::narrator::cells::CellTerms;
use quorumscope_scene::node_panel::view_change_picture;
use quorumscope_session::message_details::MessageDetails;
use quorumscope_session::target::Target;
use quorumscope_session::visibility::Fact;
use yew::prelude::*;

/// Renders the details of the selected message. If the page shows one node's viewpoint and that
/// node has not seen the message, says only that.
pub(super) fn message(context: &PageContext, details: &MessageDetails) -> Html {
    let view = &context.view;
    let transit = details.transit;
    if let Some(node) = view
        .ui
        .visibility()
        .viewpoint()
        .filter(|node| !is_known_to(details, *node))
    {
        let fields = Fields::new(&view.present.membership).node("node", node);
        let fields = fields.text("message", view.message_label(&transit));
        let body = say(
            text!("{Node} has not received the message {message}."),
            &fields,
        )
        .text;
        return html! { <p class="lead">{ body }</p> };
    }
    let contents = details.contents.as_ref();
    let body = match (&details.readable, details.lost) {
        (Some(contents), _) => json::readable(view, contents),
        // While faults are hidden, saying that the message never left its sender would give the
        // sender away.
        (None, Some(_)) if !view.ui.allows(Fact::Faults) => Html::default(),
        (None, Some(DropReason::Silent | DropReason::Withheld)) => unsent(context, transit.label),
        (None, _) => {
            html! { <p class="lead">{ t!("It was sent too long ago: its contents are no longer stored.") }</p> }
        }
    };
    let raw = contents.and_then(|contents| serde_json::to_string_pretty(contents).ok());
    let kind = view.present.kinds.get(usize::from(transit.kind));
    let mut reasons = registry::system(view.scenario.spec.name).reasons().iter();
    let purpose = reasons.find(|reason| kind.is_some_and(|kind| kind.name == reason.kind));
    let purpose = purpose.map(|reason| (reason.explanation)(&view.scenario));
    let read_only = !view.ui.mode.offers_editors();
    let in_flight = details.arrival.is_none() && transit.sent <= view.present.now;
    html! {
        <>
            <h2 key="title">{ view.message_label(&transit) }</h2>
            <p key="when" class="lead">{ delivery_status(context, details) }</p>
            <div key="menu" class="menu">
                <button type="button" class="button strong" hidden={read_only} disabled={!in_flight && !view.ui.is_own_run()} onclick={context.on(UiAction::MenuHere(None))}>{ t!("Actions") }</button>
                { target_button(context, Target::Node(transit.from)) }
                { target_button(context, Target::Node(transit.to)) }
                { target_button(context, Target::Link(transit.from, transit.to)) }
                { event_button(context, text!("Go to when it was sent"), details.sent) }
                { event_button(context, text!("Go to when it was delivered"), details.arrival) }
            </div>
            <p key="purpose" hidden={purpose.is_none()}>{ purpose.clone().map(glossed) }</p>
            <div key="table">{ view_change(context, transit.kind) }</div>
            <h3 key="contents">{ t!("Contents") }</h3>
            <div key="says">{ body }</div>
            <div key="raw">{ raw.map(json::raw).unwrap_or_default() }</div>
            <h3 key="fed" hidden={details.arrival.is_none() || details.lost.is_some()}>{ t!("Effects") }</h3>
            <div key="led">{ effects(context, details) }</div>
            <div key="why">{ details.sent.map_or_else(|| html! {}, |event| chain::chain(context, event)) }</div>
        </>
    }
}

/// Draws the table of the view change that is under way, if a message of this kind belongs to a
/// view change.
fn view_change(context: &PageContext, kind: u8) -> Option<Html> {
    /// The picture's size, which fits the narrowest panel. A wider panel scales it up.
    const SIZE: (f32, f32) = (240.0, 200.0);
    let present = &context.view.present;
    let kind = present.kinds.get(usize::from(kind))?;
    if kind.about != About::View {
        return None;
    }
    let (scene, alt) = view_change_picture(present, SIZE)?;
    Some(html! { <img class="view-change" src={data_url(&scene, SIZE)?} {alt} /> })
}

/// Renders the header of a message that never left its sender.
fn unsent(context: &PageContext, label: Label) -> Html {
    let words = context.view.present.spec.words;
    let has_log = CellTerms::of(context.view.present.spec).has_log();
    let header_fields = [
        (
            words.slot.filter(|_| label.sequence > 0),
            label.sequence.to_string(),
        ),
        (words.round, label.view.to_string()),
        (
            has_log.then_some(text!("digest")),
            format!("{:016x}", label.digest),
        ),
    ];
    let facts = header_fields
        .into_iter()
        .filter_map(|(name, value)| Some((name?, value)));
    html! {
        <>
            <p class="lead">{ t!("It never left its sender. Its header:") }</p>
            <dl class="facts">{ for facts.map(|(name, value)| html! { <><dt>{ t(name) }</dt><dd>{ value }</dd></> }) }</dl>
        </>
    }
}

/// Returns whether `node` sent or received the message.
fn is_known_to(details: &MessageDetails, node: NodeId) -> bool {
    let transit = details.transit;
    transit.from == node
        || transit.to == node && details.arrival.is_some() && details.lost.is_none()
}

/// Describes whether and when the message was delivered.
fn delivery_status(context: &PageContext, details: &MessageDetails) -> String {
    let view = &context.view;
    let transit = details.transit;
    let sent = ms(transit.sent);
    let to = view.present.membership.name(transit.to);
    // The sender does not know whether its message was delivered.
    let hides_loss = !view.ui.allows(Fact::Faults) && details.lost.is_some();
    if hides_loss || view.ui.visibility().viewpoint() == Some(transit.from) {
        return t!("Sent at {sent} to {to}.", sent, to);
    }
    if let Some(reason) = details.lost {
        return t!(
            "Sent at {sent} to {to}, and lost. {reason}",
            sent,
            to,
            reason = drop_reason(reason)
        );
    }
    let delivered_at = view.events(|events| Some(events.get(details.arrival?)?.at));
    if let Some(at) = delivered_at {
        return t!(
            "Sent at {sent}, delivered to {to} at {taken}, {later} later.",
            sent,
            to,
            taken = ms(at),
            later = ms(Time(at.since(transit.sent).0))
        );
    }
    // The message is neither lost nor delivered, so it may be in flight or waiting at its
    // recipient.
    let mut flights = view.present.flights.iter();
    let flight = flights.find(|flight| {
        (flight.transit.message, flight.transit.to) == (transit.message, transit.to)
    });
    match flight.map(|flight| (flight.arrives_at, flight.waits)) {
        Some((Time::NEVER, true)) => t!(
            "Sent at {sent}; it has arrived, and waits until {to} resumes.",
            sent,
            to
        ),
        Some((Time::NEVER, false)) => t!("Sent at {sent}; it is being held back.", sent),
        Some((delivery, true)) => t!(
            "Sent at {sent}; it has arrived, and waits in the receive buffer of {to} until {taken} ms.",
            sent,
            to,
            taken = decimal(delivery.ms(), 1)
        ),
        Some((arrival, false)) => t!(
            "Sent at {sent}; it will reach {to} at {lands} ms.",
            sent,
            to,
            lands = decimal(arrival.ms(), 1)
        ),
        None => t!("Sent at {sent}.", sent),
    }
}

/// Renders a button that goes to the event in which the message was sent or delivered.
fn event_button(context: &PageContext, title: &'static str, event: Option<EventId>) -> Html {
    let action = Action::Navigation(Navigation::GoTo(event.unwrap_or_default()));
    html! { <button key={title} type="button" class="button" hidden={event.is_none()} onclick={context.on(action)}>{ t(title) }</button> }
}

/// Renders the events that the message's delivery caused.
fn effects(context: &PageContext, details: &MessageDetails) -> Html {
    match details.arrival {
        Some(_) if details.lost.is_some() => html! {},

        Some(_) if details.effects.is_empty() => html! {
            <p class="lead">{ t!("It had no immediate visible effect.") }</p>
        },
        Some(_) => chain::events(context, &details.effects),
        None => html! {},
    }
}
