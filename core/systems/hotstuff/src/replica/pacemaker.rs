//! The pacemaker, which brings the replicas into one view under a new leader.
//!
//! A replica runs a timer while it is busy, that is, while it holds an unexecuted request. When the
//! timer expires, it broadcasts a `timeout` that asks for the next leader. Q such messages form a
//! timeout certificate, which opens that leader's first view.
//!
//! HotStuff's paper leaves the pacemaker open (section 6), so this one follows DiemBFT: it advances
//! only on a certificate, and every `timeout` carries that certificate. Safety does not depend on
//! anything in this file.
//!
//! Numbers in brackets refer to the rules in `docs/systems/hotstuff.md`.

use super::Replica;
use crate::block::{Phase, Qc};
use crate::message::{Certificate, Msg, Timeout, view_label};
use crate::{Node, Timer, flaw, rules};
use quorumscope_engine::audit::Suspects;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::protocol::{AuthenticatedSender, Claim, Out, Voters};
use std::rc::Rc;

/// The most times that the timeout doubles.
pub(crate) const MAX_DOUBLINGS: u32 = 20;

/// The state of a pacemaker. The first two fields are on the replica's disk.
#[derive(Clone, Debug)]
pub(crate) struct Pacemaker {
    /// The certificate that opened the pacemaker's view. A vote takes the replica to the next view,
    /// but not its pacemaker.
    certificate: Certificate,
    /// The highest view that the replica has asked for.
    pub(crate) asked: u32,
    /// The first view of a leader, and the replicas that ask for it.
    pub(crate) askers: (u32, Voters),
    /// How many leaders have failed since the last execution.
    pub(crate) failures: u32,
    /// The first view after the turn of the last failed leader.
    after_failure: u32,
    /// The view for which the timer runs, or `None` if it is stopped.
    timed: Option<u32>,
}

impl Pacemaker {
    pub(super) fn new(certificate: Certificate) -> Self {
        Self {
            certificate,
            asked: 0,
            askers: (0, Voters::default()),
            failures: 0,
            after_failure: 0,
            timed: None,
        }
    }

    /// Returns the part of the state that survives a restart. The backoff is not stored, because
    /// restarts could then prevent every expiry.
    pub(super) fn stored(&self) -> Self {
        Self {
            asked: self.asked,
            ..Self::new(self.certificate.clone())
        }
    }

    /// Returns the highest view that a certificate has opened.
    #[inline]
    pub(crate) fn view(&self) -> u32 {
        self.certificate.opens()
    }

    /// Returns the pacemaker's view, if a timeout certificate has opened that view since the last
    /// restart and the last execution.
    pub(crate) const fn view_opened_by_timeouts(&self) -> Option<u32> {
        match self.certificate {
            Certificate::Timeouts(view, _) if self.failures > 0 => Some(view),
            _ => None,
        }
    }

    /// Returns how often the timeout has doubled: once for each failed leader whose turn is over
    /// [11].
    pub(crate) fn doublings(&self) -> u32 {
        (self.failures - u32::from(self.view() < self.after_failure)).min(MAX_DOUBLINGS)
    }

    pub(super) const fn reset_timeout(&mut self) {
        (self.failures, self.after_failure) = (0, 0);
    }
}

impl Replica {
    /// Returns the current length of the view timer, including its doublings.
    pub(crate) fn view_timeout(&self) -> Span {
        let doublings = self.pacemaker.doublings();
        self.context.settings.view_timeout.times(1 << doublings)
    }

    /// Keeps the timer running while the replica is busy, and restarts it in each new view of the
    /// pacemaker [10].
    #[inline]
    pub(super) fn update_timer(&mut self, out: &mut Out<Node>) {
        let view_to_time = self.is_busy().then(|| self.pacemaker.view());
        if view_to_time != self.pacemaker.timed {
            self.pacemaker.timed = view_to_time;
            match view_to_time {
                Some(_) => out.set_timer(Timer::View, self.view_timeout()),
                None => out.cancel_timer(Timer::View),
            }
        }
    }

    /// Enters the view that a QC opens. This is DiemBFT's `advance_round_qc` [14].
    #[inline]
    pub(super) fn advance(&mut self, qc: &Qc) {
        if qc.opens() > self.pacemaker.view() {
            self.pacemaker.certificate = Certificate::Votes(qc.clone());
            self.enter(qc.opens());
        }
    }

    /// Handles the timer's expiry: asks for the next leader's first view, and restarts the timer.
    /// This is DiemBFT's `local_timeout_round` [10].
    #[cold]
    pub(super) fn on_expiry(&mut self, out: &mut Out<Node>) {
        // Mark the timer as stopped, so that `update_timer` starts it again.
        if !self.context.flawed(flaw::NEVER_REPEATS) {
            self.pacemaker.timed = None;
        }
        self.attack.recover();
        let node = self.leader();
        let view = self.view;
        out.record_rule(rules::TIME_OUT, view_label(view));
        out.inform(&Suspects { node, view });
        self.ask(true, out);
        self.synchronize(out);
    }

    /// Returns the first view of the next leader, counted from the pacemaker's view.
    fn next_turn(&self) -> u32 {
        self.context.settings.next_turn(self.pacemaker.view())
    }

    /// Returns the replicas that ask for the next leader's first view. Requests for any other view
    /// are discarded.
    fn askers(&mut self) -> &mut Voters {
        if self.pacemaker.askers.0 != self.next_turn() {
            self.pacemaker.askers = (self.next_turn(), Voters::default());
        }
        &mut self.pacemaker.askers.1
    }

    /// Broadcasts a `timeout` that asks for the next leader. `alone` is true if the replica's own
    /// timer expired, and false if it joins others.
    fn ask(&mut self, alone: bool, out: &mut Out<Node>) {
        let round = self.next_turn();
        let own_signature = self.context.sender();
        if round > self.pacemaker.asked {
            self.pacemaker.asked = round;
            out.claim(Claim::RoundChangeRequested {
                round,
                timed_out: alone,
            });
        }
        out.multicast(Msg::TimedOut(Rc::new(Timeout {
            view: round,
            executed: self.executed(),
            high_qc: self.high_qc.clone(),
            certificate: self.pacemaker.certificate.clone(),
            requests: self.pending.iter().take(1).copied().collect(),
        })));
        self.askers().insert(own_signature);
    }

    /// Handles another replica's `timeout`. This is DiemBFT's `process_remote_timeout`.
    ///
    /// The replica helps a sender that lags [12], and follows a sender that is ahead [15]. Once f +
    /// 1 replicas ask for the next leader, it joins them [11].
    #[cold]
    pub(super) fn on_timeout(
        &mut self,
        from: AuthenticatedSender,
        timeout: &Timeout,
        out: &mut Out<Node>,
    ) {
        let is_sender_behind = timeout.executed < self.executed();
        if let Some(qc) = self.commit_qc.as_ref()
            && is_sender_behind
        {
            out.record_rule(rules::CATCH_UP, view_label(qc.view()));
            out.send(from.sender(), Msg::Decide(qc.clone()));
        }
        self.learn_from(timeout, out);
        if timeout.view != self.next_turn() {
            return;
        }
        let own_id = self.id();
        let weak_quorum = self.context.quorums.weak();
        let askers = self.askers();
        askers.insert(from);
        if askers.count() >= weak_quorum && !askers.contains(own_id) {
            out.record_rule(rules::JOIN, view_label(timeout.view));
            self.ask(false, out);
        }
        self.synchronize(out);
    }

    /// Takes over the requests and the certificates in a `timeout` [15].
    fn learn_from(&mut self, timeout: &Timeout, out: &mut Out<Node>) {
        timeout.requests.iter().for_each(|op| self.hold(*op));
        if timeout.high_qc.view() > self.high_qc.view() {
            if self.is_chained() {
                self.update(&timeout.high_qc, out);
            } else {
                self.raise_high_qc(&timeout.high_qc);
            }
        }
        match &timeout.certificate {
            known if known.opens() <= self.pacemaker.view() => {}
            Certificate::Votes(qc) if qc.phase == Phase::Commit => self.on_decide(qc, out),
            Certificate::Votes(qc) => self.advance(qc),
            timeouts @ Certificate::Timeouts(..) => self.change_leader(timeouts.clone(), out),
        }
    }

    /// Forms a timeout certificate, once Q replicas ask for the next leader [11].
    fn synchronize(&mut self, out: &mut Out<Node>) {
        let (view, askers) = &self.pacemaker.askers;
        if askers.count() >= self.context.quorums.quorum {
            self.change_leader(Certificate::Timeouts(*view, askers.clone()), out);
        }
    }

    /// Enters the view that a timeout certificate opens, and sends that view's leader the high QC.
    /// This is DiemBFT's `advance_round_tc` [11].
    ///
    /// The failure is counted against the leader for which the replica has waited. A dead leader
    /// first fails to collect votes and then fails to propose, which counts as one failure.
    fn change_leader(&mut self, certificate: Certificate, out: &mut Out<Node>) {
        let round = certificate.opens();
        let after_failure = self.context.settings.next_turn(self.view.min(round));
        let pacemaker = &mut self.pacemaker;
        pacemaker.failures += u32::from(after_failure > pacemaker.after_failure);
        (pacemaker.certificate, pacemaker.after_failure) = (certificate, after_failure);
        self.enter(round);
        out.record_rule(rules::NEXT_VIEW, view_label(round));
        let leader = Some(self.leader_of(round));
        out.claim(Claim::Entered { round, leader });
        self.send_new_view(round, out);
    }
}
