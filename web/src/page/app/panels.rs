//! Renders the panels, dialogs and menus of the part `later`.

use super::course;
use super::later::Panels;
use crate::rooms::{
    Room, beside, caption, charts, files, futures, help, ledger, menu, puppet, ring, search, share,
    side, systems, transport, welcome,
};
use crate::ui::Dialog;
use yew::prelude::*;

/// The implementation of [`Panels`].
pub(super) struct PanelRenderer;

impl Panels for PanelRenderer {
    fn side(&self, room: &Room) -> Html {
        side::side(room, course::card(room))
    }

    fn next_step(&self, room: &Room) -> Html {
        if let Some(card) = course::card(room) {
            return html! { <div class="next here">{ card }</div> };
        }
        html! { <div class="next here" hidden={side::untold(room)}>{ side::next(room) }</div> }
    }

    fn dialogs(&self, room: &Room) -> Html {
        let may = |dialog| room.view.ui.may_open(dialog);
        html! {
            <>
                <help::Help ..room.clone() />
                <search::Search ..room.clone() />
                if may(Dialog::Share) { <share::Share ..room.clone() /> }
                if may(Dialog::Files) { <files::Files ..room.clone() /> }
                if may(Dialog::Systems) { <systems::Systems ..room.clone() /> }
            </>
        }
    }

    fn ledger(&self, room: &Room) -> (Html, Html) {
        (ledger::leaves(room), ledger::ledger(room))
    }

    fn chart(&self, room: &Room) -> (Html, Callback<KeyboardEvent>) {
        (charts::words(room), charts::keys(room))
    }

    fn prompt(&self, room: &Room) -> Html {
        html! { <>{ welcome::reason(room) }<puppet::Puppet ..room.clone() /></> }
    }

    fn comparison(&self, room: &Room, canvas: &NodeRef) -> Html {
        beside::stage(room, canvas)
    }

    fn compare_buttons(&self, room: &Room) -> Html {
        html! { <>{ futures::ways(room) }{ beside::button(room) }</> }
    }

    fn menu(&self, room: &Room) -> Html {
        html! { <>{ beside::below(room) }<menu::Menu ..room.clone() /></> }
    }

    fn status_line(&self, room: &Room) -> Html {
        html! {
            <>
                { caption::hint(room) }
                { transport::bubble::bubble(room) }
                { menu::chip(room) }
                { ring::scar::scar(room) }
            </>
        }
    }

    fn script_actions(&self, room: &Room) -> Html {
        html! { <transport::orders::Orders ..room.clone() /> }
    }
}
