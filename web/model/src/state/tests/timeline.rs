//! Tests that the timeline and the diagram fit the story of every preset.

use super::*;
use crate::action::Navigation;
use crate::state::features::diagram;
use crate::ui::BottomPanel;
use quorumscope_engine::trace::EventKind;
use quorumscope_scene::{Ink, Mark};
use quorumscope_session::exercise::Concealment;
use quorumscope_session::marks::TickKind;
use quorumscope_testkit::sample;

/// Returns a paused page on a slow device, once it has simulated ahead.
fn opened(query: &str) -> Page {
    let mut page = Page::open_in(&Browser::slow(), &format!("?autoplay=0&{query}"));
    page.state.ui.bottom.panel = BottomPanel::SpaceTime;
    page.settle();
    page
}

/// Returns the pages of the presets whose end is known after simulating ahead.
fn complete_presets() -> impl Iterator<Item = (&'static str, Page)> {
    let pages = sample::presets()
        .into_iter()
        .map(|preset| (preset.name, opened(&format!("preset={}", preset.name))));
    pages.filter(|(_, page)| page.state.view.clock.complete)
}

/// Returns how many violations the diagram marks at `at`.
fn stars_at(page: &mut Page, at: Time) -> usize {
    page.finish(Navigation::PauseAt(at));
    let scene = diagram::scene(&page.state, (900.0, 260.0));
    let is_star = |mark: &&Mark| matches!(mark, Mark::Path { fill: Some(Ink::Bad), segs, .. } if segs.len() >= 16);
    scene.marks.iter().filter(is_star).count()
}

#[test]
#[ignore = "slow tier"]
fn a_run_has_one_length_and_marks_every_violation() {
    let mut runs = 0;
    let mut without_event = 0;
    for (name, mut page) in complete_presets() {
        let timeline = page.state.view.timeline.clone();
        let ticks = page.state.view.ticks.clone();
        page.finish(Navigation::Seek(page.state.view.scenario.until));
        let view = Rc::clone(&page.state.view);
        assert_eq!(view.timeline, timeline, "{name}");
        assert!(
            timeline.end() > Time::ZERO || view.present.now == Time::ZERO,
            "{name}"
        );
        let witnesses = view
            .present
            .properties
            .iter()
            .flat_map(|property| &property.witnesses);
        let mut times = Vec::from_iter(witnesses.map(|witness| witness.at));
        let mut unlogged = times.clone();
        view.reader.event_log(|log| {
            times.extend(log.later_violations().iter().map(|(at, _)| at));
            unlogged.extend(times.last());
            let logged = log
                .events
                .iter()
                .filter(|event| matches!(event.kind, EventKind::Violated { .. }));
            logged.for_each(|event| unlogged.retain(|at| *at != event.at));
        });
        for at in times {
            let is_near =
                |tick: &Time| (timeline.fraction(*tick) - timeline.fraction(at)).abs() <= 0.02;
            let is_marked = ticks.iter().any(|(tick, kind)| {
                matches!(kind, TickKind::Violation | TickKind::LaterViolation) && is_near(tick)
            });
            assert!(at <= timeline.end() && is_marked, "{name} at {at}");
        }
        if let Some(&at) = unlogged.last() {
            assert!(stars_at(&mut page, at) > 0, "{name} at {at}");
            without_event += 1;
        }
        view.reader.event_log(|log| {
            for gap in view.diagram_scale.breaks() {
                let overlaps = |from: Time, to: Time| from < gap.to && to > gap.from;
                let is_active = log.events.iter().any(|event| match event.kind {
                    EventKind::Delivered(transit) => overlaps(transit.sent, event.at),
                    _ => overlaps(event.at, event.at),
                });
                assert!(!is_active, "{name}: {gap:?} is not idle");
            }
        });
        runs += 1;
    }
    assert!(runs * 10 > sample::presets().len() * 8, "{runs}");
    assert!(without_event > sample::least(5), "{without_event}");
}

#[test]
fn the_length_does_not_depend_on_the_device_or_the_first_instant() {
    let mut fast = Page::open("?preset=raft-failover&autoplay=0");
    fast.settle();
    let timeline = &fast.state.view.timeline;
    assert!(timeline.end() < Time(2_000_000));
    for query in ["preset=raft-failover", "preset=raft-failover&t=2.763"] {
        assert_eq!(opened(query).state.view.timeline, *timeline, "{query}");
    }
}

#[test]
fn elections_that_keep_failing_do_not_squeeze_the_story() {
    let mut endless = 0;
    for first in 0..4 {
        let mut page = opened("preset=raft-failover&t=1.241");
        let groups = [[first, first + 1]];
        page.finish(Change::Inject(
            json!({ "do": "partition", "groups": groups }),
        ));
        let timeline = &page.state.view.timeline;
        assert!(timeline.fraction(page.now()) > 0.25, "{timeline:?}");
        endless += usize::from(timeline.end() > Time(10_000_000));
    }
    assert!(endless > 0);
}

#[test]
fn a_hidden_future_shapes_no_axis() {
    let mut page = opened("preset=with-commit");
    assert!(page.state.view.timeline.breaks().count() > 0);
    assert!(page.state.view.diagram_scale.breaks().count() > 0);
    page.state.ui.mode.concealment = Concealment::Secret;
    page.settle();
    assert_eq!(page.state.view.timeline.breaks().count(), 0);
    assert_eq!(page.state.view.diagram_scale.breaks().count(), 0);
}
