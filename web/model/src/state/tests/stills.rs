//! Tests that exported pictures have the page's phase and verdict, and nothing that the page hides.

use super::*;
use crate::action::Navigation;
use crate::state::still::is_view_final;
use quorumscope_engine::replay::slices;
use quorumscope_engine::t;
use quorumscope_explain::phases::PhaseProgress;
use quorumscope_scene::geometry::at;
use quorumscope_scene::phase_bar::PhaseBar;
use quorumscope_scene::{Mark, Scene};
use quorumscope_session::exercise::Concealment;
use quorumscope_session::instant::{Instant, Moment};
use quorumscope_session::visibility::Visibility;
use quorumscope_systems as systems;

/// Returns the phase bar of an exported picture of the page's run, at the page's instant.
fn exported_bar(page: &Page, concealment: Concealment) -> Option<PhaseBar> {
    let moment = Moment {
        at: page.now(),
        ..Moment::default()
    };
    let visibility = Visibility::new(None, concealment);
    let instant = Instant::of(&page.state.view.scenario, moment, None, visibility);
    PhaseBar::of_instant(&slices::finish(instant))
}

/// Checks that all texts of a bar fit, and returns the bold ones.
fn emphasized(bar: &PhaseBar, width: f32) -> Vec<String> {
    let mut scene = Scene::default();
    bar.draw(&mut scene, at(0.0, 0.0), width);
    let all = Vec::from_iter(scene.marks.iter().filter_map(Mark::text_bounds));
    for (index, one) in all.iter().enumerate() {
        assert!(one.x >= 0.0 && one.right() <= width, "{scene:?}");
        let mut row = all[..index]
            .iter()
            .filter(|other| (other.y - one.y).abs() < 1.0);
        assert!(
            row.all(|other| other.right() <= one.x || one.right() <= other.x),
            "{scene:?}"
        );
    }
    let bold = scene.marks.into_iter().filter_map(|mark| match mark {
        Mark::Text { text, bold, .. } => bold.then_some(text),
        Mark::Path { .. } => None,
    });
    bold.collect()
}

#[test]
fn a_still_of_every_system_has_the_phase_and_the_verdict_of_the_page() {
    let specs = systems::known()
        .into_iter()
        .filter(|spec| !spec.is_programmable());
    let attacks = ["n=4&f=2&attack=two-faced", "n=4&f=2&behaviour=silent"].map(String::from);
    for query in specs
        .map(|spec| format!("protocol={}", spec.name))
        .chain(attacks)
    {
        let mut page = Page::open(&format!("?{query}&autoplay=0"));
        page.settle();
        for step in [Navigation::Tenth(1), Navigation::Tenth(5), Navigation::End] {
            page.finish(step);
            assert!(is_view_final(&page.state), "{query}");
            let view = &page.state.view;
            let current = view
                .phases
                .iter()
                .filter(|phase| phase.progress == PhaseProgress::Current);
            let mut expected = vec![view.verdict().text];
            expected.retain(|verdict| !verdict.is_empty());
            expected.extend(current.map(|state| t(state.phase.title).to_owned()));
            let still = exported_bar(&page, Concealment::None).unwrap();
            for width in [320.0, 700.0, 960.0] {
                assert_eq!(
                    emphasized(&still, width),
                    expected,
                    "{query} at {}",
                    page.now()
                );
            }
        }
        assert!(
            exported_bar(&page, Concealment::Secret).is_none(),
            "{query}"
        );
    }
}
