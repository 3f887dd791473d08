//! The list "Why distribute?", which gives reasons to distribute a system. Each reason opens a
//! demo.

use crate::browser::tasks;
use crate::widgets::{PageContext, preset, topic};
use quorumscope_engine::{t, text};
use quorumscope_model::action::{Change, UiAction};
use yew::prelude::*;

/// The preset and the question of each demo. The demos themselves are loaded with their systems.
const DEMOS: [[&str; 2]; 5] = [
    ["scaling", text!("What if one server cannot keep up?")],
    ["availability", text!("What if the server crashes?")],
    ["caching", text!("What if the readers are far away?")],
    ["parallelism", text!("What if one machine is too slow?")],
    ["provider", text!("What if your provider fails?")],
];

pub(super) fn list(context: &PageContext) -> Html {
    let button = |[name, question]: [&'static str; 2]| {
        let act = context.act.clone();
        let onclick = move |_| {
            let act = act.clone();
            act.emit(UiAction::ShowDialog(None).into());
            tasks::spawn(async move {
                if let Some(demo) = preset::load(&act, name).await {
                    act.emit(Change::Watch(demo.scenario().into()).into());
                }
            });
        };
        html! { <button type="button" {onclick}><b>{ topic::title(name) }</b><span>{ t(question) }</span></button> }
    };
    html! { <section class="demos"><h3>{ t!("Why distribute?") }</h3>{ for DEMOS.map(button) }</section> }
}

#[cfg(test)]
mod tests {
    use quorumscope_engine::registry;
    use quorumscope_systems::LISTED;

    #[test]
    fn every_demo_is_listed() {
        let all = LISTED
            .iter()
            .flat_map(|system| registry::system(system.name).demos());
        // The list opens the simpler run of this topic.
        let all = all.filter(|demo| demo.name != "delegation");
        let mut all = Vec::from_iter(all.map(|demo| demo.name));
        let mut listed = super::DEMOS.map(|[name, ..]| name);
        all.sort_unstable();
        listed.sort_unstable();
        assert_eq!(all, listed);
        assert!(
            all.into_iter()
                .all(|name| super::topic::title(name).is_some())
        );
    }
}
