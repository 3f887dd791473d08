//! Builds the line of Markdown that shows a figure as a linked picture. The picture is either
//! published on the site, or in a file that the author saves.

use crate::browser::download;
use crate::widgets::published::{Published, use_published};
use quorumscope_engine::t;
use quorumscope_model::state::snippet::Drawn;
use yew::prelude::*;

/// Returns the line, once the picture's location is known, and a button that saves the picture if
/// the site does not have it.
#[hook]
pub(super) fn use_line(drawn: Option<&Drawn>) -> (Option<String>, Html) {
    let name = |drawn: &Drawn| format!("{}.svg", drawn.name);
    let published = use_published(drawn.filter(|drawn| drawn.is_in_gallery).map(name));
    let Some(drawn) = drawn else {
        return (None, Html::default());
    };
    match published {
        Published::Unknown => (None, Html::default()),
        Published::At(address) => (Some(drawn.line(&address)), Html::default()),
        Published::No => {
            let file = name(drawn);
            let svg = drawn.svg.clone();
            let line = drawn.line(&file);
            let hint = t!("Put {file} beside your note.", file);
            let onclick = move |_| download::save_or_explain(&file, &svg);
            let saver = html! {
                <p class="save-picture">
                    <button type="button" class="button strong" {onclick}>{ t!("Save the picture") }</button>
                    <span class="hint">{ hint }</span>
                </p>
            };
            (Some(line), saver)
        }
    }
}
