//! The systems that there are: a small picture and a question each; one click runs one.

use super::Room;
use super::dialog::show;
use crate::page::actions::{Action, Change, Look};
use crate::study::{Learn, Spot};
use crate::ui::Dialog;
use quorumscope_core::cast::Place;
use quorumscope_core::systems::{LISTED, Listed};
use quorumscope_core::t;
use std::rc::Rc;
use yew::prelude::*;

/// The size of a picture, and how far its nodes stand from its edge.
const SIZE: (f32, f32) = (120.0, 72.0);
const EDGE: f32 = 12.0;

/// The dialog with all systems.
#[component]
pub fn Systems(room: &Room) -> Html {
    let dialog = use_node_ref();
    let open = room.view.ui.dialog == Some(Dialog::Systems);
    {
        let dialog = dialog.clone();
        use_effect_with(open, move |open| show(&dialog, *open));
    }
    html! {
        <dialog ref={dialog} class="systems" aria-labelledby="systems-title" onclose={room.on::<Event>(Look::Show(None))}>
            <h2 id="systems-title" tabindex="-1">{ t!("Choose a system") }</h2>
            <div class="cards">{ for LISTED.iter().filter(|_| open).map(|listed| card(room, listed)) }</div>
            <p class="end">
                <button type="button" class="button" onclick={take_the_course(room)}>{ t!("Take the course") }</button>{ " " }
                <button type="button" class="button" onclick={room.on(Look::Show(None))}>{ t!("Close") }</button>
            </p>
        </dialog>
    }
}

/// Opens the course in place of this.
fn take_the_course(room: &Room) -> Callback<MouseEvent> {
    let act = room.act.clone();
    Callback::from(move |_| {
        act.emit(Look::Show(None).into());
        act.emit(Change::Study(Learn::Open(Spot::Map)).into());
    })
}

fn card(room: &Room, listed: &'static Listed) -> Html {
    let current = room.view.scenario.spec.name == listed.name;
    let act = room.act.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        act.emit(Action::Look(Look::Show(None)));
        if !current {
            act.emit(Action::Change(Change::System(Rc::from(listed.name))));
        }
    });
    html! {
        <button key={listed.name} type="button" class={classes!("card", current.then_some("current"))} aria-pressed={current.to_string()} {onclick}>
            { picture(listed) }
            <b>{ t(listed.title) }</b>
            <span>{ t(listed.asks) }</span>
        </button>
    }
}

/// Its nodes as they usually are: in a ring, or in rows.
fn picture(listed: &Listed) -> Html {
    let (w, h) = SIZE;
    let dot = |(x, y, asks): (f32, f32, bool)| match asks {
        true => {
            html! { <rect x={(x - 4.0).to_string()} y={(y - 4.0).to_string()} width="8" height="8" rx="2" /> }
        }
        false => html! { <circle cx={x.to_string()} cy={y.to_string()} r="5" /> },
    };
    html! {
        <svg class="small" viewBox={format!("0 0 {w} {h}")} aria-hidden="true">{ for dots(listed).into_iter().map(dot) }</svg>
    }
}

/// Where its nodes stand, and whether each only asks.
fn dots(listed: &Listed) -> Vec<(f32, f32, bool)> {
    let (w, h) = SIZE;
    let rows = listed
        .roles
        .iter()
        .filter(|(place, count, _)| matches!(place, Place::Tier(_)) && *count > 0);
    let mut tiers: Vec<u8> = Vec::new();
    for (place, ..) in rows {
        if let Place::Tier(tier) = place
            && let Err(at) = tiers.binary_search(tier)
        {
            tiers.insert(at, *tier);
        }
    }
    let mut dots = Vec::new();
    for (place, count, asks) in listed.roles {
        let part = |index: u16| (f32::from(index) + 0.5) / f32::from(*count);
        dots.extend((0..*count).map(|index| match place {
            Place::Tier(tier) => {
                let row = tiers.binary_search(tier).unwrap_or(0) as f32 + 0.5;
                (w * part(index), h * row / tiers.len() as f32, *asks)
            }
            Place::Beside => (EDGE, h * part(index), *asks),
            Place::Centre => (w * part(index), h / 2.0, *asks),
            _ => {
                let turn = std::f32::consts::TAU * f32::from(index) / f32::from(*count);
                let (sine, cosine) = crate::geometry::sin_cos(turn);
                let reach = h / 2.0 - EDGE;
                (
                    w / 2.0 + 1.4 * reach * sine,
                    h / 2.0 - reach * cosine,
                    *asks,
                )
            }
        }));
    }
    dots
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_system_has_a_question_and_a_picture_with_its_nodes_apart() {
        for listed in LISTED {
            assert!(listed.asks.ends_with('?'), "{}", listed.name);
            let dots = dots(listed);
            assert!(dots.len() >= 3, "{}", listed.name);
            for (index, (x, y, _)) in dots.iter().enumerate() {
                assert!((0.0..=SIZE.0).contains(x) && (0.0..=SIZE.1).contains(y));
                let near = dots[..index]
                    .iter()
                    .any(|(ox, oy, _)| (x - ox).hypot(y - oy) < 9.0);
                assert!(!near, "{}: {dots:?}", listed.name);
            }
        }
    }
}
