//! Paints the stage.

use crate::browser::canvas::SceneCanvas;
use crate::browser::theme::Theme;
use quorumscope_core::engine::model::membership::Membership;
use quorumscope_core::engine::model::stage::Arrangement;
use quorumscope_core::engine::network::latency::Regions;
use quorumscope_model::run::present::Present;
use quorumscope_model::scene::layout::{Layout, SizeRequest, zoom};
use quorumscope_model::scene::stage::draw_stage;
use quorumscope_model::scene::stage_view::StageView;
use quorumscope_model::scene::{Scene, atlas};
use std::rc::Rc;
use web_sys::HtmlCanvasElement;

/// The stage's canvas and the cached node layout.
#[derive(Default)]
pub(crate) struct RingPainter {
    canvas: Option<SceneCanvas>,

    layout: Option<CachedLayout>,
}

/// A node layout with its cache key: stage size, system, membership, card sizes, regions and
/// arrangement.
type CachedLayout = (
    (
        (f32, f32),
        &'static str,
        Membership,
        Vec<SizeRequest>,
        Option<Rc<Regions>>,
    ),
    Arrangement,
    Layout,
);

impl RingPainter {
    /// Paints on this canvas from now on.
    pub(crate) fn attach_canvas(&mut self, canvas: Option<HtmlCanvasElement>) {
        attach_canvas(&mut self.canvas, canvas);
    }

    /// Paints a snapshot of the run, and returns its scene.
    pub(crate) fn paint(
        &mut self,
        present: &Present,
        ring_view: &StageView<'_>,
        theme: &Theme,
    ) -> Option<Scene> {
        let canvas = self.canvas.as_ref()?;
        let scale = theme.scale * zoom(canvas.size(theme.scale), &present.membership);
        let (size, arrangement) = (canvas.size(scale), &present.board.arrangement);
        let cards = SizeRequest::of(&present.board);
        let regions = atlas::shown_regions(present).cloned();
        let key = (size, present.spec.name, present.membership, cards, regions);
        let is_current = |layout: &CachedLayout| layout.0 == key && layout.1 == *arrangement;
        // The key does not cover the positions that an illustration asks for.
        if present.board.illustration.is_some() || !self.layout.as_ref().is_some_and(is_current) {
            self.layout = Some((key, arrangement.clone(), Layout::of(size, present)));
        }
        let (.., layout) = self.layout.as_ref()?;
        let scene = draw_stage(present, layout, ring_view);
        canvas.paint(&scene, theme, scale);
        Some(scene)
    }
}

/// Attaches to a canvas element; returns whether it is a different one.
pub(crate) fn attach_canvas(
    slot: &mut Option<SceneCanvas>,
    canvas: Option<HtmlCanvasElement>,
) -> bool {
    let same = match (&canvas, slot.as_ref()) {
        (Some(canvas), Some(slot)) => slot.wraps(canvas),
        (None, None) => true,
        _ => false,
    };
    if !same {
        *slot = canvas.and_then(SceneCanvas::new);
    }
    !same
}
