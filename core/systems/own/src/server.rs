//! A server, which passes its inputs to the user's program and carries out that program's outputs.
//!
//! The program runs in the sandbox. Each input makes it take one step, which returns a list of
//! outputs: messages, timers, disk writes, fields to show and log lines.
//!
//! A node does not know the true time while it takes a step. The step is therefore kept in
//! `last_step`, and `end_step` logs it once the engine supplies the time.

use crate::forwarding::Received;
use crate::history::Event;
use crate::message::{Msg, node_at, parsed};
use crate::node::{Context, Node, Timer};
use crate::rates::Rates;
use crate::spec::stages::index::STOPPED;
use crate::spec::workload::Workload;
use crate::stage::console::{LogLine, ProgramError};
use crate::stage::story::Change;
use crate::topology;
use crate::traitor::Traitor;
use crate::votes::Votes;
use quorumscope_engine::base::persistent_list::PersistentList;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::model::protocol::{Claim, DiskState, Input, Label, Moment, NodeId, Out};
use quorumscope_sandbox::{
    self as sandbox, Address, Failure, FailureKind, Now, Output, Process, Start, Step,
};
use std::collections::BTreeMap;
use std::rc::Rc;

/// How many shown fields a card has room for.
pub(crate) const CARD_FIELDS: usize = 6;

/// How long a server's message to itself takes.
const LOOPBACK_DELAY: Span = Span::from_ms(1);

/// JSON texts by name.
pub(crate) type Fields = BTreeMap<Rc<str>, Rc<str>>;

/// The state of a server. The state of its program is in the sandbox.
#[derive(Clone, Debug, Default)]
pub(crate) struct Server {
    /// The program since its last start; `None` before that start.
    process: Option<Process>,
    starts: u32,
    /// The server's Byzantine state, if it is a traitor.
    pub(crate) traitor: Option<Box<Traitor>>,
    /// The step that [`Self::end_step`] has yet to log, with its input.
    last_step: Option<(sandbox::Input, Rc<Step>)>,
    /// The fields of the card that this step has changed.
    changed: Vec<Rc<str>>,
    /// A line for the log about this step, which the program has not printed itself.
    warning: Option<Rc<str>>,
    /// The limits of all servers together. Only the first server has them.
    rates: Option<Rates>,
    /// Why no server may go on in this run, even after a restart.
    pub(crate) halt: Option<Failure>,
    pub(crate) changes: PersistentList<Change>,
    pub(crate) votes: Votes,
    /// The server's messages to itself, indexed by the number of their timer.
    loopback: PersistentList<Msg>,
    /// The clients' requests that the server may forward.
    requests: Received,
    /// Every surviving write, so that a restart can lose the latest.
    writes: PersistentList<(Rc<str>, Rc<str>)>,
    log: PersistentList<LogLine>,
    pub(crate) disk: Rc<Fields>,
    pub(crate) shown: Rc<Fields>,
    /// The names of the fields that were shown first.
    pub(crate) card_fields: Vec<Rc<str>>,
    pub(crate) errors: PersistentList<ProgramError>,
    /// Whether an error has stopped the program since its last start.
    pub(crate) has_failed: bool,
    pub(crate) received: u64,
    pub(crate) sent_to_servers: u64,
    pub(crate) sent_to_services: u64,
    /// The type and the sender of the last message received.
    pub(crate) last_received: Option<(Rc<str>, NodeId)>,
    /// The type and the recipient of the last message sent to another node.
    pub(crate) last_sent: Option<(Rc<str>, Address)>,
}

impl Server {
    pub(crate) fn step(
        &mut self,
        context: &Context,
        input: Input<'_, Node>,
        moment: &Moment,
        out: &mut Out<Node>,
    ) {
        let (Some(input), Some(process)) = (self.translate(context, input), &mut self.process)
        else {
            return;
        };
        let now = Now {
            local: moment.local(),
            monotonic: moment.monotonic(),
            random: moment.bits(0),
        };
        // A halted server runs no code, and only reports the failure.
        let step = match &self.halt {
            None => process.step(input.clone(), now),
            halt => Rc::new(Step {
                failure: halt.clone(),
                ..Step::default()
            }),
        };
        let step = self.requests.screen(step, context.settings.has_services);
        if let Some(traitor) = &mut self.traitor {
            traitor.compare(&input, now, &step);
        }
        for output in &step.outputs {
            self.apply(context, output, out);
        }
        // Pass the step to the checkers. If the step has failed, the claim below makes that a
        // violation.
        out.inform(&*step);
        if step.failure.is_some() {
            out.claim(Claim::Reached {
                stage: STOPPED,
                label: Label::default(),
                votes: 0,
            });
        }
        self.last_step = Some((input, step));
    }

    /// Returns the step that has just ended, with its input.
    pub(crate) fn last_step(&self) -> Option<(sandbox::Input, Rc<Step>)> {
        self.last_step.clone()
    }

    /// Charges a step of any server to the shared limits. Returns a failure if all servers must
    /// stop after that step.
    pub(crate) fn supervise(
        &mut self,
        context: &Context,
        now: Time,
        input: &sandbox::Input,
        step: &Step,
    ) -> Option<Failure> {
        if let Some(failure) = &step.failure {
            return (failure.kind == FailureKind::Machine).then(|| failure.clone());
        }
        let servers = context.membership.servers();
        let limits = context.settings.program.limits();
        let rates = (self.rates).get_or_insert_with(|| Rates::new(servers.into(), limits));
        rates.charge(now, input, step)
    }

    /// Turns the server into a traitor that runs `file`, or the main file for `None`. A change of
    /// file restarts the program.
    pub(crate) fn corrupt(&mut self, context: &Context, file: Option<&'static str>) {
        let has_started = self.process.is_some();
        if self.traitor.as_ref().and_then(|traitor| traitor.file()) != file {
            *self = self.rebooted(context, DiskState::Everything);
        }
        self.traitor = Some(Traitor::new(context, file, has_started).into());
    }

    /// Accounts for a traitor's last step, and returns what the checkers must know of it.
    pub(crate) fn supervise_traitor(&mut self, context: &Context, now: Time) -> Vec<Event> {
        let (Some(traitor), Some((input, step))) = (&mut self.traitor, &self.last_step) else {
            return Vec::new();
        };
        if let Some(failure) = traitor.supervise(context, now, input, step) {
            self.halt = Some(failure);
        }
        std::mem::take(&mut traitor.events)
    }

    /// Ends a step of one of this server's twins, the further copies that a two-faced server runs.
    /// The twin's lines and error go into this server's log.
    pub(crate) fn end_step_of_twin(&mut self, twin: &mut Self, node: NodeId, at: Time) {
        let Some(((_, step), traitor)) = twin.last_step.take().zip(twin.traitor.as_ref()) else {
            return;
        };
        let lines = step.outputs.iter().filter_map(|output| match output {
            Output::Log(text) => Some(&**text),
            _ => None,
        });
        let error = step.failure.as_ref().filter(|_| !twin.has_failed);
        for line in lines.chain(error.map(|error| error.message.as_str())) {
            let text = format!("[twin {}] {line}", traitor.twin + 1).into();
            self.log.push(LogLine { at, node, text });
        }
        if let Some(own_traitor) = &mut self.traitor {
            own_traitor.note_shown(traitor.twin, &twin.shown);
        }
        twin.has_failed |= step.failure.is_some();
    }

    /// Converts an input of the simulation into an input for the program, or returns `None` if the
    /// program should not see it.
    fn translate(&mut self, context: &Context, input: Input<'_, Node>) -> Option<sandbox::Input> {
        let (from, msg) = match input {
            // A restart at time zero precedes the ordinary start.
            Input::Start if self.process.is_none() => {
                return Some(sandbox::Input::Start(self.start(context)));
            }
            Input::Timer(Timer::Program(id)) => return Some(sandbox::Input::Timer(id)),
            Input::Timer(Timer::Loopback(index)) => (context.id(), self.loopback.get(index)?),
            Input::Message { from, msg } => {
                self.last_received = Some((Rc::clone(&msg.kind), from.sender()));
                (from.sender(), msg)
            }
            _ => return None,
        };
        self.received += 1;
        let src = msg.src(&context.membership, from);
        self.requests.note(src, &msg.body);
        let body = match &mut self.traitor {
            Some(traitor) => traitor.received(context, from, msg),
            None => Rc::clone(&msg.body),
        };
        Some(match msg.src {
            Some(Address::Client(_)) => sandbox::Input::Forwarded { src, body },
            _ => sandbox::Input::Message { src, body },
        })
    }

    /// Creates a fresh process, and returns what the program learns at its start.
    fn start(&mut self, context: &Context) -> Start {
        let settings = &context.settings;
        let servers = context.membership.servers().into();
        let traitor_program = self
            .traitor
            .as_ref()
            .and_then(|traitor| traitor.program.as_ref());
        self.process = Some(Process::new(
            traitor_program.map_or(&settings.program, |program| &program.1),
        ));
        self.starts += 1;
        Start {
            index: context.id().0.into(),
            servers,
            clients: context.membership.clients().into(),
            restarts: self.starts - 1,
            secret: settings.secret,
            disk: Fields::clone(&self.disk).into_iter().collect(),
            topology: (settings.workload == "broadcast")
                .then(|| topology::neighbours(settings.topology, servers)),
        }
    }

    /// Carries out one output of the program. Log lines wait for `end_step`.
    fn apply(&mut self, context: &Context, output: &Output, out: &mut Out<Node>) {
        match output.clone() {
            Output::Send { dest, kind, body } => {
                self.send(context, dest, Msg::new(kind, body), out);
            }
            Output::Forward {
                client,
                dest,
                kind,
                body,
            } => {
                let mut msg = Msg::new(kind, body);
                msg.src = Some(Address::Client(client));
                self.send(context, dest, msg, out);
            }
            Output::SetTimer { id, ms } => {
                out.set_timer(Timer::Program(id), Span::from_ms(ms.into()));
            }
            Output::ClearTimer(id) => out.cancel_timer(Timer::Program(id)),
            Output::Write { key, value } => {
                self.writes.push((Rc::clone(&key), Rc::clone(&value)));
                Rc::make_mut(&mut self.disk).insert(key, value);
            }
            Output::Show { key, value } => {
                // The first fields to be shown get a place on the card, and only their changes are
                // recorded.
                let previous =
                    Rc::make_mut(&mut self.shown).insert(Rc::clone(&key), Rc::clone(&value));
                if previous.is_none() && self.card_fields.len() < CARD_FIELDS {
                    self.card_fields.push(Rc::clone(&key));
                }
                if previous != Some(value)
                    && self.card_fields.contains(&key)
                    && !self.changed.contains(&key)
                {
                    self.changed.push(key);
                }
            }
            Output::Log(_) => {}
        }
    }

    /// Returns whether a traitor's own program is answering another server's client, whose request
    /// it never got.
    ///
    /// Such a reply is not sent, because it would displace the reply of a correct server.
    fn is_foreign_reply(&self, context: &Context, client: u32, msg: &Msg) -> bool {
        let to = node_at(&context.membership, Address::Client(client));
        // A client's own server is its number modulo the number of servers.
        self.traitor
            .as_ref()
            .is_some_and(|traitor| traitor.program.is_some())
            && to.0 % context.membership.servers() != context.id().0
            && (self.requests.get(client, &parsed(&msg.body)["in_reply_to"])).is_none()
    }

    /// Sends a message of the program. A message to the server itself is delivered by a timer, not
    /// by the network.
    fn send(&mut self, context: &Context, dest: Address, mut msg: Msg, out: &mut Out<Node>) {
        let to = node_at(&context.membership, dest);
        if to == context.id() {
            out.set_timer(Timer::Loopback(self.loopback.len()), LOOPBACK_DELAY);
            return self.loopback.push(msg);
        }
        match dest {
            Address::Server(_) => self.sent_to_servers += 1,
            Address::Client(client) if self.is_foreign_reply(context, client, &msg) => {
                let text = format!(
                    "Warning: a reply to {dest} is not sent: it answers no request that this server has received."
                );
                self.warning = Some(text.into());
                return;
            }
            Address::Client(_) => {}
            Address::Service(service) => {
                self.sent_to_services += 1;
                msg.service = Some(service);
            }
        }
        self.last_sent = Some((Rc::clone(&msg.kind), dest));
        out.send(to, msg);
    }

    /// Logs the last step's lines and error with the true time, and returns whether the program has
    /// failed.
    pub(crate) fn end_step(&mut self, context: &Context, at: Time) -> bool {
        let Some((input, step)) = self.last_step.take() else {
            return false;
        };
        let node = context.id();
        if let Some(traitor) = &mut self.traitor {
            traitor
                .outbox
                .note(Address::Server(node.0.into()), at, &step);
        } else if Workload::named(context.settings.workload) == Workload::ByzantineBroadcast {
            self.votes.note(at, &input, &step);
        }
        let changed = std::mem::take(&mut self.changed);
        // What a server shows at time zero is its initial state.
        if !changed.is_empty() && at > Time::ZERO {
            self.changes.push(Change {
                at,
                node,
                changed,
                card: Change::card(&self.card_fields, &self.shown),
            });
        }
        for output in &step.outputs {
            if let Output::Log(text) = output {
                let text = Rc::clone(text);
                self.log.push(LogLine { at, node, text });
            }
        }
        if let Some(text) = self.warning.take() {
            self.log.push(LogLine { at, node, text });
        }
        if let Some(failure) = step.failure.clone() {
            self.has_failed = true;
            self.errors.push(ProgramError {
                at,
                node,
                kind: failure.kind.name(),
                file: failure.file,
                line: failure.line,
                message: failure.message,
            });
        }
        self.has_failed
    }

    /// Returns the server as it is after a restart. Its log, errors and counters belong to the
    /// observer, and remain.
    pub(crate) fn rebooted(&self, context: &Context, kept: DiskState) -> Self {
        let mut server = Self {
            process: None,
            loopback: PersistentList::default(),
            shown: Rc::default(),
            card_fields: Vec::new(),
            has_failed: false,
            ..self.clone()
        };
        if let Some(traitor) = &mut server.traitor {
            traitor.reboot(context);
        }
        let surviving = match kept {
            DiskState::Everything => return server,
            DiskState::AllBut(lost) => self.writes.len().saturating_sub(lost as usize),
            DiskState::Image(_) | DiskState::Nothing => 0,
        };
        // Rebuild the disk from the writes that survive.
        server.writes.truncate(surviving);
        let mut disk = Fields::new();
        disk.extend(server.writes.iter().cloned());
        server.disk = Rc::new(disk);
        server
    }

    pub(crate) fn last_lines(&self, count: usize) -> impl Iterator<Item = &LogLine> {
        self.log.since(self.log.len().saturating_sub(count))
    }
}
