//! Writes and reads the link of a run that has changed since its notes were written.
//!
//! An author's note may no longer be true once the scenario is edited. The link's scenario
//! therefore has only the notes that still fit, so that a figure, the command line or an older page
//! never shows a false note.
//!
//! The author should not lose the other notes, in any tab. The scenario for which they were written
//! is packed with the view, stored as the top-level fields in which it differs from the link's
//! scenario.

use super::extras;
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::link::{LinkExtras, fragment};
use quorumscope_session::trail::Trail;
use serde_json::{Map, Value};

/// The key of the differences in a link's view object.
const KEY: &str = "annotated";

/// Returns the URL fragment for `run`, from which the outdated notes have been left out.
/// `annotated` is the scenario for which the notes were written.
pub(crate) fn link(
    run: &Scenario,
    annotated: &Scenario,
    end: Option<(u64, Option<Trail>)>,
) -> Result<String, Problem> {
    let current_json = run.canonical();
    let annotated_json = annotated.canonical();
    let objects = [&current_json, &annotated_json]
        .into_iter()
        .filter_map(Value::as_object);
    let mut differences = Map::new();
    for name in objects.flat_map(Map::keys) {
        if current_json[name] != annotated_json[name] {
            // A field that the annotated scenario lacks becomes `null`.
            differences.insert(name.clone(), annotated_json[name].clone());
        }
    }
    let mut extras = extras(end);
    extras.view.get_or_insert_default()[KEY] = differences.into();
    fragment(run, &extras)
}

/// Rebuilds the scenario for which a link's notes were written. Returns `None` if the link stores
/// no such scenario besides its own `run`.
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
