//! A canvas that a component renders and a feature paints.

use super::canvas::SceneCanvas;
use super::ring_painter::attach_canvas;
use super::theme::Theme;
use quorumscope_model::scene::Scene;
use yew::NodeRef;

/// A canvas that may enter and leave the DOM.
#[derive(Default)]
pub(crate) struct Surface {
    /// The `ref` of its element.
    pub(crate) node: NodeRef,
    canvas: Option<SceneCanvas>,
    is_blank: bool,
}

impl Surface {
    /// Its size in scene units, if it is visible.
    pub(crate) fn measure(&mut self, theme: &Theme) -> Option<(f32, f32)> {
        self.is_blank |= attach_canvas(&mut self.canvas, self.node.cast());
        let size = self.canvas.as_ref()?.size(theme.scale);
        (size.0 >= 1.0 && size.1 >= 1.0).then_some(size)
    }

    /// Whether the element that was measured has yet to be painted.
    pub(crate) const fn is_blank(&self) -> bool {
        self.is_blank
    }

    /// Paints the element that was measured.
    pub(crate) fn paint(&mut self, scene: &Scene, theme: &Theme) {
        if let Some(canvas) = &self.canvas {
            canvas.paint(scene, theme, theme.scale);
            self.is_blank = false;
        }
    }
}
