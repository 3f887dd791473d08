//! The help dialog: a description of the current system, the legend and the keyboard shortcuts.

mod marks;

use crate::browser::icons::message_icon;
use crate::features::{Feature, Slot};
use crate::widgets::dialog::{dismissed, use_dialog};
use crate::widgets::published::use_manual;
use crate::widgets::{PageContext, glossed};
use quorumscope_engine::model::protocol::Kind;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::{t, text};
use quorumscope_model::action::UiAction;
use quorumscope_model::ui::Dialog;
use quorumscope_systems as systems;
use yew::prelude::*;

pub(super) struct Entry;

impl Feature for Entry {
    fn view(&self, slot: Slot, context: &PageContext) -> Option<Html> {
        (slot == Slot::Dialogs).then(|| html! { <Help ..context.clone() /> })
    }
}

const KEYS: [(&str, &str); 20] = [
    (text!("Space or K"), text!("Play, pause")),
    ("→ ←", text!("Next, previous event")),
    (". ,", text!("Next, previous phase")),
    ("] [", text!("Next, previous decision")),
    (
        "n N",
        text!("Next, previous turning point, such as the start or end of a fault"),
    ),
    ("L J", text!("Ten events forward, back")),
    ("> <", text!("Faster, slower")),
    ("E", text!("Pace playback by events or by time")),
    ("0 … 9", text!("Jump to 0 % … 90 % of the run")),
    ("Home End", text!("Start, end")),
    ("R", text!("Restart")),
    ("I O X", text!("Loop from here, to here; stop looping")),
    (
        "Shift → ←, + −",
        text!("Diagram: later, earlier; zoom in, out"),
    ),
    ("Z Y", text!("Undo, redo")),
    (
        "C",
        text!("Crash or restart the node with the focus, or the selected one"),
    ),
    ("M", text!("Actions for the selection")),
    (text!("/ or Ctrl+K"), text!("Search and glossary")),
    ("S", text!("Share")),
    ("D", text!("Files: save, open")),
    (
        "Esc",
        text!("Clear the selection, stop drawing a partition"),
    ),
];

/// What the mouse and a finger do on the stage.
const GESTURES: [(&str, &str); 5] = [
    (text!("Click or tap a node"), text!("Break it or repair it")),
    (
        text!("Right click or long press"),
        text!("All faults of a node, a link or a message"),
    ),
    (
        text!("Draw a line between nodes"),
        text!("Partition the network; with a finger, first choose Faults, Network partition"),
    ),
    (text!("Click the line of a partition"), text!("Heal it")),
    (
        text!("Drag from one node to another"),
        text!("Select their link"),
    ),
];

/// The help dialog.
#[component]
fn Help(context: &PageContext) -> Html {
    let open = context.view.ui.place.dialog == Some(Dialog::Help);
    let dialog = use_dialog(open);
    // The pages are memoised, and built only while the dialog is open, because playback renders the
    // dialog again and again.
    let pages = use_memo(
        (
            open,
            context.view.ui.preferences.theme,
            context.view.scenario.spec.name,
        ),
        |(open, ..)| open.then(|| pages(context)),
    );
    let shortcuts = context.view.ui.preferences.shortcuts;
    html! {
        <dialog ref={dialog} class="help" aria-labelledby="help-title" oncancel={dismissed(context)} onclose={dismissed(context)}>
            <h2 id="help-title" tabindex="-1">{ t!("Help") }</h2>
            { (*pages).clone() }
            <h3>{ t!("Mouse and touch") }</h3>
            <dl class="gestures">{ for GESTURES.iter().filter(|_| open).map(|(gesture, text)| html! { <><dt>{ t(gesture) }</dt><dd>{ t(text) }</dd></> }) }</dl>
            <h3>{ t!("Keyboard") }</h3>
            <dl class="keys">{ for KEYS.iter().filter(|_| open).map(|(key, text)| html! { <><dt><kbd>{ t(key) }</kbd></dt><dd>{ t(text) }</dd></> }) }</dl>
            <div class="field check" style="margin-top: var(--s3)">
                <input id="letters" type="checkbox" checked={shortcuts} onchange={context.on::<Event>(UiAction::Shortcuts(!shortcuts))} />
                <label for="letters">{ t!("Use single-key shortcuts") }</label>
            </div>
            <p class="end"><button type="button" class="button strong" onclick={context.on(UiAction::ShowDialog(None))}>{ t!("Close") }</button></p>
        </dialog>
    }
}

/// Renders the system's description and the legend.
fn pages(context: &PageContext) -> Html {
    html! { <>{ about(context) }{ marks::marks(context) }</> }
}

/// Describes the current system and its message kinds, those on the request path first.
fn about(context: &PageContext) -> Html {
    let spec = context.view.scenario.spec;
    let (path, others): (Vec<_>, Vec<_>) = (0u8..)
        .zip(spec.kinds)
        .partition(|(_, kind)| spec.normal_path.contains(&kind.name));
    html! {
        <>
            <p class="lead">{ t!("This is a deterministic simulation: everything you see is computed from the scenario in the \
                URL. Pause, step back or change anything, and the rest of the run is recomputed.") }</p>
            <ManualLinks system={spec.name} />
            <h3>{ t(spec.title) }</h3>
            <p>{ glossed(t(spec.description)) }{ " " }<cite>{ t(spec.source) }</cite></p>
            <p>{ t!("The main message types:") }</p>
            { kinds(spec, &path) }
            <details hidden={others.is_empty()}><summary>{ t!("Other messages") }</summary>{ kinds(spec, &others) }</details>
        </>
    }
}

#[derive(PartialEq, Properties)]
struct ManualProps {
    system: &'static str,
}

/// Links to the manual, if it was published beside the page.
#[component]
fn ManualLinks(props: &ManualProps) -> Html {
    let Some(folder) = use_manual() else {
        return Html::default();
    };
    let is_built_in = systems::LISTED
        .iter()
        .any(|listed| listed.name == props.system);
    let system = is_built_in.then(|| format!("{folder}systems/{}.html", props.system));
    html! {
        <p class="manual">
            <a href={folder} target="_blank" rel="noopener">{ t!("Open the manual") }</a>
            if let Some(href) = system {
                <a {href} target="_blank" rel="noopener">{ t!("This system's rules and simplifications") }</a>
            }
        </p>
    }
}

fn kinds(spec: &Spec, kinds: &[(u8, &Kind)]) -> Html {
    let item = |(index, kind): &(u8, &Kind)| {
        html! { <><dt>{ message_icon(spec, *index, kind.letter) }{ t(kind.title) }</dt><dd>{ t(kind.description) }</dd></> }
    };
    html! { <dl class="kinds">{ for kinds.iter().map(item) }</dl> }
}
