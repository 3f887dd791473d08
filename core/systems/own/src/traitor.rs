//! The state that only a Byzantine server has.
//!
//! A traitor may run another file in place of the main one. The correct program then runs beside it
//! on the same inputs, to detect when the traitor first deviates.
//!
//! A two-faced traitor instead runs several copies of the program, called twins. Each twin after
//! the first gets altered values in its client's requests, so that the twins tell different
//! stories.
//!
//! Every traitor has rate limits of its own, so that it cannot stop the correct servers by
//! exceeding them.

use crate::history::{Event, Operation};
use crate::message::{Msg, address, parsed};
use crate::node::Context;
use crate::outbox::Outbox;
use crate::rates::Rates;
use crate::server::Fields;
use crate::spec::behaviours::with_file;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_sandbox::{Failure, Input, Now, Output, Process, Program, Step};
use serde_json::Value;
use std::rc::Rc;

/// The fields of requests that hold a value.
const VALUE_FIELDS: [&str; 5] = ["message", "element", "delta", "value", "to"];
/// What each further twin adds to a value.
const TWIN_OFFSET: i64 = 1000;
/// An upper bound on the number of twins of one server.
const MAX_TWINS: usize = 32;

/// The Byzantine part of a server's state.
#[derive(Clone, Debug, Default)]
pub(crate) struct Traitor {
    /// The file that the traitor runs in place of the main one, with the program that starts there.
    pub(crate) program: Option<(&'static str, Program)>,
    /// The correct program, which gets the same inputs until the two differ.
    correct: Option<Process>,
    pub(crate) has_deviated: bool,
    pub(crate) outbox: Outbox,
    /// The index of this copy among the twins of a two-faced server.
    pub(crate) twin: u8,
    /// What the other twins show after their last step, by index. Only the first twin has this.
    pub(crate) shown_by_twins: Vec<Option<Rc<Fields>>>,
    /// How many requests this twin has altered.
    altered: usize,
    /// What the checkers have yet to learn.
    pub(crate) events: Vec<Event>,
    rates: Option<Rates>,
}

impl Traitor {
    /// Creates a traitor that runs `file`, or the main file for `None`. `has_started` says whether
    /// the server's program was already running.
    pub(crate) fn new(context: &Context, file: Option<&'static str>, has_started: bool) -> Self {
        let settings = &context.settings;
        let program = file.map(|file| {
            let code = with_file((*settings.code).clone(), file);
            let program = Program::new(code.main(), code.files(), settings.program.limits());
            (file, program.starting_at(file))
        });
        Self {
            correct: (file.is_some() && !has_started).then(|| Process::new(&settings.program)),
            // A program that was already running loses its memory, which the correct program would
            // not.
            has_deviated: has_started,
            program,
            ..Self::default()
        }
    }

    pub(crate) fn file(&self) -> Option<&'static str> {
        self.program.as_ref().map(|(file, _)| *file)
    }

    /// Forgets what a crash loses.
    pub(crate) fn reboot(&mut self, context: &Context) {
        self.shown_by_twins.clear();
        if let Some(correct) = &mut self.correct {
            *correct = Process::new(&context.settings.program);
        }
    }

    /// Notes what another twin shows after its step.
    pub(crate) fn note_shown(&mut self, twin: u8, shown: &Rc<Fields>) {
        let shown_by_twins = &mut self.shown_by_twins;
        let index = usize::from(twin);
        shown_by_twins.resize(shown_by_twins.len().max(index + 1), None);
        shown_by_twins[index] = Some(Rc::clone(shown));
    }

    /// Returns the body of a message as this twin receives it. An altered request is reported to
    /// the checkers as one more operation, whose outcome is unknown.
    pub(crate) fn received(&mut self, context: &Context, from: NodeId, msg: &Msg) -> Rc<str> {
        let is_altered = self.twin > 0 && msg.src.is_none() && context.membership.is_client(from);
        let Some(request) = is_altered.then(|| self.alter(parsed(&msg.body))).flatten() else {
            return Rc::clone(&msg.body);
        };
        self.altered += 1;
        let body = request.to_string().into();
        // The index combines the count with the twin's number, so that the operations of different
        // twins never share an ID.
        let operation = Operation {
            node: context.id(),
            client: address(&context.membership, from),
            server: context.id(),
            index: self.altered * MAX_TWINS + usize::from(self.twin),
            is_probe: false,
            by_traitor: true,
            at: Time::NEVER,
            ended: Time::NEVER,
            request: Rc::new(request),
            reply: None,
        };
        self.events.push(Event::Began(operation.clone()));
        self.events.push(Event::Ended(operation, context.id()));
        body
    }

    /// Returns the request with its value changed for this twin, or `None` if it has no value.
    fn alter(&self, mut request: Value) -> Option<Value> {
        let name = VALUE_FIELDS
            .iter()
            .find(|name| request.get(name).is_some())?;
        let value = &mut request[name];
        *value = match (value.as_i64(), value.as_str()) {
            (Some(number), _) => (number.saturating_add(TWIN_OFFSET * i64::from(self.twin))).into(),
            (_, Some(text)) => format!("{text}{}", "'".repeat(self.twin.into())).into(),
            _ => return None,
        };
        Some(request)
    }

    /// Runs the correct program on the same input, and notes whether the traitor's step sends other
    /// messages or sets other timers. Stopping with an error does not count as an attack.
    pub(crate) fn compare(&mut self, input: &Input, now: Now, step: &Step) {
        fn acts(step: &Step) -> impl Iterator<Item = &Output> {
            let is_act = |output: &&Output| {
                matches!(
                    output,
                    Output::Send { .. } | Output::Forward { .. } | Output::SetTimer { .. }
                )
            };
            step.outputs.iter().filter(is_act)
        }
        let Some(correct) = &mut self.correct else {
            return;
        };
        let expected = correct.step(input.clone(), now);
        self.has_deviated |= step.failure.is_none() && !acts(step).eq(acts(&expected));
        if self.has_deviated || step.failure.is_some() {
            self.correct = None;
        }
    }

    /// Charges a step to the traitor's own limits, and returns a failure if it must stop. A
    /// traitor's storm stops no other server.
    pub(crate) fn supervise(
        &mut self,
        context: &Context,
        now: Time,
        input: &Input,
        step: &Step,
    ) -> Option<Failure> {
        if self.program.is_some() {
            self.events.push(Event::ArbitraryRequests);
        }
        let servers = context.membership.servers();
        let limits = context.settings.program.limits();
        let rates = (self.rates).get_or_insert_with(|| Rates::new(servers.into(), limits));
        rates.charge(now, input, step)
    }
}
