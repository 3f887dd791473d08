//! The cuts of snapshots and the deliveries of broadcasts in a space-time diagram.

use quorumscope_core::analysis::cuts::{Crossing, Cuts};
use quorumscope_core::engine::scenario::Scenario;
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
        let lines = svg.lines().filter(|line| line.starts_with("<polyline"));
        let (dashed, highlights): (Vec<_>, Vec<_>) = lines.partition(|it| it.contains("dasharray"));
        assert_eq!(
            [dashed.len(), highlights.len()],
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
        .filter(|it| it.fault.name == "acquire");
    let image = svg(&scenario);
    assert_eq!(image.matches("class=\"stay\"").count(), requests.count());
    assert!(image.contains(">in the critical section<") && !image.contains("with another node"));
}
