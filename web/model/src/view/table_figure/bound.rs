//! Shows the map of n and f as a figure. Each step adds the row for one more traitor.

use super::{TableData, TableFigure, data_of, only_sentence, with_steps};
use crate::bound_map::{Contents, Survey, cell_of, for_figure};
use crate::study::Shared;
use crate::ui::TableKind;
use crate::view::figure::{FigureView, KeyInstant};
use crate::view::telling::Request;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::replay::slices::Sliced;
use quorumscope_scene::Scene;
use serde_json::Value;
use std::rc::Rc;

/// The figure of the map *Which n and f work?*
pub struct BoundFigure;

impl TableFigure for BoundFigure {
    fn kind(&self) -> TableKind {
        TableKind::Bound
    }

    fn find_steps(
        &self,
        request: Request,
        stored: Option<Rc<Value>>,
    ) -> Sliced<'static, KeyInstant> {
        Box::pin(async move {
            if let Some(why) = TableKind::Bound.refusal(&request.run) {
                return only_sentence(why);
            }
            let mut survey = Survey::of(for_figure(&request.run));
            if let Some(file) = stored {
                survey.restore(&file);
            }
            let survey = survey.completed().await;
            let current = cell_of(&request.run);
            let cost = request.cost.filter(|cost| survey.metric(*cost).is_some());
            let steps = Vec::from_iter(survey.map.traitors().map(|f| survey.step(f)));
            // If the reader has moved n or f, the last sentence is about the cell that they have
            // chosen.
            let original = request.original.as_deref().map(cell_of);
            let moved_from = original.filter(|cell| *cell != current);
            let answer = moved_from.and_then(|_| survey.result_in(current, cost));
            let point = answer.unwrap_or_else(|| survey.point(cost));
            let data = TableData::Bound {
                survey: Shared::new(survey),
                current,
                cost,
            };
            with_steps(request, &steps, point, data)
        })
    }

    fn draw(&self, figure: &FigureView, _: Time, size: (f32, f32)) -> Scene {
        let Some(TableData::Bound {
            survey,
            current,
            cost,
        }) = data_of(figure)
        else {
            return Scene::default();
        };
        let contents = Contents {
            last_row: figure.step as u16,
            current: Some(*current),
            cost: *cost,
        };
        survey.picture(contents, size.0, size.1)
    }

    fn describe(&self, figure: &FigureView) -> Option<String> {
        match data_of(figure)? {
            TableData::Bound { survey, cost, .. } => {
                let cells = survey.describe(figure.step as u16, *cost);
                Some(format!("{} {cells}", self.kind().title()))
            }
            _ => None,
        }
    }
}
