//! Lays out the page as a figure, a small embedded simulation. The layout has one picture, and
//! below it whatever the feature `figure` supplies.

use super::notice;
use crate::browser::loader::post_event;
use crate::features::{Slot, loader};
use crate::player::App;
use crate::player::activity::ActivityProbe;
use crate::player::stage::{phase_bar, ring};
use crate::widgets::PageContext;
use js_sys::Object;
use quorumscope_model::state::features::twin;
use quorumscope_model::ui::Part;
use yew::prelude::*;

/// Renders the whole page. `retry` repeats the downloads that have failed.
pub(super) fn page(app: &App, retry: Callback<MouseEvent>) -> Html {
    let view = &app.state.view;
    let context = &PageContext::of(&app.state);
    let fill = |slot| loader::fill(slot, context);
    let is_complete = app.loading.awaited().next().is_none() && !app.loading.has_failed();
    let figure = view.figure.as_deref();
    let is_drawn = figure.is_some_and(|figure_view| figure_view.is_current)
        && is_complete
        && !view.clock.busy
        && !twin::lags(&app.state);
    let is_used = view.can_undo || figure.is_some_and(|figure_view| figure_view.was_stepped);
    let is_stage_hidden = view.ui.mode.hidden.contains(&Part::Stage);
    // The twin is a second run that is shown beside the first. The first run must not appear alone
    // while its twin is loading.
    let is_twin = twin::takes_stage(&app.state);
    let picture = if is_twin {
        html! { <div class="twins">{ fill(Slot::SecondStage) }</div> }
    } else if is_stage_hidden {
        html! { <section class="deck"><div class="body" id="deck">{ fill(Slot::Bottom) }</div>{ view.ui.tools.menu.map(|_| fill(Slot::Overlay)) }</section> }
    } else {
        html! { <div class="stages">{ ring::ring(context, &app.canvas, fill(Slot::Overlay)) }</div> }
    };
    html! {
        <div class="page">
            { notice::notices(context, app.loading.has_failed().then_some(retry)) }
            <main class="main" tabindex="-1" data-keys={view.ui.selection.current.map(|_| "Escape")} data-drawn={is_drawn.to_string()} data-events={view.present.events.to_string()}>
                <h1 class="visually-hidden">{ view.title() }</h1>
                <div class="top">{ (!is_stage_hidden && !is_twin).then(|| phase_bar::in_figure(context)) }</div>
                { picture }
                <div class="notes">{ fill(Slot::Notes) }</div>
                <div class="controls">{ fill(Slot::MainSettings) }</div>
            </main>
            { fill(Slot::Dialogs) }
            <ActivityProbe />
            <Once event="drawn" is_due={is_drawn} />
            <Once event="used" is_due={is_used} />
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct OnceProps {
    event: &'static str,
    is_due: bool,
}

/// Posts an event to the host page once, after the first render in which the event is due.
#[component]
fn Once(&OnceProps { event, is_due }: &OnceProps) -> Html {
    let is_posted = use_mut_ref(|| false);
    use_effect_with(is_due, move |is_due| {
        if *is_due && !is_posted.replace(true) {
            post_event(event, &Object::new());
        }
    });
    Html::default()
}
