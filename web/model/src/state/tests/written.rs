//! Tests that a written account's steps are the page's captions, and that playback rests on the
//! account's point.

use super::experiments::{finished, opening, paused};
use super::*;
use crate::action::{Edit, Navigation, UiAction};
use crate::edit::experiments::fitting;
use crate::edit::message_faults::{lies, of_network};
use crate::edit::setup::{Field, byzantine_nodes};
use crate::edit::sliders::Move;
use crate::state::features::stories;
use quorumscope_engine::analysis::voters::best_roll;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::registry;
use quorumscope_engine::world::open;
use quorumscope_export::link::read_over;
use quorumscope_session::playback::{Pause, PlaybackCommand};
use quorumscope_systems::{LISTED, Presentation, attack, presets};

fn press(page: &mut Page, title: &str) {
    let mut offered = fitting(&page.state.view.scenario).into_iter();
    let experiment = offered.find(|experiment| experiment.title == title);
    page.act(Change::Experiment(experiment.expect(title)));
}

/// Plays to the rest and returns all captions. Asserts that each step stays long enough to be read.
fn assert_tells_account(page: &mut Page) -> String {
    let story = page.story();
    let all = Vec::from_iter(story.iter().map(|shown| &*shown.text)).join("\n");
    println!("{all}\n");
    let account = super::experiments::written(&page.state.view.scenario).expect(&all);
    let told = &story[story.len() - 1 - account.lead.len()..];
    for (step, shown) in account.lead.iter().zip(told) {
        let words = step.sentence.split(' ').count();
        let tail = Vec::from_iter(step.sentence.split(' ').skip(words - 2)).join(" ");
        assert!(shown.text.ends_with(&tail), "{}\n{all}", step.sentence);
        assert!(shown.seconds > 0.2 * words as f64, "{}", step.sentence);
    }
    assert_eq!(page.now(), account.point.at, "{all}");
    assert!(page.state.view.is_resting, "{all}");
    all
}

#[test]
fn the_lie_is_told_to_a_quiet_stage_with_equal_logs_at_any_size() {
    for nodes in [4, 7, 31] {
        let mut page = paused(&opening("pbft"));
        page.finish(Action::Edit(Edit::moving("nodes", Move::Size(nodes))));
        press(&mut page, "Let the primary lie");
        assert!(page.notice().contains("Requests"), "{}", page.notice());
        let all = assert_tells_account(&mut page);
        assert!(!all.contains("m3"), "{all}");
        assert!(
            all.contains("All honest replicas execute m1, then m2."),
            "{all}"
        );
        let present = &page.state.view.present;
        assert!(present.flights.is_empty(), "{nodes}");
        for actor in &present.actors[1..] {
            assert_eq!(actor.summary.done, if actor.client { 1 } else { 2 });
        }
    }
}

#[test]
fn a_crash_and_a_slow_network_end_on_one_comparison() {
    let mut page = paused(&opening("pbft"));
    press(&mut page, "Crash the primary");
    let all = assert_tells_account(&mut page);
    assert!(all.starts_with("Fault: The primary (replica 0) crashes."));
    assert!(all.ends_with("m1 is answered in 1.7 s instead of 200 ms."));

    let mut page = Page::open("?latency=40&autoplay=1");
    let slow = Move::Latency(Span::from_ms(400));
    page.act(Action::Edit(Edit::moving("mean-latency", slow)));
    // A pause lifts the deadline of a moved setting, under which playback skips steps.
    page.state
        .playback
        .apply(PlaybackCommand::Pause(Pause::User));
    page.state.playback.apply(PlaybackCommand::Play);
    let all = assert_tells_account(&mut page);
    assert!(all.contains("The timeout is too short, and a healthy primary is voted out."));
}

#[test]
fn a_lost_last_messenger_is_told_up_to_the_lone_attack() {
    let mut page = paused(&opening("armies"));
    press(&mut page, "Lose the last messenger");
    let all = assert_tells_account(&mut page);
    assert!(
        all.contains("is captured") && all.ends_with("so he attacks alone."),
        "{all}"
    );
}

#[test]
fn a_lost_vote_and_a_lie_rest_on_what_their_recipient_has_counted() {
    for is_lie in [false, true] {
        let run = opening("pbft");
        let now = Time(90_000);
        let mut page = paused(&run);
        page.finish(Navigation::PauseAt(now));
        let mut all = page
            .state
            .view
            .present
            .flights
            .iter()
            .map(|flight| flight.transit);
        let vote = all.find(|vote| (vote.from.0, vote.to.0) == (1, 3)).unwrap();
        let mut offers = if is_lie {
            lies(vote, &run)
        } else {
            of_network(vote, Some(now), &run)
        };
        page.state.playback.apply(PlaybackCommand::Play);
        page.act(Change::ByHand(offers.remove(0).intervention));
        let all = assert_tells_account(&mut page);
        let count = "Replica 3 still has 3 votes for m1: those of replicas 0 and 2, and its own.";
        assert!(all.ends_with(count), "{all}");
    }
}

#[test]
fn a_pause_keeps_the_step_and_a_viewpoint_hides_it() {
    let mut page = paused(&presets::find("lying-primary").unwrap().scenario());
    page.finish(Navigation::PauseAt(Time(60_000)));
    let caption = |page: &Page| page.state.view.caption.as_ref().map(|line| line.titled());
    assert!(caption(&page).unwrap().starts_with("The primary lies"));
    page.finish(UiAction::Viewpoint(Some(NodeId(1))));
    assert!(!caption(&page).unwrap_or_default().contains("lies"));
}

#[test]
#[ignore = "slow tier"]
fn the_steps_of_every_account_are_in_order_and_fade_no_node_that_they_name() {
    let mut faded = Vec::new();
    for written in LISTED
        .iter()
        .flat_map(|system| registry::system(system.name).accounts())
    {
        for name in written.presets.iter().filter(|_| !written.steps.is_empty()) {
            let world = finished(&presets::find(name).unwrap().scenario());
            let account = super::experiments::written(world.scenario()).expect(name);
            assert!(!account.lead.is_empty(), "{name}");
            for step in account.lead.iter().chain([&account.point]) {
                println!("{name} at {}: {}", step.at, step.sentence);
                assert!(step.at <= account.point.at, "{name}: {}", step.sentence);
            }
            // A step without nodes is about the whole system, and fades none.
            let membership = &world.scenario().membership;
            for step in account.lead.iter().filter(|step| !step.nodes.is_empty()) {
                let sentence = step.sentence.to_lowercase();
                let mut others = (0..membership.total()).map(NodeId);
                let is_named = |node| sentence.contains(&membership.name(node).to_lowercase());
                if others.any(|node| is_named(node) && !step.nodes.contains(&node)) {
                    faded.push(format!("{name}: {sentence}"));
                }
            }
        }
    }
    assert_eq!(faded, [""; 0]);
}

#[test]
fn a_crash_is_called_fail_stop_only_where_silence_proves_it() {
    for (change, is_proof) in [("", true), ("&timeout_ms=90", false)] {
        let page = Page::open(&format!("?preset=heartbeats-stop{change}"));
        let told = super::experiments::written(&page.state.view.scenario);
        let mut steps = told.iter().flat_map(|account| &account.lead);
        let is_named = steps.any(|step| step.sentence.contains("fail-stop"));
        assert_eq!(is_named, is_proof, "{change}");
    }
}

#[test]
fn a_repair_waits_for_the_story_of_the_openings_fault() {
    let mut repaired = 0;
    for system in LISTED {
        let run = opening(system.name);
        let mut page = paused(&run);
        let recoveries = Presentation::of(&run).recoveries().iter();
        for recovery in recoveries.filter(|recovery| recovery.plan(&run).is_some()) {
            let story_ends = stories::last_beat(&page.state);
            page.act(Change::Experiment(recovery));
            let script = &page.state.view.scenario.script;
            let is_awaited = run.script.last().unwrap().at > Time::ZERO;
            let is_in_time = script.last().unwrap().at > story_ends;
            assert!(is_in_time || !is_awaited, "{}", system.name);
            repaired += usize::from(is_awaited);
        }
    }
    assert!(repaired > 0);
}

/// Returns the run with one traitor, as set up by the slider and by each kind of link. Each result
/// says how it was set up.
fn with_first_traitor(run: &Scenario) -> Vec<(String, Scenario)> {
    let mut page = paused(run);
    page.finish(Action::Edit(Edit::moving("traitors", Move::Traitors(1))));
    let mut all = vec![("slider".into(), (*page.state.view.scenario).clone())];
    let behaviours = attack::leading(run.spec).iter();
    let attacks = behaviours.map(|name| format!("?f=1&attack={name}"));
    for traitor in attacks.chain(["?f=1".into()]) {
        for link in [format!("{traitor}&loss=1"), traitor] {
            let (changed, _) = read_over(run, &query_of(&link));
            all.push((link, changed));
        }
    }
    all
}

#[test]
fn the_first_traitor_is_the_only_faulty_node_of_an_opening() {
    let mut later_faults = 0;
    for system in LISTED {
        let run = opening(system.name);
        if !Field::first(run.spec).contains(&Field::Byzantine) {
            continue;
        }
        for (way, changed) in with_first_traitor(&run) {
            let case = format!("{}, {way}", system.name);
            assert_eq!(byzantine_nodes(&changed).len(), 1, "{case}");
            for action in run.script.iter().filter(|action| action.at > Time::ZERO) {
                assert!(changed.script.contains(action), "{case}");
                later_faults += 1;
            }
            let servers = Vec::from_iter((0..changed.servers()).map(NodeId));
            for action in &changed.script {
                let mut world = open(&changed);
                world.run_until(action.at, u64::MAX);
                let roll = best_roll(&*world, vec![(servers.clone(), 0)], None, false).unwrap();
                assert_eq!(roll.answering(), servers.len() - 1, "{case}: {roll:?}");
            }
        }
    }
    assert!(later_faults > 0);
}
