//! Tests what a component gets from the view if it does not check the visibility itself.

use super::*;
use crate::action::{Navigation, UiAction};
use crate::view::View;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::trace::Event;
use quorumscope_session::exercise::reveals_fault;
use quorumscope_session::target::Target;
use quorumscope_session::visibility::Fact;

/// Returns a page whose run has a crash, simulated to its end and then taken back to just after the
/// crash.
fn after_the_crash(options: &str) -> Page {
    let mut page = Page::open(&format!("?preset=crashed-primary&autoplay=0{options}"));
    page.finish(Navigation::End);
    let crash = page.state.track.scenario.script[0].at;
    page.finish(Navigation::Seek(Time(crash.0 + 50_000)));
    page
}

fn readable(view: &View) -> Vec<Event> {
    view.events(|events| events.back_from(Time::NEVER).cloned().collect())
}

pub(super) fn assert_hides_outcome(view: &View) {
    assert!(view.world(|_| ()).is_none());
    assert!(
        readable(view)
            .iter()
            .all(|event| event.id < view.present.events)
    );
    assert!(view.events(|events| events.get(view.present.events).is_none()));
    assert!(view.explanation.is_none() && view.effect_of_last_change().is_none());
}

#[test]
fn an_ordinary_view_gives_the_whole_run() {
    let view = after_the_crash("").state.view;
    let events = readable(&view);
    assert!(events.iter().any(reveals_fault) && events[0].id >= view.present.events);
    assert!(view.world(|_| ()).is_some() && !view.link.is_empty());
}

#[test]
fn an_exercise_gives_no_fault_and_no_future() {
    let view = after_the_crash("&reveal=0").state.view;
    assert_hides_outcome(&view);
    let events = readable(&view);
    assert!(!events.is_empty() && !events.iter().any(reveals_fault));
    assert!(view.world_for(Fact::Faults, |_| ()).is_none());
    assert!(view.link.is_empty() && view.preset.is_none() && view.ticks.is_empty());
}

#[test]
fn a_viewpoint_gives_only_what_its_node_knows() {
    let mut page = after_the_crash("");
    let own = NodeId(1);
    let other = NodeId(2);
    let all = readable(&page.state.view);
    let crash = all.iter().rfind(|event| reveals_fault(event)).unwrap().id;
    page.finish(UiAction::Viewpoint(Some(own)));
    let view = &page.state.view;
    assert_hides_outcome(view);
    let events = readable(view);
    assert!(!events.is_empty() && events.iter().all(|event| event.node == own));
    let causes = view.events(|log| log.causes(events[0].id, 40));
    assert!(
        causes
            .iter()
            .all(|id| events.iter().any(|event| event.id == *id))
    );
    assert!(view.target_label(Target::Event(crash)).ends_with(" ms"));
    assert!(view.node_details(own).is_some() && view.node_details(other).is_none());
    assert_eq!(
        view.of_shown_nodes(|_| vec![own, other], |node| *node),
        [own]
    );
}

#[test]
fn a_field_is_blanked_even_if_its_feature_has_filled_it() {
    let mut page = Page::open("?preset=two-of-four&autoplay=0");
    page.finish(Navigation::End);
    let filled = |view: &View| {
        [
            view.explanation.is_some(),
            !view.violations.is_empty(),
            !view.phases.is_empty(),
            !view.ticks.is_empty(),
        ]
    };
    let mut view = View::clone(&page.state.view);
    assert_eq!(filled(&view), [true; 4]);
    view.ui.selection.viewpoint = Some(NodeId(2));
    assert_eq!(filled(&view.restricted()), [false; 4]);
}
