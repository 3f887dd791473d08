//! A goal: a task in which the learner changes a run until some conditions hold.
//!
//! A goal lists what the learner may change, such as adding faults or editing a setting.
//! [`Goal::objection`] compares an attempt with the given run, and rejects any other change. Some
//! goals ask for a set-up that survives a whole family of faults, such as every single crash.
//! [`Goal::trials`] generates the test runs for those goals. A goal may also award stars, for
//! example for using few faults.

use super::query::Query;
use super::run::Run;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::fault::behaviours::PUPPET;
use quorumscope_engine::fault::{FaultInjection, names};
use quorumscope_engine::scenario::resize::resized;
use quorumscope_engine::scenario::{Scenario, action_from_value, top_level};
use quorumscope_engine::t;
use quorumscope_systems::attack::with_count;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

/// A task in which the learner changes the run until some conditions hold.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Goal {
    /// The maximum number of actions that the learner may add to the script.
    pub max_faults: Option<u32>,
    /// How solutions are scored, if they differ in quality.
    pub score: Option<Score>,
    /// Plain text that the learner may ask for; may be empty.
    pub hint: String,
    pub(super) is_lab: bool,
    pub(super) conditions: Vec<Query>,
    pub(super) allowed: Vec<Allowed>,
    pub(super) tests: Vec<Test>,
    pub(super) test_at_ms: u32,
    /// In a lab, the number of runs of the search that follows the fixed runs.
    pub(super) search_runs: u32,
    /// In a lab, whether that search also pauses servers.
    pub(super) searches_pauses: bool,
    /// In a lab, the names of the files that the learner cannot change.
    pub(super) given: Vec<String>,
    pub(super) solution: Option<Run>,
}

/// The scoring rule of a goal.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Score {
    /// What is counted, such as `crashes`. A lower count is better.
    pub counts: String,
    /// The highest count that earns three stars, and the highest that earns two.
    pub stars: [u32; 2],
    pub(super) count: Query,
}

/// Something that a learner may change.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum Allowed {
    /// Adding any action.
    Faults,
    /// Adding the action with this name.
    Fault(String),
    /// Adding, changing and removing actions.
    Script,
    /// Changing any field of the scenario except its system and its script.
    Settings,
    /// Changing the program, and nothing else.
    Code,
    /// In a lab: calling Maelstrom's services.
    Services,
    /// Changing the field with this path, such as `settings.timeout_ms`.
    Field(String),
}

/// A family of runs in which a set-up is tested. Each run replaces the script by its own faults.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum Test {
    Crash,
    PairOfCrashes,
    Partition,
}

impl Score {
    /// Returns the number of stars, from one to three, that a solution with this count earns.
    pub(super) fn stars_for(&self, count: f64) -> u8 {
        let limits_met = self
            .stars
            .iter()
            .filter(|limit| count <= f64::from(**limit));
        1 + limits_met.count() as u8
    }
}

impl Goal {
    /// Returns whether the learner may inject faults.
    #[must_use]
    pub fn allows_faults(&self) -> bool {
        let adds_faults = |change: &Allowed| {
            matches!(
                change,
                Allowed::Faults | Allowed::Fault(_) | Allowed::Script
            )
        };
        self.allowed.iter().any(adds_faults)
    }

    /// Returns whether the learner may change settings.
    #[must_use]
    pub fn allows_settings(&self) -> bool {
        let changes_settings =
            |change: &Allowed| matches!(change, Allowed::Settings | Allowed::Field(_));
        self.allowed.iter().any(changes_settings)
    }

    /// Returns the paths of the fields that the learner may change, such as `settings.r` or `cast`.
    /// Returns `None` if the learner may change the whole set-up.
    #[must_use]
    pub fn allowed_fields(&self) -> Option<Vec<&str>> {
        let paths = self.allowed.iter().filter_map(|change| match change {
            Allowed::Field(path) => Some(path.as_str()),
            _ => None,
        });
        (!self.allowed.contains(&Allowed::Settings)).then(|| paths.collect())
    }

    /// Returns the text of the query by which solutions are scored, or an empty text if they are
    /// not scored.
    #[must_use]
    pub fn score_query(&self) -> &str {
        self.score.as_ref().map_or("", |score| score.count.text())
    }

    /// Returns whether the learner's configuration is judged by a set of test runs, rather than by
    /// the displayed run.
    #[must_use]
    pub const fn is_tested(&self) -> bool {
        self.is_lab || !self.tests.is_empty()
    }

    /// Returns whether the learner writes a program, which is tested in the step's runs and by a
    /// search.
    #[must_use]
    pub const fn is_lab(&self) -> bool {
        self.is_lab
    }

    /// Returns the number of runs in a lab's search for a counterexample.
    #[must_use]
    pub const fn search_runs(&self) -> u32 {
        self.search_runs
    }

    /// Returns whether the goal is only reached if a property is violated.
    #[must_use]
    pub fn needs_violation(&self) -> bool {
        (self.conditions.iter()).any(|condition| condition.needed_violation().is_some())
    }

    /// Returns a sentence that says why `attempt` is not an allowed change of the `given` run, or
    /// `None` if the change is allowed.
    ///
    /// The seed and the author's texts may always differ. In a lab anything may differ, since only
    /// the program is taken from the attempt.
    #[must_use]
    pub fn objection(&self, given: &Scenario, attempt: &Scenario) -> Option<String> {
        if given.spec.name != attempt.spec.name {
            return Some(t!("This goal is about another system.").into());
        }
        if self.is_lab {
            return None;
        }
        if !self.allowed.contains(&Allowed::Settings) && !self.same_set_up(given, attempt) {
            return Some(
                t!("A setting was changed that this goal does not let you change.").into(),
            );
        }
        // The script is not checked if the tests replace it, or if the learner may rewrite it.
        if self.is_tested() || self.allowed.contains(&Allowed::Script) {
            return None;
        }
        let Some(mut added) = added_actions(given, attempt) else {
            return Some(t!("The faults that this step begins with must stay as they are.").into());
        };
        // Two actions are always allowed: choosing a puppet's messages, and `heal` if the given
        // script is empty.
        let is_puppet = |node| attempt.behaviour_of(node, Time::NEVER) == Some(PUPPET.name);
        added.retain(|action| match action.fault.name {
            names::DICTATE => action.liar().is_some_and(|liar| !is_puppet(liar)),
            names::HEAL => !given.script.is_empty(),
            _ => true,
        });
        let allows = |name| {
            [Allowed::Faults, Allowed::Fault(String::from(name))]
                .iter()
                .any(|change| self.allowed.contains(change))
        };
        if let Some(action) = added.iter().find(|action| !allows(action.fault.name)) {
            return Some(t!(
                "This goal does not allow the fault \"{fault}\".",
                fault = action.fault.title
            ));
        }
        let most = self
            .max_faults
            .filter(|most| added.len() > *most as usize)?;
        Some(t!(
            "This goal allows at most {most:one fault|# faults}.",
            most
        ))
    }

    /// Returns whether two scenarios differ only in their scripts and in the allowed fields.
    ///
    /// A default may depend on an allowed field, and a scenario may or may not spell that default
    /// out. It is therefore enough if either the short or the full documents agree.
    fn same_set_up(&self, given: &Scenario, attempt: &Scenario) -> bool {
        let rest = |scenario: &Scenario, write: fn(&Scenario) -> Value| {
            let mut document = write(&Scenario {
                script: Vec::new(),
                seed: 0,
                ..scenario.unannotated()
            });
            for allowed in &self.allowed {
                if let Allowed::Field(path) = allowed {
                    remove(&mut document, &top_level::written_path(path, scenario.spec));
                }
            }
            document
        };
        let forms = [Scenario::canonical, Scenario::to_value];
        forms
            .into_iter()
            .any(|write| rest(given, write) == rest(attempt, write))
    }

    /// Returns the runs in which a set-up is tested. Each is the set-up with the script of one
    /// test.
    #[must_use]
    pub fn trials(&self, set_up: &Scenario) -> Vec<Scenario> {
        let scripts = self.tests.iter().flat_map(|test| test.scripts(set_up));
        let trial = |mut script: Vec<Value>| {
            let actions = script.iter_mut().filter_map(|action| {
                action["at_ms"] = self.test_at_ms.into();
                action_from_value(action, set_up, "").ok()
            });
            Scenario {
                script: actions.collect(),
                ..set_up.clone()
            }
        };
        scripts.map(trial).collect()
    }
}

/// Returns the actions that `attempt` adds to the given script, or `None` if the attempt has
/// removed or changed a given action.
///
/// If the attempt has a different cluster size, the given actions may be renumbered, exactly as
/// resizing renumbers them.
fn added_actions<'a>(given: &Scenario, attempt: &'a Scenario) -> Option<Vec<&'a FaultInjection>> {
    let beyond = |required: &[FaultInjection]| {
        let mut added = Vec::from_iter(&attempt.script);
        for action in required {
            added.remove(added.iter().position(|other| *other == action)?);
        }
        // Removing a node must not get rid of the node's fault.
        (required.len() >= given.script.len()).then_some(added)
    };
    if given.membership.has_sizes_of(&attempt.membership) {
        return beyond(&given.script);
    }
    // The size differs, so try each way in which the given script may have been adapted to it.
    let mut resized_by_role = given.clone();
    for role in 0..given.spec.roles.len() {
        resized_by_role = with_count(&resized_by_role, role, attempt.membership.count(role));
    }
    beyond(&resized_by_role.script)
        .or_else(|| beyond(&resized(given, attempt.membership, &[]).0.script))
        .or_else(|| beyond(&given.script))
}

/// Removes the field at a dotted path, and any enclosing object that becomes empty.
fn remove(document: &mut Value, path: &str) {
    let Some(fields) = document.as_object_mut() else {
        return;
    };
    let Some((head, rest)) = path.split_once('.') else {
        fields.remove(path);
        return;
    };
    if let Some(inner) = fields.get_mut(head) {
        remove(inner, rest);
        if inner.as_object().is_some_and(serde_json::Map::is_empty) {
            fields.remove(head);
        }
    }
}

impl Test {
    pub(super) const ALL: [(&'static str, Self); 3] = [
        ("each-crash", Self::Crash),
        ("each-pair-of-crashes", Self::PairOfCrashes),
        ("each-partition", Self::Partition),
    ];

    /// Returns the fault script of each test run. Only the first few servers are varied, to bound
    /// the number of runs.
    fn scripts(self, set_up: &Scenario) -> Vec<Vec<Value>> {
        let crash = |node: u16| json!({"do": "crash", "node": node});
        let servers = set_up.servers();
        match self {
            // The limits allow at most 20 single crashes, 36 pairs and 63 partitions.
            Self::Crash => (0..servers.min(20)).map(|node| vec![crash(node)]).collect(),
            Self::PairOfCrashes => {
                let pairs = (0..servers.min(9))
                    .flat_map(|higher| (0..higher).map(move |lower| [lower, higher]));
                pairs.map(|pair| pair.map(crash).into()).collect()
            }
            Self::Partition => {
                // Each bit of `sides` puts one server into a group. The groups have no order, so
                // the last server that varies always stays in the first group.
                let varied = servers.min(7).saturating_sub(1);
                let partition = |sides: u16| {
                    let mut groups = [Vec::new(), Vec::new()];
                    for node in 0..set_up.total_nodes() {
                        // Clients alternate between the groups. All servers from `varied` on read a
                        // bit that is zero.
                        let side = match node.checked_sub(servers) {
                            Some(client) => client % 2,
                            None => sides >> node.min(varied) & 1,
                        };
                        groups[usize::from(side)].push(node);
                    }
                    vec![json!({"do": "partition", "groups": groups})]
                };
                (1..1 << varied).map(partition).collect()
            }
        }
    }
}
