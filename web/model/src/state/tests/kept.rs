//! Tests that a button either keeps the run on the screen, or says what it has changed.

use super::demos::demos;
use super::experiments::{opening, selected_systems};
use super::rests::{ending, playing};
use super::*;
use crate::action::{History, Navigation};
use crate::edit::by_hand::Intervention;
use crate::edit::experiments::fitting;
use crate::edit::experiments::moment::trial;
use crate::edit::later_faults::{drop_future, yet_to_act};
use crate::edit::setup::{Field, byzantine_nodes};
use quorumscope_engine::declarations::experiment::{Experiment, Plan};
use quorumscope_engine::fault::FaultInjection;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::primitives::membership::NodeFilter;
use quorumscope_systems::{Presentation, presets};
use quorumscope_testkit::sample;

impl Page {
    fn press(&mut self, title: &str) {
        let mut offered = fitting(&self.state.view.scenario).into_iter();
        let experiment = offered.find(|experiment| experiment.title == title);
        self.finish(Change::Experiment(experiment.expect(title)));
    }

    fn crash_by_hand(&mut self, node: u16) {
        self.finish(Change::ByHand(Intervention::Toggle(Some(NodeId(node)))));
    }

    /// Returns the nodes that are down on the stage.
    fn down(&self) -> Vec<usize> {
        let actors = self.state.view.present.actors.iter().enumerate();
        let down = actors.filter(|(_, actor)| !actor.status.up);
        down.map(|(node, _)| node).collect()
    }
}

/// Returns pBFT's first screen, played to its end.
fn first_screen() -> Page {
    let mut page = playing(&opening("pbft"), 0);
    page.finish(Navigation::End);
    page
}

/// Opens a demo with its first slider at `value`.
fn demo_with(name: &str, value: u16) -> Page {
    let run = presets::find(name).unwrap().scenario();
    playing(&Presentation::of(&run).sliders[0].with(&run, value), 0)
}

#[test]
fn four_replicas_survive_one_crash_of_the_primary_and_not_two() {
    for mut page in [first_screen(), playing(&opening("pbft"), 0)] {
        page.press("Crash the primary");
        assert_eq!(page.down(), [0]);
        assert!(ending(&page).contains("is answered"), "{}", ending(&page));
        page.press("Crash the primary");
        assert_eq!(page.down(), [0, 1]);
        assert!(ending(&page).starts_with("No quorum"), "{}", ending(&page));

        let mut shared = page.reload();
        shared.settle();
        assert_eq!(shared.state.view.scenario, page.state.view.scenario);
        assert_eq!(
            (shared.down(), ending(&shared)),
            (vec![0, 1], ending(&page))
        );
    }
}

#[test]
fn a_crash_by_hand_and_a_traitor_stay() {
    let mut page = first_screen();
    page.crash_by_hand(2);
    page.press("Crash the primary");
    assert_eq!(page.down(), [0, 2]);
    assert!(ending(&page).starts_with("No quorum"), "{}", ending(&page));

    let mut page = first_screen();
    page.press("Let the primary lie");
    let says =
        "The run starts over. Clients: 2 · Requests per client: 1 · Byzantine nodes: 1 (Two-faced)";
    assert_eq!(page.notice(), says);
    page.press("Crash the primary");
    assert_eq!(byzantine_nodes(&page.state.view.scenario).len(), 1);
    assert_eq!((page.down().len(), page.notice()), (1, ""));
}

#[test]
fn a_press_waits_for_the_next_leader_or_says_that_none_comes() {
    let mut page = first_screen();
    let crash = fitting(&page.state.view.scenario)[0];
    page.act(Change::Experiment(crash));
    page.finish(Change::Experiment(crash));
    assert_eq!(page.down(), [0, 1]);

    page.crash_by_hand(2);
    page.crash_by_hand(3);
    let run = Rc::clone(&page.state.view.scenario);
    page.finish(Change::Experiment(crash));
    assert_eq!(page.state.view.scenario, run);
    assert_eq!(page.notice(), "Nothing is left for that to act on.");
}

#[test]
fn a_press_hits_the_leader_that_the_opening_has_left() {
    let mut page = playing(&opening("raft"), 100);
    let mut actors = page.state.view.present.actors.iter();
    let leader = actors.position(|actor| actor.summary.leads).unwrap();
    assert_ne!(leader, 0);
    page.press("Crash the leader");
    assert_eq!(page.down(), [leader]);
}

#[test]
fn a_fault_of_a_demo_keeps_the_sliders_and_the_premise() {
    for name in demos().map(|demo| demo.name) {
        let run = Rc::clone(&demo_with(name, 2).state.view.scenario);
        for experiment in fitting(&run) {
            // A title with this word already says that the setup changes.
            let names_setup = experiment.title.contains("four");
            if matches!(experiment.plan(&run), Some(Plan::Inject(_))) && !names_setup {
                let mut page = demo_with(name, 2);
                page.press(experiment.title);
                let changed = &page.state.view.scenario;
                assert!(only_adds(&run, changed), "{name}: {}", experiment.title);
            }
        }
    }
    let mut page = demo_with("parallelism", 1);
    page.press("Crash a DataNode");
    let line = page.state.view.experiment_line();
    assert_eq!(line, Some("The run starts over. DataNodes: 4"));
}

#[test]
fn a_later_fault_of_the_visitor_stays_and_one_of_a_preset_goes() {
    let mut page = first_screen();
    page.crash_by_hand(2);
    page.finish(Navigation::PauseAt(Time::ZERO));
    page.press("Crash the primary");
    page.finish(Navigation::End);
    assert_eq!((page.down(), page.notice()), (vec![0, 2], ""));

    let mut page = playing(&opening("raft"), 0);
    page.press("Crash the leader");
    page.finish(Navigation::End);
    assert_eq!(page.down(), [0]);
    assert!(page.notice().starts_with("The later faults"));
}

#[test]
fn a_write_after_the_last_read_still_makes_a_copy_stale() {
    for caches in [2, 3] {
        let mut page = demo_with("caching", caches);
        page.finish(Navigation::End);
        page.press("Write at the origin");
        assert!(ending(&page).starts_with("Stale read"), "{}", ending(&page));
    }
}

#[test]
fn a_write_after_the_crash_of_a_cache_rests_on_the_stale_read() {
    let mut page = demo_with("caching", 3);
    page.press("Crash an edge cache");
    page.press("Write at the origin");
    let world = super::experiments::finished(&page.state.view.scenario);
    let (_, read_at) = quorumscope_explain::outcome::violation(&*world).unwrap();
    assert_eq!(page.now(), read_at, "{}", ending(&page));
}

/// Returns whether a run differs from an earlier run only in further actions and a later time
/// limit.
fn only_adds(before: &Scenario, after: &Scenario) -> bool {
    let mut shortened = after.clone();
    shortened.script.truncate(before.script.len());
    shortened.until = before.until;
    shortened == *before && after.until >= before.until
}

/// Returns what the notice after a change of the setup should name, but does not.
fn unsaid(before: &Scenario, after: &Scenario, line: &str) -> Vec<&'static str> {
    let mut fields = Field::all(before.spec);
    fields.retain(|field| match field {
        Field::Byzantine => byzantine_nodes(before) != byzantine_nodes(after),
        // A map of regions has a place for each node, so the latency changes with the membership.
        Field::Latency if before.membership != after.membership => false,
        _ => field.differs(before, after),
    });
    let mut due = Vec::from_iter(fields.iter().map(|field| field.title(before.spec)));
    due.push("The run starts over");
    let crashes = |run: &Scenario| {
        let script = run.script.iter();
        script.filter(|action| action.fault.name == "crash").count()
    };
    due.extend((crashes(after) < crashes(before)).then_some("faults removed"));
    due.retain(|words| !line.contains(words));
    due
}

/// Presses a button, and returns what is wrong with the result, if anything.
fn objection(page: &mut Page, experiment: &'static Experiment) -> Option<String> {
    let before = Rc::clone(&page.state.view.scenario);
    let pressed_at = page.now();
    let is_preset = page.state.view.preset.is_some();
    page.act(Change::Experiment(experiment));
    let shown_at = page.state.track.session.destination();
    page.settle();
    let after = Rc::clone(&page.state.view.scenario);
    let line = page.notice();
    if page.reload().state.view.scenario != after {
        return Some("the link has another run".into());
    } else if after == before {
        // A button may have no effect only if no server is left.
        let is_any_up = page.down().len() < before.servers().into();
        return (line.is_empty() || is_any_up).then(|| format!("nothing happens: “{line}”"));
    }
    let is_injected = matches!(experiment.plan(&before), Some(Plan::Inject(_)));
    let is_traitor = |action: &FaultInjection| action.args.name("behaviour").is_some();
    let is_fault = |action: &FaultInjection| action.is_failure() && !is_traitor(action);
    let keeps_setup = Field::all(before.spec)
        .iter()
        .all(|field| !field.differs(&before, &after));
    let adds_fault = after
        .script
        .iter()
        .filter(|action| is_fault(action))
        .count()
        > before
            .script
            .iter()
            .filter(|action| is_fault(action))
            .count();
    if !(keeps_setup && (is_injected || adds_fault)) {
        let unsaid = unsaid(&before, &after, line);
        return (!unsaid.is_empty()).then(|| format!("“{line}” lacks {unsaid:?}"));
    }
    // Only a preset may lose its later faults, as it does after a fault by hand.
    let mut kept = (*before).clone();
    if is_preset && line.contains("later faults") {
        let idle = (trial(&kept, pressed_at).reader()).with_world(yet_to_act);
        drop_future(&mut kept, pressed_at, &idle);
    }
    if !only_adds(&kept, &after) {
        return Some(format!(
            "it discards a part of the run: {}",
            after.to_value()
        ));
    }
    // Only a system without clients cannot be given more work.
    let has_clients = before
        .membership
        .matching(NodeFilter::Requesting)
        .next()
        .is_some();
    let goes_back = shown_at < pressed_at || after.script.last()?.at < pressed_at;
    let may_go_back = !has_clients && line.contains("goes back");
    (goes_back && !may_go_back).then(|| format!("it goes back from {pressed_at}: “{line}”"))
}

/// Presses each button that the page offers, followed by `depth` - 1 more. Returns the number of
/// presses.
fn press_all(page: &mut Page, depth: u32, path: &str, objections: &mut Vec<String>) -> usize {
    let run = Rc::clone(&page.state.view.scenario);
    let now = page.now();
    let mut presses = 0;
    for experiment in fitting(&run) {
        let path = format!("{path} > {}", experiment.title);
        objections.extend(objection(page, experiment).map(|why| format!("{path}: {why}")));
        presses += 1;
        if page.state.view.scenario == run {
            continue;
        }
        if depth > 1 {
            presses += press_all(page, depth - 1, &path, objections);
        }
        page.finish(History::Undo);
        assert_eq!(page.state.view.scenario, run, "{path}: Undo");
        assert_eq!(page.notice(), "", "{path}: Undo");
        page.finish(Navigation::PauseAt(now));
    }
    presses
}

#[test]
#[ignore = "slow tier"]
fn every_button_adds_to_the_run_or_says_what_it_changed() {
    let mut objections = Vec::new();
    for system in sample::part(sample::MIXED, selected_systems()) {
        let of_demos = demos().map(|demo| presets::find(demo.name).unwrap().scenario());
        let mut runs = Vec::from_iter(of_demos.filter(|run| run.spec.name == system.name));
        if !runs.contains(&opening(system.name)) {
            runs.push(opening(system.name));
        }
        for run in runs {
            let name = Presentation::of(&run).preset.unwrap_or(system.name);
            for percent in [20, 100] {
                let path = format!("{name} at {percent} %");
                let mut page = playing(&run, percent);
                assert!(
                    press_all(&mut page, 2, &path, &mut objections) > 3,
                    "{path}"
                );
                let mut page = playing(&run, percent);
                page.crash_by_hand(run.servers() - 1);
                let path = format!("{path} > by hand");
                assert!(
                    press_all(&mut page, 1, &path, &mut objections) > 0,
                    "{path}"
                );
            }
        }
    }
    assert!(objections.is_empty(), "{}", objections.join("\n"));
}
