//! Reads and writes latency models in scenario JSON.
//!
//! | `model` | fields | left out |
//! |---|---|---|
//! | `constant` | `ms` | |
//! | `uniform` | `min_ms`, `max_ms` | |
//! | `normal` | `mean_ms`, `sd_ms` | |
//! | `exponential` | `mean_ms`, `min_ms` (comes on top of the mean) | `min_ms` 0 |
//! | `pareto` | `min_ms`, `shape` (up to three decimals), `max_ms` | `max_ms` 100 times `min_ms` |
//! | `regions` | `places`, `of` (each node's place, replicas first), `round_trip_ms`, `jitter_ms` | `of`: places in turn; `round_trip_ms`: the built-in table; `jitter_ms` 0 |

use super::regions::known_round_trips;
use super::{KNOWN_REGIONS, Latency, Regions};
use crate::base::json::{Field, Object, ms, quoted};
use crate::base::problem::Problem;
use crate::base::time::Span;
use crate::t;
use serde_json::{Value, json};
use std::rc::Rc;

/// The names of the models.
pub const MODELS: [&str; 6] = [
    "constant",
    "uniform",
    "normal",
    "exponential",
    "pareto",
    "regions",
];

const MAX_REGIONS: usize = 64;

/// Reads a model for a cluster of `nodes` nodes, clients included.
pub(crate) fn read(field: Field<'_>, nodes: u16) -> Result<Latency, Problem> {
    let object = field.object()?;
    let what = "one of constant, uniform, normal, exponential, pareto, regions";
    let model = object.need("model", what)?;
    match model.name("latency model", MODELS.into_iter())? {
        "constant" => {
            object.only(&["model", "ms"])?;
            Ok(Latency::Constant(span(&object, "ms")?))
        }
        "uniform" => {
            object.only(&["model", "min_ms", "max_ms"])?;
            let min = span(&object, "min_ms")?;
            let max = at_least(&object, "max_ms", span(&object, "max_ms")?, min)?;
            Ok(Latency::Uniform { min, max })
        }
        "normal" => {
            object.only(&["model", "mean_ms", "sd_ms"])?;
            let mean = span(&object, "mean_ms")?;
            let sd = span(&object, "sd_ms")?;
            Ok(Latency::Normal { mean, sd })
        }
        "exponential" => {
            object.only(&["model", "mean_ms", "min_ms"])?;
            let mean = span(&object, "mean_ms")?;
            let min = object.or("min_ms", Span::ZERO, |field| field.span())?;
            Ok(Latency::Exponential { min, mean })
        }
        "pareto" => read_pareto(&object),
        _ => read_regions(&object, nodes),
    }
}

/// Reads the required field `name` as milliseconds.
fn span(object: &Object<'_>, name: &str) -> Result<Span, Problem> {
    object.need(name, "a number of milliseconds")?.span()
}

/// Returns `span`, or an error for the field `name` if `span` is less than `min`.
fn at_least(object: &Object<'_>, name: &str, span: Span, min: Span) -> Result<Span, Problem> {
    if span >= min {
        return Ok(span);
    }
    let message = t!(
        "must be at least min_ms, which is {least}, not {span}",
        least = min,
        span
    );
    Err(Problem::new(object.path_to(name), message))
}

/// Reads a Pareto model. The shape is stored in thousandths, so it may have at most three decimals.
fn read_pareto(object: &Object<'_>) -> Result<Latency, Problem> {
    object.only(&["model", "min_ms", "shape", "max_ms"])?;
    let min = span(object, "min_ms")?;
    let shape = object.need("shape", "a number above 0, such as 1.5")?;
    let given = shape.value.as_f64().unwrap_or(0.0);
    let thousandths = libm::round(given * 1000.0);
    let is_valid = thousandths / 1000.0 == given && (1.0..=100_000.0).contains(&thousandths);
    if !is_valid {
        let message = t!("must be a number from 0.001 to 100 with up to three decimals");
        return Err(shape.refuse(message));
    }
    let max = object.or("max_ms", default_pareto_max(min), |field| field.span())?;
    Ok(Latency::Pareto {
        min,
        shape: thousandths as u32,
        max: at_least(object, "max_ms", max, min)?,
    })
}

/// Returns the default maximum of a Pareto model, which is 100 times its minimum.
fn default_pareto_max(min: Span) -> Span {
    Span(min.0.saturating_mul(100).min(Span::MAX.0))
}

/// Reads a model of regions. The table of round-trip times may be omitted if all regions are built
/// in.
fn read_regions(object: &Object<'_>, nodes: u16) -> Result<Latency, Problem> {
    object.only(&["model", "places", "of", "round_trip_ms", "jitter_ms"])?;
    let names = read_region_names(object)?;
    let of = object.or("of", Vec::new(), |field| {
        read_assignment(field, &names, nodes)
    })?;
    let round_trip = match object.get("round_trip_ms") {
        Some(table) => read_table(table, names.len())?,
        None => known_round_trips(&names).ok_or_else(|| {
            let known = KNOWN_REGIONS.join(", ");
            let message = t!("is missing: needed for regions other than {known}", known);
            Problem::new(object.path_to("round_trip_ms"), message)
        })?,
    };
    let jitter = object.or("jitter_ms", Span::ZERO, |field| field.span())?;
    Ok(Latency::Regions(Rc::new(Regions {
        names,
        of,
        round_trip,
        jitter,
    })))
}

/// Reads the field `places`, a non-empty list of distinct names.
fn read_region_names(object: &Object<'_>) -> Result<Vec<String>, Problem> {
    let field = object.need("places", "a list of names")?;
    let path = field.path.clone();
    let mut places: Vec<String> = Vec::new();
    for entry in field.list(MAX_REGIONS)? {
        let name = entry.text()?;
        if name.is_empty() || name.chars().count() > 64 {
            return Err(entry.refuse(t!("must be a name of 1 to 64 characters")));
        }
        if places.iter().any(|place| place == name) {
            return Err(entry.refuse(t!("{name} is named twice", name = quoted(name))));
        }
        places.push(name.into());
    }
    if places.is_empty() {
        return Err(Problem::new(path, t!("must name at least one region")));
    }
    Ok(places)
}

/// Reads the region of each node, which may be given by name or by index.
fn read_assignment(field: Field<'_>, places: &[String], nodes: u16) -> Result<Vec<u16>, Problem> {
    let place = |entry: Field<'_>| {
        let given_name = entry.value.as_str();
        let index = match given_name {
            Some(name) => places.iter().position(|place| place == name),
            None => entry
                .whole(0, places.len() as i64 - 1)
                .ok()
                .map(|index| index as usize),
        };
        index.map(|index| index as u16).ok_or_else(|| {
            let names = places.join(", ");
            entry.refuse(t!(
                "must be a region or its index; regions are {names}",
                names
            ))
        })
    };
    field.list(nodes.into())?.into_iter().map(place).collect()
}

/// Reads the square table of round-trip times.
fn read_table(field: Field<'_>, places: usize) -> Result<Vec<Vec<Span>>, Problem> {
    let row = |field| entries(field, places)?.iter().map(Field::span).collect();
    entries(field, places)?.into_iter().map(row).collect()
}

/// Reads a list that must have exactly one entry for each region.
fn entries(field: Field<'_>, places: usize) -> Result<Vec<Field<'_>>, Problem> {
    let path = field.path.clone();
    let entries = field.list(MAX_REGIONS)?;
    if entries.len() == places {
        return Ok(entries);
    }
    let message = t!(
        "must have an entry for each of the {places} regions",
        places
    );
    Err(Problem::new(path, message))
}

/// Converts the model to scenario JSON. With `brief`, fields that have their defaults are omitted.
pub(crate) fn write(latency: &Latency, brief: bool) -> Value {
    match latency {
        Latency::Constant(span) => json!({ "model": "constant", "ms": ms(*span) }),
        Latency::Uniform { min, max } => {
            json!({ "model": "uniform", "min_ms": ms(*min), "max_ms": ms(*max) })
        }
        Latency::Normal { mean, sd } => {
            json!({ "model": "normal", "mean_ms": ms(*mean), "sd_ms": ms(*sd) })
        }
        Latency::Exponential { min, mean } => {
            let mut document = json!({ "model": "exponential", "mean_ms": ms(*mean) });
            put(
                &mut document,
                "min_ms",
                ms(*min),
                brief && *min == Span::ZERO,
            );
            document
        }
        Latency::Pareto { min, shape, max } => {
            let shape = f64::from(*shape) / 1000.0;
            let mut document = json!({ "model": "pareto", "min_ms": ms(*min), "shape": shape });
            put(
                &mut document,
                "max_ms",
                ms(*max),
                brief && *max == default_pareto_max(*min),
            );
            document
        }
        Latency::Regions(regions) => write_regions(regions, brief),
    }
}

fn write_regions(regions: &Regions, brief: bool) -> Value {
    let is_built_in = known_round_trips(&regions.names).as_ref() == Some(&regions.round_trip);
    let row = |row: &Vec<Span>| row.iter().map(|span| ms(*span)).collect::<Value>();
    let table: Value = regions.round_trip.iter().map(row).collect();
    let no_jitter = regions.jitter == Span::ZERO;
    let mut document = json!({ "model": "regions", "places": regions.names });
    put(
        &mut document,
        "of",
        json!(regions.of),
        brief && regions.of.is_empty(),
    );
    put(&mut document, "round_trip_ms", table, brief && is_built_in);
    put(
        &mut document,
        "jitter_ms",
        ms(regions.jitter),
        brief && no_jitter,
    );
    document
}

/// Sets a field of the document, unless the field is to be left out.
fn put(document: &mut Value, name: &str, value: Value, left_out: bool) {
    if !left_out {
        document[name] = value;
    }
}
