//! Opens the run and the view that the address describes.
//!
//! The URL parser is loaded lazily, because a URL without parameters does not need it.

use crate::browser::environment::Window;
use crate::browser::{chapters, parts, repair, sandbox, window};
use quorumscope_engine::base::problem::Problem;
use quorumscope_export::link::{missing_systems, needs_repair, query_of};
use quorumscope_model::address::options::{Options, options};
use quorumscope_model::address::{self, RequestedRun};
use quorumscope_model::state::startup::Startup;
use quorumscope_systems::Absent;

/// A parsed address.
type ParsedUrl = (Options, Result<RequestedRun, Problem>);

/// The interface of the URL parser, which is in the lazily loaded wasm chunk `reading`.
trait AddressReader {
    /// Returns whether the address seems to have been mangled, for example by mail or chat.
    fn needs_repair(&self, address: &str) -> bool;
    /// Returns the systems that must be loaded before the address can be parsed.
    fn missing_systems(&self, address: &str) -> Vec<Absent>;
    /// Parses the address.
    fn read(&self, address: &str) -> ParsedUrl;
}

struct Reader;

impl AddressReader for Reader {
    fn needs_repair(&self, address: &str) -> bool {
        needs_repair(address)
    }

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

/// Loads the systems that an address names, then parses the address. Returns `None` if a part does
/// not load.
async fn load_and_read(address: &str) -> Option<ParsedUrl> {
    let reader = reader().await.ok()?;
    let loaded = parts::fetch_to_play(reader.missing_systems(address)).await;
    loaded.then(|| reader.read(address))
}

/// Repairs the page's address if necessary, then parses it. Returns `None` if a part does not load.
async fn repair_and_read(address: &str) -> Option<ParsedUrl> {
    if !reader().await.ok()?.needs_repair(address) {
        return load_and_read(address).await;
    }
    repair::replace_address(address).await;
    load_and_read(&window::address()).await
}

/// Opens the run that the URL describes. If that fails, opens the default run with an error
/// notice.
pub(super) async fn of_address() -> Startup {
    let address = window::address();
    if address::is_plain(&address) {
        return Startup::of(Options::default(), Ok(RequestedRun::bare()), &Window);
    }
    match repair_and_read(&address).await {
        Some((mut options, mut requested)) => {
            if let Some(mut run) = run_of_step().await {
                (run.view.speed, run.view.by_events) = (options.view.speed, options.view.by_events);
                // The run of a lesson's step must not play by itself, which would give the answer
                // away.
                (options.autoplay, requested) = (None, Ok(run));
            }
            Startup::of(options, requested, &Window)
        }
        None => {
            // A part failed to load. A reload is offered, unless this copy of the page lacks the
            // JavaScript engine.
            let missing = window::missing_part();
            let mut default =
                Startup::of(Options::default(), Err(Problem::new("", missing)), &Window);
            if let Some(notice) = &mut default.notice {
                notice.offer_reload = sandbox::unavailable().is_none();
            }
            Startup {
                parser_failed: sandbox::unavailable().is_none(),
                ..default
            }
        }
    }
}

/// Returns the run of the built-in lesson step that the address names, if it names one.
async fn run_of_step() -> Option<RequestedRun> {
    load_and_read(&chapters::early_run()?).await?.1.ok()
}

/// Sets the root element's classes that hide or show parts of the page.
pub(super) fn apply_layout_classes(options: &Options) {
    let root = window::document().and_then(|document| document.document_element());
    let Some(classes) = root.map(|root| root.class_list()) else {
        return;
    };
    let add = |class: &str| drop(classes.add_1(class));
    for part in &options.hidden {
        add(&format!("no-{}", part.name()));
    }
    for (applies, class) in [
        (options.embed && options.shows_bottom_panel(), "with-deck"),
        (options.embed && options.shows_side(), "with-side"),
        (options.embed && !options.is_bare_frame(), "with-lesson"),
        (
            options.shows_sliders() && options.figure.is_none(),
            "with-sliders",
        ),
        (options.reduced_motion, "reduced-motion"),
        (options.locked, "locked"),
        (options.hides_faults, "secret"),
    ] {
        if applies {
            add(class);
        }
    }
}
