//! The kinds of message, in the order in which traces number them.

use quorumscope_engine::drawing::stage::Hue;
use quorumscope_engine::model::protocol::About::State;
use quorumscope_engine::model::protocol::Kind;
use quorumscope_engine::{declare, t, text};

declare!(
    /// All kinds of message. A message that stands for a log record has that record's colour, and
    /// the others are neutral.
    pub(crate) const KINDS: &[Kind];
    type Index = u8;

    pub(crate) const PREPARE: Kind = Kind::new(
        text!("prepare"),
        'P',
        State,
        "asks a participant for its vote",
    )
    .with_article("a prepare message")
    .narration("{Who} asks every participant for its vote.")
    .hue(Hue::SLATE)
    .caption(text!("the coordinator asks for votes."))
    .reason(text!("It may commit only if every participant can."));

    pub(crate) const VOTE_YES: Kind = Kind::new(
        text!("vote-yes"),
        'Y',
        State,
        "promises that the sender can commit, and will not abort on its own",
    )
    .with_article("a yes vote")
    .hue(Hue::SKY)
    .caption(text!("{who:a participant says|participants say} yes."))
    .reason(text!(
        "That is a promise to commit if asked, on which the coordinator can rely."
    ))
    .purpose(|_| {
        t!(
            "A yes vote is a promise: the participant keeps its locks, and may neither commit nor \
             abort until it learns the decision."
        )
        .into()
    });

    pub(crate) const VOTE_NO: Kind = Kind::new(
        text!("vote-no"),
        'N',
        State,
        "says that the sender has aborted",
    )
    .with_article("a no vote")
    .hue(Hue::RED)
    // When yes and no votes are simultaneous, the caption describes the no, which decides the
    // outcome.
    .caption(text!("{who} {who:says|say} no."))
    .reason(text!(
        "A single no aborts the transaction, since all must do the same."
    ));

    pub(crate) const COMMIT: Kind = Kind::new(
        text!("commit"),
        'C',
        State,
        "carries the decision to commit",
    )
    .with_article("a commit message")
    .hue(Hue::GREEN)
    .caption(text!("{who} {who:says|say} commit."))
    .reason(text!(
        "A participant that has voted yes may not decide on its own."
    ))
    .purpose(|_| {
        t!(
            "The coordinator logs its decision before it sends it, so that it repeats the same \
             decision after a crash."
        )
        .into()
    });

    pub(crate) const ABORT: Kind =
        Kind::new(text!("abort"), 'A', State, "carries the decision to abort")
            .with_article("an abort message")
            .hue(Hue::RED)
            .caption(text!("{who} {who:says|say} abort."))
            .reason(text!(
                "A participant that has voted yes may not decide on its own."
            ));

    pub(crate) const ACK: Kind = Kind::new(
        text!("ack"),
        'K',
        State,
        "confirms that the coordinator's decision has arrived",
    )
    .with_article("an acknowledgement")
    .hue(Hue::SLATE)
    .caption(text!(
        "{who:a participant confirms|participants confirm} the decision."
    ))
    .reason(text!("The coordinator repeats it until all have done so."));

    pub(crate) const DECISION_REQUEST: Kind = Kind::new(
        text!("decision-request"),
        'D',
        State,
        "asks for the decision on behalf of a node in doubt",
    )
    .with_article("a decision request")
    .hue(Hue::SLATE)
    .caption(text!("{who} {who:asks|ask} for the decision."))
    .reason(text!("A node in doubt cannot finish without it."));

    pub(crate) const PRECOMMIT: Kind = Kind::new(
        text!("precommit"),
        'R',
        State,
        "says that every participant has voted yes",
    )
    .with_article("a precommit message")
    .hue(Hue::YELLOW)
    .caption(text!("all have voted yes."))
    .reason(text!(
        "Knowing that, the participants can finish if the coordinator crashes."
    ));

    pub(crate) const PRECOMMIT_ACK: Kind = Kind::new(
        text!("precommit-ack"),
        'J',
        State,
        "confirms that the sender is precommitted",
    )
    .with_article("a precommit acknowledgement")
    .hue(Hue::SLATE)
    .caption(text!(
        "{who:a participant confirms|participants confirm} it."
    ))
    .reason(text!(
        "The coordinator waits for that, so that no participant is left in doubt."
    ));

    pub(crate) const STATE_REQUEST: Kind = Kind::new(
        text!("state-request"),
        'Q',
        State,
        "asks for the recipient's phase on behalf of a backup coordinator",
    )
    .with_article("a state request")
    .hue(Hue::SLATE)
    .caption(text!("{who} {who:asks|ask} how far the others are."))
    .reason(text!(
        "A backup coordinator must not contradict the first one."
    ));

    pub(crate) const STATE_REPORT: Kind = Kind::new(
        text!("state-report"),
        'S',
        State,
        "tells a backup coordinator the sender's phase",
    )
    .with_article("a state report")
    .hue(Hue::SLATE)
    .caption(text!(
        "{who:a participant reports its|participants report their} state."
    ))
    .reason(text!("The backup coordinator decides from these reports."));
);
