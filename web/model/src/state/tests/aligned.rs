//! Tests the aligned diagrams of compared runs, and the numbers that they state.

use super::*;
use crate::action::UiAction;
use crate::state::features::comparison::aligned::{Alignment, scene};
use crate::ui::Panel;
use quorumscope_scene::testing::text_problems;
use quorumscope_scene::{Ink, Mark, Seg};
use quorumscope_systems::ALL;

fn settled(query: &str) -> Page {
    let mut page = Page::open(&format!("?autoplay=0&{query}"));
    page.settle();
    page
}

/// Returns the left and the right end of the arrows in each strip.
fn extents(page: &mut Page, strips: usize) -> Vec<(f32, f32)> {
    let mut all = vec![(f32::MAX, 0.0f32); strips];
    for mark in scene(&mut page.state, (900.0, 100.0 * strips as f32 + 18.0)).marks {
        if let Mark::Path {
            segs,
            stroke: Some((Ink::Kind(_), _)),
            ..
        } = mark
            && let [Seg::Move(from), Seg::Line(to)] = segs[..]
        {
            let (left, right) = &mut all[from.y as usize / 100];
            (*left, *right) = (left.min(from.x), right.max(to.x));
        }
    }
    all
}

#[test]
fn a_request_that_each_run_issues_at_another_time_begins_at_one_place_and_has_one_scale() {
    let mut page = settled("beside=tendermint,hotstuff&latency=10&t=1.2");
    assert!(page.state.view.is_aligned());
    let text = Alignment::of(&page.state.view).description();
    assert!(
        text.starts_with(
            "Time since request m3 was sent. pBFT: 5 message delays, 50 ms, 29 messages."
        ),
        "{text}"
    );
    assert!(
        text.ends_with("HotStuff: 9 message delays, 90 ms, 32 messages."),
        "{text}"
    );
    let all = extents(&mut page, 3);
    let delay = (all[0].1 - all[0].0) / 5.0;
    let in_delays = all
        .iter()
        .map(|extent| [extent.0, extent.1].map(|x| ((x - all[0].0) / delay).round() as i32));
    assert_eq!(Vec::from_iter(in_delays), [[0, 5], [0, 5], [0, 9]]);
}

#[test]
fn message_delays_follow_the_settings_and_not_the_random_latencies() {
    for (query, expected) in [
        ("beside=tendermint", [5, 5]),
        ("beside=hotstuff&n=10&seed=7&clients=3", [5, 9]),
        ("beside=raft", [5, 4]),
        ("beside=tentative:true", [5, 4]),
        ("protocol=hotstuff&beside=phases:2", [9, 7]),
    ] {
        let page = settled(query);
        assert_eq!(
            page.state.view.comparison.as_ref().unwrap().message_delays,
            expected.map(Some),
            "{query}"
        );
    }
}

#[test]
fn every_system_has_a_legible_diagram_beside_another() {
    for name in ALL
        .iter()
        .filter(|system| !system.spec.is_programmable())
        .map(|system| system.spec.name)
    {
        let mut page = settled(&format!("protocol={name}&beside=pbft&t=0.1"));
        page.finish(UiAction::ShowBottomPanel(crate::ui::BottomPanel::SpaceTime));
        assert!(!page.state.view.is_aligned(), "{name}");
        page.finish(UiAction::Align(true));
        assert!(page.state.view.is_aligned(), "{name}");
        assert!(
            extents(&mut page, 2)
                .iter()
                .any(|extent| extent.0 < extent.1),
            "{name}"
        );
        for size in [(940.0, 210.0), (640.0, 120.0), (390.0, 270.0)] {
            assert_eq!(
                text_problems(&scene(&mut page.state, size), size),
                [""; 0],
                "{name} on {size:?}"
            );
        }
    }
}

#[test]
fn the_panel_and_the_choice_of_diagram_outlast_a_reload_and_back() {
    let mut page = settled("beside=raft");
    page.finish(UiAction::OpenPanel(Panel::Comparison));
    page.finish(UiAction::Align(true));
    let mut page = page.reload();
    for _ in 0..2 {
        page.settle();
        assert!(page.state.view.is_aligned());
        assert_eq!(page.state.ui.shown_panel(), Some(Panel::Comparison));
        page.finish(Change::System("paxos".into()));
        assert!(!page.state.view.is_aligned() && page.go(-1));
    }
}
