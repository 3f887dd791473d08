//! Opens the run and the view that the address describes.
//!
//! The URL parser is loaded lazily, because a URL without parameters does not need it.

use crate::address::options::{Options, options};
use crate::address::{self, RequestedRun};
use crate::browser::parts;
use crate::browser::sandbox;
use crate::browser::theme;
use crate::browser::window;
use crate::edit::setup::sampled_mean;
use crate::run::frame_step::PlaybackLimits;
use crate::run::memory;
use crate::run::playback::{Pace, Playback};
use crate::run::session::Session;
use crate::ui::Notice;
use quorumscope_core::engine::base::problem::Problem;
use quorumscope_core::engine::base::time::Time;
use quorumscope_core::engine::model::workload::REQUESTS;
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::export::link::{missing_systems, query_of};
use quorumscope_core::systems::Absent;
use quorumscope_core::t;

/// The run and options that the page starts with.
pub(super) struct Startup {
    pub(super) session: Session,
    pub(super) playback: Playback,
    pub(super) requested: RequestedRun,
    pub(super) options: Options,
    /// The looping state of playback.
    pub(super) limits: PlaybackLimits,
    /// Playback is paused because a Byzantine node awaits the user's choice.
    pub(super) awaits_input: bool,
    /// The address parser failed to load.
    pub(super) parser_failed: bool,
    /// The notice about invalid parts of the address.
    pub(super) notice: Option<Notice>,
    /// Whether the user prefers reduced motion.
    pub(super) reduced_motion: bool,
}

/// A parsed address.
type ParsedUrl = (Options, Result<RequestedRun, Problem>);

/// The interface of the URL parser, which is in the lazily loaded wasm chunk `reading`.
trait AddressReader {
    /// The systems to load before the address can be parsed.
    fn missing_systems(&self, address: &str) -> Vec<Absent>;
    /// Parses the address.
    fn read(&self, address: &str) -> ParsedUrl;
}

struct Reader;

impl AddressReader for Reader {
    fn missing_systems(&self, address: &str) -> Vec<Absent> {
        missing_systems(address)
    }

    fn read(&self, address: &str) -> ParsedUrl {
        let mut options = options(&query_of(address));
        if address::has_course_fragment(address) {
            options.request_custom_lesson();
        }
        if !options.unknown.is_empty() {
            let names = options.unknown.join(", ");
            web_sys::console::info_1(
                &format!("Quorumscope ignores these parameters: {names}").into(),
            );
        }
        (options, address::read(address))
    }
}

/// Loads the wasm chunk with the URL parser.
#[cfg(feature = "split")]
#[wasm_split_helpers::wasm_split(reading, fallible)]
fn reader() -> Result<&'static dyn AddressReader, wasm_split_helpers::SplitLoaderError> {
    Ok(&Reader)
}

/// Returns the URL parser at once, in a build without code splitting.
#[cfg(not(feature = "split"))]
async fn reader() -> Result<&'static dyn AddressReader, ()> {
    Ok(&Reader)
}

/// Loads the systems that an address names, then parses it; `None` if a part does not load.
async fn load_and_read(address: &str) -> Option<ParsedUrl> {
    let reader = reader().await.ok()?;
    let loaded = parts::fetch_all(reader.missing_systems(address)).await;
    loaded.then(|| reader.read(address))
}

/// Whether the URL or a host page needs a feature of the `later` chunk.
pub(super) fn needs_later_part() -> bool {
    window::parent().is_some() || !address::is_plain(&window::address())
}

impl Default for Startup {
    fn default() -> Self {
        Self::of(Options::default(), Ok(RequestedRun::default()))
    }
}

impl Startup {
    /// Opens the run that the URL describes. If that fails, opens the default run with an error
    /// notice.
    pub(super) async fn of_address() -> Self {
        let address = window::address();
        if address::is_plain(&address) {
            return Self::default();
        }
        match load_and_read(&address).await {
            Some((options, requested)) => Self::of(options, requested),
            None => {
                let missing = match window::is_offline() {
                    true => {
                        t!("you are offline, and a part that it needs is not saved on this device")
                    }
                    false => t!("a part of the page could not be loaded"),
                };
                let missing = sandbox::unavailable().unwrap_or(missing);
                let default = Self::of(Options::default(), Err(Problem::new("", missing)));
                Self {
                    parser_failed: sandbox::unavailable().is_none(),
                    ..default
                }
            }
        }
    }

    fn of(options: Options, read: Result<RequestedRun, Problem>) -> Self {
        let (requested, notice) = match read {
            Ok(requested) => {
                let notice = ignored_notice(&options.errors, &requested);
                (requested, notice)
            }
            Err(problem) => (RequestedRun::default(), Some(cannot_open(&problem))),
        };
        let reduced_motion =
            options.reduced_motion || theme::matches_media("(prefers-reduced-motion: reduce)");
        let moment = requested.moment.or(options.t.map(from_seconds));
        let waits = notice.is_some() || moment.is_some() || options.lesson.is_some();
        let paused = options.embed || reduced_motion || waits;
        let mut playback = Playback::default();
        playback.set_speed(
            options
                .speed
                .or(requested.speed)
                .unwrap_or_else(|| default_speed(&requested.scenario)),
        );
        if options.events {
            playback.pace = Pace::Events;
        }
        playback.set_playing(options.autoplay.unwrap_or(!paused));
        // Only the full app can show the author's notes, so playback waits at the first note until
        // the app has loaded.
        let note = requested
            .scenario
            .note_times()
            .find(|at| Some(*at) >= moment);
        let limits = PlaybackLimits {
            note,
            range: (
                options.loop_range.map(|range| from_seconds(range.0)),
                options.loop_range.map(|range| from_seconds(range.1)),
            ),
            looping: options.looping,
            read_only: options.locked,
            ..PlaybackLimits::default()
        };
        let budget = memory::budget().on_device(window::device_memory());
        let mut session = Session::with_budget(budget, &requested.scenario);
        if options.hides_faults {
            session.hide_faults();
        }
        if let Some(moment) = moment {
            session.seek(moment);
        }
        Self {
            session,
            playback,
            requested,
            options,
            limits,
            awaits_input: false,
            parser_failed: false,
            notice,
            reduced_motion,
        }
    }
}

fn cannot_open(problem: &Problem) -> Notice {
    Notice {
        is_error: true,
        text: t!(
            "This link cannot be opened: {problem}. The default run is shown instead.",
            problem
        ),
        offer_default: true,
    }
}

fn ignored_notice(errors: &[String], requested: &RequestedRun) -> Option<Notice> {
    let notices = requested
        .notices
        .iter()
        .map(|problem| format!("{problem}."));
    let mut all: Vec<String> = errors.iter().cloned().chain(notices).collect();
    for question in all.iter_mut().filter(|it| it.ends_with("?.")) {
        question.pop();
    }
    (!all.is_empty()).then(|| Notice {
        is_error: false,
        text: t!(
            "In the URL, {problems} It was ignored.",
            problems = all.join(" ")
        ),
        offer_default: false,
    })
}

/// Converts seconds to simulated time.
pub(super) fn from_seconds(seconds: f64) -> Time {
    Time((seconds * 1e6) as u64)
}

/// A playback speed at which a message takes just over a second. A run with too many operations to
/// follow takes about 90 seconds at most.
pub(super) fn default_speed(scenario: &Scenario) -> f64 {
    /// The wall time of a long run.
    const TARGET_SECONDS: f64 = 90.0;
    /// The most operations that a viewer can follow one by one.
    const MAX_FOLLOWED: i64 = 250;
    let mut ms = sampled_mean(&scenario.latency).ms() * 0.9;
    let requests = scenario.workload.number(REQUESTS.name).unwrap_or(0);
    let many = requests.saturating_mul(scenario.clients().into()) > MAX_FOLLOWED;
    // A system without clients runs until its explicit end.
    let endless = scenario.spec.workload.is_empty() && scenario.until != Scenario::default().until;
    if scenario.spec.uses.work || many || endless {
        ms = ms.max(scenario.until.ms() / TARGET_SECONDS);
    }
    let mut unit = 1e-3;
    while unit * 10.0 <= ms {
        unit *= 10.0;
    }
    (ms / unit).round() * unit
}

/// Sets the root element's classes that hide or show parts of the page.
pub(super) fn apply_layout_classes(options: &Options) {
    let root = window::document().and_then(|document| document.document_element());
    let Some(classes) = root.map(|root| root.class_list()) else {
        return;
    };
    let add = |class: &str| drop(classes.add_1(class));
    for part in &options.hidden {
        add(&format!("no-{part}"));
    }
    for (on, class) in [
        (options.embed && options.shows_bottom_panel(), "with-deck"),
        (options.embed && options.shows_side(), "with-side"),
        (options.embed && !options.is_bare_frame(), "with-lesson"),
        (options.reduced_motion, "reduced-motion"),
        (options.locked, "locked"),
        (options.hides_faults, "secret"),
    ] {
        if on {
            add(class);
        }
    }
}
