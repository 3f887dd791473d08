//! Starts the page, and plays the run until the player has loaded.
//!
//! The first download is small. It has only enough code to read the address, simulate the run and
//! paint it on the canvas of the static HTML page. Meanwhile the player, which is the Yew
//! application with all controls, is downloaded. It then takes over the same session, so the run
//! continues where it was.

use super::startup;
use crate::browser::loader::is_suspended;
use crate::browser::stage_painter::StagePainter;
use crate::browser::theme::{self, Theme};
use crate::browser::window::{self, deadline};
use crate::browser::{chapters, language, parts};
use crate::features::{Id, loader};
use crate::player::{self, Layout};
use gloo_render::{AnimationFrame, request_animation_frame};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::t;
use quorumscope_model::state::SLICE_MS;
use quorumscope_model::state::startup::Startup;
use quorumscope_scene::stage_view::StageView;
use quorumscope_session::board::ActiveNodes;
use quorumscope_session::playback::FLASH_MS;
use quorumscope_session::playback::PlaybackCommand;
use quorumscope_session::present::Present;
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::HtmlCanvasElement;

/// Loads the wasm chunk with the player, which then replaces the static page.
#[cfg(feature = "split")]
#[wasm_split_helpers::wasm_split(player, fallible)]
fn mount(prelude: Rc<EarlyPlayback>) -> Result<(), wasm_split_helpers::SplitLoaderError> {
    prelude.hand_over();
    Ok(())
}

/// Replaces the static page with the player at once, in a build without code splitting.
#[cfg(not(feature = "split"))]
async fn mount(playback: Rc<EarlyPlayback>) -> Result<(), ()> {
    playback.hand_over();
    Ok(())
}

/// Installs the panic hook, and starts the page.
pub fn start() {
    // Yew installs its own panic hook unless it is given ours.
    yew::set_custom_panic_hook(Box::new(window::report_panic));
    #[cfg(feature = "echo")]
    quorumscope_systems::add(quorumscope_echo::SYSTEM);
    wasm_bindgen_futures::spawn_local(async {
        let has_catalogue = language::load("").await;
        #[cfg(not(feature = "split"))]
        language::load_built_in_systems().await;
        let startup = startup::of_address().await;
        startup::apply_layout_classes(&startup.options);
        theme::set_projector_mode(startup.options.projector);

        // Play the run on the static page while the player loads.
        show_status(match startup.options.lesson {
            Some(_) => t!("The controls are loading…"),
            None => t!("The run is playing; the controls are loading…"),
        });
        let playback = Rc::new(EarlyPlayback::new(startup));
        if !chapters::is_run_withheld() {
            playback.play();
        }
        if !has_catalogue {
            window::report_load_failure(CATALOGUE_FAILED);
        }

        if mount(Rc::clone(&playback)).await.is_err() {
            report_missing_controls();
        }
    });
}

/// Tells the user that the player, or a part that it needs, has failed to load.
fn report_missing_controls() {
    show_status(t!("The run is playing."));
    window::report_load_failure(t!(
        "The controls could not be loaded. The run keeps playing."
    ));
}

/// The message that is shown if the translation catalogue fails to load.
const CATALOGUE_FAILED: &str =
    "The texts in your language could not be loaded. The page is shown in English.";

/// The frame loop that plays the run until the player has loaded.
struct EarlyPlayback {
    /// The features that the player's first screen needs.
    prerequisites: &'static [Id],
    is_figure: bool,
    run: Cell<Option<EarlyRun>>,
    next: Cell<Option<AnimationFrame>>,
}

impl EarlyPlayback {
    fn new(startup: Startup) -> Self {
        Self {
            prerequisites: player::prerequisites(&startup),
            is_figure: startup.options.figure.is_some(),
            run: Cell::new(Some(EarlyRun::new(startup))),
            next: Cell::default(),
        }
    }

    /// Starts the animation frame loop.
    fn play(self: &Rc<Self>) {
        let this = Rc::clone(self);
        self.next.set(Some(request_animation_frame(move |wall| {
            if let Some(mut run) = this.run.take() {
                run.frame(wall);
                this.run.set(Some(run));
                this.play();
            }
        })));
    }

    /// Loads what the player's first screen needs, then stops the frame loop and mounts the player.
    fn hand_over(self: Rc<Self>) {
        wasm_bindgen_futures::spawn_local(async move {
            // The player and its features read the declarations of every loaded system.
            if !parts::complete_systems().await {
                return report_missing_controls();
            }
            let Some(layout) = Layout::load(self.is_figure).await else {
                return report_missing_controls();
            };
            // A failure can be ignored here, because the player reports a feature that does not
            // load.
            for id in self.prerequisites {
                loader::load(*id).await;
            }
            for (name, id) in [("compare", Id::Compare), ("lab", Id::Lab)] {
                if chapters::awaits_feature(name) {
                    loader::load(id).await;
                }
            }
            chapters::fetch_addressed().await;
            self.next.take();
            window::translate_loader_notices();
            if let Some(run) = self.run.take() {
                player::mount(run.startup, layout);
            }
        });
    }
}

/// The run that is painted on the static page's canvas.
struct EarlyRun {
    startup: Startup,
    painter: StagePainter,
    theme: Option<Rc<Theme>>,
    /// The latest state of the run, with the session's version at which it was built.
    present: ((u64, u64), Present),
}

impl EarlyRun {
    fn new(startup: Startup) -> Self {
        let mut painter = StagePainter::default();
        painter.surface.element = canvas();
        Self {
            present: (
                startup.session.version(),
                startup.session.present(Span::ZERO),
            ),
            startup,
            painter,
            theme: Theme::read().map(Rc::new),
        }
    }

    /// Advances the run to the wall time `wall`, and paints it.
    fn frame(&mut self, wall: f64) {
        let Startup {
            session,
            playback,
            reduced_motion,
            limits,
            ..
        } = &mut self.startup;
        playback.apply(PlaybackCommand::Suspend(is_suspended()));
        let elapsed = playback.begin_frame(wall);
        let slice_end = deadline(SLICE_MS);
        if let Some(reason) =
            playback.play_frame(session, limits, elapsed, &mut || !slice_end.passed())
        {
            playback.apply(PlaybackCommand::Pause(reason));
        }
        let flash_us = FLASH_MS * playback.micros_per_ms();
        // Rebuild the description of the instant only if it is out of date.
        if self.present.0 != session.version() || self.present.1.is_outdated(session.now()) {
            let before = &self.present.1;
            let recent = Span(flash_us as u64);
            let present = session.present_after(before, recent, ActiveNodes::default());
            self.present = (session.version(), present);
        }
        let stage_view = StageView {
            reduced_motion: *reduced_motion,
            flash_micros: flash_us,
            ..StageView::still(session.now())
        };
        // The wall time serves as the version, so that the scene is built anew in every frame.
        if let Some(theme) = &self.theme {
            self.painter
                .paint(wall.to_bits(), &self.present.1, &stage_view, theme);
        }
    }
}

/// Shows a status text in the static page's phase bar.
fn show_status(text: &str) {
    let element = window::document()
        .and_then(|document| document.query_selector("#page .phases").ok().flatten());
    if let Some(element) = element {
        element.set_text_content(Some(text));
    }
}

/// Removes the placeholder picture from the static page, and returns the page's canvas.
fn canvas() -> Option<HtmlCanvasElement> {
    let document = window::document()?;
    let canvas = document.query_selector("#page .stage canvas").ok()??;
    if let Ok(Some(placeholder)) = document.query_selector("#page .stage .stills") {
        placeholder.remove();
    }
    canvas.dyn_into().ok()
}
