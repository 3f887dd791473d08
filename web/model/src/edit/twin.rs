//! Builds the "twin" of a figure: a second run that is shown beside the first for comparison.
//!
//! The link parameter `twin` names either a preset or a variation of the first run, such as
//! `nodes:7`. When the reader changes a setting of the first run, the twin gets the same change, so
//! that the two runs differ only as the author intended.

use super::setup::check;
use super::variation::{Variation, apply_variation, setting_of, title};
use quorumscope_engine::declarations::preset::Preset;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_export::link::{differences, find_in, missing_systems, query_of, read_over};
use quorumscope_systems::comparison::{short_title, title_alone};
use quorumscope_systems::{Absent, presets};

/// How the second run of a figure is derived from the first.
#[derive(Clone, Debug)]
pub(crate) enum Twin {
    /// A preset, to which the differences between `base` and the first run are applied.
    Preset {
        preset: &'static Preset,
        base: Box<Scenario>,
    },
    /// A variation of the first run, as in *Side by side*.
    Variation(Variation),
}

/// The second run of a figure.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct TwinRun {
    /// The second run's scenario.
    pub scenario: Scenario,
    /// The titles that tell the two runs apart, the first run's title first.
    pub titles: [String; 2],
}

impl Twin {
    /// Returns what must still be loaded before this value of `twin` can be read.
    pub(crate) fn missing(value: &str) -> Option<Absent> {
        let of_preset = missing_systems(&format!("?preset={value}"));
        of_preset
            .first()
            .copied()
            .or_else(|| registry::system(value).missing_to_run())
    }

    /// Parses a value of `twin`. `authors` is the author's run, which `link` opens.
    pub(crate) fn read(value: &str, link: &str, authors: &Scenario) -> Result<Self, String> {
        if let Some(preset) = presets::find(value) {
            let base = named_preset(link).map_or_else(|| authors.clone(), Preset::scenario);
            let base = Box::new(base);
            return Ok(Self::Preset { preset, base });
        }
        match value.parse() {
            Ok(Variation::Systems(_)) => Err(t!(
                "twin={value} names two runs, but a figure has room for only one more run.",
                value
            )),
            Ok(variation) => Ok(Self::Variation(variation)),
            Err(_) => Err(t!(
                "twin={value} is not a preset, a system, or a change such as nodes:7.",
                value
            )),
        }
    }

    /// Returns the value of `beside` that shows this twin in the full page, if there is one.
    pub(crate) const fn variation(&self) -> Option<&Variation> {
        match self {
            Self::Variation(variation) => Some(variation),
            Self::Preset { .. } => None,
        }
    }

    /// Builds the twin of the run `first`, or returns a message that says why it cannot be built.
    pub(crate) fn run(&self, first: &Scenario) -> Result<TwinRun, String> {
        let run = match self {
            Self::Preset { preset, base } => {
                let scenario = merged(base, first, &preset.scenario());
                let twin_title = preset_title(preset, &scenario);
                check(&scenario).map(|()| TwinRun {
                    scenario,
                    titles: [run_title(base), twin_title],
                })
            }
            Self::Variation(variation) => apply_variation(first, variation).map(|varied| TwinRun {
                titles: varied_titles(first, &varied.scenario, variation),
                scenario: varied.scenario,
            }),
        };
        run.map_err(|problem| {
            t!(
                "The second run of this figure cannot be made: {problem}",
                problem
            )
        })
    }
}

/// Returns the preset on which a typed link is based.
fn named_preset(link: &str) -> Option<&'static Preset> {
    let mut query = query_of(link).into_iter();
    let (_, name) = query.rfind(|(name, _)| name.eq_ignore_ascii_case("preset"))?;
    presets::find(name.trim()).filter(|_| find_in(link).is_none())
}

/// Returns `twin` with the changes that lead from `base` to `first`. The twin keeps its own script,
/// and ignores a setting or a node that it lacks.
fn merged(base: &Scenario, first: &Scenario, twin: &Scenario) -> Scenario {
    let mut merged = twin.clone();
    // Link parameters cannot express every latency model, so copy the model directly.
    if first.latency != base.latency {
        merged.latency = first.latency.clone();
        merged = merged.with_timeouts_following(twin);
    }
    let changes = differences(base, first);
    let (resized, _) = read_over(base, &changes);
    // A new size may have moved a setting that the first run has kept, such as its quorum.
    for changes in [changes, differences(&resized, first)] {
        merged = read_over(&merged, &changes).0;
    }
    // No link parameter resets a setting, so the differences lack those that the first run has reset.
    for parameter in merged.spec.parameters {
        let states = |run: &Scenario| run.settings.0.contains_key(parameter.name);
        if states(base) && !states(first) {
            merged.settings = merged.spec.with(&merged.settings, parameter.name, None);
        }
    }
    // A button appends its fault and its requests to the first run. Copy them, or the runs would
    // differ in a second way.
    for added in first.script.iter().skip(resized.script.len()) {
        let mut with_action = merged.clone();
        with_action.script.push(added.unbound());
        if first.spec == twin.spec && check(&with_action).is_ok() {
            merged = with_action;
        }
    }
    // Both runs show the same instant, so neither may stop before the other.
    merged.until = first.until;
    merged
}

fn preset_title(preset: &Preset, run: &Scenario) -> String {
    title_alone(preset)
        .map_or_else(|| short_title(run.spec), t)
        .into()
}

/// Returns the author's title for a run, or else the title of the run's preset or system.
fn run_title(run: &Scenario) -> String {
    let mut presets = registry::system(run.spec.name).presets().iter();
    match (run.title(), presets.find(|own| own.scenario() == *run)) {
        (author_title, _) if !author_title.is_empty() => author_title,
        (_, Some(preset)) => preset_title(preset, run),
        (_, None) => short_title(run.spec).into(),
    }
}

/// Returns the titles of both runs, in terms of what the variation changes.
fn varied_titles(first: &Scenario, second: &Scenario, variation: &Variation) -> [String; 2] {
    let first_title = match variation {
        Variation::System(_) => return [first, second].map(|run| short_title(run.spec).into()),
        Variation::Nodes(_) => title(first, &Variation::Nodes(first.membership.count(0))),
        Variation::Setting(name, _) => title(
            first,
            &Variation::Setting(name.clone(), setting_of(first, name)),
        ),
        Variation::Without(index) => t!("With {what}", what = first.script[*index].noun()),
        _ => run_title(first),
    };
    [first_title, title(first, variation)]
}
