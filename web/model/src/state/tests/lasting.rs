//! Tests that a fault that the visitor made persists: after any slider moves, beside another
//! system, and in a link.

use super::demos::demos;
use super::experiments::{finished, opening, paused};
use super::*;
use crate::action::{Edit, Navigation, Pacing, UiAction};
use crate::edit::by_hand::Intervention;
use crate::edit::experiments::fitting;
use crate::edit::setup::Field;
use crate::edit::sliders::Move;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::fault::names;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_explain::outcome::Grade;
use quorumscope_systems::comparison::leading;
use quorumscope_systems::{self as systems, Presentation, presets};
use quorumscope_testkit::sample;

impl Page {
    fn go_to_end(&mut self) {
        self.act(Pacing::Speed(20_000.0));
        self.finish(Navigation::PauseAt(self.state.view.scenario.until));
    }

    fn press_experiment(&mut self, title: &str) {
        let mut all = fitting(&self.state.view.scenario).into_iter();
        let experiment = all.find(|experiment| experiment.title == title);
        self.finish(Change::Experiment(experiment.expect(title)));
    }

    fn move_slider(&mut self, change: Move) {
        self.act(Action::Edit(Edit::moving("slider", change)));
        self.finish(UiAction::LeaveField);
        self.go_to_end();
    }
}

/// Returns how many nodes the visitor's crashes strike in a run.
fn crashed(run: &Scenario) -> usize {
    let world = finished(run);
    let begun = world.begun_actions().into_iter();
    let own = begun.filter(|begun| begun.action.must_act && begun.has_acted);
    own.filter(|begun| begun.action.fault.name == names::CRASH)
        .count()
}

/// Returns the moves to both ends of each main slider of a run.
fn slider_ends(run: &Scenario) -> Vec<Move> {
    let mut moves = Vec::new();
    for slider in Presentation::of(run).sliders {
        let ends = [slider.values.first(), slider.values.last()];
        let runs = ends.map(|value| slider.with(run, *value.unwrap()));
        moves.extend(runs.map(|run| Move::Other(Box::new(run))));
    }
    let role = run.spec.main_role();
    let (least, most) = run.spec.roles[role].bounds;
    for field in Field::main(run) {
        moves.extend(match field {
            Field::Count(own) if own == role => {
                vec![
                    Move::Size(least.max(1)),
                    Move::Size(3),
                    Move::Size(most.min(16)),
                ]
            }
            Field::Latency => [1, 60, 2_000]
                .map(|ms| Move::Latency(Span::from_ms(ms)))
                .into(),
            Field::Byzantine => vec![Move::Traitors(1), Move::Traitors(run.servers().into())],
            Field::Loss => vec![Move::Loss(0), Move::Loss(500)],
            _ => Vec::new(),
        });
    }
    moves
}

/// Returns a page on which two servers were crashed by hand, one a third of the way into the run
/// and one later. The victims are the leaders, or otherwise the last servers.
fn with_two_crashes(run: &Scenario, prefers_leader: bool) -> Page {
    let mut page = paused(run);
    for third in [1, 2] {
        let at = Time(finished(&page.state.view.scenario).now().0 / 3 * third);
        page.finish(Navigation::PauseAt(at.max(page.now())));
        let node = page.state.view.reader.with_world(|world| {
            let mut peers = world.scenario().membership.peers().map(NodeId);
            let last = peers.rfind(|node| world.node_status(*node).up);
            leading(world).filter(|_| prefers_leader).or(last)
        });
        page.finish(Change::ByHand(Intervention::Toggle(node)));
    }
    page
}

/// Moves a slider, and returns what is wrong with the page, if anything.
fn objection(page: &mut Page, change: Move) -> Option<String> {
    let made = crashed(&page.state.view.scenario);
    page.act(Action::Edit(Edit::moving("slider", change)));
    page.finish(UiAction::LeaveField);
    let is_removal_told = page.notice().contains("no longer exist");
    page.go_to_end();
    let run = Rc::clone(&page.state.view.scenario);
    if page.reload().state.view.scenario != run {
        return Some("its link opens another run".into());
    }
    let struck = crashed(&run);
    let verdict = page.state.view.verdict();
    let world = finished(&run);
    let has_spare = (run.membership.peers()).any(|node| world.node_status(NodeId(node)).up);
    // A cluster with fewer nodes than there were crashes has lost all the nodes that it can.
    let is_excused = is_removal_told && !has_spare;
    let is_told = page.state.view.action_warning.is_some();
    (struck < made && !is_excused && (!is_told || verdict.grade == Grade::Good)).then(|| {
        let script = &run.canonical()["script"];
        format!("{struck} of {made} strike, {verdict:?}, told: {is_told}: {script}")
    })
}

#[test]
#[ignore = "slow tier"]
fn two_faults_outlast_each_slider_at_both_ends() {
    let openings = systems::LISTED.iter().map(|system| opening(system.name));
    let of_demos = demos().map(|demo| presets::find(demo.name).unwrap().scenario());
    let mut objections = Vec::new();
    let mut struck = 0;
    for run in sample::part(sample::MIXED, openings.chain(of_demos)) {
        for prefers_leader in [true, false] {
            let mut page = with_two_crashes(&run, prefers_leader);
            let made = Rc::clone(&page.state.view.scenario);
            struck += crashed(&made);
            for (index, change) in slider_ends(&made).into_iter().enumerate() {
                let why = objection(&mut page, change);
                objections.extend(why.map(|why| format!("{}, move {index}: {why}", run.spec.name)));
                if page.state.view.scenario != made {
                    page.finish(crate::action::History::Undo);
                }
                assert_eq!(page.state.view.scenario, made, "{}", run.spec.name);
            }
        }
    }
    assert!(
        struck > sample::least(3 * systems::LISTED.len()),
        "only {struck} crashes"
    );
    assert!(objections.is_empty(), "{}", objections.join("\n"));
}

#[test]
fn two_crashed_primaries_end_as_the_quorum_predicts() {
    let mut page = Page::open("");
    page.settle();
    for _ in 0..2 {
        page.press_experiment("Crash the primary");
    }
    for (size, latency) in [(4, 60), (4, 1), (4, 2_000), (7, 2_000), (7, 1), (5, 60)] {
        page.move_slider(Move::Size(size));
        page.move_slider(Move::Latency(Span::from_ms(latency)));
        let run = &page.state.view.scenario;
        let verdict = page.state.view.verdict();
        assert_eq!(crashed(run), 2, "n = {size}, {latency} ms");
        let lacks_quorum = verdict.text == "No quorum";
        assert_eq!(
            lacks_quorum,
            size < 7,
            "n = {size}, {latency} ms: {verdict:?}"
        );
    }
}

#[test]
fn a_crash_moves_with_its_restart_when_its_node_is_removed() {
    let mut page = Page::played("?latency=40&n=7");
    for (node, title) in [(3, "Slow down"), (6, "Crash"), (6, "Restart")] {
        page.break_node(node, title);
    }
    page.move_slider(Move::Size(4));
    let faults = (page.state.view.scenario.script.iter()).filter(|action| action.is_failure());
    let nodes =
        Vec::from_iter(faults.flat_map(quorumscope_engine::fault::FaultInjection::subjects));
    assert_eq!(nodes, [3, 2, 2].map(NodeId));
}

#[test]
fn an_early_crash_of_the_primary_waits_for_the_leader_of_raft() {
    let mut page = Page::open("?beside=raft&autoplay=0");
    page.settle();
    page.press_experiment("Crash the primary");
    let raft = page.state.view.compared_runs().next().unwrap();
    assert_eq!(crashed(&raft.scenario), 1);
}

#[test]
fn a_fault_that_finds_no_leader_is_told_and_is_not_green() {
    let crash =
        |at_ms: u32| json!({ "at_ms": at_ms, "do": "crash", "node": "leader", "must_act": true });
    let script = [
        json!({ "at_ms": 10, "do": "crash", "node": 6 }),
        crash(5_000),
        crash(6_000),
    ];
    let document = json!({ "nodes": 10, "script": script });
    let mut page = Page::open(&link_to(&document, &LinkExtras::default()));
    page.go_to_end();
    let verdict = page.state.view.verdict();
    assert_eq!(
        (verdict.grade, &*verdict.text),
        (Grade::Untested, "A fault had no effect")
    );
    assert!(
        page.state
            .view
            .action_warning
            .as_ref()
            .unwrap()
            .contains("no leader")
    );
}

#[test]
fn a_restart_after_a_crash_ends_the_pause() {
    for node in [0, 2] {
        let mut page = Page::played("?latency=40");
        for title in ["Pause process", "Crash", "Restart"] {
            page.break_node(node, title);
        }
        let actor = page.state.view.present.actors[usize::from(node)];
        assert!(actor.status.up && !actor.is_paused, "{node}");
    }
}

#[test]
fn a_fault_by_hand_does_not_make_a_presets_loss_permanent() {
    // The loss begins at 600 ms, strikes at 1240 ms and ends at 2 s.
    for (ms, ends) in [
        (300, vec![]),
        (900, vec![]),
        (1_500, vec![Some(Time(2_000_000))]),
    ] {
        let mut page = paused(&opening("tendermint"));
        page.finish(Navigation::PauseAt(Time(ms * 1_000)));
        page.break_node(0, "Crash");
        let script = page.state.view.scenario.script.iter();
        let losses = script.filter(|action| action.fault.name == names::OMIT);
        assert_eq!(Vec::from_iter(losses.map(|loss| loss.until)), ends, "{ms}");
    }
}
