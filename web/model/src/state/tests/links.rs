//! Tests that the address restores the run, the view and the open dialog.

use super::*;
use crate::action::{Navigation, UiAction};
use crate::ui::{BottomPanel, Dialog, Panel};

#[test]
fn a_reload_restores_the_run_the_instant_and_the_panel() {
    let mut page = Page::open("?n=7");
    page.act(crash(1));
    page.act(Navigation::PauseAt(Time(40_000)));
    page.act(UiAction::OpenPanel(Panel::Log));
    let mut again = page.reload();
    again.settle();
    let view = &again.state.view;
    assert!(view.matches_link && view.scenario == page.state.view.scenario);
    assert_eq!(
        (again.now(), view.ui.side.panel),
        (Time(40_000), Panel::Log)
    );
}

#[test]
fn a_damaged_address_keeps_the_run() {
    let mut page = Page::open("?n=7");
    page.browser.push(format!("{SITE}#s=1.damaged"), None);
    page.act(External::Address);
    assert!(page.state.view.notice.as_ref().unwrap().is_error);
    assert_eq!(page.state.view.scenario.servers(), 7);
}

#[test]
fn parameters_open_dialogs() {
    for (path, dialog, stays) in [
        ("?checker", Dialog::Checker, true),
        ("?case=7", Dialog::Game, true),
        ("?lesson-editor", Dialog::LessonEditor, true),
        ("?term=quorum", Dialog::Search, false),
        ("?vary=nodes", Dialog::Sweep, false),
    ] {
        let page = Page::open(path);
        assert_eq!(page.state.view.ui.place.dialog, Some(dialog));
        assert_eq!(page.browser.address().contains(path), stays, "{path}");
    }
}

#[test]
fn the_moment_and_the_trace_survive_every_reload() {
    for is_packed in [false, true] {
        let mut page = Page::open("?autoplay=0");
        page.act(editing::type_nodes(7));
        if is_packed {
            page.act(crash(3));
        }
        page.finish(Navigation::PauseAt(Time(90_001)));
        let first = Rc::clone(&page.state.view);
        for _ in 0..2 {
            page = page.reload();
            page.settle();
            let view = &page.state.view;
            assert!(view.matches_link == is_packed && !view.clock.playing && view.notice.is_none());
            assert_eq!(
                (page.now(), view.present.hash, view.final_hash),
                (first.present.now, first.present.hash, first.final_hash)
            );
        }
    }
}

#[test]
fn the_valid_part_of_a_nonsensical_view_is_restored() {
    let view = json!({ "deck": "ledger", "panel": 7, "level": ["x"], "selected": ["cell", 99, 1], "through": -1, "more": null });
    let page = Page::open(&link_to(
        &json!({}),
        &LinkExtras {
            view: Some(view),
            ..LinkExtras::default()
        },
    ));
    assert_eq!(
        (page.state.view.ui.bottom.panel, page.notice()),
        (BottomPanel::Table, "")
    );
}

#[test]
fn a_run_that_differs_from_its_link_is_reported_once_its_end_is_known() {
    let extras = LinkExtras {
        engine: Some("0.0.1".into()),
        trace: Some(123),
        ..LinkExtras::default()
    };
    let link = link_to(
        &json!({ "nodes": 16, "workload": { "requests": 40, "gap_ms": 1 } }),
        &extras,
    );
    for (browser, is_known) in [(Rc::default(), true), (Browser::slow(), false)] {
        let mut page = Page::open_in(&browser, &format!("?autoplay=0{link}"));
        assert_eq!(page.notice().is_empty(), !is_known);
        page.finish(Navigation::End);
        let now = quorumscope_export::link::ENGINE;
        assert_eq!(
            page.notice(),
            format!(
                "This link was made with version 0.0.1. In this version, {now}, the run turns out differently."
            )
        );
        page.finish(UiAction::Notify(None));
        assert_eq!(page.notice(), "");
    }
}

#[test]
fn a_bad_parameter_is_named_and_ignored() {
    for (path, notice) in [
        (
            "?preset=nakamoto-frok",
            r#""nakamoto-fork"? It was ignored."#,
        ),
        ("?beside=zab", "beside=zab is not a system"),
    ] {
        let page = Page::open(path);
        assert!(page.notice().contains(notice), "{}", page.notice());
        assert!(page.state.view.comparison.is_none());
    }
}

#[test]
fn a_label_sets_its_setting_and_only_an_unknown_parameter_gets_a_notice() {
    let page = Page::open("?n=7&traitors=2&liars=1&utm_source=mail&theme=dark");
    assert_eq!(page.state.view.scenario.byzantine_by(Time::ZERO).count(), 2);
    let quoted: Vec<_> = page.notice().split('"').skip(1).step_by(2).collect();
    assert_eq!(quoted, ["liars"]);
    assert!(page.notice().contains("was ignored"));
}

#[test]
fn a_misspelt_behaviour_is_reported_even_without_a_traitor() {
    assert!(
        Page::open("?f=0&behaviour=two-facd")
            .notice()
            .contains("two-faced")
    );
    assert_eq!(Page::open("?f=0&behaviour=two-faced").notice(), "");
}

#[test]
fn only_the_sender_chooses_a_moment() {
    let is_chosen = |page: &mut Page| {
        page.state.refresh();
        page.state.view.clock.is_moment_chosen
    };
    let mut page = Page::open("?preset=normal-case");
    assert!(!is_chosen(&mut page), "the run plays");
    page.finish(Navigation::PauseAt(Time(30_000)));
    assert!(is_chosen(&mut page));
    page.act(Navigation::Toggle);
    assert!(!is_chosen(&mut page), "it plays on");
    page.story();
    assert!(!is_chosen(&mut page), "it has ended by itself");
    page.finish(Navigation::End);
    assert!(is_chosen(&mut page));
    assert!(is_chosen(&mut Page::open("?preset=normal-case&t=0.03")));

    let mut page = Page::open("?preset=scaling&autoplay=0");
    crate::state::follow::follow(&mut page.state, crate::state::follow::Cue::Run);
    page.story();
    assert!(page.now() > Time::ZERO && !is_chosen(&mut page), "it rests");
    let view = Rc::clone(&page.state.view);
    let shown = address::link_view::LinkView::of(&view.ui, &view.scenario, &view.clock, page.now());
    let link = address::share::link(SITE, &view.link, &shown.playing_to_rest(), None).unwrap();
    assert_eq!(address::read(&link).unwrap().view.moment, None);
    let mut recipient = Page::open(&link);
    recipient.story();
    assert_eq!(recipient.now(), page.now());
}

#[test]
fn a_shared_failure_plays_from_before_its_fault_to_the_same_rest() {
    use crate::address::link_view::LinkView;
    let mut sender = Page::open("?preset=crashed-primary&autoplay=0");
    sender.settle();
    assert_eq!(sender.state.view.clock.before_failure, None);
    sender.state.navigate(&Navigation::Toggle);
    crate::state::follow::follow(&mut sender.state, crate::state::follow::Cue::Action(0));
    sender.story();
    let view = Rc::clone(&sender.state.view);
    let start = view.clock.before_failure.unwrap();
    assert!((Time(400_000)..Time(500_000)).contains(&start) && view.clock.rest.is_some());
    let shown =
        LinkView::of(&view.ui, &view.scenario, &view.clock, sender.now()).playing_from(start);
    let mut recipient =
        Page::open(&address::share::link("https://host/", &view.link, &shown, None).unwrap());
    assert!(
        recipient
            .story()
            .iter()
            .any(|shown| shown.text.starts_with("Fault"))
    );
    assert_eq!(recipient.now(), sender.now());
    sender.finish(Navigation::Seek(Time(700_000)));
    sender.settle();
    assert_eq!(
        sender.state.view.clock.before_failure, None,
        "the sender has chosen a moment"
    );
}

#[test]
fn a_step_back_from_a_rest_is_shared_and_outlasts_a_new_note() {
    use quorumscope_session::step::{StepDirection, StepUnit};
    let mut page = Page::open("");
    page.settle();
    page.break_node(0, "Crash");
    assert!(!page.state.view.clock.is_moment_chosen);
    let rest = page.now();
    let within = loop {
        page.finish(Navigation::Step(StepUnit::Event, StepDirection::Back, 1));
        let clock = &page.state.view.clock;
        assert!(clock.is_moment_chosen && clock.before_failure.is_none());
        if clock.within.is_some() {
            break (page.now(), clock.within);
        }
    };
    assert_eq!(within.0, rest);
    let mut noted = page.state.view.scenario.to_value();
    noted["notes"] = json!([{ "at_ms": 10, "text": "Look" }]);
    page.finish(Change::Revise(Scenario::from_value(&noted).unwrap().into()));
    assert_eq!((page.now(), page.state.view.clock.within), within);
}

#[test]
fn a_remark_is_shown_at_its_moment_and_the_run_keeps_its_account() {
    use crate::address::link_view::LinkView;
    let at = Time(450_000);
    let mut sender = Page::open("?preset=crashed-primary&t=0.45");
    sender.settle();
    let remarked = |text| {
        let run = address::share::with_remark(&sender.state.view.link, at, text).unwrap();
        let link = address::share::link("", &run, &LinkView::at(at), None).unwrap();
        let mut recipient = Page::open(&link);
        recipient.settle();
        recipient
    };
    assert_eq!(remarked(" \u{7} ").state.view.notes.len(), 0);
    let mut recipient = remarked(" <b>Replica 0</b>\u{7}{n} ");
    let view = &recipient.state.view;
    assert_eq!(recipient.now(), at);
    assert_eq!(view.shown_notes()[0].text, "<b>Replica 0</b> {n}");
    assert_eq!(view.final_hash, sender.state.view.final_hash);
    let failover = |page: &mut Page| {
        page.act(Navigation::Toggle);
        let all = page.story().into_iter().map(|shown| shown.text);
        Vec::from_iter(all.take_while(|text| !text.contains("m3")))
    };
    let told = failover(&mut sender);
    assert!(told.iter().any(|text| text.contains("NEW-VIEW")));
    assert_eq!(failover(&mut recipient), told);
}

#[test]
fn notes_tell_only_of_the_run_that_they_were_written_for() {
    use crate::action::Edit;
    use crate::edit::sliders::Move;
    let document = json!({ "notes": [
        { "at_ms": 10, "text": "Four replicas" }, { "at_ms": 900, "text": "All four are up" }] });
    let link = link_to(&document, &LinkExtras::default());
    // Count the notes that are shown, the notes that are shared, and the notes that are kept.
    let counts = |page: &Page| {
        let view = &page.state.view;
        let shared = address::read(&page.state.view.link);
        let kept = [&shared.unwrap().scenario, &*view.scenario].map(|run| run.notes().len());
        (view.notes.len(), kept[0], kept[1])
    };
    let mut page = Page::open(&format!("?t=0.1{link}"));
    page.settle();
    assert_eq!(counts(&page), (2, 2, 2));
    page.finish(crash(3));
    assert_eq!(counts(&page), (1, 1, 2));
    page.finish(Action::Edit(Edit::moving("nodes", Move::Size(7))));
    assert_eq!(counts(&page), (0, 0, 2));
    let opened = address::read(&page.state.view.place_link).unwrap().scenario;
    assert_eq!((opened.servers(), opened.notes().len()), (7, 0));
    page.finish(Change::Revise(Rc::clone(&page.state.track.scenario)));
    assert_eq!(counts(&page), (2, 2, 2));
}

/// Opens a run with two notes, and moves a slider so that they become outdated.
fn with_outdated_notes() -> Page {
    use crate::action::Edit;
    use crate::edit::sliders::Move;
    let document = json!({ "notes": [
        { "at_ms": 10, "text": "Four replicas" }, { "at_ms": 900, "text": "All four are up" }] });
    let link = link_to(&document, &LinkExtras::default());
    let mut page = Page::open(&format!("?t=0.1{link}"));
    page.settle();
    page.finish(Action::Edit(Edit::moving("nodes", Move::Size(7))));
    page
}

#[test]
fn outdated_notes_are_in_no_export_but_the_authors_file() {
    let page = with_outdated_notes();
    assert_eq!(page.state.view.whole_scenario().notes(), []);
    for &format in quorumscope_export::NAMES {
        let for_host = crate::state::host::export_for_host(&page.state, format);
        for export in [page.state.view.export(format), for_host] {
            let kept = export.unwrap().0.notes().len();
            assert_eq!(kept, if format == "scenario" { 2 } else { 0 }, "{format}");
        }
    }
}

#[test]
fn outdated_notes_return_with_their_run_and_not_before() {
    use crate::action::History;
    let mut page = with_outdated_notes();
    let without_notes = page.state.track.scenario.without_commentary();
    page.finish(Change::Propose(Rc::new(without_notes)));
    for (step, shown) in [(History::Undo, 0), (History::Undo, 2), (History::Redo, 0)] {
        page.finish(step);
        let view = &page.state.view;
        assert_eq!((view.notes.len(), view.scenario.notes().len()), (shown, 2));
    }
}

#[test]
fn outdated_notes_do_not_return_with_a_reload() {
    let mut page = with_outdated_notes();
    for _ in 0..2 {
        page = page.reload();
        page.settle();
        let view = &page.state.view;
        assert_eq!((view.notes.len(), view.scenario.notes().len()), (0, 2));
        assert_eq!(address::read(&view.link).unwrap().scenario.notes(), []);
    }
    page.finish(Change::Revise(Rc::clone(&page.state.track.scenario)));
    page = page.reload();
    page.settle();
    assert_eq!(page.state.view.notes.len(), 2);
}

/// Returns how many notes a page shows, and how many its scenario keeps.
fn shown_and_kept(page: &mut Page) -> (usize, usize) {
    page.settle();
    let view = &page.state.view;
    (view.notes.len(), view.scenario.notes().len())
}

#[test]
fn outdated_notes_do_not_return_in_another_tab() {
    use crate::action::Edit;
    use crate::edit::sliders::Move;
    let address = with_outdated_notes().browser.address();
    let path = address.trim_start_matches(SITE);
    // The command line and figures read the link's own scenario.
    assert_eq!(address::read(&address).unwrap().scenario.notes(), []);
    let mut pasted = Page::open("?n=5");
    pasted.browser.push(address.clone(), None);
    pasted.act(External::Address);
    for mut page in [Page::open(path), pasted] {
        assert_eq!(shown_and_kept(&mut page), (0, 2));
        assert_eq!(page.notice(), "");
        page.act(Action::Edit(Edit::moving("nodes", Move::Size(4))));
        assert_eq!(shown_and_kept(&mut page), (2, 2));
    }
}

#[test]
fn outdated_notes_do_not_return_after_a_reload_in_the_course() {
    let mut page = with_outdated_notes();
    page.browser
        .push(format!("{SITE}?chapter=pbft&step=2"), None);
    page.finish(External::Address);
    let mut page = page.reload();
    page.settle();
    assert!(page.state.ui.place.study.is_some());
    super::super::workspace::explore(&mut page.state);
    page.act(External::FeaturesChanged);
    assert_eq!(shown_and_kept(&mut page), (0, 2));
}

#[test]
fn the_change_that_hides_notes_says_so() {
    use crate::action::{Edit, History};
    use crate::edit::sliders::Move;
    let mut page = with_outdated_notes();
    // The slider is still being dragged.
    page.finish(Action::Edit(Edit::moving("nodes", Move::Size(8))));
    assert_eq!(page.notice().matches("now hidden").count(), 1);
    page.finish(Action::Edit(Edit::moving("loss", Move::Loss(10))));
    assert_eq!(page.notice(), "");
    page.finish(History::Undo);
    page.finish(History::Undo);
    assert_eq!((shown_and_kept(&mut page), page.notice()), ((2, 2), ""));
}

#[test]
fn a_compared_run_is_exported_with_the_notes_that_were_written_for_it() {
    use crate::action::UiAction;
    use crate::edit::variation::Variation;
    let mut page = with_outdated_notes();
    for (nodes, notes) in [(4, 2), (5, 0)] {
        page.finish(UiAction::Compare(Some(Variation::Nodes(nodes))));
        let compared = page.state.view.comparison_view(0).unwrap();
        assert_eq!(compared.whole_scenario().notes().len(), notes, "{nodes}");
    }
}
