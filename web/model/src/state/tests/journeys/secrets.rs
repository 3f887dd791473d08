//! Checks that no journey reveals the traitor of the homework, whose answer key is withheld.
//!
//! No other run in a journey has a node that votes twice, so any mention of that behaviour is a
//! leak.

use super::*;
use crate::state::host::{export_for_host, scenario_for_host};
use crate::ui::Dialog;
use quorumscope_export::{self as export, exercise};

/// The traitor's behaviour, as a script names it and as a sentence describes it.
const SECRET: [&str; 2] = ["double-vote", "votes twice"];

fn script_in(link: &str) -> String {
    address::read(link).map_or_else(
        |_| String::new(),
        |requested| requested.scenario.canonical().to_string(),
    )
}

pub(super) fn check(page: &Page) {
    let state = &page.state;
    let view = &page.state.view;
    let runs = view
        .compared_runs()
        .map(|run| &run.scenario)
        .chain([&view.scenario]);
    let mut told = Vec::from_iter(runs.map(|run| run.canonical().to_string()));
    let reply = scenario_for_host(state);
    let links = [
        &*view.link,
        &view.place_link,
        &page.browser.address(),
        reply["link"].as_str().unwrap_or(""),
    ];
    told.extend(links.map(script_in));
    told.extend([
        reply.to_string(),
        page.browser.title.borrow().clone(),
        format!(
            "{:?}",
            (
                &view.notice,
                &view.announcement,
                &view.caption,
                &view.action_warning,
                &view.action_error
            )
        ),
    ]);
    for text in told {
        assert!(
            !SECRET.iter().any(|secret| text.contains(secret)),
            "the secret is told: {text}"
        );
    }
    let script = state.track.scenario.canonical().to_string();
    if script.contains(SECRET[0]) {
        check_staged_homework(state);
    }
}

fn check_staged_homework(state: &State) {
    let view = &state.view;
    assert!(
        view.present.actors.iter().all(|actor| actor.status.honest),
        "the traitor is marked"
    );
    assert!(
        view.previous_run.is_none()
            && view.explanation.is_none()
            && view.action_warning.is_none()
            && view.violations.is_empty(),
        "the run is explained"
    );
    assert!(view.world(|_| ()).is_none(), "the world can be read");
    assert!(
        !view.events(|events| events.back_from(Time::NEVER).any(exercise::reveals_fault)),
        "a fault's event can be read"
    );
    assert!(
        !matches!(
            view.ui.place.dialog,
            Some(Dialog::Editor(_) | Dialog::Files | Dialog::LessonEditor)
        ),
        "a tool has the run"
    );
    for &format in export::NAMES {
        for written in [view.export(format), export_for_host(state, format)] {
            assert_eq!(
                written.map(|exported| exported.1),
                exercise::variant_of(format)
            );
        }
    }
}
