//! The root component: `update` applies every action, and `view` lays out the components.

mod activity;
mod analysis;
mod charts;
mod checker;
mod counterexample;
mod course;
mod dispatch;
mod editing;
mod host;
mod input;
mod later;
mod links;
pub(super) mod loading;
mod narration;
mod painter;
mod panels;
mod sweep;
mod track;

use crate::action::{Action, Change, Outside};
use crate::address::Asked;
use crate::address::options::Options;
use crate::address::share::Choice;
use crate::browser::theme;
use crate::browser::window::{document, tell_panic};
use crate::components::PageContext;
use crate::components::layout::{
    bottom_panel, commentary, header, headline, memory_limit, notice, toolbar,
};
use crate::components::stage::{caption, legend, note, ring, transport};
use crate::edit::setup::typical;
use crate::page::gesture::Fingers;
use crate::page::opening::{Opening, second};
use crate::run::focus::Focus;
use crate::run::playback::Playback;
use crate::scene::spacetime::Window;
use crate::study::Learn;
use crate::ui::Notice;
use crate::ui::{Deck, Level, Panel, Place, Unit};
use crate::view::{Clock, Ui, View};
use analysis::comparison::Beside;
use later::slots;
use narration::announcer::Announcer;
use narration::notes::Notes;
use painter::Painter;
use quorumscope_core::engine::base::problem::Problem;
use quorumscope_core::engine::base::time::Time;
use quorumscope_core::engine::scenario::Scenario;
use std::any::Any;
use std::cell::RefCell;
use std::rc::Rc;
use track::Track;
use yew::prelude::*;

/// The tree hears of changes at most this often, in milliseconds of wall time.
const RENDER_EVERY: f64 = 100.0;
/// The milliseconds of a frame that simulation may take.
pub(super) const SLICE_MS: f64 = 8.0;
/// The milliseconds that looking ahead may take when a run is opened.
const AHEAD_MS: f64 = 50.0;
/// The milliseconds of wall time for which a flash stays.
pub(super) const FLASH_MS: f64 = 700.0;

/// The page.
pub struct App {
    track: Track,
    playback: Playback,
    speed_by_hand: bool,
    /// Time stopped because a traitor asks what to send.
    asked: bool,
    /// The address was not read, for want of the part that does.
    unread: bool,
    ui: Ui,
    notice: Option<Notice>,
    refused: Option<Problem>,
    /// The field that the last change was made in, if it has not been left, and when that began.
    editing: Option<(Rc<str>, Time)>,
    view: Rc<View>,
    painter: Painter,
    fingers: Fingers,
    browser: input::window::Browser,
    host: Option<host::page::HostPage>,
    /// What of the address only the later part can carry out, until that is here.
    pending: Option<(Asked, Options)>,
    /// Whether the run begins again at its end.
    looping: bool,
    /// What was to be done before the later part came.
    waiting: Vec<Action>,
    /// The later part of the page did not come.
    alone: bool,
    /// Time stands where somebody put it, and did not stop by itself.
    stands: bool,
    /// The link and what of the page stands in the address.
    written: Option<(Rc<str>, Choice)>,
    /// The run and the place in the course from which an address with a lesson was followed. While
    /// they are shown, that address stays, so that a reload tries it again.
    held_address: Option<(Rc<Scenario>, Option<Rc<str>>)>,
    /// Somebody came by the bare address.
    newcomer: bool,
    /// Time goes on when the menu closes.
    held: bool,
    /// When something was done to the run by hand, if that was the last change.
    by_hand: Option<Time>,
    /// Why that did no harm, if it did none.
    finding: Option<editing::no_effect::Finding>,
    rendered_at: f64,
    /// A render has been requested, and its effects have not run yet.
    rendering: bool,
    announcer: Announcer,
    notes: Notes,
    /// The present instant was reached by a step, so that the caption tells all of it.
    stepped: bool,
    /// The `Evaluation` of a lesson's step, which executes in the background. Its type is erased, so
    /// that its code is loaded only with the course.
    lab: Option<Box<dyn Any>>,
    /// The run that stands beside this one.
    beside: Option<Beside>,
    /// The scenario that was last compared with a lesson's step.
    judged: Option<Rc<Scenario>>,
    /// What is to be scrolled to, once the tree shows what was opened with it.
    brings: Option<Place>,
}

/// What the app takes over when it comes: taken once.
#[derive(Clone, Properties)]
pub struct Handed {
    opening: Rc<RefCell<Option<Opening>>>,
}

impl PartialEq for Handed {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.opening, &other.opening)
    }
}

/// Puts the app in the place of what the host sent; it plays on from here.
pub(super) fn mount(opening: Opening) {
    // The renderer has a hook of its own, which tells nobody.
    yew::set_custom_panic_hook(Box::new(tell_panic));
    let handed = Handed {
        opening: Rc::new(RefCell::new(Some(opening))),
    };
    let place = document().and_then(|document| document.get_element_by_id("page"));
    match place {
        Some(place) => yew::Renderer::<App>::with_root_and_props(place, handed).render(),
        None => yew::Renderer::<App>::with_props(handed).render(),
    };
}

impl Component for App {
    type Message = Action;
    type Properties = Handed;

    fn create(ctx: &Context<Self>) -> Self {
        let Opening {
            session,
            playback,
            asked,
            options,
            rounds,
            asks,
            unread,
            notice,
            reduced_motion,
        } = ctx.props().opening.take().unwrap_or_default();
        let (track, playing) = (Track::of(session), playback.playing);
        let ui = blank_ui(&options, &track.scenario, reduced_motion);
        let view = Rc::new(blank_view(&track, &playback, &ui));
        let mut app = Self {
            track,
            speed_by_hand: options.speed.is_some(),
            asked: asks,
            unread,
            playback,
            ui,
            notice,
            refused: None,
            editing: None,
            view,
            painter: Painter::default(),
            fingers: Fingers::default(),
            browser: input::window::Browser::new(ctx.link()),
            host: None,
            pending: None,
            looping: rounds.looping,
            waiting: Vec::new(),
            alone: false,
            stands: !playing,
            written: None,
            held_address: None,
            newcomer: narration::tour::is_newcomer(),
            held: false,
            by_hand: None,
            finding: None,
            rendered_at: 0.0,
            rendering: false,
            announcer: Announcer::default(),
            notes: Notes::default(),
            stepped: false,
            lab: None,
            beside: None,
            judged: None,
            brings: None,
        };
        app.browser.letters_are_keys(!options.quiet);
        app.opened();
        let lesson = options.lesson.clone().filter(|_| !options.locked);
        let own_lesson = options.own_lesson;
        app.pending = Some((asked, options));
        if let Some(part) = later::here() {
            app.finish_opening();
            if unread {
                part.editing
                    .apply(&mut app, Action::Outside(Outside::Address));
            }
        }
        // What is only to be watched, or keeps a secret, stays as it is.
        if own_lesson && lesson.is_some() {
            app.follow_lesson_address();
        } else if let Some((chapter, step)) = lesson {
            let find = Learn::Find(chapter.as_str().into(), step);
            app.carry_out(Change::Study(find).into());
        }
        app.refresh();
        app
    }

    fn update(&mut self, ctx: &Context<Self>, action: Action) -> bool {
        if !action.is_allowed(self.ui.locked) {
            return false;
        }
        if let Action::Outside(Outside::Fetch) = action {
            loading::request_later(ctx.link());
        }
        let show = self.react(action);
        self.rendering |= show;
        // Yew runs effects only when no message is queued, and yields to the browser after 16 ms.
        // On a slow device, a frame in every such pause would starve the effects, so `rendered`
        // requests the next frame instead.
        if !self.rendering && self.restless() {
            self.browser.wake(ctx.link());
        }
        if show {
            self.refresh();
            if let (Some(part), Some(host)) = (later::here(), &mut self.host) {
                part.host.notify(host, &self.view);
            }
        }
        show
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        self.rendering = false;
        if first {
            self.browser.watch(ctx.link(), &self.painter.ring_canvas);
            match later::here() {
                Some(_) => self.greet(),
                None => loading::request_later(ctx.link()),
            }
        }
        self.painter.hang();
        if first {
            // What stood here before is gone: no frame without a picture.
            self.paint();
        }
        if let Some(place) = self.brings.take() {
            input::window::bring(place);
        }
        self.browser.wake(ctx.link());
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let view = &self.view;
        let context = &PageContext {
            view: Rc::clone(view),
            act: ctx.link().callback(|action: Action| action),
        };
        let hash = format!("{:016x}", view.present.hash);
        let end = self.track.session.end().map(|end| format!("{end:016x}"));
        html! {
            <div class="floor">
                { header::header(context) }
                { notice::notices(context) }
                { memory_limit::memory_limit(context) }
                <main class="main" data-trace-hash={hash} data-events={view.present.events.to_string()} data-ended={view.present.ended.to_string()} data-end-hash={end}>
                    <div class="top">{ slots::broken_protocol(context) }{ commentary::banner(context) }{ headline::headline(context) }</div>
                    <div class="stages">
                        { ring::ring(context, &self.painter.ring_canvas, slots::menu(context)) }
                        { slots::comparison(context, &self.painter.beside_canvas) }
                    </div>
                    <div class="notes">
                        { toolbar::toolbar(context, legend::legend(context), slots::status_line(context), slots::compare_buttons(context)) }
                        { legend::beside(context) }
                        { note::or_caption(context, caption::caption(context)) }
                    </div>
                    { slots::next_step(context) }
                    <div class="desk">
                        { slots::prompt(context) }
                        { transport::transport(context, slots::script_actions(context)) }
                    </div>
                    { bottom_panel::bottom_panel(context, [&self.painter.diagram_canvas, &self.painter.chart_canvas, &self.painter.second_chart_canvas], slots::ledger(context), slots::chart(context)) }
                </main>
                { slots::side(context, self.alone) }
                { slots::dialogs(context) }
                <p class="visually-hidden" role="status" aria-live="polite">{ view.announced.to_string() }</p>
            </div>
        }
    }
}

impl App {
    /// Shows what the link says and opens the line to the host page; both need the later part.
    /// Whether that was still to be done.
    fn finish_opening(&mut self) -> bool {
        let Some(part) = later::here() else {
            return false;
        };
        let Some((asked, options)) = self.pending.take() else {
            return false;
        };
        self.host = part.host.connect(&self.browser.link(), &options);
        part.links.restore(self, &asked);
        true
    }

    /// Tells the host page, if there is one, that this page is ready.
    fn greet(&mut self) {
        if let (Some(part), Some(host)) = (later::here(), &mut self.host) {
            part.host.greet(host, self.notice.as_ref());
        }
    }

    /// Opens the usual tab of the system that runs, unless the deck is shut.
    fn show_usual_deck(&mut self) {
        if self.ui.deck != Deck::Shut {
            let system = self.track.scenario.spec.name;
            self.ui.deck = Deck::among(system, &self.ui.hidden, self.ui.secret);
            self.ui.reading = None;
        }
    }
}

/// The panel that the address names, or the first that it does not hide.
fn first_panel(options: &Options) -> Panel {
    let named = |panel: &&(&str, Panel)| options.views.contains(&panel.0);
    let shown = |panel: &&(&str, Panel)| !options.hidden.contains(&panel.0);
    let mut all = Panel::ALL.iter();
    let found = all.clone().find(named).or_else(|| all.find(shown));
    found.map_or(Panel::Setup, |(_, panel)| *panel)
}

/// What the address wants below the stage.
fn first_deck(options: &Options, system: &str) -> Deck {
    let wants = |name| options.views.contains(&name);
    match (wants("spacetime"), wants("ledger")) {
        (true, _) => Deck::SpaceTime,
        (_, true) => Deck::Ledger,
        _ if !options.shows_deck() || wants("ring") && !wants("charts") => Deck::Shut,
        _ => Deck::among(system, &options.hidden, options.secret),
    }
}

/// The page as it opens.
fn blank_ui(options: &Options, scenario: &Scenario, reduced_motion: bool) -> Ui {
    Ui {
        selected: None,
        before: Vec::new(),
        panel: first_panel(options),
        level: Level::First,
        theme: theme::worn(),
        embed: options.embed,
        sideless: options.is_bare_frame()
            && !Panel::ALL
                .iter()
                .any(|(name, _)| options.views.contains(name)),
        reduced_motion,
        hidden: options.hidden.as_slice().into(),
        locked: options.locked,
        secret: options.secret,
        deck: first_deck(options, scenario.spec.name),
        through: None,
        fault: None,
        draft: None,
        unfolded: Vec::new(),
        latencies: Vec::new(),
        menu: None,
        carried: None,
        unit: Unit::Event,
        column: None,
        row: 0,
        by_lag: false,
        revealed: false,
        stamps: None,
        reading: None,
        pointed: None,
        stage: (0.0, 0.0),
        letters: !options.quiet,
        dialog: None,
        sweep: None,
        rejected: None,
        lesson_to_edit: None,
        window: Window::opening(scenario, typical(&scenario.latency)),
        cutting: false,
        stroke: None,
        under: None,
        round: (
            options.round.map(|r| second(r.0)),
            options.round.map(|r| second(r.1)),
        ),
        tour: None,
        study: None,
        beside: options.beside.clone(),
        projector: options.projector,
        scale: 1.0,
        text: 1.0,
        wide: false,
        narrow: false,
    }
}

fn clock(track: &Track, playback: &Playback) -> Clock {
    let (session, rest) = (&track.session, track.rest());
    let (horizon, complete) = session.horizon();
    Clock {
        playing: playback.playing,
        pace: playback.pace,
        speed: playback.speed(),
        rate: playback.rate(),
        horizon: rest.map_or(horizon, |rest| rest.max(session.now())),
        complete,
        rest,
        busy: session.busy(),
        quiet: playback.quiet(),
        outgrew: session.outgrew(),
        bare: session.is_bare(),
    }
}

fn blank_view(track: &Track, playback: &Playback, ui: &Ui) -> View {
    View {
        version: 0,
        present: Rc::clone(&track.present),
        scenario: Rc::clone(&track.told),
        reader: track.session.reader(),
        ghost: None,
        beside: None,
        both: Time::ZERO,
        forecast: None,
        ticks: [].into(),
        again: [].into(),
        can_undo: false,
        can_redo: false,
        preset: None,
        link: "".into(),
        end: None,
        same: false,
        clock: clock(track, playback),
        ui: ui.clone(),
        notice: None,
        refused: None,
        announced: "".into(),
        told: None,
        notes: [].into(),
        note: None,
        fresh: false,
        harmless: None,
        broken: [].into(),
        focus: Focus::default(),
        details: None,
        heard: None,
        plot: None,
        prospect: None,
    }
}
