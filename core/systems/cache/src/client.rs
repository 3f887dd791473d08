//! A client: sends GETs to an edge cache and PUTs to the origin server [1, 7, 8].

use super::route::{by_distance, owner};
use super::{Cache, How, Msg, NodeContext, ORIGIN, Timer, label, rules};
use quorumscope_engine::check::consistency::name_of;
use quorumscope_engine::model::protocol::{
    Claim, Input, Moment, NodeDetails, NodeId, NodeSummary, Op, Out, counted, op_names,
};
use quorumscope_engine::shared::deadlines::Deadlines;
use quorumscope_engine::shared::deduplication::Lines;
use quorumscope_engine::shared::table::Table;
use quorumscope_engine::text;
use std::rc::Rc;

/// A client.
#[derive(Clone, Debug)]
pub struct Client {
    pub(super) context: NodeContext,
    /// All edges, the nearest first [1].
    pub(super) near: Rc<[NodeId]>,
    /// Edges that were silent, and until when it does without them [7].
    pub(super) silent: Vec<(NodeId, i64)>,
    open: Table<u32, Open>,
    deadlines: Deadlines<u32>,
    lines: Lines,
    pub(super) books: Books,
    /// The number of the operation that completed last, and the version it read; for the stage.
    pub(super) last: (u32, u32),
}

/// What became of its operations.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Books {
    pub(super) answered: u64,
    pub(super) failed: u64,
    pub(super) turned: u64,
}

/// An operation without an end.
#[derive(Clone, Copy, Debug)]
struct Open {
    op: Op,
    asked: NodeId,
    due: i64,
}

impl Client {
    pub(super) fn new(context: NodeContext) -> Self {
        let place = context.id().0 - context.cast.servers();
        Self {
            near: by_distance(&context.cast, place, |edge| context.way(edge)),
            context,
            silent: Vec::new(),
            open: Table::new(),
            deadlines: Deadlines::new(),
            lines: Lines::default(),
            books: Books::default(),
            last: (0, 0),
        }
    }

    pub(super) fn rebooted(&self) -> Self {
        Self {
            open: self.open.clone(),
            lines: self.lines.rebooted(),
            books: self.books,
            last: self.last,
            ..Self::new(self.context.clone())
        }
    }

    pub(super) fn step(&mut self, input: Input<'_, Cache>, moment: &Moment, out: &mut Out<Cache>) {
        let now = moment.local();
        match input {
            // It was down: what it waits for gets its time anew.
            Input::Start => {
                for (number, open) in self.open.iter_mut() {
                    let span = self.context.settings.patience(open.op.read);
                    open.due = self.deadlines.set(now, span, number);
                }
            }
            Input::Request(op) => {
                out.because(rules::ASK, label(op));
                self.ask(op, now, out);
            }
            Input::Timer(Timer::Deadline) => {
                let now = self.deadlines.fired(now);
                while let Some(number) = self.deadlines.due(now) {
                    self.unheard(number, now, out);
                }
            }
            Input::Message { msg, .. } => match *msg {
                Msg::Object { op, object, how } => {
                    self.end(op, how.result(object), object.version, out);
                }
                Msg::Stored { op } => self.end(op, name_of(op.client, op.number), 0, out),
                _ => return,
            },
            _ => return,
        }
        self.deadlines.arm(now, Timer::Deadline, out);
    }

    /// Whom it asks: puts are for the origin, and a get for the edge that has the key [1, 8].
    fn whom(&mut self, op: Op, now: i64) -> NodeId {
        if !op.read {
            return ORIGIN;
        }
        self.silent.retain(|(_, until)| *until > now);
        let settings = &self.context.settings;
        let there = |edge: NodeId| !self.silent.iter().any(|(silent, _)| *silent == edge);
        let may = |edge| settings.to_origin || there(edge);
        let own = owner(settings.routing, &settings.points, &self.near, op.key, may);
        match settings.to_origin && !there(own) {
            true => ORIGIN,
            false => own,
        }
    }

    fn ask(&mut self, op: Op, now: i64, out: &mut Out<Cache>) {
        let asked = self.whom(op, now);
        let span = self.context.settings.patience(op.read);
        let due = self.deadlines.set(now, span, op.number);
        self.open.insert(op.number, Open { op, asked, due });
        let msg = match op.read {
            true => Msg::Get { op },
            false => Msg::Put {
                op,
                line: self.lines.next(asked),
            },
        };
        out.send(asked, msg);
    }

    /// Nobody answers: it does without that edge for a while, or gives up [7].
    fn unheard(&mut self, number: u32, now: i64, out: &mut Out<Cache>) {
        let Some(open) = self.open.remove(number) else {
            return;
        };
        let op = open.op;
        if open.asked == ORIGIN {
            self.books.failed += 1;
            self.last = (number, 0);
            out.because(rules::GIVE_UP, label(op));
            let degraded = false;
            return out.claim(Claim::Failed { op, degraded });
        }
        self.books.turned += 1;
        self.silent.retain(|(edge, _)| *edge != open.asked);
        let until = now.saturating_add_unsigned(self.context.settings.retry.0);
        self.silent.push((open.asked, until));
        out.because(rules::NEXT, label(op));
        self.ask(op, now, out);
    }

    fn end(&mut self, op: Op, result: u64, version: u32, out: &mut Out<Cache>) {
        let Some(open) = self.open.remove(op.number) else {
            return;
        };
        self.deadlines.drop(open.due, op.number);
        self.books.answered += 1;
        self.last = (op.number, version);
        out.claim(Claim::Answered {
            op,
            result,
            by: 1,
            early: false,
        });
    }

    /// How many operations are outstanding.
    pub(super) const fn open(&self) -> usize {
        self.open.len()
    }

    /// The oldest of them.
    pub(super) fn oldest(&self) -> Option<Op> {
        self.open.values().next().map(|open| open.op)
    }

    pub(super) fn sketch(&self) -> NodeSummary {
        let writes = self.open.values().any(|open| !open.op.read);
        NodeSummary {
            phase: match (self.open.is_empty(), writes) {
                (true, _) => text!("idle"),
                (false, true) => text!("PUT pending"),
                (false, false) => text!("GET pending"),
            },
            done: self.books.answered,
            waiting: self.open.len() as u32,
            suspects: self.silent.first().map(|(edge, _)| *edge),
            ..NodeSummary::default()
        }
    }

    pub(super) fn portrait(&self) -> NodeDetails {
        let nearest = self.near.first().copied().unwrap_or(ORIGIN);
        NodeDetails {
            sketch: self.sketch(),
            waiting: op_names(&mut self.open.values().map(|open| open.op)),
            facts: vec![
                counted(text!("answered"), self.books.answered),
                counted(text!("failed"), self.books.failed),
                counted("turned elsewhere", self.books.turned),
                (text!("nearest"), self.context.cast.name(nearest)),
            ],
            ..NodeDetails::default()
        }
    }
}

// A result says how it came about, which clients do not care for.
const _: () = assert!(How::Origin as u64 == 0);
