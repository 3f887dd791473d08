//! Deliberate bugs of Paxos, each of which is switched on alone by the setting `broken`.

use crate::rules::PAPER;
use crate::spec::properties;
use quorumscope_engine::declare;
use quorumscope_engine::model::removable::RemovableRule;

declare!(
    /// The bugs that the setting `broken` offers, with their descriptions.
    pub const REMOVABLE: &[RemovableRule];

    /// A proposer ignores the values that promises report.
    pub(crate) const OWN_VALUE: RemovableRule =
        RemovableRule::new("own-value", properties::AGREEMENT)
            .term("Value adoption")
            .counterexample(include_str!("../counterexamples/own-value.json"))
            .title("Always propose one's own value")
            .rule(
                "If a promise reports an accepted value, the proposer adopts that value instead of \
                 its own.",
            )
            .omission(
                "{Who} learns that {from} has accepted {value} in ballot {ballot}, and keeps its \
                 own value anyway.",
            )
            .source(PAPER)
            .hint("After a value is chosen, let another proposer propose a different one.");

    /// A proposer adopts the value of the lowest ballot reported.
    pub(crate) const LOWEST_BALLOT: RemovableRule =
        RemovableRule::new("lowest-ballot", properties::AGREEMENT)
            .term("Highest-numbered proposal")
            .counterexample(include_str!("../counterexamples/lowest-ballot.json"))
            .title("Adopt the value of the lowest ballot")
            .rule(
                "Of several reported values, the proposer adopts the one from the highest ballot.",
            )
            .omission(
                "{Who} prefers {value}, accepted in ballot {ballot}, to {other}, accepted in the \
                 higher ballot {higher}.",
            )
            .source(PAPER)
            .hint(
                "Let one acceptor accept A, and the other two choose B. Then start a third ballot \
                 that hears of both.",
            );

    /// An acceptor accepts a ballot below its promise.
    pub(crate) const ACCEPT_ALWAYS: RemovableRule =
        RemovableRule::new("accept-always", properties::AGREEMENT)
            .term("Promise rule")
            .counterexample(include_str!("../counterexamples/accept-always.json"))
            .title("Accept despite a promise")
            .rule(
                "An acceptor refuses a proposal whose ballot is below the one that it has \
                 promised.",
            )
            .omission(
                "{Who} accepts {value} in ballot {ballot}, although it has promised the higher \
                 ballot {promised}.",
            )
            .source(PAPER)
            .hint(
                "Delay the accept requests of one ballot until a higher ballot has its promises.",
            );

    /// Accepting a ballot does not raise the promise.
    pub(crate) const NO_RAISE: RemovableRule = RemovableRule::new("no-raise", properties::AGREEMENT)
        .term("Promise on accept")
        .counterexample(include_str!("../counterexamples/no-raise.json"))
        .title("Keep the old promise when accepting")
        .rule("An acceptor that accepts a proposal raises its promise to that ballot.")
        .omission(
            "{Who} accepts {value} in ballot {ballot}, but leaves its promise at {promised}, so a \
             lower ballot can still replace that value.",
        )
        .source("MIT 6.824, Distributed Systems, 2015, lecture 5")
        .hint("Let an acceptor accept a ballot whose prepare it missed, and then a delayed lower \
               one. A third ballot hears only of the lower.")
        .setup(r#"{ "script": [{ "do": "propose", "node": 4, "value": "B", "prepare_to": [0, 1], "accept_to": [1, 2] }] }"#);

    /// Accepted values are not on disk.
    pub(crate) const FORGET_ACCEPTED: RemovableRule =
        RemovableRule::new("forget-accepted", properties::AGREEMENT)
            .term("Durable acceptance")
            .counterexample(include_str!("../counterexamples/forget-accepted.json"))
            .title("Forget accepted values in a restart")
            .rule("An acceptor writes an accepted proposal to stable storage before it replies.")
            .omission(
                "{Who} has forgotten that it accepted {value} in ballot {ballot}, because it never \
                 wrote that to disk.",
            )
            .source(PAPER)
            .hint(
                "Let a bare majority choose a value, restart one of its acceptors, and propose \
                 another value to a majority without the other.",
            );

    /// The promise is not on disk.
    pub(crate) const FORGET_PROMISE: RemovableRule = RemovableRule::new("forget-promise", properties::AGREEMENT)
        .term("Durable promise")
        .counterexample(include_str!("../counterexamples/forget-promise.json"))
        .title("Forget the promise in a restart")
        .rule("An acceptor writes its promise to stable storage before it replies.")
        .omission(
            "{Who} has forgotten its promise to refuse ballots below {ballot}, because it never \
             wrote that to disk.",
        )
        .source(PAPER)
        .hint("Restart an acceptor between its promise for a higher ballot and the delayed accept \
               request of a lower one.")
        .setup(concat!(
            r#"{ "settings": { "starters": 0, "retry_ms": 0 }, "script": ["#,
            r#"{ "do": "propose", "node": 3, "value": "A", "prepare_to": [0, 1], "accept_to": [0, 1] }, "#,
            r#"{ "at_ms": 20, "do": "propose", "node": 4, "value": "B", "prepare_to": [1, 2], "accept_to": [1, 2] }] }"#,
        ));

    /// An accepted value's ballot is not on disk; after a restart, the promised ballot is used instead.
    pub(crate) const FORGET_BALLOT: RemovableRule = RemovableRule::new("forget-ballot", properties::AGREEMENT)
        .term("Durable accepted ballot")
        .counterexample(include_str!("../counterexamples/forget-ballot.json"))
        .title("Forget the ballot of an accepted value in a restart")
        .rule("An acceptor writes the ballot of an accepted value to stable storage, separately \
               from its promise.")
        .omission(
            "{Who} accepted {value} in ballot {ballot}, but never wrote that ballot to disk, and \
             now reports the value with its promise, {promised}.",
        )
        .source(PAPER)
        .hint("Let one acceptor accept A, and the other two choose B. Restart the first after it \
               has promised a higher ballot, and propose again.")
        .setup(concat!(
            r#"{ "settings": { "starters": 0, "retry_ms": 0 }, "script": ["#,
            r#"{ "do": "propose", "node": 3, "value": "A", "accept_to": [1] }, "#,
            r#"{ "at_ms": 200, "do": "propose", "node": 4, "value": "B", "prepare_to": [0, 2], "accept_to": [0, 2] }, "#,
            r#"{ "at_ms": 400, "do": "propose", "node": 3, "value": "A", "prepare_to": [1] }] }"#,
        ));
);
