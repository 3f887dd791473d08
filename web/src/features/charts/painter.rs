//! Paints the open chart of each run, when it has changed.

use crate::browser::surface::Surface;
use crate::browser::theme::Theme;
use quorumscope_engine::declarations::chart::Plot;
use quorumscope_model::state::State;
use quorumscope_model::state::features::charts::axes_partner;
use quorumscope_scene::{Scene, atlas, chart};
use std::cell::RefCell;
use std::rc::Rc;
use yew::NodeRef;

thread_local! {
    /// The chart of the main run, and that of a lesson's second run.
    static CHARTS: RefCell<[ChartPainter; 2]> = RefCell::default();
}

#[derive(Default)]
struct ChartPainter {
    surface: Surface,
    inputs: ChartInputs,
    /// How often the inputs have changed.
    version: u64,
}

/// What a chart is painted from; it is repainted when any of this changes.
#[derive(Clone, Default)]
struct ChartInputs {
    /// Without a plot, the canvas is empty.
    plot: Option<Rc<Plot>>,
    /// The plot that it shares its axes with.
    other: Option<Rc<Plot>>,
    cursor: Option<(f64, f64)>,
    has_land: bool,
}

impl ChartInputs {
    /// What tells these inputs from others, without comparing their data.
    fn identity(&self) -> impl PartialEq {
        let plots = [&self.plot, &self.other].map(|it| it.as_ref().map(Rc::as_ptr));
        (plots, self.cursor, self.has_land)
    }
}

/// The `ref`s of the two canvases.
pub(super) fn canvases() -> [NodeRef; 2] {
    CHARTS.with_borrow(|all| all.each_ref().map(|it| it.surface.node.clone()))
}

pub(super) fn paint(state: &mut State, theme: &Rc<Theme>) {
    let main = ChartInputs {
        plot: state.view.plot.clone(),
        other: axes_partner(state),
        cursor: state.ui.bottom.cursor,
        has_land: atlas::has_land(),
    };
    let beside = ChartInputs {
        plot: (state.view.comparison.as_ref()).and_then(|second| second.plot.clone()),
        other: main.plot.clone(),
        cursor: None,
        ..main
    };
    CHARTS.with_borrow_mut(|[first, second]| {
        if let Some((scene, size)) = first.paint(&main, theme) {
            state.pictures.chart = scene;
            state.pictures.chart_axes = Box::new(move |point| {
                chart::Frame::compared(main.plot.as_ref()?, main.other.as_deref(), size)
                    .normalize(point)
            });
        }
        second.paint(&beside, theme);
    });
}

impl ChartPainter {
    /// Returns the scene and its size, if it was painted anew.
    fn paint(
        &mut self,
        inputs: &ChartInputs,
        theme: &Rc<Theme>,
    ) -> Option<(Rc<Scene>, (f32, f32))> {
        self.version += u64::from(self.inputs.identity() != inputs.identity());
        self.inputs = inputs.clone();
        let mut size = (0.0, 0.0);
        let scene = self.surface.show(self.version, theme, &mut |room| {
            size = room;
            let draw =
                |plot| chart::compared_chart(plot, inputs.other.as_deref(), size, inputs.cursor);
            inputs.plot.as_deref().map(draw).unwrap_or_default()
        })?;
        Some((scene, size))
    }
}
