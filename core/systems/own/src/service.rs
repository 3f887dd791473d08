//! A service: a node that the simulator provides to programs, and which never fails.
//!
//! As in Maelstrom, there are three key-value stores with different consistency (`lin-kv`, `seq-kv`
//! and `lww-kv`) and a timestamp oracle (`lin-tso`). `request` parses the requests, and `store`
//! implements the consistency models.

mod request;
pub(crate) mod store;

use crate::message::{Msg, node_at};
use crate::node::{Context, Node};
use crate::spec::stages::index::STALE;
use quorumscope_engine::model::protocol::{Claim, Input, Label, Moment, NodeId, Out};
use quorumscope_sandbox::{Address, Service};
use request::{Reply, Request};
use std::rc::Rc;
use store::Store;

/// A request that a service has answered.
#[derive(Clone, Debug)]
pub(crate) struct Exchange {
    /// The node that got the reply.
    pub(crate) caller: NodeId,
    /// The request's `type`.
    pub(crate) kind: Rc<str>,
    /// The value that the request returned, or `ok`, or an error code.
    pub(crate) result: Result<Rc<str>, u64>,
    pub(crate) is_stale: bool,
}

/// The state of a service. Which service a node is follows from its first message.
#[derive(Clone, Debug, Default)]
pub(crate) struct ServiceNode {
    pub(crate) store: Store,
    /// How many requests the service has answered. `stale` counts those answered from an outdated
    /// state.
    pub(crate) answered: u64,
    pub(crate) stale: u64,
    /// How many timestamps the service has issued.
    pub(crate) timestamps: u64,
    pub(crate) last: Option<Exchange>,
}

impl ServiceNode {
    pub(crate) fn step(
        &mut self,
        context: &Context,
        input: Input<'_, Node>,
        moment: &Moment,
        out: &mut Out<Node>,
    ) {
        let Input::Message { from, msg } = input else {
            return;
        };
        // Ignore replies, because answering one could begin an endless exchange of errors.
        let is_reply = &*msg.kind == "error" || msg.kind.ends_with("_ok");
        let Some(service) = msg.service.filter(|_| !is_reply) else {
            return;
        };
        let caller = node_at(
            &context.membership,
            msg.src(&context.membership, from.sender()),
        );
        let request = Request::read(msg);
        let (reply, is_stale) = self.answer(service, &request, caller, moment);
        self.answered += 1;
        self.stale += u64::from(is_stale);
        self.last = Some(Exchange {
            caller,
            kind: Rc::clone(&msg.kind),
            result: reply.result(),
            is_stale,
        });
        if is_stale {
            out.claim(Claim::Reached {
                stage: STALE,
                label: Label::default(),
                votes: 0,
            });
        }
        let reply = Msg {
            src: Some(Address::Service(service)),
            is_stale,
            ..request.answer(&reply)
        };
        out.send(caller, reply);
    }

    /// Returns the reply to a request, and whether it comes from an outdated state.
    fn answer(
        &mut self,
        service: Service,
        request: &Request<'_>,
        caller: NodeId,
        moment: &Moment,
    ) -> (Reply, bool) {
        if service == Service::LinTso {
            let reply = request.timestamp(self.timestamps);
            self.timestamps += u64::from(reply.result().is_ok());
            return (reply, false);
        }
        let (key, operation) = match request.operation(service) {
            Ok(parts) => parts,
            Err(error) => return (error, false),
        };
        match service {
            Service::SeqKv => (self.store).sequential(&key, &operation, caller, moment.bits(0)),
            Service::LwwKv => {
                (self.store).last_write_wins(&key, &operation, [moment.bits(0), moment.bits(1)])
            }
            _ => (self.store.linearizable(&key, &operation), false),
        }
    }
}
