//! Tests the laws of a comparison, over every experiment of every opening run and the crash of
//! every node.

use super::*;
use crate::edit::experiments::fitting;
use quorumscope_engine::registry;
use quorumscope_engine::world::issued_requests;
use quorumscope_systems::presets;
use quorumscope_testkit::sample;

fn opening_runs() -> Vec<Scenario> {
    let mut runs = Vec::new();
    for spec in systems::known() {
        runs.push(opening_run(spec));
        let others = registry::system(spec.name).demos().iter().skip(1);
        runs.extend(others.map(|demo| presets::find(demo.name).unwrap().scenario()));
    }
    runs
}

pub(super) fn watching(run: &Scenario) -> SliderPage {
    let mut frame = SliderPage::open("");
    frame.act(Change::Watch(Rc::new(run.clone())).into());
    frame.baseline = Baseline::new(&frame.state.view);
    frame
}

/// Returns the numbers in a comparison such as "Slowest request: 1.2 s instead of 90 ms". Times are
/// in milliseconds.
fn numbers(figure: &str) -> Vec<f64> {
    let (_, values) = figure.split_once(": ").unwrap();
    let words = Vec::from_iter(values.split([' ', '(', ')', ',']));
    let scale = |index: usize| match words.get(index + 1) {
        Some(&"s") => 1e3,
        Some(&"min") => 6e4,
        Some(&"µs") => 1e-3,
        _ => 1.0,
    };
    let parsed = |index: usize| Some(words[index].parse::<f64>().ok()? * scale(index));
    (0..words.len()).filter_map(parsed).collect()
}

/// Counts the requests that clients have given up by an instant, as read from the trace.
fn given_up(run: &Scenario, point: Point) -> usize {
    let world = finish(point.replay(run)).unwrap();
    let ends = issued_requests(&*world).filter_map(|request| request.failed);
    ends.filter(|(at, is_fallback)| *at <= world.now() && !is_fallback)
        .count()
}

/// Returns what is wrong with the comparison at the rest that follows a change of the run `before`.
fn objection(frame: &mut SliderPage, before: &Scenario, case: &str) -> Option<String> {
    let says = frame.at_rest().unwrap_or_default();
    let run = Rc::clone(&frame.state.view.scenario);
    let moved = frame.baseline.follow(&frame.state.view);
    let mut crashes = run
        .script
        .iter()
        .filter(|action| action.fault.name == "crash");
    let has_new_crash = crashes.any(|action| !before.script.contains(action));
    let object = |why: &str| Some(format!("{case}: {why}: {says}"));
    if has_new_crash && says.contains(", was") {
        return object("a fault is compared with another system");
    }
    let moved = moved?;
    let other = &moved.runs[0];
    let fields = Field::all(run.spec).into_iter();
    let settings = fields.filter(|field| field.differs(other, &run)).count();
    if matches!(moved.cause, Cause::Setting(_)) {
        let things = settings + usize::from(other.script != run.script);
        return object("it changes several things").filter(|_| things != 1);
    }
    let is_part = other
        .script
        .iter()
        .all(|action| run.script.contains(action));
    if settings > 0 || !is_part {
        return object("it changes more than the fault");
    }
    let point = match moved.rest? {
        (Point::End, _) => Point::End,
        (_, now) => Point::Instant(now),
    };
    let [with, without] = [&run, other].map(|run| given_up(run, point));
    if with > without && !says.starts_with(&format!("Failed requests: {with} ({without} ")) {
        return object("it does not begin with the failures");
    }
    if says.contains(" · ") {
        return object("a fault has several comparisons");
    }
    if let Some(rival) = rival(frame, &says) {
        return object(&format!("it rivals “{rival}”"));
    }
    let is_gain = |figure: &str| match numbers(figure)[..] {
        [with, without] if figure.starts_with("Answered") => with > without,
        [with, without] => with < without,
        _ => false,
    };
    object("the fault reads as a gain").filter(|_| !says.is_empty() && is_gain(&says))
}

/// Returns the caption, if it says that a request is late by a different time than the comparison
/// does.
fn rival(frame: &SliderPage, says: &str) -> Option<String> {
    let caption = &frame.state.view.caption.as_ref().unwrap().text;
    let (until_late, _) = caption.split_once(" late.")?;
    let (_, time) = until_late.rsplit_once(", ")?;
    let late = *numbers(&format!("Late: {time}")).first()?;
    let is_time = says.contains(" ms") || says.contains(" s ");
    let [with, without] = numbers(is_time.then_some(says)?)[..] else {
        return Some(caption.clone());
    };
    // Each of the three times is rounded to two digits.
    ((with - without - late).abs() > 0.1 * with).then(|| caption.clone())
}

#[test]
#[ignore = "slow tier"]
fn a_comparison_changes_one_thing_and_no_fault_reads_as_a_gain() {
    let mut objections = Vec::new();
    for run in opening_runs() {
        let name = Presentation::of(&run).preset.unwrap_or(run.spec.name);
        for experiment in fitting(&run) {
            let mut frame = watching(&run);
            frame.act(Change::Experiment(experiment).into());
            let case = format!("{name}, {}", experiment.title);
            objections.extend(objection(&mut frame, &run, &case));
        }
        for node in sample::part(run.spec.name, 0..run.servers()) {
            let mut frame = watching(&run);
            frame.crash(node);
            let case = format!("{name}, crash {node}");
            objections.extend(objection(&mut frame, &run, &case));
        }
    }
    assert!(objections.is_empty(), "{}", objections.join("\n"));
}

pub(super) fn press(frame: &mut SliderPage, title: &str) -> String {
    let all = fitting(&frame.state.view.scenario);
    let experiment = all.iter().find(|experiment| experiment.title == title);
    frame.act(Change::Experiment(experiment.expect(title)).into());
    frame.at_rest().unwrap_or_default()
}

#[test]
fn a_second_action_is_compared_with_a_run_that_lacks_only_that() {
    let mut frame = SliderPage::open("preset=caching");
    let says = press(&mut frame, "Crash an edge cache");
    assert!(
        says.starts_with("Slowest request: 1.1 s instead of "),
        "{says}"
    );
    // The crash is removed with its cache, which must not make two caches look faster than three.
    frame.slide("edges", Move::Size(2));
    let says = frame.at_rest().unwrap();
    let latencies = numbers(says.split(" · ").next().unwrap());
    let has_crash = !frame.state.view.scenario.script.is_empty();
    assert!(has_crash || latencies[0] > latencies[1], "{says}");
    let says = press(&mut frame, "Crash the origin");
    assert!(says.starts_with("Failed requests: "), "{says}");

    let [_, mut frame] = ["Serve a fallback", "Add a second provider"].map(|remedy| {
        let mut frame = SliderPage::open("preset=delegation");
        assert_ne!(press(&mut frame, remedy), "", "{remedy} alone is compared");
        frame
    });
    // The second remedy replaces the first, so no run that was shown differs only by the second.
    assert_eq!(press(&mut frame, "Serve a fallback"), "");

    let mut frame = SliderPage::open("preset=availability");
    // In the opening seed alone, the second remedy looks like a loss.
    for remedy in ["Use four servers", "Repair ten times as fast"] {
        let says = press(&mut frame, remedy);
        let shares = numbers(says.split(" · ").next().unwrap());
        assert!(
            says.starts_with("Service availability") && shares[0] > shares[1],
            "{says}"
        );
    }

    let mut frame = SliderPage::open("latency=40&n=7");
    let says = press(&mut frame, "Let the primary lie");
    assert_eq!(says, "Slowest request: 860 ms instead of 200 ms");
    // The caption measures its delay against a run without either fault, and a second delay would
    // compete with it.
    assert_eq!(press(&mut frame, "Crash the primary"), "");
}
