//! The table of failure models as a figure.
//!
//! Its steps are runs of their own, so the run on the stage is not shown, and is only the figure's
//! clock. Each row has a stretch of it, in which its messages appear. So *Play*, the dots and the
//! keys work as in any figure.

use super::figure::{FigureView, LeadStep, TellingInstant};
use super::telling::{Request, reading_ms};
use crate::failure_table::Question;
use crate::run::spotlight::Spotlight;
use crate::scene::Scene;
use crate::study::Shared;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::account::Callouts;
use quorumscope_explain::outcome::slices::Sliced;

/// The code of such a figure. Other parts reach it only through [a hook](crate::hooks).
pub trait TableFigure {
    /// Makes the runs, and finds the steps.
    fn tell(&self, request: Request) -> Sliced<'static, TellingInstant>;
    /// The picture of the step on show.
    fn draw(&self, figure: &FigureView, now: Time, size: (f32, f32)) -> Scene;
    /// That picture, for a reader who cannot see it.
    fn describe(&self, figure: &FigureView) -> String;
}

/// The table of failure models.
pub struct FailureModels;

impl TableFigure for FailureModels {
    fn tell(&self, request: Request) -> Sliced<'static, TellingInstant> {
        Box::pin(async move {
            let (steps, point, table) = match Question::new(&request.run, None, None).answer().await
            {
                Ok(table) => {
                    let steps = Vec::from_iter(table.shown_rows().map(|row| table.step(row)));
                    let caption = request.caption.filter(|_| request.original.is_none());
                    let point = caption.unwrap_or_else(|| table.point());
                    (steps, point, Some(Shared::new(table)))
                }
                Err(why) => (Vec::new(), why, None),
            };
            // The way to the next step shows two delays, and so all of its row.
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
            TellingInstant {
                start: Time::ZERO,
                at: Time(steps.len() as u64 * stretch),
                sentence: point.into(),
                callouts: Callouts::Off,
                stands_alone: true,
                spotlight: Spotlight::default(),
                lead: Vec::from_iter((0..).zip(&steps).map(step)),
                sides: None,
                table,
            }
        })
    }

    fn draw(&self, figure: &FigureView, now: Time, size: (f32, f32)) -> Scene {
        let moving = (figure.lead_step()).filter(|_| figure.is_moving && figure.is_current);
        let done = moving.map_or(1.0, |step| {
            let [past, whole] = [now.min(step.end), step.end].map(|end| end.since(step.from).0);
            (past as f64 / whole as f64) as f32
        });
        let table = figure.instant.as_ref().and_then(|own| own.table.as_ref());
        table.map_or_default(|table| table.picture((figure.step, done), size))
    }

    fn describe(&self, figure: &FigureView) -> String {
        let table = figure.instant.as_ref().and_then(|own| own.table.as_ref());
        table.map_or_else(
            || figure.sentence().into(),
            |table| table.describe(figure.step),
        )
    }
}
