//! A run of a lesson: a preset, a link or an inline scenario, with changes laid over it.
//!
//! A [`Run`] is only a recipe. It holds a base and a list of overlays, each a set of changed
//! fields. A run that is `like` an earlier run starts from that run's base and overlays, and adds
//! its own. [`Run::scenario`] applies the recipe later, so a lesson can be parsed before its
//! systems are loaded.

use quorumscope_engine::base::json::{self, unknown};
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::{t, text};
use quorumscope_export::link;
use quorumscope_export::source::{Fragment, Position, SourceError};
use quorumscope_systems::{Absent, LISTED, polyfills, presets};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use std::rc::Rc;

/// The maximum length of a chain of `like` fields.
const MAX_OVERLAYS: usize = 20;

/// A run of a step.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Run {
    /// The run's name in queries, or an empty text if it has none.
    pub name: String,
    /// The caption that is shown when the run is beside another, as plain text. May be empty.
    pub label: String,
    /// Whether the run only supplies figures, and is not shown.
    pub hidden: bool,
    /// Whether the run is the state before a change, which a comparison shows on the left.
    pub before: bool,
    /// The position of the run's block in the lesson file.
    pub at: Position,
    base: Base,
    overlays: Vec<Rc<Fragment>>,
    /// Whether the run's program may use no service, whatever the overlays say.
    pub(super) lacks_services: bool,
    /// Whether the run's block is below the heading that begins the step's explanation.
    pub(super) is_in_explanation: bool,
}

/// The scenario that a run starts from, with the position at which the lesson names it.
#[derive(Clone, Debug, Serialize, Deserialize)]
enum Base {
    Defaults,
    Preset(Rc<str>, Position),
    Link(Rc<str>, Position),
}

impl Run {
    /// Parses a run block. Its `like` field may name one of the `earlier` runs; the latest with
    /// that name is used.
    pub(super) fn read(
        name: &str,
        at: Position,
        mut fields: Fragment,
        earlier: &[Self],
    ) -> Result<Self, SourceError> {
        let label = fields.take("label");
        let [hidden, before] = ["hidden", "before"]
            .map(|key| fields.take(key).map(|field| field.name(&["true", "false"])));
        let mut run = Self {
            name: name.into(),
            label: label.as_ref().map_or(Ok(""), Fragment::text)?.into(),
            hidden: hidden.transpose()? == Some("true"),
            before: before.transpose()? == Some("true"),
            at,
            base: Base::Defaults,
            overlays: Vec::new(),
            lacks_services: false,
            is_in_explanation: false,
        };
        match ["preset", "link", "like"].map(|key| fields.take(key)) {
            [None, None, None] => {}
            [Some(name), None, None] => run.base = Base::Preset(name.text()?.into(), name.at()),
            [None, Some(link), None] => run.base = Base::Link(link.text()?.into(), link.at()),
            [None, None, Some(like)] => {
                let name = like.text()?;
                let Some(model) = earlier.iter().rfind(|run| run.name == name) else {
                    let name = json::quoted(&json::clipped(name));
                    return Err(like.refuse(t!("no earlier run is named {name}", name)));
                };
                if model.overlays.len() >= MAX_OVERLAYS {
                    let most = MAX_OVERLAYS;
                    return Err(
                        like.refuse(t!("at most {most} runs can build on each other", most))
                    );
                }
                (run.base, run.overlays) = (model.base.clone(), model.overlays.clone());
            }
            _ => return Err(at.refuse(t!("a run has only one of preset, link and like"))),
        }
        run.overlays.push(fields.into());
        Ok(run)
    }

    /// Returns a copy of this run with one more overlay.
    pub(super) fn changed(&self, changes: Fragment) -> Self {
        self.changed_by(&changes.into())
    }

    /// Returns a copy of this run with one more overlay, which several runs may share.
    pub(super) fn changed_by(&self, changes: &Rc<Fragment>) -> Self {
        let mut run = self.clone();
        run.at = changes.at();
        run.overlays.push(Rc::clone(changes));
        run
    }

    /// Returns whether this run builds on `model`, and does not replace the script of `model`.
    pub(super) fn has_script_of(&self, model: &Self) -> bool {
        let mut added = self.overlays.iter().skip(model.overlays.len());
        let has_script = |overlay: &Rc<Fragment>| Fragment::clone(overlay).take("script").is_some();
        self.builds_on(model) && !added.any(has_script)
    }

    /// Returns whether this run is `model` or derives from it through `like`.
    pub(super) fn builds_on(&self, model: &Self) -> bool {
        // The model's overlays must be a prefix of this run's overlays.
        let mut overlays = self.overlays.iter();
        let mut inherited = model.overlays.iter();
        inherited.all(|inherited_overlay| {
            overlays
                .next()
                .is_some_and(|overlay| Rc::ptr_eq(inherited_overlay, overlay))
        })
    }

    /// Returns the name of the preset that the run starts from, if any.
    #[must_use]
    pub fn preset(&self) -> Option<&str> {
        match &self.base {
            Base::Preset(name, _) => Some(name),
            _ => None,
        }
    }

    /// Builds the run's scenario by applying the overlays to the base.
    ///
    /// # Errors
    /// Describes what is invalid, or names the system that must be loaded first.
    pub fn scenario(&self) -> Result<Scenario, SourceError> {
        let document = match &self.base {
            Base::Defaults => json!({}),
            Base::Preset(name, at) => preset(name).map_err(|problem| at.with(problem))?,
            Base::Link(text, at) => linked(text).map_err(|problem| at.with(problem))?,
        };
        let scenario = Fragment::scenario(&document, self.at, &self.overlays)?;
        // Queries may read the system's metrics, which are loaded together with its presets and
        // charts.
        match registry::system(scenario.spec.name)
            .missing_to_show()
            .or_else(|| polyfills::absent_for(&scenario))
        {
            Some(absent) => Err(self.at.with(not_loaded(scenario.spec.name, absent))),
            None if self.lacks_services => Ok(scenario.without_services()),
            None => Ok(scenario),
        }
    }
}

/// Returns the scenario document of a preset. The error distinguishes an unknown preset from one
/// whose system is not loaded.
fn preset(name: &str) -> Result<Value, Problem> {
    if let Some(preset) = presets::find(name) {
        return json::parse(preset.document);
    }
    match LISTED.iter().find(|system| system.presets.contains(&name)) {
        Some(system) => Err(not_loaded(name, Absent::Whole(system.name))),
        None => {
            let known = LISTED.iter().flat_map(|system| system.presets);
            let known: Vec<_> = known.copied().collect();
            Err(Problem::new("", unknown(text!("preset"), name, &known)))
        }
    }
}

/// Returns the scenario document that a link holds.
fn linked(text: &str) -> Result<Value, Problem> {
    match link::missing_systems(text).first() {
        Some(absent) => Err(not_loaded("link", *absent)),
        None => Ok(link::open(text)?.0.canonical()),
    }
}

fn not_loaded(what: &str, absent: Absent) -> Problem {
    Problem::new("", t!("{what} is not here", what)).lacking(Some(absent))
}
