//! Paints the open chart for the main run and for a lesson's second run. A chart is painted again
//! only when its inputs have changed.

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
    /// The painters of the main run's chart and of the second run's chart.
    static CHARTS: RefCell<[ChartPainter; 2]> = RefCell::default();
}

#[derive(Default)]
struct ChartPainter {
    surface: Surface,
    inputs: ChartInputs,
    /// How often the inputs have changed.
    version: u64,
}

/// The inputs from which a chart is painted. A change in any of them causes a repaint.
#[derive(Clone, Default)]
struct ChartInputs {
    /// The data to plot. Without a plot, the canvas is empty.
    plot: Option<Rc<Plot>>,
    /// The other run's plot, with which this chart shares its axes.
    other: Option<Rc<Plot>>,
    cursor: Option<(f64, f64)>,
    has_land: bool,
}

impl ChartInputs {
    /// Returns a value that identifies these inputs cheaply, by comparing plots by address instead
    /// of by content.
    fn identity(&self) -> impl PartialEq {
        let plots = [&self.plot, &self.other].map(|plot| plot.as_ref().map(Rc::as_ptr));
        (plots, self.cursor, self.has_land)
    }
}

/// Returns the `ref`s of the two canvases.
pub(super) fn canvases() -> [NodeRef; 2] {
    CHARTS.with_borrow(|painters| {
        painters
            .each_ref()
            .map(|painter| painter.surface.node.clone())
    })
}

/// Paints both charts, and gives `state` the main chart's scene and a function that converts points
/// to its axes.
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
    /// Paints the chart if necessary. Returns the new scene and its size, or `None` if nothing was
    /// painted.
    fn paint(
        &mut self,
        inputs: &ChartInputs,
        theme: &Rc<Theme>,
    ) -> Option<(Rc<Scene>, (f32, f32))> {
        self.version += u64::from(self.inputs.identity() != inputs.identity());
        self.inputs = inputs.clone();
        let mut size = (0.0, 0.0);
        let scene = self.surface.show(self.version, theme, &mut |canvas_size| {
            size = canvas_size;
            let draw =
                |plot| chart::compared_chart(plot, inputs.other.as_deref(), size, inputs.cursor);
            inputs.plot.as_deref().map(draw).unwrap_or_default()
        })?;
        Some((scene, size))
    }
}
