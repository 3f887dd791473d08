//! A run of a lesson: a preset, a link or an inline scenario, with changes laid over it.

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
    /// Its name in queries; empty if it has none.
    pub name: String,
    /// Its caption beside another run, as plain text; may be empty.
    pub label: String,
    /// Whether it only supplies figures, and is not shown.
    pub hidden: bool,
    /// Whether it is the state before a change, which a comparison shows on the left.
    pub before: bool,
    /// Where its block is.
    pub at: Position,
    base: Base,
    overlays: Vec<Rc<Fragment>>,
    /// Whether its program may use no service, whatever the overlays say.
    pub(super) lacks_services: bool,
    /// Whether its block is below the heading that begins a step's explanation.
    pub(super) is_in_explanation: bool,
}

/// What a run starts from, and where the lesson says so.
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

    /// This run with more changes.
    pub(super) fn changed(&self, changes: Fragment) -> Self {
        self.changed_by(&changes.into())
    }

    /// The same, for changes that several runs share.
    pub(super) fn changed_by(&self, changes: &Rc<Fragment>) -> Self {
        let mut run = self.clone();
        run.at = changes.at();
        run.overlays.push(Rc::clone(changes));
        run
    }

    /// Whether it is `like` that run, and has no script in place of that one's.
    pub(super) fn has_script_of(&self, model: &Self) -> bool {
        let mut added = self.overlays.iter().skip(model.overlays.len());
        let has_script = |overlay: &Rc<Fragment>| Fragment::clone(overlay).take("script").is_some();
        self.builds_on(model) && !added.any(has_script)
    }

    /// Whether it is that run, or is `like` it.
    pub(super) fn builds_on(&self, model: &Self) -> bool {
        let mut overlays = self.overlays.iter();
        let mut inherited = model.overlays.iter();
        inherited.all(|one| overlays.next().is_some_and(|other| Rc::ptr_eq(one, other)))
    }

    /// The name of the preset that it starts from, if it does.
    #[must_use]
    pub fn preset(&self) -> Option<&str> {
        match &self.base {
            Base::Preset(name, _) => Some(name),
            _ => None,
        }
    }

    /// Its scenario.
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
        // A system's metrics are loaded together with its presets and charts.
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

fn linked(text: &str) -> Result<Value, Problem> {
    match link::missing_systems(text).first() {
        Some(absent) => Err(not_loaded("link", *absent)),
        None => Ok(link::open(text)?.0.canonical()),
    }
}

fn not_loaded(what: &str, absent: Absent) -> Problem {
    Problem::new("", t!("{what} is not here", what)).lacking(Some(absent))
}
