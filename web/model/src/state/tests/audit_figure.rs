//! Tests the audit as a figure, which shows the proof of who lied, or says why there is none.

use super::Page;
use super::figure::{instant, open};
use super::table_figure::{SIZES, assert_legible, texts};
use crate::action::{StepChoice, UiAction};
use crate::address;
use crate::state::snippet::Snippet;
use crate::ui::BottomPanel;
use crate::view::table_figure::{AuditProof, TableFigure};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::replay::slices::finish;
use quorumscope_scene::Scene;

fn figure_of(run: &str) -> Page {
    open(&format!("?{run}&figure=none&view=audit"))
}

fn picture(page: &Page, size: (f32, f32)) -> Scene {
    AuditProof.draw(page.state.view.figure.as_ref().unwrap(), Time::ZERO, size)
}

fn words(page: &Page) -> String {
    texts(&picture(page, SIZES[0])).join(" ")
}

#[test]
fn each_step_adds_a_signed_message_and_the_point_convicts_its_signer() {
    let mut page = figure_of("preset=two-faced-held");
    let found = instant(&page);
    assert_eq!((page.notice(), found.lead.len()), ("", 2));
    assert!(found.sentence.starts_with("Replica 0 sent two different"));
    assert!(words(&page).contains("Proved against replica 0: Double proposal"));
    for step in 0..2 {
        page.finish(UiAction::ShowStep(StepChoice::At(step)));
        let shown = words(&page);
        assert_eq!(shown.matches("signed by R0").count(), step + 1, "{shown}");
        assert!(!shown.contains("Proved"), "{shown}");
    }
}

#[test]
fn a_false_reply_is_said_to_be_unexamined_and_silence_is_not() {
    let lied = figure_of("preset=wrong-answers");
    let sentence = instant(&lied).sentence;
    assert!(sentence.contains("a false REPLY, which the audit did not examine"));
    assert!(words(&lied).contains("This lie was not examined."));

    let silent = figure_of("preset=silent-primary");
    assert!(instant(&silent).sentence.starts_with("These logs prove no"));
    let shown = words(&silent);
    assert!(shown.contains("suspected") && !shown.contains("examined"));
}

#[test]
fn every_kind_of_finding_is_legible_and_has_a_short_sentence() {
    for run in [
        "preset=two-of-four",
        "preset=hidden-certificate",
        "preset=double-vote&macs=true",
        "preset=wrong-answers",
        "preset=silent-primary",
        "preset=sealed-orders",
        "preset=tendermint-amnesia",
        "preset=hotstuff-broken-locks",
    ] {
        let page = figure_of(run);
        let found = instant(&page);
        let steps = found.lead.iter().map(|step| &step.sentence);
        for sentence in steps.chain([&found.sentence]) {
            assert!(sentence.chars().count() <= 190, "{sentence}");
        }
        for size in SIZES {
            let scene = picture(&page, size);
            assert_legible(&scene, size, run);
            let shown = texts(&scene);
            assert!(shown.iter().all(|text| !text.contains('…')), "{shown:?}");
        }
    }
}

#[test]
fn the_still_has_the_proof_and_only_a_figure_of_an_audited_system_has_this_view() {
    let link = "?preset=two-faced-held&figure=none&view=audit";
    let run = address::read(link).unwrap().scenario;
    let drawn = finish(Snippet::of(&run, link).unwrap().draw("../", "en"));
    assert!(drawn.svg.contains(">signed by R0<"));
    let live = open(drawn.link.trim_start_matches("../"));
    assert_eq!(drawn.sentence, *instant(&live).sentence);

    assert!(
        figure_of("protocol=raft")
            .notice()
            .contains("has the audit")
    );
    for query in ["?view=audit", "?f=1&reveal=0&figure&view=audit"] {
        let page = Page::open(query);
        assert!(page.notice().contains("view=audit has an effect only"));
        assert_ne!(page.state.ui.bottom.panel, BottomPanel::Audit);
    }
}
