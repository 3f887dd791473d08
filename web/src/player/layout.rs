//! Lays out the page: the header, notices, the stage with its controls, the toolbar, and the
//! containers of the side and bottom panels.
//!
//! The layout has named slots, which features fill once they have loaded. A figure has a smaller
//! layout of its own, so it need not download the code of the full page.

pub(crate) mod bottom_panel;
pub(crate) mod commentary;
mod figure;
pub(crate) mod header;
pub(crate) mod headline;
pub(crate) mod invitation;
pub(crate) mod memory_limit;
pub(crate) mod notice;
pub(crate) mod open_panel;
mod primer;
pub(crate) mod side_panel;
pub(crate) mod toolbar;

use super::App;
use super::activity::ActivityProbe;
use super::stage::{caption, legend, note, phase_bar, ring, transport};
use crate::features::{Id, Slot, loader};
use crate::widgets::PageContext;
use quorumscope_engine::t;
use yew::prelude::*;

/// A function that renders the whole page. Its callback repeats the downloads that have failed.
#[derive(Clone, Copy)]
pub(crate) struct Layout(pub(super) fn(&App, Callback<MouseEvent>) -> Html);

impl Layout {
    /// Loads the layout of a figure, or that of any other page. Returns `None` if the download
    /// fails.
    pub(crate) async fn load(is_figure: bool) -> Option<Self> {
        if is_figure {
            Some(Self(figure::page))
        } else {
            with_controls().await.ok()
        }
    }
}

/// Loads the wasm chunk with the header, the panels and the playback controls, which a figure lacks.
#[cfg(feature = "split")]
#[wasm_split_helpers::wasm_split(layout, fallible)]
fn with_controls() -> Result<Layout, wasm_split_helpers::SplitLoaderError> {
    Ok(Layout(page))
}

#[cfg(not(feature = "split"))]
async fn with_controls() -> Result<Layout, ()> {
    Ok(Layout(page))
}

/// Renders the full page. `retry` repeats the downloads that have failed.
fn page(app: &App, retry: Callback<MouseEvent>) -> Html {
    let App {
        state,
        loading,
        canvas,
        ..
    } = app;
    let view = &state.view;
    let context = &PageContext::of(state);
    let fill = |slot| loader::fill(slot, context);
    let is_loading = loading.awaited().next().is_some();
    let is_screen = view.ui.screen().is_some();
    let is_waiting =
        is_loading && (view.ui.place.dialog.is_some() || state.is_waiting() || is_screen);
    // A screen, such as that of the tour, tells its own story, so the run's announcements are left
    // out.
    let announcement = if is_screen { "" } else { &view.announcement };
    let is_bottom_loading = loading.awaited().any(|id| {
        matches!(
            id,
            Id::Diagram | Id::Charts | Id::Logs | Id::FailureTable | Id::BoundMap
        )
    });
    let has_commentary = view.has_commentary();
    let hash = format!("{:016x}", view.present.hash);
    let end = view.final_hash.map(|end| format!("{end:016x}"));
    html! {
        <div class={classes!("page", is_screen.then_some("one-screen"))}>
            { header::header(context) }
            { notice::notices(context, loading.has_failed().then_some(retry)) }
            { memory_limit::memory_limit(context) }
            { invitation::invitation(context) }
            <main class="main" tabindex="-1" data-keys={view.ui.selection.current.map(|_| "Escape")} inert={is_screen} aria-label={has_commentary.then(|| view.title())} aria-describedby={has_commentary.then_some("scenario-description")}
                data-trace-hash={hash} data-events={view.present.events.to_string()} data-ended={view.present.ended.to_string()} data-end-hash={end}>
                <div class="top">{ fill(Slot::Banner) }{ commentary::banner(context) }{ side_panel::topic(view) }{ headline::headline(context) }{ phase_bar::phase_bar(context) }{ legend::beside(context) }</div>
                <div class="stages">{ ring::ring(context, canvas, fill(Slot::Overlay)) }{ fill(Slot::SecondStage) }</div>
                <div class="notes">{ fill(Slot::Notes) }{ note::or_caption(context, caption::caption(context)) }</div>
                <div class="controls">{ fill(Slot::Prompt) }{ transport::transport(context, fill(Slot::Timeline)) }{ view.ui.mode.has_sliders.then(|| fill(Slot::MainSettings)) }</div>
                { toolbar::toolbar(context) }
                { bottom_panel::bottom_panel(context, is_bottom_loading) }
            </main>
            { fill(Slot::Screen) }
            { fill(Slot::Column) }
            { side_panel::side_panel(context, is_loading) }
            if is_waiting { <p class="placeholder floating" role="status">{ t!("Loading…") }</p> }
            { fill(Slot::Dialogs) }
            <ActivityProbe />
            <p class="visually-hidden" role="status" aria-live="polite">{ announcement }</p>
        </div>
    }
}
