//! Counts what the runs of a search have covered.
//!
//! "No counterexample found" means little if no run had a crash or changed its leader. The coverage
//! therefore says which faults occurred, which rules applied and which properties were checked.

use super::triggers::Triggers;
use super::{FaultClass, Search};
use quorumscope_engine::t;
use quorumscope_engine::text::template::list;
use quorumscope_engine::world::World;
use serde::{Deserialize, Serialize};

/// Counts of the runs in which something occurred. The coverage of several trials is the sum of
/// their coverages, in any order.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Coverage {
    /// All runs.
    pub runs: u64,
    /// Runs that were stopped after [`MAX_STEPS`](super::MAX_STEPS).
    pub cut_short: u64,
    /// Runs in which the leader changed.
    pub leader_changes: u64,
    /// Per fault class, the runs with such a fault, in the order of [`FaultClass::ALL`].
    pub faults: Vec<u64>,
    /// Per protocol rule, the runs in which it applied.
    pub rules: Vec<u64>,
    /// Per property, the runs in which it was checked.
    pub checked: Vec<u64>,
    /// Per property, the runs that violated it, whether or not they count as counterexamples.
    pub violated: Vec<u64>,
}

fn add(sums: &mut Vec<u64>, counts: impl Iterator<Item = u64>) {
    for (index, count) in counts.enumerate() {
        match sums.get_mut(index) {
            Some(sum) => *sum += count,
            None => sums.push(count),
        }
    }
}

impl Coverage {
    /// Adds one finished run to the counts.
    pub(super) fn record(&mut self, world: &dyn World, reached: &Triggers) {
        let scenario = world.scenario();
        self.runs += 1;
        self.cut_short += u64::from(!world.ended());
        self.leader_changes += u64::from(reached.leader_changes > 0);
        let has = |class: &FaultClass| {
            let mut script = scenario.script.iter();
            script.any(|action| {
                action.at <= world.now() && FaultClass::within(action, scenario) == Some(*class)
            })
        };
        add(
            &mut self.faults,
            FaultClass::ALL.iter().map(has).map(u64::from),
        );
        let rules = reached.counts().take(scenario.spec.rules.len());
        add(&mut self.rules, rules.map(|count| u64::from(count > 0)));
        let properties = || world.properties().iter();
        add(
            &mut self.checked,
            properties().map(|status| status.checked.into()),
        );
        add(
            &mut self.violated,
            properties().map(|status| (!status.holds()).into()),
        );
    }

    /// Adds the coverage of other runs of the same search.
    pub fn add(&mut self, other: &Self) {
        self.runs += other.runs;
        self.cut_short += other.cut_short;
        self.leader_changes += other.leader_changes;
        add(&mut self.faults, other.faults.iter().copied());
        add(&mut self.rules, other.rules.iter().copied());
        add(&mut self.checked, other.checked.iter().copied());
        add(&mut self.violated, other.violated.iter().copied());
    }

    /// Describes what the runs covered and what they did not, in translated sentences.
    #[must_use]
    pub fn describe(&self, search: &Search) -> Vec<String> {
        let spec = search.scenario.spec;
        let counted = |title: &str, runs: u64| format!("{title} ({runs})");
        let faults = FaultClass::ALL.iter().zip(&self.faults);
        let faults = faults.filter(|(_, runs)| **runs > 0);
        let faults = faults.map(|(class, runs)| counted(class.noun(), *runs));
        let changes = Some(self.leader_changes).filter(|runs| *runs > 0);
        let changes = changes.map(|runs| counted(t!("leader changes"), runs));
        // Lists the properties of the search whose count passes `wanted`.
        let properties = |counts: &[u64], wanted: fn(u64) -> bool| {
            let selected = search.scenario.properties().zip(counts);
            let selected = selected.filter(|(property, _)| {
                search
                    .property
                    .is_none_or(|requested| requested.name == property.name)
            });
            let selected = selected.filter(|(_, runs)| wanted(**runs));
            selected
                .map(|(property, runs)| match runs {
                    0 => spec.property_title(property.name),
                    _ => counted(&spec.property_title(property.name), *runs),
                })
                .collect::<Vec<_>>()
        };
        let unused = spec.rules.iter().zip(&self.rules);
        let unused = unused.filter(|(_, runs)| **runs == 0);
        // Each list becomes one sentence, unless it is empty.
        let mut lines = Vec::new();
        let mut add_line = |items: Vec<String>, sentence: fn(String) -> String| {
            lines.extend((!items.is_empty()).then(|| sentence(list(&items))));
        };
        add_line(faults.chain(changes).collect(), |some| {
            t!("Runs with {some}.", some)
        });
        let allowed = FaultClass::ALL.iter().zip(&self.faults);
        let absent =
            allowed.filter(|(class, runs)| **runs == 0 && search.faults.limit(**class) > 0);
        add_line(
            absent.map(|(class, _)| class.noun().into()).collect(),
            |some| t!("The fault model allows {some}, but no run had any.", some),
        );
        add_line(properties(&self.checked, |runs| runs > 0), |some| {
            t!("Runs that checked {some}.", some)
        });
        add_line(properties(&self.checked, |runs| runs == 0), |some| {
            t!("No run checked {some}.", some)
        });
        add_line(properties(&self.violated, |runs| runs > 0), |some| {
            t!(
                "Runs that violated a property which was not guaranteed in them: {some}. Name the property to see such a run.",
                some
            )
        });
        add_line(
            unused
                .map(|(rule, _)| spec.rule_term(rule.name).into())
                .collect(),
            |some| t!("Rules that never applied: {some}.", some),
        );
        if self.cut_short > 0 {
            lines.push(t!(
                "{runs:One run was|# runs were} too long, and checked only in part.",
                runs = self.cut_short
            ));
        }
        lines
    }
}
