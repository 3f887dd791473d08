//! The buttons with which the share dialog saves the run as a picture or an animation.

use super::formats::{EXPORT_FORMATS, ExportFormat};
use super::save::ExportOptions;
use super::{CancelToken, ExportJob, full_range, options, outcome, start_export};
use crate::widgets::PageContext;
use quorumscope_engine::t;
use std::rc::Rc;
use yew::prelude::*;

const OFFERED: [&str; 4] = ["stage-png", "story-png", "gif", "film"];

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub(super) context: PageContext,
    /// Receives the file name of the image that was just saved, if there is one.
    pub(super) on_image: Callback<Option<String>>,
}

#[component]
pub(super) fn Pictures(Props { context, on_image }: &Props) -> Html {
    let job = use_state_eq(|| ExportJob::Idle);
    let cancel_token: CancelToken = use_mut_ref(Rc::default);
    let on_removal = Rc::clone(&cancel_token);
    use_effect_with((), move |()| move || on_removal.borrow().set(true));
    let image = match &*job {
        ExportJob::Done(made) if made.mime.starts_with("image/") => Some(made.name.clone()),
        _ => None,
    };
    let on_image = on_image.clone();
    use_effect_with(image, move |image| on_image.emit(image.clone()));
    let (from, to) = full_range(context);
    let options = ExportOptions {
        // A paced animation leads up to the deciding event, and runs side by side have no single
        // such event.
        is_paced: context.view.comparison.is_none(),
        ..options(from, to, None, false)
    };
    let busy = matches!(*job, ExportJob::Running(..));
    let button = |format: &'static ExportFormat| {
        let onclick = (!busy).then(|| start_export(context, format, options, &job, &cancel_token));
        html! { <button key={format.name} type="button" class="button strong" aria-disabled={busy.to_string()} {onclick}>{ t(format.title) }</button> }
    };
    let all = || EXPORT_FORMATS.iter().flat_map(|(_, formats)| *formats);
    let offered = OFFERED
        .iter()
        .filter_map(|name| all().find(|format| format.name == *name));
    html! {
        <>
            <div class="menu">{ for offered.map(button) }</div>
            { outcome(&job, &cancel_token) }
        </>
    }
}
