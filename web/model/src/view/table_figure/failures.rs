//! Shows the table of failure models as a figure. Each step adds a row, whose messages appear one
//! by one.

use super::{TableData, TableFigure, data_of, only_sentence, with_steps};
use crate::failure_table::Question;
use crate::study::Shared;
use crate::ui::TableKind;
use crate::view::figure::{FigureView, KeyInstant};
use crate::view::telling::Request;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::replay::slices::Sliced;
use quorumscope_scene::Scene;
use serde_json::Value;
use std::rc::Rc;

/// The figure of the table of failure models.
pub struct FailureModels;

impl TableFigure for FailureModels {
    fn kind(&self) -> TableKind {
        TableKind::Failures
    }

    fn find_steps(&self, request: Request, _: Option<Rc<Value>>) -> Sliced<'static, KeyInstant> {
        Box::pin(async move {
            let table = match Question::new(&request.run, None, None).answer().await {
                Ok(table) => table,
                Err(why) => return only_sentence(&why),
            };
            let steps = Vec::from_iter(table.shown_rows().map(|row| table.step(row)));
            let point = table.point();
            let data = TableData::Failures(Shared::new(table));
            with_steps(request, &steps, point, data)
        })
    }

    fn draw(&self, figure: &FigureView, now: Time, size: (f32, f32)) -> Scene {
        let Some(TableData::Failures(table)) = data_of(figure) else {
            return Scene::default();
        };
        let moving_step = (figure.lead_step()).filter(|_| figure.is_moving && figure.is_current);
        let drawn_share = moving_step.map_or(1.0, |step| {
            let [elapsed, length] = [now.min(step.end), step.end].map(|end| end.since(step.from).0);
            (elapsed as f64 / length as f64) as f32
        });
        table.picture(figure.step, drawn_share, size)
    }

    fn describe(&self, figure: &FigureView) -> Option<String> {
        match data_of(figure)? {
            TableData::Failures(table) => Some(table.describe(figure.step)),
            _ => None,
        }
    }
}
