//! Tests captions and announcements.

use super::*;
use crate::action::Navigation;
use quorumscope_session::step::{StepDirection, StepUnit};
use std::collections::BTreeSet;

/// Returns what the caption says about a fault without an effect.
fn effect(page: &Page) -> Option<&str> {
    page.state.view.action_warning.as_deref()
}

#[test]
fn each_step_has_its_own_announcement() {
    let mut page = Page::open("?autoplay=0");
    let mut all = BTreeSet::new();
    for _ in 0..12 {
        page.finish(Navigation::Step(StepUnit::Event, StepDirection::Forward, 1));
        all.insert(Rc::clone(&page.state.view.announcement));
    }
    assert_eq!(all.len(), 12, "{all:?}");
    assert!(
        all.iter()
            .any(|line| line.contains("proposes request m1 at sequence number 1"))
    );
}

#[test]
fn an_action_after_the_end_has_its_warning_at_the_start_only() {
    let open = |script, seconds| {
        let link = link_to(
            &json!({ "protocol": "raft", "script": script }),
            &LinkExtras::default(),
        );
        let mut page = Page::open(&format!("?t={seconds}{link}"));
        page.settle();
        page
    };
    let late = json!({ "at_ms": 30_000, "do": "crash", "node": 0 });
    assert!(
        effect(&open(json!([late]), 0.0))
            .unwrap()
            .contains("No effect: the run ends before it")
    );
    let page = open(
        json!([{ "at_ms": 100, "do": "crash", "node": 1 }, late]),
        0.1,
    );
    assert!(
        page.state
            .view
            .caption
            .as_ref()
            .unwrap()
            .text
            .contains("crashes")
    );
    assert_eq!(effect(&page), None);
}

#[test]
fn an_empty_block_of_another_branch_is_no_repeat() {
    use quorumscope_explain::narrator::{Narrator, story::NarratedLog};
    let mut page = Page::open("?preset=hotstuff-fork&reveal=0&t=0.08");
    page.settle();
    let view = &page.state.view;
    let lines = view.reader.event_log(|log| {
        let narrator = Narrator {
            scenario: &view.scenario,
            properties: &[],
            event_log: Some(log),
            no_effect_actions: &view.present.no_effect_actions,
            repeats: &view.repeats,
        };
        NarratedLog::new(
            narrator,
            quorumscope_explain::narrator::Level::Summary,
            &|_| true,
        )
        .before(view.present.events as usize, 200)
    });
    assert!(lines.len() > 10 && !view.repeats.is_empty());
    assert_eq!(
        lines.iter().find(|line| line.text.contains("repeats")),
        None
    );
}
