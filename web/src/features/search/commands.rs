//! Search results that are commands of the page.

use quorumscope_engine::t;
use quorumscope_model::action::commands::{self, Command};
use quorumscope_model::action::{Action, UiAction};
use quorumscope_model::view::View;
use yew::prelude::*;

/// Query words shorter than this are ignored, unless they are an abbreviation such as "QR".
const MIN_LETTERS: usize = 3;

/// Returns whether each word of the query begins a word of the command, in English or the current
/// language.
fn matches(command: &Command, query: &str) -> bool {
    let candidate = [
        command.title,
        command.keywords,
        t(command.title),
        t(command.keywords),
    ];
    let command_text = candidate.join(" ");
    let candidate = command_text.to_lowercase();
    let query = query.to_lowercase();
    let is_separator = |letter: char| !letter.is_alphanumeric();
    let is_prefix = |word: &str| {
        candidate
            .split(is_separator)
            .any(|candidate| candidate.starts_with(word))
    };
    let is_abbreviation = |word: &str| {
        word.len() > 1
            && command_text
                .split(is_separator)
                .any(|candidate| candidate == word.to_ascii_uppercase())
    };
    let mut words = query
        .split(is_separator)
        .filter(|word| word.len() >= MIN_LETTERS || is_abbreviation(word))
        .peekable();
    words.peek().is_some() && words.all(is_prefix)
}

/// Returns whether the query is the command's whole title, in English or the current language.
pub(super) fn has_title(command: &Command, query: &str) -> bool {
    let plain = |text: &str| text.trim_matches(['…', ' ']).to_lowercase();
    [command.title, t(command.title)]
        .map(plain)
        .contains(&plain(query))
}

/// Returns the available commands that match a query. A command whose title equals the query comes
/// first.
pub(super) fn find(view: &View, query: &str) -> Vec<Command> {
    let mut found = commands::all(view);
    found.retain(|command| matches(command, query));
    if let Some(exact) = found.iter().position(|command| has_title(command, query)) {
        // Move that command to the front, and keep the order of the others.
        found[..=exact].rotate_right(1);
    }
    found
}

/// Renders a command as a search result.
pub(super) fn result(command: &Command, act: &Callback<Action>) -> Html {
    let onclick = after_closing(act, command.actions.clone());
    html! {
        <li class="result">
            <h2><button type="button" class="button open" aria-pressed={command.checked.map(|is_checked| is_checked.to_string())} {onclick}>{ t(command.title) }</button></h2>
            <span class="kind">{ t!("Command") }</span>
        </li>
    }
}

/// Returns a click handler that closes the dialog, and then performs `actions`.
pub(super) fn after_closing(act: &Callback<Action>, actions: Vec<Action>) -> Callback<MouseEvent> {
    let act = act.clone();
    Callback::from(move |_| {
        act.emit(UiAction::ShowDialog(None).into());
        for action in &actions {
            act.emit(action.clone());
        }
    })
}
