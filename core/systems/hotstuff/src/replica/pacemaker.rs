//! The pacemaker: it brings the replicas into one view under a new leader.
//!
//! HotStuff's paper leaves it open (section 6). This is DiemBFT's: it advances only on a certificate,
//! and every `timeout` carries that certificate. Safety does not depend on anything in this file.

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
    /// What has opened its view. A vote takes the replica further, but not its pacemaker.
    certificate: Certificate,
    /// The highest view that it has asked for.
    pub(crate) asked: u32,
    /// The first view of a leader, and the replicas that ask for it.
    pub(crate) askers: (u32, Voters),
    /// How many leaders have failed since the last execution.
    pub(crate) failures: u32,
    /// The first view after the turn of the last of them.
    after_failure: u32,
    /// The view for which the timer runs, if it does.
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

    /// The part that is on the disk. With a stored backoff, restarts could prevent every expiry.
    pub(super) fn stored(&self) -> Self {
        Self {
            asked: self.asked,
            ..Self::new(self.certificate.clone())
        }
    }

    /// The highest view that a certificate has opened.
    #[inline]
    pub(crate) fn view(&self) -> u32 {
        self.certificate.opens()
    }

    /// Returns its view, if a timeout certificate has opened that view since the last restart and
    /// the last execution.
    pub(crate) const fn view_opened_by_timeouts(&self) -> Option<u32> {
        match self.certificate {
            Certificate::Timeouts(view, _) if self.failures > 0 => Some(view),
            _ => None,
        }
    }

    /// How often the timeout has doubled: once for each failed leader whose turn is over [11].
    pub(crate) fn doublings(&self) -> u32 {
        (self.failures - u32::from(self.view() < self.after_failure)).min(MAX_DOUBLINGS)
    }

    pub(super) const fn reset_timeout(&mut self) {
        (self.failures, self.after_failure) = (0, 0);
    }
}

impl Replica {
    /// The current length of its timer.
    pub(crate) fn view_timeout(&self) -> Span {
        let doublings = self.pacemaker.doublings();
        self.context.settings.view_timeout.times(1 << doublings)
    }

    /// Runs the timer while the replica is busy, anew in each view of the pacemaker [10].
    #[inline]
    pub(super) fn update_timer(&mut self, out: &mut Out<Node>) {
        let wanted = self.is_busy().then(|| self.pacemaker.view());
        if wanted != self.pacemaker.timed {
            self.pacemaker.timed = wanted;
            match wanted {
                Some(_) => out.set_timer(Timer::View, self.view_timeout()),
                None => out.cancel_timer(Timer::View),
            }
        }
    }

    /// `advance_round_qc`: enters the view that a QC opens [14].
    #[inline]
    pub(super) fn advance(&mut self, qc: &Qc) {
        if qc.opens() > self.pacemaker.view() {
            self.pacemaker.certificate = Certificate::Votes(qc.clone());
            self.enter(qc.opens());
        }
    }

    /// `local_timeout_round`: asks for the next leader's first view, and restarts the timer [10].
    #[cold]
    pub(super) fn on_expiry(&mut self, out: &mut Out<Node>) {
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

    /// The first view of the leader after the pacemaker's.
    fn next_turn(&self) -> u32 {
        self.context.settings.next_turn(self.pacemaker.view())
    }

    /// The replicas that ask for that view.
    fn askers(&mut self) -> &mut Voters {
        if self.pacemaker.askers.0 != self.next_turn() {
            self.pacemaker.askers = (self.next_turn(), Voters::default());
        }
        &mut self.pacemaker.askers.1
    }

    fn ask(&mut self, alone: bool, out: &mut Out<Node>) {
        let round = self.next_turn();
        let own = self.context.sender();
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
        self.askers().insert(own);
    }

    /// `process_remote_timeout`: helps a replica that lags [12], follows one that is ahead [15], and
    /// joins f + 1 that ask for the next leader [11].
    #[cold]
    pub(super) fn on_timeout(
        &mut self,
        from: AuthenticatedSender,
        timeout: &Timeout,
        out: &mut Out<Node>,
    ) {
        let lags = timeout.executed < self.executed();
        if let Some(qc) = self.commit_qc.as_ref().filter(|_| lags) {
            out.record_rule(rules::CATCH_UP, view_label(qc.view()));
            out.send(from.sender(), Msg::Decide(qc.clone()));
        }
        self.learn_from(timeout, out);
        if timeout.view != self.next_turn() {
            return;
        }
        let own = self.id();
        let weak = self.context.quorums.weak();
        let askers = self.askers();
        askers.insert(from);
        if askers.count() >= weak && !askers.contains(own) {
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
                self.update(&timeout.high_qc, out)
            } else {
                self.raise_high_qc(&timeout.high_qc)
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

    /// `advance_round_tc` [11]. The failure is that of the leader for which it has waited: a dead one
    /// first fails to collect votes and then to propose, which counts once.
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
