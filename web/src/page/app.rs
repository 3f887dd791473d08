//! The root component: `update` applies every action, and `view` lays out the components.

mod activity;
mod analysis;
mod charts;
mod checker;
mod counterexample;
mod course;
mod dispatch;
mod editing;
mod frame;
mod host;
mod initial;
mod input;
mod lab;
mod later;
mod links;
pub(super) mod loading;
mod narration;
mod navigation;
mod painter;
mod panels;
mod saved_layout;
mod state;
mod sweep;
mod track;
mod view_model;

use crate::action::{Action, Change};
use crate::browser::window::{document, report_panic};
use crate::components::PageContext;
use crate::components::layout::{
    bottom_panel, commentary, header, headline, memory_limit, notice, toolbar,
};
use crate::components::stage::{caption, legend, note, phase_bar, ring, transport};
use crate::page::gesture::Pointers;
use crate::page::startup::Startup;
use crate::run::playback::Playback;
use crate::study::CourseAction;
use crate::ui::Notice;
use crate::ui::{BottomPanel, Panel};
use crate::view::{Ui, View};
use analysis::comparison::Comparison;
use later::Deferred;
use later::slots;
use painter::Painter;
use state::{
    AddressState, EditState, LessonState, LoadState, NarrationState, PlayerState, RenderState,
};
use std::cell::RefCell;
use std::rc::Rc;
use track::Track;
use yew::prelude::*;

/// The DOM is updated at most this often, in milliseconds of wall time.
const RENDER_INTERVAL_MS: f64 = 100.0;
/// The milliseconds of a frame that simulation may take.
pub(super) const SLICE_MS: f64 = 8.0;
/// The time budget for simulating ahead when a run is opened, in milliseconds.
const LOOK_AHEAD_MS: f64 = 50.0;
/// The duration of an event's flash on the stage, in milliseconds of wall time.
pub(super) const FLASH_MS: f64 = 700.0;

/// The root component, which owns the state of the page.
pub struct App {
    track: Track,
    comparison: Option<Comparison>,
    playback: Playback,
    player: PlayerState,
    edits: EditState,
    lesson: LessonState,
    narration: NarrationState,
    ui: Ui,
    notice: Option<Notice>,
    view: Rc<View>,
    render: RenderState,
    painter: Painter,
    pointers: Pointers,
    browser: input::window::Browser,
    address: AddressState,
    host: Option<host::page::HostPage>,
    loading: LoadState,
}

/// The start-up state, which the app takes once.
#[derive(Clone, Properties)]
pub struct AppProps {
    startup: Rc<RefCell<Option<Startup>>>,
}

impl PartialEq for AppProps {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.startup, &other.startup)
    }
}

/// Replaces the static HTML with the app, which continues the running playback.
pub(super) fn mount(startup: Startup) {
    // Yew would install its own panic hook, which shows nothing in the page.
    yew::set_custom_panic_hook(Box::new(report_panic));
    let props = AppProps {
        startup: Rc::new(RefCell::new(Some(startup))),
    };
    let root = document().and_then(|document| document.get_element_by_id("page"));
    match root {
        Some(root) => yew::Renderer::<App>::with_root_and_props(root, props).render(),
        None => yew::Renderer::<App>::with_props(props).render(),
    };
}

impl Component for App {
    type Message = Action;
    type Properties = AppProps;

    fn create(ctx: &Context<Self>) -> Self {
        let Startup {
            session,
            playback,
            requested,
            options,
            limits,
            awaits_input: awaits,
            parser_failed,
            notice,
            reduced_motion,
        } = ctx.props().startup.take().unwrap_or_default();
        let (track, playing) = (Track::of(session), playback.playing);
        let ui = initial::ui(&options, &track.scenario, reduced_motion);
        let view = Rc::new(view_model::initial(&track, &playback, &ui));
        let mut app = Self {
            track,
            comparison: None,
            playback,
            player: PlayerState {
                speed_chosen: options.speed.is_some(),
                looping: limits.looping,
                awaits_input: awaits,
                paused_by_user: !playing,
                ..PlayerState::default()
            },
            edits: EditState::default(),
            lesson: LessonState::default(),
            narration: NarrationState::default(),
            ui,
            notice,
            view,
            render: RenderState::default(),
            painter: Painter::default(),
            pointers: Pointers::default(),
            browser: input::window::Browser::new(ctx.link()),
            address: AddressState::default(),
            host: None,
            loading: LoadState::default(),
        };
        app.narration.bare_address = narration::tour::is_plain_visit();
        app.loading.parser_failed = parser_failed;
        app.restore_panels();
        app.browser.enable_shortcuts(!options.no_shortcuts);
        app.on_run_changed();
        let lesson = options.lesson.clone().filter(|_| !options.locked);
        let own_lesson = options.custom_lesson;
        app.loading.opening = Some((requested, options));
        if app.finish_startup() && parser_failed {
            app.defer(Deferred::Address);
        }
        // A read-only page opens no lesson.
        if own_lesson && lesson.is_some() {
            app.follow_lesson_address();
        } else if let Some((chapter, step)) = lesson {
            let find = CourseAction::Find(chapter.as_str().into(), step);
            app.defer(Deferred::Change(Change::Study(find)));
        }
        app.refresh();
        app
    }

    fn update(&mut self, ctx: &Context<Self>, action: Action) -> bool {
        if !action.is_allowed(self.ui.mode.locked) {
            return false;
        }

        let render = self.dispatch(action);
        self.render.pending |= render;
        // Yew runs effects only when no message is queued, and yields to the browser after 16 ms.
        // On a slow device, a frame in every such pause would starve the effects, so `rendered`
        // requests the next frame instead.
        if !self.render.pending && self.needs_frame() {
            self.browser.request_frame(ctx.link());
        }
        if render {
            self.refresh();
            if let (Some(part), Some(host)) = (later::loaded(), &mut self.host) {
                part.host.notify(host, &self.view);
            }
        }
        render
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        self.render.pending = false;
        if first {
            self.browser
                .observe_resize(ctx.link(), &self.painter.ring_canvas);
            match later::loaded() {
                Some(_) => self.announce_ready(),
                None => loading::request_later(ctx.link()),
            }
        }
        self.painter.attach_canvas();
        if first {
            // The static picture was just replaced, so paint before the next frame.
            self.paint();
        }
        if let Some(region) = self.render.scroll_to.take() {
            input::window::scroll_to(region);
        }
        self.browser.request_frame(ctx.link());
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let view = &self.view;
        let context = &PageContext {
            view: Rc::clone(view),
            act: ctx.link().callback(|action: Action| action),
        };
        let failed = self.loading.failed;
        let is_waiting = view.ui.dialogs.open.is_some() || !self.loading.queued.is_empty();
        let hash = format!("{:016x}", view.present.hash);
        let end = self
            .track
            .session
            .final_hash()
            .map(|end| format!("{end:016x}"));
        html! {
            <div class="page">
                { header::header(context) }
                { notice::notices(context) }
                { memory_limit::memory_limit(context) }
                <main class="main" data-trace-hash={hash} data-events={view.present.events.to_string()} data-ended={view.present.ended.to_string()} data-end-hash={end}>
                    <div class="top">{ slots::broken_protocol(context) }{ commentary::banner(context) }{ headline::headline(context) }{ phase_bar::phase_bar(context) }{ legend::beside(context) }</div>
                    <div class="stages">
                        { ring::ring(context, &self.painter.ring_canvas, slots::menu(context)) }
                        { slots::comparison(context, &self.painter.comparison_canvas) }
                    </div>
                    <div class="notes">{ course::exhibits(context) }{ note::or_caption(context, caption::caption(context)) }</div>
                    <div class="controls">
                        { slots::prompt(context) }
                        { transport::transport(context, slots::script_actions(context)) }
                    </div>
                    { toolbar::toolbar(context, slots::status_line(context), slots::compare_buttons(context)) }
                    { bottom_panel::bottom_panel(context, [&self.painter.diagram_canvas, &self.painter.chart_canvas, &self.painter.second_chart_canvas], slots::replica_logs(context), slots::chart(context), slots::placeholder("inset", !failed)) }
                </main>
                { slots::lab(context) }
                { slots::side(context, failed) }
                { slots::placeholder("floating", is_waiting && !failed) }
                { slots::dialogs(context) }
                <p class="visually-hidden" role="status" aria-live="polite">{ view.announcement.to_string() }</p>
            </div>
        }
    }
}

impl App {
    /// Restores the view encoded in the URL and connects to the embedding page, once the lazy wasm
    /// chunk `later` has loaded. Returns whether this call did so.
    fn finish_startup(&mut self) -> bool {
        let Some(part) = later::loaded() else {
            return false;
        };
        let Some((requested, options)) = self.loading.opening.take() else {
            return false;
        };
        self.host = part.host.connect(&self.browser.link(), &options);
        part.links.restore(self, &requested);
        true
    }

    /// Opens the panels of the last visit, unless a link describes the view.
    fn restore_panels(&mut self) {
        if self.narration.bare_address {
            saved_layout::restore_side_panel(&mut self.ui);
            saved_layout::restore_bottom_panel(&mut self.ui, self.track.scenario.spec.name);
        }
        self.ui.side.panel = self.ui.shown_panel().unwrap_or(Panel::Overview);
    }

    /// Tells the host page, if there is one, that this page is ready.
    fn announce_ready(&mut self) {
        if let (Some(part), Some(host)) = (later::loaded(), &mut self.host) {
            part.host.announce_ready(host, self.notice.as_ref());
        }
    }

    /// Opens the system's default bottom panel, unless the panel is closed.
    fn show_default_bottom_panel(&mut self) {
        if self.ui.bottom.panel != BottomPanel::Hidden {
            self.ui.bottom.panel = BottomPanel::default_visible(
                &self.track.scenario,
                &self.ui.mode.hidden,
                self.ui.mode.hides_faults,
            );
            self.ui.bottom.cursor = None;
        }
    }
}
