//! A live preview of the embedded frame, as a host page will show it.

use gloo_timers::callback::Timeout;
use quorumscope_engine::t;
use yew::prelude::*;

/// How long the link must stay unchanged before the frame loads it, so that typing does not reload
/// the frame for each key.
const DELAY_MS: u32 = 300;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub(super) link: AttrValue,
    pub(super) size: (u16, u16),
}

#[component]
pub(super) fn Preview(props: &Props) -> Html {
    let shown = use_state_eq(|| props.link.clone());
    let setter = shown.setter();
    use_effect_with(props.link.clone(), move |link| {
        let link = link.clone();
        let timeout = Timeout::new(DELAY_MS, move || setter.set(link));
        move || drop(timeout)
    });
    let [width, height] = <[u16; 2]>::from(props.size).map(|length| length.to_string());
    // The key replaces the frame, since a new `src` would add an entry to the history.
    html! {
        <figure class="frame-preview" key={shown.to_string()}>
            <figcaption>{ t!("Preview") }</figcaption>
            <iframe src={(*shown).clone()} title={t!("Preview")} {width} {height} loading="lazy" />
        </figure>
    }
}
