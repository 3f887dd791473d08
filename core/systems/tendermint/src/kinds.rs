//! Declares the kinds of Tendermint message, with the names, letters and sentences that the page,
//! reports and narration use for them. The messages themselves are in `message.rs`.

use quorumscope_engine::declarations::overview::{Brief, Speech};
use quorumscope_engine::model::protocol::About::{Number, Request, State};
use quorumscope_engine::model::protocol::Kind;
use quorumscope_engine::{declare, t, text};

declare!(
    /// All kinds of message, in the order of the indices that `Msg::kind` returns.
    pub(crate) const KINDS: &[Kind];
    type Index = u8;

    pub(crate) const REQUEST: Kind = Kind::new(
        text!("request"),
        'R',
        Request,
        "asks the service to execute an operation",
    )
    .titled("REQUEST")
    .with_article("a REQUEST")
    .caption(Brief::REQUEST)
    .reason(text!(
        "The validators must agree on the order of all operations."
    ));

    pub(crate) const PROPOSAL: Kind = Kind::new(
        text!("proposal"),
        'P',
        Number,
        "proposes a value for a round",
    )
    .titled("PROPOSAL")
    .with_article("a PROPOSAL")
    .narration(
        "{Who}, the proposer, {who:proposes|propose} {value|a value} for height {slot} and \
         {who:tells|tell} {to|all others}: PROPOSAL.",
    )
    .speech(
        Speech::Proposal,
        text!("{who} {who:offers|offer} {first|a value}."),
    )
    .reason(text!(
        "The validators take turns, so that a faulty one cannot block progress."
    ))
    .purpose(|_| {
        t!(
            "The validators take turns as proposer: each height and each round has the next one, \
             whether or not the last has failed."
        )
        .into()
    });

    pub(crate) const PREVOTE: Kind = Kind::new(
        text!("prevote"),
        'p',
        Number,
        "votes for the proposal, or for nil",
    )
    .titled("PREVOTE")
    .with_article("a PREVOTE")
    .narration(
        "{Who} {who:prevotes|prevote} for {value|another value} and {who:tells|tell} {to|all \
         others}: PREVOTE.",
    )
    .speech(
        Speech::Vote,
        text!("{who:a validator votes|validators vote} for {first|nil}."),
    )
    .reason(text!(
        "They tell each other, because the proposer might be lying."
    ))
    .purpose(|run| {
        t!(
            "Each validator prevotes for the proposal, or for nil. {quorum} prevotes for one value \
             are a polka, and a round has at most one.",
            quorum = run.votes().quorum
        )
    });

    pub(crate) const PRECOMMIT: Kind = Kind::new(
        text!("precommit"),
        'C',
        Number,
        "says that it has locked the value, or votes for nil",
    )
    .titled("PRECOMMIT")
    .with_article("a PRECOMMIT")
    .narration(
        "{Who} {who:precommits|precommit} {value|another value} and {who:tells|tell} {to|all \
         others}: PRECOMMIT.",
    )
    .speech(
        Speech::Confirmation,
        text!("{who:a validator locks|validators lock} {first|no value}."),
    )
    .reason(text!(
        "The locks of a quorum keep later rounds from deciding another value."
    ))
    .purpose(|run| {
        t!(
            "Why does a polka not decide? The others may not have seen it. Only {quorum} \
             precommits show that enough validators are locked to protect the value in later \
             rounds.",
            quorum = run.votes().quorum
        )
    });

    pub(crate) const REPLY: Kind =
        Kind::new(text!("reply"), 'A', Request, "tells the client the result")
            .titled("REPLY")
            .with_article("a REPLY")
            .caption(text!("{who:a validator sends|validators send} the result."))
            .reason(text!(
                "The client compares the results, in case one is false."
            ));

    pub(crate) const GOSSIP: Kind = Kind::new(
        text!("gossip"),
        'G',
        State,
        "passes on the votes of the sender's height, or a proposal that the recipient lacks",
    )
    .titled("GOSSIP")
    .with_article("a GOSSIP message");

    pub(crate) const DECISION: Kind = Kind::new(
        text!("decision"),
        'D',
        State,
        "carries the proposals and precommits that decided earlier heights",
    )
    .titled("DECISION")
    .with_article("a DECISION")
    .narration(
        "{Who} {who:sends|send} {to|a validator that is behind} what was decided from height \
         {slot} on: DECISION.",
    );
);
