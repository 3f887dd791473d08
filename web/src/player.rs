//! The player, which is the root component of the page: the stage, the caption and the playback
//! controls, in a layout whose slots the features fill.
//!
//! The player makes no decisions of its own. It passes every action to the model's `update`,
//! performs the effects that come back, and downloads the features that the new state needs. It
//! renders again only if the model's view has changed.

mod activity;
mod effects;
mod input;
mod layout;
mod loading;
mod stage;

pub(crate) use layout::Layout;

use crate::browser::environment::Window;
use crate::browser::loader::is_suspended;
use crate::browser::stage_painter::StagePainter;
use crate::browser::theme::Theme;
use crate::browser::{app, sight, tasks, typeface, window};
use crate::features::{Id, loader};
use input::window::Browser;
use loading::Loading;
use quorumscope_course::library::TOUR;
use quorumscope_model::action::{Action, External};
use quorumscope_model::state::startup::Startup;
use quorumscope_model::state::{State, update};
use quorumscope_model::ui::PageRegion;
use quorumscope_session::playback::PlaybackCommand;
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

/// The root component, which owns the state of the page.
struct App {
    state: State,
    browser: Browser,
    loading: Loading,
    canvas: NodeRef,
    stage: StagePainter,
    /// The colours and the text size. This is `None` after a change, until the next paint reads
    /// them again.
    theme: Option<Rc<Theme>>,
    /// Whether a render has been requested, and its effects have not run yet.
    is_rendering: bool,
    /// The region to scroll to after the next render.
    scroll_to: Option<PageRegion>,
}

/// What the root component reacts to.
enum Message {
    Action(Action),
    /// A feature's download has succeeded or failed.
    Settled(Id),
    /// Repeats the downloads that have failed.
    Retry,
    /// Prefetches a feature, if the page is idle.
    FetchAhead,
    /// The embedded page has entered or left the host page's viewport.
    SightChanged,
    /// A canvas has entered or left the view, or has another size.
    CanvasChanged,
    /// The page's typeface has arrived, and has been measured.
    TypefaceLoaded,
}

/// The start-up state, which the app takes once.
#[derive(Clone, Properties)]
struct AppProps {
    startup: Rc<RefCell<Option<Startup>>>,
    layout: Layout,
}

impl PartialEq for AppProps {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.startup, &other.startup)
    }
}

/// Returns the features that must be loaded before the player replaces the static page.
pub(crate) fn prerequisites(startup: &Startup) -> &'static [Id] {
    let options = &startup.options;
    // If the initial run is about to be replaced, the user must not act on it.
    if startup.parser_failed {
        &[Id::Links]
    } else if let Some((name, _)) = options.lesson.as_ref()
        && !options.locked
    {
        match name.as_str() {
            TOUR => &[Id::Links, Id::Screen],
            _ => &[Id::Links, Id::Lesson],
        }
    } else if options.figure.is_some() {
        &[Id::Figure]
    } else if options.embed && !options.shows_sliders() || options.locked {
        &[]
    } else {
        // If the main settings arrived later, they would push the side panel's other contents down.
        &[Id::Overview]
    }
}

/// Replaces the static HTML with the player, which continues the running playback.
pub(crate) fn mount(startup: Startup, layout: Layout) {
    // Yew would install its own panic hook, which shows nothing in the page.
    yew::set_custom_panic_hook(Box::new(window::report_panic));
    let props = AppProps {
        startup: Rc::new(RefCell::new(Some(startup))),
        layout,
    };
    match window::document().and_then(|document| document.get_element_by_id("page")) {
        Some(root) => yew::Renderer::<App>::with_root_and_props(root, props).render(),
        None => yew::Renderer::<App>::with_props(props).render(),
    };
}

impl App {
    /// Applies an action to the state, performs the resulting effects, and requests the features
    /// that are now needed.
    fn apply(&mut self, ctx: &Context<Self>, action: Action) {
        match action {
            Action::External(External::Frame(wall)) => self.browser.on_frame(wall),
            // A resize may have changed the text size too.
            Action::External(External::Resized { .. } | External::ThemeChanged(_)) => {
                self.theme = None;
            }
            _ => {}
        }
        // Install the controllers of the loaded features, so that they see this action.
        for (id, feature) in loader::loaded() {
            if let Some(controller) = feature.controller() {
                self.state.install(id as usize, controller);
            }
        }
        for effect in update(&mut self.state, action) {
            self.perform(effect);
        }
        self.loading.request_needed(&self.state, ctx.link());
    }
}

impl Component for App {
    type Message = Message;
    type Properties = AppProps;

    fn create(ctx: &Context<Self>) -> Self {
        app::connect(ctx.link().callback(Message::Action));
        let startup = ctx
            .props()
            .startup
            .take()
            .expect("the root is created once");
        let link = ctx.link().clone();
        sight::start(move || link.send_message(Message::CanvasChanged));
        let on_typeface = ctx.link().callback(|()| Message::TypefaceLoaded);
        tasks::spawn(async move {
            if typeface::load().await.is_some() {
                on_typeface.emit(());
            }
        });
        let stage = StagePainter::default();
        let mut app = Self {
            state: State::new(startup, Rc::new(Window)),
            browser: Browser::new(ctx.link().callback(|()| Message::SightChanged)),
            loading: Loading::default(),
            canvas: stage.surface.node.clone(),
            stage,
            theme: None,
            is_rendering: false,
            scroll_to: None,
        };
        app.apply(ctx, External::FeaturesChanged.into());
        app.loading.request_ahead(&app.state, ctx.link());
        app
    }

    fn update(&mut self, ctx: &Context<Self>, message: Message) -> bool {
        let rendered_version = self.state.view.version;
        self.state
            .playback
            .apply(PlaybackCommand::Suspend(is_suspended()));
        match message {
            Message::CanvasChanged if !self.is_rendering => self.browser.request_frame(),
            Message::SightChanged | Message::CanvasChanged => {}
            Message::Action(action) => self.apply(ctx, action),
            Message::TypefaceLoaded => {
                // With a new theme, each canvas is painted even if its scene is the same.
                self.theme = None;
                self.apply(ctx, External::Repaint.into());
            }
            Message::Settled(id) => {
                if self.loading.settle(id, &mut self.state) {
                    self.apply(ctx, External::FeaturesChanged.into());
                }
            }
            Message::Retry => {
                self.loading.forget_failures();
                self.apply(ctx, External::FeaturesChanged.into());
            }
            Message::FetchAhead => self.loading.request_ahead(&self.state, ctx.link()),
        }
        // Yew runs effects only when no message is queued, and yields to the browser after 16 ms.
        // On a slow device, a frame in every such pause would starve the effects, so `rendered`
        // requests the next frame instead.
        if !self.is_rendering && (self.state.needs_frame() || self.browser.history.is_pending()) {
            self.browser.request_frame();
        }
        self.state.view.version != rendered_version
    }

    fn rendered(&mut self, _: &Context<Self>, is_first: bool) {
        self.is_rendering = false;
        if is_first {
            self.browser.observe_resize(&self.canvas);
            // The static picture was just replaced, so paint before the next frame.
            self.paint();
        }
        // The region may belong to a feature that is still loading, or need a seek to finish.
        let is_ready = |region: &mut PageRegion| {
            self.loading.awaited().next().is_none()
                && !(*region == PageRegion::Reason && self.state.view.awaits_reason())
        };
        if let Some(region) = self.scroll_to.take_if(is_ready) {
            input::window::scroll_to(region);
        }
        self.browser.focus.check_soon();
        self.browser.request_frame();
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        (ctx.props().layout.0)(self, ctx.link().callback(|_| Message::Retry))
    }
}
