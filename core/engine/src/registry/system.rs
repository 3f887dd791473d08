//! The fields of a [`System`], with which the crate of a system describes it to viewers.
//!
//! To add a field, add one row to the table below: its documentation, name, type and default. The
//! row gives `System` the field, and gives [`Entry`] a method of the same name that reads it.
//!
//! The group of the row decides when the web page downloads the field. Other programs have every
//! field from the start.
//!
//! | Group | The page downloads it | Before the system is loaded, reading it |
//! |---|---|---|
//! | `deferred` | with the second part of its system | panics |
//! | `gallery` | with the second part of its system, even of the default system | gives the default |
//! | `always` | for all systems at once, with the code that reads it | works |
//! | `front_end` | like `always`, but the page's worker does not get it | works |
//!
//! Choose `deferred` for a field with code or long texts, and `always` for a name or a short list.
//! `front_end` suits a large field that only one feature or the command line reads. Its method is
//! in the trait `FrontEndFields` of the list of systems, so the crates below that list cannot call
//! it. `gallery` is for what a visit to the default system should not download until it is shown.
//!
//! Reading a field links all the code that the field points to. A `derived` row is a column for
//! just a piece of a field, or a fact about it, so that its reader does not link the rest.

use super::Entry;
use super::generate::{column_method, define_system};
use super::linked::{List, registry};
use crate::audit::Accountability;
use crate::declarations::account::WrittenAccount;
use crate::declarations::attack::Attacks;
use crate::declarations::chart::Chart;
use crate::declarations::comparable::Comparable;
use crate::declarations::cue::Cue;
use crate::declarations::demo::Demo;
use crate::declarations::experiment::Experiment;
use crate::declarations::facts::{Facts, Violation};
use crate::declarations::meaning::Meaning;
use crate::declarations::metric::{self, Metric};
use crate::declarations::needs::Need;
use crate::declarations::opening::Opening;
use crate::declarations::overview::{Bound, Brief, Phase, Topic, Voting};
use crate::declarations::point::PresetPoint;
use crate::declarations::preset::Preset;
use crate::declarations::wording::Vocabulary;
use crate::model::removable::RemovableRule;
use crate::model::spec::Spec;
use crate::model::workload;
use crate::outcome::explainer::{Backlog, Explainer};
use crate::outcome::timeouts::Timeout;
use crate::scenario::Scenario;
use crate::system_column;

/// Calls a macro with the table of the fields of a [`System`].
#[doc(hidden)]
#[macro_export]
macro_rules! system_fields {
    ($generate:ident) => {
        $generate! {
            // Another crate expands this group too, so its types need their full paths.
            front_end {
                /// The formulas that a sweep draws beside its measurements.
                closed_forms: &'static [$crate::declarations::closed_form::ClosedForm] = &[],
                /// How other systems are configured for side-by-side comparison with this one.
                counterparts: &'static [$crate::declarations::comparable::Counterpart] = &[],
                /// How to measure the cost of a failed leader, if the system replaces one.
                failover: Option<$crate::declarations::failover::Failover> = None,
                /// Other names for the system in links and files, separated by spaces, with the
                /// `setting=value` that they imply, if any.
                aliases: &'static [(&'static str, &'static str)] = &[],
                /// The cases of the game "Find the traitor".
                cases: $crate::declarations::case::Cases = $crate::declarations::case::Cases::NONE,
                /// How the transcripts of the system's audit are laid out as tables.
                log_format: $crate::declarations::log_format::LogFormat =
                    $crate::declarations::log_format::LogFormat::PLAIN,
                /// What the command line's timeline reports of a run.
                timeline: $crate::declarations::timeline::Timeline =
                    $crate::declarations::timeline::Timeline::PLAIN,
                /// The fault in the scenario of `quorumscope new`, if the usual one does not suit the
                /// system: `slow`, a `crash` without a restart, or `isolate` for the leader.
                starter_fault: Option<&'static str> = None,
            }

            always {
                /// The system's group in the list of systems.
                topic: Topic = Topic::Scaling,
                /// The view with which the page opens the system.
                opening: Opening = Opening::DEFAULT,
                /// How the system's Byzantine behaviours and presets compare with those of others.
                comparable: Comparable = Comparable::NONE,
                /// The name shared by the systems that solve the same problem under the same
                /// assumptions. They are offered side by side together, with the same settings.
                family: Option<&'static str> = None,
            }

            deferred {
                /// The point of each preset, which is what its run is meant to show.
                points: &'static [PresetPoint] = &[],
                /// The rules that the setting `broken` can remove.
                removable: &'static [RemovableRule] = &[],
                /// The phases of the protocol, in order. Each of their kinds of message has a
                /// caption. Without any phases, the page shows a plain legend.
                phases: &'static [Phase] = &[],
                /// The steps in which votes are counted, in order. A vote without a single threshold,
                /// as in joint consensus, is not listed, and so has no tally.
                votings: &'static [Voting] = &[],
                /// Finds the condition on the settings that the algorithm needs, such as n ≥ 3f + 1.
                bound: fn(&Scenario) -> Option<Bound> = |_| None,
                /// The two metrics that report the benefit and the cost of changing a main setting.
                /// `messages` may be used without declaring a metric. If this is `None`, the page
                /// compares the runs at the instant where playback pauses to show the outcome.
                figures: Option<[&'static str; 2]> = None,
                /// The system's demos. The first is its opening run.
                demos: &'static [Demo] = &[],
                /// The hand-written accounts, each of which explains a run in a few captioned
                /// steps. The first account that fits a run is shown.
                accounts: &'static [WrittenAccount] = &[],
                /// The one-click experiments. The page offers the first three that fit the run.
                experiments: &'static [Experiment] = &[],
                /// The system's own explanations of outcomes, if the generic explanations say too
                /// little.
                explainer: Option<&'static Explainer> = None,
                /// Finds the facts of a violation of a property. With `None`, the page shows the
                /// values of the witness.
                facts: fn(&Violation<'_>) -> Option<Facts> = |_| None,
                /// The timeouts that a high latency causes to expire.
                timeouts: &'static [Timeout] = &[],
                /// Finds the initial view of a scenario that shows another subject than `opening`.
                scenario_opening: fn(&Scenario) -> Option<Opening> = |_| None,
                /// Adapts the rest of a scenario after the page has changed the named setting.
                after_edit: fn(&mut Scenario, &str) = |_, _| {},
                /// Which Byzantine behaviours lead the menu, and the occasion that each needs.
                attacks: Attacks = Attacks::NONE,
            }

            gallery {
                /// The presets, in gallery order.
                presets: &'static [&'static Preset] = &[],
                /// The metrics, in report order.
                metrics: &'static [&'static Metric] = metric::DEFAULTS,
                /// The charts, in tab order.
                charts: &'static [&'static Chart] = &[],
            }

            // The fields of this group get no method, and `loading.rs` says when they arrive. The
            // vocabulary is read table by table, and the accountability belongs to the auditor's
            // download.
            mixed {
                /// The words that stand in the system's declarations.
                vocabulary: Vocabulary = Vocabulary::NONE,
                /// The system's statements and offences, if it has the setting `audit`.
                accountability: Option<&'static Accountability> = None,
            }

            derived always {
                /// What the system's parameters, properties and metrics mean, by their names.
                meanings: &'static [(&'static str, Meaning)] = &[],
                from |system| system.vocabulary.meanings,
                /// Whether the system's messages have sizes.
                has_sizes: bool = false,
                from |system| workload::has_sizes(system.spec.workload),
                /// Whether the system defines a consensus decision.
                decides: bool = false,
                from |system| system.spec.decision.is_some(),
                /// Whether the system has reasons and pictures of its own for its outcomes.
                explains_outcomes: bool = false,
                from |system| system.explainer.is_some(),
                /// Whether the system has cases for the game "Find the traitor".
                has_cases: bool = false,
                from |system| !system.cases.levels.is_empty(),
            }

            // A row here may read only `deferred` fields and the vocabulary, since the second part
            // of a system holds no others.
            derived deferred {
                /// The textbook's term for each rule, by the rule's name.
                terms: &'static [(&'static str, &'static str)] = &[],
                from |system| system.vocabulary.terms,
                /// The captions during playback.
                briefs: &'static [Brief] = &[],
                from |system| system.vocabulary.briefs,
                /// The words for the events in the story of a failure.
                cues: &'static [Cue] = &[],
                from |system| system.vocabulary.cues,
                /// What each setting needs in order to have an effect.
                needs: &'static [Need] = &[],
                from |system| system.vocabulary.needs,
                /// The name of each property's violation, by the property's name.
                violations: &'static [(&'static str, &'static str)] = &[],
                from |system| system.vocabulary.violations,
                /// What each Byzantine behaviour needs in order to have an effect, by its name.
                behaviour_needs: &'static [(&'static str, &'static str)] = &[],
                from |system| system.attacks.needs,
                /// The explainer without its reasons, which a page that only tells stories does not
                /// download.
                story_explainer: Explainer = Explainer::without_reasons(None),
                from |system| Explainer::without_reasons(system.explainer),
                /// The piece of the explainer that tells whether a run has work left.
                backlog: Backlog = Backlog::of(None),
                from |system| Backlog::of(system.explainer),
            }
        }
    };
}

system_fields!(define_system);
