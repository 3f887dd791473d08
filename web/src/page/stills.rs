//! Generates the pictures and titles that stand in for a run that has not loaded: the loader's
//! still picture and titles, and a thumbnail for each system in the system chooser.
//!
//! These tests draw them from real runs with the stage's own code. An outdated picture fails its
//! test, or is rewritten if `UPDATE_GOLDENS` is set.

mod covers;

use crate::browser::theme;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_model::edit::setup::{first_run, opening_run};
use quorumscope_model::ui::{BottomPanel, Panel};
use quorumscope_scene::layout::Layout;
use quorumscope_scene::stage::draw_stage;
use quorumscope_scene::stage_view::StageView;
use quorumscope_scene::{Ink, Scene, svg};
use quorumscope_session::present::Present;
use quorumscope_session::session::Session;
use quorumscope_systems::{LISTED, presets};
use serde_json::{Value, json};
use std::fs;
use std::path::{Path, PathBuf};

/// The stage sizes of a desktop (before zooming), an iframe and a phone. CSS picks the nearest and
/// scales it.
const STAGES: [(&str, (f32, f32)); 3] = [
    ("roomy", (780.0, 356.0)),
    ("low", (640.0, 292.0)),
    ("narrow", (390.0, 480.0)),
];

const STYLE: &str = "<style>
.coming .stage { container-type: size; }
.still { position: absolute; inset: 0; width: 100%; height: 100%; font-variant-numeric: normal; stroke-linecap: round; stroke-linejoin: round; }
.still.low, .still.narrow, .otherwise .stills { display: none; }
@container (height < 370px) { .still.roomy { display: none; } .still.low { display: block; } }
@container (width < 500px) { .still.roomy, .still.low { display: none; } .still.narrow { display: block; } }
@container (height < 220px) { .stills { display: none; } }
</style>";

/// The size of the stage in the pictures of the switcher and of the course.
const THUMBNAIL: (f32, f32) = (560.0, 310.0);

fn file(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(path)
}

/// Returns a scene as an SVG element whose colours follow the page's theme.
fn element(scene: &Scene, class: &str, (width, height): (f32, f32)) -> String {
    let colour = |ink| match ink {
        Ink::OnKind(_) => "#10161d".into(),
        ink => format!("var({})", theme::name(ink)),
    };
    let mut out =
        format!("<svg class=\"{class}\" viewBox=\"0 0 {width} {height}\" aria-hidden=\"true\">\n");
    for mark in &scene.marks {
        svg::draw(&mut out, mark, &colour);
    }
    out + "</svg>"
}

/// Returns the stage at time zero, in each of the [`STAGES`] sizes. Bars replace the texts, so that
/// the picture suits every language.
fn first_picture(scenario: &Scenario) -> String {
    let present = Session::open(scenario).present(Span::ZERO);
    let view = StageView::still(present.now);
    let stills = STAGES.map(|(name, size)| {
        let scene = draw_stage(&present, &Layout::of(size, &present), &view).without_text();
        element(&scene, &format!("still {name}"), size)
    });
    format!("<div class=\"stills\">{STYLE}\n{}</div>", stills.join("\n"))
}

/// Rewrites the file if `UPDATE_GOLDENS` is set, and fails otherwise.
fn replace_outdated(path: &std::path::Path, text: &str) {
    let may_write = std::env::var_os("UPDATE_GOLDENS").is_some();
    assert!(
        may_write,
        "{} is outdated: rerun with UPDATE_GOLDENS=1",
        path.display()
    );
    fs::write(path, text).unwrap();
}

/// Checks one of the loader's generated files.
fn check_generated(name: &str, text: &str) {
    let path = file("boot/generated").join(name);
    let text = format!("{text}\n");
    if fs::read_to_string(&path).ok().as_ref() != Some(&text) {
        replace_outdated(&path, &text);
    }
}

#[test]
fn the_static_picture_matches_the_first_frame() {
    let picture = first_picture(&first_run());
    check_generated("still.html", &picture);
    let mut alike = presets::known();
    alike.retain(|preset| first_picture(&preset.scenario()) == picture);
    let names: Value = alike.iter().map(|preset| preset.name).collect();
    check_generated("still-presets.json", &format!("{names:#}"));
}

#[test]
fn the_loader_has_the_title_of_every_system_and_preset() {
    let systems = LISTED.iter().map(|listed| {
        let titled = |&name: &&'static str| (name, presets::find(name).expect(name).title);
        let presets: Value = listed.presets.iter().map(titled).collect();
        json!({ "name": listed.name, "title": listed.title, "presets": presets })
    });
    check_generated("titles.json", &format!("{:#}", systems.collect::<Value>()));
}

#[test]
fn the_loader_has_the_feature_of_every_view() {
    let bottom = BottomPanel::ALL.iter();
    let bottom: Vec<_> = bottom
        .filter_map(|panel| panel.name().zip(panel.feature()))
        .collect();
    let side: Vec<_> = Panel::tabs()
        .filter_map(|tab| tab.name().zip(tab.feature()))
        .collect();
    check_generated("views.json", &json!([bottom, side]).to_string());
}

/// Returns a system's opening run, at the instant chosen for its thumbnail.
fn opening(system: &str) -> Present {
    let opening = registry::system(system).opening();
    let scenario = opening_run(quorumscope_systems::find(system).expect(system));
    let mut session = Session::open(&scenario);
    session.seek(Time(opening.thumbnail_ms * 1_000));
    session.continue_move(&mut || true);
    session.present(Span::ZERO)
}

#[test]
fn the_switcher_has_a_different_picture_of_each_systems_opening_run() {
    let mut pictures: Vec<String> = Vec::new();
    for listed in LISTED {
        let present = opening(listed.name);
        let layout = Layout::without_headline(THUMBNAIL, &present);
        assert!(
            !layout.cards.is_empty()
                || layout.has_rings
                || layout.panel.is_some()
                || layout.atlas.is_some(),
            "{}",
            listed.name
        );
        let scene = draw_stage(&present, &layout, &StageView::still(present.now)).without_text();
        let picture = element(&scene, "small", THUMBNAIL);
        assert!(!pictures.contains(&picture), "{}", listed.name);
        pictures.push(picture);
    }
    let all = pictures.join("\n\n") + "\n";
    let path = file("src/features/systems/pictures.html");
    if fs::read_to_string(&path).ok().as_ref() != Some(&all) {
        replace_outdated(&path, &all);
    }
}
