//! The phases of an operation in order: legend of the message kinds and progress in one.

use super::Room;
use super::widgets::defined;
use crate::browser::icons::{icon, kind_sign};
use crate::run::knowledge::kinds_seen;
use crate::run::present::Present;
use quorumscope_core::protocol::Kind;
use quorumscope_core::t;
use yew::prelude::*;

/// A longer name takes two cells where the list is a grid.
const SHORT_NAME: usize = 14;

/// Of more kinds than this, only those that are under way have room for their names.
const NAMED: usize = 10;
/// A system with more kinds than this has one line for them on a narrow page: those under way come first.
const CROWD: usize = 16;

/// The strip above the stage.
pub fn phases(room: &Room) -> Html {
    strip(room, &room.view.present, None)
}

/// The strip below the run beside, where that is of another system.
pub fn beside(room: &Room) -> Option<Html> {
    let other = room.view.beside.as_ref()?;
    (other.present.spec != room.view.present.spec)
        .then(|| strip(room, &other.present, Some(&other.title)))
}

/// The strip of one run; that of the run beside has its title.
fn strip(room: &Room, present: &Present, title: Option<&str>) -> Html {
    // Seen through one node, nobody counts what is under way.
    let through = room.view.ui.through.filter(|_| title.is_none());
    let known = through.is_none();
    let reader = &room.view.reader;
    let seen = through.map(|node| reader.chronicle(|run| kinds_seen(run, present, node)));
    let sent = |index: usize| present.stats.sent.get(index).copied().unwrap_or(0);
    let shown = |index: usize, kind: &Kind| match seen {
        Some(seen) => (seen >> index) & 1 == 1,
        None => sent(index) > 0 || present.spec.path.contains(&kind.name),
    };
    let kinds = present.kinds.iter().enumerate();
    let count = kinds.filter(|(index, kind)| shown(*index, kind)).count();
    let item = |(index, kind): (usize, &Kind)| {
        let count = if known { present.under_way[index] } else { 0 };
        let sent = sent(index);
        let (name, story) = (kind.title, kind.story);
        if !shown(index, kind) {
            return html! { <li key={kind.name} hidden=true></li> };
        }
        let says = match known {
            true => t!(
                "{name}: {story}. In flight: {count}; sent so far: {sent}.",
                name,
                story,
                count,
                sent
            ),
            false => t!("{name}: {story}.", name, story),
        };
        let what = html! {
            <>
                { kind_sign(index as u8, kind.letter) }
                <span class="name">{ t(name) }</span>
                <span class="count">{ if count > 0 { count.to_string() } else { String::new() } }</span>
            </>
        };
        let long = (t(name).chars().count() > SHORT_NAME).then_some("long");
        let id = format!("{}{}", kind.name, title.map_or("", |_| " beside"));
        html! {
            <li key={kind.name} class={classes!("phase", (count > 0).then_some("lit"), long)}>{ defined(&id, what, says) }</li>
        }
    };
    let label = t!("Message types, in protocol order");
    let label = title.map_or(label.into(), |title| format!("{title}: {label}"));
    let many = (count > NAMED).then_some("many");
    let crowd = (present.kinds.len() > CROWD).then_some("crowd");
    html! {
        <div class={classes!("phases", many, crowd, title.map(|_| "other"))} tabindex="0" role="region" aria-label={label}>
            { title.map(|title| html! { <b>{ title }</b> }) }
            <ul style="display: contents">{ for present.kinds.iter().enumerate().map(item) }</ul>
            <span class="visually-hidden">{ icon("step") }</span>
        </div>
    }
}
