//! Search results that open the scenario editor.

use crate::action::{Action, Look};
use crate::ui::{Dialog, EditorStart};
use quorumscope_core::{t, text};
use yew::prelude::*;

/// A shorter word of a query matches too much to count.
const LEAST_LETTERS: usize = 3;

struct Command {
    title: &'static str,
    says: &'static str,
    /// More words that find it, separated by commas.
    keywords: &'static str,
    start: EditorStart,
}

const COMMANDS: [Command; 2] = [
    Command {
        title: text!("Edit scenario"),
        says: text!("Write the scenario as YAML or JSON, with errors shown at their line."),
        keywords: text!("editor, source, script, YAML, JSON"),
        start: EditorStart::Source,
    },
    Command {
        title: text!("Add a title or notes"),
        says: text!("Give the run a title, a description, timed notes and node names."),
        keywords: text!("description, captions, annotate, rename, node names"),
        start: EditorStart::Form,
    },
];

impl Command {
    /// Whether each word of the query begins one of its words, in English or the current language.
    fn matches(&self, query: &str) -> bool {
        let own = [self.title, self.keywords, t(self.title), t(self.keywords)];
        let (own, query) = (own.join(" ").to_lowercase(), query.to_lowercase());
        let known = |word: &str| own.split([' ', ',']).any(|own| own.starts_with(word));
        let words = query.split_whitespace();
        let mut words = words.filter(|word| word.len() >= LEAST_LETTERS).peekable();
        words.peek().is_some() && words.all(known)
    }
}

/// The result for each command that a query finds.
pub(super) fn find(query: &str, act: &Callback<Action>) -> Vec<Html> {
    let result = |command: &Command| {
        let dialog = Dialog::Editor(command.start);
        let onclick = act.reform(move |_| Look::Show(Some(dialog)).into());
        html! {
            <li class="result">
                <h2>{ t(command.title) }</h2><span class="kind">{ t!("Scenario editor") }</span>
                <p>{ t(command.says) }</p>
                <p class="does"><button type="button" class="button open" {onclick}>{ t!("Open the editor") }</button></p>
            </li>
        }
    };
    let found = COMMANDS.iter().filter(|command| command.matches(query));
    found.map(result).collect()
}
