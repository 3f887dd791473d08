//! What is said where a run goes no further for want of memory, and what can be done then.

use super::Room;
use crate::page::actions::{Look, Travel};
use crate::ui::{Dialog, Panel, Place};
use quorumscope_core::t;
use yew::prelude::*;

/// The sentence and the choices, in the place of a notice; hidden while the run goes on.
pub fn limit(room: &Room) -> Html {
    let view = &room.view;
    let says = t!(
        "The run stops at {now}: the page is out of memory. You can inspect everything up to that \
            point. To get further, make the run smaller, or save the scenario and use “quorumscope run” \
            on the command line.",
        now = view.present.now
    );
    let shown = view.clock.outgrew && view.notice.is_none();
    let watched = view.ui.embed || view.ui.locked;
    let act = room.act.clone();
    let smaller = Callback::from(move |_: MouseEvent| {
        act.emit(Look::Open(Panel::Setup).into());
        act.emit(Look::Bring(Place::Panel).into());
    });
    html! {
        <div class="notices notice" role="status" hidden={!shown}>
            <p>{ says }</p>
            <button type="button" class="button" hidden={view.clock.bare} onclick={room.on(Travel::Forgo)}>{ t!("Continue without the event log") }</button>
            <button type="button" class="button" hidden={watched} onclick={smaller}>{ t!("Make it smaller") }</button>
            <button type="button" class="button" hidden={watched} onclick={room.on(Look::Show(Some(Dialog::Files)))}>{ t!("Save the scenario") }</button>
        </div>
    }
}
