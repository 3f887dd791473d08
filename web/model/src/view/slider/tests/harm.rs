//! Tests that an ending has one comparison, and that after harm the comparison is about that harm.

use super::laws::{press, watching};
use super::*;
use quorumscope_engine::registry;

fn opening(system: &str) -> SliderPage {
    let document = format!(r#"{{ "protocol": "{system}" }}"#);
    let spec = Scenario::parse(&document).unwrap().spec;
    watching(&opening_run(spec))
}

#[test]
fn a_delay_is_that_of_the_request_in_the_caption() {
    let mut frame = SliderPage::open("latency=40");
    assert_eq!(
        press(&mut frame, "Crash the primary"),
        "Slowest request: 1.7 s instead of 200 ms"
    );
    let caption = &frame.state.view.caption.as_ref().unwrap().text;
    assert!(caption.ends_with("1.7 s instead of 200 ms."), "{caption}");

    let mut frame = SliderPage::open("latency=40&n=7");
    let says = press(&mut frame, "Let the primary lie");
    assert_eq!(says, "Slowest request: 860 ms instead of 200 ms");
    let caption = &frame.state.view.caption.as_ref().unwrap().text;
    assert!(caption.ends_with("860 ms instead of 200 ms."), "{caption}");
}

#[test]
fn failed_requests_are_all_that_a_fault_is_compared_in() {
    let mut frame = SliderPage::open("preset=scaling");
    frame.at_rest();
    let says = press(&mut frame, "Crash the load balancer");
    assert!(says.starts_with("Failed requests: "), "{says}");
    assert!(says.ends_with(" without the fault)"), "{says}");
}

#[test]
fn a_violation_is_all_that_a_setting_is_compared_in() {
    let says = press(&mut opening("snapshot"), "Leave out the markers");
    assert!(says.ends_with(": violated, but held before"), "{says}");
    // A system that counts its violations is compared by that count.
    let slower = Move::Latency(Span::from_ms(80));
    let says = opening("detector")
        .slide("mean-latency", slower)
        .at_rest()
        .unwrap();
    let metrics = registry::system("detector").metrics();
    let mistakes = metrics.iter().find(|metric| metric.name == "mistakes");
    assert!(says.starts_with(mistakes.unwrap().title), "{says}");
}

#[test]
fn lost_messages_are_no_saving() {
    let says = opening("paxos").slide("loss", Move::Loss(200)).at_rest();
    assert_eq!(says.unwrap(), "First chosen: 30 ms, as before");
}

#[test]
fn a_latency_that_prevents_every_response_is_compared_in_responses() {
    // No account fits this variant, so playback rests on the first timeout.
    let mut frame = SliderPage::open("latency=40&tentative=true");
    frame.slide("mean-latency", Move::Latency(Span::from_ms(400)));
    let says = frame.at_rest().unwrap();
    assert!(says.starts_with("Answered requests at "), "{says}");
    assert!(says.contains(": 0, was "), "{says}");
}

#[test]
fn only_a_demo_reports_both_a_gain_and_a_price() {
    let mut frame = opening("gossip");
    let size = frame.state.view.scenario.servers() + 2;
    let says = frame.slide("nodes", Move::Size(size)).at_rest().unwrap();
    assert!(says.contains(", was ") && !says.contains(" · "), "{says}");
}

#[test]
fn the_capacity_is_that_of_the_servers_that_are_up() {
    let bound = |frame: &SliderPage| {
        let bound = frame.state.view.bound().unwrap();
        (bound.description, bound.holds, bound.threshold)
    };
    let capacity = |rate: u32| format!("Capacity {rate} /s, load 14 /s.");
    let mut frame = SliderPage::open("preset=scaling");
    frame.slide("servers", Move::Size(3)).at_rest();
    assert_eq!(bound(&frame), (capacity(15), true, Some(2)));
    for (node, rate) in [(0, 10), (1, 5), (2, 0)] {
        let is_server = |node: &NodeId| {
            frame
                .state
                .view
                .scenario
                .membership
                .short(*node)
                .starts_with('S')
        };
        let server = (0..).map(NodeId).filter(is_server).nth(node).unwrap();
        frame.crash(server.0);
        frame.at_rest();
        assert_eq!(
            bound(&frame),
            (capacity(rate), false, Some(3 + node as u32))
        );
    }
}

#[test]
fn the_stage_shows_failures_in_place_of_the_latency_of_the_survivors() {
    let mut frame = SliderPage::open("preset=caching");
    let labels = |frame: &SliderPage| {
        let shown = &frame.state.view.present.board.headline.figures;
        Vec::from_iter(shown.iter().map(|reading| reading.label.clone()))
    };
    frame.at_rest();
    assert_eq!(labels(&frame), ["mean latency", "answered"]);
    press(&mut frame, "Crash the origin");
    assert_eq!(labels(&frame), ["failed", "answered"]);
}
