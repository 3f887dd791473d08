//! Manages a canvas whose scene is built and painted only if it is in view and has changed.
//!
//! A canvas must show its present input or nothing, and never outdated data. A painter therefore
//! calls [`Surface::show`] whenever its canvas is displayed, and builds an empty scene if it has no
//! input.
//!
//! During playback, only the area that has changed is repainted. A browser may smooth the edges of
//! a clipped shape a little differently, so a picture that stands still is always painted whole.
//! Its pixels then do not depend on how the visitor got there.

use super::canvas::{SceneCanvas, pixel_ratio};
use super::sight;
use super::theme::Theme;
use quorumscope_scene::damage::Damage;
use quorumscope_scene::{Scene, measure};
use std::cell::Cell;
use std::rc::Rc;
use web_sys::HtmlCanvasElement;
use yew::NodeRef;

/// The number of partial repaints after which a canvas is painted whole. This repairs a canvas
/// whose pixels the browser has discarded, as after a reset of the GPU.
const MAX_PATCHES: u8 = 60;

thread_local! {
    static IS_PLAYING: Cell<bool> = const { Cell::new(false) };
}

/// Sets whether the next paints are frames of playback, which may be partial.
pub(crate) fn set_playing(is_playing: bool) {
    IS_PLAYING.set(is_playing);
}

/// A canvas that may enter and leave the DOM.
#[derive(Default)]
pub(crate) struct Surface {
    /// The `ref` of the canvas element, if a component renders it.
    pub(crate) node: NodeRef,
    /// The canvas element, if no component renders it.
    pub(crate) element: Option<HtmlCanvasElement>,
    canvas: Option<SceneCanvas>,
    shown: Option<CanvasContent>,
}

/// What a canvas shows.
struct CanvasContent {
    version: u64,
    /// The canvas's size in scene units, the CSS pixels per scene unit, and the device pixel ratio.
    format: ((f32, f32), f32, f64),
    theme: Rc<Theme>,
    scene: Rc<Scene>,
    /// How often a part has been repainted since the canvas was last painted whole.
    patches: u8,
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

    /// Shows a scene like [`Self::show`], enlarged by the factor that `zoom` returns for the
    /// canvas's size.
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
        // A canvas without a size is not painted, and its content is forgotten.
        let available =
            Some(canvas.size(theme.scale)).filter(|size| size.0 >= 1.0 && size.1 >= 1.0)?;
        let scale = theme.scale * zoom(available);
        let format = (canvas.size(scale), scale, pixel_ratio());
        // A new, uncovered or resized canvas is painted at once, because its position is known only
        // a frame later.
        self.shown =
            shown.filter(|content| content.format == format && Rc::ptr_eq(&content.theme, theme));
        let shown = self.shown.as_ref();
        // A patch is a partial repaint. When paused, a patched picture is replaced by a whole one.
        let max_patches = if IS_PLAYING.get() { MAX_PATCHES } else { 0 };
        let patchable = shown.filter(|shown| shown.patches <= max_patches);
        // There is nothing to do if the canvas is up to date, or if it has a picture and is out of
        // view.
        if patchable.is_some_and(|shown| shown.version == version)
            || shown.is_some() && !sight::is_in_view(canvas.element())
        {
            return None;
        }
        let scene = Rc::new(measure::on_canvas(|| build(format.0)));
        let old_marks = shown.map_or(&[][..], |shown| &shown.scene.marks);
        let mut patches = shown.map_or(0, |shown| shown.patches);
        // A new version may give the same marks, which need no painting.
        if patchable.is_none() || old_marks != scene.marks {
            measure::on_canvas(|| {
                // Without damage the whole canvas is painted, which resets the count of patches.
                let damage = patchable
                    .filter(|_| max_patches > 0)
                    .and_then(|_| Damage::between(old_marks, &scene.marks));
                canvas.paint(&scene.marks, old_marks, damage, theme, scale);
                patches = damage.map_or(0, |_| patches + 1);
            });
        }
        self.shown = Some(CanvasContent {
            version,
            format,
            theme: Rc::clone(theme),
            scene: Rc::clone(&scene),
            patches,
        });
        Some(scene)
    }

    /// Attaches the surface to the current canvas element, which a render may have replaced.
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
