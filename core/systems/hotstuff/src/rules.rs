//! The named rules of HotStuff, which traces and narration cite. Each rule has a sentence for the
//! viewer and its source in the literature.

use quorumscope_engine::declarations::cue::Cue;
use quorumscope_engine::model::protocol::About::{Number, Request, View};
use quorumscope_engine::model::protocol::Rule;
use quorumscope_engine::{declare, text};

const CLIENTS: &str = "Yin et al., PODC 2019, section 4";
const PACEMAKER: &str = "The Diem Team, DiemBFT v4, 2021 (the pacemaker)";

declare!(
    /// All rules, in the order in which an operation encounters them.
    pub(crate) const ALL: &[&Rule];

    pub(crate) const SEND_REQUEST: &Rule = Rule::new(text!("ask"), Request)
        .description("{Who} sends its request to all replicas, since any of them may lead next.")
        .source(CLIENTS)
        .term("Request");

    pub(crate) const RESEND_REQUEST: &Rule = Rule::new(text!("ask-again"), Request)
        .description("{Who} has no result yet, and sends its request to all replicas again.")
        .source(CLIENTS)
        .term("Request retransmission");

    pub(crate) const ACCEPT_REPLY: &Rule = Rule::new(text!("accept-reply"), Request)
        .description(
            "{Who} has the same result from enough replicas, so at least one honest one gave it.",
        )
        .source(CLIENTS)
        .term("Reply certificate");

    pub(crate) const RESEND_REPLY: &Rule = Rule::new(text!("resend-reply"), Request)
        .description("{Who} executed the request before, and sends the stored reply again.")
        .source(CLIENTS)
        .term("Reply retransmission");

    pub(crate) const PROPOSE: &Rule = Rule::new(text!("propose"), Number)
        .description("{Who}, as leader of view {round}, proposes a block that extends its high QC.")
        .source("Yin et al., PODC 2019, Algorithm 2, lines 3 to 6")
        .term("Block proposal");

    pub(crate) const FORK: &Rule = Rule::new(text!("fork"), Number)
        .description(
            "{Who} {who:ignores|ignore} {who:its|their} high QC, and {who:builds|build} the block \
             of view {round} on an older one.",
        )
        .source("Niu et al., INFOCOM 2021 (the forking attack)")
        .narrated(true)
        .term("Forking attack");

    pub(crate) const SAFE_NODE: &Rule = Rule::new(text!("safe-node"), Number)
        .description(
            "{Who} votes for the block of view {round}: a correct replica does so if the block \
             extends its lock, or carries a QC that is newer than its lock.",
        )
        .source("Yin et al., PODC 2019, Algorithm 1, lines 25 to 27")
        .term("Voting rule");

    pub(crate) const REFUSE: &Rule = Rule::new(text!("refuse"), Number)
        .description(
            "{Who} {who:refuses|refuse} the proposal: {who:it is|they are} locked on the block of \
             view {round}[, with {value}], which the proposal abandons without a newer QC.",
        )
        .source("Yin et al., PODC 2019, Algorithm 1, lines 25 to 27")
        .narrated(true)
        .term("Locking rule");

    pub(crate) const SECOND_PROPOSAL: &Rule = Rule::new(text!("second-proposal"), Number)
        .description(
            "{Who} {who:ignores|ignore} a second block for view {round}: {who:it has|they have} \
             voted in that view.",
        )
        .source("Yin et al., PODC 2019, Algorithm 4, line 17")
        .narrated(true)
        .term("One vote per view");

    pub(crate) const DECIDE: &Rule = Rule::new(text!("decide"), Number)
        .description(
            "{Who} commits the block of view {round} on its last QC, with all its ancestors.",
        )
        .source("Yin et al., PODC 2019, Algorithm 2, lines 31 to 34")
        .term("Decide phase");

    pub(crate) const CHAIN: &Rule = Rule::new(text!("chain"), Number)
        .description(
            "{Who} commits the block of view {round}: it heads a long enough chain of certified \
             blocks from consecutive views.",
        )
        .source("Yin et al., PODC 2019, Algorithm 4, lines 10 to 15")
        .term("Commit rule");

    pub(crate) const GAP: &Rule = Rule::new(text!("gap"), Number)
        .description(
            "{Who} {who:leaves|leave} the block of view {round} uncommitted: the certified blocks \
             after it are not from consecutive views.",
        )
        .source("Yin et al., PODC 2019, Algorithm 4, line 10")
        .narrated(true)
        .term("Consecutive views");

    pub(crate) const TIME_OUT: &Rule = Rule::new(text!("time-out"), View)
        .description(
            "{Who} has waited too long in view {round}, and asks all replicas for the next leader.",
        )
        .source(PACEMAKER)
        .term("View timeout")
        .cue(
            Cue::detection(
                "{Who} {who:waits|wait} for the leader's next block.",
                "Timeout. {Who} {who:gives|give} up on the leader of view {round}.",
            )
            .again("Timeout. {Who} {who:gives|give} up on view {round} too."),
        );

    pub(crate) const JOIN: &Rule = Rule::new(text!("join"), View)
        .description(
            "{Who} hears that {weak:one replica asks|# replicas ask} for view {round}, at least \
             one of them correct, and asks for it too.",
        )
        .source(PACEMAKER)
        .term("Timeout amplification");

    pub(crate) const NEXT_VIEW: &Rule = Rule::new(text!("next-view"), View)
        .description(
            "{Who} hears that {quorum:one replica asks|# replicas ask} for view {round}: on this \
             timeout certificate, it sends that view's leader its high QC.",
        )
        .source(PACEMAKER)
        .term("View synchronization");

    pub(crate) const CATCH_UP: &Rule = Rule::new(text!("catch-up"), View)
        .description(
            "{Who} hears from a replica with a shorter log, and sends it the QC of view {round}.",
        )
        .source("Yin et al., PODC 2019, section 4.2, leaves the catch-up open; this form is ours")
        .term("Catch-up reply");

    pub(crate) const OUT_OF_TURN: &Rule = Rule::new(text!("out-of-turn"), Number)
        .description(
            "{Who} {who:ignores|ignore} a block for view {round}: its proposer does not lead that \
             view.",
        )
        .source("Yin et al., PODC 2019, Algorithm 2, line 8")
        .narrated(true)
        .term("Proposer check");

    pub(crate) const INVALID: &Rule = Rule::new(text!("invalid"), Number)
        .description(
            "{Who} {who:rejects|reject} the block of view {round}: a request in it lacks its \
             client's signature.",
        )
        .source("Cachin et al., CRYPTO 2001 (external validity)")
        .narrated(true)
        .term("Validity check");
);
