//! Defines the moves of a search. Each move places one fault or request at a [`Trigger`], which is
//! an event of an earlier run.
//!
//! A move chooses its details at random, such as its victim and its duration, and returns script
//! actions as JSON. The choices favour the trigger's own node, its peer and the leader, so that the
//! fault is likely to affect what the protocol is doing at that moment. A value that is repeated in
//! a list of choices is chosen more often.

use super::FaultClass;
use super::rng::TrialRng;
use super::triggers::Trigger;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::parameter::ParameterType;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::primitives::membership::NodeFilter;
use quorumscope_engine::scenario::Scenario;
use serde_json::{Value, json};

/// A move: its fault class, if any, and the function that generates its script actions.
pub(super) type Move = (Option<FaultClass>, fn(&mut Placement<'_>) -> Vec<Value>);

/// All ordinary moves. A move that is listed twice is chosen twice as often.
pub(super) const ALL: &[Move] = &[
    (Some(FaultClass::Crashes), crash),
    (Some(FaultClass::Crashes), crash),
    (Some(FaultClass::StateLoss), lose_state),
    (Some(FaultClass::Byzantine), corrupt),
    (Some(FaultClass::Byzantine), corrupt),
    (Some(FaultClass::Partitions), isolate),
    (Some(FaultClass::Partitions), partition),
    (Some(FaultClass::Partitions), cut),
    (Some(FaultClass::Loss), lose),
    (Some(FaultClass::Delays), delay),
    (Some(FaultClass::Delays), reorder),
    (Some(FaultClass::Delays), time_out),
    (Some(FaultClass::Duplication), duplicate),
    (Some(FaultClass::Clocks), change_clock),
    (Some(FaultClass::Membership), change_members),
    (None, request),
];

/// The move that performs one of the system's own actions, such as a proposal.
pub(super) const OWN: Move = (None, perform);

/// Restarts servers without downtime. Systems driven by scripted actions, such as proposals, would
/// finish deciding before a longer outage ended.
pub(super) const REBOOT: Move = (Some(FaultClass::Crashes), reboot);

/// Crashes a node in mid-broadcast. Fault models with partitions get this from a `cut` and a crash.
pub(super) const PARTIAL_SEND: Move = (Some(FaultClass::Crashes), crash_while_sending);

/// Pauses a server for a while.
pub(super) const PAUSE: Move = (Some(FaultClass::Pauses), pause);

/// A move for fault models with several Byzantine nodes.
pub(super) const COLLUSION: Move = (Some(FaultClass::Byzantine), collude);

/// The moves of a short trial in which a system's own actions race each other.
pub(super) const RACE: [Move; 3] = [OWN, REBOOT, (Some(FaultClass::Delays), delay)];

/// Where and for how long a move acts.
pub(super) struct Placement<'a> {
    pub(super) rng: &'a mut TrialRng,
    pub(super) scenario: &'a Scenario,
    pub(super) trigger: Trigger,
    /// A duration of the order of the run's latencies or timers.
    pub(super) span: Span,
}

impl Placement<'_> {
    /// Picks a start time in milliseconds: just before the trigger event, so that the fault affects
    /// its messages, or just after it.
    fn start(&mut self) -> u64 {
        self.trigger.at.0 / 1000 + self.rng.between(0, 1)
    }

    /// Gives an action a start, and an end after [`Self::span`].
    fn lasting(&mut self, mut action: Value) -> Vec<Value> {
        let start = self.start();
        action["at_ms"] = start.into();
        action["until_ms"] = (start + self.length()).into();
        vec![action]
    }

    /// Completes an action on messages, usually limited to the trigger's kind. The action covers
    /// either the trigger's instant or a longer period.
    fn on_messages(&mut self, mut action: Value) -> Vec<Value> {
        if let Some(kind) = self.trigger.kind
            && !self.rng.one_in(4)
        {
            action["kinds"] = json!([kind]);
        }
        let start = self.trigger.at.0 / 1000;
        let length = self.rng.choose([1, self.length(), self.length()]);
        action["at_ms"] = start.into();
        action["until_ms"] = (start + length).into();
        vec![action]
    }

    fn length(&self) -> u64 {
        self.span.0.div_ceil(1000).max(1)
    }

    fn any_server(&mut self) -> u16 {
        self.rng.index(self.scenario.servers().into()) as u16
    }

    /// Picks the server to harm, which is usually the trigger's node, its peer or the leader.
    fn victim(&mut self) -> u16 {
        let Trigger { node, peer, .. } = self.trigger;
        let choices = [Some(node), Some(node), peer, self.trigger.leader, None];
        match self.rng.choose(choices) {
            Some(node) if node.0 < self.scenario.servers() => node.0,
            _ => self.any_server(),
        }
    }

    /// Picks a recipient: that of the trigger's message, any server, or `null` for all.
    fn recipient(&mut self) -> Value {
        let random_server = self.any_server();
        let peer = self.trigger.peer.map_or(random_server, |peer| peer.0);
        let chosen = self
            .rng
            .choose([Some(peer), Some(peer), Some(random_server), None]);
        chosen
            .filter(|recipient| *recipient != self.trigger.node.0)
            .into()
    }

    fn other_servers(&self, node: u16) -> Vec<u16> {
        let servers = 0..self.scenario.servers();
        servers.filter(|server| *server != node).collect()
    }

    /// Picks the two groups of a partition. The victim is alone, or its side has about a quorum of
    /// servers, or the complement of a quorum.
    fn sides(&mut self) -> Value {
        let victim = self.victim();
        let servers = usize::from(self.scenario.servers());
        let quorums = self.scenario.quorums();
        let quorum = quorums.map_or(servers / 2 + 1, |sizes| sizes.quorum as usize);
        let complement = servers.saturating_sub(quorum);
        let size = self
            .rng
            .choose([1, complement, quorum.saturating_sub(1), quorum]);
        let others = self.other_servers(victim);
        // The size includes the victim, and must leave a server for the other side.
        let mut victim_side = self
            .rng
            .sample(others, size.clamp(1, servers.max(2) - 1) - 1);
        victim_side.insert(
            victim_side.partition_point(|server| *server < victim),
            victim,
        );
        let mut other_side = self.other_servers(victim);
        other_side.retain(|server| !victim_side.contains(server));
        let clients = self.scenario.servers()..self.scenario.total_nodes();
        for client in clients.filter(|_| !self.scenario.spec.is_programmable()) {
            // A client in no group reaches both.
            match self.rng.between(0, 2) {
                0 => victim_side.push(client),
                1 => other_side.push(client),
                _ => {}
            }
        }
        json!([victim_side, other_side])
    }
}

/// Crashes a server, and usually restarts it later.
fn crash(placement: &mut Placement<'_>) -> Vec<Value> {
    let node = placement.victim();
    let start = placement.start();
    let mut actions = vec![json!({ "at_ms": start, "do": "crash", "node": node })];
    if !placement.rng.one_in(3) {
        actions.push(json!({ "at_ms": start + placement.length(), "do": "restart", "node": node }));
    }
    actions
}

/// Crashes the sender of the trigger's message in mid-broadcast, so that some servers miss it.
fn crash_while_sending(placement: &mut Placement<'_>) -> Vec<Value> {
    let node = placement.trigger.node.0;
    let start = placement.trigger.at.0 / 1000;
    let others = placement.other_servers(node);
    if placement.trigger.kind.is_none() || node >= placement.scenario.servers() || others.is_empty()
    {
        return Vec::new();
    }
    // Cut the links to some servers for one millisecond, and then crash the sender.
    let count = 1 + placement.rng.index(others.len());
    let end = start + 1;
    let cut = |to| json!({ "at_ms": start, "do": "cut", "from": node, "to": to, "until_ms": end });
    let crash = json!({ "at_ms": end, "do": "crash", "node": node });
    let missed = placement.rng.sample(others, count).into_iter();
    missed.map(cut).chain([crash]).collect()
}

/// Restarts one server, or all of its role one after another, without any downtime.
fn reboot(placement: &mut Placement<'_>) -> Vec<Value> {
    let victim = placement.victim();
    let start = placement.start();
    let membership = &placement.scenario.membership;
    let nodes = if placement.rng.one_in(2) {
        membership.nodes_of(membership.role_index(NodeId(victim)))
    } else {
        victim..victim + 1
    };
    let restart = |node| json!({ "at_ms": start, "do": "restart", "node": node });
    nodes.map(restart).collect()
}

fn lose_state(placement: &mut Placement<'_>) -> Vec<Value> {
    let keeps = placement.rng.choose(["nothing", "stale"]);
    vec![
        json!({ "at_ms": placement.start(), "do": "restart", "node": placement.victim(), "keeps": keeps }),
    ]
}

/// Makes a server Byzantine, with a random behaviour and random parameters for it.
fn corrupt(placement: &mut Placement<'_>) -> Vec<Value> {
    let behaviours = placement.scenario.spec.behaviours.iter().copied();
    // The `puppet` behaviour needs interactive input.
    let eligible = behaviours
        .filter(|behaviour| behaviour.by != NodeFilter::Requesting && behaviour.name != "puppet");
    let eligible: Vec<_> = eligible.collect();
    // Prefer the first behaviours in the list, which are the classic attacks.
    let prefix_length = placement.rng.choose([1, 3, eligible.len(), eligible.len()]);
    let Some(behaviour) = placement
        .rng
        .pick(&eligible[..prefix_length.min(eligible.len())])
    else {
        return Vec::new();
    };
    // Favour a traitor that acts from the start, and node 0.
    let start = placement.start();
    let start = placement.rng.choose([0, 0, start]);
    let node = placement.victim();
    let node = placement.rng.choose([0, node, node]);
    let mut action =
        json!({ "at_ms": start, "do": "corrupt", "node": node, "behaviour": behaviour.name });
    // Fill in every required parameter, and about half of the optional ones.
    for parameter in behaviour.parameters {
        if !parameter.is_required() && placement.rng.one_in(2) {
            continue;
        }
        let count = placement
            .rng
            .between(1, placement.scenario.servers().into()) as usize;
        let others = placement.other_servers(node);
        action[parameter.name] = match parameter.value_type {
            ParameterType::Groups => placement.sides(),
            ParameterType::Nodes => placement.rng.sample(others, count).into(),
            ParameterType::Kinds => json!([placement
                .rng
                .pick(placement.scenario.spec.kinds)
                .map(|kind| kind.name)]),
            ParameterType::Choice(names) => placement.rng.pick(names).into(),
            ParameterType::Span | ParameterType::Period => placement.length().into(),
            _ => continue,
        };
    }
    vec![action]
}

/// Makes the first leader withhold its messages for a while, and another node its accomplice.
fn collude(placement: &mut Placement<'_>) -> Vec<Value> {
    let mut actions = corrupt(placement);
    actions.retain(|action| action["node"] != 0);
    if !actions.is_empty() {
        actions.push(json!({ "do": "corrupt", "node": 0, "behaviour": "delay",
            "delay_ms": placement.length() }));
    }
    actions
}

fn isolate(placement: &mut Placement<'_>) -> Vec<Value> {
    let action =
        json!({ "do": "isolate", "node": placement.victim(), "hold": placement.rng.one_in(3) });
    placement.lasting(action)
}

fn partition(placement: &mut Placement<'_>) -> Vec<Value> {
    let action = json!({ "do": "partition", "groups": placement.sides(),
        "one_way": placement.rng.one_in(6), "hold": placement.rng.one_in(4) });
    placement.lasting(action)
}

fn cut(placement: &mut Placement<'_>) -> Vec<Value> {
    let action = json!({ "do": "cut", "from": placement.trigger.node.0, "to": placement.recipient(),
        "both": placement.rng.one_in(2) });
    placement.lasting(action)
}

fn lose(placement: &mut Placement<'_>) -> Vec<Value> {
    let action = if placement.rng.one_in(4) {
        json!({ "do": "omit", "per_mille": placement.rng.choose([200, 400, 600]) })
    } else {
        json!({ "do": "omit", "node": placement.trigger.node.0, "peer": placement.recipient() })
    };
    placement.on_messages(action)
}

fn delay(placement: &mut Placement<'_>) -> Vec<Value> {
    let action = json!({ "do": "slow", "from": placement.trigger.node.0, "to": placement.recipient(),
        "extra_ms": placement.length() });
    placement.on_messages(action)
}

fn reorder(placement: &mut Placement<'_>) -> Vec<Value> {
    let spread = placement.length().div_ceil(placement.rng.choose([1, 1, 3]));
    placement.span = placement.span.times(placement.rng.choose([1, 4]));
    placement.on_messages(json!({ "do": "reorder", "spread_ms": spread }))
}

fn time_out(placement: &mut Placement<'_>) -> Vec<Value> {
    let victim = placement.victim();
    let random_server = placement.any_server();
    vec![
        json!({ "at_ms": placement.start(), "do": "time-out", "node": placement.rng.choose([victim, random_server]) }),
    ]
}

/// Pauses a server. On resuming, a user's program handles its timers first, as it would under
/// Node.js. A built-in system may resume either way.
fn pause(placement: &mut Placement<'_>) -> Vec<Value> {
    let timers_first = placement.scenario.spec.is_programmable() || placement.rng.one_in(2);
    let mut action = json!({ "do": "pause", "node": placement.victim() });
    if timers_first {
        action["first"] = "timers".into();
    }
    placement.lasting(action)
}

fn duplicate(placement: &mut Placement<'_>) -> Vec<Value> {
    let from = placement.rng.choose([Some(placement.trigger.node.0), None]);
    let within = placement.length() * placement.rng.choose([1, 1, 8]);
    placement.on_messages(json!({ "do": "duplicate", "from": from, "within_ms": within }))
}

/// Sets a server's clock to a wrong time, or makes the clock drift.
fn change_clock(placement: &mut Placement<'_>) -> Vec<Value> {
    let node = placement.victim();
    if placement.scenario.spec.uses.clock && placement.rng.one_in(2) {
        let offset = placement.length().cast_signed() * placement.rng.choose([-1, 1, 10]);
        let start = placement.start();
        return vec![
            json!({ "at_ms": start, "do": "set-clock", "node": node, "offset_ms": offset }),
        ];
    }
    // Drifts add up, and all the moves of a trial together must not stop a clock.
    let ppm = placement.rng.choose([-100_000, -50_000, 50_000, 3_000_000]);
    placement.lasting(json!({ "do": "drift", "node": node, "ppm": ppm }))
}

/// Asks the leader to hand over, or to change the members to all servers or all but one or two.
fn change_members(placement: &mut Placement<'_>) -> Vec<Value> {
    let start = placement.start();
    let servers = placement.scenario.servers();
    if placement.rng.one_in(5) {
        return vec![json!({ "at_ms": start, "do": "hand-over", "to": placement.any_server() })];
    }
    let count = servers.saturating_sub(placement.rng.choose([0, 1, 1, 2]));
    let members = placement
        .rng
        .sample((0..servers).collect(), count.max(1).into());
    vec![json!({ "at_ms": start, "do": "members", "members": members })]
}

fn request(placement: &mut Placement<'_>) -> Vec<Value> {
    let clients: Vec<u16> =
        (placement.scenario.servers()..placement.scenario.total_nodes()).collect();
    let offset = placement.rng.choose([Span::ZERO, placement.span]);
    let start = (placement.trigger.at + offset).0.div_ceil(1000);
    vec![
        json!({ "at_ms": start, "do": placement.rng.choose(["read", "write"]),
        "client": placement.rng.pick(&clients) }),
    ]
}

/// Performs one of the system's own actions, with random arguments.
fn perform(placement: &mut Placement<'_>) -> Vec<Value> {
    let spec = placement.scenario.spec;
    let membership = &placement.scenario.membership;
    let Some(declared_action) = placement.rng.pick(spec.actions) else {
        return Vec::new();
    };
    let offset = placement.rng.choose([Span::ZERO, placement.span]);
    let start = (placement.trigger.at + offset).0.div_ceil(1000);
    let mut action = json!({ "at_ms": start, "do": declared_action.name });
    let peers: Vec<u16> = membership.peers().collect();
    for parameter in declared_action.parameters {
        action[parameter.name] = match parameter.value_type {
            ParameterType::Node(among) => {
                let eligible = membership.matching(among);
                let eligible = eligible.filter(|node| {
                    parameter.name != "node"
                        || placement.scenario.lets_perform(declared_action, *node)
                });
                json!(placement.rng.pick(&eligible.collect::<Vec<_>>()))
            }
            // Choose a bare majority, or one node fewer, to minimize the overlap of quorums.
            ParameterType::Nodes if !placement.rng.one_in(3) => {
                let majority = peers.len() / 2 + 1;
                let count = placement.rng.choose([majority, majority, majority - 1]);
                placement.rng.sample(peers.clone(), count.max(1)).into()
            }
            ParameterType::Choice(names) if spec.varied_choices.contains(&parameter.name) => {
                placement.rng.pick(names).into()
            }
            // Operations conflict only if they share few values.
            ParameterType::Choice(names)
                if spec.conflicting_choices.contains(&parameter.name)
                    && placement.rng.one_in(2) =>
            {
                let names = if names.is_empty() { &["A", "B"] } else { names };
                placement.rng.pick(&names[..names.len().min(2)]).into()
            }
            _ if !parameter.is_required() => continue,
            ParameterType::TEXT => json!(char::from(b'A' + placement.rng.index(26) as u8)),
            ParameterType::Choice(names) => placement.rng.pick(names).into(),
            ParameterType::Number { min, max } => {
                max.min(min + placement.rng.index(20) as i64).into()
            }
            _ => continue,
        };
    }
    vec![action]
}
