//! What stands at the side: one panel at a time.

use super::{Room, beside, breaking, futures, inspect, log, presets, setup, tabs, welcome};
use crate::page::actions::{Action, Look};
use crate::ui::Panel;
use quorumscope_core::{t, text};
use yew::prelude::*;

const TITLES: [&str; 5] = [
    text!("Settings"),
    text!("Faults"),
    text!("Event log"),
    text!("Inspect"),
    text!("Scenarios"),
];

/// The one next thing: what this is, for newcomers; else what to watch for, and where to go from here.
pub fn next(room: &Room) -> Html {
    if room.view.ui.study.is_some() {
        return html! {
            <button type="button" class="button strong" onclick={room.on(Look::Open(Panel::Lesson))}>{ t!("Back to the lesson") }</button>
        };
    }
    if untold(room) {
        return Html::default();
    }
    match room.view.ui.tour {
        Some(_) => welcome::welcome(room, setup::yours(room)),
        None => setup::next(room),
    }
}

/// Whether it would tell too much: who sees through one node knows no more than that, and an
/// exercise keeps its secret.
pub fn untold(room: &Room) -> bool {
    room.view.ui.through.is_some() || room.view.ui.secret
}

/// The side panel; what is open of the course stands first there, unless it stands under the caption.
pub fn side(room: &Room, lesson: Option<Html>) -> Html {
    let ui = &room.view.ui;
    let all = Panel::ALL.into_iter().zip(TITLES);
    // The gallery tells how its runs end, and the course has runs of its own.
    let shown = all.filter(|((name, panel), _)| {
        !(ui.hidden.contains(name) || *panel == Panel::Presets && ui.study.is_some())
    });
    let lesson = lesson.filter(|_| !room.view.leads_on());
    let first = lesson.is_some().then_some((Panel::Lesson, text!("Lesson")));
    let shown = shown.map(|((_, panel), title)| (panel, title));
    let compares = room.view.beside.is_some() || ui.panel == Panel::Beside;
    let last = (compares && !ui.hidden.contains(&"side"))
        .then_some((Panel::Beside, text!("Side by side")));
    let all = first.into_iter().chain(shown).chain(last);
    let (panels, titles): (Vec<Panel>, Vec<&str>) = all.unzip();
    let open = panels.iter().position(|panel| *panel == ui.panel);
    let open = open.unwrap_or(0);
    let Some(panel) = panels.get(open).copied().filter(|_| !ui.sideless) else {
        return html! { <aside class="side" hidden=true></aside> };
    };
    let pane = match panel {
        Panel::Log => html! { <log::Log ..room.clone() /> },
        Panel::Break => {
            html! { <>{ breaking::breaking(room) }{ futures::futures(room) }{ breaking::failures(room) }</> }
        }
        Panel::Inspect => inspect::inspect(room),
        Panel::Presets => html! { <presets::Gallery ..room.clone() /> },
        Panel::Setup => setup::setup(room),
        Panel::Lesson => lesson.unwrap_or_default(),
        Panel::Beside => beside::panel(room),
    };
    let tabs = tabs::titles(&titles, open);
    let choose = room
        .act
        .reform(move |index: usize| Action::Look(Look::Open(panels[index % panels.len()])));
    html! {
        <aside class="side" aria-label={t!("Side panel")}>
            <tabs::Tabs label={t!("Side panel")} controls="pane" {tabs} {choose} />
            <div class="next" hidden={room.view.leads_on() || !setup::leads(room) || untold(room) || panel == Panel::Lesson}>{ next(room) }</div>
            <div class="pane" id="pane" role="tabpanel" aria-labelledby={format!("pane-tab-{open}")} key={titles[open]}>{ pane }</div>
        </aside>
    }
}
