//! Converts charts into data tables, for screen readers and spreadsheets.

use super::{Bars, ChartShape, Curves, Head, Lanes, Logs, Map, Matrix, OffsetDial, Plot, Tree};
use crate::declarations::metric::Unit;
use crate::t;

/// Rows of text under a header.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ChartTable {
    /// The column titles.
    pub head: Vec<String>,
    /// The rows, each as long as the header.
    pub rows: Vec<Vec<String>>,
}

impl Plot {
    /// Returns the plot's data as a table.
    #[must_use]
    pub fn table(&self) -> ChartTable {
        match &self.shape {
            ChartShape::Curves(curves) => of_curves(curves),
            ChartShape::Bars(bars) => of_bars(bars),
            ChartShape::Matrix(matrix) => of_matrix(matrix),
            ChartShape::Lanes(lanes) => of_lanes(lanes),
            ChartShape::Map(map) => of_map(map),
            ChartShape::Tree(tree) => of_tree(tree),
            ChartShape::Dials(dials) => of_dials(dials),
            ChartShape::Logs(logs) => of_logs(logs),
        }
    }
}

/// Returns the translated title of a column, followed by its unit.
fn titled(title: &str, unit: Unit) -> String {
    match unit.sign() {
        "" => t(title).into(),
        sign => format!("{}, {sign}", t(title)),
    }
}

/// Builds a table with one row for each x value at which any curve has a point.
fn of_curves(curves: &Curves) -> ChartTable {
    let lines = &curves.curves;
    // Collect the distinct x values in ascending order.
    let mut x_values: Vec<f64> = Vec::new();
    for (x, _) in lines.iter().flat_map(|curve| &curve.points) {
        let index = x_values.partition_point(|other| other < x);
        if x_values.get(index) != Some(x) {
            x_values.insert(index, *x);
        }
    }
    let mut head = vec![titled(curves.x.title, curves.x.unit)];
    head.extend(
        lines
            .iter()
            .map(|curve| titled(curve.key.name, curves.y.unit)),
    );
    let row = |x: &f64| {
        let values = lines.iter().map(|curve| {
            let point_at_x = curve.points.iter().find(|point| point.0 == *x);
            point_at_x.map_or_else(String::new, |point| curves.y.unit.shown(point.1))
        });
        let x_cell = curves.x.unit.shown(*x);
        std::iter::once(x_cell).chain(values).collect()
    };
    ChartTable {
        rows: x_values.iter().map(row).collect(),
        head,
    }
}

fn of_bars(bars: &Bars) -> ChartTable {
    let unit = bars.axis.unit;
    let names = bars.keys.iter().map(|key| titled(key.name, unit));
    let rows = bars.rows.iter().map(|(head, values)| {
        let values = values.iter().map(|value| unit.shown(*value));
        std::iter::once(head.name.clone()).chain(values).collect()
    });
    ChartTable {
        head: std::iter::once(String::new()).chain(names).collect(),
        rows: rows.collect(),
    }
}

fn of_matrix(matrix: &Matrix) -> ChartTable {
    let columns = matrix
        .columns
        .iter()
        .map(|column| match column.note.as_str() {
            "" => column.name.clone(),
            note => format!("{}, {}", column.name, t(note)),
        });
    let state = |state: &Option<u8>| match state {
        Some(state) => t(matrix.states[usize::from(*state)].name).to_owned(),
        None => String::new(),
    };
    let has_notes = matrix.rows.iter().any(|(head, _)| !head.note.is_empty());
    let rows = matrix.rows.iter().map(|(head, states)| {
        let note = has_notes.then(|| t(&head.note).to_owned());
        let states = states.iter().map(state).chain(note);
        std::iter::once(head.name.clone()).chain(states).collect()
    });
    ChartTable {
        head: std::iter::once(t(matrix.of.0).to_owned())
            .chain(columns)
            .chain(has_notes.then(|| t!("note").to_owned()))
            .collect(),
        rows: rows.collect(),
    }
}

/// Builds a table with one row for each interval.
fn of_lanes(lanes: &Lanes) -> ChartTable {
    let pieces = lanes.rows.iter().flat_map(|(head, pieces)| {
        pieces.iter().map(move |piece| {
            vec![
                head.name.clone(),
                piece.name.clone(),
                t(lanes.states[usize::from(piece.state)].name).to_owned(),
                Unit::Ms.shown(piece.from.ms()),
                Unit::Ms.shown(piece.to.ms()),
            ]
        })
    });
    ChartTable {
        head: [
            t!("where"),
            t!("what"),
            t!("how"),
            t!("from, ms"),
            t!("to, ms"),
        ]
        .map(String::from)
        .into(),
        rows: pieces.collect(),
    }
}

fn of_logs(logs: &Logs) -> ChartTable {
    let columns = (logs.first..).take(logs.count);
    let known = [t!("has, as the leader knows"), t!("is sent next")];
    let rows = logs.rows.iter().map(|(head, log)| {
        let records = log
            .records
            .iter()
            .map(|record| logs.describe(record.as_ref()));
        let known = match log.known {
            Some((has, next)) => [has.to_string(), next.to_string()],
            None => Default::default(),
        };
        let head = std::iter::once(head.name.clone());
        head.chain(records).chain(known).collect()
    });
    ChartTable {
        head: std::iter::once(String::new())
            .chain(columns.map(|index| format!("{} {index}", t(logs.of.0))))
            .chain(known.map(String::from))
            .collect(),
        rows: rows.collect(),
    }
}

fn of_dials(dials: &[OffsetDial]) -> ChartTable {
    let row = |dial: &OffsetDial| {
        let within = dial
            .within
            .map_or_else(String::new, |within| Unit::Ms.shown(within));
        vec![dial.head.name.clone(), Unit::Ms.shown(dial.value), within]
    };
    ChartTable {
        head: [t!("whose"), t!("off, ms"), t!("believes at most, ms")]
            .map(String::from)
            .into(),
        rows: dials.iter().map(row).collect(),
    }
}

/// Builds a table with one row for each vertex, starting from the root.
fn of_tree(tree: &Tree) -> ChartTable {
    let vertices = tree.rows.iter().flatten().map(|vertex| {
        let state = tree.keys.get(usize::from(vertex.state));
        let state = state.map_or("", |state| t(state.name));
        vec![
            vertex.name.0.clone(),
            state.into(),
            vertex.description.clone(),
        ]
    });
    ChartTable {
        head: [t!("what"), t!("how"), t!("more")].map(String::from).into(),
        rows: vertices.collect(),
    }
}

/// Builds a table with one row for each spot, followed by one for each labelled line.
fn of_map(map: &Map) -> ChartTable {
    let spots = map.spots.iter().map(|spot| {
        let Head { name, note, .. } = &spot.head;
        let state = map.keys[usize::from(spot.state)].name;
        [name.clone(), t(state).into(), t(note).into()]
    });
    let lines = map.lines.iter().filter(|line| !line.label.is_empty());
    let lines = lines.map(|line| {
        let name = |end: usize| map.spots[end].head.name.as_str();
        let ends = t!(
            "{one} to {other}",
            one = name(line.ends.0),
            other = name(line.ends.1)
        );
        [ends, String::new(), line.label.clone()]
    });
    ChartTable {
        head: [t!("what"), t!("how"), t!("more")].map(String::from).into(),
        rows: spots.chain(lines).map(Vec::from).collect(),
    }
}
