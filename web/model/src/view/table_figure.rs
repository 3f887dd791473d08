//! Implements the figures that show a table instead of their run: the failure models, the map of n
//! and f, and the audit's proof.
//!
//! The steps of a table do not correspond to instants of the run on the stage. That run is
//! therefore not shown, and serves only as the figure's clock. Each step is given a stretch of the
//! run's time, so *Play*, the dots and the keys work as in any other figure.

mod audit;
mod bound;
mod failures;
pub(crate) mod hooks;

pub use audit::AuditProof;
pub use bound::BoundFigure;
pub use failures::FailureModels;

use super::figure::{FigureView, KeyInstant, LeadStep};
use super::telling::{Request, reading_ms};
use crate::bound_map::Survey;
use crate::evidence::Evidence;
use crate::failure_table::FailureTable;
use crate::study::Shared;
use crate::ui::TableKind;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::account::Callouts;
use quorumscope_engine::replay::slices::Sliced;
use quorumscope_scene::Scene;
use quorumscope_session::spotlight::Spotlight;
use quorumscope_systems::bound_map::{Cell, Cost};
use serde_json::Value;
use std::rc::Rc;

/// The code of a figure that shows a table. Other download parts reach it only through its hook.
pub trait TableFigure: Sync {
    /// Returns which table the figure shows.
    fn kind(&self) -> TableKind;
    /// Returns whether all the code that the table's runs need has arrived.
    fn is_ready(&self) -> bool {
        true
    }
    /// Executes the table's runs, unless the build has `stored` their results, and finds the steps.
    fn find_steps(
        &self,
        request: Request,
        stored: Option<Rc<Value>>,
    ) -> Sliced<'static, KeyInstant>;
    /// Draws the picture of the step that is shown.
    fn draw(&self, figure: &FigureView, now: Time, size: (f32, f32)) -> Scene;
    /// Describes the picture for a reader who cannot see it. Returns `None` if there is no picture.
    fn describe(&self, figure: &FigureView) -> Option<String>;
}

/// The data from which a table is drawn.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum TableData {
    Failures(Shared<FailureTable>),
    Bound {
        survey: Shared<Survey>,
        /// The n and f of the figure's run.
        current: Cell,
        cost: Option<Cost>,
    },
    Audit(Shared<Evidence>),
}

fn data_of(figure: &FigureView) -> Option<&TableData> {
    figure.instant.as_ref()?.table.as_ref()
}

/// Builds the steps of a table. They end with the table's `point`, or with the author's sentence.
fn with_steps(request: Request, steps: &[String], point: String, data: TableData) -> KeyInstant {
    // Give each step two message delays. A move to the next step shows two delays, and so shows a
    // whole row of the failure models.
    let delay = request.run.latency.sampled_mean();
    let step_micros = delay.times(2).max(Span::from_ms(1)).0;
    let step = |(index, sentence): (u64, &String)| {
        let end = Time((index + 1) * step_micros - 1);
        LeadStep {
            from: Time(index * step_micros),
            at: end,
            end,
            ms: reading_ms(sentence),
            sentence: sentence.as_str().into(),
            spotlight: Spotlight::default(),
        }
    };
    let caption = request.caption.filter(|_| request.original.is_none());
    KeyInstant {
        at: Time(steps.len() as u64 * step_micros),
        lead: Vec::from_iter((0..).zip(steps).map(step)),
        table: Some(data),
        ..only_sentence(&caption.unwrap_or(point))
    }
}

/// Returns a figure without a picture, whose sentence says why it has none.
fn only_sentence(sentence: &str) -> KeyInstant {
    KeyInstant {
        start: Time::ZERO,
        at: Time::ZERO,
        sentence: sentence.into(),
        callouts: Callouts::Off,
        stands_alone: true,
        spotlight: Spotlight::default(),
        lead: Vec::new(),
        sides: None,
        table: None,
    }
}
