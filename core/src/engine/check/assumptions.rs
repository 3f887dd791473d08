//! What can be expected of a run as it stands: who lies, forgets, is left, is together.
//!
//! Promises say from this when theory gives them, and pages say why not.

use crate::engine::base::quorum::Quorums;
use crate::engine::base::time::{Span, Time};
use crate::engine::check::property::{Guarantee, Property};
use crate::engine::fault::{Family, FaultInjection};
use crate::engine::model::knob::{Args, KnobType};
use crate::engine::model::membership::Membership;
use crate::engine::model::protocol::NodeId;
use crate::engine::network::LinkFaultKind;
use crate::engine::scenario::Scenario;
use crate::engine::text::template::{Fields, say};
use crate::engine::world::World;
use crate::{t, text};

/// Among more nodes than this, only the sides of a partition are looked at.
const MOST_PAIRS: usize = 128;

/// Why theory gives nothing where messages of any node may be damaged and pass for true.
const SPOILT: &str =
    "Messages are corrupted in transit, and no checksum detects it: any node may appear Byzantine.";

/// What may be hoped for of progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LivenessExpectation {
    /// It is promised.
    Promised,
    /// Not as long as the network is cut.
    NotWhileCut,
    /// It is not promised.
    None,
}

/// The nodes that serve by what can be expected of them, and what follows.
#[derive(Clone, Debug, PartialEq)]
pub struct FaultAssumptions {
    /// The vote counts; all nodes where nothing is decided by votes.
    pub quorums: Quorums,
    /// Whether anything is decided by votes: where nothing is, theory takes nothing back for them.
    pub by_votes: bool,
    /// What one of the nodes that serve is called, and several.
    pub names: (&'static str, &'static str),
    /// Traitors that do more than say nothing.
    pub liars: u32,
    /// All traitors, those that say nothing with them.
    pub traitors: u32,
    /// Honest ones that were restarted with less than they had.
    pub forgetful: u32,
    /// Which ones those are.
    pub forgot: Vec<NodeId>,
    /// Whether any node was restarted with less than it had, those that lie by now among them.
    pub lost: bool,
    /// Honest ones that are down.
    pub gone: u32,
    /// Whether anything but traitors and crashes has come over the run: what was lost stays lost.
    pub disturbed: bool,
    /// Whether others take part than at the start.
    pub changed: bool,
    /// The longest that a message takes where nothing slows it; none if there is no longest.
    pub slowest: Option<Span>,
    /// How many clocks do not show the time: they ran too fast or too slow, or were set.
    pub adrift: u32,
    /// Those that follow the protocol and can be heard.
    pub left: u32,
    /// The most of those that all reach one another.
    pub together: u32,
    /// What those who only ask do as traitors, by name.
    pub askers_lie: Vec<&'static str>,
    /// Who takes part.
    pub cast: Membership,
    /// The system's settings, their defaults filled in.
    pub settings: Args,
    /// What is asked, its defaults filled in.
    pub workload: Args,
    /// Why theory gives nothing to the protocol as it is set, if that is so.
    pub broken: Option<&'static str>,
}

impl FaultAssumptions {
    /// Looks at a run as it stands.
    #[must_use]
    pub fn of(world: &dyn World) -> Self {
        let (scenario, now) = (world.scenario(), world.now());
        let (mut liars, mut traitors, mut adrift, mut forgot) = (0, 0, 0, Vec::new());
        let (mut good, mut gone, mut lost) = (Vec::new(), 0, false);
        for node in (0..scenario.servers()).map(NodeId) {
            let condition = world.node_status(node);
            let behaviour = scenario.behaviour_of(node, now);
            traitors += u32::from(behaviour.is_some());
            adrift += u32::from(condition.ahead != 0 || clock_changed(scenario, node, now));
            lost |= condition.stale;
            gone += u32::from(behaviour.is_none() && !condition.up);
            match behaviour {
                Some(lie) if lie != "silent" => liars += 1,
                _ if condition.stale => forgot.push(node),
                None if condition.up && !condition.silent => good.push(node),
                _ => {}
            }
        }
        Self {
            quorums: scenario.votes(),
            by_votes: scenario.quorums().is_some(),
            names: names(scenario),
            liars,
            traitors,
            forgetful: forgot.len() as u32,
            forgot,
            lost,
            gone,
            disturbed: scenario
                .script
                .iter()
                .any(|order| order.at <= now && disturbs(order)),
            changed: scenario.script.iter().any(|order| {
                let mut knobs = order.fault.knobs.iter();
                order.at <= now && knobs.any(|knob| knob.takes == KnobType::Members)
            }),
            slowest: scenario.latency.longest(),
            adrift,
            left: good.len() as u32,
            together: together(world, &good),
            askers_lie: (scenario.servers()..scenario.total_nodes())
                .filter_map(|client| scenario.behaviour_of(NodeId(client), now))
                .collect(),
            cast: scenario.cast,
            settings: scenario.settings.clone(),
            workload: scenario.workload.clone(),
            broken: broken(scenario).or_else(|| {
                let mut script = scenario.script.iter();
                let spoilt = script.any(|order| order.at <= now && order.spoils_all());
                spoilt.then_some(SPOILT)
            }),
        }
    }

    /// What is to be expected where so many nodes lie and all others can be heard.
    #[must_use]
    pub fn with_liars(scenario: &Scenario, liars: u32) -> Self {
        let quorums = scenario.votes();
        let left = quorums.n.saturating_sub(liars);
        Self {
            quorums,
            by_votes: scenario.quorums().is_some(),
            names: names(scenario),
            liars,
            traitors: liars,
            forgetful: 0,
            forgot: Vec::new(),
            lost: false,
            gone: 0,
            disturbed: false,
            changed: false,
            slowest: scenario.latency.longest(),
            adrift: 0,
            left,
            together: left,
            askers_lie: Vec::new(),
            cast: scenario.cast,
            settings: scenario.settings.clone(),
            workload: scenario.workload.clone(),
            broken: broken(scenario),
        }
    }

    /// Whether theory gives a promise here.
    #[must_use]
    pub fn gives(&self, property: &Property) -> Guarantee {
        match self.broken {
            Some(why) => Guarantee::Never(t(why).into()),
            None => (property.given)(self),
        }
    }

    /// How many nodes may contradict what they said.
    #[must_use]
    pub const fn unreliable(&self) -> u32 {
        self.liars + self.forgetful
    }

    /// Whether agreement is promised.
    #[must_use]
    pub const fn safe(&self) -> bool {
        !self.by_votes || self.quorums.safe_with(self.unreliable())
    }

    /// What may be hoped for of progress.
    #[must_use]
    pub const fn progress(&self) -> LivenessExpectation {
        if !self.by_votes {
            return LivenessExpectation::Promised;
        }
        match (self.safe(), self.quorums.live_with(self.left)) {
            (true, true) if self.quorums.live_with(self.together) => LivenessExpectation::Promised,
            (true, true) => LivenessExpectation::NotWhileCut,
            _ => LivenessExpectation::None,
        }
    }

    /// What may go wrong, in words, where theory gives less than everything.
    #[must_use]
    pub fn warnings(&self) -> Vec<String> {
        let mut says = Vec::new();
        says.extend(self.broken.map(|why| t(why).into()));
        says.extend(self.danger());
        if self.safe() {
            says.extend(self.standstill());
        }
        says.extend(self.bought());
        says
    }

    /// Whether theory gives agreement.
    #[must_use]
    pub fn agreement(&self) -> Guarantee {
        match self.danger() {
            None => Guarantee::Promised,
            Some(why) if self.quorums.overlap() <= 0 => Guarantee::Never(why),
            Some(why) => Guarantee::NotNow(why),
        }
    }

    /// Whether theory gives that clients accept only what an honest node computed.
    #[must_use]
    pub fn answer(&self) -> Guarantee {
        self.bought().map_or(Guarantee::Promised, Guarantee::NotNow)
    }

    /// Whether theory gives that all who ask are answered.
    #[must_use]
    pub fn progress_given(&self) -> Guarantee {
        let why = self.danger().or_else(|| self.standstill());
        why.map_or(Guarantee::Promised, Guarantee::NotNow)
    }

    /// Why honest nodes may execute different requests.
    fn danger(&self) -> Option<String> {
        let apart = self.quorums.overlap() <= 0;
        if self.safe() || !apart && self.unreliable() == 0 {
            return None;
        }
        let by_theory = Quorums::byzantine(self.quorums.n);
        let template = match by_theory.safe_with(self.unreliable()) {
            _ if apart => {
                "Two quorums of {quorum} out of {n} need not intersect: correct {many} may execute different \
                    requests."
            }
            true => self.may_share(),
            false => self.have_in_common(),
        };
        Some(self.told(template))
    }

    /// Why a client may believe what no honest node computed.
    fn bought(&self) -> Option<String> {
        let template = "A client accepts {answers:# reply|# matching replies}, and the Byzantine nodes alone can \
            send that many.";
        (self.by_votes && !self.quorums.vouches_with(self.liars)).then(|| self.told(template))
    }

    /// That two quorums may share none but those who may contradict what they said, where there are
    /// no more of them than theory allows.
    const fn may_share(&self) -> &'static str {
        match (self.quorums.overlap(), self.liars, self.forgetful) {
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

    /// The same where there are more of them than theory allows.
    const fn have_in_common(&self) -> &'static str {
        match (self.liars, self.forgetful) {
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

    /// Why nothing may be decided.
    fn standstill(&self) -> Option<String> {
        let template = match self.progress() {
            LivenessExpectation::Promised => return None,
            LivenessExpectation::NotWhileCut => {
                "The network is partitioned: at most {together} of {n} {many} reach one another, and a \
                    quorum needs {quorum}. Liveness is not guaranteed until it heals."
            }
            LivenessExpectation::None if self.left == 0 => {
                "No correct {one} is available, and a quorum needs {quorum}: nothing can be committed."
            }
            LivenessExpectation::None => {
                "Only {left} of {n} {many} {left:is|are} correct and available, and a quorum needs {quorum}: \
                    liveness is not guaranteed."
            }
        };
        Some(self.told(template))
    }

    /// A sentence about this run.
    fn told(&self, template: &str) -> String {
        let (one, many) = self.names;
        let forgot = if self.forgetful == 1 { one } else { many };
        let shared = self.quorums.overlap().unsigned_abs();
        let fields = Fields::new(&self.cast)
            .number("n", self.quorums.n)
            .number("quorum", self.quorums.quorum)
            .number("answers", self.quorums.weak())
            .number("shared", shared)
            .number("left", self.left)
            .number("together", self.together)
            .number("liars", self.liars)
            .number("forgetful", self.forgetful)
            .text("forgot", forgot)
            .text("one", one)
            .text("many", many);
        say(template, &fields).text
    }
}

/// Why the protocol as it is set is another one, which promises nothing.
fn broken(scenario: &Scenario) -> Option<&'static str> {
    let mut knobs = scenario.spec.knobs.iter();
    let set = knobs.find(|knob| !knob.breaks.is_empty() && scenario.settings.flag(knob.name));
    set.map(|knob| knob.breaks)
}

/// Whether a node's clock has drifted or was set by now, even if it shows true time again.
fn clock_changed(scenario: &Scenario, node: NodeId, now: Time) -> bool {
    scenario.script.iter().any(|order| {
        let changes = |knob| order.args.number(knob).is_some_and(|by| by != 0);
        let clock = match order.fault.name {
            "drift" => changes("ppm"),
            "set-clock" => changes("offset_ms"),
            _ => false,
        };
        clock && order.at <= now && order.args.node("node") == Some(node)
    })
}

/// Whether an order does more than stop a node, or turn it traitor.
fn disturbs(order: &FaultInjection) -> bool {
    let fault = order.fault;
    match fault.family {
        Family::Byzantine | Family::Control => false,
        // What lasts is over some time, and who comes back has missed something.
        Family::Node => fault.lasts || fault.knobs.iter().any(|knob| knob.takes == KnobType::Disk),
        _ => true,
    }
}

/// What one node that serves is called, and several.
fn names(scenario: &Scenario) -> (&'static str, &'static str) {
    let serving = scenario.spec.roles.iter().find(|role| role.serves);
    let nodes = (text!("node"), text!("nodes"));
    serving.map_or(nodes, |role| (role.noun(), role.nouns()))
}

/// The most of these nodes that all reach one another, as far as a look from each of them finds.
fn together(world: &dyn World, good: &[NodeId]) -> u32 {
    let side = |node: &NodeId| world.node_status(*node).side;
    let mut ills = world.impairments().into_iter();
    let broken = ills.any(|i| matches!(i.ill, LinkFaultKind::Cut | LinkFaultKind::Lossy));
    if !broken && good.iter().all(|node| side(node).is_none()) {
        return good.len() as u32;
    }
    let reach = |a: NodeId, b: NodeId| match good.len() {
        ..=MOST_PAIRS => !world.severed(a, b) && !world.severed(b, a),
        _ => side(&a).is_none() || side(&b).is_none() || side(&a) == side(&b),
    };
    let around = |start: &NodeId| {
        let mut group = vec![*start];
        for node in good {
            if node != start && group.iter().all(|other| reach(*node, *other)) {
                group.push(*node);
            }
        }
        group.len() as u32
    };
    let starts = good.iter().step_by(good.len().div_ceil(8).max(1));
    starts.map(around).max().unwrap_or(0)
}

#[cfg(test)]
mod tests;
