//! The button that saves the whole site for offline use.

use crate::browser::offline::{self, Activity};
use crate::browser::window::with_cause;
use quorumscope_engine::t;
use quorumscope_engine::text::language::decimal;
use yew::prelude::*;

/// Shows the button and the state of the offline cache. Renders nothing if the page has no such
/// cache.
#[component]
pub(super) fn Offline() -> Html {
    let status = use_state(|| None);
    let report = status.setter();
    use_effect_with((), move |()| {
        let listener = offline::watch(move |status| report.set(Some(status)));
        move || drop(listener)
    });
    let Some(status) = status.filter(|status| status.total > 0.0) else {
        return Html::default();
    };
    let is_saving = status.activity == Activity::Saving;
    let is_complete = status.missing == 0.0;
    // The size is in megabytes, and never rounds down to zero.
    let size = decimal((status.missing / 1e6).max(0.1), 1);
    let message = match status.activity {
        _ if is_complete => t!("The whole site is saved in this browser and opens offline at this address. For frames in slides or on other sites, use the single file, quorumscope.html.").into(),
        Activity::Saving => t!("Saving the site…").into(),
        Activity::Failed => with_cause(t!(
            "The site could not be saved in full. Check the connection and the free storage, and try again."
        )),
        Activity::Idle => t!(
            "Stores every system, the course and all languages in this browser ({size} MB).",
            size
        ),
    };
    let disabled = is_saving || is_complete;
    let onclick = Callback::from(move |_| {
        if !disabled {
            offline::save_all();
        }
    });
    html! {
        <div class="offline">
            <button type="button" class="button" aria-disabled={disabled.to_string()} {onclick}>{ t!("Save for offline use") }</button>
            <p class="hint" role="status">{ message }</p>
            if is_saving {
                <progress aria-label={t!("Saving the site…")} max={status.total.to_string()} value={(status.total - status.missing).to_string()} />
            }
        </div>
    }
}
