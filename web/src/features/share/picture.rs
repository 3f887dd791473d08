//! Shares the run as a picture or an animation, for sites that cannot show a frame.

use crate::features::{Id, Inset, loader};
use crate::widgets::PageContext;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::t;
use quorumscope_model::action::{Navigation, UiAction};
use quorumscope_model::ui::Dialog;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub(super) context: PageContext,
    /// The instant of the link.
    pub(super) moment: Time,
    /// The file name of the saved image.
    pub(super) image: UseStateHandle<Option<String>>,
}

#[component]
pub(super) fn Picture(props: &Props) -> Html {
    loader::use_feature(Id::Export);
    let context = &props.context;
    let image = props.image.setter();
    // Playback goes on behind the dialog, but the picture must show the instant of the link.
    let page = context.clone();
    use_effect_with(props.moment, move |moment| {
        if page.view.clock.playing || page.view.present.now != *moment {
            page.act.emit(Navigation::PauseAt(*moment).into());
        }
    });
    let on_image = use_callback((), move |name: Option<String>, ()| image.set(name));
    html! {
        <div class="as-picture">
            <p>{ t!("For notes, slides and README files: save a picture of this moment, a few pictures that show the run step by step, or an animation of the playback.") }</p>
            { loader::inset(Inset::Pictures(context, &on_image)) }
            <p><button type="button" class="button" onclick={context.on(UiAction::ShowDialog(Some(Dialog::Files)))}>{ t!("Other sizes and time ranges…") }</button></p>
            <p hidden={props.image.is_none()}>{ t!("Put the file beside your document. This Markdown shows it and links it to the run:") }</p>
        </div>
    }
}
