//! Summarises the faults of a run, in the terms that theoretical guarantees depend on.
//!
//! [`FaultAssumptions`] records which nodes are Byzantine, which have lost state, and which are
//! available and connected. Each property uses this summary to decide whether theory guarantees it.
//! This module also writes the sentences with which the page explains a missing guarantee.

mod history;

use history::History;

pub use history::FaultEffect;
pub(crate) use history::effect;

use crate::base::quorum::Quorums;
use crate::base::time::{Span, Time};
use crate::check::condition::NodeCondition;
use crate::check::property::{Guarantee, Property};
use crate::fault::{Family, FaultInjection, names};
use crate::model::parameter::{Args, DefaultValue, Parameter, ParameterType};
use crate::model::protocol::NodeId;
use crate::model::removable;
use crate::network::LinkFaultKind;
use crate::primitives::membership::Membership;
use crate::scenario::Scenario;
use crate::text::template::{Fields, say};
use crate::world::{BegunAction, World};
use crate::{t, text};

/// The largest number of nodes for which each link is examined. With more nodes, connectivity is
/// derived from the sides of partitions.
const MAX_PAIRS: usize = 128;

/// The reason why nothing is guaranteed if any node's messages may be corrupted undetected.
const UNDETECTED_CORRUPTION: &str =
    "Messages are corrupted in transit, and no checksum detects it: any node may appear Byzantine.";

/// The reason why nothing is guaranteed if more nodes have their messages corrupted than the
/// quorums tolerate.
const TOO_MUCH_CORRUPTION: &str = "A node's messages are corrupted, and no checksum detects it. That counts as a Byzantine fault, \
    and the run has more of those than its quorums tolerate.";

/// The setting that changes how many traitors it takes to fool a client.
///
/// The engine declares this setting because the guarantee of correct replies, which all voting
/// systems share, depends on it. See [`FaultAssumptions::accepted_replies`].
///
/// In a system that does not list the setting, it reads as off. A system that lists it must supply
/// the default stated in the description, because that default depends on the system's own
/// settings.
pub const REPLY_QUORUM: Parameter = Parameter::setting(
    "reply_quorum",
    "Reply quorum",
    "Clients wait for a quorum of matching replies instead of f + 1, so a read-only request sees \
            every completed write. The cost is waiting for slower replicas. Default: on with read-only \
            requests.",
    ParameterType::Flag,
    DefaultValue::Flag(false),
);

/// Whether liveness is guaranteed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LivenessExpectation {
    /// Liveness is guaranteed.
    Guaranteed,
    /// Liveness is not guaranteed while the network is partitioned.
    NotWhilePartitioned,
    /// Liveness is not guaranteed.
    None,
}

/// The faults among the servers of a run, and the guarantees that remain.
#[derive(Clone, Debug, PartialEq)]
pub struct FaultAssumptions {
    /// The quorum sizes. In a system that uses no quorums, a quorum is all nodes.
    pub quorums: Quorums,
    /// Whether the system uses quorums. If not, no guarantee depends on them.
    pub uses_quorums: bool,
    /// The noun for a server, singular and plural.
    pub names: (&'static str, &'static str),
    /// The number of Byzantine servers that are not merely silent.
    pub active_byzantine: u32,
    /// The number of Byzantine servers, including silent ones.
    pub byzantine: u32,
    /// The number of servers that lost persistent state in a restart, excluding those in
    /// `active_byzantine`.
    pub state_loss_count: u32,
    /// The servers that `state_loss_count` counts.
    pub state_loss_nodes: Vec<NodeId>,
    /// Whether any server lost persistent state in a restart, Byzantine ones included.
    pub lost: bool,
    /// The number of non-Byzantine servers that are down.
    pub down: u32,
    /// Whether any fault other than crashes and Byzantine nodes has acted, even if it has ended.
    pub disturbed: bool,
    /// Whether the script has requested a membership change.
    pub changed: bool,
    /// The upper bound on message latency without faults, including queueing under load. `None` if
    /// latency is unbounded.
    pub max_latency: Option<Span>,
    /// The extra delay, if exactly one slowdown is ongoing and it affects just one direction.
    pub one_way_delay: Option<Span>,
    /// How many servers have a clock that has drifted or was set.
    pub faulty_clocks: u32,
    /// The number of correct servers that are up, are not silenced, and have lost no state.
    pub available: u32,
    /// The size of the largest fully connected group found among the `available` servers.
    pub largest_connected: u32,
    /// The names of the behaviours of Byzantine clients.
    pub client_behaviours: Vec<&'static str>,
    /// The nodes and their roles.
    pub membership: Membership,
    /// The system's settings, with defaults filled in.
    pub settings: Args,
    /// The workload, with defaults filled in.
    pub workload: Args,
    /// Why the settings void all guarantees of the protocol, if they do.
    pub void_reason: Option<&'static str>,
    /// Whether channels are FIFO.
    pub is_fifo: bool,
    /// What the faults have done so far. This is empty unless the assumptions come from a run.
    history: History,
}

impl FaultAssumptions {
    /// Derives the assumptions from the current state of a run.
    #[must_use]
    pub fn of(world: &dyn World) -> Self {
        let scenario = world.scenario();
        let now = world.now();
        let mut acted = world.begun_actions();
        acted.retain(|begun| begun.has_acted);
        let mut active_byzantine = 0;
        let mut byzantine = 0;
        let mut faulty_clocks = 0;
        let mut state_loss_nodes = Vec::new();
        let mut correct = Vec::new();
        let mut down = 0;
        let mut any_state_lost = false;
        // Count the faults of each server.
        for node in (0..scenario.servers()).map(NodeId) {
            let status = world.node_status(node);
            let behaviour = scenario.behaviour_of(node, now);
            byzantine += u32::from(behaviour.is_some());
            faulty_clocks += u32::from(status.ahead != 0 || clock_changed(scenario, node, now));
            any_state_lost |= status.stale;
            down += u32::from(behaviour.is_none() && !status.up);
            // A server falls into at most one of these groups. A silent traitor is not active, but
            // is not correct either.
            match behaviour {
                Some(behaviour_name) if behaviour_name != "silent" => active_byzantine += 1,
                _ if status.stale => state_loss_nodes.push(node),
                None if NodeCondition::of(world, node).is_correct() => correct.push(node),
                _ => {}
            }
        }
        Self {
            quorums: scenario.votes(),
            uses_quorums: scenario.quorums().is_some(),
            names: names(scenario),
            active_byzantine,
            byzantine,
            state_loss_count: state_loss_nodes.len() as u32,
            state_loss_nodes,
            lost: any_state_lost,
            down,
            disturbed: acted.iter().any(|begun| disturbs(begun.action)),
            changed: acted.iter().any(|begun| {
                let mut parameters = begun.action.fault.parameters.iter();
                parameters.any(|parameter| parameter.value_type == ParameterType::Members)
            }),
            max_latency: scenario
                .latency
                .upper_bound()
                .map(|bound| bound + scenario.excused_wait(world.queueing().0)),
            one_way_delay: one_way_delay(&acted),
            faulty_clocks,
            available: correct.len() as u32,
            largest_connected: largest_connected(world, &correct),
            client_behaviours: (scenario.servers()..scenario.total_nodes())
                .filter_map(|client| scenario.behaviour_of(NodeId(client), now))
                .collect(),
            membership: scenario.membership,
            settings: scenario.settings.clone(),
            workload: scenario.workload.clone(),
            is_fifo: scenario.is_fifo(),
            history: History::default(),
            void_reason: void_reason(scenario)
                .or_else(|| unbounded_corruption(scenario, &acted, now)),
        }
        .with_history(world, &acted, &[])
        .amended(world)
    }

    /// Lets the system adjust the assumptions through the hook in its `Spec`.
    fn amended(mut self, world: &dyn World) -> Self {
        (world.scenario().spec.assumptions)(world, &mut self);
        self
    }

    /// Returns the assumptions for a scenario with the given number of Byzantine servers and no
    /// other fault.
    #[must_use]
    pub fn with_byzantine(scenario: &Scenario, active_byzantine: u32) -> Self {
        let quorums = scenario.votes();
        let available = quorums.n.saturating_sub(active_byzantine);
        Self {
            quorums,
            uses_quorums: scenario.quorums().is_some(),
            names: names(scenario),
            active_byzantine,
            byzantine: active_byzantine,
            state_loss_count: 0,
            state_loss_nodes: Vec::new(),
            lost: false,
            down: 0,
            disturbed: false,
            changed: false,
            max_latency: scenario
                .latency
                .upper_bound()
                .map(|bound| bound + scenario.processing()),
            one_way_delay: None,
            faulty_clocks: 0,
            available,
            largest_connected: available,
            client_behaviours: Vec::new(),
            membership: scenario.membership,
            settings: scenario.settings.clone(),
            workload: scenario.workload.clone(),
            void_reason: void_reason(scenario),
            is_fifo: scenario.is_fifo(),
            history: History::default(),
        }
    }

    /// Returns whether theory guarantees a property under these assumptions.
    #[must_use]
    pub fn guarantee(&self, property: &Property) -> Guarantee {
        match self.void_reason {
            Some(why) => Guarantee::Never(t(why).into()),
            None => self.allowing_for_overload(property),
        }
    }

    /// Returns how many servers may contradict their earlier messages, because they lie or have
    /// lost state.
    #[must_use]
    pub const fn unreliable(&self) -> u32 {
        self.active_byzantine + self.state_loss_count
    }

    /// Returns whether agreement is guaranteed.
    #[must_use]
    pub const fn safe(&self) -> bool {
        !self.uses_quorums || self.quorums.safe_with(self.unreliable())
    }

    /// Returns whether liveness is guaranteed.
    #[must_use]
    pub const fn progress(&self) -> LivenessExpectation {
        if !self.uses_quorums {
            return LivenessExpectation::Guaranteed;
        }
        match (self.safe(), self.quorums.live_with(self.available)) {
            (true, true) if self.quorums.live_with(self.largest_connected) => {
                LivenessExpectation::Guaranteed
            }
            (true, true) => LivenessExpectation::NotWhilePartitioned,
            _ => LivenessExpectation::None,
        }
    }

    /// Returns a warning sentence for each guarantee that does not apply.
    #[must_use]
    pub fn warnings(&self) -> Vec<String> {
        let mut warnings = Vec::new();
        warnings.extend(self.void_reason.map(|why| t(why).into()));
        warnings.extend(self.safety_warning());
        if self.safe() {
            warnings.extend(self.liveness_warning());
        }
        warnings.extend(self.reply_warning());
        warnings
    }

    /// Returns whether theory guarantees agreement, and if not, why.
    #[must_use]
    pub fn agreement(&self) -> Guarantee {
        match self.safety_warning() {
            None => Guarantee::Promised,
            Some(why) if self.quorums.overlap() <= 0 => Guarantee::Never(why),
            Some(why) => Guarantee::NotNow(why),
        }
    }

    /// Returns whether theory guarantees that clients accept only results that a correct node
    /// computed.
    #[must_use]
    pub fn reply_guarantee(&self) -> Guarantee {
        self.reply_warning()
            .map_or(Guarantee::Promised, Guarantee::NotNow)
    }

    /// Returns whether theory guarantees that every request gets a response.
    #[must_use]
    pub fn liveness_guarantee(&self) -> Guarantee {
        let why = self.safety_warning().or_else(|| self.liveness_warning());
        why.map_or(Guarantee::Promised, Guarantee::NotNow)
    }

    /// Explains why correct nodes may execute different requests, or returns `None` if they cannot.
    fn safety_warning(&self) -> Option<String> {
        let may_be_disjoint = self.quorums.overlap() <= 0;
        if self.safe() || !may_be_disjoint && self.unreliable() == 0 {
            return None;
        }
        // If standard Byzantine quorums would tolerate these faults, blame the quorum size.
        // Otherwise, blame the number of faults.
        let standard = Quorums::byzantine(self.quorums.n);
        let template = if may_be_disjoint {
            "Two quorums of {quorum} out of {n} need not intersect: correct {many} may execute different \
                requests."
        } else if standard.safe_with(self.unreliable()) {
            self.small_overlap_template()
        } else {
            self.too_many_faults_template()
        };
        Some(self.render(template))
    }

    /// Explains why a client may accept a result that no correct node computed, if that can happen.
    fn reply_warning(&self) -> Option<String> {
        let template = "A client accepts {answers:# reply|# matching replies}, and the Byzantine nodes alone can \
            send that many.";
        (self.uses_quorums && self.active_byzantine >= self.accepted_replies())
            .then(|| self.render(template))
    }

    /// Returns how many matching replies convince a client. This is f + 1, or a quorum if a quorum
    /// is smaller or [`REPLY_QUORUM`] is on.
    #[must_use]
    pub fn accepted_replies(&self) -> u32 {
        if self.settings.flag(REPLY_QUORUM.name) {
            self.quorums.quorum
        } else {
            self.quorums.weak().min(self.quorums.quorum)
        }
    }

    /// Returns the template of the safety warning for quorums that are too small: they may overlap
    /// only in unreliable nodes, although standard Byzantine quorums would tolerate that many.
    const fn small_overlap_template(&self) -> &'static str {
        match (
            self.quorums.overlap(),
            self.active_byzantine,
            self.state_loss_count,
        ) {
            (1, 1, 0) => {
                "Two quorums of {quorum} out of {n} may overlap in a single {one}, which may be the \
                    Byzantine one: correct {many} may execute different requests."
            }
            (1, _, 0) => {
                "Two quorums of {quorum} out of {n} may overlap in a single {one}, which may be Byzantine: \
                    correct {many} may execute different requests."
            }
            (1, 0, _) => {
                "Two quorums of {quorum} out of {n} may overlap in a single {one}, which may have lost \
                    persistent state: correct {many} may execute different requests."
            }
            (1, ..) => {
                "Two quorums of {quorum} out of {n} may overlap in a single {one}, which may be Byzantine or \
                    have lost persistent state: correct {many} may execute different requests."
            }
            (_, _, 0) => {
                "Two quorums of {quorum} out of {n} may overlap in only {shared} {many}, all among the \
                    {liars:# Byzantine node|# Byzantine nodes}: correct {many} may execute different requests."
            }
            (_, 0, _) => {
                "Two quorums of {quorum} out of {n} may overlap in only {shared} {many}, all among the \
                    {forgetful} {forgot} that lost persistent state: correct {many} may execute different \
                    requests."
            }
            _ => {
                "Two quorums of {quorum} out of {n} may overlap in only {shared} {many}, all among the \
                    {liars:# Byzantine node|# Byzantine nodes} and {forgetful} {forgot} that lost persistent \
                    state: correct {many} may execute different requests."
            }
        }
    }

    /// Returns the template of the safety warning for more unreliable nodes than standard quorums
    /// tolerate.
    const fn too_many_faults_template(&self) -> &'static str {
        match (self.active_byzantine, self.state_loss_count) {
            (_, 0) => {
                "With {liars:# Byzantine node|# Byzantine nodes} among {n}, two quorums may overlap only in \
                    Byzantine nodes: correct {many} may execute different requests."
            }
            (0, _) => {
                "With {forgetful} {forgot} out of {n} having lost persistent state, two quorums may overlap \
                    only there: correct {many} may execute different requests."
            }
            _ => {
                "With {liars:# Byzantine node|# Byzantine nodes} and {forgetful} {forgot} that lost \
                    persistent state among {n}, two quorums may overlap only in those: correct {many} may \
                    execute different requests."
            }
        }
    }

    /// Explains why liveness is not guaranteed, or returns `None` if it is.
    ///
    /// The sentence quotes no number of voters. The number that users see comes from
    /// `analysis::voters`, and theory asks more of a voter than that count does.
    fn liveness_warning(&self) -> Option<String> {
        let template = match self.progress() {
            LivenessExpectation::Guaranteed => return None,
            LivenessExpectation::NotWhilePartitioned => {
                "No quorum of {quorum} is fully connected, so liveness is not guaranteed."
            }
            LivenessExpectation::None if self.available == 0 => {
                "No correct {one} is available, and a quorum needs {quorum}: nothing can be committed."
            }
            LivenessExpectation::None => {
                "Too few {many} are correct and available for a quorum of {quorum}: liveness is not \
                    guaranteed."
            }
        };
        Some(self.render(template))
    }

    /// Fills a template with the numbers of this run.
    fn render(&self, template: &str) -> String {
        let (one, many) = self.names;
        let state_loss_noun = if self.state_loss_count == 1 {
            one
        } else {
            many
        };
        let shared = self.quorums.overlap().unsigned_abs();
        let fields = Fields::new(&self.membership)
            .number("n", self.quorums.n)
            .number("quorum", self.quorums.quorum)
            .number("answers", self.accepted_replies())
            .number("shared", shared)
            .number("liars", self.active_byzantine)
            .number("forgetful", self.state_loss_count)
            .text("forgot", state_loss_noun)
            .text("one", one)
            .text("many", many);
        say(template, &fields).text
    }
}

/// Returns the reason why the protocol has no guarantees, if a setting turns it into such a
/// variant.
fn void_reason(scenario: &Scenario) -> Option<&'static str> {
    let mut parameters = scenario.spec.parameters.iter();
    let voiding = parameters.find(|parameter| match parameter.name {
        removable::SETTING => removable::removed(&scenario.settings).is_some(),
        name => !parameter.voids_guarantees.is_empty() && scenario.settings.flag(name),
    });
    voiding.map(|parameter| parameter.voids_guarantees)
}

/// Returns the reason why nothing is guaranteed, if undetected corruption affects the messages of
/// all nodes, or of more nodes than the quorums tolerate.
///
/// A node whose messages are corrupted appears Byzantine, so it counts towards f. A smaller quorum
/// lowers the number of such nodes that is tolerated.
fn unbounded_corruption(
    scenario: &Scenario,
    acted: &[BegunAction<'_>],
    now: Time,
) -> Option<&'static str> {
    let mut affected = Vec::new();
    for action in acted
        .iter()
        .map(|begun| begun.action)
        .filter(|action| action.delivers_corruption(scenario.spec))
    {
        // A corruption that names no node may affect the messages of every node.
        let Some(node) = action.args.node("node") else {
            return Some(UNDETECTED_CORRUPTION);
        };
        affected.extend(Some(node).filter(|node| !affected.contains(node)));
    }
    // Count each faulty node once, even if it is both Byzantine and affected by corruption.
    let others = || {
        scenario
            .byzantine_by(now)
            .filter(|node| !affected.contains(node))
    };
    let faulty = (affected.len() + others().count()) as u32;
    let exceeds = |sizes: Quorums| faulty > sizes.f || !sizes.safe_with(faulty);
    (!affected.is_empty() && scenario.quorums().is_some_and(exceeds)).then_some(TOO_MUCH_CORRUPTION)
}

/// Computes [`FaultAssumptions::one_way_delay`]. Two slowdowns may cancel each other out, so the
/// result is `None` unless there is exactly one.
fn one_way_delay(acted: &[BegunAction<'_>]) -> Option<Span> {
    let mut slowdowns = (acted.iter())
        .filter(|begun| begun.action.fault.name == names::SLOW && begun.ended.is_none());
    let args = &slowdowns.next()?.action.args;
    let has_direction = args.node("from").or(args.node("to")).is_some() && !args.flag("both");
    args.span("extra_ms")
        .filter(|delay| *delay > Span::ZERO && has_direction && slowdowns.next().is_none())
}

/// Returns whether a node's clock has drifted or been set by `now`, even if it shows the true time
/// again.
fn clock_changed(scenario: &Scenario, node: NodeId, now: Time) -> bool {
    scenario.script.iter().any(|action| {
        let changes = |parameter| {
            action
                .args
                .number(parameter)
                .is_some_and(|amount| amount != 0)
        };
        let changes_clock = match action.fault.name {
            names::DRIFT => changes("ppm"),
            names::SET_CLOCK => changes("offset_ms"),
            _ => false,
        };
        changes_clock && action.at <= now && action.args.node("node") == Some(node)
    })
}

/// Returns whether a script action is a fault other than a crash or a Byzantine node.
fn disturbs(action: &FaultInjection) -> bool {
    let fault = action.fault;
    match fault.family {
        Family::Byzantine | Family::Control => false,
        // A fault with a duration ends eventually, and a restarted node has missed messages.
        Family::Node => {
            fault.has_duration
                || fault
                    .parameters
                    .iter()
                    .any(|parameter| parameter.value_type == ParameterType::Disk)
        }
        _ => true,
    }
}

/// Returns the system's noun for a server, in the singular and the plural.
fn names(scenario: &Scenario) -> (&'static str, &'static str) {
    let serving = scenario.spec.roles.iter().find(|role| role.serves);
    let nodes = (text!("node"), text!("nodes"));
    serving.map_or(nodes, |role| (role.noun(), role.nouns()))
}

/// Returns the size of the largest fully connected group among `correct` that a greedy search
/// finds. The search starts from up to 8 different nodes.
fn largest_connected(world: &dyn World, correct: &[NodeId]) -> u32 {
    let side = |node: &NodeId| world.node_status(*node).side;
    let mut impairments = world.impairments().into_iter();
    // A cut that holds back some kinds of message appears as a slow link, but counts as severed.
    let has_broken_links = impairments
        .any(|impairment| matches!(impairment.kind, LinkFaultKind::Cut | LinkFaultKind::Lossy))
        || (world.ongoing_faults().iter()).any(|(_, action)| action.fault.name == names::CUT);
    if !has_broken_links && correct.iter().all(|node| side(node).is_none()) {
        return correct.len() as u32;
    }
    // In a large cluster, compare only the sides of the partition, instead of examining each link.
    let reach = |a: NodeId, b: NodeId| match correct.len() {
        ..=MAX_PAIRS => !world.severed(a, b) && !world.severed(b, a),
        _ => side(&a).is_none() || side(&b).is_none() || side(&a) == side(&b),
    };
    // Grow a group from `start` by adding each node that is connected to all members so far.
    let around = |start: &NodeId| {
        let mut group = vec![*start];
        for node in correct {
            if node != start && group.iter().all(|other| reach(*node, *other)) {
                group.push(*node);
            }
        }
        group.len() as u32
    };
    // Spread the starting nodes evenly over the list.
    let starts = correct.iter().step_by(correct.len().div_ceil(8).max(1));
    starts.map(around).max().unwrap_or(0)
}
