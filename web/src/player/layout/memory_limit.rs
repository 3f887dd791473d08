//! Renders the notice that a run has reached its memory budget, with the options that remain.

use crate::widgets::PageContext;
use quorumscope_engine::t;
use quorumscope_model::action::{Navigation, UiAction};
use quorumscope_model::ui::{Dialog, PageRegion, Panel};
use yew::prelude::*;

/// Renders the notice and its buttons, which stay hidden until the limit is reached.
pub(crate) fn memory_limit(context: &PageContext) -> Html {
    let view = &context.view;
    let message = t!(
        "The run stops at {now}: the page is out of memory. You can inspect everything up to that \
            point. To get further, make the run smaller, or save the scenario and use “quorumscope run” \
            on the command line.",
        now = view.present.now
    );
    let is_shown = view.clock.out_of_memory && view.notice.is_none();
    let read_only = !view.ui.mode.offers_editors();
    let act = context.act.clone();
    let open_settings = Callback::from(move |_: MouseEvent| {
        act.emit(UiAction::OpenPanel(Panel::Settings).into());
        act.emit(UiAction::ScrollTo(PageRegion::Panel).into());
    });
    html! {
        <div class="notices notice" role="status" hidden={!is_shown}>
            <p>{ message }</p>
            <button type="button" class="button" hidden={view.clock.low_memory} onclick={context.on(Navigation::DropEventLog)}>{ t!("Continue without the event log") }</button>
            <button type="button" class="button" hidden={read_only} onclick={open_settings}>{ t!("Make it smaller") }</button>
            <button type="button" class="button" hidden={read_only} onclick={context.on(UiAction::ShowDialog(Some(Dialog::Files)))}>{ t!("Save the scenario") }</button>
        </div>
    }
}
