//! Lets a sweep vary the system itself. The same scenario runs in each system, and the metrics that
//! they share are measured.

use super::{SweepField, Varied, written};
use quorumscope_engine::base::json::{quoted, unknown};
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::{registry, t, text};
use serde_json::Value;

/// The path of the field.
pub(super) const PATH: &str = "protocol";

/// The JSON pointers of the values that stay the same in each system that has them, whatever its
/// defaults are.
const PINNED: [&str; 5] = [
    "/nodes",
    "/clients",
    "/until_ms",
    "/workload/requests",
    "/workload/gap_ms",
];

pub(super) fn field(scenario: &Scenario) -> SweepField {
    SweepField::new(
        PATH.into(),
        t!("System").into(),
        &Value::Null,
        scenario.spec.name.into(),
    )
}

/// Returns the systems that a sweep of this scenario runs.
pub(super) fn systems(
    scenario: &Scenario,
    varied: &[Varied],
) -> Result<Vec<&'static Spec>, Problem> {
    let Some(varied) = varied.iter().find(|entry| entry.field.is_protocol()) else {
        return Ok(vec![scenario.spec]);
    };
    let refuse =
        |message: String| Problem::new("vary", format!("{}: {message}", varied.field.path));
    let system = |value| {
        let name = written(value).to_ascii_lowercase();
        match (
            registry::find(&name),
            registry::system(&name).missing_to_run(),
        ) {
            (Some(spec), _) if spec.is_programmable() && spec != scenario.spec => Err(refuse(t!(
                "{system} needs a program: sweep its own scenario",
                system = quoted(&name)
            ))),
            (Some(spec), _) => Ok(spec),
            (None, None) => Err(refuse(unknown(
                text!("protocol"),
                &name,
                &registry::names(),
            ))),
            (None, absent) => {
                Err(refuse(t!("is a system that is not loaded yet").into()).lacking(absent))
            }
        }
    };
    varied.values.iter().map(system).collect()
}

/// Changes the system in a scenario's document. Fields that the other system lacks are kept, so
/// that the parser rejects them.
pub(super) fn set(document: &mut Value, scenario: &Scenario, other: &'static Spec) {
    let current_document = scenario.to_value();
    let other_defaults = Scenario::of(other).to_value();
    document[PATH] = other.name.into();
    for pointer in PINNED {
        if let Some(value) = other_defaults
            .pointer(pointer)
            .and(current_document.pointer(pointer))
        {
            *pointer
                .split('/')
                .skip(1)
                .fold(&mut *document, |within, key| &mut within[key]) = value.clone();
        }
    }
}
