//! The dialog "Break a rule", which wraps the search for a counterexample.

use crate::widgets::dialog::{dismissed, use_dialog};
use crate::widgets::{PageContext, icon_button};
use quorumscope_engine::t;
use quorumscope_model::action::UiAction;
use quorumscope_model::ui::Dialog;
use yew::prelude::*;

#[component]
pub(super) fn CounterexampleDialog(context: &PageContext) -> Html {
    let open = matches!(
        context.view.ui.place.dialog,
        Some(Dialog::Counterexample { .. })
    );
    let dialog = use_dialog(open);
    html! {
        <dialog ref={dialog} class="finder" aria-labelledby="finder-heading" oncancel={dismissed(context)} onclose={dismissed(context)}>
            <div class="finder-top">
                <h2 id="finder-heading" tabindex="-1">{ t!("Break a rule") }</h2>
                { icon_button("cross", t!("Close"), false, context.on(UiAction::ShowDialog(None))) }
            </div>
            { super::counterexample(context) }
        </dialog>
    }
}
