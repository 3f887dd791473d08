//! Tests what diagrams show of particular systems: cuts, deliveries, bars and the labels of
//! messages.

use quorumscope_engine::analysis::cuts::{Crossing, Cuts};
use quorumscope_engine::scenario::Scenario;
use quorumscope_tests::channels::{preset, recorded};

fn svg(scenario: &Scenario) -> String {
    super::whole("svg", &*recorded(scenario))
}

#[test]
fn the_diagram_draws_the_cut_and_highlights_the_transfers_that_cross_it() {
    for (name, times, forward, backward) in [
        ("snapshot-in-flight", &[5.0, 15.0, 15.0][..], 1, 0),
        ("snapshot-never-occurred", &[0.0, 40.0], 1, 0),
        ("snapshot-no-fifo", &[0.0, 40.0], 1, 1),
        ("snapshot-two-initiators", &[0.0, 10.0, 0.0], 2, 0),
        ("snapshot-ring", &[0.0, 10.0, 20.0, 30.0], 1, 0),
        ("snapshot-lost-marker", &[0.0, 10.0, 20.0], 0, 0),
        ("snapshot-naive-creates", &[0.0, 10.0, 60.0], 0, 1),
        ("broadcast-causal", &[], 0, 0),
    ] {
        let scenario = preset(name);
        let cuts = Cuts::of(&recorded(&scenario).event_log().events, &scenario);
        let corners = cuts
            .all
            .iter()
            .flat_map(|cut| cut.corners().map(|(_, at)| at.ms()));
        assert_eq!(Vec::from_iter(corners), times, "{name}");
        let svg = svg(&scenario);
        for (how, count, legend) in [
            (Crossing::Forward, forward, ">in flight across the cut<"),
            (
                Crossing::Backward,
                backward,
                ">sent after the cut, received before it<",
            ),
        ] {
            assert_eq!(
                [cuts.has(how), svg.contains(legend)],
                [count > 0; 2],
                "{name}"
            );
        }
        assert_eq!(
            ["class=\"cut\"", "class=\"crossing\""].map(|class| svg.matches(class).count()),
            [cuts.all.len(), forward + backward],
            "{name}"
        );
    }
}

#[test]
fn the_diagram_marks_receipt_and_delivery_separately() {
    let svg = svg(&preset("broadcast-fifo"));
    assert!(svg.contains(">hold 0.2</text>") && svg.contains(">deliver 0.1, deliver 0.2</text>"));
    assert_eq!(svg.matches("<title>held: hold 0.2<").count(), 1);
    assert_eq!(svg.matches("<title>delivered: deliver 0.1<").count(), 3);
    assert_eq!(svg.matches("<title>delivered: deliver 0.2<").count(), 3);
}

#[test]
fn the_diagram_has_a_bar_for_each_stay_in_the_critical_section() {
    let scenario = preset("mutex-central");
    let requests = scenario
        .script
        .iter()
        .filter(|action| action.fault.name == "acquire");
    let image = svg(&scenario);
    assert_eq!(image.matches("class=\"stay\"").count(), requests.count());
    assert!(image.contains(">in the critical section<") && !image.contains("with another node"));
}

#[test]
fn every_format_has_the_systems_own_words_and_the_real_recipients() {
    for (name, words, raw) in [
        ("broadcast-causal", "deliver 1.1", "1000001"),
        ("election-bully", "wins", "election 0"),
        ("mutex-central", "critical section", "entered 1"),
        ("nakamoto-fork", "block 1.1", "block 1 "),
    ] {
        let world = recorded(&preset(name));
        for format in ["svg", "tikz", "mermaid", "shiviz"] {
            let text = super::whole(format, &*world);
            assert!(text.contains(words), "{format} of {name}");
            assert!(!text.contains(raw), "{format} of {name}");
        }
    }
    let log = super::whole("shiviz", &*recorded(&preset("election-bully")));
    assert!(log.contains("sends election to n5, n6, n7 at "), "{log}");
}
