//! Sets up attacks: Byzantine behaviours, together with the circumstances that they need in order
//! to act.
//!
//! Making an arbitrary node Byzantine often changes nothing. For example, a behaviour may act only
//! at the leader, or only with several clients. A system therefore declares an [`Occasion`] for
//! such a behaviour, which chooses the traitors and adds the necessary clients, settings and script
//! actions.
//!
//! An attack is a function of the behaviour, the number of traitors and the rest of the scenario,
//! so the order in which these are set does not matter. A scenario has no special marker for an
//! attack: it consists of ordinary script actions and settings, and is recognised by them.

use crate::base::table::lookup;
use crate::base::time::Time;
use crate::fault::behaviours::TWO_FACED;
use crate::fault::{FaultInjection, actions};
use crate::model::parameter::{Args, Value};
use crate::model::protocol::NodeId;
use crate::primitives::membership::NodeFilter;
use crate::scenario::resize::{is_initial_corruption, resized};
use crate::scenario::{Scenario, action_from_value, tolerance};

/// What a system declares about its Byzantine behaviours.
#[derive(Clone, Copy, Debug)]
pub struct Attacks {
    /// The few simple behaviours at the top of the menu, starting with the default.
    pub leading: &'static [&'static str],
    /// The occasions that behaviours need. A behaviour without an occasion is given to the last
    /// servers.
    pub occasions: &'static [Occasion],
    /// The behaviours that can stay idle, each with a sentence that says what it needs in order to
    /// act.
    pub needs: &'static [(&'static str, &'static str)],
    /// A behaviour that needs no special role, such as leader. A traitor that cannot act on the
    /// chosen behaviour gets this one instead.
    pub follower_lie: Option<&'static str>,
}

/// Which servers become Byzantine.
#[derive(Clone, Copy, Debug)]
pub enum Traitors {
    /// The highest-numbered servers first, so that the initial leader is chosen last.
    Last,
    /// The server that the function returns, and then the highest-numbered servers.
    LedBy(fn(&Scenario) -> u16),
    /// The server with this number and its successors, which become leader in turn.
    From(u16),
}

/// The circumstances in which some behaviours deviate from the protocol.
///
/// An occasion should make no further node faulty, and must not depend on the latency.
#[derive(Clone, Copy, Debug)]
pub struct Occasion {
    /// The names of the behaviours that need this occasion.
    pub behaviours: &'static [&'static str],
    /// A short sentence that says what the occasion sets up.
    pub description: &'static str,
    /// Who the traitors are.
    pub traitors: Traitors,
    /// Returns the name and value of an argument to give to the behaviour, if any.
    pub argument: fn(&Scenario) -> Option<(&'static str, Value)>,
    /// The minimum number of clients, or [`Self::ONE_EACH`].
    pub clients: u16,
    /// A setting and the value to give it. The setting is changed only if it has its default value.
    pub setting: Option<(&'static str, &'static Value)>,
    /// Returns further script actions, as JSON.
    pub script: fn(&Scenario) -> Vec<serde_json::Value>,
}

impl Occasion {
    /// The occasion in which the last servers are the traitors and nothing else changes. Use it as
    /// the base of a struct update.
    pub const NONE: Self = Self {
        behaviours: &[],
        description: "",
        traitors: Traitors::Last,
        argument: |_| None,
        clients: 0,
        setting: None,
        script: |_| Vec::new(),
    };

    /// A value for `clients` that asks for as many clients as there are servers.
    pub const ONE_EACH: u16 = u16::MAX;

    fn least_clients(&self, scenario: &Scenario) -> u16 {
        match self.clients {
            Self::ONE_EACH => scenario.servers(),
            count => count,
        }
    }

    /// Returns the occasion's script actions, leaving out those for which the cluster is too small.
    fn actions(&self, scenario: &Scenario) -> Vec<FaultInjection> {
        let mut actions = Vec::new();
        for entry in &(self.script)(scenario) {
            let action = action_from_value(entry, scenario, "").ok();
            let is_client = |node| scenario.membership.is_client(node);
            actions
                .extend(action.filter(|action| !action.args.node("node").is_some_and(is_client)));
        }
        actions
    }

    /// Adds the occasion's clients, setting and actions to a scenario.
    fn add_to(&self, scenario: &mut Scenario) {
        let clients = self.least_clients(scenario);
        if scenario.clients() < clients {
            set_clients(scenario, Some(clients));
        }
        if let Some((name, value)) = self.setting {
            let spec = scenario.spec;
            let settings = &scenario.settings;
            if spec.with(settings, name, None) == *settings {
                scenario.settings = spec.with(settings, name, Some(value.clone()));
            }
        }
        for (index, action) in self.actions(scenario).into_iter().enumerate() {
            scenario.script.insert(index, action);
        }
    }

    /// Removes the occasion from a scenario, but keeps any part of it that has since been changed.
    fn remove_from(&self, scenario: &mut Scenario) {
        for action in self.actions(scenario) {
            if let Some(index) = scenario
                .script
                .iter()
                .position(|existing| *existing == action)
            {
                scenario.script.remove(index);
            }
        }
        if let Some((name, value)) = self.setting
            && scenario.settings.0.get(name) == Some(value)
        {
            scenario.settings = scenario.spec.with(&scenario.settings, name, None);
        }
        if self.clients > 0 && scenario.clients() == self.least_clients(scenario) {
            set_clients(scenario, None);
        }
    }
}

/// Sets the number of clients, or restores the default if `count` is `None`. Does nothing if the
/// script needs more clients.
fn set_clients(scenario: &mut Scenario, count: Option<u16>) {
    let roles = scenario.spec.roles;
    // The clients are the last role.
    let client_role = roles.len() - 1;
    let membership = scenario.membership.with(
        client_role,
        count.unwrap_or(roles[client_role].default_count),
    );
    let (changed, lost) = resized(scenario, membership, &[]);
    if lost.is_empty() {
        *scenario = changed;
    }
}

impl Traitors {
    /// Chooses the first `count` servers in this order that `filter` allows and that can be
    /// corrupted.
    fn choose(self, scenario: &Scenario, filter: NodeFilter, count: usize) -> Vec<NodeId> {
        let servers = scenario.servers();
        let mut chosen = Vec::new();
        // Rank 0 is the leader's place. For `Last`, that rank gives an ID beyond the servers, which
        // is skipped.
        for rank in 0..=servers {
            let node = NodeId(match self {
                Self::From(first) => (first + rank) % servers.max(1),
                Self::LedBy(leader) if rank == 0 => leader(scenario),
                Self::Last | Self::LedBy(_) => servers - rank,
            });
            let allows = |filter| scenario.membership.allows(node, filter);
            let fits = node.0 < servers && allows(filter) && allows(NodeFilter::Corruptible);
            if fits && chosen.len() < count && !chosen.contains(&node) {
                chosen.push(node);
            }
        }
        chosen
    }
}

/// Returns the actions that make servers Byzantine from the start.
fn corruptions(scenario: &Scenario) -> impl Iterator<Item = &FaultInjection> {
    let script = scenario.script.iter();
    script.filter(|action| is_initial_corruption(action, &scenario.membership))
}

impl Attacks {
    /// The declarations of a system whose behaviours need no occasion.
    pub const NONE: Self = Self {
        leading: &["silent"],
        occasions: &[],
        needs: &[],
        follower_lie: None,
    };

    fn occasion(&self, behaviour: &str) -> &'static Occasion {
        let mut occasions = self.occasions.iter();
        let found = occasions.find(|occasion| occasion.behaviours.contains(&behaviour));
        found.unwrap_or(&Occasion::NONE)
    }

    /// Returns the behaviour to give to `node`. This is `wanted` if the node's role lets it act on
    /// that behaviour, given the scenario's other traitors. Otherwise it is the system's
    /// `follower_lie`, if there is one.
    #[must_use]
    pub fn behaviour_for(
        &self,
        scenario: &Scenario,
        node: NodeId,
        wanted: &'static str,
    ) -> &'static str {
        let traitors = self.occasion(wanted).traitors;
        let needs_special_role =
            !matches!(traitors, Traitors::Last) && lookup(self.needs, wanted).is_some();
        // A two-faced follower runs as twins, which hear different proposals only if the leader is
        // two-faced too.
        let can_act = traitors
            .choose(scenario, NodeFilter::Any, 1)
            .iter()
            .any(|leader| {
                *leader == node
                    || wanted == TWO_FACED.name
                        && scenario.behaviour_of(*leader, Time::ZERO) == Some(wanted)
            });
        self.follower_lie
            .filter(|_| needs_special_role && !can_act)
            .unwrap_or(wanted)
    }

    /// Returns the scenario without its initial traitors and their occasion.
    #[must_use]
    pub fn without_traitors(&self, scenario: &Scenario) -> Scenario {
        let mut changed = tolerance::lowered(scenario);
        let script = &mut changed.script;
        script.retain(|action| !is_initial_corruption(action, &scenario.membership));
        if let Some(Args(args)) = corruptions(scenario)
            .next()
            .map(|corruption| &corruption.args)
            && let Some(Value::Name(behaviour)) = args.get("behaviour")
        {
            let occasion = self.occasion(behaviour);
            let argument = (occasion.argument)(scenario);
            // An occasion with an argument was set up only if the traitor has that argument.
            if argument.is_none_or(|(name, _)| args.contains_key(name)) {
                occasion.remove_from(&mut changed);
            }
        }
        changed
    }

    /// Returns a scenario in which `count` servers have `behaviour` from the start. The new
    /// occasion replaces that of any former attack, and other faults stay.
    #[must_use]
    pub fn with_traitors(&self, scenario: &Scenario, count: usize, behaviour: &str) -> Scenario {
        let mut changed = self.without_traitors(scenario);
        let (Some(behaviour), Some(fault)) =
            (scenario.spec.behaviour(behaviour), actions::find("corrupt"))
        else {
            return changed;
        };
        let occasion = self.occasion(behaviour.name);
        let chosen = occasion.traitors.choose(&changed, behaviour.by, count);
        if !chosen.is_empty() {
            occasion.add_to(&mut changed);
            changed = tolerance::raised(&changed, chosen.len()).unwrap_or(changed);
        }
        // Put a `corrupt` action for each traitor at the start of the script. Inserting them in
        // reverse leaves them in ascending order.
        let mut args = Args::default();
        args.0.insert("behaviour", Value::Name(behaviour.name));
        if let Some((name, value)) = (occasion.argument)(&changed) {
            args.0.insert(name, value);
        }
        let servers = (0..changed.servers()).map(NodeId);
        for node in servers.rev().filter(|node| chosen.contains(node)) {
            args.0.insert("node", Value::Node(node));
            changed
                .script
                .insert(0, FaultInjection::new(fault, args.clone()));
        }
        changed
    }

    /// Works like [`Self::with_traitors`], but also removes all other script actions.
    #[must_use]
    pub fn with_only_traitors(
        &self,
        scenario: &Scenario,
        count: usize,
        behaviour: &str,
    ) -> Scenario {
        let mut without_script = self.without_traitors(scenario);
        without_script.script.clear();
        self.with_traitors(&without_script, count, behaviour)
    }

    /// Returns the number of traitors and their behaviour, if [`Self::with_traitors`] would set
    /// them up exactly as the scenario has them.
    fn recognize(&self, scenario: &Scenario) -> Option<(usize, &'static str)> {
        let behaviour = corruptions(scenario).next()?.args.name("behaviour")?;
        let count = corruptions(scenario).count();
        (self.with_traitors(scenario, count, behaviour) == *scenario).then_some((count, behaviour))
    }

    /// Returns the untranslated description of the occasion that the scenario contains unchanged,
    /// if any.
    #[must_use]
    pub fn description(&self, scenario: &Scenario) -> Option<&'static str> {
        let (_, behaviour) = self.recognize(scenario)?;
        Some(self.occasion(behaviour).description).filter(|text| !text.is_empty())
    }

    /// Returns the scenario with `count` nodes in the role at index `role`.
    ///
    /// An unchanged attack is set up again for the new number of servers. Traitors that were chosen
    /// by hand stay where they are. See [`resized`] for the other adjustments.
    #[must_use]
    pub fn with_count(
        &self,
        scenario: &Scenario,
        role: usize,
        count: u16,
        weight_lists: &[&'static str],
    ) -> Scenario {
        let resize = |scenario: &Scenario| {
            resized(
                scenario,
                scenario.membership.with(role, count),
                weight_lists,
            )
            .0
        };
        match self.recognize(scenario) {
            Some((traitor_count, behaviour)) if scenario.spec.roles[role].serves => {
                let resized_without_attack = resize(&self.without_traitors(scenario));
                self.with_traitors(&resized_without_attack, traitor_count, behaviour)
            }
            _ => resize(scenario),
        }
    }
}
