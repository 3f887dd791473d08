//! Tests that links, result codes and history entries of versions 0.14.0 to 0.20.0 keep their
//! meaning.
//!
//! The samples are in `tests/compat/`. Never regenerate them.

use super::course::enrol;
use super::*;
use crate::address::figure::{button_name, choices};
use crate::address::link_view::{LinkView, Tabs};
use crate::edit::setup::Field;
use crate::state::features::figure::Illustrating;
use crate::study::{CourseAction, Section};
use crate::ui::{BottomPanel, Panel, RestPoint};
use crate::view::ReasonMode;
use quorumscope_course::curriculum::Bundle;
use quorumscope_course::gradebook::{Flag, Gradebook, Marking};
use quorumscope_course::search::primer;
use quorumscope_course::{code, intake};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world;
use quorumscope_explain::narrator::Level;
use quorumscope_export::link;
use quorumscope_session::target::Target;
use quorumscope_systems::{Presentation, presets};

fn sample(name: &str) -> String {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/compat");
    std::fs::read_to_string(format!("{folder}/{name}")).unwrap()
}

/// Returns the tab-separated fields of each line that is not a comment.
fn rows<const N: usize>(text: &str) -> impl Iterator<Item = [&str; N]> {
    let lines = text.lines().filter(|line| !line.starts_with('#'));
    lines.map(|line| Vec::from_iter(line.split('\t')).try_into().unwrap())
}

fn trace_hash(scenario: &Scenario) -> String {
    let mut world = world::open(scenario);
    world.run_until(Time::NEVER, u64::MAX);
    format!("{:016x}", world.trace_hash())
}

fn assert_same_runs(file: &str) {
    let text = sample(file);
    // A later line for the same link is a correction.
    let hashes = BTreeMap::from_iter(rows(&text).map(|[hash, query]| (query, hash)));
    let mut changed = Vec::new();
    for (query, then) in hashes {
        let on_page = address::read(&format!("{SITE}{query}")).unwrap().scenario;
        let now = trace_hash(&on_page);
        if now != then {
            changed.push(format!("{now}\t{query}"));
        }
        assert_eq!(
            link::open(query).map(|opened| opened.0),
            Ok(on_page),
            "{query}"
        );
    }
    assert!(changed.is_empty(), "other runs:\n{}", changed.join("\n"));
}

#[test]
fn typed_links_give_the_same_runs() {
    assert_same_runs("typed-links-0.14.0.txt");
    assert_same_runs("typed-links-0.15.1.txt");
    assert_same_runs("typed-links-0.19.0.txt");
    assert_same_runs("typed-links-0.20.0.txt");
}

#[test]
fn the_setting_demo_keeps_its_names_and_their_first_sliders() {
    for (system, demo, slider) in [
        ("service", "scaling", "servers"),
        ("service", "availability", "servers"),
        ("service", "delegation", "providers"),
        ("cache", "caching", "edges"),
        ("hadoop", "parallelism", "workers"),
    ] {
        for query in [
            format!("?preset={demo}"),
            format!("?protocol={system}&demo={demo}"),
        ] {
            let (run, _) = link::open(&query).unwrap();
            assert_eq!(run.canonical()["settings"]["demo"], demo, "{query}");
            assert_eq!(Field::primary(&run)[0].name(run.spec), slider, "{query}");
        }
    }
}

fn open_figure(query: &str) -> Page {
    let mut page = Page::open(query);
    page.state.install(CONTROLLERS.len(), &Illustrating);
    page.settle();
    assert_eq!(page.notice(), "", "{query}");
    page
}

#[test]
fn figures_keep_their_settings_ranges_and_pictures() {
    for [query, settings, picture] in rows(&sample("figures-0.20.0.txt")) {
        let view = open_figure(query).state.view;
        let figure = view.figure.as_ref().unwrap();
        let all = choices(&view.scenario);
        let written = |field: &Field| {
            let (name, _) = all.iter().find(|(_, own)| own == field).unwrap();
            match figure.range(*field) {
                Some([low, high]) => format!("{name}:{low}..{high}"),
                None => name.clone(),
            }
        };
        let offered = Vec::from_iter(figure.fields.iter().map(written)).join(",");
        assert_eq!(offered, settings.replace("none", ""), "{query}");
        let pairs = Vec::from_iter(form_urlencoded::parse(&query.as_bytes()[1..]).into_owned());
        let views = address::options::options(&pairs).views;
        assert!(views.contains(&picture), "{query}");
    }
}

/// A button's name in a link comes from its English title, so rewording the title would break the
/// link.
#[test]
fn every_button_keeps_its_name() {
    let mut declared = std::collections::BTreeSet::new();
    for preset in presets::known() {
        let run = preset.scenario();
        let presentation = Presentation::of(&run);
        let owner = presentation.preset.unwrap_or(run.spec.name);
        let buttons = (presentation.experiments().iter()).chain(presentation.recoveries());
        declared.extend(buttons.map(|button| format!("{owner}\t{}", button_name(button))));
    }
    let text = sample("buttons.txt");
    for [owner, name] in rows(&text) {
        let is_declared = declared.remove(&format!("{owner}\t{name}"));
        assert!(is_declared, "stored links of {owner} need figure={name}");
    }
    let new = Vec::from_iter(declared).join("\n");
    assert!(new.is_empty(), "append to tests/compat/buttons.txt:\n{new}");
}

#[test]
fn a_figure_keeps_its_caption_and_its_instant() {
    let page = open_figure("?preset=crashed-primary&t=0.9&caption=Nobody+leads&figure");
    let figure = page.state.view.figure.as_ref().unwrap();
    assert_eq!(&*figure.current().unwrap().sentence, "Nobody leads");
    assert_eq!(page.now(), Time(900_000));
}

#[test]
fn the_primer_keeps_its_section_addresses() {
    for [anchor] in rows(&sample("primer-0.20.0.txt")) {
        let mut sections = primer::sections();
        assert!(sections.any(|section| section.anchor == anchor), "{anchor}");
    }
}

/// Returns the stored link with this name.
fn shared_link(name: &str) -> String {
    let text = sample("views-0.15.1.txt") + &sample("views-0.16.0.txt");
    let [_, link] = rows(&text).find(|row| row[0] == name).unwrap();
    link.into()
}

fn shared_view(name: &str) -> LinkView {
    let link = shared_link(name);
    address::read(&format!("{SITE}{link}")).unwrap().view
}

#[test]
fn links_keep_their_event_and_their_table_of_failures() {
    let expected = LinkView {
        event: Some(12),
        ..LinkView::at(Time(80_000))
    };
    assert_eq!(shared_view("event"), expected);
    for name in ["table", "packed-table"] {
        let page = Page::open(&shared_link(name));
        assert_eq!(page.state.ui.bottom.panel, BottomPanel::Failures, "{name}");
        assert_eq!(shared_view(name).comparison, "raft".parse().ok(), "{name}");
    }
    let packed = shared_view("packed-table");
    assert_eq!(packed.event, Some(57));
    assert_eq!(packed.tabs.failing, Some(NodeId(2)));
}

#[test]
fn links_to_the_short_route_open_it() {
    for (name, step) in [("route", None), ("route-step", Some("one-service.differ"))] {
        let page = Page::open(&shared_link(name));
        assert!(page.study().route().is_some(), "{name}");
        assert_eq!(page.study().step().map(|step| &*step.name), step);
    }
}

#[test]
fn a_typed_link_keeps_its_view() {
    let expected = LinkView {
        rest: Some(RestPoint { action: None }),
        language: Some("de"),
        speed: Some(12.5),
        by_events: true,
        ..LinkView::at(Time(160_000))
    };
    assert_eq!(shared_view("typed"), expected);
}

#[test]
fn packed_links_keep_their_views() {
    let expected = LinkView {
        rest: Some(RestPoint { action: Some(0) }),
        rate: Some(8.0),
        comparison: Some("raft".parse().unwrap()),
        selected: Some(Target::Link(NodeId(1), NodeId(2))),
        tabs: Tabs {
            side: Some(Panel::Comparison),
            bottom: Some(BottomPanel::Path),
            reason: ReasonMode::Asked,
            aligned: Some(true),
            request: Some((NodeId(4), 1)),
            level: Some(Level::Paper),
            ..Tabs::default()
        },
        ..LinkView::at(Time(160_000))
    };
    assert_eq!(shared_view("comparison"), expected);

    let tabs = shared_view("diagram").tabs;
    let zoom = tabs.zoom.unwrap();
    assert_eq!((zoom.from, zoom.span, zoom.follow), (50e3, 200e3, false));
    let expected = Tabs {
        side: Some(Panel::Log),
        bottom: Some(BottomPanel::Both),
        reason: ReasonMode::Dismissed,
        zoom: Some(zoom),
        timestamps: Some(true),
        viewpoint: Some(NodeId(2)),
        witnesses: Some(0b1100),
        ..Tabs::default()
    };
    assert_eq!(tabs, expected);
}

#[test]
fn solutions_of_built_in_goals_keep_their_marks() {
    let mut marker = code::Marker::default();
    let mut changed = Vec::new();
    for [step, variant, stars, code] in rows(&sample("goals-0.14.0.txt")) {
        let (progress, engine) = code::decode(code).unwrap();
        let finding = marker.check(&progress, step, progress.steps.get(step).unwrap(), &engine);
        if finding != code::Finding::Reproduced(stars.parse().ok()) {
            changed.push(format!("{step} ({variant}): {finding:?}"));
        }
    }
    assert!(changed.is_empty(), "other marks: {changed:#?}");
}

fn mark_homework(lesson: &str) -> Gradebook {
    let lessons = [Bundle::new("homework.md", lesson).open().unwrap()];
    let mut marking = Marking::new(&lessons, Some("ds27"));
    for submission in intake::read("code.txt", sample("homework-0.14.0.txt").as_bytes()) {
        marking.add(submission);
    }
    marking.finish()
}

#[test]
fn a_code_with_fingerprints_keeps_its_marks_and_reveals_an_edit() {
    let lesson = sample("homework-0.14.0.md");
    // The fingerprints of this version do not cover the text of a question.
    for text in [&lesson, &lesson.replace("Is the request", "Is our request")] {
        let book = mark_homework(text);
        assert_eq!(book.total(&book.students[0]), Some(4));
        assert_eq!(book.students[0].flags, []);
    }
    for (before, after, step) in [
        ("witnesses: [0]", "witnesses: correct", "homework.logs"),
        ("- [ ] No", "- [ ] Never", "homework.predict"),
        ("nodes: 4", "nodes: 10", "homework.stop"),
    ] {
        let book = mark_homework(&lesson.replace(before, after));
        assert_eq!(book.students[0].flags, [Flag::LessonChanged(step.into())]);
    }
}

/// Reloads the stored history entry with this name.
fn restore(name: &str) -> Page {
    let text = sample("history-0.14.0.txt");
    let [_, address, state] = rows(&text).find(|row| row[0] == name).unwrap();
    let browser = Rc::<Browser>::default();
    browser.push(address.into(), Some(state.into()));
    Page::start(&browser).loaded()
}

#[test]
fn saved_places_open() {
    let mut page = restore("places");
    assert_eq!(&*page.state.ui.dialogs.draft, "nodes: 9");
    for (section, step) in [
        (Section::Course, "out-or-up.3"),
        (Section::Labs, "lab-echo.words"),
    ] {
        page.learn(CourseAction::GoTo(section));
        assert_eq!(page.study().step().unwrap().name, step);
        page.learn(CourseAction::GoTo(Section::Explore));
    }
    let mut page = restore("exploration");
    page.learn(CourseAction::GoTo(Section::Explore));
    assert_eq!((page.state.view.scenario.servers(), page.faults()), (7, 1));
}

#[test]
fn saved_attempts_continue() {
    enrol();
    for name in ["homework-attempt", "course-attempt"] {
        let page = restore(name);
        let script = &page.state.view.scenario.canonical()["script"];
        let is_added = |value: &Value| value["do"] == "crash" && value["node"] == 1;
        assert!(script.as_array().unwrap().iter().any(is_added), "{name}");
        assert!(page.state.view.can_undo, "{name}");
    }
}
