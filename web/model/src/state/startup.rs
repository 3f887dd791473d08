//! Opens the first run of the page, from what the address asks for.
//!
//! A `Startup` can play before the player has loaded, and `State::new` later takes it over. It
//! decides whether playback starts by itself, and words the notice about an invalid address.

use super::Environment;
use crate::address::RequestedRun;
use crate::address::options::{Options, from_seconds};
use crate::ui::Notice;
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::t;
use quorumscope_session::exercise::Concealment;
use quorumscope_session::memory;
use quorumscope_session::playback::{Limits, Pause, Playback, PlaybackCommand, default_speed};
use quorumscope_session::session::Session;

/// The run and options that the page starts with.
pub struct Startup {
    /// The run.
    pub session: Session,
    /// The playback clock of the run.
    pub playback: Playback,
    /// What the address says about the run.
    pub requested: RequestedRun,
    /// What the address says about the page.
    pub options: Options,
    /// The limits on playback until the player has loaded.
    pub limits: Limits,
    /// Whether the address parser failed to load.
    pub parser_failed: bool,
    /// The notice about invalid parts of the address.
    pub notice: Option<Notice>,
    /// Whether the user prefers reduced motion.
    pub reduced_motion: bool,
}

impl Startup {
    /// Opens the run that was read from an address. If reading failed, opens the default run with a
    /// notice of the error.
    #[must_use]
    pub fn of(
        mut options: Options,
        read: Result<RequestedRun, Problem>,
        environment: &dyn Environment,
    ) -> Self {
        let (mut requested, notice) = match read {
            Ok(requested) => {
                let notice = ignored_notice(&options.errors, &requested);
                (requested, notice)
            }
            Err(problem) => {
                let mut bare = RequestedRun::bare();
                std::mem::swap(&mut bare.view, &mut options.view);
                (bare, Some(cannot_open(&problem)))
            }
        };
        // A figure gets no outdated notes back, because it would tell them as its steps.
        if options.figure.is_none() {
            requested.restore_notes();
        }
        let reduced_motion = options.reduced_motion || environment.prefers_reduced_motion();
        let moment = requested.view.moment;
        let is_at_chosen_moment = moment.is_some() && !requested.view.plays;
        if options.figure.is_some() {
            // A figure's author may have packed their moment with the run.
            options.view.moment = moment.filter(|_| is_at_chosen_moment);
        }
        let has_reason_to_wait =
            notice.is_some() || is_at_chosen_moment || options.lesson.is_some();
        let pauses_by_default = options.embed || reduced_motion || has_reason_to_wait;
        let mut playback = Playback::default();
        let usual = || default_speed(&requested.scenario);
        playback.apply(PlaybackCommand::FitSpeed(
            requested.speed.unwrap_or_else(usual),
        ));
        playback.apply(PlaybackCommand::Loop(options.looping));
        requested.view.set_pacing(&mut playback);
        let asks_for_pause = options.autoplay == Some(false) || is_at_chosen_moment;
        playback.apply(if options.autoplay.unwrap_or(!pauses_by_default) {
            PlaybackCommand::Play
        } else if asks_for_pause && !options.shows_sliders() {
            PlaybackCommand::Pause(Pause::User)
        } else {
            // A frame with sliders uses a pause after which a slider still replays the run. A
            // slider that shows no effect would seem broken.
            PlaybackCommand::Pause(Pause::Moment)
        });
        // Only the player can show the author's notes, so playback waits at the first note until
        // the player has loaded.
        let note = requested
            .scenario
            .note_times()
            .find(|at| Some(*at) >= moment);
        let limits = Limits {
            note,
            range: (
                options.loop_range.map(|range| from_seconds(range.0)),
                options.loop_range.map(|range| from_seconds(range.1)),
            ),
            read_only: options.locked,
            ..Limits::default()
        };
        let budget = memory::budget().on_device(environment.device_memory());
        let mut session = Session::with_budget(budget, &requested.scenario);
        session.conceal(Concealment::secret_if(options.hides_faults));
        if let Some(moment) = moment {
            session.seek_to(moment, requested.view.event);
        }
        Self {
            session,
            playback,
            requested,
            options,
            limits,
            parser_failed: false,
            notice,
            reduced_motion,
        }
    }
}

fn cannot_open(problem: &Problem) -> Notice {
    Notice {
        offer_default: true,
        ..Notice::error(t!(
            "This link cannot be opened: {problem}. The default run is shown instead.",
            problem
        ))
    }
}

/// Returns a notice that lists the parameters of the address that were ignored, if there are any.
fn ignored_notice(errors: &[String], requested: &RequestedRun) -> Option<Notice> {
    let notices = requested
        .notices
        .iter()
        .map(|problem| format!("{problem}."));
    let mut sentences: Vec<String> = errors.iter().cloned().chain(notices).collect();
    // A problem that ends in a question mark loses the full stop that was added above.
    for sentence in sentences
        .iter_mut()
        .filter(|sentence| sentence.ends_with("?."))
    {
        sentence.pop();
    }
    (!sentences.is_empty()).then(|| {
        Notice::info(t!(
            "In the URL, {problems} It was ignored.",
            problems = sentences.join(" ")
        ))
    })
}
