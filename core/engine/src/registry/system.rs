//! The constant `SYSTEM`, with which the crate of a system describes it to viewers.

use crate::audit::Accountability;
use crate::declarations::account::Written;
use crate::declarations::attack::Attacks;
use crate::declarations::case::Cases;
use crate::declarations::chart::Chart;
use crate::declarations::closed_form::ClosedForm;
use crate::declarations::comparable::{Comparable, Counterpart};
use crate::declarations::demo::Demo;
use crate::declarations::experiment::Experiment;
use crate::declarations::facts::{Facts, Violation};
use crate::declarations::failover::Failover;
use crate::declarations::log_format::LogFormat;
use crate::declarations::metric::{self, Metric};
use crate::declarations::opening::Opening;
use crate::declarations::overview::{Bound, Phase, Topic, Voting};
use crate::declarations::point::PresetPoint;
use crate::declarations::preset::Preset;
use crate::declarations::timeline::Timeline;
use crate::declarations::wording::Vocabulary;
use crate::model::removable::RemovableRule;
use crate::model::spec::Spec;
use crate::outcome::explainer::Explainer;
use crate::outcome::timeouts::Timeout;
use crate::scenario::Scenario;

/// A complete system: the [`Spec`] that runs it, and all that only viewers need.
///
/// In the page, each field is linked only where it is read, or else arrives after the run has begun:
/// see `docs/maintainers/loading.md`.
#[derive(Clone, Copy, Debug)]
pub struct System {
    /// Its specification.
    pub spec: &'static Spec,
    /// Its presets, in gallery order.
    pub presets: &'static [&'static Preset],
    /// The point of each preset.
    pub points: &'static [PresetPoint],
    /// Its metrics, in report order.
    pub metrics: &'static [&'static Metric],
    /// Its charts, in tab order.
    pub charts: &'static [&'static Chart],
    /// The words that stand in its declarations.
    pub vocabulary: Vocabulary,
    /// The rules that the setting `broken` can remove.
    pub removable: &'static [RemovableRule],
    /// Its group in the list of systems.
    pub topic: Topic,
    /// The phases of its protocol, in order. Each of their kinds has a caption. Without any, the
    /// page shows a plain legend.
    pub phases: &'static [Phase],
    /// The steps in which votes are counted, in order. A vote without a single threshold, as in joint
    /// consensus, is not listed, and so has no tally.
    pub votings: &'static [Voting],
    /// The condition on the settings that its algorithm needs, such as n ≥ 3f + 1.
    pub bound: fn(&Scenario) -> Option<Bound>,
    /// The two metrics that report a move of a main setting: its gain and its price. `messages` needs
    /// no metric. Without them, the page compares the runs at the instant of the rest.
    pub figures: Option<[&'static str; 2]>,
    /// Its demos. The first is its opening run.
    pub demos: &'static [Demo],
    /// Its initial view on the page.
    pub opening: Opening,
    /// Its written accounts of runs. The first that fits a run is shown.
    pub accounts: &'static [Written],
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
    /// The facts of a violation of one of its properties. `None` leaves them to the witness's values.
    pub facts: fn(&Violation<'_>) -> Option<Facts>,
    /// Its statements and offences, if it has the setting `audit`.
    pub accountability: Option<&'static Accountability>,
    /// Its timeouts that a high latency makes expire.
    pub timeouts: &'static [Timeout],
    /// The initial view of a scenario that shows another subject than `opening` does.
    pub scenario_opening: fn(&Scenario) -> Option<Opening>,
    /// Other names for it in links and files, separated by spaces, with the `setting=value` that
    /// they imply, if any.
    pub aliases: &'static [(&'static str, &'static str)],
    /// Adapts the rest of a scenario after the page has changed the setting with this name.
    pub after_edit: fn(&mut Scenario, &str),
    /// Which of its Byzantine behaviours lead the menu, and the occasion that each needs.
    pub attacks: Attacks,
    /// The cases of the game "Find the traitor".
    pub cases: Cases,
    /// How the transcripts of its audit are laid out as tables.
    pub log_format: LogFormat,
    /// What the command line's timeline reports of it.
    pub timeline: Timeline,
    /// The fault in the scenario of `quorumscope new`, if the usual one does not suit it: `slow`,
    /// a `crash` without a restart, or `isolate` for the leader.
    pub starter_fault: Option<&'static str>,
}

impl System {
    /// A system with only its specification and the default metrics; a base for struct updates.
    #[must_use]
    pub const fn bare(spec: &'static Spec) -> Self {
        Self {
            spec,
            presets: &[],
            points: &[],
            metrics: metric::DEFAULTS,
            charts: &[],
            vocabulary: Vocabulary::NONE,
            removable: &[],
            topic: Topic::Scaling,
            phases: &[],
            votings: &[],
            bound: |_| None,
            figures: None,
            demos: &[],
            opening: Opening::DEFAULT,
            accounts: &[],
            experiments: &[],
            comparable: Comparable::NONE,
            counterparts: &[],
            family: None,
            failover: None,
            closed_forms: &[],
            explainer: None,
            facts: |_| None,
            accountability: None,
            timeouts: &[],
            scenario_opening: |_| None,
            aliases: &[],
            after_edit: |_, _| {},
            attacks: Attacks::NONE,
            cases: Cases::NONE,
            log_format: LogFormat::PLAIN,
            timeline: Timeline::PLAIN,
            starter_fault: None,
        }
    }

    /// What the page downloads late of the default system, whose other fields stay with their
    /// readers. In a constant, this links none of those.
    #[must_use]
    pub const fn gallery(&self) -> Self {
        Self {
            presets: self.presets,
            metrics: self.metrics,
            charts: self.charts,
            vocabulary: Vocabulary {
                reasons: self.vocabulary.reasons,
                ..Vocabulary::NONE
            },
            ..Self::bare(self.spec)
        }
    }

    /// The same for any other system: also the [deferred](super::deferred) fields, which the player
    /// or a feature that is fetched ahead reads, and only for the system of a run.
    #[must_use]
    pub const fn deferred(&self) -> Self {
        Self {
            vocabulary: Vocabulary {
                meanings: &[],
                ..self.vocabulary
            },
            removable: self.removable,
            points: self.points,
            phases: self.phases,
            votings: self.votings,
            bound: self.bound,
            figures: self.figures,
            demos: self.demos,
            accounts: self.accounts,
            experiments: self.experiments,
            explainer: self.explainer,
            facts: self.facts,
            timeouts: self.timeouts,
            scenario_opening: self.scenario_opening,
            after_edit: self.after_edit,
            attacks: self.attacks,
            ..self.gallery()
        }
    }
}
