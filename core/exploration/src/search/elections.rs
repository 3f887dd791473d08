//! Generates a random schedule of forced elections: for each round a candidate, requests and
//! partitions.
//!
//! Bugs of leader-based replication need several leaders in a row to be cut off at the right
//! message, which faults at random events rarely achieve. Choosing leaders and partitions by round
//! follows Bano et al., *Twins: BFT Systems Made Robust*, OPODIS 2021.

use super::rng::TrialRng;
use super::{FaultClass, FaultModel};
use quorumscope_engine::network::latency::Latency;
use quorumscope_engine::scenario::Scenario;
use serde_json::{Value, json};

/// Returns whether elections can be forced: the system accepts leader commands, the fault model
/// allows delays and partitions, and latency does not depend on regions.
pub(super) fn is_applicable(scenario: &Scenario, faults: &FaultModel) -> bool {
    let needed = [FaultClass::Delays, FaultClass::Partitions];
    scenario.spec.uses.commands
        && needed.iter().all(|class| faults.limit(*class) > 0)
        && !matches!(scenario.latency, Latency::Regions(_))
}

/// Generates a short random scenario of forced elections with the settings of `given`. Most such
/// scenarios have three servers, if the settings allow that.
pub(super) fn draw(given: &Scenario, faults: &FaultModel, rng: &mut TrialRng) -> Option<Scenario> {
    let reconfigures = faults.limit(FaultClass::Membership) > 0;
    // The constant latency is a third of the given worst case, converted from microseconds to
    // milliseconds, and at least 2 ms.
    let hop_ms = given.latency.p999().0.div_ceil(3000).max(2);
    let mut document = given.canonical();
    document["latency"] = json!({ "model": "constant", "ms": hop_ms });
    document["workload"] = json!({ "requests": 0 });
    document["clients"] = CLIENTS.into();
    let preferred_servers = if reconfigures || rng.one_in(3) {
        given.servers()
    } else {
        given.servers().min(3)
    };
    // Fall back on the given number of servers if the smaller cluster makes the scenario invalid.
    [preferred_servers, given.servers()]
        .into_iter()
        .find_map(|servers| {
            let setting = given.spec.members_setting;
            let voters = setting.and_then(|name| given.settings.number(name));
            let mut schedule = ElectionSchedule {
                rng: &mut *rng,
                servers,
                members: reconfigures.then(|| voters.map_or(servers, |count| count as u16)),
                hop: hop_ms,
                now: hop_ms,
                requests: 0,
                script: Vec::new(),
            };
            // A number that is repeated in such a list is chosen more often.
            for round in 0..schedule.rng.choose([2, 3, 3, 4, 4, 5]) {
                schedule.round(round);
            }
            document["nodes"] = servers.into();
            document["until_ms"] = (schedule.now + 10 * hop_ms).into();
            document["script"] = schedule.script.into();
            Scenario::from_value(&document).ok()
        })
}

/// The number of clients. Two clients can have requests pending at different leaders.
const CLIENTS: u16 = 2;

/// A script of elections that is being built. Times are in milliseconds.
struct ElectionSchedule<'a> {
    rng: &'a mut TrialRng,
    servers: u16,
    /// The number of initial members, if the membership may change.
    members: Option<u16>,
    /// The latency of every message.
    hop: u64,
    now: u64,
    /// The number of requests so far; the clients take turns.
    requests: u16,
    script: Vec<Value>,
}

impl ElectionSchedule<'_> {
    /// Schedules one election and the requests and partitions after it. Usually servers 0 and 1
    /// alternate as the candidate.
    fn round(&mut self, number: u16) {
        let random_server = self.any_server();
        let candidate = if number > 0 && self.rng.one_in(5) {
            random_server
        } else {
            number % 2 % self.servers
        };
        self.time_out(candidate);
        // Now and then, a second candidate competes.
        if random_server != candidate && self.rng.one_in(6) {
            self.time_out(random_server);
        }
        // Advance to half a message delay before the votes arrive.
        self.now += self.hop * 3 / 2;
        // Clients switch to the new leader once its first messages have arrived.
        self.now += self.hop * self.rng.choose([0, 0, 0, 1, 1, 3]);
        self.give_work(candidate);
        // Let one or two periods pass. In three of four periods, the candidate is partitioned off.
        for _ in 0..self.rng.between(1, 2) {
            let end = self.now + self.hop * self.rng.between(2, 8);
            if !self.rng.one_in(4) {
                self.partition(candidate, end);
            }
            self.now = end;
        }
    }

    fn any_server(&mut self) -> u16 {
        self.rng.index(self.servers.into()) as u16
    }

    fn time_out(&mut self, node: u16) {
        let action = json!({ "at_ms": self.now, "do": "time-out", "node": node });
        self.script.push(action);
    }

    /// Adds requests, or a change of the initial membership by one server.
    fn give_work(&mut self, leader: u16) {
        if let Some(count) = self.members
            && !self.rng.one_in(4)
        {
            let changed = self.any_server();
            // Flip the membership of the `changed` server, and keep the others as they were at the
            // start.
            let members =
                (0..self.servers).filter(|server| (*server < count) != (*server == changed));
            let action = json!({ "at_ms": self.now + self.hop, "do": "members", "node": leader,
                "members": members.collect::<Vec<_>>() });
            return self.script.push(action);
        }
        for _ in 0..self.rng.choose([0, 1, 1, CLIENTS]) {
            // The clients are numbered after the servers.
            let client = self.servers + self.requests % CLIENTS;
            self.requests += 1;
            let operation = self.rng.choose(["write", "write", "write", "read"]);
            let action = json!({ "at_ms": self.now, "do": operation, "client": client });
            self.script.push(action);
        }
    }

    /// Partitions the leader off, alone or with at most half of the servers. Clients reach both
    /// sides.
    fn partition(&mut self, leader: u16, end: u64) {
        let others = (0..self.servers)
            .filter(|server| *server != leader)
            .collect();
        let random_count = 1 + self.rng.index((self.servers / 2).into());
        let companion_count = self.rng.choose([0, random_count]);
        let companions = self.rng.sample(others, companion_count);
        let (leader_side, other_side): (Vec<u16>, Vec<u16>) =
            (0..self.servers).partition(|server| *server == leader || companions.contains(server));
        if !other_side.is_empty() {
            self.script.push(
                json!({ "at_ms": self.now, "until_ms": end, "do": "partition", "groups": [leader_side, other_side] }),
            );
        }
    }
}
