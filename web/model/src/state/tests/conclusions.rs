//! Tests that the closing caption is the point of the run's account, and that a bare result has the
//! same numbers as the report.

use super::experiments::{finished, opening, paused};
use super::*;
use crate::action::{Navigation, UiAction};
use crate::view::telling::on_stage;
use quorumscope_course::lesson::Query;
use quorumscope_engine::analysis::requests::unissued;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::declarations::account::PointSource;
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::outcome::work;
use quorumscope_engine::registry;
use quorumscope_engine::replay::slices::finish;
use quorumscope_engine::world::{World, open};
use quorumscope_explain::account::{self, Focus};
use quorumscope_explain::narrator::Tone;
use quorumscope_explain::outcome::Grade;
use quorumscope_session::step::{StepDirection, StepUnit};
use quorumscope_systems as systems;
use quorumscope_testkit::expected::expected;

/// The expectations for a system that has none of its own. `ALL` includes the requests that a
/// stalled client has yet to issue.
const OF_REQUESTS: (&str, &str) = (
    "count(request) > 0",
    "{{count(response)}} of {{ALL}} request",
);

/// The sentence that a figure adds to the ending of a service that it shows under load.
const MIDDLE: &str = " The picture shows the middle of the run.";

fn caption(page: &Page) -> &str {
    page.state
        .view
        .caption
        .as_ref()
        .map_or("", |caption| &caption.text)
}

/// Returns the phrases that the caption must contain, with their numbers taken from a separate run.
fn phrases(world: &dyn World) -> Vec<String> {
    let mut all = expected(world.scenario().spec.name).conclusions;
    if all.is_empty() {
        all.push((OF_REQUESTS.0.into(), OF_REQUESTS.1.into()));
    }
    let total = format!("count(request) + {}", unissued(world));
    for query in all
        .iter_mut()
        .flat_map(|conclusion| [&mut conclusion.0, &mut conclusion.1])
    {
        *query = query.replace("ALL", &total);
    }
    all.retain(|(condition, _)| Query::holds(condition, &[("", world)], &[]).expect(condition));
    let fill = |part: &str| match part.split_once("}}") {
        Some((query, rest)) => Query::shown(query, world).expect(query).replace('"', "") + rest,
        None => part.to_owned(),
    };
    let filled = all
        .iter()
        .map(|(_, phrase)| phrase.split("{{").map(fill).collect());
    filled.collect()
}

/// Returns the number with which a demo concludes, if the demo has words of its own.
fn demo_phrase(world: &dyn World) -> Option<String> {
    let value = |query| Query::shown(query, world).unwrap();
    let time = |query| duration(Span((value(query).parse::<f64>().unwrap() * 1000.0) as u64));
    Some(match world.scenario().settings.name("demo")? {
        "scaling" | "availability" | "delegation" | "provider" => {
            format!("{} of {} requests fail", value("failed"), value("asked"))
        }
        "caching" => time("latency_mean_ms"),
        "parallelism" => time("finished_ms"),
        _ => return None,
    })
}

/// Returns whether a phrase occurs in a text, other than as part of a longer number.
fn has_phrase(text: &str, phrase: &str) -> bool {
    let is_digit = |sign: char| sign.is_ascii_digit();
    let mut found = text.match_indices(phrase);
    found.any(|(at, _)| {
        !text[..at].ends_with(is_digit) && !text[at + phrase.len()..].starts_with(is_digit)
    })
}

/// Rewrites a result so that it counts responses as "3 of 5 requests", even where it says "all" or
/// "none".
fn in_figures(result: &str) -> String {
    let asked = result.split(' ').find(|word| word.parse::<u64>().is_ok());
    match (result, asked) {
        ("The request was answered.", _) => "1 of 1 request".into(),
        ("The request was not answered.", _) => "0 of 1 request".into(),
        ("Both requests were answered.", _) => "2 of 2 requests".into(),
        (_, Some(asked)) if result == format!("All {asked} requests were answered.") => {
            format!("{asked} of {asked} requests")
        }
        (_, Some(asked)) if result == format!("None of the {asked} requests was answered.") => {
            format!("0 of {asked} requests")
        }
        _ => result.into(),
    }
}

/// Returns what is wrong with the caption at the end of a run, and with the run's bare result.
fn faults(name: &str, scenario: &Scenario) -> Vec<String> {
    let mut page = paused(scenario);
    let world = finished(scenario);
    let mut faults = Vec::new();
    page.finish(Navigation::End);
    let view = &page.state.view;
    if !view.pending_choices().is_empty() {
        return faults;
    }
    // Notes have their own place, and a program is replayed only on request.
    let told = finish(on_stage(&scenario.without_commentary(), Focus::default()));
    let is_bare = scenario.spec.is_programmable() && told.source == PointSource::Inferred;
    let has_notes = !scenario.notes().is_empty();
    // For a preset with two runs, the point is about both runs, but the caption is about the first.
    let is_of_pair = page.state.has_comparison() && told.source == PointSource::Preset;
    // The details of a violation that is over come after the caption.
    let details = view.caption.as_ref().and_then(|line| line.why.as_deref());
    // A figure may rest before the end of the first cause, and then leaves that cause out.
    let point = &told.point.sentence;
    let is_alike = details.map_or_else(
        || caption(&page).contains(point.trim_end_matches(MIDDLE)),
        |witness| point.starts_with(witness),
    );
    if !(is_alike || is_bare || has_notes || is_of_pair) {
        faults.push(format!(
            "{name}: {:?} is not {:?}",
            caption(&page),
            told.point.sentence
        ));
    }
    let is_violated = view.present.properties.iter().any(|status| !status.holds());
    let is_marked = view.caption.as_ref().unwrap().tone == Tone::Violation;
    if is_marked && !(is_violated && view.verdict().violation.is_some()) {
        faults.push(format!("{name}: the caption and the verdict disagree"));
    }
    let (text, phrases) = match demo_phrase(&*world) {
        Some(phrase) => (told.point.sentence, vec![phrase]),
        None => (in_figures(&work::conclusion(&*world)), phrases(&*world)),
    };
    let is_stated = |phrase: &String| {
        has_phrase(&text.to_lowercase(), &phrase.to_lowercase())
            || text.contains("no request fails") && phrase.starts_with("0 of")
    };
    if phrases.is_empty() || !phrases.iter().all(is_stated) {
        faults.push(format!("{name}: {text:?} lacks {phrases:?}"));
    }
    faults
}

#[test]
fn every_opening_run_ends_on_its_outcome() {
    for system in systems::LISTED {
        assert_eq!(faults(system.name, &opening(system.name)), [""; 0]);
    }
}

#[test]
#[ignore = "slow tier"]
fn every_preset_ends_on_its_outcome() {
    let presets = systems::LISTED
        .iter()
        .flat_map(|listed| registry::system(listed.name).presets());
    let faults: Vec<_> = presets
        .flat_map(|preset| faults(preset.name, &preset.scenario()))
        .collect();
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn a_step_and_a_local_view_keep_the_caption_of_the_last_event() {
    let mut page = Page::open("?autoplay=0");
    page.finish(Navigation::End);
    let outcome = "Each of the 5 requests was answered within 191 ms.";
    assert_eq!(caption(&page), outcome);
    page.finish(UiAction::Viewpoint(Some(NodeId(1))));
    assert_ne!(caption(&page), outcome);
    page.finish(UiAction::Viewpoint(None));
    for direction in [StepDirection::Back, StepDirection::Forward] {
        page.finish(Navigation::Step(StepUnit::Event, direction, 1));
    }
    assert!(page.state.view.present.ended && caption(&page) != outcome);
}

#[test]
fn a_violation_names_what_the_stage_shows() {
    for (preset, phrase) in [
        ("hit-miss-stale", "although x = 4 had already completed"),
        ("two-of-four", "executed request m1"),
    ] {
        let mut page = Page::open(&format!("?autoplay=0&preset={preset}"));
        page.finish(Navigation::End);
        let reasons = page
            .state
            .view
            .violations
            .iter()
            .flat_map(|violation| &violation.line.why);
        let reasons: Vec<_> = reasons.collect();
        assert!(
            reasons.iter().any(|reason| reason.contains(phrase)),
            "{reasons:?}"
        );
    }
}

#[test]
fn the_reply_to_a_heartbeat_is_no_log_entry() {
    let mut page = Page::open("?autoplay=0&preset=raft-failover");
    let mut replies = 0;
    for ms in (2_000..2_200).step_by(10) {
        page.finish(Navigation::Seek(Time(ms * 1_000)));
        let view = &page.state.view;
        let lines: Vec<_> = view.reader.event_log(|log| {
            let narrator = view.narrator().with_log(log);
            let end = view.present.events as usize;
            let events = log.events[end - 5..end].iter();
            events
                .filter_map(|event| {
                    narrator.narrate(event, quorumscope_explain::narrator::Level::Paper)
                })
                .collect()
        });
        assert!(
            !lines.iter().any(|line| line.text.contains("no-op")),
            "{lines:?}"
        );
        replies += lines
            .iter()
            .filter(|line| line.text.contains("up to index 5"))
            .count();
    }
    assert!(replies > 0);
}

#[test]
fn a_trade_off_is_not_green_while_requests_fail() {
    let mut page = Page::open("?autoplay=0&preset=retry-storm");
    let end = finished(&page.state.view.scenario).now();
    page.finish(Navigation::Seek(Time(end.0 / 2)));
    let view = &page.state.view;
    assert!(
        view.present
            .properties
            .iter()
            .any(|property| !property.holds())
    );
    assert_eq!(view.verdict().grade, Grade::Failed);
}

#[test]
fn a_program_without_a_checked_property_gets_no_count_of_them() {
    let world = open(&opening("own"));
    let text = account::result(&*world);
    assert_eq!(text, "No property could be checked.");
}
