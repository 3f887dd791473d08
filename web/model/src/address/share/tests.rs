//! Tests share links and their formats.

use super::*;
use crate::address;
use crate::address::options::options;
use crate::ui::Part;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::registry;
use quorumscope_session::trail::Trail;

const BASE: &str = "https://host/a(b)/";

fn run() -> String {
    let end = (0xdead_beef_0000_0000, Trail::of(&[]));
    address::link(&Scenario::default(), Some(end)).unwrap()
}

#[test]
fn link_carries_time_view_and_fingerprint() {
    let view = LinkView::at(Time(350_500));
    let link = link(BASE, &run(), &view, Some(&Frame::default())).unwrap();
    assert!(link.starts_with("https://host/a(b)/?embed=1&view=stage,overview#s=1."));
    let requested = address::read(&link).unwrap();
    assert_eq!(requested.scenario, Scenario::default());
    assert_eq!(requested.view, view);
    let fingerprint = requested.fingerprint.unwrap();
    assert_eq!(
        (fingerprint.name, fingerprint.trail),
        (0xdead_beef, Trail::of(&[]))
    );
}

#[test]
fn default_options_give_the_address_bar_link() {
    assert_eq!(
        link(BASE, &run(), &LinkView::default(), None),
        Ok(format!("{BASE}{}", run()))
    );
    assert!(link(BASE, "", &LinkView::default(), None).is_err());
}

#[test]
fn frame_options_round_trip() {
    let frame = Frame {
        autoplay: true,
        controls: false,
        exercise: true,
        ..Frame::default()
    };
    let link = link(BASE, &run(), &LinkView::default(), Some(&frame)).unwrap();
    let options = options(&query_of(&link));
    assert!(options.embed && options.hides_faults && options.autoplay == Some(true));
    assert!(options.hidden.contains(&Part::Controls) && options.errors.is_empty());
}

#[test]
fn a_figure_has_its_options_and_only_a_chosen_moment() {
    let figure = FigureOptions {
        setting: "latency".into(),
        shown: Shown::Chart("load"),
        caption: " a&b #1 ".into(),
        ..FigureOptions::default()
    };
    let view = LinkView::at(Time(5_000));
    let link = figure_link(BASE, &run(), &view, &figure).unwrap();
    assert!(link.contains("?figure=latency&view=charts&chart=load&caption=a%26b+%231#s="));
    assert_eq!(address::read(&link).unwrap().view, view);
    let playing = view.playing_from(Time(1_000));
    let link = figure_link(BASE, &run(), &playing, &FigureOptions::default()).unwrap();
    assert_eq!(link, format!("{BASE}?figure=1{}", run()));
}

#[test]
fn one_run_beside_the_main_one_is_the_twin_of_a_figure() {
    let twin = |beside: &str, is_alone| {
        let view = LinkView {
            comparison: beside.parse().ok(),
            ..LinkView::default()
        };
        let figure = FigureOptions {
            is_alone,
            ..FigureOptions::default()
        };
        let link = figure_link(BASE, &run(), &view, &figure).unwrap();
        assert_eq!(address::read(&link).unwrap().view.comparison, None);
        options(&query_of(&link)).figure.unwrap().twin
    };
    assert_eq!(twin("nodes:7", false).as_deref(), Some("nodes:7"));
    assert_eq!(twin("nodes:7", true), None);
    assert_eq!(twin("raft,paxos", false), None);
}

#[test]
fn each_form_has_its_own_escapes() {
    let form = |name| {
        format_link(
            name,
            "https://h/a(b)/?x=1&y=50%#s=1.a_b",
            "A \"50%\" [run] & co_1",
            "Said.",
            (500, 300),
            Some("a.gif"),
        )
    };
    assert_eq!(form(Format::Link), "https://h/a(b)/?x=1&y=50%#s=1.a_b");
    assert!(form(Format::WebPage).contains("src=\"https://h/a(b)/?x=1&amp;y=50%#s=1.a_b\""));
    assert!(form(Format::WebPage).contains("width=\"500\" height=\"300\""));
    assert!(
        form(Format::WebPage).contains("title=\"A &quot;50%&quot; &#91;run&#93; &amp; co&#95;1\"")
    );
    assert_eq!(
        form(Format::Markdown),
        "[A \"50%\" \\[run\\] &#38; co\\_1](https://h/a%28b%29/?x=1&y=50%#s=1.a_b)"
    );
    assert!(form(Format::Picture).contains("co\\_1](a.gif)](https://h/a%28b%29/"));
    assert!(form(Format::Jupyter).contains("IFrame(\"https://h/a(b)/?x=1&y=50%#s=1.a_b\", "));
    assert_eq!(
        form(Format::Latex),
        "\\href{https://h/a(b)/?x=1\\&y=50\\%\\#s=1.a_b}{A \"50\\%\" [run] \\& co\\_1}"
    );
    assert!(form(Format::Description).starts_with("Said. The same run"));
}

#[test]
fn a_figure_hands_its_setting_and_picture_to_the_share_dialog_of_its_system() {
    let handed = |figure: &str, run: &str| {
        let own = address::read(figure).unwrap().scenario;
        let parameter = handover(own.spec.name, &query_of(figure)).unwrap_or_default();
        let scenario = address::read(run).unwrap().scenario;
        let options = FigureOptions::initial(&format!("?{parameter}"), &scenario, None);
        (options.setting, options.shown)
    };
    let scaling = "?preset=scaling&figure=n:1..4,cores&view=spacetime";
    assert_eq!(
        handed(scaling, scaling),
        ("n:1..4,cores".into(), Shown::SpaceTime)
    );
    assert_eq!(handed(scaling, "?n=4"), (String::new(), Shown::Stage));
    assert_eq!(
        handed("?n=4&figure=none&view=votes", "?n=7"),
        ("none".into(), Shown::Votes)
    );
    assert_eq!(
        handed("?n=4&figure=speed", "?n=4"),
        (String::new(), Shown::Stage)
    );
    assert_eq!(handover("any", &query_of("?n=4&figure")), None);
    for spec in quorumscope_systems::known() {
        for chart in registry::system(spec.name).charts() {
            let figure = format!("?protocol={}&figure&chart={}", spec.name, chart.name);
            assert_eq!(
                handed(&figure, &figure).1,
                Shown::Chart(chart.name),
                "{figure}"
            );
        }
    }
}

#[test]
fn the_share_dialog_starts_from_a_presets_point() {
    for system in quorumscope_systems::LISTED {
        for preset in registry::system(system.name).presets() {
            let chosen = FigureOptions::initial("", &preset.scenario(), Some(preset));
            let link = figure_link(BASE, &run(), &LinkView::default(), &chosen).unwrap();
            let mut point = *registry::system(system.name).point(preset.name).unwrap();
            point.twin = None;
            let own = point.link();
            let (_, parameters) = own.split_once('&').unwrap();
            assert!(link.contains(&format!("?{parameters}#")), "{link}");
        }
    }
}
