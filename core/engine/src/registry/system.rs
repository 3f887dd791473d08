//! The constants `SYSTEM` and `EXTRAS`, with which the crate of a system describes it.

use crate::audit::Accountability;
use crate::declarations::account::Written;
use crate::declarations::attack::Attacks;
use crate::declarations::case::Cases;
use crate::declarations::chart::Chart;
use crate::declarations::closed_form::ClosedForm;
use crate::declarations::comparable::{Comparable, Counterpart};
use crate::declarations::cue::Cue;
use crate::declarations::experiment::Experiment;
use crate::declarations::facts::{Facts, Violation};
use crate::declarations::failover::Failover;
use crate::declarations::lesson::Reason;
use crate::declarations::log_format::LogFormat;
use crate::declarations::meaning::Meaning;
use crate::declarations::metric::{self, Metric};
use crate::declarations::needs::Need;
use crate::declarations::opening::Opening;
use crate::declarations::overview::{Overview, Topic};
use crate::declarations::point::PresetPoint;
use crate::declarations::preset::Preset;
use crate::declarations::timeline::Timeline;
use crate::model::spec::Spec;
use crate::outcome::explainer::Explainer;
use crate::outcome::timeouts::Timeout;
use crate::scenario::Scenario;
use crate::text::display_names::DisplayNames;

/// A complete system: its specification, with its presets, metrics and charts.
#[derive(Clone, Copy, Debug)]
pub struct System {
    /// Its specification.
    pub spec: &'static Spec,
    /// Its presets, in gallery order.
    pub presets: &'static [&'static Preset],
    /// Its metrics, in report order.
    pub metrics: &'static [&'static Metric],
    /// Its charts, in tab order.
    pub charts: &'static [&'static Chart],
    /// The purpose of each protocol phase, in the order in which an operation passes them.
    pub reasons: &'static [Reason],
}

impl System {
    /// A system with only its specification and the default metrics; a base for struct updates.
    #[must_use]
    pub const fn bare(spec: &'static Spec) -> Self {
        Self {
            spec,
            presets: &[],
            metrics: metric::DEFAULTS,
            charts: &[],
            reasons: &[],
        }
    }
}

/// What generic code knows of a system besides its specification. In the page, each field is linked
/// only where it is read, or else arrives with the system: see `docs/maintainers/loading.md`.
#[derive(Clone, Copy, Debug)]
pub struct Extras {
    /// The display names of its roles, messages and properties.
    pub display_names: &'static DisplayNames,
    /// Its initial view on the page.
    pub opening: Opening,
    /// Its topic, protocol phases and correctness condition, such as n ≥ 3f + 1.
    pub overview: Overview,
    /// Its written accounts of runs. The first that fits a run is shown.
    pub accounts: &'static [Written],
    /// The point of each preset.
    pub points: &'static [PresetPoint],
    /// Its one-click experiments; the page offers the first three that fit the run.
    pub experiments: &'static [Experiment],
    /// How its Byzantine behaviours and presets compare with those of other systems.
    pub comparable: Comparable,
    /// How other systems are configured for side-by-side comparison with this one.
    pub counterparts: &'static [Counterpart],
    /// The name that it shares with the systems that solve its problem under the same assumptions.
    /// They are offered side by side together, with the same settings.
    pub family: Option<&'static str>,
    /// How to measure the cost of a failed leader, if the system replaces one.
    pub failover: Option<Failover>,
    /// The formulas that a sweep draws beside its measurements.
    pub closed_forms: &'static [ClosedForm],
    /// Its own reasons for outcomes, if those for all systems say too little.
    pub explainer: Option<&'static Explainer>,
    /// Its words for the events in the story of a failure.
    pub cues: &'static [Cue],
    /// The facts of a violation of one of its properties. `None` leaves them to the witness's values.
    pub facts: fn(&Violation<'_>) -> Option<Facts>,
    /// Its statements and offences, if it has the setting `audit`.
    pub accountability: Option<&'static Accountability>,
    /// Its timeouts that a high latency makes expire.
    pub timeouts: &'static [Timeout],
    /// The name and the textbook term of each rule that its traces record.
    pub rule_terms: &'static [(&'static str, &'static str)],
    /// The initial view of a scenario that shows another subject than `opening` does.
    pub scenario_opening: fn(&Scenario) -> Option<Opening>,
    /// Other names for it in links and files, separated by spaces, with the `setting=value` that
    /// they imply, if any.
    pub aliases: &'static [(&'static str, &'static str)],
    /// What its settings, arguments and removable rules need in order to have an effect.
    pub needs: &'static [Need],
    /// Adapts the rest of a scenario after the page has changed the setting with this name.
    pub after_edit: fn(&mut Scenario, &str),
    /// Which of its Byzantine behaviours lead the menu, and the occasion that each needs.
    pub attacks: Attacks,
    /// The cases of the game "Find the traitor".
    pub cases: Cases,
    /// How the transcripts of its audit are laid out as tables.
    pub log_format: LogFormat,
    /// What some of its parameters, properties and metrics mean, by their names.
    pub meanings: &'static [(&'static str, Meaning)],
    /// What the command line's timeline reports of it.
    pub timeline: Timeline,
    /// The fault in the scenario of `quorumscope new`, if the usual one does not suit it: `slow`,
    /// a `crash` without a restart, or `isolate` for the leader.
    pub starter_fault: Option<&'static str>,
}

impl Extras {
    /// The defaults; a base for struct updates.
    pub const NONE: Self = Self {
        display_names: &DisplayNames::NONE,
        opening: Opening::DEFAULT,
        overview: Overview::of(Topic::Scaling),
        accounts: &[],
        points: &[],
        experiments: &[],
        comparable: Comparable::NONE,
        counterparts: &[],
        family: None,
        failover: None,
        closed_forms: &[],
        explainer: None,
        cues: &[],
        facts: |_| None,
        accountability: None,
        timeouts: &[],
        rule_terms: &[],
        scenario_opening: |_| None,
        needs: &[],
        aliases: &[],
        after_edit: |_, _| {},
        attacks: Attacks::NONE,
        cases: Cases::NONE,
        log_format: LogFormat::PLAIN,
        meanings: &[],
        timeline: Timeline::PLAIN,
        starter_fault: None,
    };
}
