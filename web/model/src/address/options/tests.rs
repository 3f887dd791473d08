//! Tests the parsing of an address's parameters, including invalid values.

use super::*;
use quorumscope_export::link::query_of;

fn parse(query: &str) -> Options {
    options(&query_of(query))
}

#[test]
fn names_in_any_case_and_empty_values() {
    let options = parse("?EMBED&autoplay=0&T=2.5&Loop=TRUE&n=7&S=1.abc&RunOnClick");
    assert!(options.embed && options.looping);
    assert_eq!(options.autoplay, Some(false));
    assert_eq!(options.view.moment, Some(Time(2_500_000)));
    assert!(options.errors.is_empty() && options.unknown.is_empty());
}

#[test]
fn invalid_value_is_reported_and_ignored() {
    let bad = "?t=soon&speed=-1&embed=perhaps&pace=wild&hide=log,plot&view=x&theme=pink&origin=me";
    let options = parse(bad);
    assert_eq!(options.errors.len(), 9);
    let nothing = Options {
        is_host_refused: true,
        errors: options.errors.clone(),
        ..Options::default()
    };
    assert_eq!(options, nothing);
    assert_eq!(
        options.errors[0],
        "t=soon is not a number from 0 to 1000000."
    );
}

#[test]
fn parts_are_hidden_and_a_run_is_locked() {
    let options = parse("?hide=Log, phases&controls=0&editable=0&view=table,stage");
    let hidden = [
        Part::SideTab(Panel::Log),
        Part::Phases,
        Part::Controls,
        Part::SideTab(Panel::Settings),
        Part::SideTab(Panel::Faults),
        Part::SideTab(Panel::Presets),
        Part::BottomTab(BottomPanel::SpaceTime),
        Part::CHARTS,
        Part::BottomTab(BottomPanel::Path),
        Part::BottomTab(BottomPanel::Failures),
        Part::BottomTab(BottomPanel::Bound),
    ];
    assert_eq!(options.hidden, hidden);
    assert!(options.locked);
    assert_eq!(options.views, ["table", "stage"]);
    assert!(parse("?controls=1&editable=1").hidden.is_empty());
}

#[test]
fn former_names_mean_the_same_as_present_ones() {
    let parts = Vec::from_iter(Part::all().into_iter().map(Part::name));
    for (former, present) in FORMER_NAMES {
        for (parameter, known) in [("hide", &parts), ("view", &view_names())] {
            if parameter == "view" && !known.contains(&present) {
                continue;
            }
            let given = |name: &str| parse(&format!("?embed&{parameter}=charts, {name}"));
            assert!(given(present).errors.is_empty(), "{present}");
            assert_eq!(given(&former.to_uppercase()), given(present));
            let error = given("other").errors.concat();
            let offers = |name| error.split([' ', ',', '.']).any(|word| word == name);
            assert!(offers(present) && !offers(former), "{error}");
        }
    }
}

#[test]
fn loader_knows_the_former_name_of_every_tab() {
    let loader = include_str!("../../../../boot/preload.js");
    let tabs = [Part::Bottom.tabs(), Part::Side.tabs()].concat();
    for (former, present) in FORMER_NAMES {
        if tabs.iter().any(|tab| tab.name() == present) {
            assert!(loader.contains(&format!("['{former}', '{present}']")));
        }
    }
}

#[test]
fn view_hides_other_tabs_of_its_group() {
    let hidden = |query: &str| parse(query).hidden;
    assert_eq!(hidden("?view=stage"), []);
    assert_eq!(
        hidden("?view=stage,log"),
        [
            Part::SideTab(Panel::Settings),
            Part::SideTab(Panel::Faults),
            Part::SideTab(Panel::Inspect),
            Part::SideTab(Panel::Presets)
        ]
    );
    assert_eq!(
        hidden("?view=spacetime,table"),
        [
            Part::CHARTS,
            Part::BottomTab(BottomPanel::Path),
            Part::BottomTab(BottomPanel::Failures),
            Part::BottomTab(BottomPanel::Bound)
        ]
    );
}

#[test]
fn embed_shows_only_requested_regions() {
    let regions = |query: &str| {
        let options = parse(query);
        let stage = !options.hidden.contains(&Part::Stage);
        [stage, options.shows_bottom_panel(), options.shows_side()]
    };
    assert_eq!(regions("?n=4"), [true; 3]);
    assert_eq!(regions("?embed"), [true, false, false]);
    assert_eq!(regions("?embed&view=log"), [false, false, true]);
    assert_eq!(regions("?embed&view=stage,charts"), [true, true, false]);
    assert_eq!(regions("?embed&hide=stage"), [false, true, false]);
    let locked = regions("?embed&view=stage,settings&editable=0");
    assert_eq!(locked, [true, false, false]);
}

#[test]
fn exercise_is_read_only_without_home_link() {
    let options = parse("?reveal=0&editable=1");
    assert!(options.hides_faults && options.locked);
    assert_eq!(
        options.hidden,
        [
            Part::Home,
            Part::SideTab(Panel::Settings),
            Part::SideTab(Panel::Faults),
            Part::SideTab(Panel::Presets)
        ]
    );
    assert!(!parse("?reveal").hides_faults);
}

#[test]
fn parses_loop_range() {
    let loop_range = |value: &str| parse(&format!("?loop={value}")).loop_range;
    assert_eq!(loop_range("0.1..2"), Some((0.1, 2.0)));
    assert_eq!(loop_range("1"), None);
    for bad in ["a..2", "5..1", "1..1"] {
        assert_eq!(parse(&format!("?loop={bad}")).errors.len(), 1, "{bad}");
    }
}

#[test]
fn out_of_range_error_states_range() {
    assert_eq!(parse("?t=1e3").view.moment, Some(Time(1_000_000_000)));
    assert_eq!(parse("?t=0,5").view.moment, Some(Time(500_000)));
    let errors = |query| parse(query).errors.concat();
    assert_eq!(errors("?t=1e9"), "t=1e9 is not a number from 0 to 1000000.");
    assert_eq!(
        errors("?speed=0"),
        "speed=0 is not a number from 0.5 to 20000."
    );
}

#[test]
fn unknown_parameter_is_no_error() {
    let options = parse("?utm_source=mail&n=7");
    assert_eq!(options.unknown, ["utm_source"]);
    assert!(options.errors.is_empty());
}

#[test]
fn validates_origin() {
    let origin = |text: &str| parse(&format!("?origin={text}")).origin;
    let course = Some("https://course.example:8443".to_owned());
    assert_eq!(origin("https://Course.example:8443/"), course);
    for bad in [
        "",
        "*",
        "course.example",
        "https://",
        "https://a/b",
        "javascript:1",
    ] {
        assert_eq!(origin(bad), None, "{bad}");
    }
}
