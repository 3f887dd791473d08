//! Parses and builds the page's URL, which the code calls its address.
//!
//! An address describes a run in one of two forms. A *packed* link encodes the whole scenario and
//! its view in the fragment. A *typed* link uses readable query parameters, such as `?n=4`. `read`
//! accepts both forms.
//!
//! The query can also name a lesson, a tool and display options. When the visitor moves to another
//! part of the page, `of_place` decides which of these parameters stay in the address.

use crate::edit::setup::first_run;
use crate::edit::setup::has_opening_speed;
use crate::place::TOOLS;
use crate::study::ROUTE;
use link_view::LinkView;
use quorumscope_course::{assignment, code, curriculum};
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::link::{
    ENGINE, LinkExtras, damaged, decode, find_in, fragment, has_stray_code, is_parameter, query_of,
    read_query,
};
use quorumscope_session::trail::Trail;
use serde_json::json;
use std::rc::Rc;

/// The key of the run's `Trail` in a link's view object. Older versions of the page ignore this
/// key.
const TRAIL: &str = "trail";

pub mod example;
pub mod figure;
pub mod link_view;
pub mod options;
pub(crate) mod outdated_notes;
pub mod share;

/// Identifies the run that a link's author saw, to detect a diverging replay.
#[derive(Clone, Debug, PartialEq)]
pub struct RunFingerprint {
    /// The upper 32 bits of the final trace hash, shown as the run's name.
    pub name: u32,
    /// The version of the engine that produced the run.
    pub engine: String,
    /// The run's trail, used to locate a divergence.
    pub trail: Option<Trail>,
}

/// The run that an address asks for.
#[derive(Clone, Debug, Default)]
pub struct RequestedRun {
    /// What to run; the default scenario if the address asks for none.
    pub scenario: Scenario,
    /// The initial playback speed. Set only if the URL names a system's opening preset that has a
    /// speed, and does not set a latency.
    pub speed: Option<f64>,
    /// The fingerprint of the author's run.
    pub fingerprint: Option<RunFingerprint>,
    /// The view to restore.
    pub view: LinkView,
    /// Whether the view was packed with the run, and so says which panels are open.
    pub has_tabs: bool,
    /// Problems with URL parameters that were ignored.
    pub notices: Vec<Problem>,
    /// The scenario with all its author's notes. Set only if the link left out some notes because
    /// the run had been changed.
    pub annotated: Option<Rc<Scenario>>,
}

impl RequestedRun {
    /// Returns the run for an address without any parameters.
    #[must_use]
    pub fn bare() -> Self {
        Self {
            scenario: first_run(),
            ..Self::default()
        }
    }

    /// Puts the outdated notes back into the scenario. The caller must hide those notes again
    /// before showing the run.
    pub(crate) fn restore_notes(&mut self) {
        if let Some(annotated) = &self.annotated {
            let notes = &mut self.scenario.commentary.notes;
            notes.clone_from(&annotated.commentary.notes);
        }
    }
}

/// Returns the URL fragment for a scenario. `end` holds the run's final trace hash and trail, if
/// they are known.
///
/// # Errors
/// Fails if the scenario is too long for a link.
pub fn link(scenario: &Scenario, end: Option<(u64, Option<Trail>)>) -> Result<String, Problem> {
    fragment(scenario, &extras(end))
}

/// Returns the data that a link packs beside its scenario: the engine version, the trace hash and
/// the trail.
fn extras(end: Option<(u64, Option<Trail>)>) -> LinkExtras {
    let (hash, trail) = end.unzip();
    LinkExtras {
        engine: Some(ENGINE.into()),
        trace: hash.map(hash_prefix),
        view: trail
            .flatten()
            .map(|trail| json!({ TRAIL: trail.to_string() })),
        ..LinkExtras::default()
    }
}

/// Returns the upper 32 bits of a trace hash, which is the part that a link carries.
#[must_use]
pub(crate) fn hash_prefix(hash: u64) -> u32 {
    (hash >> 32) as u32
}

/// Returns whether a URL has no fragment and no parameter other than `lang`.
#[must_use]
pub fn is_plain(address: &str) -> bool {
    let query = address.split_once('?').map_or("", |(_, query)| query);
    let is_language_or_empty = |pair: &str| pair.is_empty() || pair.starts_with("lang=");
    !address.contains('#') && query.split('&').all(is_language_or_empty)
}

/// The query parameters of the course.
const COURSE_PARAMETERS: [&str; 6] = ["course", "chapter", "step", "lesson", "tour", ROUTE];

/// The query parameters that open a dialog once.
const ONE_SHOT_PARAMETERS: [&str; 4] = ["term", "vary", "seeds", "metric"];

/// The query parameters that belong to a run, besides those of its scenario.
const RUN_PARAMETERS: [&str; 6] = ["s", "t", "event", "rest", "beside", share::HANDOVER];

/// The query parameters of an assignment.
const ASSIGNMENT_PARAMETERS: [&str; 3] = [assignment::KEYWORD, assignment::NAME, assignment::ID];

/// Returns whether an address contains lessons or a result code.
#[must_use]
pub fn has_course_fragment(address: &str) -> bool {
    address.contains(curriculum::MARK) || address.contains(code::MARK)
}

/// Returns whether an address opens the course.
#[must_use]
pub fn is_lesson(address: &str) -> bool {
    let has_course_parameter = query_of(address)
        .iter()
        .any(|(name, _)| COURSE_PARAMETERS.contains(&&*name.to_ascii_lowercase()));
    has_course_fragment(address) || has_course_parameter && find_in(address).is_none()
}

/// Returns whether an address names or contains an instructor's own lessons.
pub(crate) fn has_own_lessons(address: &str) -> bool {
    address.contains(curriculum::MARK) || lesson_path(address).is_some()
}

/// Returns the path of the instructor's lesson that an address names with `?lesson=`.
#[must_use]
pub fn lesson_path(address: &str) -> Option<String> {
    let mut query = query_of(address).into_iter();
    let (_, path) = query.find(|(name, _)| name.eq_ignore_ascii_case("lesson"))?;
    Some(path.trim_start_matches("./").into())
}

/// Builds the address of another place on the page from the current `address`.
///
/// The result has the query `tool`, and the query and fragment of `link`. View options are always
/// kept. The run's parameters are kept only if `same_run` is true.
pub(crate) fn of_place(address: &str, tool: &str, link: &str, same_run: bool) -> String {
    let without_fragment = address.split('#').next().unwrap_or_default();
    let (link_query, fragment) = link.split_at(link.find('#').unwrap_or(link.len()));
    // The parameters of an assignment belong to its lessons, and leave with them. Without a lesson,
    // the keyword applies to the built-in course, so it stays.
    let has_lesson = is_lesson(link) || is_lesson(address);
    let stays = |name: &str| {
        !(COURSE_PARAMETERS.contains(&name)
            || ONE_SHOT_PARAMETERS.contains(&name)
            || TOOLS.iter().any(|tool| tool.1 == name)
            || has_lesson && ASSIGNMENT_PARAMETERS.contains(&name)
            || !same_run && (is_parameter(name) || RUN_PARAMETERS.contains(&name)))
    };
    let added = [tool, link_query.trim_start_matches('?')].map(String::from);
    with_query(without_fragment, &stays, &added) + fragment
}

/// Rewrites the query of `address`: keeps the parameters whose lower-case name passes `stays`, and
/// appends `added`.
fn with_query(address: &str, stays: &dyn Fn(&str) -> bool, added: &[String]) -> String {
    let (without_fragment, fragment) = address.split_at(address.find('#').unwrap_or(address.len()));
    let (base, query) = without_fragment
        .split_once('?')
        .unwrap_or((without_fragment, ""));
    let name = |pair: &str| pair.split('=').next().unwrap_or("").to_ascii_lowercase();
    let kept = query.split('&').filter(|pair| stays(&name(pair)));
    let pairs = kept.chain(added.iter().map(String::as_str));
    let pairs: Vec<&str> = pairs.filter(|pair| !pair.is_empty()).collect();
    let question_mark = if pairs.is_empty() { "" } else { "?" };
    format!("{base}{question_mark}{}{fragment}", pairs.join("&"))
}

/// Parses the run from a URL's encoded fragment or its query parameters.
///
/// # Errors
/// Fails if the fragment cannot be decoded.
pub fn read(address: &str) -> Result<RequestedRun, Problem> {
    let query = query_of(address);
    let mut view = options::options(&query).view;
    // A packed link holds the whole run in its fragment.
    if let Some(code) = find_in(address) {
        let (scenario, extras) = decode(code)?;
        view.unpack(&extras, &scenario);
        let annotated = outdated_notes::read(&scenario, &extras).map(Rc::new);
        let trail = extras.view.as_ref().and_then(|view| view[TRAIL].as_str());
        let fingerprint = extras.trace.map(|name| RunFingerprint {
            name,
            engine: extras.engine.unwrap_or_default(),
            trail: trail.and_then(|trail| trail.parse().ok()),
        });
        return Ok(RequestedRun {
            annotated,
            scenario,
            speed: None,
            fingerprint,
            view,
            has_tabs: extras.view.is_some(),
            notices: Vec::new(),
        });
    }
    // The address seems to contain a packed run, but none could be found in it.
    if has_stray_code(address) && !has_course_fragment(address) {
        return Err(damaged());
    }
    // An address that describes no run opens the default one.
    if is_plain(address) || is_lesson(address) && !query.iter().any(|pair| is_parameter(&pair.0)) {
        return Ok(RequestedRun {
            view,
            ..RequestedRun::bare()
        });
    }
    // Any other address is a typed link.
    let (scenario, notices) = read_query(&query);
    let opening = registry::system(scenario.spec.name).opening();
    let is_preset_with_speed = |(key, value): &(String, String)| {
        key == "preset" && has_opening_speed(scenario.spec.name, value)
    };
    let uses_opening_speed =
        query.iter().any(is_preset_with_speed) && query.iter().all(|pair| pair.0 != "latency");
    Ok(RequestedRun {
        scenario,
        speed: opening.speed.filter(|_| uses_opening_speed),
        fingerprint: None,
        view,
        has_tabs: false,
        notices,
        annotated: None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_parameter_of_the_page_is_taken_for_a_setting() {
        let all = [
            &COURSE_PARAMETERS[..],
            &ONE_SHOT_PARAMETERS,
            &RUN_PARAMETERS,
        ]
        .concat();
        for name in all.into_iter().filter(|name| *name != "s") {
            let run = read(&format!("?n=4&{name}=1")).expect(name);
            assert!(run.notices.is_empty(), "{name}");
        }
    }

    #[test]
    fn link_round_trips() {
        let scenario = crate::edit::setup::with_traitors(&Scenario::default(), 1, "silent");
        let address = format!(
            "https://host/any/{}",
            link(&scenario, Some((0xdead_beef_0000_0000, Trail::of(&[])))).unwrap()
        );
        let requested = read(&address).unwrap();
        assert_eq!(requested.scenario, scenario);
        let fingerprint = requested.fingerprint.unwrap();
        assert_eq!(
            (fingerprint.name, fingerprint.trail),
            (0xdead_beef, Trail::of(&[]))
        );
    }

    #[test]
    fn lesson_parameters_are_added_and_removed() {
        let link = "?chapter=pbft&step=2&keyword=k";
        let url = of_place("https://host/q/?theme=dark&n=7&t=1#s=1.x", "", link, false);
        assert_eq!(
            url,
            "https://host/q/?theme=dark&chapter=pbft&step=2&keyword=k"
        );
        assert!(is_lesson(&url) && !is_lesson("https://host/?n=7"));
        assert_eq!(
            of_place(&url, "case=2", "#s=1.y", false),
            "https://host/q/?theme=dark&case=2#s=1.y"
        );
        assert_eq!(
            of_place("https://host/?course", "", "", true),
            "https://host/"
        );
    }

    #[test]
    fn invalid_link_fails_and_missing_link_gives_default() {
        assert!(read("https://host/#s=1.%%%").is_err());
        assert!(read("https://host/#s=9.abc").is_err());
        assert!(read("https://host/#s%3D1.abc").is_err());
        assert!(read("https://host/#1.dVDLTsMwEPwVayU4WVUeUIoviD").is_err());
        assert!(read("https://host/?n=7#section-2").is_ok());
        assert_eq!(
            read("https://host/?embed=1").unwrap().scenario,
            Scenario::default()
        );
        assert_eq!(read("https://host/?n=7").unwrap().scenario.servers(), 7);
        assert_eq!(read("https://host/?n=seven").unwrap().notices.len(), 1);
    }
}
