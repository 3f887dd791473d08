//! Tests that an ending is about what the visitor did: it names the faults that matter, and hides
//! no violation.

use super::rests::{ending, playing};
use super::*;
use crate::action::Navigation;
use crate::edit::by_hand::Intervention;
use crate::edit::message_faults::{lies, of_network};
use quorumscope_engine::analysis::space_time::MessageArrow;
use quorumscope_engine::fault::names;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::trace::Transit;
use quorumscope_session::playback::PlaybackCommand;

/// Sequences of three faults and a repair in pBFT with four replicas, given as the buttons beside
/// the nodes. Each comes with the faults that the ending must name.
const COMBINATIONS: [(&str, &str); 10] = [
    (
        "Crash 0, Restart 0, Pause process 2, Cut off 3",
        "pause 2, isolate 3",
    ),
    (
        "Pause process 1, Resume 1, Crash 2, Crash 3",
        "crash 2, crash 3",
    ),
    (
        "Cut off 3, Reconnect 3, Crash 0, Pause process 1",
        "crash 0, pause 1",
    ),
    (
        "Crash 3, Pause process 2, Resume 2, Cut off 1",
        "crash 3, isolate 1",
    ),
    (
        "Crash 3, Pause process 2, Restart 3, Crash 1",
        "pause 2, crash 1",
    ),
    (
        "Slow down 1, Normal speed 1, Cut off 2, Crash 0",
        "isolate 2, crash 0",
    ),
    ("Crash 1, Crash 2, Crash 3, Restart 2", "crash 1, crash 3"),
    (
        "Pause process 0, Cut off 1, Crash 2, Reconnect 1",
        "pause 0, crash 2",
    ),
    (
        "Crash 0, Crash 1, Restart 0, Pause process 2",
        "crash 1, pause 2",
    ),
    (
        "Slow down 3, Crash 1, Pause process 2, Resume 2",
        "crash 1, pause 2",
    ),
];

#[test]
fn three_faults_and_a_repair_end_on_exactly_the_faults_that_matter() {
    let mut wrong = Vec::new();
    for (buttons, expected) in COMBINATIONS {
        let mut page = playing(&address::read("?latency=40").unwrap().scenario, 10);
        for button in buttons.split(", ") {
            let (title, node) = button.rsplit_once(' ').unwrap();
            page.state.playback.apply(PlaybackCommand::Play);
            page.break_node(node.parse().unwrap(), title);
        }
        let view = &page.state.view;
        let outcome = &view.explanation.as_ref().expect(buttons).outcome;
        let says = outcome.text();
        println!("{buttons}\n  {}\n  {says}", ending(&page));
        let world = super::experiments::finished(&view.scenario);
        let causes = outcome.causes().iter();
        let blamed = Vec::from_iter(causes.filter_map(|cause| cause.action(world.scenario())));
        let found = blamed
            .iter()
            .map(|fault| format!("{} {}", fault.fault.name, fault.subjects()[0].0));
        let found = Vec::from_iter(found).join(", ");
        let sentences = [
            (names::CRASH, " crashed at "),
            (names::PAUSE, " was paused "),
            (names::ISOLATE, " was cut off "),
        ];
        // The slowdown is left out: it causes no outage, but may be named for the delay that it costs.
        let is_worded = sentences.iter().all(|(name, words)| {
            let of_kind = blamed.iter().filter(|fault| fault.fault.name == *name);
            says.matches(words).count() == of_kind.count()
        });
        if found != expected || !is_worded {
            wrong.push(format!("{buttons}: {found}: {says}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// Returns the first message of a kind between two nodes.
fn first_message(page: &Page, kind: &str, from: u16, to: u16) -> Transit {
    let world = super::experiments::finished(&page.state.view.scenario);
    let arrows = world.event_log().events.iter().filter_map(MessageArrow::of);
    let found = arrows.map(|arrow| arrow.transit).find(|own| {
        let name = world.kinds()[usize::from(own.kind)].name;
        name == kind && own.from.0 == from && own.to.0 == to
    });
    found.expect(kind)
}

fn drop_message(page: &mut Page, kind: &str, from: u16, to: u16) {
    let transit = first_message(page, kind, from, to);
    let offer = of_network(transit, None, &page.state.view.scenario).remove(0);
    page.state.playback.apply(PlaybackCommand::Play);
    page.finish(Change::ByHand(offer.intervention));
}

/// Tells the first lie that the message's menu offers.
fn falsify(page: &mut Page, kind: &str, from: u16, to: u16) {
    let transit = first_message(page, kind, from, to);
    let offer = lies(transit, &page.state.view.scenario).remove(0);
    page.state.playback.apply(PlaybackCommand::Play);
    page.finish(Change::ByHand(offer.intervention));
}

#[test]
fn playback_rests_on_the_request_of_a_struck_reply_or_proposal() {
    let run = address::read("?latency=40").unwrap().scenario;
    let mut page = playing(&run, 0);
    falsify(&mut page, "reply", 1, 4);
    drop_message(&mut page, "reply", 2, 4);
    let says = ending(&page);
    assert!(
        says.contains("request m1: it has 2 matching replies"),
        "{says}"
    );
    assert!(
        page.state.view.is_resting && page.now() == Time(200_000),
        "{}",
        page.now()
    );

    let mut page = playing(&run, 0);
    falsify(&mut page, "pre-prepare", 0, 3);
    let says = ending(&page);
    assert!(says.contains("lacks the proposal of m1"), "{says}");
    assert!(
        page.state.view.is_resting && page.now() == Time(120_000),
        "{}",
        page.now()
    );
}

/// Returns the ending of a preset's figure after a crash of node 0.
fn after_crash(preset: &str) -> String {
    let mut page = figure::open(&format!("?figure&preset={preset}"));
    page.finish(Change::ByHand(Intervention::Toggle(Some(NodeId(0)))));
    figure::instant(&page).sentence.to_string()
}

#[test]
fn after_a_crash_a_figure_tells_its_violation_in_the_past_tense() {
    let says = after_crash("each-buries-the-other");
    assert!(says.starts_with("Node 0 is suspected at the end"), "{says}");
    assert!(
        says.ends_with("“Strong accuracy” was violated at 2.2 s."),
        "{says}"
    );
    let says = after_crash("skewed-timestamps");
    assert!(
        says.ends_with("“No stale reads” was violated at 520 ms."),
        "{says}"
    );
}

#[test]
fn a_crash_does_not_hide_a_split_brain() {
    let says = after_crash("two-sides-write");
    assert!(says.contains("the split brain remains"), "{says}");
}

#[test]
fn the_closing_caption_tells_a_violation_that_is_over_in_the_past_tense() {
    let document = json!({ "protocol": "detector", "until_ms": 6000,
        "script": [{ "at_ms": 2000, "until_ms": 4000, "do": "isolate", "node": 1 }] });
    let mut page = Page::open(&link_to(&document, &LinkExtras::default()));
    page.finish(Navigation::End);
    let line = page.state.view.caption.clone().unwrap();
    assert!(line.text.contains("” was violated at 2."), "{}", line.text);
    assert!(line.why.as_ref().unwrap().contains("suspect"));
}
