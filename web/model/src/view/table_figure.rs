//! The figures that show a table in place of their run: the failure models, the map of n and f, and
//! the audit's proof.
//!
//! A table's steps are no instants of the run on the stage, so that run is not shown, and is only the
//! figure's clock. Each step has a stretch of it. So *Play*, the dots and the keys work as in any
//! figure.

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

/// The code of such a figure. Other parts reach it only through its hook.
pub trait TableFigure: Sync {
    /// Which table it shows.
    fn kind(&self) -> TableKind;
    /// Whether all code that its runs need has arrived.
    fn is_ready(&self) -> bool {
        true
    }
    /// Makes the runs, unless the build has `stored` their results, and finds the steps.
    fn find_steps(
        &self,
        request: Request,
        stored: Option<Rc<Value>>,
    ) -> Sliced<'static, KeyInstant>;
    /// The picture of the step on show.
    fn draw(&self, figure: &FigureView, now: Time, size: (f32, f32)) -> Scene;
    /// That picture, for a reader who cannot see it; `None` if there is no picture.
    fn describe(&self, figure: &FigureView) -> Option<String>;
}

/// What the picture of such a figure is drawn from.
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

/// The steps of a table, which end with its point or with the author's sentence.
fn with_steps(request: Request, steps: &[String], point: String, data: TableData) -> KeyInstant {
    // The way to the next step shows two delays, and so all of a row of the failure models.
    let delay = request.run.latency.sampled_mean();
    let stretch = delay.times(2).max(Span::from_ms(1)).0;
    let step = |(index, sentence): (u64, &String)| {
        let end = Time((index + 1) * stretch - 1);
        LeadStep {
            from: Time(index * stretch),
            at: end,
            end,
            ms: reading_ms(sentence),
            sentence: sentence.as_str().into(),
            spotlight: Spotlight::default(),
        }
    };
    let caption = request.caption.filter(|_| request.original.is_none());
    KeyInstant {
        at: Time(steps.len() as u64 * stretch),
        lead: Vec::from_iter((0..).zip(steps).map(step)),
        table: Some(data),
        ..only_sentence(&caption.unwrap_or(point))
    }
}

/// A figure without a picture, whose sentence says why it has none.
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
