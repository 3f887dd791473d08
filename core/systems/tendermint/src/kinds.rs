//! The message kinds of Tendermint, as the page, reports and narration name them.

use quorumscope_engine::model::protocol::About::{Number, Request, State};
use quorumscope_engine::model::protocol::Kind;
use quorumscope_engine::text;

/// The indices into [`KINDS`] of those whose label has a height, a round and a value.
pub(crate) const PROPOSAL: u8 = 1;
pub(crate) const PREVOTE: u8 = 2;
pub(crate) const PRECOMMIT: u8 = 3;

/// All kinds, in the order of `Message::kind`.
pub(crate) const KINDS: &[Kind] = &[
    Kind::new(
        text!("request"),
        'R',
        Request,
        "asks the service to execute an operation",
    )
    .titled("REQUEST")
    .with_article("a REQUEST"),
    Kind::new(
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
    ),
    Kind::new(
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
    ),
    Kind::new(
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
    ),
    Kind::new(text!("reply"), 'A', Request, "tells the client the result")
        .titled("REPLY")
        .with_article("a REPLY"),
    Kind::new(
        text!("gossip"),
        'G',
        State,
        "passes on the votes of the sender's height, or a proposal that the recipient lacks",
    )
    .titled("GOSSIP")
    .with_article("a GOSSIP message"),
    Kind::new(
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
    ),
];
