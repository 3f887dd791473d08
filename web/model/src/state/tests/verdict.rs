//! Tests that the verdict is green only with evidence, and is the same alone and side by side.

use super::*;
use crate::action::{Navigation, UiAction};
use crate::edit::setup::opening_run;
use crate::edit::variation::Variation;
use crate::view::totals::verdict_of;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::check::property::PropertyStatus;
use quorumscope_engine::model::spec::Focus;
use quorumscope_engine::registry;
use quorumscope_explain::outcome::Grade;
use quorumscope_session::present::Present;
use quorumscope_session::session::Session;
use quorumscope_session::verdict::{Known, Verdict};
use quorumscope_systems as systems;

/// Returns the verdict on a session's current instant, without an outcome.
fn verdict_so_far(session: &Session, present: &Present) -> Verdict {
    let known = Known {
        focus: session.reader().with_world(present.spec.focus),
        ..Known::default()
    };
    Verdict::of(present, known)
}

#[test]
fn no_system_is_green_without_evidence() {
    for spec in systems::known()
        .into_iter()
        .filter(|spec| !spec.is_programmable())
    {
        let mut session =
            Session::with_budget(quorumscope_session::memory::budget(), &Scenario::of(spec));
        let mut was_checked = false;
        let mut was_green = false;
        for _ in 0..400 {
            let present = session.present(Span::ZERO);
            let Verdict { grade, text, .. } = verdict_so_far(&session, &present);
            let case = format!("{} at {:?}: {text}", spec.name, present.now);
            let has_worked = present.actors.iter().any(|actor| actor.summary.done > 0);
            let is_checked = present.properties.iter().any(|property| property.checked)
                && (has_worked || present.ended);
            assert!(grade != Grade::Good || is_checked, "{case}");
            if text == "No request failed" {
                assert!(present.request_and_response_counts().1 > 0, "{case}");
            }
            if text == "Agreement holds" {
                let mut all = present.properties.iter();
                assert!(
                    all.all(|property| property.checked || property.promise.name != "agreement"),
                    "{case}"
                );
                assert!(
                    present.actors.iter().any(|actor| actor.summary.done > 0),
                    "{case}"
                );
            }
            was_checked |= is_checked;
            was_green |= grade == Grade::Good;
            let Some(next) = session.due() else { break };
            session.advance(next, &mut || true);
        }
        assert_eq!(was_green, was_checked, "{}", spec.name);
    }
}

#[test]
fn a_green_verdict_names_a_property_that_holds_in_few_letters() {
    /// The longest verdict that fits on a phone.
    const MAX_LETTERS: usize = 32;
    let specs = systems::known().into_iter();
    for spec in specs.filter(|spec| !spec.is_programmable()) {
        let presets = registry::system(spec.name).presets().iter().take(4);
        for scenario in presets
            .map(|preset| preset.scenario())
            .chain([Scenario::of(spec)])
        {
            let mut session =
                Session::with_budget(quorumscope_session::memory::budget(), &scenario);
            for _ in 0..100 {
                let present = session.present(Span::ZERO);
                let Verdict { grade, text, .. } = verdict_so_far(&session, &present);
                let is_intact = present.properties.iter().all(PropertyStatus::holds);
                let is_plain = ["Agreement holds", "No request failed"].contains(&&*text);
                if grade == Grade::Good && is_intact && !is_plain {
                    let kept = present.properties.iter().filter(|status| status.checked);
                    let mut titles = kept.map(|status| spec.property_title(status.promise.name));
                    let is_named = titles.any(|title| text.starts_with(&title));
                    assert!(
                        is_named && text.len() <= MAX_LETTERS,
                        "{}: {text}",
                        spec.name
                    );
                }
                let Some(next) = session.due() else { break };
                session.advance(next, &mut || true);
            }
        }
    }
}

#[test]
#[ignore = "slow tier"]
fn the_green_verdict_of_every_opening_names_what_its_run_is_about() {
    for spec in systems::known() {
        let mut page = Page::open("?autoplay=0");
        page.finish(Change::Watch(opening_run(spec).into()));
        page.finish(Navigation::End);
        let view = &page.state.view;
        let Verdict { grade, text, .. } = view.verdict();
        if let Focus::Property(name) = view.reader.with_world(spec.focus) {
            let expected = format!("{}: holds", spec.property_title(name));
            assert_eq!((grade, text), (Grade::Good, expected), "{}", spec.name);
        }
    }
}

#[test]
fn a_green_verdict_follows_the_algorithm_and_the_workload() {
    let cases = [
        (
            "protocol=broadcast&algorithm=best-effort",
            "Validity: holds",
        ),
        (
            "protocol=broadcast&algorithm=uniform",
            "Uniform agreement: holds",
        ),
        ("preset=broadcast-eager", "Agreement: holds"),
        ("preset=broadcast-fifo", "FIFO order: holds"),
        ("preset=broadcast-question", "Causal order: holds"),
        ("preset=broadcast-sequencer", "Total order: holds"),
        ("preset=broadcast-lamport", "Total order: holds"),
        // A single message cannot be out of order.
        (
            "preset=broadcast-eager&algorithm=fifo&relay=true",
            "Agreement: holds",
        ),
        ("preset=one-request", "No request failed"),
        ("preset=two-doors", "No request failed"),
        ("preset=rpc-at-most-once", "No duplicate work: holds"),
        ("preset=write-then-read", "No stale reads: holds"),
        ("preset=chord-lookup", "Correct lookups: holds"),
        ("preset=own-set", "Convergence: holds"),
    ];
    let found = cases.map(|(query, _)| {
        let mut page = Page::open(&format!("?{query}&autoplay=0"));
        page.finish(Navigation::End);
        (query, page.state.view.verdict().text)
    });
    assert_eq!(found, cases.map(|(query, text)| (query, text.to_owned())));
}

#[test]
fn a_run_without_a_decision_or_a_check_is_neutral() {
    let mut page = Page::open("?n=16&f=5&autoplay=0");
    page.finish(Navigation::PauseAt(Time(36_000)));
    assert_eq!(page.state.view.verdict().grade, Grade::Unchecked);
    let mut page = Page::open("?preset=drift-and-resync&mode=none&autoplay=0");
    page.finish(Navigation::End);
    assert_eq!(page.state.view.verdict().grade, Grade::Unchecked);
}

#[test]
fn both_sides_of_a_comparison_have_the_verdict_that_they_have_alone() {
    for path in ["?protocol=store&w=3&f=1", "?n=4&f=2&behaviour=silent"] {
        let mut page = Page::open(path);
        page.finish(Navigation::End);
        let alone = Rc::clone(&page.state.view);
        assert_eq!(alone.verdict().grade, Grade::Failed, "{path}");
        let causes = alone.explanation.as_ref().expect(path).outcome.remedy();
        page.finish(UiAction::Compare(Some(Variation::without(causes))));
        page.finish(Navigation::PauseAt(Time::ZERO));
        assert_ne!(
            verdict_of(&page.state.view, None),
            alone.verdict(),
            "{path}"
        );
        page.finish(Navigation::End);
        let both = Rc::clone(&page.state.view);
        assert_eq!(verdict_of(&both, None), alone.verdict(), "{path}");

        let other = both.comparison.as_ref().expect(path);
        assert!(both.compared_outcomes[1].is_some(), "{path}");
        page.finish(UiAction::Compare(None));
        page.act(Change::Watch(Rc::clone(&other.scenario)));
        page.finish(Navigation::End);
        assert_eq!(
            verdict_of(&both, Some(other)),
            page.state.view.verdict(),
            "{path}"
        );
    }
}

#[test]
fn a_job_whose_client_has_crashed_is_not_green() {
    let document =
        r#"{ "protocol": "hadoop", "script": [{ "at_ms": 100, "do": "crash", "node": 5 }] }"#;
    let mut page = Page::open("?autoplay=0");
    page.finish(Change::Watch(Scenario::parse(document).unwrap().into()));
    page.finish(Navigation::End);
    page.settle();
    assert_eq!(page.state.view.verdict().grade, Grade::Failed);
}

#[test]
fn a_stall_with_a_quorum_says_what_the_nodes_wait_for() {
    let cases = [
        (
            "pbft",
            &[0][..],
            Grade::Doubtful,
            "Waiting for a working primary",
        ),
        (
            "hotstuff",
            &[0],
            Grade::Doubtful,
            "Waiting for a working leader",
        ),
        (
            "tendermint",
            &[0],
            Grade::Doubtful,
            "Waiting for a working proposer",
        ),
        ("pbft", &[0, 1], Grade::Failed, "No progress"),
    ];
    for (system, crashed, grade, text) in cases {
        let crash = |node| json!({ "at_ms": 0, "do": "crash", "node": node });
        let script = Vec::from_iter(crashed.iter().map(crash));
        let document = json!({ "protocol": system, "script": script }).to_string();
        let mut page = Page::open("?autoplay=0");
        page.finish(Change::Watch(Scenario::parse(&document).unwrap().into()));
        page.finish(Navigation::PauseAt(Time(200_000)));
        let verdict = page.state.view.verdict();
        assert_eq!((verdict.grade, &*verdict.text), (grade, text), "{document}");
    }
}
