//! Exported pictures have the page's phase and verdict, and nothing that it hides.

use super::*;
use crate::action::Navigation;
use crate::address::link_view::LinkView;
use crate::state::still::{is_view_final, view_in_slices};
use crate::view::View;
use quorumscope_engine::replay::slices;
use quorumscope_engine::t;
use quorumscope_explain::phases::Progress;
use quorumscope_scene::geometry::at;
use quorumscope_scene::{Mark, Scene};
use quorumscope_systems as systems;

/// The bold texts of the main run's bar, after a check that all its texts fit.
fn emphasized(view: &View, width: f32) -> Vec<String> {
    let mut scene = Scene::default();
    view.phase_bars()[0].draw(&mut scene, at(0.0, 0.0), width);
    let all = Vec::from_iter(scene.marks.iter().filter_map(Mark::text_bounds));
    for (index, one) in all.iter().enumerate() {
        assert!(one.x >= 0.0 && one.right() <= width, "{scene:?}");
        let mut row = all[..index].iter().filter(|it| (it.y - one.y).abs() < 1.0);
        assert!(
            row.all(|it| it.right() <= one.x || one.right() <= it.x),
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
        .filter(|it| !it.is_programmable());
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
                .filter(|phase| phase.progress == Progress::Current);
            let mut expected = vec![view.verdict().text];
            expected.retain(|verdict| !verdict.is_empty());
            expected.extend(current.map(|it| t(it.phase.title).to_owned()));
            let still = slices::finish(view_in_slices(
                &view.scenario,
                &LinkView::at(page.now()),
                false,
            ));
            for width in [320.0, 700.0, 960.0] {
                assert_eq!(
                    emphasized(&still, width),
                    expected,
                    "{query} at {}",
                    page.now()
                );
            }
        }
        let exercise = slices::finish(view_in_slices(
            &page.state.view.scenario,
            &LinkView::at(page.now()),
            true,
        ));
        assert!(exercise.phase_bars().is_empty(), "{query}");
    }
}
