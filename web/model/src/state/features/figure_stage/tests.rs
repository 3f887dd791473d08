//! Tests that a figure keeps its kind of drawing while the cluster's size changes.

use super::*;
use crate::address::options::options;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::registry;
use quorumscope_export::link::query_of;
use quorumscope_scene::Mark;
use quorumscope_scene::layout::Layout;
use quorumscope_scene::stage::draw_stage;
use quorumscope_scene::stage_view::StageView;
use quorumscope_systems::LISTED;

fn figure(query: &str) -> Figure {
    options(&query_of(query)).figure.unwrap_or_default()
}

#[test]
fn the_kind_of_drawing_and_the_votes_stay_over_the_range_of_n() {
    let mut problems = Vec::new();
    for preset in LISTED
        .iter()
        .filter_map(|system| registry::system(system.name).presets().first())
    {
        let scenario = preset.scenario();
        let figure = figure("?figure=n:4..9");
        let offered = figure.offered(&scenario).unwrap_or_default();
        let Some([least, most]) = offered.first().and_then(|setting| setting.range) else {
            continue;
        };
        let staging = choose(&figure, &scenario).unwrap();
        for size in [(640.0, 260.0), (360.0, 260.0)] {
            let mut kinds = Vec::from_iter((least..=most).map(|n| {
                let mut session =
                    Session::open(&with_count(&scenario, scenario.spec.main_role(), n as u16));
                session.set_staging(staging.clone());
                session.advance(Time(100_000), &mut || true);
                let present = session.present(Span::ZERO);
                let layout = Layout::of(size, &present);
                let has_votes = layout.has_rings;
                assert!(has_votes || !present.has_votes(), "{}, {n}", preset.name);
                let scene = draw_stage(&present, &layout, &StageView::still(present.now));
                let name = present.names().title(&[present.actors[1].id]).full;
                let is_name =
                    |mark: &Mark| matches!(mark, Mark::Text { text, .. } if *text == name);
                let has_full_name = has_votes && scene.marks.iter().any(is_name);
                (
                    layout.cards.is_empty(),
                    layout.schematic.is_some(),
                    has_full_name,
                )
            }));
            kinds.dedup();
            if kinds.len() > 1 {
                problems.push(format!("{} at {size:?}: {kinds:?}", preset.name));
            }
        }
    }
    assert!(problems.is_empty(), "{problems:#?}");
}

#[test]
fn only_a_figure_of_a_system_that_votes_has_the_table() {
    for preset in LISTED
        .iter()
        .filter_map(|system| registry::system(system.name).presets().first())
    {
        let scenario = preset.scenario();
        let chosen = choose(&figure("?figure&view=votes"), &scenario).ok();
        let expected = scenario.spec.has_votings;
        assert_eq!(chosen, expected.then_some(Staging::Votes));
    }
    let page = options(&query_of("?embed&view=votes"));
    assert_eq!(page.errors, ["view=votes has an effect only with figure."]);
    assert!(page.hidden.is_empty());
}
