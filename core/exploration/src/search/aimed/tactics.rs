//! Builds the fault scripts of an aimed trial.
//!
//! Each *tactic* provokes a situation in which replicated programs tend to go wrong, such as a
//! leader that is cut off. Most tactics read an earlier run of the trial, to learn which server
//! leads and when an update is acknowledged. The new script repeats the beginning of that run, so
//! these facts still hold.
//!
//! A tactic returns `None` if the earlier run does not offer the situation that it needs.

use super::traffic::Traffic;
use serde_json::{Value, json};

/// How many updates a server gets when it is cut off, so that its log outgrows the others'.
const BURST: u64 = 12;
/// How late a duplicate may be, in milliseconds: later than a client's next probe.
const LATE_MS: u64 = 800;
/// How long after a fault an acknowledgement may still belong to a request from before it.
const IN_FLIGHT_MS: u64 = 500;

/// The sizes and times from which all scripts of a trial are built.
#[derive(Clone, Copy, Debug)]
pub(super) struct Scale {
    pub(super) servers: u16,
    /// The longest message delay.
    pub(super) hop_ms: u64,
    /// How long a fault lasts: long enough for a correct majority to recover.
    pub(super) fault_ms: u64,
    /// How long the scenario's own workload lasts.
    pub(super) busy_ms: u64,
    pub(super) may_restart: bool,
    pub(super) has_several_keys: bool,
    /// A number that decides between servers that are equally good targets.
    pub(super) choice: u16,
}

/// The faults of one run.
#[derive(Clone, Debug, Default)]
pub(super) struct PlannedFaults {
    /// The actions, without the isolation below.
    actions: Vec<Value>,
    /// The server that is cut off last, and from when.
    isolated: Option<(u16, u64)>,
    /// Whether the clients send the scenario's own requests, and after those only reads.
    pub(super) updates_stop: bool,
}

/// An earlier run of the trial.
#[derive(Clone, Debug, Default)]
pub(super) struct Seen {
    pub(super) plan: PlannedFaults,
    pub(super) traffic: Traffic,
}

/// A tactic: the index of the earlier tactic whose run it builds on, if any, and the function that
/// builds its plan.
pub(super) type Tactic = (Option<usize>, fn(&Seen, Scale) -> Option<PlannedFaults>);

/// The tactics, in the order of their runs.
pub(super) const ALL: [Tactic; 15] = [
    (None, |_, _| Some(PlannedFaults::default())),
    (Some(0), cut_off_busiest),
    (Some(1), cut_off_successor),
    (None, cut_all_links),
    (Some(3), race_for_a_third),
    (Some(3), race_for_each_other),
    (Some(0), cut_off_another_and_duplicate),
    (Some(6), cut_off_successor),
    (Some(6), restart_last_sender),
    (Some(0), restart_all),
    (None, lose_last_updates),
    (None, duplicate_last_updates),
    (Some(2), cut_off_successor),
    (Some(1), heal_all_but_one_link),
    (Some(0), cut_one_link),
];

impl PlannedFaults {
    fn of(actions: Vec<Value>) -> Self {
        Self {
            actions,
            ..Self::default()
        }
    }

    /// Returns all actions of the plan, including the final isolation.
    pub(super) fn script(&self, scale: Scale) -> Vec<Value> {
        let isolation = self.isolated;
        let isolation = isolation.map(|(node, at)| isolate(node, at, at + scale.fault_ms));
        self.actions.iter().cloned().chain(isolation).collect()
    }
}

impl Seen {
    /// Ends the isolation just after the other servers have acknowledged an update. Returns the
    /// plan so far, that time, the server that was cut off, and the busiest of the others.
    fn reconnected(&self, scale: Scale) -> Option<(PlannedFaults, u64, u16, u16)> {
        let (node, start) = self.plan.isolated?;
        let next_update = |after| {
            let at = self.traffic.after_update(after + IN_FLIGHT_MS, &[node]);
            at.filter(|at| *at < start + scale.fault_ms)
        };
        let first_update = next_update(start)?;
        // With several keys, each further update is another that can be seen to be lost.
        let second_update = next_update(first_update).filter(|_| scale.has_several_keys);
        let end = second_update.unwrap_or(first_update);
        // Repeat the earlier plan, with every fault ended by then.
        let mut plan = PlannedFaults::of(self.plan.actions.clone());
        for action in &mut plan.actions {
            if action["until_ms"].as_u64().is_some_and(|until| until > end) {
                action["until_ms"] = end.into();
            }
        }
        plan.actions.push(isolate(node, start, end));
        Some((plan, end, node, self.traffic.busiest(end, &[node])?))
    }

    /// Returns the time just after the first update of a run without faults, and the busiest sender
    /// from then on.
    fn steady(&self) -> Option<(u64, u16)> {
        let at = self.traffic.after_update(0, &[])?;
        Some((at, self.traffic.busiest(at, &[])?))
    }
}

impl Scale {
    /// Picks a server that is not in `except`.
    fn other(self, except: &[u16]) -> Option<u16> {
        let rotated = (0..self.servers).map(|offset| (offset + self.choice) % self.servers);
        rotated.into_iter().find(|server| !except.contains(server))
    }
}

fn isolate(node: u16, start: u64, end: u64) -> Value {
    json!({ "at_ms": start, "do": "isolate", "node": node, "until_ms": end })
}

fn cut(one: u16, other: u16, start: u64, end: u64) -> Value {
    json!({ "at_ms": start, "do": "cut", "from": one, "to": other, "both": true, "until_ms": end })
}

/// Holds back the messages on a link from the start until `end`.
fn hold(from: u16, to: u16, end: u64) -> Value {
    json!({ "do": "cut", "from": from, "to": to, "hold": true, "until_ms": end })
}

fn restart(node: u16, at: u64) -> Value {
    json!({ "at_ms": at, "do": "restart", "node": node, "old_messages": true })
}

fn duplicate(start: u64, end: u64) -> Value {
    json!({ "at_ms": start, "do": "duplicate", "within_ms": LATE_MS, "until_ms": end })
}

/// Cuts off the busiest server, and has its client send a burst of updates. A leader that is cut
/// off must neither acknowledge an update nor serve a read.
fn cut_off_busiest(seen: &Seen, scale: Scale) -> Option<PlannedFaults> {
    let (at, node) = seen.steady()?;
    let client = seen.traffic.client_of(node);
    let update = |index| {
        let mut action = json!({ "at_ms": at + index, "do": "write", "client": client? });
        if scale.has_several_keys {
            // An update of unknown outcome could explain a wrong value of its key.
            action["key"] = 0.into();
        }
        Some(action)
    };
    Some(PlannedFaults {
        isolated: Some((node, at)),
        ..PlannedFaults::of((1..=BURST).filter_map(update).collect())
    })
}

/// Reconnects the server that has missed an update, and at the same moment cuts off the server that
/// led that update.
fn cut_off_successor(seen: &Seen, scale: Scale) -> Option<PlannedFaults> {
    let (mut plan, at, _, successor) = seen.reconnected(scale)?;
    plan.isolated = Some((successor, at));
    Some(plan)
}

/// Like [`cut_off_successor`], but also restarts the only other server that has the update.
fn restart_last_sender(seen: &Seen, scale: Scale) -> Option<PlannedFaults> {
    let (mut plan, at, absent, successor) = seen.reconnected(scale)?;
    let sender = seen.traffic.last_sender(at, &[absent, successor])?;
    plan.actions.push(restart(sender, at));
    plan.isolated = Some((successor, at));
    Some(plan)
}

/// Lets an old and a new leader both reach the other servers, but not each other.
fn heal_all_but_one_link(seen: &Seen, scale: Scale) -> Option<PlannedFaults> {
    let (mut plan, at, old, new) = seen.reconnected(scale)?;
    plan.actions.push(cut(old, new, at, at + scale.fault_ms));
    Some(plan)
}

/// Cuts the link between the busiest server and one other.
fn cut_one_link(seen: &Seen, scale: Scale) -> Option<PlannedFaults> {
    let (at, node) = seen.steady()?;
    let link = cut(node, scale.other(&[node])?, at, at + scale.fault_ms);
    Some(PlannedFaults::of(vec![link]))
}

/// Cuts off a server other than the busiest, and duplicates messages. Every update then depends on
/// a bare majority, in which old messages arrive again.
fn cut_off_another_and_duplicate(seen: &Seen, scale: Scale) -> Option<PlannedFaults> {
    let (at, busiest) = seen.steady()?;
    Some(PlannedFaults {
        isolated: Some((scale.other(&[busiest])?, at)),
        ..PlannedFaults::of(vec![duplicate(at, at + scale.fault_ms)])
    })
}

/// Restarts all servers just after the first update.
fn restart_all(seen: &Seen, scale: Scale) -> Option<PlannedFaults> {
    let (at, _) = seen.steady()?;
    let restarts = (0..scale.servers).map(|node| restart(node, at));
    Some(PlannedFaults::of(restarts.collect()))
}

/// Cuts all links, to show which servers act first on their own, as candidates do.
fn cut_all_links(_: &Seen, scale: Scale) -> Option<PlannedFaults> {
    let action = json!({ "do": "cut", "until_ms": scale.fault_ms });
    (scale.servers > 1).then(|| PlannedFaults::of(vec![action]))
}

/// Makes the first two servers to act race for the vote of a third.
///
/// The two never hear each other, and ask the third server one after the other. The third restarts
/// between its replies, and its first reply arrives no sooner than its second.
fn race_for_a_third(seen: &Seen, scale: Scale) -> Option<PlannedFaults> {
    let [(first, first_at), (second, second_at)] = seen.traffic.first_senders()?;
    let third = scale.other(&[first, second])?;
    let replied_at = first_at + scale.hop_ms;
    let end = second_at.max(replied_at + 1) + scale.hop_ms;
    let mut actions = vec![
        cut(first, second, 0, end + scale.fault_ms),
        hold(second, third, replied_at + 1),
        hold(third, first, end),
    ];
    actions.extend(scale.may_restart.then(|| restart(third, replied_at)));
    Some(PlannedFaults::of(actions))
}

/// Makes the first server to act ask only the second, which has just acted itself and asks a third.
/// The two lose their link before either has a reply.
fn race_for_each_other(seen: &Seen, scale: Scale) -> Option<PlannedFaults> {
    let [(first, _), (second, second_acted_at)] = seen.traffic.first_senders()?;
    let third = scale.other(&[first, second])?;
    let replied_at = second_acted_at + scale.hop_ms + 1;
    let end = replied_at + scale.fault_ms;
    let one_way = json!({ "at_ms": second_acted_at + 1, "do": "cut", "from": first, "to": second, "until_ms": replied_at });
    Some(PlannedFaults::of(vec![
        hold(first, second, second_acted_at),
        hold(first, third, replied_at),
        hold(third, second, replied_at),
        one_way,
        cut(first, second, replied_at, end),
    ]))
}

/// Cuts off a server until after the last update, so that no later update makes up for the lost
/// ones.
fn lose_last_updates(_: &Seen, scale: Scale) -> Option<PlannedFaults> {
    let node = scale.other(&[]).filter(|_| scale.servers > 1)?;
    Some(PlannedFaults {
        updates_stop: true,
        ..PlannedFaults::of(vec![isolate(node, 0, scale.busy_ms + scale.fault_ms)])
    })
}

/// Duplicates messages until the last update, so that the last message to arrive is an old one.
fn duplicate_last_updates(_: &Seen, scale: Scale) -> Option<PlannedFaults> {
    Some(PlannedFaults {
        updates_stop: true,
        ..PlannedFaults::of(vec![duplicate(0, scale.busy_ms)])
    })
}
