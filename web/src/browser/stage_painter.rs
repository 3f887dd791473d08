//! Paints the stage, the picture of the nodes and their messages, on its canvas.

use crate::browser::surface::Surface;
use crate::browser::theme::Theme;
use quorumscope_scene::Scene;
use quorumscope_scene::layout::{LayoutCache, zoom};
use quorumscope_scene::stage::draw_stage;
use quorumscope_scene::stage_view::StageView;
use quorumscope_session::present::Present;
use std::rc::Rc;

/// The stage's canvas and the cached node layout.
#[derive(Default)]
pub(crate) struct StagePainter {
    pub(crate) surface: Surface,
    layouts: LayoutCache,
}

impl StagePainter {
    /// Draws the run at `present`. As with [`Surface::show`], the scene is returned only if it had
    /// to be built.
    pub(crate) fn paint(
        &mut self,
        version: u64,
        present: &Present,
        stage_view: &StageView<'_>,
        theme: &Rc<Theme>,
    ) -> Option<Rc<Scene>> {
        let zoom = |size| zoom(size, &present.membership);
        self.surface
            .show_zoomed(version, theme, &zoom, &mut |size| {
                draw_stage(present, &self.layouts.get(size, present), stage_view)
            })
    }
}
