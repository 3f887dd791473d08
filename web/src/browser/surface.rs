//! A canvas whose scene is built and painted only if it is in view and has changed.
//!
//! A canvas shows its present input, or nothing. So a painter calls [`Surface::show`] whenever its
//! canvas is displayed, and builds an empty scene if it has no input.

use super::canvas::{SceneCanvas, pixel_ratio};
use super::sight;
use super::theme::Theme;
use quorumscope_model::scene::{Scene, measure};
use std::rc::Rc;
use web_sys::HtmlCanvasElement;
use yew::NodeRef;

/// A canvas that may enter and leave the DOM.
#[derive(Default)]
pub(crate) struct Surface {
    /// The `ref` of its element, if a component renders it.
    pub(crate) node: NodeRef,
    /// Its element otherwise.
    pub(crate) element: Option<HtmlCanvasElement>,
    canvas: Option<SceneCanvas>,
    shown: Option<Shown>,
}

/// What a canvas shows.
struct Shown {
    version: u64,
    /// The size in scene units, the CSS pixels in one, and the device pixel ratio.
    format: ((f32, f32), f32, f64),
    theme: Rc<Theme>,
    scene: Rc<Scene>,
}

impl Surface {
    /// Shows the scene that `build` makes for a size, and returns it if it was built. `version` must
    /// change whenever an input of `build` does.
    pub(crate) fn show(
        &mut self,
        version: u64,
        theme: &Rc<Theme>,
        build: &mut dyn FnMut((f32, f32)) -> Scene,
    ) -> Option<Rc<Scene>> {
        self.show_zoomed(version, theme, &|_| 1.0, build)
    }

    /// The same, enlarged by a factor that depends on the size.
    pub(super) fn show_zoomed(
        &mut self,
        version: u64,
        theme: &Rc<Theme>,
        zoom: &dyn Fn((f32, f32)) -> f32,
        build: &mut dyn FnMut((f32, f32)) -> Scene,
    ) -> Option<Rc<Scene>> {
        self.attach();
        let canvas = self.canvas.as_ref()?;
        let shown = self.shown.take();
        let room = Some(canvas.size(theme.scale)).filter(|it| it.0 >= 1.0 && it.1 >= 1.0)?;
        let scale = theme.scale * zoom(room);
        let format = (canvas.size(scale), scale, pixel_ratio());
        // A new, uncovered or resized canvas is painted at once: its position is known a frame later.
        self.shown = shown.filter(|it| it.format == format && Rc::ptr_eq(&it.theme, theme));
        let shown = self.shown.as_ref();
        if shown.is_some_and(|it| it.version == version || !sight::is_in_view(canvas.element())) {
            return None;
        }
        let scene = Rc::new(measure::on_canvas(|| build(format.0)));
        let before = shown.map(|it| &it.scene.marks[..]);
        measure::on_canvas(|| canvas.paint(&scene.marks, before, theme, scale));
        self.shown = Some(Shown {
            version,
            format,
            theme: Rc::clone(theme),
            scene: Rc::clone(&scene),
        });
        Some(scene)
    }

    /// Follows the element, which a render may have replaced.
    fn attach(&mut self) {
        let element = self.node.cast().or_else(|| self.element.clone());
        if element.as_ref() != self.canvas.as_ref().map(SceneCanvas::element) {
            if let Some(previous) = &self.canvas {
                sight::release(previous.element());
            }
            if let Some(element) = &element {
                sight::watch(element);
            }
            (self.canvas, self.shown) = (element.and_then(SceneCanvas::new), None);
        }
    }
}
