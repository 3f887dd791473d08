//! Tests that at a rest, the verdict and the caption say what the stage shows at that instant.

use super::captions::file;
use super::experiments::opening;
use super::*;
use crate::action::Navigation;
use crate::edit::experiments::fitting;
use quorumscope_engine::analysis::requests::Requests;
use quorumscope_engine::declarations::demo::{self, Demo};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::registry;
use quorumscope_explain::outcome::Grade;
use quorumscope_session::playback::PlaybackCommand;
use quorumscope_systems::{self as systems, presets};

/// Returns a page that jumps to each rest, and is playing a run at `percent` of its length.
pub(super) fn playing(scenario: &Scenario, percent: u64) -> Page {
    let mut page = Page::open("?autoplay=0&motion=0");
    page.finish(Change::OpenAt(Rc::new(scenario.clone()), Time::ZERO));
    let end = page.state.timeline().end();
    page.finish(Navigation::PauseAt(Time(end.0 * percent / 100)));
    page.state.playback.apply(PlaybackCommand::Play);
    page
}

/// Returns the verdict and the caption.
pub(super) fn ending(page: &Page) -> String {
    let view = &page.state.view;
    let caption = view
        .caption
        .as_ref()
        .map_or_else(String::new, |line| line.titled());
    format!("{}. {caption}", view.verdict().text)
}

/// Returns the claims about requests that are false at the instant on the stage.
pub(super) fn false_claims(page: &Page, case: &str) -> Vec<String> {
    let view = &page.state.view;
    let text = ending(page);
    if view.scenario.spec.is_programmable() {
        return Vec::new();
    }
    let requests = view.reader.with_world(Requests::of);
    let failed = requests.failed - requests.degraded;
    let count = format!(" {failed} of {} requests fail", requests.asked);
    let laws = [
        ("Requests failed", failed > 0),
        ("gives up", failed > 0),
        ("Fallbacks served", requests.degraded > 0),
        ("o request fails", failed == 0 && requests.open() == 0),
        (" requests fail", text.contains(&count)),
        ("succeed", requests.answered == requests.asked),
        ("ob takes", requests.answered == requests.asked),
        ("cannot finish", requests.answered < requests.asked),
    ];
    let broken = laws
        .iter()
        .filter(|(claim, holds)| text.contains(claim) && !holds);
    let mut claims = Vec::from_iter(broken.map(|(claim, _)| *claim));
    claims.extend((view.verdict().grade == Grade::Good && failed > 0).then_some("green"));
    Vec::from_iter(
        claims
            .iter()
            .map(|claim| format!("{case}: “{claim}” in “{text}”, with {requests:?}")),
    )
}

/// Returns whether the caption is the demo's own conclusion, and nothing replaces it.
fn ends_on_lesson(page: &Page, demo: &Demo) -> bool {
    let view = &page.state.view;
    let lesson = view
        .reader
        .with_world(|world| Some(demo.account.prove(world)?.point.sentence));
    let both = lesson.zip(view.caption.as_ref());
    both.is_some_and(|(lesson, line)| line.text.starts_with(&lesson))
        && view.outcome_in_caption().is_none()
}

fn demos() -> impl Iterator<Item = (&'static Demo, Scenario)> {
    let all = systems::LISTED
        .iter()
        .flat_map(|system| registry::system(system.name).demos());
    all.map(|demo| (demo, presets::find(demo.name).unwrap().scenario()))
}

/// Returns a demo's run with its first slider raised, to at most three.
fn cured(demo: &Demo, run: &Scenario) -> Scenario {
    let slider = &demo.sliders[0];
    slider.with(run, *slider.values.last().unwrap().min(&3))
}

#[test]
#[ignore = "slow tier"]
fn every_experiment_rests_on_what_the_stage_shows() {
    let mut faults = Vec::new();
    for system in systems::LISTED {
        let run = opening(system.name);
        for experiment in fitting(&run) {
            let mut page = playing(&run, 0);
            page.finish(Change::Experiment(experiment));
            faults.extend(false_claims(&page, experiment.title));
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn every_experiment_of_a_demo_ends_on_its_lesson() {
    for (demo, run) in demos() {
        for experiment in fitting(&run) {
            let mut page = playing(&run, 0);
            page.finish(Change::Experiment(experiment));
            assert_eq!(false_claims(&page, experiment.title), [""; 0]);
            assert!(ends_on_lesson(&page, demo), "{}", ending(&page));
        }
    }
}

#[test]
#[ignore = "slow tier"]
fn a_fault_of_each_node_of_a_demo_rests_on_what_the_stage_shows() {
    let mut lines = Vec::new();
    let mut faults = Vec::new();
    for (demo, problem) in demos() {
        let cure = cured(demo, &problem);
        for (title, run, percent) in [
            ("as it opens", &problem, 10),
            ("cured", &cure, 10),
            ("cured", &cure, 100),
        ] {
            lines.push(format!("# {}, {title}, at {percent} %", demo.name));
            for node in (0..run.total_nodes()).map(NodeId) {
                let is_client = run.membership.is_client(node);
                // Only the first server of a role gets the other faults too.
                let is_first = run
                    .membership
                    .nodes_of(run.membership.role_index(node))
                    .start
                    == node.0;
                let offers = playing(run, percent).offers(node.0).into_iter();
                for offer in offers.take(if is_first && !is_client { 4 } else { 1 }) {
                    let mut page = playing(run, percent);
                    let case = format!("{} {}", offer.title, run.membership.short(node));
                    let has_lesson = offer.fault == "crash" && !offer.is_repair && !is_client;
                    page.finish(Change::ByHand(offer.intervention));
                    faults.extend(false_claims(&page, &case));
                    let line = format!("{case}: {}", ending(&page));
                    if !page.state.view.is_resting || has_lesson && !ends_on_lesson(&page, demo) {
                        faults.push(format!("{} has no lesson: {line}", demo.name));
                    }
                    lines.push(line);
                }
            }
            lines.push(String::new());
        }
    }
    faults.extend(file::difference("captions/endings", &lines.join("\n")));
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn playback_goes_on_to_the_first_failure_that_the_verdict_tells() {
    let (demo, run) = demos()
        .find(|(demo, _)| demo.name == "availability")
        .unwrap();
    let mut plain = cured(demo, &run);
    plain.settings.0.remove(demo::SETTING);
    let mut page = playing(&plain, 2);
    page.break_node(2, "Crash");
    assert_eq!(page.state.view.verdict().text, "Requests failed");
    assert_eq!(false_claims(&page, "Crash"), [""; 0]);
}

#[test]
fn a_second_job_is_told_from_its_first_step() {
    let (demo, run) = demos()
        .find(|(demo, _)| demo.name == "parallelism")
        .unwrap();
    let mut page = playing(&cured(demo, &run), 100);
    page.state.ui.preferences.reduced_motion = false;
    page.act(Change::ByHand(page.offers(2).remove(0).intervention));
    let story = page.story();
    let mut titles = Vec::from_iter(
        story
            .iter()
            .filter_map(|shown| Some(shown.text.split_once(':')?.0)),
    );
    titles.retain(|title| !["Wait", "Detection", "Recovery"].contains(title));
    titles.dedup();
    assert_eq!(
        titles,
        ["Fault", "Store", "Map", "Shuffle", "Reduce", "Result"]
    );
}

#[test]
fn the_last_beat_of_a_run_that_falls_silent_can_be_read() {
    let run = presets::find("parallelism").unwrap().scenario();
    let mut page = playing(&run, 20);
    page.state.ui.preferences.reduced_motion = false;
    page.act(Change::ByHand(page.offers(1).remove(0).intervention));
    let story = page.story();
    let brief = story.iter().find(|shown| shown.seconds < 1.0);
    assert_eq!(brief.map(|shown| &shown.text), None);
}

#[test]
fn a_conclusion_names_the_servers_that_it_leaves_out() {
    for fault in ["crash", "silence"] {
        let script = json!([{ "do": fault, "node": 1 }]);
        let document = json!({ "protocol": "election", "script": script });
        let text = super::experiments::ending(&Scenario::from_value(&document).unwrap());
        assert!(text.contains(". Node 1 "), "{text}");
    }
}
