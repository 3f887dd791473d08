//! The kinds of message, in the order in which traces number them.

use quorumscope_engine::model::protocol::About::{Number, View};
use quorumscope_engine::model::protocol::Kind;
use quorumscope_engine::{declare, t, text};

declare!(
    /// All kinds.
    pub(crate) const KINDS: &[Kind];
    type Index = u8;

    pub(crate) const PREPARE: Kind = Kind::new(
        text!("prepare"),
        'P',
        View,
        "asks an acceptor to promise a ballot",
    )
    .with_article("a prepare message")
    .caption(text!("{who} {who:opens|open} ballot {round}."))
    .reason(text!(
        "A value may already be chosen, so a proposer must ask first."
    ))
    .purpose(|_| {
        t!(
            "The first phase shuts out lower ballots, and finds out whether a value may already be \
             chosen."
        )
        .into()
    });

    pub(crate) const PROMISE: Kind = Kind::new(
        text!("promise"),
        'R',
        View,
        "says that the sender will accept no lower ballot, and reports what it has accepted",
    )
    .with_article("a promise")
    .caption(text!(
        "{who:an acceptor|acceptors} will refuse ballots below {round}."
    ))
    .reason(text!("That keeps older proposals from interfering."));

    pub(crate) const ACCEPT: Kind = Kind::new(
        text!("accept"),
        'A',
        Number,
        "asks an acceptor to accept a value in a ballot",
    )
    .with_article("an accept request")
    .narration("{Who} {who:asks|ask} the acceptors to accept {value} in ballot {round}.")
    .caption(text!("{who} {who:proposes|propose} {value}."))
    .reason(text!(
        "A value is chosen only once a quorum has voted for it."
    ))
    .purpose(|_| {
        t!(
            "A value is chosen once a quorum has accepted it in one ballot. No node knows that \
             until the replies arrive."
        )
        .into()
    });

    pub(crate) const ACCEPTED: Kind = Kind::new(
        text!("accepted"),
        'K',
        Number,
        "says that the sender has accepted a value in a ballot",
    )
    .with_article("an acceptance")
    .caption(text!("{who:an acceptor votes|acceptors vote} for {value}."))
    .reason(text!(
        "Only by counting such votes can a node tell that a value is chosen."
    ));

    pub(crate) const NACK: Kind = Kind::new(
        text!("nack"),
        'N',
        View,
        "says that the sender has already promised a ballot at least as high",
    )
    .with_article("a refusal")
    .narration("{Who} {who:has|have} promised ballot {round}, and {who:refuses|refuse}.");

    pub(crate) const DECIDED: Kind = Kind::new(
        text!("decided"),
        'D',
        Number,
        "tells a learner the chosen value",
    )
    .with_article("a decision")
    .caption(text!(
        "{who} {who:announces|announce} that {value} is chosen."
    ))
    .reason(text!("The other nodes cannot see that for themselves."));
);
