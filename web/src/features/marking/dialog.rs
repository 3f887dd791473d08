//! The dialog around the checker of result codes.

use crate::widgets::dialog::{dismissed, use_dialog};
use crate::widgets::{PageContext, icon_button};
use quorumscope_engine::t;
use quorumscope_model::action::UiAction;
use quorumscope_model::ui::Dialog;
use yew::prelude::*;

#[component]
pub(super) fn CheckerDialog(context: &PageContext) -> Html {
    let open = matches!(context.view.ui.place.dialog, Some(Dialog::Checker));
    let dialog = use_dialog(open);
    // Otherwise the browser would navigate to a file that is dropped outside the drop zone.
    let ondragover = Callback::from(|event: DragEvent| {
        event.stop_propagation();
        event.prevent_default();
    });
    html! {
        <dialog ref={dialog} class="editor checker" aria-labelledby="checker-heading" oncancel={dismissed(context)} onclose={dismissed(context)} {ondragover}>
            <div class="checker-top">
                <h2 id="checker-heading" tabindex="-1">{ t!("Mark student work") }</h2>
                { icon_button("cross", t!("Close"), false, context.on(UiAction::ShowDialog(None))) }
            </div>
            { super::checker(context) }
        </dialog>
    }
}
