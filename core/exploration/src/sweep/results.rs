//! Collects the rows of a sweep in any order, and aggregates each cell for a chart.

use super::{ClosedForm, Row, Status, Sweep, VIOLATIONS};
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::declarations::metric::{Metric, rank_index};
use quorumscope_engine::t;

/// The maximum number of runs in a plotted sweep. A median needs all values in memory at once.
pub(crate) const MAX_PLOTTED_RUNS: u64 = 50_000;

/// The maximum number of cells in a plotted sweep.
const MAX_POINTS: u64 = 2_500;
/// The percentiles at which the band begins and ends.
const BAND: [usize; 2] = [10, 90];

/// The runs of one cell so far, aggregated for one metric.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Point {
    /// How many of the cell's runs have been executed.
    pub runs: usize,
    /// How many of the executed runs have a value for the metric.
    pub measured: usize,
    /// How many of the executed runs violate a property.
    pub violating: usize,
    /// How many of the executed runs were stopped at the event limit.
    pub cut_short: usize,
    /// The nearest-rank median; for [`VIOLATIONS`], the fraction of runs.
    pub value: Option<f64>,
    /// The 10th and the 90th percentile.
    pub band: Option<[f64; 2]>,
    /// What the closed form predicts, if there is one and its assumptions hold.
    pub theory: Option<f64>,
    /// The formula of that prediction; may be empty.
    pub formula: &'static str,
    /// The prediction and formula of a second closed form, such as an approximation.
    pub second_theory: Option<(f64, &'static str)>,
    /// The run that stands for the cell: the median one, or a violating one for [`VIOLATIONS`].
    pub run: Option<u64>,
    /// The first run that violates a property.
    pub violating_run: Option<u64>,
    /// Why the cell is not a valid scenario.
    pub rejected: Option<Problem>,
}

/// What is known about a cell before it runs: each metric's prediction and formula, or why it is rejected.
type Forecast = Result<Vec<(&'static str, f64, &'static str)>, Problem>;

/// The rows of a sweep of one or two fields.
#[derive(Clone, Debug)]
pub struct Results {
    sweep: Sweep,
    cells: Vec<Forecast>,
    rows: Vec<Option<Row>>,
    done: u64,
}

impl Results {
    /// Creates results without any rows. `forms` are the closed forms of the sweep's system, which
    /// are ignored if the system is varied.
    ///
    /// # Errors
    /// Rejects a sweep that is too large for a chart.
    pub fn new(sweep: &Sweep, forms: &[ClosedForm]) -> Result<Self, Problem> {
        if sweep.varied.len() > 2 || sweep.cells() > MAX_POINTS {
            let max = MAX_POINTS;
            let message = t!(
                "a chart shows at most two fields and {most} combinations",
                most = max
            );
            return Err(Problem::new("vary", message));
        }
        sweep.limit_runs(MAX_PLOTTED_RUNS)?;
        let forms = if sweep.systems == [sweep.scenario.spec] {
            forms
        } else {
            &[]
        };
        let forecast = |cell| {
            let scenario = sweep.cell(cell)?;
            let predict = |form: &ClosedForm| {
                Some((
                    form.metric,
                    form.value(&scenario)?,
                    (form.formula)(&scenario),
                ))
            };
            Ok(forms.iter().filter_map(predict).collect())
        };
        Ok(Self {
            sweep: sweep.clone(),
            cells: (0..sweep.cells()).map(forecast).collect(),
            rows: vec![None; sweep.runs() as usize],
            done: 0,
        })
    }

    /// Returns the sweep.
    #[must_use]
    pub const fn sweep(&self) -> &Sweep {
        &self.sweep
    }

    /// Adds the row of a run.
    pub fn add(&mut self, row: Row) {
        if let Some(slot) = self.rows.get_mut(row.run as usize) {
            self.done += u64::from(slot.replace(row).is_none());
        }
    }

    /// Returns how many runs have a row.
    #[must_use]
    pub const fn done(&self) -> u64 {
        self.done
    }

    /// Returns the rows so far, in the order of their runs.
    pub fn rows(&self) -> impl Iterator<Item = &Row> {
        self.rows.iter().flatten()
    }

    /// Aggregates every cell for one of the sweep's metrics, or for [`VIOLATIONS`].
    #[must_use]
    pub fn points(&self, metric: &Metric) -> Vec<Point> {
        let cells = self.rows.chunks(self.sweep.seeds as usize).zip(&self.cells);
        let points = cells.map(|(rows, forecast)| match forecast {
            Ok(predictions) => {
                let mut matching = predictions.iter().filter(|(name, ..)| *name == metric.name);
                let first_prediction = matching.next();
                let rows: Vec<&Row> = rows.iter().flatten().collect();
                Point {
                    theory: first_prediction.map(|(_, value, _)| *value),
                    formula: first_prediction.map_or("", |(.., formula)| formula),
                    second_theory: matching.next().map(|&(_, value, formula)| (value, formula)),
                    ..self.point(&rows, metric)
                }
            }
            Err(problem) => Point {
                rejected: Some(problem.clone()),
                ..Point::default()
            },
        });
        points.collect()
    }

    fn point(&self, rows: &[&Row], metric: &Metric) -> Point {
        let violating = || rows.iter().filter(|row| !row.violated.is_empty());
        let mut point = Point {
            runs: rows.len(),
            violating: violating().count(),
            cut_short: rows
                .iter()
                .filter(|row| row.status == Status::CutShort)
                .count(),
            run: rows.first().map(|row| row.run),
            violating_run: violating().next().map(|row| row.run),
            ..Point::default()
        };
        if metric.name == VIOLATIONS.name {
            point.measured = point.runs;
            point.value = (point.runs > 0).then(|| point.violating as f64 / point.runs as f64);
            point.run = point.violating_run.or(point.run);
            return point;
        }
        // Sort the measured values, each with its run, to find the median and the band.
        let column = self
            .sweep
            .metrics
            .iter()
            .position(|measured| measured.name == metric.name);
        let value = |row: &&Row| Some(((*row.values.get(column?)?)?, row.run));
        let mut values: Vec<(f64, u64)> = rows.iter().filter_map(value).collect();
        values.sort_by(|a, b| a.0.total_cmp(&b.0));
        point.measured = values.len();
        if let Some((median, run)) = values.get(rank_index(values.len(), 50)) {
            (point.value, point.run) = (Some(*median), Some(*run));
            point.band = Some(BAND.map(|rank| values[rank_index(values.len(), rank)].0));
        }
        point
    }
}
