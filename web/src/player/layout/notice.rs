//! Renders the notice banner, which shows an error or a warning together with a way to recover.

use crate::browser::window;
use crate::player::loading::load_failure;
use crate::widgets::{PageContext, encoding};
use quorumscope_engine::t;
use quorumscope_model::action::{Change, UiAction};
use quorumscope_model::edit::setup::first_run;
use quorumscope_model::ui::{Dialog, EditorStart};
use std::rc::Rc;
use yew::prelude::*;

/// Renders the current notice, if there is one. `retry` is given while a feature that the page
/// needs has failed to load.
pub(crate) fn notices(context: &PageContext, retry: Option<Callback<MouseEvent>>) -> Html {
    // A notice is not shown while an experiment's line is. Without a notice, a failed download is
    // reported.
    let notice = context
        .view
        .notice
        .clone()
        .filter(|_| context.view.experiment_line().is_none())
        .or_else(|| retry.is_some().then(load_failure));
    let is_error = notice.as_ref().is_some_and(|notice| notice.is_error);
    let offers_default = notice.as_ref().is_some_and(|notice| notice.offer_default);
    let offers_default = offers_default && !context.view.ui.mode.locked;
    let open_default = Change::Propose(Rc::new(first_run()));
    let is_editable = notice
        .as_ref()
        .is_some_and(|notice| notice.rejected.is_some());
    let edit = UiAction::ShowDialog(Some(Dialog::Editor(EditorStart::Rejected)));
    let lacks_part = notice.as_ref().is_some_and(|notice| notice.offer_reload);
    let encodings = notice.as_ref().filter(|notice| notice.offers_encodings);
    let encodings = encodings.and_then(|_| encoding::OF_NOTICE.with_borrow(Clone::clone));
    let retry = retry
        .or_else(|| (lacks_part && offers_default).then(|| Callback::from(|_| window::reload())));
    html! {
        <div class={classes!("notices", "notice", is_error.then_some("bad"))} role={if is_error { "alert" } else { "status" }} hidden={notice.is_none()}>
            <p>{ notice.map(|notice| notice.text).unwrap_or_default() }</p>
            { encodings }
            <button type="button" class="button" hidden={!offers_default} onclick={context.on(open_default)}>{ t!("Start with the default run") }</button>
            <button type="button" class="button" hidden={!is_editable} onclick={context.on(edit)}>{ t!("Correct it in the editor") }</button>
            if let Some(onclick) = retry { <button type="button" class="button retry" {onclick}>{ t!("Try again") }</button> }
            <button type="button" class="button" hidden={context.view.notice.is_none()} onclick={context.on(UiAction::Notify(None))}>{ t!("Close") }</button>
        </div>
    }
}
