//! Finds the owner of a key [1, 2, 3].
//!
//! In each routing step, a node names its successor if that successor owns the key, and otherwise
//! the closest node before the key that it knows. In an iterative lookup, the origin asks each node
//! in turn. If a node does not answer, the origin marks it as dead and asks the previous node for
//! another route. In a recursive lookup, each node forwards the request, and a timeout fails the
//! whole lookup.
//!
//! The application, joins and finger refreshes all use lookups. Only the application's lookups are
//! reported to the checkers, and only they can be recursive.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/chord.md`.

use crate::circle::{Id, Peer, Peers, in_half_open, in_open, rank};
use crate::message::{Hop, Msg, Purpose, Request, Route, answer_label, label};
use crate::node::{Node, Timer};
use crate::rules;
use crate::spec::lookups::Progress;
use crate::spec::stages::index::ANSWERED;
use quorumscope_engine::model::protocol::Out;
use quorumscope_engine::shared::stages::reached;

/// The state that the origin keeps for a lookup in progress.
#[derive(Clone, Debug)]
pub(crate) struct Lookup {
    pub(crate) request: Request,
    /// The nodes that have answered, in order.
    path: Peers,
    dead: Peers,
    /// The node whose answer is awaited; `None` in a recursive lookup.
    asked: Option<Hop>,
}

/// The path and the result of an application lookup, which reports show.
#[derive(Clone, Debug)]
pub(crate) struct Record {
    pub(crate) key: Id,
    pub(crate) path: Peers,
    pub(crate) owner: Option<Peer>,
    pub(crate) stored: bool,
}

impl Node {
    /// Starts a lookup for the application. The lookup fails at once if this node is not a member.
    pub(crate) fn look_up(&mut self, key: Id, out: &mut Out<Self>) {
        let purpose = Purpose::Application(self.records.len() as u32);
        self.records.push(Record {
            key,
            path: Peers::from([self.me]),
            owner: None,
            stored: false,
        });
        if self.is_member() {
            self.start_lookup(key, purpose, self.me, out);
        } else {
            out.record_rule(rules::LOOKUP_FAILED, label(key, None));
        }
    }

    /// Starts a lookup whose first routing step takes place at the node `first` [2].
    pub(crate) fn start_lookup(
        &mut self,
        key: Id,
        purpose: Purpose,
        first: Peer,
        out: &mut Out<Self>,
    ) {
        let serial = self.next_serial();
        let request = Request {
            origin: self.me,
            serial,
            key,
            purpose,
        };
        // After a restart, other nodes may still point to this node. It cannot answer before it has
        // joined, so its own join must avoid it.
        let dead = Peers::from_iter((purpose == Purpose::Join).then_some(self.me));
        self.lookups.insert(
            serial,
            Lookup {
                request,
                path: Peers::new(),
                dead,
                asked: None,
            },
        );
        if request.is_reported() {
            out.inform(&Progress::Started(request));
        }
        let settings = &self.context.settings;
        if request.is_reported() && settings.is_recursive {
            // A recursive lookup has a single timer, which allows one timeout for each node.
            out.set_timer(
                Timer::Lookup(serial),
                settings
                    .timeout
                    .times(self.context.membership.total().into()),
            );
            self.route(request, &Route::Recursive { path: Peers::new() }, out);
        } else {
            self.ask(
                serial,
                Some(Hop {
                    to: first,
                    is_owner: false,
                }),
                out,
            );
        }
    }

    /// Returns the next node on the way to `key`, avoiding the nodes in `dead`. Returns `None` if
    /// all successors are dead [1, 3].
    fn next_hop(&self, key: Id, dead: &[Peer]) -> Option<Hop> {
        let me = self.me.id;
        let mut to = *self
            .successors
            .iter()
            .find(|successor| !dead.contains(successor))?;
        let is_owner = in_half_open(key, me, to.id);
        // Move on to any live finger that lies between the best hop so far and the key.
        if !is_owner && self.context.settings.uses_fingers {
            for finger in &self.fingers {
                if in_open(finger.id, to.id, key) && !dead.contains(finger) {
                    to = *finger;
                }
            }
        }
        debug_assert!(
            is_owner || rank(me, to.id) < rank(me, key),
            "only the last hop reaches or passes the key"
        );
        Some(Hop { to, is_owner })
    }

    /// Takes one step of a lookup: refers its origin to the next node, or forwards it [1, 2].
    pub(crate) fn route(&mut self, request: Request, route: &Route, out: &mut Out<Self>) {
        let dead: &[Peer] = match route {
            Route::Iterative { dead } => dead,
            Route::Recursive { .. } => &[],
        };
        let hop = self.next_hop(request.key, dead);
        if let Some(hop) = hop
            && request.is_reported()
        {
            let rule = match (hop.is_owner, self.context.settings.uses_fingers) {
                (true, _) => rules::SUCCESSOR_OWNS,
                (false, true) => rules::CLOSEST_FINGER,
                (false, false) => rules::NEXT_SUCCESSOR,
            };
            out.record_rule(rule, label(request.key, Some(hop.to)));
            out.inform(&Progress::Routed(request, hop));
        }
        // A recursive lookup is forwarded. An iterative lookup, or one without a next hop, is
        // answered to its origin.
        if let (Route::Recursive { path }, Some(Hop { to, is_owner })) = (route, hop) {
            let mut path = path.clone();
            path.push(self.me);
            let route = Route::Recursive { path };
            self.call(
                to,
                Msg::Find {
                    request,
                    is_owner,
                    route,
                },
                out,
            );
        } else {
            self.call(
                request.origin,
                Msg::Next {
                    request,
                    hop,
                    avoided: dead.len(),
                },
                out,
            );
        }
    }

    /// Answers a lookup as the owner of its key [2].
    pub(crate) fn answer(&mut self, request: Request, route: &Route, out: &mut Out<Self>) {
        let found = Msg::Found {
            request,
            successors: self.successors.clone(),
            stored: self.keys.contains_key(&request.key),
            path: match route {
                Route::Iterative { .. } => Peers::new(),
                Route::Recursive { path } => path.clone(),
            },
        };
        self.call(request.origin, found, out);
    }

    /// Sends the next `find` of an iterative lookup. If `hop` is `None`, no node is left to ask,
    /// and the lookup fails [2, 3].
    fn ask(&mut self, serial: u32, hop: Option<Hop>, out: &mut Out<Self>) {
        let Some(lookup) = self.lookups.get_mut(&serial) else {
            return;
        };
        let request = lookup.request;
        if let Purpose::Application(index) = request.purpose
            && let Some(record) = self.records.get_mut(index as usize)
        {
            record.path.clone_from(&lookup.path);
        }
        let Some(Hop { to, is_owner }) = hop else {
            return self.fail(request, out);
        };
        lookup.asked = hop;
        let route = Route::Iterative {
            dead: lookup.dead.clone(),
        };
        // A member that asks itself answers at once, and needs no timeout.
        if to != self.me || !self.is_member() {
            out.set_timer(Timer::Lookup(serial), self.context.settings.timeout);
        }
        self.call(
            to,
            Msg::Find {
                request,
                is_owner,
                route,
            },
            out,
        );
    }

    /// Handles a referral by asking the node that it names. Ignores a referral that does not answer
    /// the latest `find`.
    pub(crate) fn on_next(
        &mut self,
        from: Peer,
        request: Request,
        hop: Option<Hop>,
        avoided: usize,
        out: &mut Out<Self>,
    ) {
        if let Some(lookup) = self.lookups.get_mut(&request.serial)
            && lookup
                .asked
                .is_some_and(|asked| asked.to == from && !asked.is_owner)
            && lookup.dead.len() == avoided
        {
            // A node that is asked again after a timeout is already at the end of the path.
            if lookup.path.last() != Some(&from) {
                lookup.path.push(from);
            }
            self.ask(request.serial, hop, out);
        }
    }

    /// Completes a lookup with the owner's answer, by joining the ring, updating a finger or
    /// recording the result. `forwarders` is the path of a recursive lookup.
    pub(crate) fn on_found(
        &mut self,
        owner: Peer,
        request: Request,
        successors: &[Peer],
        stored: bool,
        forwarders: &[Peer],
        out: &mut Out<Self>,
    ) {
        let Request { serial, key, .. } = request;
        // A recursive lookup accepts any owner, and an iterative one only the node that it asked
        // last.
        let is_awaited = |lookup: &Lookup| lookup.asked.is_none_or(|asked| asked.to == owner);
        if !self.lookups.get(&serial).is_some_and(is_awaited) {
            return;
        }
        let mut path = self
            .lookups
            .remove(&serial)
            .map(|lookup| lookup.path)
            .unwrap_or_default();
        out.cancel_timer(Timer::Lookup(serial));
        match request.purpose {
            Purpose::Join => self.join(owner, successors, out),
            Purpose::Finger(index) => self.fingers[usize::from(index)] = owner,
            Purpose::Application(index) => {
                path.extend(forwarders);
                debug_assert_eq!(path.first(), Some(&self.me), "a path begins at its origin");
                let hops = path.len() as u32;
                path.push(owner);
                if let Some(record) = self.records.get_mut(index as usize) {
                    *record = Record {
                        key,
                        path,
                        owner: Some(owner),
                        stored,
                    };
                }
                out.inform(&Progress::Ended(request, Some(owner)));
                out.claim(reached(ANSWERED, answer_label(key, owner, hops)));
            }
        }
    }

    /// Handles a timeout: treats the silent node as dead, and asks the previous node again. A
    /// recursive lookup fails instead [3].
    pub(crate) fn on_lookup_timeout(&mut self, serial: u32, out: &mut Out<Self>) {
        let Some(lookup) = self.lookups.get_mut(&serial) else {
            return;
        };
        let request = lookup.request;
        // Only a recursive lookup has no `asked` node.
        let Some(Hop { to: silent, .. }) = lookup.asked else {
            return self.fail(request, out);
        };
        if request.is_reported() {
            out.record_rule(rules::DEAD_NODE, label(request.key, Some(silent)));
        }
        lookup.dead.push(silent);
        lookup.path.retain(|peer| *peer != silent);
        let previous = lookup.path.last().map(|&to| Hop {
            to,
            is_owner: false,
        });
        self.ask(serial, previous, out);
    }

    /// Ends a lookup that has found no owner. A failed join is retried later.
    fn fail(&mut self, request: Request, out: &mut Out<Self>) {
        let dead = self
            .lookups
            .remove(&request.serial)
            .map(|lookup| lookup.dead);
        out.cancel_timer(Timer::Lookup(request.serial));
        match request.purpose {
            Purpose::Application(_) => {
                out.record_rule(rules::LOOKUP_FAILED, label(request.key, None));
                out.inform(&Progress::Ended(request, None));
            }
            Purpose::Join => self.on_failed_join(&dead.unwrap_or_default(), out),
            Purpose::Finger(_) => {}
        }
    }
}
