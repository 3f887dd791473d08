//! The stage: the canvas, and a button over each node.

pub mod scar;

use super::Room;
use crate::page::actions::{Action, Look, Pointer};
use crate::page::view::View;
use crate::run::present::Actor;
use crate::text::hundredths;
use crate::ui::Target;
use crate::words::stage::describe;
use quorumscope_core::conditions::{Ill, Impairment};
use quorumscope_core::t;
use yew::prelude::*;

/// More nodes than this are reached through the list in the inspector.
const MOST_BUTTONS: usize = 128;

/// The stage.
pub fn ring(room: &Room, canvas: &NodeRef, menu: Html) -> Html {
    let view = &room.view;
    let cutting = view.ui.cutting;
    html! {
        <section class={classes!("stage", cutting.then_some("cutting"), view.ui.menu.map(|_| "asks"))} aria-label={t!("Stage")}>
            <canvas ref={canvas.clone()} data-picture="ring" role="img" aria-label={describe(&view.present, view.ui.through)}></canvas>
            { buttons(room) }
            <p class="corner tl">{ corner(view) }</p>
            { menu }
        </section>
    }
}

fn corner(view: &View) -> String {
    let sizes = sizes(view);
    if view.ui.through.is_some() {
        return sizes;
    }
    let count: usize = view.present.under_way.iter().sum();
    let dense = match (view.present.is_dense(), view.present.each) {
        (false, _) => None,
        (_, 1) => Some(t!("one dot per message").into()),
        (_, each) => Some(t!("one dot per {each} messages", each)),
    };
    let traitors = match view.present.traitors() {
        0 => None,
        now => Some(t!("Byzantine nodes: {now}", now)),
    };
    let flights = Some(t!("{count} in flight", count));
    let parts = [
        Some(sizes),
        traitors,
        rounds(view),
        flights,
        dense,
        furthest_behind(view),
    ];
    let all = everywhere(view).map(str::to_owned);
    let parts: Vec<String> = parts.into_iter().flatten().chain(all).collect();
    parts.join(" · ")
}

/// Who lags most, where nodes are too many to be looked through.
fn furthest_behind(view: &View) -> Option<String> {
    const MANY: usize = 20;
    let present = &view.present;
    if present.servers() <= MANY {
        return None;
    }
    let begun = present.actors.iter().any(|actor| actor.sketch.done > 0);
    let furthest = present.stragglers().into_iter().max_by_key(|(_, lag)| *lag);
    match furthest {
        Some((node, lag)) => {
            let node = view.short(node);
            Some(t!("furthest behind: {node}, by {lag}", node, lag))
        }
        None if begun && present.lags().iter().all(|lag| *lag == 0) => {
            Some(t!("no node is behind").into())
        }
        None => None,
    }
}

/// What decides: votes, or how many there are of each part.
fn sizes(view: &View) -> String {
    if let Some(votes) = view.scenario.quorums() {
        return t!(
            "n = {n} · tolerates f = {f} · quorum {quorum}",
            n = votes.n,
            f = votes.f,
            quorum = votes.quorum
        );
    }
    let parts = view.present.cast.parts();
    let parts = parts.filter(|(role, nodes)| role.serves && !nodes.is_empty());
    let parts: Vec<String> = parts
        .map(|(role, nodes)| role.counted(nodes.len() as u16))
        .collect();
    parts.join(" · ")
}

/// The round that all who serve are in, or from which to which they are.
fn rounds(view: &View) -> Option<String> {
    let round = view.present.spec.words.round?;
    let servers = &view.present.actors[..view.present.servers()];
    let rounds = || servers.iter().map(|actor| actor.sketch.round);
    let (least, most) = (rounds().min().unwrap_or(0), rounds().max().unwrap_or(0));
    Some(match least == most {
        true => format!("{} {most}", t(round)),
        false => t!("{round}s {least} to {most}", round, least, most),
    })
}

/// What lies over all links at once, in words.
fn everywhere(view: &View) -> impl Iterator<Item = &'static str> {
    let all = |rule: &&Impairment| rule.from.is_none() && rule.to.is_none();
    let rules = view.present.impairments.iter().filter(all);
    rules.map(|rule| match rule.ill {
        Ill::Cut => t!("all links down"),
        Ill::Lossy => t!("all links lossy"),
        Ill::Garbled => t!("all links corrupt messages"),
        Ill::Slow => t!("all links slow"),
        Ill::Doubled => t!("all links duplicate messages"),
    })
}

fn buttons(room: &Room) -> Html {
    let view = &room.view;
    let present = &view.present;
    if present.actors.len() > MOST_BUTTONS {
        return html! { <div hidden=true></div> };
    }
    let (places, scale, lags) = (view.places(), view.ui.scale, present.lags());
    let button = |actor: &Actor| {
        let place = places.nodes[actor.id.index()];
        let size = ((place.radius * 2.0 + 4.0) * scale).max(24.0);
        let [left, top, size] = [place.at.x * scale, place.at.y * scale, size].map(hundredths);
        let style = format!("left:{left}px;top:{top}px;width:{size}px;height:{size}px");
        let lag = lags.get(actor.id.index()).copied().unwrap_or(0);
        let target = Target::Node(actor.id);
        let act = room.act.clone();
        let node = actor.id;
        // A pointer is heard by the stage, which knows a tap from a pull; keys are heard here.
        let onclick = Callback::from(move |event: MouseEvent| {
            if event.detail() == 0 {
                act.emit(Action::Pointer(Pointer::Press(node)));
            }
        });
        let point = |at| room.on::<FocusEvent>(Look::Point(at));
        html! {
            <button key={actor.id.0.to_string()} type="button" class={classes!("actor", actor.client.then_some("client"))} {style}
                data-node={node.to_string()} aria-label={node_says(view, actor, lag)} aria-pressed={(view.ui.selected == Some(target)).to_string()}
                {onclick} onfocus={point(Some(target))} onblur={point(None)}></button>
        }
    };
    html! { <div class="actors" role="group" aria-label={t!("Nodes")}>{ for present.actors.iter().map(button) }</div> }
}

/// A node in words, for those who do not see the stage.
fn node_says(view: &View, actor: &Actor, lag: u64) -> String {
    let (sketch, node) = (actor.sketch, view.name(actor.id));
    if actor.client {
        return t!(
            "{node}: {done} of {asked} requests answered",
            node,
            done = sketch.done,
            asked = actor.asked
        );
    }
    if view.ui.through.is_some_and(|through| through != actor.id) {
        return t!("{node}, as far as the others know", node);
    }
    let words = view.present.spec.words;
    let mut says = vec![node];
    let leader = words.leads.filter(|_| sketch.leads);
    says.extend(leader.map(|leader| t(leader).to_owned()));
    says.extend(states(view, actor, lag));
    let round = words.round.map(t);
    says.extend(round.map(|round| format!("{round} {}", sketch.round)));
    says.push(t(sketch.phase).into());
    says.push(format!("{} {}", sketch.done, t(words.done)));
    says.extend(view.present.votes_say(&sketch));
    says.join(", ")
}

/// What sets a node apart from others, a few words each.
fn states(view: &View, actor: &Actor, lag: u64) -> Vec<String> {
    let (condition, all_seen) = (actor.condition, view.ui.through.is_none());
    let doubts = present_doubts(view, actor);
    let lag = if all_seen { lag } else { 0 };
    let by = (lag > 0).then(|| t!("{lag} behind", lag));
    let suspected = (doubts > 0).then(|| t!("suspected by {doubts}", doubts));
    let all = [
        (!condition.up, t!("crashed")),
        (!condition.honest && all_seen, t!("Byzantine")),
        (condition.faces > 1 && all_seen, t!("equivocating")),
        (condition.slow > 0, t!("slowed")),
        (doubts > 0, suspected.as_deref().unwrap_or_default()),
        (condition.silent, t!("silent")),
        (condition.stale, t!("restarted with stale state")),
        (actor.sketch.behind && lag == 0, t!("behind")),
        (lag > 0, by.as_deref().unwrap_or_default()),
    ];
    let said = all.iter().filter(|(on, _)| *on);
    said.map(|(_, says)| (*says).to_owned()).collect()
}

/// How many others take a node for faulty.
fn present_doubts(view: &View, actor: &Actor) -> usize {
    let others = view
        .present
        .actors
        .iter()
        .filter(|other| other.condition.up);
    others
        .filter(|other| other.sketch.suspects == Some(actor.id))
        .count()
}
