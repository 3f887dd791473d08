//! The state of a Chord node, and the dispatch of its inputs.
//!
//! A member knows only a few other nodes: its predecessor, a short list of successors, and its
//! fingers, which are shortcuts at exponentially growing distances around the circle. The initial
//! members start with exact pointers.
//!
//! This module passes each message, timer and script action to its handler. The handlers are in
//! `lookup`, `maintenance` and `departure`.

use crate::circle::{Id, Peer, Peers};
use crate::lookup::{Lookup, Record};
use crate::maintenance::{Rectification, Stabilization};
use crate::message::Msg;
use crate::spec::SPEC;
use crate::spec::settings::Settings;
use crate::stage;
use litemap::LiteMap;
use quorumscope_engine::base::persistent_list::PersistentList;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::drawing::stage::{Observer, Staging};
use quorumscope_engine::model::parameter::Args;
use quorumscope_engine::model::protocol::{
    DiskState, Input, Moment, NodeContext, NodeDetails, NodeId, NodeSummary, Out, Protocol, counted,
};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::text;
use std::rc::Rc;

const SECOND: Span = Span::from_ms(1000);

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Timer {
    /// Starts the random lookup of this second of the run.
    Workload(u32),
    Stabilize,
    Join,
    /// The timeout of the lookup with this serial number.
    Lookup(u32),
    Query,
    Ping,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Status {
    Outside,
    Joining,
    Member,
}

/// A Chord node.
#[derive(Clone, Debug)]
pub struct Node {
    pub(crate) context: NodeContext<Rc<Settings>>,
    pub(crate) me: Peer,
    pub(crate) status: Status,
    /// The contact node at which this node's join begins.
    pub(crate) via: Peer,
    /// Whether the script named `via`, in which case no other contact is tried.
    pub(crate) is_via_named: bool,
    /// The nearest members clockwise. The list is empty exactly if the node is not a member.
    pub(crate) successors: Peers,
    pub(crate) predecessor: Option<Peer>,
    /// A member's m fingers. The first finger is always the first successor.
    pub(crate) fingers: Vec<Peer>,
    /// The index of the finger that was refreshed last.
    pub(crate) refreshed: u8,
    pub(crate) keys: LiteMap<Id, ()>,
    /// The lookups in progress, by serial number.
    pub(crate) lookups: LiteMap<u32, Lookup>,
    /// The application's lookups, in order of start.
    pub(crate) records: PersistentList<Record>,
    pub(crate) stabilization: Option<Stabilization>,
    pub(crate) rectification: Option<Rectification>,
    /// The serial number of the latest request. The number stands in for a nonce, so it does not
    /// repeat after a restart.
    pub(crate) serial: u32,
}

impl Protocol for Node {
    type Msg = Msg;
    type Timer = Timer;
    type Settings = Rc<Settings>;
    const SPEC: &'static Spec = SPEC;
    const TIMEOUT: fn(&Observer<'_, Self>, NodeId) -> Option<f32> = |run, node| {
        let timers = [Timer::Lookup(0), Timer::Query, Timer::Ping, Timer::Join];
        run.world.timer_left(node, &timers.map(Self::timer_name))
    };
    const STAGING: Staging<Self> = stage::STAGING;
    const CONCLUSION: fn(&Observer<'_, Self>) -> Option<String> = stage::conclusion::conclusion;

    fn settings(args: &Args, membership: &Membership) -> Rc<Settings> {
        Settings::read(args, membership.total()).into()
    }

    fn read_seed(settings: &mut Rc<Settings>, seed: u64) {
        Rc::make_mut(settings).place_nodes(seed);
    }

    fn new(context: NodeContext<Rc<Settings>>) -> Self {
        let settings = Rc::clone(&context.settings);
        let mut node = Self::outside(context);
        let me = node.me;
        let circle = &settings.initial;
        // A node owns its own identifier exactly if it is an initial member. Such a node starts
        // with exact pointers and its keys.
        if circle.owner(me.id) == Some(me) {
            node.status = Status::Member;
            node.successors = circle.successors(me.id).take(settings.successors).collect();
            node.predecessor = circle.predecessor(me.id);
            let starts = (0..settings.bits).map(|index| settings.finger_start(me.id, index));
            node.fingers = starts.filter_map(|start| circle.owner(start)).collect();
            for key in settings
                .keys
                .iter()
                .filter(|key| circle.owner(**key) == Some(me))
            {
                node.keys.insert(*key, ());
            }
        }
        node
    }

    fn step(&mut self, input: Input<'_, Self>, moment: &Moment, out: &mut Out<Self>) {
        match input {
            Input::Start if self.is_member() => {
                self.schedule_stabilization(out);
                self.schedule_lookup(0, moment, out);
            }
            Input::Start | Input::Timer(Timer::Join) => self.try_to_join(out),
            Input::Timer(Timer::Workload(second)) if self.is_member() => {
                self.look_up(self.context.settings.wrap(moment.bits(1)), out);
                self.schedule_lookup(second + 1, moment, out);
            }
            Input::Timer(Timer::Stabilize) => self.maintain(out),
            Input::Timer(Timer::Lookup(serial)) => self.on_lookup_timeout(serial, out),
            Input::Timer(Timer::Query) => self.on_query_timeout(out),
            Input::Timer(Timer::Ping) => self.on_ping_timeout(out),
            Input::Message { from, msg } => {
                self.receive(self.context.settings.peer(from.sender()), msg, out);
            }
            _ => {}
        }
        debug_assert_eq!(
            self.is_member(),
            !self.successors.is_empty(),
            "exactly the members have a successor"
        );
        debug_assert_eq!(
            self.fingers.first(),
            self.successors.first(),
            "finger 1 is the first successor"
        );
    }

    fn perform(&mut self, action: &str, args: &Args, _: &Moment, out: &mut Out<Self>) {
        let settings = &self.context.settings;
        match action {
            "lookup" => self.look_up(
                settings.wrap(args.number("key").unwrap_or(0).unsigned_abs()),
                out,
            ),
            "join" if !self.is_member() => {
                let named = args.node("via").map(|via| settings.peer(via));
                self.via = named.unwrap_or_else(|| settings.contact(self.me, None));
                self.is_via_named = named.is_some();
                self.status = Status::Joining;
                self.try_to_join(out);
            }
            "stabilize" if self.is_member() => self.stabilize(out),
            "leave" if self.is_member() => self.leave(out),
            _ => {}
        }
    }

    /// Returns the node after a restart. Nothing is on disk, so a former member joins again,
    /// without keys.
    fn rebooted(&self, _: DiskState) -> Self {
        Self {
            status: match self.status {
                Status::Outside => Status::Outside,
                Status::Joining | Status::Member => Status::Joining,
            },
            serial: self.serial,
            ..Self::outside(self.context.clone())
        }
    }

    fn sketch(&self) -> NodeSummary {
        NodeSummary {
            phase: match self.status {
                Status::Outside => text!("not a member"),
                Status::Joining => text!("joining"),
                Status::Member => text!("member"),
            },
            done: self.records.len() as u64,
            ..NodeSummary::default()
        }
    }

    fn details(&self) -> NodeDetails {
        NodeDetails {
            summary: self.sketch(),
            facts: vec![
                counted(text!("identifier"), u64::from(self.me.id)),
                counted(text!("keys"), self.keys.len() as u64),
            ],
            ..NodeDetails::default()
        }
    }

    fn is_deadline(&self, timer: Timer) -> bool {
        matches!(timer, Timer::Lookup(_) | Timer::Query | Timer::Ping)
    }

    fn timer_name(timer: Timer) -> &'static str {
        match timer {
            Timer::Workload(_) => text!("next lookup"),
            Timer::Stabilize => text!("stabilization"),
            Timer::Join => text!("join"),
            Timer::Lookup(_) => text!("lookup"),
            Timer::Query => text!("query"),
            Timer::Ping => text!("ping"),
        }
    }
}

impl Node {
    /// Creates a node that is not a member, and has no pointers or keys.
    pub(crate) fn outside(context: NodeContext<Rc<Settings>>) -> Self {
        let me = context.settings.peer(context.id());
        Self {
            me,
            status: Status::Outside,
            via: context.settings.contact(me, None),
            is_via_named: false,
            successors: Peers::new(),
            predecessor: None,
            fingers: Vec::new(),
            refreshed: 0,
            keys: LiteMap::new(),
            lookups: LiteMap::new(),
            records: PersistentList::default(),
            stabilization: None,
            rectification: None,
            serial: 0,
            context,
        }
    }

    pub(crate) fn is_member(&self) -> bool {
        self.status == Status::Member
    }

    pub(crate) const fn next_serial(&mut self) -> u32 {
        self.serial = self.serial.wrapping_add(1);
        self.serial
    }

    /// Sends a message. A message to this node itself is handled at once, so call this function
    /// after all other changes of state.
    pub(crate) fn call(&mut self, to: Peer, msg: Msg, out: &mut Out<Self>) {
        if to == self.me {
            self.receive(to, &msg, out);
        } else {
            out.send(to.node, msg);
        }
    }

    /// Passes a message to its handler. A node that is not a member handles only the answers to its
    /// own lookups.
    fn receive(&mut self, from: Peer, msg: &Msg, out: &mut Out<Self>) {
        match msg {
            Msg::Next {
                request,
                hop,
                avoided,
            } => self.on_next(from, *request, *hop, *avoided, out),
            Msg::Found {
                request,
                successors,
                stored,
                path,
            } => self.on_found(from, *request, successors, *stored, path, out),
            _ if !self.is_member() => {}
            Msg::Find {
                request,
                is_owner: true,
                route,
            } => self.answer(*request, route, out),
            Msg::Find { request, route, .. } => self.route(*request, route, out),
            Msg::Query { serial } => {
                let state = Msg::State {
                    serial: *serial,
                    predecessor: self.predecessor,
                    successors: self.successors.clone(),
                };
                self.call(from, state, out);
            }
            Msg::State {
                serial,
                predecessor,
                successors,
            } => self.on_state(from, *serial, *predecessor, successors, out),
            Msg::Notify => self.rectify(from, out),
            Msg::Ping { serial } => self.call(from, Msg::Pong { serial: *serial }, out),
            Msg::Pong { serial } => self.on_pong(*serial, out),
            Msg::Keys(keys) => self.store(keys, out),
            Msg::Leave {
                predecessor,
                successors,
                keys,
            } => self.on_leave(from, *predecessor, successors, keys, out),
        }
    }

    /// Schedules a lookup at a random time in this second of the run.
    fn schedule_lookup(&self, second: u32, moment: &Moment, out: &mut Out<Self>) {
        if second < self.context.settings.lookups {
            let due_since_start =
                SECOND.times(second.into()) + moment.between(Span::ZERO, SECOND, 0);
            let wait = due_since_start
                .0
                .saturating_sub(moment.monotonic().unsigned_abs());
            out.set_timer(Timer::Workload(second), Span(wait));
        }
    }
}
