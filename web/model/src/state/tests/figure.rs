//! Tests that a figure explains its run untouched, responds to a setting at once, and rests where
//! its still does.

use super::{Page, link_to};
use crate::action::{Action, Change, Edit};
use crate::address::figure::choices;
use crate::edit::by_hand::Intervention;
use crate::edit::setup::Field;
use crate::edit::sliders::Move;
use crate::state::features::figure::Illustrating;
use crate::ui::{BottomPanel, Part};
use crate::view::figure::KeyInstant;
use crate::view::mode::Appearance;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::replay::slices::finish;
use quorumscope_export::link::{LinkExtras, is_parameter};
use quorumscope_systems::{self as systems, presets};
use quorumscope_testkit::sample;
use serde_json::json;

pub(super) fn open(address: &str) -> Page {
    let mut page = Page::open(address);
    page.state.install(super::CONTROLLERS.len(), &Illustrating);
    page.settle();
    page
}

pub(super) fn instant(page: &Page) -> KeyInstant {
    let figure = page.state.view.figure.as_ref().unwrap();
    figure.current().unwrap().clone()
}

fn change(page: &Page) -> &str {
    let figure = page.state.view.figure.as_ref().unwrap();
    figure.change.as_deref().unwrap_or_default()
}

fn fields(page: &Page) -> Vec<&'static str> {
    let view = &page.state.view;
    let fields = view.figure.as_ref().unwrap().fields.iter();
    fields.map(|field| field.name(view.scenario.spec)).collect()
}

fn resize(page: &mut Page, count: u16) {
    page.finish(Action::Edit(Edit::moving("nodes", Move::Size(count))));
}

#[test]
#[ignore = "slow tier"]
fn every_preset_rests_where_its_still_does() {
    for preset in sample::presets() {
        let name = preset.name;
        let page = open(&format!("?figure&preset={name}"));
        let found = instant(&page);
        assert_eq!(
            found,
            finish(KeyInstant::of(&preset.scenario(), None, None)),
            "{name}"
        );
        assert_eq!((page.now(), page.notice()), (found.at, ""), "{name}");
        assert_eq!(fields(&page).len(), 1, "{name}");
        let sentence = &found.sentence;
        assert!(
            (12..=190).contains(&sentence.chars().count()),
            "{name}: {sentence}"
        );
        assert!(found.start < found.at || found.at == Time::ZERO, "{name}");
    }
}

#[test]
fn it_rests_on_the_last_still_of_the_strip_and_plays_from_before_the_cause() {
    for (name, says) in [
        ("crashed-primary", "after the view change, m2 is answered"),
        ("provider", "its crash is your outage: 16 of 24"),
        ("crashed-or-slow", "a false positive"),
    ] {
        let scenario = presets::find(name).unwrap().scenario();
        let stills = super::experiments::stills(&scenario, false);
        let found = instant(&open(&format!("?figure&preset={name}")));
        assert_eq!(found.at, stills.last().unwrap().at, "{name}");
        assert!(found.sentence.contains(says), "{}", found.sentence);
        let cause = scenario.script.first().map_or(Time::ZERO, |fault| fault.at);
        assert!(found.lead[0].from <= cause, "{name}");
    }
}

#[test]
fn an_overloaded_server_is_shown_with_its_queue() {
    let page = open("?figure&preset=scaling");
    let sentence = instant(&page).sentence;
    assert_eq!(
        &*sentence,
        "One server cannot keep up: 34 of 60 requests fail."
    );
    let view = &page.state.view;
    let waiting = view.world(|world| world.summary(NodeId(1)).waiting);
    assert!(waiting >= Some(3), "{waiting:?}");
}

#[test]
fn a_number_of_the_script_is_a_setting_with_the_authors_range() {
    let mut page = open("?figure=partition.duration:500..4000&preset=network-outage");
    let figure = page.state.view.figure.clone().unwrap();
    let [field @ Field::Script(duration)] = figure.fields[..] else {
        panic!("{:?}", figure.fields);
    };
    assert_eq!(figure.range(field), Some([500, 4000]));
    assert_eq!(duration.value(&page.state.view.scenario), Some(2000.0));
    page.finish(Action::Edit(Edit::of_script(duration, 3000.0)));
    assert!(instant(&page).sentence.contains("down for 3 s"));
}

#[test]
fn a_range_beyond_a_settings_limits_is_cut_with_a_notice() {
    for (entry, expected) in [
        ("loss:0..500", Some([0, 100])),
        ("f:0..9", Some([0, 4])),
        ("reads_per_mille:0..1000", Some([0, 100])),
        ("loss:200..500", None),
        ("fifo:0..1", None),
    ] {
        let page = open(&format!("?preset=normal-case&figure={entry}"));
        let figure = page.state.view.figure.clone().unwrap();
        assert_eq!(figure.range(figure.fields[0]), expected, "{entry}");
        let notice = page.state.notice.as_ref().expect(entry);
        assert!(notice.text.contains(entry), "{}", notice.text);
    }
    for entries in ["latency:0..200", "n:4..10,f:0..5"] {
        let page = open(&format!("?preset=normal-case&figure={entries}"));
        assert!(page.state.notice.is_none(), "{entries}");
    }
}

#[test]
fn no_setting_of_any_system_takes_an_endless_range() {
    for spec in quorumscope_systems::known() {
        let run = crate::edit::setup::opening_run(spec);
        for (name, _) in crate::address::figure::choices(&run) {
            let query = [("figure".into(), format!("{name}:0..{}", u32::MAX))];
            let figure = crate::address::options::options(&query).figure.unwrap();
            let range = figure.offered(&run).unwrap()[0].range;
            assert_ne!(range, Some([0, u32::MAX]), "{}: {name}", spec.name);
        }
    }
}

#[test]
fn a_preset_rests_on_its_point_and_any_other_run_on_its_result() {
    let stated = instant(&open("?figure&preset=one-line")).sentence;
    assert!(stated.contains("only the first miss goes"), "{stated}");
    let changed = instant(&open("?figure&preset=one-line&seed=99")).sentence;
    assert_ne!(changed, stated);
    // The checkpoints of this run are unusual too, but they are not its subject.
    let inferred = super::findings::open_alike("heavy-tail").1.sentence;
    assert!(
        inferred.ends_with("Each of the 12 requests was answered within 577 ms."),
        "{inferred}"
    );
}

#[test]
fn a_setting_shows_its_result_without_playing_and_compares_with_the_authors_value() {
    let mut page = open("?figure&preset=scaling&caption=Too+slow.&t=2");
    assert_eq!(
        (&*instant(&page).sentence, page.now()),
        ("Too slow.", Time(2_000_000))
    );
    for count in [2, 3] {
        page.act(Action::Edit(Edit::moving("nodes", Move::Size(count))));
        assert!(!page.state.playback.is_playing());
        page.settle();
    }
    let found = instant(&page);
    assert_eq!(&*found.sentence, "3 servers keep up: no request fails.");
    assert_eq!(
        (change(&page), page.now()),
        ("Failed requests: 0, was 34", found.at)
    );
    resize(&mut page, 1);
    assert_eq!(
        (&*instant(&page).sentence, change(&page)),
        ("Too slow.", "")
    );
    assert!(
        page.browser.entries.borrow()[0]
            .0
            .ends_with("caption=Too+slow.&t=2")
    );
}

#[test]
fn a_title_and_notes_hold_for_the_authors_run_alone() {
    let document = json!({ "title": "Four <b>replicas</b>", "notes": [
        { "at_ms": 10, "text": "First" }, { "at_ms": 60, "text": "Four of them prepare." }] });
    let link = link_to(&document, &LinkExtras::default());
    let mut page = open(&format!("?figure{link}"));
    assert_eq!(
        (&*instant(&page).sentence, page.now()),
        ("Four of them prepare.", Time(60_000))
    );
    resize(&mut page, 7);
    assert!(
        !instant(&page).sentence.contains("Four"),
        "{:?}",
        instant(&page)
    );
    assert!(
        change(&page).starts_with("Messages until first response: "),
        "{}",
        change(&page)
    );
    let elsewhere = open(&format!("?figure&t=0.04{link}"));
    assert!(
        instant(&elsewhere)
            .sentence
            .starts_with("Four <b>replicas</b>. ")
    );
}

#[test]
fn a_broken_node_plays_to_the_new_rest_and_reset_restores_the_figure() {
    let mut page = open("?figure=latency&preset=normal-case");
    let first = instant(&page);
    let original = page.state.view.scenario.clone();
    page.act(Change::ByHand(Intervention::Insert(
        json!({ "do": "crash", "node": 0 }),
    )));
    assert!(page.state.playback.is_playing());
    page.settle();
    let broken = instant(&page);
    assert!(
        broken.sentence.starts_with("The primary's crash "),
        "{broken:?}"
    );
    assert!(page.now() == broken.at && broken.at > first.at + Span::from_ms(500));
    page.finish(Change::Watch(original));
    assert_eq!((page.now(), fields(&page)), (first.at, vec!["latency"]));
    assert_eq!(instant(&page), first);
}

#[test]
fn a_setting_that_drops_actions_says_so_in_one_line() {
    let mut page = open("?figure=n&preset=nakamoto-double-spend");
    resize(&mut page, 2);
    assert_eq!(page.notice(), "Actions of removed nodes are left out.");
}

#[test]
fn settings_are_named_as_in_links() {
    for (value, expected) in [
        ("", &["replicas"][..]),
        ("=N,+f,latency,n", &["replicas", "byzantine", "latency"]),
        ("=fifo,loss", &["fifo", "loss"]),
        ("=none", &[]),
        ("=n&editable=0", &[]),
    ] {
        let page = open(&format!("?figure{value}"));
        assert_eq!(
            (&fields(&page)[..], page.notice()),
            (expected, ""),
            "{value}"
        );
    }
    assert_eq!(fields(&open("?figure=ttl&preset=caching")), ["ttl_ms"]);
    for spec in systems::known() {
        let scenario = quorumscope_engine::scenario::Scenario::of(spec);
        let all = choices(&scenario);
        assert_eq!(all[0].1, Field::primary(&scenario)[0], "{}", spec.name);
        for (index, (name, _)) in all.iter().enumerate() {
            assert!(
                all[..index].iter().all(|(other, _)| other != name),
                "{name}"
            );
            assert!(is_parameter(name), "{}: {name}", spec.name);
        }
    }
    assert!(!["figure", "caption", "chart"].into_iter().any(is_parameter));
}

#[test]
fn what_has_no_effect_gets_a_notice() {
    let long = format!("?figure&caption={}", "x".repeat(201));
    for (address, notice) in [
        (
            "?figure=servrs&preset=scaling",
            "figure=servrs is no setting of this run. It has: n, cores, rate_per_s, latency,",
        ),
        ("?figure=n:8..4", "needs a range"),
        ("?figure=n:4", "needs a range"),
        ("?figure=partition.duration", "is no setting of this run"),
        ("?figure=n,f,latency,loss", "at most 3 settings"),
        (
            "?figure&chart=nothing",
            "chart=nothing is no chart of this run. It has: ",
        ),
        ("?figure&view=stage,log", "one view"),
        ("?figure&view=stage&chart=cost", "one view"),
        ("?figure&beside=raft", "beside has no effect"),
        (&long, "over 200 characters"),
    ] {
        let page = open(address);
        assert!(
            page.notice().contains(notice),
            "{address}: {}",
            page.notice()
        );
        assert_eq!((fields(&page).len(), page.now()), (1, instant(&page).at));
    }
    for (address, notice) in [
        ("?caption=Hello", "only with figure"),
        (
            "?figure&reveal=0&preset=two-of-four",
            "no effect in an exercise",
        ),
    ] {
        let page = Page::open(address);
        assert!(
            page.notice().contains(notice),
            "{address}: {}",
            page.notice()
        );
        assert!(page.state.ui.mode.appearance != Appearance::Figure);
    }
    assert!(Page::open("?figure=0").state.ui.mode.appearance == Appearance::Page);
}

#[test]
fn a_failure_by_chance_does_not_make_more_servers_look_less_available() {
    let mut page = open("?figure=n&preset=availability&n=4");
    for servers in [6, 8] {
        resize(&mut page, servers);
        assert!(instant(&page).sentence.contains("1 of 120 requests fails"));
        let says = change(&page);
        let shares = Vec::from_iter(says.split_whitespace().flat_map(str::parse::<f64>));
        assert!(
            says.contains("(16 runs)") && shares[0] > shares[1],
            "{says}"
        );
    }
    resize(&mut page, 2);
    assert!(change(&page).contains("was 100"), "{}", change(&page));
}

#[test]
fn view_chooses_the_one_picture() {
    for (query, has_stage) in [
        ("", true),
        ("&view=spacetime", false),
        ("&chart=uptime", false),
    ] {
        let page = open(&format!("?figure&preset=availability{query}"));
        let view = &page.state.view;
        assert_eq!(!view.ui.mode.hidden.contains(&Part::Stage), has_stage);
        assert_eq!(view.ui.bottom.panel == BottomPanel::Hidden, has_stage);
        assert_eq!(
            view.chart().map(|chart| chart.name),
            query.strip_prefix("&chart=")
        );
    }
}

#[test]
fn a_move_that_removes_a_faulty_node_is_compared_with_no_run() {
    let mut page = open("?preset=majority-answers&figure");
    resize(&mut page, 4);
    assert!(change(&page).contains(", was "), "{}", change(&page));
    resize(&mut page, 1);
    assert_eq!(change(&page), "");
}
