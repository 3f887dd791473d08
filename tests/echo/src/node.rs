//! The state machine of a server or a client.

use crate::message::{Msg, echo_of, label};
use crate::spec::{self, SPEC, Settings};
use crate::{rules, stage};
use quorumscope_core::engine::model::knob::Args;
use quorumscope_core::engine::model::membership::Membership;
use quorumscope_core::engine::model::protocol::{
    Claim, DiskState, Input, Label, Moment, NodeContext, NodeId, NodeSummary, Op, Out, Protocol,
};
use quorumscope_core::engine::model::spec::Spec;
use quorumscope_core::engine::model::stage::Staging;
use std::collections::BTreeMap;

/// A node of either role.
#[derive(Clone, Debug)]
pub(crate) struct Node {
    context: NodeContext<Settings>,
    /// A client's outstanding requests, with the number of attempts for each.
    open: BTreeMap<Op, u32>,
    /// How many requests a server has answered, or how many responses a client has accepted.
    done: u64,
}

impl Protocol for Node {
    type Msg = Msg;
    type Timer = Op;
    type Settings = Settings;
    const SPEC: &'static Spec = SPEC;
    const STAGING: Staging<Self> = stage::STAGING;

    fn settings(args: &Args, _: &Membership) -> Settings {
        Settings::of(args)
    }

    fn new(context: NodeContext<Settings>) -> Self {
        Self {
            context,
            open: BTreeMap::new(),
            done: 0,
        }
    }

    fn step(&mut self, input: Input<'_, Self>, _: &Moment, out: &mut Out<Self>) {
        match input {
            // A restart has cancelled the timers of the outstanding requests.
            Input::Start => {
                let open: Vec<Op> = self.open.keys().copied().collect();
                open.into_iter().for_each(|op| self.ask(op, out));
            }
            Input::Request(op) | Input::Timer(op) => self.ask(op, out),
            Input::Message { from, msg } => match *msg {
                Msg::Ping(op) if self.context.serves() => self.answer(from.sender(), op, out),
                Msg::Ping(_) => {}
                Msg::Pong(op, said) => self.on_echo(op, said, out),
            },
            Input::Done(_) | Input::Event { .. } | Input::Command(_) => {}
        }
    }

    fn rebooted(&self, kept: DiskState) -> Self {
        match kept {
            DiskState::Nothing => Self::new(self.context.clone()),
            _ => self.clone(),
        }
    }

    fn sketch(&self) -> NodeSummary {
        NodeSummary {
            phase: match (self.context.serves(), self.open.is_empty()) {
                (true, _) => "listening",
                (false, true) => "idle",
                (false, false) => "waiting",
            },
            done: self.done,
            ..NodeSummary::default()
        }
    }

    fn timer_name(_: Op) -> &'static str {
        "timeout"
    }

    fn false_messages(&self, lie: &str, msg: &Msg, _: NodeId, bits: u64, _: &[&Self]) -> Vec<Msg> {
        match (lie, msg) {
            ("wrong-echo", Msg::Pong(op, said)) => vec![Msg::Pong(*op, said ^ (bits | 1))],
            _ => vec![msg.clone()],
        }
    }
}

impl Node {
    /// Sends a request to the next server in turn, and starts its timeout. Each retry moves on to
    /// the following server.
    fn ask(&mut self, op: Op, out: &mut Out<Self>) {
        let tries = self.open.entry(op).or_default();
        let first = if self.context.settings.in_turn {
            op.number
        } else {
            1
        };
        let turn = first.wrapping_add(*tries).wrapping_sub(1);
        let servers = self.context.membership.count(spec::SERVERS);
        *tries = tries.wrapping_add(1);
        out.record_rule(rules::ASK, label(op));
        let server = turn % u32::from(servers.max(1));
        out.send(NodeId(server as u16), Msg::Ping(op));
        out.set_timer(op, self.context.settings.timeout);
    }

    /// Executes a request at a server, and sends the response.
    fn answer(&mut self, client: NodeId, op: Op, out: &mut Out<Self>) {
        self.done += 1;
        out.record_rule(rules::ECHO, label(op));
        out.claim(Claim::Applied {
            label: Label {
                sequence: self.done,
                ..label(op)
            },
            ops: [op].into(),
            results: [echo_of(op)].into(),
        });
        out.send(client, Msg::Pong(op, echo_of(op)));
    }

    /// Handles a response at a client, which accepts only the first response to each request.
    fn on_echo(&mut self, op: Op, result: u64, out: &mut Out<Self>) {
        // After a retry, a request can get several responses.
        if self.open.remove(&op).is_none() {
            return;
        }
        self.done += 1;
        out.record_rule(rules::ACCEPT, label(op));
        out.cancel_timer(op);
        out.claim(Claim::Answered {
            op,
            result,
            by: 1,
            early: false,
        });
    }
}
