//! Parses the URL parameter `figure`, which shows a run as one picture, one sentence and at most
//! three controls.
//!
//! A control is either a setting, such as the number of nodes, or a button that runs an experiment.
//! The author lists the controls by name, and may give a setting a range, as in
//! `figure=n,latency:10..200`.
//!
//! The valid names and limits depend on the scenario. `Figure` therefore keeps the names as
//! written, and resolves them when it is given a scenario.

use crate::edit::setup::{Field, ScriptField, limits};
use crate::ui::TableKind;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::experiment::{Experiment, Plan};
use quorumscope_engine::model::parameter::ParameterType;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_systems::Presentation;
use quorumscope_systems::bound_map::Cost;

/// The maximum number of settings and buttons in a figure, counted together.
pub(crate) const MAX_SETTINGS: usize = 3;
/// The maximum number of positions that the parameter `then` can list.
pub const MAX_POSITIONS: usize = 6;
/// The maximum length of an author's caption, in characters.
pub const MAX_CAPTION: usize = 200;

/// The description of a figure, as written in an address.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Figure {
    /// The names of the figure's buttons and settings. A setting may have a range. `None` selects
    /// the run's first setting.
    pub settings: Option<Vec<String>>,
    /// Further positions of the controls, as written in the parameter `then`: `n:3`, or the name of
    /// a button.
    pub positions: Vec<String>,
    /// The author's caption.
    pub caption: Option<String>,
    /// The name of the chart to show.
    pub chart: Option<String>,
    /// The second run, shown for comparison: a preset's name, or a value of the parameter `beside`.
    pub twin: Option<String>,
    /// Whether the table of votes replaces the stage.
    pub shows_votes: bool,
    /// The table that replaces the run, if any.
    pub table: Option<TableKind>,
    /// The cost that the map of n and f shows.
    pub cost: Option<Cost>,
}

/// A setting that a figure offers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Offered {
    /// The setting.
    pub field: Field,
    /// The ends of the slider in the field's unit, if the author has chosen them.
    pub range: Option<[u32; 2]>,
}

impl Figure {
    /// Parses the value of the parameter `figure`. Returns `None` if the value turns the figure
    /// off.
    pub(super) fn read(value: &str) -> Option<Self> {
        let value = value.to_ascii_lowercase();
        let settings = match value.trim() {
            "0" | "false" | "no" | "off" => return None,
            "" | "1" | "true" | "yes" | "on" => None,
            "none" => Some(Vec::new()),
            names => Some(Vec::from_iter(
                (names.split(',').map(str::trim))
                    .filter(|name| !name.is_empty())
                    .map(|name| name.chars().take(60).collect()),
            )),
        };
        Some(Self {
            settings,
            ..Self::default()
        })
    }

    /// Parses the value of the parameter `then`. One position beyond the limit is kept, so that the
    /// excess can be reported.
    pub(super) fn read_positions(&mut self, value: &str) {
        let entries = value.split(',').map(str::trim);
        let entries = entries.filter(|entry| !entry.is_empty());
        let normalise =
            |entry: &str| String::from_iter(entry.chars().take(80)).to_ascii_lowercase();
        self.positions = entries.take(MAX_POSITIONS + 1).map(normalise).collect();
    }

    /// Returns the fields that the figure's settings control in `scenario`, or a message that says
    /// what is wrong with their names.
    pub fn fields(&self, scenario: &Scenario) -> Result<Vec<Field>, String> {
        let offered = self.offered(scenario)?;
        Ok(offered.iter().map(|setting| setting.field).collect())
    }

    /// Returns the figure's settings in `scenario` with their ranges, or a message that says what
    /// is wrong. Each range is cut to the limits of its setting.
    pub fn offered(&self, scenario: &Scenario) -> Result<Vec<Offered>, String> {
        Ok(within_limits(&self.requested(scenario)?, scenario))
    }

    /// Returns the experiments that the figure offers as buttons in `scenario`.
    #[must_use]
    pub fn buttons(&self, scenario: &Scenario) -> Vec<&'static Experiment> {
        if self.shows_failures() {
            return Vec::new();
        }
        self.named_buttons(scenario)
    }

    /// Returns whether the figure is the table of failure models. Each row of that table has its
    /// own fault, so no control may set a fault.
    const fn shows_failures(&self) -> bool {
        matches!(self.table, Some(TableKind::Failures))
    }

    /// Returns whether changing `field` affects the figure's picture.
    const fn is_moved_by(&self, field: Field) -> bool {
        !self.shows_failures() || !matches!(field, Field::Byzantine | Field::Script(_))
    }

    /// Returns the experiments whose names appear in the figure's list of controls.
    fn named_buttons(&self, scenario: &Scenario) -> Vec<&'static Experiment> {
        let entries = self.settings.as_deref().unwrap_or_default();
        // Finding the buttons is slow. Only a button's name has a hyphen, so skip the search if no
        // entry has one.
        if !entries.iter().any(|entry| entry.contains('-')) {
            return Vec::new();
        }
        let mut experiments = buttons(scenario);
        experiments.retain(|button| entries.contains(&button_name(button)));
        experiments
    }

    /// Returns a warning for each range that [`Self::offered`] cuts or leaves out.
    #[must_use]
    pub fn warnings(&self, scenario: &Scenario) -> Vec<String> {
        let requested = self.requested(scenario).unwrap_or_default();
        let available = choices(scenario);
        let warning = |(written, clamped): (&Offered, Offered)| {
            // A range that was left as written needs no warning.
            let [from, to] = written.range.filter(|_| written.range != clamped.range)?;
            let (name, _) = available
                .iter()
                .find(|(_, field)| *field == written.field)?;
            let entry = format!("{name}:{from}..{to}");
            Some(match clamped.range {
                Some([from, to]) => t!(
                    "figure={entry} exceeds the setting's limits, and is cut to {from}..{to}.",
                    entry,
                    from,
                    to
                ),
                None => t!(
                    "The range of figure={entry} is ignored: the setting has no such values.",
                    entry
                ),
            })
        };
        let pairs = requested.iter().zip(within_limits(&requested, scenario));
        pairs.filter_map(warning).collect()
    }

    /// Resolves the names of the figure's settings, and keeps their ranges as the author wrote
    /// them.
    fn requested(&self, scenario: &Scenario) -> Result<Vec<Offered>, String> {
        let available = choices(scenario);
        // Without a list, the figure offers the first setting that affects its picture.
        let Some(entries) = &self.settings else {
            let default_setting = available
                .iter()
                .find(|(_, field)| self.is_moved_by(*field))
                .map(|&(_, field)| Offered { field, range: None });
            return Ok(Vec::from_iter(default_setting));
        };
        let mut settings: Vec<Offered> = Vec::new();
        let button_names =
            Vec::from_iter(self.named_buttons(scenario).into_iter().map(button_name));
        for entry in entries.iter().filter(|entry| !button_names.contains(entry)) {
            let (name, range) = split_range(entry)?;
            let Some(field) = named_setting(&available, name, scenario) else {
                let mut valid_names =
                    Vec::from_iter(available.iter().map(|(name, _)| name.clone()));
                valid_names.extend(buttons(scenario).into_iter().map(button_name));
                let valid_names = valid_names.join(", ");
                return Err(t!(
                    "figure={name} is no setting of this run. It has: {names}.",
                    name,
                    names = valid_names
                ));
            };
            // Skip duplicates, and settings that do not affect the picture.
            if self.is_moved_by(field) && settings.iter().all(|earlier| earlier.field != field) {
                settings.push(Offered { field, range });
            }
        }
        if settings.len() + button_names.len() > MAX_SETTINGS {
            return Err(t!(
                "A figure has at most {count} settings.",
                count = MAX_SETTINGS
            ));
        }
        Ok(settings)
    }
}

/// Finds the setting among some [`choices`] that `name` refers to. A link may use the short name or
/// the full name, with or without the suffix `_ms`.
pub(crate) fn named_setting(
    choices: &[(String, Field)],
    name: &str,
    scenario: &Scenario,
) -> Option<Field> {
    let has_name = |(short_name, field): &&(String, Field)| {
        let full_name = match field {
            Field::Script(_) => short_name,
            _ => field.name(scenario.spec),
        };
        short_name == name || full_name == name || full_name.strip_suffix("_ms") == Some(name)
    };
    choices.iter().find(has_name).map(|(_, field)| *field)
}

/// Cuts the range of each setting to the values that the setting can take. A range with fewer than
/// two values left is dropped.
fn within_limits(settings: &[Offered], scenario: &Scenario) -> Vec<Offered> {
    let spec = scenario.spec;
    // Another slider of the figure may add servers, which makes room for more traitors or a larger
    // quorum. The limits therefore assume the largest cluster.
    let mut max_servers = u32::from(scenario.servers());
    for setting in settings {
        if let Field::Count(role) = setting.field
            && spec.roles[role].serves
        {
            max_servers += u32::from(
                spec.roles[role]
                    .bounds
                    .1
                    .saturating_sub(scenario.membership.count(role)),
            );
        }
    }
    let cut = |setting: &Offered| {
        let [from, to] = setting.range?;
        let [min, max] = limits::field_limits(setting.field, scenario, max_servers)?;
        let ends = [from.max(min.ceil() as u32), to.min(max as u32)];
        (ends[0] < ends[1]).then_some(ends)
    };
    Vec::from_iter(settings.iter().map(|setting| Offered {
        range: cut(setting),
        ..*setting
    }))
}

/// Splits an entry such as `latency:10..200` into its name and its optional range.
fn split_range(entry: &str) -> Result<(&str, Option<[u32; 2]>), String> {
    let Some((name, range)) = entry.split_once(':') else {
        return Ok((entry, None));
    };
    let ends = range.split_once("..").and_then(|(from, to)| {
        let ends = [from.trim().parse().ok()?, to.trim().parse().ok()?];
        (ends[0] < ends[1]).then_some(ends)
    });
    match ends {
        Some(_) => Ok((name.trim(), ends)),
        None => Err(t!(
            "figure={entry} needs a range of two whole numbers, such as 1..8.",
            entry
        )),
    }
}

/// Returns the experiments that a figure of `scenario` can offer as buttons.
#[must_use]
pub fn buttons(scenario: &Scenario) -> Vec<&'static Experiment> {
    let presentation = Presentation::of(scenario);
    let fits = |experiment: &&Experiment| match experiment.plan(scenario) {
        // A figure has no room to ask for a Byzantine node's messages.
        Some(Plan::Rerun(run)) => {
            let mut traitors = run.byzantine_by(Time::NEVER);
            !traitors.any(|node| run.behaviour_of(node, Time::NEVER) == Some("puppet"))
        }
        plan => plan.is_some(),
    };
    let experiments = presentation.experiments().iter();
    Vec::from_iter(experiments.chain(presentation.recoveries()).filter(fits))
}

/// Returns a button's name in links, which is derived from its English title, as in
/// `crash-the-primary`.
#[must_use]
pub fn button_name(experiment: &Experiment) -> String {
    let words = (experiment.title).split(|letter: char| !letter.is_ascii_alphanumeric());
    let words = Vec::from_iter(words.filter(|word| !word.is_empty()));
    words.join("-").to_ascii_lowercase()
}

/// Returns the settings that a figure of `scenario` can offer, each with its name in links. The
/// main settings come first.
#[must_use]
pub fn choices(scenario: &Scenario) -> Vec<(String, Field)> {
    let spec = scenario.spec;
    let mut fields = Field::main(scenario);
    for field in Field::all(spec) {
        if !fields.contains(&field) && !field.is_replaced_by_text(scenario) {
            fields.push(field);
        }
    }
    // A list of nodes or of weights does not fit into one control.
    let is_single = |value_type: ParameterType| {
        matches!(
            value_type,
            ParameterType::Votes
                | ParameterType::Number { .. }
                | ParameterType::Span
                | ParameterType::Period
                | ParameterType::Flag
                | ParameterType::Choice(_)
        )
    };
    fields.retain(|field| match *field {
        Field::Workload(index) => is_single(spec.workload[index].value_type),
        Field::System(index) => is_single(spec.parameters[index].value_type),
        _ => true,
    });
    fields.extend(ScriptField::all(scenario).into_iter().map(Field::Script));
    let name = |field: Field| match field {
        Field::Count(role) if role == spec.main_role() => "n".into(),
        Field::Byzantine => "f".into(),
        Field::Script(script_field) => script_field.name(),
        _ => field.name(spec).into(),
    };
    Vec::from_iter(fields.into_iter().map(|field| (name(field), field)))
}
