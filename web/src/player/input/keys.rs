//! Turns key presses into actions. The shortcuts are modelled on those of media players.
//!
//! [`shortcut`] is the table of keys. The rest of the module decides whether a key is meant as a
//! shortcut at all, since a focused field, button or dialog may need the key itself, and a
//! presenter's remote control has its own rules.

use crate::browser::app;
use gloo_events::{EventListener, EventListenerOptions};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_model::action::{
    Action, Change, History, Navigation, Pacing, Pointer, StepChoice, UiAction,
};
use quorumscope_model::edit::by_hand::Intervention;
use quorumscope_model::ui::{Dialog, LoopMark};
use quorumscope_session::step::{StepDirection, StepUnit};
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Document, Element, HtmlElement, KeyboardEvent};

/// Installs the key listeners. `letters` holds whether single-letter shortcuts are enabled, and
/// `clicked` holds whether the focus came from a click.
pub(crate) fn listen(
    document: &Document,

    [letters, clicked]: [&Rc<Cell<bool>>; 2],
) -> [EventListener; 2] {
    let letters = Rc::clone(letters);
    let clicked = Rc::clone(clicked);
    let space_was_handled = Rc::new(Cell::new(false));
    let handled_space = Rc::clone(&space_was_handled);
    let options = EventListenerOptions::enable_prevent_default;
    [
        EventListener::new_with_options(document, "keydown", options(), move |event| {
            let Some(event) = event.dyn_ref::<KeyboardEvent>() else {
                return;
            };
            if is_in_editor(event) {
                return handled_space.set(false);
            }
            if handle_presenter_key(event) {
                return event.prevent_default();
            }
            // After Tab, the focus comes from the keyboard.
            clicked.set(clicked.get() && event.key() != "Tab");
            let action = action(event, letters.get(), clicked.get()).filter(is_about_shown);
            handled_space.set(action.is_some() && event.key() == " ");
            if let Some(action) = action {
                event.prevent_default();
                app::send(action);
            }
        }),
        // Some browsers activate a button on Space's keyup even if its keydown was prevented.
        EventListener::new_with_options(document, "keyup", options(), move |event| {
            let space = event.dyn_ref::<KeyboardEvent>().map(KeyboardEvent::key);
            if space_was_handled.get() && space.as_deref() == Some(" ") {
                event.prevent_default();
            }
        }),
    ]
}

/// Returns whether the page shows what an action is about. A course page without a run hides the
/// visitor's own run, and leaves keys such as Space and End to scrolling.
fn is_about_shown(action: &Action) -> bool {
    let document = crate::browser::window::document();
    let reading = document.and_then(|document| document.query_selector(".lesson.reading").ok()?);
    reading.is_none() || matches!(action, Action::Ui(UiAction::ShowDialog(_)))
}

/// Returns whether a key was pressed in an editor, where the page has no shortcuts.
fn is_in_editor(event: &KeyboardEvent) -> bool {
    let target = event.target().and_then(|to| to.dyn_into::<Element>().ok());
    target.is_some_and(|target| {
        target.matches(".editor[open], .editor[open] *, .cm-content") == Ok(true)
    })
}

/// Handles the keys of a presenter's remote in projector mode, which press the lesson's main button
/// or go back a step. Returns whether the key was handled.
fn handle_presenter_key(event: &KeyboardEvent) -> bool {
    const NEXT: [&str; 3] = [
        ".projector .screen .strong",
        ".projector .lesson .strong:enabled:not([hidden])",
        ".projector .lesson .onward > :last-child",
    ];
    const BACK: &str = ".projector .lesson .dots li:has(+ li > [aria-current]) > button";
    let selectors: &[&str] = match &*event.key() {
        "PageDown" => &NEXT,
        "PageUp" => &[BACK],
        _ => return false,
    };
    let document = crate::browser::window::document();
    let found = selectors.iter().find_map(|selector| {
        let found = document.as_ref()?.query_selector(selector).ok()??;
        found.dyn_into::<HtmlElement>().ok()
    });
    found.is_some_and(|button| {
        button.click();
        true
    })
}

/// Returns the action for a key, unless the focused element needs the key. `clicked` says that the
/// focus came from a click.
fn action(event: &KeyboardEvent, letters: bool, clicked: bool) -> Option<Action> {
    // A step in the plain layout shows nothing that a shortcut acts on.
    let screen = crate::browser::window::document()?.query_selector(".one-screen");
    if event.default_prevented() || screen.is_ok_and(|found| found.is_some()) {
        return None;
    }
    let key = event.key();
    let focused = recipient(event);
    // With a modifier, only a few keys are shortcuts.
    if event.ctrl_key() || event.meta_key() {
        if key.eq_ignore_ascii_case("k") && !event.shift_key() && !event.alt_key() {
            return Some(Action::Ui(UiAction::ShowDialog(Some(Dialog::Search))));
        }
        // Fields have an undo of their own.
        let in_field = focused.is_some_and(|focused| consumes_key(&focused, "z"));
        return undo_or_redo(&key, event.shift_key()).filter(|_| !in_field);
    }
    if event.alt_key() {
        return match key.to_ascii_lowercase().as_str() {
            "k" => Some(Action::Navigation(Navigation::Toggle)),
            "r" => Some(Action::Navigation(Navigation::Restart)),
            _ => None,
        };
    }
    if let Some(direction) = presenter_turn(event, focused.as_ref(), clicked) {
        return Some(UiAction::ShowStep(StepChoice::Beside(direction)).into());
    }
    // Single-character shortcuts can be turned off, because speech input triggers them.
    if !letters && key.chars().count() == 1 && key != " " {
        return None;
    }
    // After a click on a control, Space plays or pauses instead of pressing that control again.
    let space_toggles =
        key == " " && clicked && focused.as_ref().is_some_and(space_toggles_playback);
    if !space_toggles
        && focused
            .as_ref()
            .is_some_and(|focused| consumes_key(focused, &key))
    {
        return None;
    }
    match &*key {
        "m" | "M" => Some(Action::Ui(UiAction::MenuHere(
            focused.as_ref().and_then(node_of),
        ))),
        "c" | "C" if !event.repeat() => {
            Some(Change::ByHand(Intervention::Toggle(focused.as_ref().and_then(node_of))).into())
        }
        "ArrowLeft" if event.shift_key() => Some(Action::Pointer(Pointer::Pan(-0.1))),
        "ArrowRight" if event.shift_key() => Some(Action::Pointer(Pointer::Pan(0.1))),
        // Ignore key repeat for toggles.
        " " | "k" | "K" | "e" | "E" if event.repeat() => None,
        key => shortcut(key).map(for_figure),
    }
}

/// Returns the direction in which a key steps through a figure that is being presented.
///
/// A remote must still work after a click on a control. A control therefore keeps the arrows and
/// Space only if the keyboard has moved the focus to it, or if the user is typing a number.
fn presenter_turn(
    event: &KeyboardEvent,
    focused: Option<&Element>,
    clicked: bool,
) -> Option<StepDirection> {
    let document = crate::browser::window::document()?;
    document.query_selector(".presenting").ok()??;
    let key = event.key();
    let control_keeps_key = focused.is_some_and(|focused| {
        let is_typing = focused.matches(".number input") == Ok(true);
        consumes_key(focused, &key) && (is_typing || !clicked)
    });
    match &*key {
        "PageDown" => Some(StepDirection::Forward),
        "PageUp" => Some(StepDirection::Back),
        _ if control_keeps_key => None,
        " " if event.shift_key() => Some(StepDirection::Back),
        "ArrowRight" | "ArrowDown" | " " => Some(StepDirection::Forward),
        "ArrowLeft" | "ArrowUp" => Some(StepDirection::Back),
        _ => None,
    }
}

/// Adapts an action to a figure. There, the keys that step through a run step through the figure's
/// account, its few captioned steps, instead.
fn for_figure(action: Action) -> Action {
    let document = crate::browser::window::document();
    let figure = document.and_then(|document| document.query_selector(".as-figure").ok()?);
    let choice = match action {
        _ if figure.is_none() => return action,
        Action::Navigation(Navigation::Step(_, direction, _))
        | Action::Ui(UiAction::Clicker(direction)) => StepChoice::Beside(direction),
        Action::Navigation(Navigation::Seek(_)) => StepChoice::At(0),
        Action::Navigation(Navigation::End) => StepChoice::At(usize::MAX),
        _ => return action,
    };
    Action::Ui(UiAction::ShowStep(choice))
}

/// Returns the element that a key is meant for. An open dialog keeps the keys when its focused
/// control disappears, although the browser then sends them to the body.
fn recipient(event: &KeyboardEvent) -> Option<Element> {
    let target = event.target()?.dyn_into::<Element>().ok()?;
    let dialog = target.query_selector(":modal").ok().flatten();
    dialog.or(Some(target))
}

/// Returns the action for the usual undo and redo keys, pressed together with Control or Command.
fn undo_or_redo(key: &str, shift: bool) -> Option<Action> {
    match (key.to_ascii_lowercase().as_str(), shift) {
        ("z", false) => Some(Action::History(History::Undo)),
        ("z", true) | ("y", false) => Some(Action::History(History::Redo)),
        _ => None,
    }
}

/// Returns the node in the `data-node` attribute of an element or of its nearest ancestor that has
/// one.
pub(crate) fn node_of(focused: &Element) -> Option<NodeId> {
    let named = focused.closest("[data-node]").ok()??;
    let id = named.get_attribute("data-node")?;
    id.parse().ok().map(NodeId)
}

/// Returns whether Space toggles playback after this element was clicked. It does so except in text
/// fields, open lists and dialogs.
fn space_toggles_playback(focused: &Element) -> bool {
    const SPACE_CONSUMERS: &str = "textarea, [role=dialog] *, dialog *, \
        input:not([type=range], [type=checkbox], [type=radio], [type=button])";
    let open = focused.tag_name() == "SELECT" && focused.matches(":open").unwrap_or(true);
    !open
        && focused
            .matches(SPACE_CONSUMERS)
            .is_ok_and(|consumes| !consumes)
}

/// Returns whether the focused element needs this key itself.
fn consumes_key(focused: &Element, key: &str) -> bool {
    let consumes = match focused.tag_name().as_str() {
        "INPUT" if focused.get_attribute("type").as_deref() == Some("range") => {
            // A presenter's clicker must not move the slider that was used last.
            let is_paging = key.starts_with("Page") && focused.matches(".projector *") != Ok(true);
            key.starts_with("Arrow") || is_paging || key == "Home" || key == "End"
        }
        "INPUT" | "TEXTAREA" | "SELECT" => true,
        "BUTTON" | "A" | "SUMMARY" => key == " " || key == "Enter",
        _ => false,
    };
    consumes || focused.closest("dialog[open]").ok().flatten().is_some()
}

/// Returns the action that is bound to a key.
#[must_use]
pub(crate) fn shortcut(key: &str) -> Option<Action> {
    let step = |unit, direction| Some(Action::Navigation(Navigation::Step(unit, direction, 1)));
    match key {
        " " | "k" | "K" => Some(Action::Navigation(Navigation::Toggle)),
        "ArrowRight" => step(StepUnit::Event, StepDirection::Forward),
        "ArrowLeft" => step(StepUnit::Event, StepDirection::Back),
        "." => step(StepUnit::Phase, StepDirection::Forward),
        "," => step(StepUnit::Phase, StepDirection::Back),
        "PageDown" => Some(UiAction::Clicker(StepDirection::Forward).into()),
        "PageUp" => Some(UiAction::Clicker(StepDirection::Back).into()),
        "]" => step(StepUnit::Decision, StepDirection::Forward),
        "[" => step(StepUnit::Decision, StepDirection::Back),
        "n" => step(StepUnit::TurningPoint, StepDirection::Forward),
        "N" => step(StepUnit::TurningPoint, StepDirection::Back),
        "l" | "L" => Some(Action::Navigation(Navigation::Step(
            StepUnit::Event,
            StepDirection::Forward,
            10,
        ))),
        "j" | "J" => Some(Action::Navigation(Navigation::Step(
            StepUnit::Event,
            StepDirection::Back,
            10,
        ))),
        ">" => Some(Action::Pacing(Pacing::StepSpeed(StepDirection::Forward))),
        "<" => Some(Action::Pacing(Pacing::StepSpeed(StepDirection::Back))),
        "e" | "E" => Some(Action::Pacing(Pacing::TogglePace)),
        "Home" => Some(Action::Navigation(Navigation::Seek(
            quorumscope_engine::base::time::Time::ZERO,
        ))),
        "End" => Some(Action::Navigation(Navigation::End)),
        "r" | "R" => Some(Action::Navigation(Navigation::Restart)),
        "s" | "S" => Some(Action::Ui(UiAction::ShowDialog(Some(Dialog::Share)))),
        "d" | "D" => Some(Action::Ui(UiAction::ShowDialog(Some(Dialog::Files)))),
        "z" | "Z" => Some(Action::History(History::Undo)),
        "y" | "Y" => Some(Action::History(History::Redo)),
        "/" => Some(Action::Ui(UiAction::ShowDialog(Some(Dialog::Search)))),
        "?" => Some(Action::Ui(UiAction::ShowDialog(Some(Dialog::Help)))),
        "i" | "I" => Some(Action::Ui(UiAction::Loop(LoopMark::In))),
        "o" | "O" => Some(Action::Ui(UiAction::Loop(LoopMark::Out))),
        "x" | "X" => Some(Action::Ui(UiAction::Loop(LoopMark::Clear))),
        "+" | "=" => Some(Action::Pointer(Pointer::Zoom(0.8, None))),
        "-" => Some(Action::Pointer(Pointer::Zoom(1.25, None))),
        "Escape" => Some(Action::Ui(UiAction::Select(None))),
        digit => {
            let digit = digit.parse::<u32>().ok().filter(|digit| *digit < 10)?;
            Some(Action::Navigation(Navigation::Tenth(digit)))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn media_player_shortcuts_work() {
        assert!(matches!(
            shortcut(" "),
            Some(Action::Navigation(Navigation::Toggle))
        ));
        assert!(matches!(
            shortcut("ArrowLeft"),
            Some(Action::Navigation(Navigation::Step(
                StepUnit::Event,
                StepDirection::Back,
                1
            )))
        ));
        assert!(matches!(
            shortcut("7"),
            Some(Action::Navigation(Navigation::Tenth(7)))
        ));
        assert!(shortcut("q").is_none());
        assert!(matches!(
            undo_or_redo("Z", true),
            Some(Action::History(History::Redo))
        ));
        assert!(matches!(
            undo_or_redo("z", false),
            Some(Action::History(History::Undo))
        ));
        assert!(undo_or_redo("k", false).is_none());
    }
}
