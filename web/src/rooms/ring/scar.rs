//! What a broken promise leaves under the stage: a sign that stays, and goes there.

use super::super::Room;
use crate::browser::icons::icon;
use crate::page::actions::{Action, Look, Travel};
use crate::ui::Target;
use crate::words::narration::caption::gravest;
use quorumscope_core::t;
use yew::prelude::*;

/// The sign; nothing to be seen while all holds.
pub fn scar(room: &Room) -> Html {
    let view = &room.view;
    // Side by side, each run has its verdict under its own stage.
    let alone = view.beside.is_none();
    let found = gravest(&view.broken).filter(|_| alone).and_then(|broken| {
        let standing = view.present.promises.get(usize::from(broken.promise))?;
        Some((
            &broken.line,
            view.present.spec.property_title(standing.promise.name),
        ))
    });
    let Some((line, promise)) = found else {
        return html! { <p class="scar" hidden=true></p> };
    };
    let time = format!("{:.0}", line.at.ms());
    let (what, when) = (t!("Violated: {Promise}", promise), t!("at {time} ms", time));
    let label = t!("{what} {when}: go there", what, when);
    let (id, act) = (line.id, room.act.clone());
    let onclick = Callback::from(move |_: MouseEvent| {
        act.emit(Action::Travel(Travel::GoTo(id)));
        act.emit(Action::Look(Look::Select(Some(Target::Event(id)))));
    });
    html! {
        <p class="scar">
            <button type="button" class="button" aria-label={label} title={line.why.clone()} {onclick}>
                { icon("broken") }<span>{ what }<span class="moment">{ " " }{ when }</span></span>
            </button>
        </p>
    }
}
