//! Defines the node that the engine runs, which is a server, a client or a service.
//!
//! The node's number decides its role, and most methods only pass their input on to that role. The
//! exception is `end_step_among`, which watches all servers together for a storm of messages.

use crate::client::{self, Client};
use crate::message::{Msg, parsed};
use crate::server::Server;
use crate::service::ServiceNode;
use crate::spec::settings::Settings;
use crate::spec::{SPEC, behaviours};
use crate::stage;
use quorumscope_engine::base::rng::mix;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::drawing::stage::{MainValue, Observer, Staging};
use quorumscope_engine::model::parameter::Args;
use quorumscope_engine::model::protocol::{
    DiskState, Input, Moment, NodeContext, NodeDetails, NodeId, NodeSummary, Out, Protocol,
};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::text;
use std::any::Any;

pub(crate) type Context = NodeContext<Settings>;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Timer {
    /// A timer that the program has set.
    Program(u32),
    /// The arrival of a server's message to itself.
    Loopback(usize),
    Client(client::ClientTimer),
}

#[derive(Clone, Debug)]
pub(crate) enum Role {
    Server(Box<Server>),
    Client(Box<Client>),
    Service(Box<ServiceNode>),
}

/// A server, a client or a service.
#[derive(Clone, Debug)]
pub(crate) struct Node {
    context: Context,
    pub(crate) role: Role,
}

impl Node {
    pub(crate) fn server(&self) -> Option<&Server> {
        match &self.role {
            Role::Server(server) => Some(server),
            _ => None,
        }
    }

    pub(crate) fn client(&self) -> Option<&Client> {
        match &self.role {
            Role::Client(client) => Some(client),
            _ => None,
        }
    }

    pub(crate) fn service(&self) -> Option<&ServiceNode> {
        match &self.role {
            Role::Service(service) => Some(service),
            _ => None,
        }
    }
}

impl Protocol for Node {
    type Msg = Msg;
    type Timer = Timer;
    type Settings = Settings;

    const SPEC: &'static Spec = SPEC;
    const MAIN_VALUE: fn(&Observer<'_, Self>, NodeId) -> Option<MainValue> =
        |run, node| Some(stage::main_value(run, node));
    const STAGING: Staging<Self> = stage::STAGING;

    fn settings(args: &Args, _: &Membership) -> Settings {
        Settings::read(args)
    }

    fn read_workload(settings: &mut Settings, workload: &Args) {
        settings.read_workload(workload);
    }

    fn read_seed(settings: &mut Settings, seed: u64) {
        settings.secret = mix(!seed);
    }

    fn new(context: Context) -> Self {
        let role = if context.serves() {
            Role::Server(Box::default())
        } else if context.id().0 >= context.membership.total() {
            Role::Service(Box::default())
        } else {
            Role::Client(Client::new(&context).into())
        };
        Self { context, role }
    }

    fn step(&mut self, input: Input<'_, Self>, moment: &Moment, out: &mut Out<Self>) {
        match &mut self.role {
            Role::Server(server) => server.step(&self.context, input, moment, out),
            Role::Client(client) => client.step(&self.context, input, moment, out),
            Role::Service(service) => service.step(&self.context, input, moment, out),
        }
    }

    fn perform(&mut self, _: &str, args: &Args, _: &Moment, out: &mut Out<Self>) {
        if let (Role::Client(client), Some(body)) = (&mut self.role, args.name("body")) {
            client.call(&self.context, parsed(body), out);
        }
    }

    fn end_step(&mut self, now: Time) -> bool {
        match &mut self.role {
            Role::Server(server) => server.end_step(&self.context, now),
            Role::Client(client) => {
                client.end_step(now);
                false
            }
            Role::Service(_) => false,
        }
    }

    /// Ends the step of `node`, and checks the rates of the correct servers.
    ///
    /// A storm involves all correct servers, so their rates are limited together, and the first
    /// server keeps the count. If a limit is exceeded, each server stops at its next step.
    fn end_step_among(nodes: &mut [Self], node: NodeId, now: Time) -> bool {
        let correct_server = nodes[node.index()]
            .server()
            .filter(|server| server.traitor.is_none());
        if let Some((input, step)) = correct_server.and_then(Server::last_step)
            && let Some(Self {
                context,
                role: Role::Server(first_server),
            }) = nodes.first_mut()
            && let Some(failure) = first_server.supervise(context, now, &input, &step)
        {
            for node in nodes.iter_mut() {
                if let Role::Server(server) = &mut node.role {
                    server.halt = Some(failure.clone());
                }
            }
        }
        nodes[node.index()].end_step(now)
    }

    fn adopt_strategy(&mut self, _: &str, args: &Args) {
        if let Role::Server(server) = &mut self.role {
            server.corrupt(&self.context, behaviours::file_of(args));
        }
    }

    fn strategy_has_deviated(&self) -> bool {
        let traitor = self.server().and_then(|server| server.traitor.as_ref());
        traitor.is_some_and(|traitor| traitor.has_deviated)
    }

    fn become_twin(&mut self, index: u8) {
        if let Role::Server(server) = &mut self.role
            && let Some(traitor) = &mut server.traitor
        {
            traitor.twin = index;
        }
    }

    fn end_byzantine_step(&mut self, twin: Option<&mut Self>, now: Time) -> Vec<Box<dyn Any>> {
        let context = &self.context;
        let events = match (&mut self.role, twin.map(|twin| &mut twin.role)) {
            (Role::Server(server), None) => server.supervise_traitor(context, now),
            (Role::Server(server), Some(Role::Server(twin))) => {
                let events = twin.supervise_traitor(context, now);
                server.end_step_of_twin(twin, context.id(), now);
                events
            }
            _ => Vec::new(),
        };
        events
            .into_iter()
            .map(|event| Box::new(event) as _)
            .collect()
    }

    fn rebooted(&self, kept: DiskState) -> Self {
        let role = match &self.role {
            Role::Server(server) => Role::Server(server.rebooted(&self.context, kept).into()),
            other => other.clone(),
        };
        let context = self.context.clone();
        Self { context, role }
    }

    fn sketch(&self) -> NodeSummary {
        let idle = NodeSummary {
            phase: text!("idle"),
            done: self.service().map_or(0, |service| service.answered),
            ..NodeSummary::default()
        };
        self.client().map_or(idle, Client::sketch)
    }

    fn details(&self) -> NodeDetails {
        NodeDetails {
            summary: self.sketch(),
            facts: match &self.role {
                Role::Server(server) => stage::facts(server),
                Role::Client(_) => Vec::new(),
                Role::Service(service) => stage::services::facts(service),
            },
            ..NodeDetails::default()
        }
    }

    fn timer_name(timer: Timer) -> &'static str {
        match timer {
            Timer::Program(_) => text!("program"),
            Timer::Loopback(_) => text!("loopback"),
            Timer::Client(timer) => timer.name(),
        }
    }
}
