//! Provides what the audit, the game and the help share: the marks on accused nodes, and the
//! loading of the auditor.

use crate::browser::{parts, tasks, window};
use quorumscope_engine::registry;
use quorumscope_engine::t;
use quorumscope_model::evidence::Standing;
use quorumscope_systems as systems;
use yew::prelude::*;

/// The outline of a seal, with twelve points.
const SEAL: &str = "M12 .5l2.4 2.6 3.4-1.1.8 3.4 3.4.8-1.1 3.4 2.6 2.4-2.6 2.4 1.1 3.4-3.4.8-.8 3.4\
    -3.4-1.1-2.4 2.6-2.4-2.6-3.4 1.1-.8-3.4-3.4-.8 1.1-3.4-2.6-2.4 2.6-2.4-1.1-3.4 3.4-.8.8-3.4 3.4 1.1z";

/// Renders the mark of a node's standing: "?" if it is suspected, "!" if it is known to be faulty,
/// and a seal if that is proved. The mark is hidden from screen readers, so the caller must say
/// what it means.
pub(crate) fn mark(standing: Standing) -> Html {
    let sign = |sign: &'static str, paper: &'static str, ink: &'static str| {
        html! {
            <>
                <circle cx="12" cy="12" r="10.5" style={format!("fill:var({paper});stroke:var(--warn);stroke-width:1.5")} />
                <text x="12" y="17.5" style={format!("fill:var({ink});font:700 15px var(--sans);text-anchor:middle")}>{ sign }</text>
            </>
        }
    };
    let picture = match standing {
        Standing::Suspected => sign("?", "--warn-wash", "--warn"),
        Standing::Known => sign("!", "--warn", "--surface"),
        Standing::Proved => html! {
            <><path d={SEAL} style="fill:var(--bad)" /><path d="M12 5.5a6.5 6.5 0 1 0 .01 0M9.5 9.5l5 5m0-5l-5 5" style="fill:none;stroke:var(--surface);stroke-width:1.5;stroke-linecap:round" /></>
        },
    };
    html! { <svg class="standing" viewBox="0 0 24 24" width="24" height="24" aria-hidden="true">{ picture }</svg> }
}

/// Loads a system's auditor while it `is_needed`. Returns the placeholder or the error to show
/// until the auditor has arrived.
#[hook]
pub(crate) fn use_auditor(system: &'static str, is_needed: bool) -> Option<Html> {
    let missing = registry::system(system)
        .missing_to_show()
        .or_else(systems::absent_auditor)
        .filter(|_| is_needed);
    let has_failed = use_state(|| false);
    let setter = has_failed.setter();
    use_effect_with(missing, move |missing| {
        if let Some(absent) = *missing {
            setter.set(false);
            tasks::spawn(async move { setter.set(!parts::fetch(absent).await) });
        }
    });
    missing.map(|_| if *has_failed {
        html! { <p role="alert">{ window::with_cause(t!("The logs could not be loaded.")) }</p> }
    } else {
        html! { <p class="placeholder" role="status">{ t!("Loading…") }</p> }
    })
}
