//! Implements leader election [2-6] and PreVote [35].
//!
//! A server that hears from no leader starts a new term, votes for itself and asks the others for
//! their votes. Each server votes at most once per term, and only for a candidate whose log is at
//! least as up to date as its own. A term therefore has at most one leader, and that leader has
//! every committed entry.
//!
//! PreVote is an optional trial round. A server first asks whether it could win, without raising
//! its term, so that a hopeless candidacy does not disturb the others.
//!
//! In the code, `on_election_timeout` calls `start_election`, after PreVote if that is on. Voters
//! answer in `on_request_vote`. `on_vote_reply` counts the votes, and calls `become_leader` in
//! `leader.rs` once it has a quorum.
//!
//! Numbers in brackets refer to the rules in `docs/systems/raft.md`.

use super::{Role, Server};
use crate::history::{ElectionEvent, VoteOutcome};
use crate::message::{Msg, RequestVote, RequestVoteReply};
use crate::{Raft, flaw, rules, term_label};
use quorumscope_engine::model::protocol::{
    AuthenticatedSender, Claim, Moment, NodeId, Out, Voters,
};
use quorumscope_engine::skips;

impl Server {
    /// Starts PreVote or an election, because no leader has been heard from in time.
    pub(crate) fn on_election_timeout(&mut self, moment: &Moment, out: &mut Out<Raft>) {
        if self.context.settings.pre_vote && !self.is_leader() {
            self.start_pre_vote(moment, out);
        } else {
            self.start_election(false, moment, out);
        }
    }

    /// Returns a set of voters that contains only this server.
    fn own_vote(&self) -> Voters {
        let mut voters = Voters::default();
        voters.insert(self.context.sender());
        voters
    }

    fn broadcast_request_vote(
        &self,
        term: u32,
        pre_vote: bool,
        is_transfer: bool,
        out: &mut Out<Raft>,
    ) {
        let request = RequestVote {
            term,
            last_log_index: self.log.last_index(),
            last_log_term: self.log.last_term(),
            pre_vote,
            is_transfer,
        };
        out.send_to(self.broadcast_target(), Msg::RequestVote(request));
    }

    /// Sends PreVote for the next term, without changing the current term or the vote [35].
    fn start_pre_vote(&mut self, moment: &Moment, out: &mut Out<Raft>) {
        if !self.can_campaign() {
            return;
        }
        self.reset_election_timer(moment, out);
        let own_vote = self.own_vote();
        let wins_alone = self.is_quorum(&own_vote);
        self.role = Role::PreCandidate(own_vote);
        out.record_rule(rules::PRE_VOTE, term_label(self.term.saturating_add(1)));
        self.broadcast_request_vote(self.term.saturating_add(1), true, false, out);
        if wins_alone {
            self.start_election(false, moment, out);
        }
    }

    /// Becomes a candidate in the next term, and asks the other members for their votes [2].
    /// `is_transfer` is true if TimeoutNow started the election.
    pub(crate) fn start_election(
        &mut self,
        is_transfer: bool,
        moment: &Moment,
        out: &mut Out<Raft>,
    ) {
        if self.is_leader() || !self.can_campaign() {
            return;
        }
        if matches!(self.role, Role::Candidate(_)) {
            let term = self.term;
            out.note(ElectionEvent::CandidacyEnded { term, won: false }.encode());
        }
        self.term = self.term.saturating_add(1);
        self.leader = None;
        out.record_rule(rules::BECOME_CANDIDATE, term_label(self.term));
        if !self.is_member() {
            out.record_rule(rules::STILL_NEEDED, term_label(self.term));
        }
        out.claim(Claim::RoundChangeRequested {
            round: self.term,
            timed_out: !is_transfer,
        });
        out.note(ElectionEvent::BecameCandidate { term: self.term }.encode());
        self.grant_vote(self.context.id(), out);
        self.reset_election_timer(moment, out);
        let own_vote = self.own_vote();
        let wins_alone = self.is_quorum(&own_vote);
        self.role = Role::Candidate(own_vote);
        self.broadcast_request_vote(self.term, false, is_transfer, out);
        if wins_alone {
            self.become_leader(moment, out);
        }
    }

    /// Returns whether `voters` are a quorum of the current configuration.
    fn is_quorum(&self, voters: &Voters) -> bool {
        self.members().has_quorum(|node| voters.contains(node))
    }

    fn grant_vote(&mut self, to: NodeId, out: &mut Out<Raft>) {
        self.voted_for = Some(to);
        out.claim(Claim::Voted {
            round: self.term,
            candidate: to,
        });
        self.annotate_vote(to, VoteOutcome::Granted, out);
    }

    /// Records a granted vote, or the reason for a denial, for the charts.
    fn annotate_vote(&self, to: NodeId, outcome: VoteOutcome, out: &mut Out<Raft>) {
        let vote = ElectionEvent::Voted {
            term: self.term,
            candidate: to,
            outcome,
        };
        out.note(vote.encode());
    }

    /// Handles RequestVote [3] and PreVote.
    ///
    /// With CheckQuorum, a server that has a live leader ignores RequestVote, except in a
    /// leadership transfer (`request.is_transfer`).
    pub(crate) fn on_request_vote(
        &mut self,
        from: NodeId,
        request: &RequestVote,
        moment: &Moment,
        out: &mut Out<Raft>,
    ) {
        let settings = &self.context.settings;
        let now = moment.monotonic();
        // A leader counts as alive if it was heard from within the minimum election timeout.
        let is_recent = |at: i64| now < at.saturating_add_unsigned(settings.election.0.0);
        let has_live_leader = self.is_leader() || self.last_leader_contact.is_some_and(is_recent);
        if request.pre_vote {
            let granted =
                request.term > self.term && !has_live_leader && self.is_up_to_date(from, request);
            // A denial carries the voter's term, so that a pre-candidate with a stale term adopts
            // it. Otherwise two pre-candidates could deny each other forever.
            let term = if granted { request.term } else { self.term };
            let vote = RequestVoteReply {
                term,
                granted,
                pre_vote: true,
            };
            return out.send(from, Msg::RequestVoteReply(vote));
        }
        // The rest handles a real RequestVote. An ignored request must not even raise this server's
        // term.
        if settings.check_quorum && has_live_leader && !request.is_transfer {
            out.record_rule(rules::LEADER_ALIVE, term_label(request.term));
            return self.annotate_vote(from, VoteOutcome::LeaderAlive, out);
        }
        self.observe_term(request.term, moment, out);
        let outcome = if request.term < self.term {
            VoteOutcome::StaleTerm
        } else if self.voted_for.is_some_and(|vote| vote != from) {
            VoteOutcome::AlreadyVoted
        } else if !self.is_up_to_date(from, request) {
            VoteOutcome::LogNotUpToDate
        } else {
            VoteOutcome::Granted
        };
        out.record_rule(outcome.rule(), term_label(self.term));
        let granted = outcome == VoteOutcome::Granted;
        if granted {
            self.grant_vote(from, out);
            self.reset_election_timer(moment, out);
        } else {
            self.annotate_vote(from, outcome, out);
        }
        let vote = RequestVoteReply {
            term: self.term,
            granted,
            pre_vote: false,
        };
        out.send(from, Msg::RequestVoteReply(vote));
    }

    /// Returns whether the candidate's log is at least as up to date as this server's. This is the
    /// election restriction [3]: the later last term wins, and with equal terms the longer log
    /// wins.
    fn is_up_to_date(&self, from: NodeId, request: &RequestVote) -> bool {
        let last = self.log.last_index();
        let term = self.log.last_term();
        let by_length = skips!(
            self.context,
            flaw::LONGER_WINS,
            request.last_log_index >= last && request.last_log_term < term,
            [
                from,
                index = request.last_log_index,
                term = request.last_log_term,
                own_index = last,
                own_term = term
            ]
        );
        if by_length {
            return request.last_log_index >= last;
        }
        if self.context.flawed(flaw::LENGTH_TOO) {
            return request.last_log_term >= term && request.last_log_index >= last;
        }
        (request.last_log_term, request.last_log_index) >= (term, last)
    }

    /// Handles a reply to RequestVote or PreVote. A quorum of pre-votes starts an election, and a
    /// quorum of votes makes this server the leader.
    pub(crate) fn on_vote_reply(
        &mut self,
        from: AuthenticatedSender,
        vote: &RequestVoteReply,
        moment: &Moment,
        out: &mut Out<Raft>,
    ) {
        // A granted PreVote carries the proposed term, which must not be adopted yet.
        if vote.pre_vote && vote.granted {
            let next_term = self.term.saturating_add(1);
            if let Role::PreCandidate(voters) = &mut self.role
                && vote.term == next_term
            {
                voters.insert(from);
                let voters = voters.clone();
                if self.is_quorum(&voters) {
                    self.start_election(false, moment, out);
                }
            }
            return;
        }
        self.observe_term(vote.term, moment, out);

        let Role::Candidate(voters) = &mut self.role else {
            return;
        };
        let is_for_this_term = vote.term == self.term
            || skips!(
                self.context,
                flaw::STALE_VOTES,
                vote.granted && !voters.contains(from.sender()),
                [
                    from = from.sender(),
                    old = vote.term,
                    term = self.term,
                    count = voters.count() + 1
                ]
            );
        if !is_for_this_term || !vote.granted {
            return;
        }
        let is_new = voters.insert(from);
        let voters = voters.clone();
        let counts_duplicate = !is_new
            && skips!(
                self.context,
                flaw::COUNTS_TWICE,
                [
                    from = from.sender(),
                    term = self.term,
                    count = voters.count(),
                    all = self.members().current.len()
                ]
            );
        if self.is_quorum(&voters) || counts_duplicate {
            self.become_leader(moment, out);
        }
    }
}
