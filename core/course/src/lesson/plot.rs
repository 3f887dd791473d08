//! The plot that a step can show with its answer.
//!
//! A plot is a parameter sweep: it repeats the step's first run with different values of some
//! fields, and charts one metric. Parsing only collects the sweep's description. The sweep is
//! validated later, in [`Plot::sweep`], because that needs the run's system.

use super::Run;
use quorumscope_engine::t;
use quorumscope_exploration::sweep::{MAX_SEEDS, Results, Sweep};
use quorumscope_export::source::{Fragment, Position, SourceError};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

/// The parsed field `plot` of a step.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Plot {
    at: Position,
    /// The run that is varied.
    run: Run,
    #[serde(with = "super::stored::json")]
    document: Value,
}

impl Plot {
    /// Parses the field `plot`. `run` is the step's first run.
    pub(super) fn parse(field: Fragment, run: Option<&Run>) -> Result<Self, SourceError> {
        let mut fields = field.object()?;
        fields.only(&["title", "vary", "metric", "seeds", "with"])?;
        let Some(run) = run else {
            return Err(fields.refuse(t!("this task needs a run: add a run block to the step")));
        };
        let (Some(vary), Some(metric)) = (fields.take("vary"), fields.take("metric")) else {
            return Err(fields.refuse(t!("a plot needs \"vary\" and \"metric\"")));
        };
        let vary = vary
            .object()?
            .into_fields()
            .into_iter()
            .map(|(field, values)| varied(&field, values));
        let vary: Value = vary.collect::<Result<_, _>>()?;
        let mut document = json!({ "vary": vary, "metrics": [metric.text()?] });
        if let Some(seeds) = fields.take("seeds") {
            document["seeds"] = seeds.whole(MAX_SEEDS as u32)?.into();
        }
        if let Some(title) = fields.take("title") {
            document["title"] = title.text()?.into();
        }
        let changes = fields.take("with").map(Fragment::object).transpose()?;
        Ok(Self {
            at: fields.at(),
            run: changes.map_or_else(|| run.clone(), |change| run.changed(change)),
            document,
        })
    }

    /// Returns the fields `vary`, `metrics`, `seeds` and `title`, in the form that [`Sweep::new`]
    /// reads.
    #[must_use]
    pub const fn document(&self) -> &Value {
        &self.document
    }

    /// Builds the sweep, which measures only the plotted metric.
    ///
    /// # Errors
    /// Describes an invalid run, field or metric, or a sweep that is too large for a chart.
    pub fn sweep(&self) -> Result<Sweep, SourceError> {
        let sweep = Sweep::new(&self.run.scenario()?, &self.document);
        let plottable = sweep.and_then(|sweep| Results::new(&sweep, &[]).map(|_| sweep));
        plottable.map_err(|problem| self.at.with(problem))
    }
}

/// Converts an entry of `vary` to the sweep's format. The values are a text such as `1..5`, or a
/// list.
fn varied(field: &str, values: Fragment) -> Result<Value, SourceError> {
    let items = values.into_items();
    let texts: Result<Vec<_>, _> = items.iter().map(Fragment::text).collect();
    Ok(json!({ "field": field, "values": texts?.join(",") }))
}
