//! The banner that names the settings and arguments that the run ignores. Closing it dismisses the
//! warnings shown, and reveals any further ones.

use crate::features::{Feature, Slot};
use crate::widgets::PageContext;
use quorumscope_engine::t;
use quorumscope_model::edit::ignored;
use yew::prelude::*;

pub(super) struct Entry;

impl Feature for Entry {
    fn view(&self, slot: Slot, context: &PageContext) -> Option<Html> {
        (slot == Slot::Banner).then(|| html! { <Warnings ..context.clone() /> })
    }
}

/// The most warnings that are shown at once.
const MOST: usize = 3;

#[component]
fn Warnings(context: &PageContext) -> Html {
    let scenario = context
        .view
        .may_warn_of_inputs()
        .then_some(context.view.scenario.clone());
    let warnings = use_memo(scenario, |scenario| {
        scenario
            .as_deref()
            .map(ignored::ignored_inputs)
            .unwrap_or_default()
    });
    let dismissed = use_state(Vec::new);
    let remaining = warnings
        .iter()
        .filter(|warning| !dismissed.contains(*warning));
    let shown: Vec<_> = remaining.take(MOST).cloned().collect();
    if shown.is_empty() {
        return Html::default();
    }
    let lines = shown.iter().map(|warning| {
        html! { <li><code>{ warning.path.clone() }</code>{ ": " }{ warning.reason.clone() }</li> }
    });
    let lines: Html = lines.collect();
    let close = move |_| dismissed.set([&dismissed[..], &shown[..]].concat());
    html! {
        <section class="ignored-inputs" aria-label={t!("Ignored inputs")}>
            <div role="status"><ul>{ lines }</ul></div>
            <button type="button" class="button" onclick={close}>{ t!("Close") }</button>
        </section>
    }
}
