//! Paints the stage.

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
    /// Shows a snapshot of the run, as [`Surface::show`] does.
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
