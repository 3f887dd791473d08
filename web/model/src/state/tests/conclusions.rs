//! At rest, the caption states the outcome that the run's report has.

use super::experiments::{finished, opening, paused};
use super::*;
use crate::action::{Navigation, UiAction};
use crate::narration::account;
use crate::narration::conclusion::inferred_conclusion;
use crate::narration::narrator::Tone;
use crate::ui::{StepDirection, StepUnit};
use quorumscope_course::lesson::Query;
use quorumscope_engine::analysis::requests::unissued;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::stage::duration;
use quorumscope_engine::world::{World, open};
use quorumscope_explain::outcome::Grade;
use quorumscope_systems as systems;
use quorumscope_testkit::expected::expected;

/// The expectations for a system that has none of its own. `ALL` includes the requests that a
/// stalled client has yet to issue.
const OF_REQUESTS: [(&str, &str); 6] = [
    (
        "count(request) > 0",
        "{{count(response)}} of {{ALL}} request",
    ),
    ("count(request) == 0", "No request"),
    (
        "count(failure(degraded = true)) > 0",
        ", {{count(failure(degraded = true))}} got a fallback",
    ),
    (
        "count(failure(degraded = false)) > 0",
        ", {{count(failure(degraded = false))}} failed",
    ),
    (
        "count(request) > count(response) + count(failure)",
        "and {{count(request) - count(response) - count(failure)}}",
    ),
    ("ALL > count(request)", "; {{ALL - count(request)}} w"),
];

fn caption(page: &Page) -> &str {
    page.state
        .view
        .caption
        .as_ref()
        .map_or("", |caption| &caption.text)
}

/// The phrases that the caption must have, with their figures from a run of its own.
fn phrases(world: &dyn World) -> Vec<String> {
    let mut all = expected(world.scenario().spec.name).conclusions;
    if all.is_empty() {
        all.extend(OF_REQUESTS.map(|(condition, phrase)| (condition.into(), phrase.into())));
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
    let filled = all.iter().map(|(_, it)| it.split("{{").map(fill).collect());
    filled.collect()
}

/// The figure with which a demo concludes, if it has words of its own.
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

/// Whether a phrase occurs in a text, and not as part of a longer number.
fn has_phrase(text: &str, phrase: &str) -> bool {
    let is_digit = |sign: char| sign.is_ascii_digit();
    let mut found = text.match_indices(phrase);
    found.any(|(at, _)| {
        !text[..at].ends_with(is_digit) && !text[at + phrase.len()..].starts_with(is_digit)
    })
}

/// What is wrong with the caption where the page comes to rest, and at the time limit.
fn faults(name: &str, scenario: &Scenario) -> Vec<String> {
    let (mut page, world, mut faults) = (paused(scenario), finished(scenario), Vec::new());
    for _ in 0..2 {
        page.finish(Navigation::End);
        let (view, text) = (&page.state.view, caption(&page));
        if !view.pending_choices().is_empty() {
            continue;
        }
        let (mut so_far, now) = (open(scenario), page.now());
        so_far.record(true);
        so_far.run_until(now, u64::MAX);
        // A written account takes the conclusion's place, and leaves a violation to the verdict.
        let account = view.reader.with_world(account::concluding);
        let inferred = view.reader.with_world(inferred_conclusion).text;
        let text = match account.filter(|_| demo_phrase(&*so_far).is_none()) {
            Some(account) => {
                assert_eq!(
                    text,
                    view.present.names().sentence(&account.point.sentence),
                    "{name}"
                );
                let is_violated = view
                    .present
                    .properties
                    .iter()
                    .any(|property| !property.holds());
                assert_eq!(view.verdict().violation.is_some(), is_violated, "{name}");
                &inferred
            }
            None => text,
        };
        let phrases = demo_phrase(&*so_far).map_or_else(|| phrases(&*so_far), |it| vec![it]);
        // A violation of liveness may be known only at the time limit.
        let both = world.properties().iter().zip(so_far.properties());
        let violated = both
            .filter(|(last, now)| !last.holds() && (view.present.ended || !now.holds()))
            .map(|(last, _)| last);
        let titles: Vec<_> = violated
            .map(|status| scenario.spec.property_title(status.promise.name))
            .collect();
        let tells_violations = match titles.len() {
            0 => !text.contains("violated"),
            // A demo leaves that to its verdict.
            _ if demo_phrase(&*world).is_some() => view.verdict().violation.is_some(),
            count => {
                titles.iter().any(|it| text.contains(&format!("“{it}”")))
                    && text.contains("more propert") == (count > 1)
            }
        };
        let is_bad = view
            .caption
            .as_ref()
            .is_some_and(|caption| caption.tone == Tone::Violation)
            || text.ends_with("violated by design.");
        let is_true = !phrases.is_empty() && phrases.iter().all(|phrase| has_phrase(text, phrase));
        let is_one_sentence = text.ends_with('.') && !text.contains(". ");
        if !(is_true && is_one_sentence && tells_violations && is_bad != titles.is_empty()) {
            faults.push(format!(
                "{name} at {}: {text:?} lacks {phrases:?} or {titles:?}",
                page.now()
            ));
        }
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
        .flat_map(|listed| systems::presets_of(listed.name));
    let faults: Vec<_> = presets
        .flat_map(|preset| faults(preset.name, &preset.scenario()))
        .collect();
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn a_step_and_a_local_view_keep_the_caption_of_the_last_event() {
    let mut page = Page::open("?autoplay=0");
    page.finish(Navigation::End);
    let outcome = "5 of 5 requests completed.";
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
        assert!(reasons.iter().any(|it| it.contains(phrase)), "{reasons:?}");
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
            let (narrator, end) = (view.narrator().with_log(log), view.present.events as usize);
            let events = log.events[end - 5..end].iter();
            events
                .filter_map(|event| narrator.narrate(event, crate::ui::Level::Paper))
                .collect()
        });
        assert!(
            !lines.iter().any(|it| it.text.contains("no-op")),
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
    assert!(view.present.properties.iter().any(|it| !it.holds()));
    assert_eq!(view.verdict().grade, Grade::Failed);
}

#[test]
fn a_program_without_a_checked_property_gets_no_count_of_them() {
    let world = open(&opening("own"));
    let text = crate::narration::conclusion::conclusion(&*world).text;
    assert_eq!(text, "The run has ended without a checked property.");
}
