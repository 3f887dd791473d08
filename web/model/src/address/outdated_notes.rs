//! The address of a run that has changed since its notes were written.
//!
//! The link's scenario has only the notes that still fit, so a figure, the command line and an older
//! page never show a false one. The run that the notes were written for is packed with the view, as
//! the top-level fields in which it differs. So the author loses no note, in any tab.

use super::extras;
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::link::{LinkExtras, fragment};
use quorumscope_session::trail::Trail;
use serde_json::{Map, Value};

/// The key in a link's view object.
const KEY: &str = "annotated";

/// The fragment of `run`, whose outdated notes are left out, and were written for `annotated`.
pub(crate) fn link(
    run: &Scenario,
    annotated: &Scenario,
    end: Option<(u64, Option<Trail>)>,
) -> Result<String, Problem> {
    let present = run.canonical();
    let former = annotated.canonical();
    let fields = [&present, &former].into_iter().filter_map(Value::as_object);
    let mut differences = Map::new();
    for name in fields.flat_map(Map::keys) {
        if present[name] != former[name] {
            // A field that the former run lacks becomes `null`.
            differences.insert(name.clone(), former[name].clone());
        }
    }
    let mut extras = extras(end);
    extras.view.get_or_insert_default()[KEY] = differences.into();
    fragment(run, &extras)
}

/// The run that the notes of a link were written for, if that is not the link's own `run`.
pub(super) fn read(run: &Scenario, extras: &LinkExtras) -> Option<Scenario> {
    let differences = extras.view.as_ref()?[KEY].as_object()?;
    let mut document = run.canonical();
    let fields = document.as_object_mut()?;
    for (name, value) in differences {
        if value.is_null() {
            fields.remove(name);
        } else {
            fields.insert(name.clone(), value.clone());
        }
    }
    Scenario::from_value(&document).ok()
}
