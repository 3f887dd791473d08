//! Tests that each figure's sentence is true of its run, and that its link opens that run, wherever
//! the controls stand.
//!
//! `tests/goldens/figures/primer.txt` lists the instants and the sentences.

use super::super::Page;
use super::super::captions::file;
use super::{RestingFigure, opening, sections};
use crate::edit::setup::byzantine_nodes;
use crate::view::table_figure::TableData;
use quorumscope_engine::analysis::requests::Requests;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_testkit::broken;

/// The number of steps in which a long range is tried.
const STEPS: u32 = 7;

/// The name and the value of each control.
type Positions = Vec<(String, String)>;

fn values(figure: &RestingFigure, control: &str) -> Vec<String> {
    let ends = figure.ends(control);
    let [Ok(low), Ok(high)] = ends.each_ref().map(|end| end.parse::<u32>()) else {
        return ends.into();
    };
    let mut all = Vec::from_iter((0..=STEPS).map(|step| low + (high - low) * step / STEPS));
    all.dedup();
    all.iter().map(u32::to_string).collect()
}

fn combinations(figure: &RestingFigure) -> Vec<Positions> {
    let mut all = vec![Positions::new()];
    for control in figure.controls() {
        let mut longer = Vec::new();
        for value in values(figure, &control) {
            let position = [(control.clone(), value)];
            longer.extend(all.iter().map(|rest| [&rest[..], &position].concat()));
        }
        all = longer;
    }
    all
}

/// Returns the phrases that a sentence may contain, and whether each is true of the run.
fn laws(figure: &RestingFigure) -> Vec<(&'static str, bool)> {
    let world = figure.finished();
    let scenario = figure.scenario();
    let requests = Requests::of(&*world);
    let violated = broken(&*world);
    let n = u32::from(scenario.servers());
    let is_within = n > 3 * byzantine_nodes(scenario).len() as u32;
    let has_split = violated.contains(&"agreement");
    let is_everyone_up = figure
        .world(|shown| (0..scenario.total_nodes()).all(|node| shown.node_status(NodeId(node)).up));
    let says = |words: &str| figure.sentence().contains(words);
    // The terms count the messages REQUEST, PRE-PREPARE, PREPARE, COMMIT and REPLY.
    let normal_case = 1 + (n - 1) + (n - 1) * (n - 1) + n * (n - 1) + n;
    let failures = format!(" {} of {} requests", requests.failed, requests.asked);
    vec![
        ("to agree on", says(&format!(" {normal_case} messages"))),
        (
            "asks again",
            world.stats().total_sent() > normal_case.into(),
        ),
        ("All honest replicas execute", is_within && !has_split),
        ("tolerate only", !is_within),
        ("are split", has_split),
        ("cannot split", !has_split),
        ("no request fails", requests.answered == requests.asked),
        (" requests fail", says(&failures)),
        ("No machine has crashed", is_everyone_up),
        ("alive", is_everyone_up),
        ("rightly", !is_everyone_up && violated.is_empty()),
        ("the latest value", says("x = 2") && violated.is_empty()),
        ("a stale value", violated.contains(&"fresh")),
        ("disobeys", violated.contains(&"IC2")),
        ("is right in both runs", violated.is_empty()),
    ]
}

/// Returns whether each phrase that the sentence contains is true of the run.
fn is_true(figure: &RestingFigure) -> bool {
    let sentence = figure.sentence();
    let mut all = laws(figure).into_iter();
    all.all(|(words, holds)| holds || !sentence.contains(words))
}

/// Returns whether an author has written the figure's ending, and steps lead up to it.
fn is_written(figure: &RestingFigure) -> bool {
    // The steps of an audit are the messages of its proof.
    let has_no_proof =
        matches!(figure.table_data(), Some(TableData::Audit(evidence)) if !evidence.is_signed);
    let has_own_words = !figure.verdicts().is_empty() || figure.table_data().is_some();
    (has_own_words || super::super::experiments::written(figure.finished().scenario()).is_some())
        && (!figure.lead().is_empty() || has_no_proof)
}

fn steps(figure: &RestingFigure) -> String {
    String::from_iter(figure.lead().iter().map(|step| format!("  {step}\n")))
}

#[test]
#[ignore = "slow tier"]
fn each_sentence_is_true_and_each_link_opens_its_run_in_every_combination() {
    let mut faults = Vec::new();
    let mut golden = String::new();
    let mut unsaid = laws(&RestingFigure::of("pbft-sandbox"));
    for section in [opening()].into_iter().chain(sections()) {
        golden += &format!("# {}\n", section.anchor);
        golden += &steps(&RestingFigure::of(section.anchor));
        if let Some(pressed) = RestingFigure::of(section.anchor).pressed() {
            golden += &format!("{}pressed: {}\n", steps(&pressed), pressed.sentence());
            if !is_written(&pressed) || !is_true(&pressed) {
                faults.push(format!("pressed: {}", pressed.sentence()));
            }
        }
        for positions in combinations(&RestingFigure::of(section.anchor)) {
            let mut figure = RestingFigure::of(section.anchor);
            for (control, value) in &positions {
                figure = figure.with(control, value);
            }
            let sentence = figure.sentence();
            let change = figure.change();
            let case = format!("{} {positions:?}: {sentence} {change}", section.anchor);
            let moves = positions
                .iter()
                .map(|(name, value)| format!("{name} = {value}"));
            let moves = Vec::from_iter(moves).join(", ");
            let line = format!("{moves} at {}: {sentence} {change}", figure.now());
            golden += &format!("{}\n", line.trim_end());
            unsaid.retain(|(words, _)| !sentence.contains(words));
            let opened = Page::open(&figure.view().place_link);
            if opened.state.view.scenario.canonical() != figure.scenario().canonical() {
                faults.push(format!("another run: {case}"));
            }
            if !is_true(&figure) {
                faults.push(format!("false: {case}"));
            }
            if !is_written(&figure) {
                faults.push(format!("no written steps: {case}"));
            }
        }
    }
    faults.extend(file::difference("figures/primer", &golden));
    assert!(faults.is_empty(), "{}", faults.join("\n"));
    // Every phrase must occur somewhere. Otherwise a reworded sentence would escape its check.
    assert!(unsaid.is_empty(), "no sentence has {unsaid:?}");
}

#[test]
fn what_a_timeout_sends_is_not_the_price_of_agreement() {
    let honest = || RestingFigure::of("pbft-sandbox").with("f", 0).with("n", 7);
    assert!(honest().sentence().contains("need 92 messages"));
    // First the client asks again, and then the backups replace the primary.
    for (latency, words) in [(200, "asks again"), (400, "is voted out")] {
        let figure = honest().with("latency", latency);
        assert!(figure.finished().stats().total_sent() > 92);
        let says = figure.sentence();
        assert!(says.contains(words), "{says}");
    }
}

#[test]
fn a_node_is_called_alive_only_before_its_crash() {
    let hasty = RestingFigure::at("fail-stop", 90);
    assert!(hasty.sentence().contains("alive") && is_true(&hasty));
}
