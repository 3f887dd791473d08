//! A client: sends one command at a time to the presumed leader, and retries [30, 31].

use super::message::Msg;
use super::spec::Reads;
use super::{NodeContext, Raft, Timer, label, rules};
use quorumscope_engine::model::protocol::{
    Claim, Input, NodeDetails, NodeId, NodeSummary, Op, Out, counted,
};
use quorumscope_engine::text;
use std::collections::VecDeque;

/// A client.
#[derive(Clone, Debug)]
pub struct Client {
    context: NodeContext,
    /// Whom it takes for the leader.
    leader: NodeId,
    pub(super) current: Option<Op>,
    queue: VecDeque<Op>,
    /// How often it was sent on since it last waited in vain.
    sent_on: u16,
    answered: u64,
    tries: u64,
    /// Whether it has restarted, and has to send its current request again.
    restarted: bool,
}

impl Client {
    pub(super) const fn new(context: NodeContext) -> Self {
        Self {
            context,
            leader: NodeId(0),
            current: None,
            queue: VecDeque::new(),
            sent_on: 0,
            answered: 0,
            tries: 0,
            restarted: false,
        }
    }

    /// A client goes on with what it was asked for.
    pub(super) fn rebooted(&self) -> Self {
        Self {
            restarted: true,
            ..self.clone()
        }
    }

    pub(super) fn step(&mut self, input: Input<'_, Raft>, out: &mut Out<Raft>) {
        match input {
            Input::Request(op) => {
                self.queue.push_back(op);
                if self.current.is_none() {
                    self.next(out);
                }
            }
            Input::Message { from, msg } => match *msg {
                Msg::Reply(op, result) if self.current == Some(op) => {
                    self.leader = from.sender();
                    self.accept(op, result, out);
                }
                Msg::Elsewhere(op, Some(leader)) if self.current == Some(op) => {
                    self.turn_to(from.sender(), leader, out);
                }
                _ => {}
            },
            // A request at time 0 precedes the first start.
            Input::Start if !std::mem::take(&mut self.restarted) => {}
            // No answer in time, or a restart in between: the next server may know more.
            Input::Start | Input::Timer(Timer::Retry) => {
                if let Some(op) = self.current {
                    let servers = self.context.cast.servers();
                    self.leader = NodeId((self.leader.0 + 1) % servers.max(1));
                    self.sent_on = 0;
                    out.because(rules::ASK_NEXT, label(op));
                    self.ask(op, out);
                }
            }
            _ => {}
        }
    }

    fn next(&mut self, out: &mut Out<Raft>) {
        self.current = self.queue.pop_front();
        if let Some(op) = self.current {
            self.sent_on = 0;
            out.because(rules::ASK, label(op));
            self.ask(op, out);
        }
    }

    fn ask(&mut self, op: Op, out: &mut Out<Raft>) {
        self.tries += 1;
        out.send(self.leader, Msg::Request(op));
        out.set_timer(Timer::Retry, self.context.settings.client_timeout);
    }

    /// Another server leads, as the one says that it asked [30].
    fn turn_to(&mut self, from: NodeId, leader: NodeId, out: &mut Out<Raft>) {
        let new =
            from == self.leader && leader != from && self.sent_on < self.context.cast.servers();
        if let Some(op) = self.current.filter(|_| new) {
            self.leader = leader;
            self.sent_on += 1;
            self.ask(op, out);
        }
    }

    fn accept(&mut self, op: Op, result: u64, out: &mut Out<Raft>) {
        self.answered += 1;
        out.cancel_timer(Timer::Retry);
        out.claim(Claim::Answered {
            op,
            result,
            by: 1,
            // What a leader knows needs no place in the log.
            early: op.read && self.context.settings.reads != Reads::Log,
        });
        self.next(out);
    }

    pub(super) fn sketch(&self) -> NodeSummary {
        NodeSummary {
            phase: if self.current.is_some() {
                text!("waiting")
            } else {
                text!("idle")
            },
            done: self.answered,
            waiting: (self.queue.len() + usize::from(self.current.is_some())) as u32,
            leader: Some(self.leader),
            ..NodeSummary::default()
        }
    }

    pub(super) fn portrait(&self) -> NodeDetails {
        let all = self.current.iter().chain(&self.queue);
        NodeDetails {
            sketch: self.sketch(),
            waiting: all.map(ToString::to_string).collect(),
            facts: vec![
                counted(text!("answered"), self.answered),
                counted("requests sent", self.tries),
            ],
            ..NodeDetails::default()
        }
    }
}
