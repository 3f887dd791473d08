//! The map as a file: a CSV table with the columns of a sweep, and a picture in SVG.

use super::Survey;
use super::picture::Contents;
use quorumscope_engine::t;
use quorumscope_exploration::sweep::Status;
use quorumscope_export::{Size, text_cell};
use quorumscope_scene::geometry::rect;
use quorumscope_scene::measure::{SMALL, wrap};
use quorumscope_scene::{Align, Ink, Scene, figure};
use quorumscope_systems::bound_map::{Cost, Measurement};

/// The height of a line of the notes below the picture, and the room beside them.
const LINE: f32 = 15.0;
const MARGIN: f32 = 8.0;

impl Survey {
    /// Returns a CSV table with one line for each finished run. The cost columns are named after
    /// the metrics of a sweep.
    #[must_use]
    pub fn csv(&self) -> String {
        let costs = Vec::from_iter(Cost::ALL.into_iter().filter_map(|cost| {
            let metric = self.metric(cost)?;
            Some((cost, metric.name))
        }));
        let mut header = vec!["n", "f", "behaviour", "seed"];
        header.extend(costs.iter().map(|(_, name)| *name));
        header.extend(["violated", "status", "outcome", "within_bound"]);
        let mut table = header.join(",") + "\n";
        for run in (0..self.done()).filter_map(|number| self.run(number)) {
            let cell = run.attempt.cell;
            let mut fields = vec![
                cell.n.to_string(),
                cell.f.to_string(),
                text_cell(run.attempt.behaviour.unwrap_or_default()),
                self.map.scenario().seed.to_string(),
            ];
            let values = costs.iter().map(|(cost, _)| cost.in_result(run.result));
            fields.extend(values.map(|value| value.map_or_default(|value| value.to_string())));
            let (violated, status) = match run.measurement {
                Measurement::Violated(property) => (property.name, Status::Complete),
                Measurement::Ended(_) => ("", Status::Complete),
                Measurement::CutShort => ("", Status::CutShort),
                Measurement::Rejected => ("", Status::Rejected),
            };
            let outcome = run.measurement.kind().map_or("", |kind| kind.name());
            fields.extend([violated, status.name(), outcome].map(String::from));
            fields.push(self.is_within_bound(cell).to_string());
            table += &(fields.join(",") + "\n");
        }
        table
    }

    /// Returns the map as an SVG image for a slide or a column of text, with the conditions of the
    /// runs below it.
    #[must_use]
    pub fn svg(&self, cost: Option<Cost>, size: Size) -> String {
        let (width, max_height) = figure::room(size);
        let cost = cost.filter(|cost| self.metric(*cost).is_some());
        let notes = format!("{} {}", self.subject(None), self.conditions());
        let lines = wrap(&notes, SMALL, false, width - 2.0 * MARGIN);
        let notes_height = LINE * lines.len() as f32 + MARGIN;
        // The map's aspect ratio is 5:4, unless the notes leave too little height for that.
        let height = (width * 0.8).min(max_height - notes_height).floor();
        let contents = Contents {
            last_row: u16::MAX,
            current: None,
            cost,
        };
        let mut notes_scene = Scene::default();
        for (index, line) in lines.iter().enumerate() {
            let place = rect(MARGIN, LINE * index as f32, width - 2.0 * MARGIN, LINE);
            notes_scene.write(line, place, SMALL, false, Ink::Muted, Align::Start);
        }
        let scenes = [
            (self.picture(contents, width, height), (0.0, 0.0)),
            (notes_scene, (0.0, height)),
        ];
        let title = t!("Which n and f work?");
        figure::image(&scenes, (width, height + notes_height), size, title)
    }
}
