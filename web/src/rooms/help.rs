//! Help: what runs here, what each mark means, and the keys.

mod marks;

use super::Room;
use super::dialog::show;
use crate::browser::icons::kind_sign;
use crate::browser::language::{choose, spoken};
use crate::page::actions::Look;
use crate::ui::{Dialog, LANGUAGES};
use quorumscope_core::protocol::Kind;
use quorumscope_core::{t, text};
use web_sys::HtmlSelectElement;
use yew::prelude::*;

const KEYS: [(&str, &str); 18] = [
    (text!("Space or K"), text!("Play, pause")),
    ("→ ←", text!("One event on, back")),
    (". ,", text!("One phase on, back")),
    ("] [", text!("One decision on, back")),
    (
        "n N",
        text!("One turning point on, back: a fault, its end, a new leader"),
    ),
    ("L J", text!("Ten events on, back")),
    ("> <", text!("Faster, slower")),
    ("E", text!("Follow events, or time")),
    ("0 … 9", text!("Go to a tenth of the run")),
    ("Home End", text!("Start, end")),
    ("R", text!("Restart")),
    ("I O X", text!("Loop from here, to here; stop looping")),
    (
        "Shift → ←, + −",
        text!("Diagram: later, earlier; closer, wider"),
    ),
    ("Z Y", text!("Undo, redo")),
    ("M", text!("What can be done to what is selected")),
    ("S", text!("Share")),
    ("D", text!("Files: save, open")),
    ("Esc", text!("Select nothing, put Cut away")),
];

/// The help dialog.
#[component]
pub fn Help(room: &Room) -> Html {
    let dialog = use_node_ref();
    let open = room.view.ui.dialog == Some(Dialog::Help);
    {
        let dialog = dialog.clone();
        use_effect_with(open, move |open| show(&dialog, *open));
    }
    // Nobody reads it while it is shut, and time may run below it.
    let pages = use_memo(
        (open, room.view.ui.theme, room.view.scenario.spec.name),
        |(open, ..)| open.then(|| pages(room)),
    );
    let letters = room.view.ui.letters;
    html! {
        <dialog ref={dialog} class="help" aria-labelledby="help-title" onclose={room.on::<Event>(Look::Show(None))}>
            <h2 id="help-title" tabindex="-1">{ t!("Help") }</h2>
            { (*pages).clone() }
            <h3>{ t!("Keyboard") }</h3>
            <dl class="keys">{ for KEYS.iter().filter(|_| open).map(|(key, says)| html! { <><dt><kbd>{ t(key) }</kbd></dt><dd>{ t(says) }</dd></> }) }</dl>
            <div class="field check" style="margin-top: var(--s3)">
                <input id="letters" type="checkbox" checked={letters} onchange={room.on::<Event>(Look::Letters(!letters))} />
                <label for="letters">{ t!("Use single-key shortcuts") }</label>
            </div>
            { languages() }
            <p class="end"><button type="button" class="button strong" onclick={room.on(Look::Show(None))}>{ t!("Close") }</button></p>
        </dialog>
    }
}

/// The choice of the language; each has its own name, for those who read no other.
fn languages() -> Html {
    let now = spoken();
    let onchange = Callback::from(|event: Event| {
        choose(&event.target_unchecked_into::<HtmlSelectElement>().value());
    });
    let option = |(code, name): &(&'static str, &'static str)| {
        html! { <option key={*code} value={*code} lang={*code} selected={now == *code}>{ *name }</option> }
    };
    html! {
        <div class="field">
            <label for="language">{ t!("Language") }</label>
            <select id="language" {onchange}>{ for LANGUAGES.iter().map(option) }</select>
        </div>
    }
}

/// What runs here, and what each mark means.
fn pages(room: &Room) -> Html {
    html! { <>{ about(room) }{ marks::marks(room) }</> }
}

/// The system that runs: what it is, and what its messages say, in the order in which a request meets them.
fn about(room: &Room) -> Html {
    let spec = room.view.scenario.spec;
    let (path, others): (Vec<_>, Vec<_>) = (0u8..)
        .zip(spec.kinds)
        .partition(|(_, kind)| spec.path.contains(&kind.name));
    html! {
        <>
            <p class="lead">{ t!("You watch a simulation: every mark is computed from the set-up, which is in the address. Stop, step back, change anything: the rest is recalculated.") }</p>
            <h3>{ t(spec.title) }</h3>
            <p>{ t(spec.says) }{ " " }<cite>{ t(spec.source) }</cite></p>
            <p>{ t!("A request meets these messages:") }</p>
            { kinds(&path) }
            <details hidden={others.is_empty()}><summary>{ t!("Other messages") }</summary>{ kinds(&others) }</details>
        </>
    }
}

fn kinds(kinds: &[(u8, &Kind)]) -> Html {
    let one = |(index, kind): &(u8, &Kind)| {
        html! { <><dt>{ kind_sign(*index, kind.letter) }{ t(kind.title) }</dt><dd>{ t(kind.story) }</dd></> }
    };
    html! { <dl class="kinds">{ for kinds.iter().map(one) }</dl> }
}
