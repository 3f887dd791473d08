//! No duplicate work: no request is processed twice.
//!
//! Retries and hedging can violate this property even without a fault. With retries, it is
//! guaranteed only if each retry reaches the same server, and that server's duplicate table has
//! lost no entry.

use super::super::super::SERVERS;
use super::super::super::balancer::Policy;
use super::super::super::server::Storage;
use super::super::settings;
use litemap::LiteMap;
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::property::{
    CheckContext, Checker, ClaimFilter, Guarantee, Property, Witness,
};
use quorumscope_engine::declarations::wording::Declared;
use quorumscope_engine::model::protocol::{Claim, NodeId, Op};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::shared::numbers::SequenceSet;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::{t, text};

pub(super) const DONE_ONCE: Declared<Property> = Property::builder(text!("done-once"))
    .title(text!("No duplicate work"))
    .description("No request is processed twice; with fan-out, no server processes it twice.")
    .source("Birrell & Nelson, Implementing remote procedure calls, TOCS 1984")
    .severity(2)
    .guarantee(guarantee)
    .claims(&[ClaimFilter::Worked])
    .checker(|scenario| Box::new(DoneOnce::new(scenario)))
    .violation(text!("Duplicate work"));

fn guarantee(assumptions: &FaultAssumptions) -> Guarantee {
    let settings = settings::read(&assumptions.settings, &assumptions.membership);
    let retries = settings.attempts > 1 && settings.budget != Some(0);
    let servers = assumptions.membership.nodes_of(SERVERS);
    let why = if retries && let Some(storage) = settings.duplicate_table {
        let crashed = assumptions.may_have_crashed(|node| servers.contains(&node.0));
        if !settings.by_name && servers.len() > 1 {
            "A retry may reach another server, whose duplicate table does not have the call."
        } else if assumptions.lost || (storage == Storage::Memory && crashed) {
            "A server may have lost entries of its duplicate table in a crash."
        } else {
            return Guarantee::Promised;
        }
    } else if retries {
        "A client retries after a timeout, but its first attempt may still be processed."
    } else if settings.hedge.is_some() {
        "A hedged request goes to a second server, and both servers may process it."
    } else {
        return Guarantee::Promised;
    };
    Guarantee::Never(t(why).into())
}

/// The checker, which records the processed requests. With fan-out, each server processes its own
/// part.
#[derive(Clone, Debug)]
struct DoneOnce {
    parts: u32,
    /// For each client, the requests whose parts have all been processed.
    done: Vec<SequenceSet>,
    /// Partly processed fan-out requests: the number of processed parts, and their servers.
    partial: LiteMap<(NodeId, u32), (u32, SequenceSet)>,
}

impl DoneOnce {
    fn new(scenario: &Scenario) -> Self {
        let settings = settings::read(&scenario.settings, &scenario.membership);
        let fans_out = settings.policy == Policy::FanOut && !settings.by_name;
        Self {
            parts: if fans_out {
                scenario.membership.count(SERVERS).into()
            } else {
                1
            },
            done: vec![SequenceSet::default(); scenario.total_nodes().into()],
            partial: LiteMap::new(),
        }
    }

    /// Records that `server` processed the request `op`, and returns whether that was duplicate
    /// work. With fan-out, each server may process the request once.
    fn is_duplicate(&mut self, op: Op, server: NodeId) -> bool {
        let done = &mut self.done[op.client.index()];
        if done.contains(op.number) {
            return true;
        }
        if self.parts == 1 {
            return !done.insert(op.number);
        }
        let key = (op.client, op.number);
        let (parts, mut servers) = self.partial.remove(&key).unwrap_or_default();
        let is_new = servers.insert(server.0.into());
        let parts = parts + u32::from(is_new);
        if parts == self.parts {
            done.insert(op.number);
        } else {
            self.partial.insert(key, (parts, servers));
        }
        !is_new
    }
}

impl Checker for DoneOnce {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let Claim::Worked { op } = claim else {
            return;
        };
        if !self.is_duplicate(*op, context.node) {
            return;
        }
        let fields = Fields::new(&context.membership).node("who", context.node);
        let fields = fields.text("op", op.to_string());
        context.breaks.push(Witness {
            at: context.now,
            nodes: vec![context.node],
            sequence: 0,
            values: vec![op.to_string()],
            says: say(
                "{who} processed {op}, which had already been processed",
                &fields,
            )
            .text,
        });
    }
}
