//! Draws the voters as a row of boxes, with a line at the point where a quorum is complete.
//!
//! The voters that answer come first, so the picture shows at a glance whether they reach the line.

use quorumscope_engine::{t, text};
use quorumscope_explain::outcome::OutcomeKind;
use quorumscope_explain::outcome::figure::{Presence, VoterRoll};
use quorumscope_model::view::View;
use quorumscope_session::present::{Actor, Present};
use yew::prelude::*;

/// The most voters whose names are shown, and the most that get a box each.
const MAX_NAMED: usize = 8;
const MAX_BOXES: usize = 48;

/// The states of a voter in the order of the row, each with its CSS class and its label in the key.
const PRESENCES: [(Presence, &str, &str); 4] = [
    (Presence::Correct, "correct", text!("correct, answering")),
    (Presence::Traitor, "traitor", text!("Byzantine")),
    (Presence::Unreachable, "unreachable", text!("unreachable")),
    (Presence::Down, "down", text!("crashed")),
];

pub(super) fn roll(view: &View, roll: &VoterRoll, kind: OutcomeKind) -> Html {
    let n = roll.members.len();
    let present = || {
        PRESENCES
            .into_iter()
            .filter(|entry| roll.count(entry.0) > 0)
    };
    let boxes = |(presence, class, _): (Presence, &'static str, _)| {
        if n > MAX_BOXES {
            return html! { <span style={format!("flex-grow:{}", roll.count(presence))}><i {class}></i></span> };
        }
        let members = roll.members.iter().filter(|member| member.1 == presence);
        let name = |node| (n <= MAX_NAMED).then(|| view.present.names().short(node));
        let boxes = members.map(|member| html! { <span><i {class}>{ name(member.0) }</i></span> });
        boxes.collect()
    };
    let key = |(presence, class, title): (Presence, &'static str, &'static str)| {
        html! { <li><i {class}></i>{ format!("{}: {}", t(title), roll.count(presence)) }</li> }
    };
    // After a restart or a repair, the row no longer matches the stage, so a caption says which
    // moment it shows.
    let is_past = kind == OutcomeKind::Recovered
        || roll.members.iter().any(|(node, presence)| {
            let actor = view.present.actors.get(node.index());
            actor.is_some_and(|actor| contradicts_stage(*presence, actor, &view.present))
        });
    let caption = match kind {
        OutcomeKind::Recovered => t!("During the outage"),
        _ => t!("At the worst moment"),
    };
    let at = format!("--needed:{};--all:{n}", roll.needed.min(n));
    html! {
        <figure class="roll" style={at}>
            if is_past { <figcaption>{ caption }</figcaption> }
            <div class="boxes" aria-hidden="true">{ for present().map(boxes) }</div>
            <p class="line">{ t!("quorum: {needed} of {all}", needed = roll.needed, all = n) }</p>
            <ul>{ for present().map(key) }</ul>
        </figure>
    }
}

/// Returns whether the stage shows a voter in another state than the row does.
fn contradicts_stage(presence: Presence, actor: &Actor, present: &Present) -> bool {
    let status = &actor.status;
    let may_be_unreachable = status.silent
        || actor.is_paused
        || present.is_partitioned()
        || !present.impairments.is_empty();
    match presence {
        Presence::Correct | Presence::Traitor => !status.up,
        Presence::Down => status.up,
        Presence::Unreachable => !status.up || !may_be_unreachable,
    }
}
