//! Shrinks a failing run until no further fault, request or node can be removed.
//!
//! The shrinker lists simplifications of the best scenario so far, and runs them one by one. A
//! candidate that still violates the property becomes the new best, and the list is made anew.
//!
//! The result is a local minimum: no single simplification keeps the violation, but a shorter
//! counterexample of another shape may exist. If a [`SecondSearch`] then finds a better violation,
//! that violation is shrunk instead.

use super::classify::{self, Basis};
use super::second_search::SecondSearch;
use super::sliced_run::SlicedRun;
use super::{Counterexample, FaultClass, Finding, Search, explanation};
use quorumscope_engine::base::shrinking::removals;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::check::property::Property;
use quorumscope_engine::fault::{FaultInjection, NodeArgument};
use quorumscope_engine::model::parameter::{self, Value};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::removable;
use quorumscope_engine::network::latency::Latency;
use quorumscope_engine::scenario::{Scenario, action_from_value};
use quorumscope_engine::t;
use quorumscope_engine::world::World;
use serde_json::json;
use std::rc::Rc;
use std::task::{Poll, ready};

/// The event budget for retrying smaller scenarios with other seeds. Retrying helps because a
/// removed fault may have mattered only by shifting the run's random choices.
const EVENTS_FOR_SEEDS: u64 = 2_000_000;
const MAX_SEEDS: u64 = 100;
/// The maximum number of nodes per role, counted from the last, whose removal is tried.
const MAX_NODES: usize = 8;

/// A shrinking in progress, which proceeds a run at a time.
#[derive(Debug)]
pub struct Shrinking {
    search: Search,
    property: &'static Property,
    /// Why the best scenario is a counterexample; a smaller one needs as strong a reason.
    basis: Basis,
    best: Scenario,
    /// The simplifications of `best`: first those that remove something.
    candidates: Vec<Scenario>,
    /// A stack of the remaining attempts: an index into `candidates`, and optionally another seed.
    left: Vec<(usize, Option<u64>)>,
    /// The number of the original failing run, and its event count.
    origin: (u64, u64),
    second: Option<SecondSearch>,
    /// Whether the second search is still to come.
    may_search: bool,
    scope: Scope,
    /// The run in progress, and the candidate that it tries. The replay of the finding itself has
    /// no candidate.
    running: Option<(SlicedRun, Option<Scenario>)>,
    /// The events of the finding's run and of all candidates so far.
    events: u64,
}

/// What shrinking may change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Scope {
    Everything,
    AllButServers,
    /// Only the end of the run, and which actions its script has.
    Script,
}

impl Shrinking {
    /// Starts from a finding of this search.
    #[must_use]
    pub fn new(search: &Search, finding: &Finding) -> Self {
        let mut shrinking = Self::start(search, finding);
        shrinking.step();
        shrinking
    }

    /// As [`Self::new`], but leaves even the replay of the finding to [`Self::advance`].
    #[must_use]
    pub fn start(search: &Search, finding: &Finding) -> Self {
        Self {
            search: search.clone(),
            property: finding.property,
            basis: Basis::Guaranteed,
            best: finding.scenario.clone(),
            candidates: Vec::new(),
            left: Vec::new(),
            origin: (finding.run, 0),
            second: None,
            may_search: true,
            scope: Scope::Everything,
            running: Some((SlicedRun::new(&finding.scenario, false), None)),
            events: 0,
        }
    }

    /// Starts from a run that violates a property, and only ends it earlier and removes actions.
    #[must_use]
    pub fn of_script(scenario: &Scenario, property: &'static Property) -> Self {
        let mut search = Search::new(scenario);
        search.property = Some(property);
        let finding = Finding {
            run: 0,
            scenario: search.scenario.clone(),
            property,
        };
        Self {
            scope: Scope::Script,
            ..Self::start(&search, &finding).only_this_finding()
        }
    }

    /// Keeps the number of servers, and leaves out the second search.
    #[must_use]
    pub const fn with_all_servers(mut self) -> Self {
        self.scope = Scope::AllButServers;
        self.only_this_finding()
    }

    /// Returns the number of events in the finished runs, not counting the second search.
    #[must_use]
    pub const fn events(&self) -> u64 {
        self.events
    }

    /// Returns the smallest failing run so far, as a finding.
    pub(super) fn finding(&self) -> Finding {
        Finding {
            run: self.run(),
            scenario: self.best.clone(),
            property: self.property,
        }
    }

    /// Leaves out the second search for a better counterexample.
    #[must_use]
    pub const fn only_this_finding(mut self) -> Self {
        self.may_search = false;
        self
    }

    /// Returns the smallest failing scenario so far.
    #[must_use]
    pub const fn best(&self) -> &Scenario {
        &self.best
    }

    /// Returns the property that the scenario violates.
    #[must_use]
    pub const fn property(&self) -> &'static Property {
        self.property
    }

    /// Returns the number, counted from 0, of the run that is being shrunk. This is the finding's
    /// run, unless the second search has found a better one.
    #[must_use]
    pub const fn run(&self) -> u64 {
        self.origin.0
    }

    /// Returns a translated label if theory allows this violation even in the correct protocol.
    #[must_use]
    pub fn allowance(&self) -> Option<String> {
        (self.basis != Basis::Guaranteed).then(|| allowance_in(&self.best).into())
    }

    /// Tries one simplification, or one run of the second search. Returns `false` when nothing is
    /// left to try.
    pub fn step(&mut self) -> bool {
        loop {
            if let Poll::Ready(has_more) = self.advance(&mut |_| ()) {
                return has_more;
            }
        }
    }

    /// Does a short slice of [`Self::step`], and returns its result once the run is over.
    /// `on_smaller` sees the finished run of each simplification that is kept.
    pub fn advance(&mut self, on_smaller: &mut dyn FnMut(&dyn World)) -> Poll<bool> {
        let Some((mut run, candidate)) = self.running.take() else {
            return self.start_next();
        };
        if !run.advance() {
            self.running = Some((run, candidate));
            return Poll::Pending;
        }
        let world = run.world();
        self.events += world.events();
        // The replay of the finding sets the basis. A candidate is kept only if it fails with at
        // least as strong a basis.
        match (
            candidate,
            classify::basis(&self.search, world, self.property),
        ) {
            (None, basis) => {
                (self.basis, self.origin.1) = (basis.unwrap_or(Basis::Requested), world.events());
                self.plan(world);
            }
            (Some(candidate), Some(basis)) if basis <= self.basis => {
                (self.best, self.basis) = (candidate, basis);
                self.plan(world);
                on_smaller(world);
            }
            _ => {}
        }
        Poll::Ready(true)
    }

    /// Starts the run of the next candidate, unless that candidate is invalid. After the last
    /// candidate, continues with the second search.
    fn start_next(&mut self) -> Poll<bool> {
        let Some((index, seed)) = self.left.pop() else {
            return self.search_again();
        };
        let candidate = changed(&self.candidates[index], |reseeded| {
            reseeded.seed = seed.unwrap_or(reseeded.seed);
        });
        // Round-trip through the parser, so that the result is a valid scenario.
        let candidate = Scenario::from_value(&candidate.canonical()).ok();
        let Some(candidate) =
            candidate.filter(|parsed| *parsed != self.best && self.allows(parsed))
        else {
            return Poll::Ready(true);
        };
        self.running = Some((SlicedRun::new(&candidate, false), Some(candidate)));
        Poll::Pending
    }

    fn allows(&self, candidate: &Scenario) -> bool {
        match self.scope {
            Scope::Script => true,
            Scope::AllButServers if candidate.servers() != self.best.servers() => false,
            _ => self.search.faults.admits(candidate) && !self.is_degenerate(candidate),
        }
    }

    /// Returns the smallest failing scenario so far, with its explanation.
    #[must_use]
    pub fn counterexample(&self) -> Counterexample {
        explanation::explain(&self.best, self.property)
    }

    /// Advances the second search. If that finds a better counterexample, shrinking starts again
    /// from there.
    fn search_again(&mut self) -> Poll<bool> {
        if std::mem::take(&mut self.may_search) {
            let (run, events) = self.origin;
            self.second = self
                .narrowed()
                .map(|search| SecondSearch::new(search, run, events));
        }
        let Some(second) = self.second.as_mut().filter(|search| !search.is_over()) else {
            return Poll::Ready(false);
        };
        let Some(finding) = ready!(second.advance()) else {
            return Poll::Ready(true);
        };
        *self = Self::start(&self.search, &finding).only_this_finding();
        Poll::Pending
    }

    /// Returns a narrower search, if a better counterexample may exist: one that violates a
    /// guaranteed property, uses only simple faults, and concerns the property that the removed
    /// rule protects.
    fn narrowed(&self) -> Option<Search> {
        let mut search = self.search.clone();
        search.guaranteed_only = true;
        if self.basis != Basis::Guaranteed {
            return Some(search);
        }
        search.faults = search.faults.simple();
        search.property = search.property.or(search.protected);
        let is_other_property = search
            .property
            .is_some_and(|property| property.name != self.property.name);
        (is_other_property || !search.faults.admits(&self.best)).then_some(search)
    }

    /// Returns whether a candidate's cluster is too small to tolerate a fault, and so to show what
    /// the removed rule is for.
    fn is_degenerate(&self, candidate: &Scenario) -> bool {
        let tolerates = |scenario: &Scenario| {
            scenario
                .quorums()
                .map_or(scenario.servers() > 1, |quorums| quorums.f > 0)
        };
        removable::removed(&candidate.settings).is_some()
            && tolerates(&self.best)
            && !tolerates(candidate)
    }

    /// Queues the simplifications to try: first an earlier end, so that later changes cannot delay
    /// the violation; then removals, cosmetic changes, and finally the removals with other seeds.
    fn plan(&mut self, world: &dyn World) {
        let best = &self.best;
        let given = &self.search.scenario;
        let (mut candidates, removals) = match self.scope {
            Scope::Script => (without_actions(best), 0),
            Scope::Everything | Scope::AllButServers => simplifications(best, given),
        };
        let mut statuses = world.properties().iter();
        let status = statuses.find(|status| status.promise.name == self.property.name);
        let violated_at = status
            .and_then(|status| status.witnesses.first())
            .map(|witness| witness.at);
        // End the run 200 to 300 ms after the violation, at a multiple of 100 ms.
        let end = violated_at.map_or(best.until, |at| Time((at.0 / 100_000 + 3) * 100_000));
        // Try as many seeds as the budget allows, given that each seed repeats all removals.
        let cost = if best.spec.is_programmable() {
            super::programs::EVENT_COST
        } else {
            1
        };
        let events = world.events().max(1) * cost * removals.max(1) as u64;
        let seeds = 1..=(EVENTS_FOR_SEEDS / events).min(MAX_SEEDS);
        let reseeded = seeds.flat_map(|seed| (0..removals).map(move |index| (index, Some(seed))));
        let plain = (0..candidates.len()).map(|index| (index, None));
        // The earlier end is appended to the candidates below, so its index is their present
        // number. The list is reversed because it serves as a stack.
        self.left = std::iter::once((candidates.len(), None))
            .chain(plain)
            .chain(reseeded)
            .collect();
        self.left.reverse();
        candidates.push(changed(best, |shorter| {
            shorter.until = end.min(shorter.until);
        }));
        self.candidates = candidates;
    }
}

/// Returns the label for a violation that theory allows in this scenario.
pub(super) fn allowance_in(scenario: &Scenario) -> &'static str {
    match removable::removed(&scenario.settings) {
        Some(_) => t!(
            "Theory allows this violation under these settings and faults, but with the rule in place this run avoids it."
        ),
        None => t!("Theory allows this violation under these settings and faults."),
    }
}

/// Returns all candidates apart from an earlier end, and how many of them remove something. The
/// removals come first.
fn simplifications(best: &Scenario, given: &Scenario) -> (Vec<Scenario>, usize) {
    let mut candidates = without_complex_faults(best);
    candidates.extend(without_actions(best));
    candidates.extend(with_fewer_requests(best));
    candidates.extend(without_nodes(best));
    candidates.extend(as_given(best, given));
    let removals = candidates.len();
    candidates.extend(with_plainer_actions(best));
    candidates.push(changed(best, |candidate| {
        candidate.script.sort_by_key(|action| action.at);
    }));
    candidates.push(changed(best, |candidate| candidate.seed = given.seed));
    (candidates, removals)
}

fn changed(scenario: &Scenario, change: impl FnOnce(&mut Scenario)) -> Scenario {
    let mut changed = scenario.clone();
    change(&mut changed);
    changed
}

/// Returns candidates without any clock or membership faults, or with one such fault replaced by a
/// forced timeout, which may have been its only effect.
fn without_complex_faults(scenario: &Scenario) -> Vec<Scenario> {
    let is_complex =
        |action: &FaultInjection| FaultClass::of(action).is_some_and(FaultClass::is_complex);
    let actions = scenario.script.iter().enumerate();
    let replaced =
        actions
            .filter(|(_, action)| is_complex(action))
            .filter_map(|(index, action)| {
                let node = action.args.node("to").or(action.args.node("node"))?;
                let timeout =
                    json!({ "at_ms": action.at.0 / 1000, "do": "time-out", "node": node.0 });
                let timeout = action_from_value(&timeout, scenario, "").ok()?;
                Some(changed(scenario, |candidate| {
                    candidate.script[index] = timeout;
                }))
            });
    let without = changed(scenario, |candidate| {
        candidate.script.retain(|action| !is_complex(action));
    });
    let candidates = std::iter::once(without).chain(replaced);
    candidates
        .filter(|candidate| candidate != scenario)
        .collect()
}

/// Returns candidates that remove a part of the script.
fn without_actions(scenario: &Scenario) -> Vec<Scenario> {
    let without = |range| changed(scenario, |candidate| drop(candidate.script.drain(range)));
    removals(scenario.script.len()).map(without).collect()
}

fn with_fewer_requests(scenario: &Scenario) -> Vec<Scenario> {
    let requests = scenario.workload.number("requests").unwrap_or(0);
    let mut fewer = vec![0, 1, requests / 2, requests - 1];
    fewer.retain(|count| (0..requests).contains(count));
    fewer.dedup();
    let with = |count| {
        changed(scenario, |candidate| {
            candidate
                .workload
                .0
                .insert("requests", Value::Number(count));
        })
    };
    fewer.into_iter().map(with).collect()
}

/// Returns candidates that remove the second half of a large role, or one of a role's last nodes.
fn without_nodes(scenario: &Scenario) -> Vec<Scenario> {
    let mut candidates = Vec::new();
    for (role, nodes) in scenario.membership.role_ranges() {
        if nodes.len() > MAX_NODES {
            let half = nodes.clone().rev().take(nodes.len() / 2);
            candidates.push(half.fold(scenario.clone(), |smaller, node| {
                without_node(&smaller, node)
            }));
        }
        if nodes.len() > role.bounds.0.into() {
            let last_nodes = nodes.rev().take(MAX_NODES);
            candidates.extend(last_nodes.map(|node| without_node(scenario, node)));
        }
    }
    candidates
}

/// Removes a node with the actions on it, and renumbers the nodes after it.
fn without_node(scenario: &Scenario, gone: u16) -> Scenario {
    let gone = NodeId(gone);
    // Renumbers a node, and returns whether it remains.
    let renumber = |node: &mut NodeId| {
        let stays = *node != gone;
        if matches!(NodeArgument::decode(*node), NodeArgument::Fixed(fixed) if fixed > gone) {
            node.0 -= 1;
        }
        stays
    };
    // An action is dropped if the removed node is one of its single arguments. A list of nodes only
    // loses that member.
    let keeps = |action: &mut FaultInjection| {
        action.args.0.iter_mut().all(|(_, value)| match value {
            Value::Node(node) => renumber(node),
            Value::Nodes(nodes) => {
                nodes.retain_mut(renumber);
                true
            }
            Value::Groups(groups) => {
                groups
                    .iter_mut()
                    .for_each(|group| group.retain_mut(renumber));
                groups.retain(|group| !group.is_empty());
                true
            }
            _ => true,
        })
    };
    changed(scenario, |candidate| {
        let role = candidate.membership.role_index(gone);
        candidate.membership = candidate
            .membership
            .with(role, candidate.membership.count(role) - 1);
        candidate.script.retain_mut(keeps);
        if let Latency::Regions(regions) = &mut candidate.latency
            && gone.index() < regions.of.len()
        {
            Rc::make_mut(regions).of.remove(gone.index());
        }
    })
}

/// Returns candidates that restore the latency model, or one workload setting, of the user's
/// scenario.
fn as_given(scenario: &Scenario, given: &Scenario) -> Vec<Scenario> {
    let parameters = scenario.spec.workload;
    let settings = parameters
        .iter()
        .filter(|parameter| parameter.name != "requests");
    let reset = settings.map(|parameter| {
        let value = given.workload.0.get(parameter.name).cloned();
        changed(scenario, |candidate| {
            candidate.workload =
                parameter::with(parameters, &candidate.workload, parameter.name, value);
        })
    });
    let latency = changed(scenario, |candidate| {
        candidate.latency = given.latency.clone();
    });
    let latency = latency.with_timeouts_following(scenario);
    // Keep regional latencies, which the search never varies, and constant ones, which are
    // simplest.
    let latency = (!matches!(scenario.latency, Latency::Regions(_) | Latency::Constant(_)))
        .then_some(latency);
    let candidates = latency.into_iter().chain(reset);
    candidates.filter(|latency| latency != scenario).collect()
}

/// Returns candidates that simplify one action: they drop an option, drop its end, or round its
/// times.
fn with_plainer_actions(scenario: &Scenario) -> Vec<Scenario> {
    let mut candidates = Vec::new();
    for (index, action) in scenario.script.iter().enumerate() {
        let mut add = |change: &dyn Fn(&mut FaultInjection)| {
            candidates.push(changed(scenario, |candidate| {
                change(&mut candidate.script[index]);
            }));
        };
        for option in ["hold", "one_way", "both"] {
            if action.args.0.contains_key(option) {
                add(&|edited| drop(edited.args.0.remove(option)));
            }
        }
        add(&|edited| edited.until = None);
        add(&|edited| edited.at = Time::ZERO);
        // Round the start down and the end up, to 100 ms or to 10 ms.
        for grid_micros in [100_000, 10_000] {
            add(&|edited| edited.at = Time(edited.at.0 / grid_micros * grid_micros));
            add(&|edited| {
                edited.until = edited
                    .until
                    .map(|end| Time(end.0.next_multiple_of(grid_micros)));
            });
        }
    }
    candidates
}
