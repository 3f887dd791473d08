//! The point of each preset, in the order of the presets.

use quorumscope_engine::declarations::point::{Picture, PresetPoint};

pub(crate) const ALL: &[PresetPoint] = &[
    PresetPoint::of("tendermint-normal", "crash-the-proposer")
        .at(
            35,
            "Each validator has seen a quorum of prevotes for m1, a polka. So it locks m1 and \
             precommits: a quorum of precommits decides.",
        )
        .proved_by(
            "count(rule(name = lock, round = 0, time_ms <= at_ms)) == 4 and count(sent(kind = \
             precommit, time_ms <= at_ms)) == 4 and count(rule(name = decide, round = 0, time_ms \
             > at_ms)) == 4 and byzantine == 0",
        )
        .about(&[0, 1, 2, 3]),
    PresetPoint::of("tendermint-phases", "n")
        .at(
            200,
            "A request takes one proposal and two all-to-all votes: a quorum of prevotes locks \
             it, and a quorum of precommits decides it.",
        )
        .proved_by(
            "count(sent(kind = proposal, time_ms <= at_ms)) == 1 and count(sent(kind = prevote, \
             copies = 3, time_ms <= at_ms)) == 4 and count(sent(kind = precommit, copies = 3, \
             time_ms <= at_ms)) == 4 and count(rule(name = lock, time_ms <= at_ms)) == 4 and \
             count(rule(name = decide, time_ms <= at_ms)) == 4",
        )
        .on(Picture::Diagram),
    PresetPoint::of("tendermint-rotation", "n")
        .at(
            1205,
            "Nothing has failed, yet every height has a new proposer: validators 0 and 1 have had \
             their turn, and now validator 2 proposes.",
        )
        .proved_by(
            "faults == 0 and sent(kind = proposal, from = 0, sequence = 1) and sent(kind = \
             proposal, from = 1, sequence = 2) and sent(kind = proposal, from = 2, sequence = 3, \
             time_ms <= at_ms) and max_round == 0",
        )
        .sending("proposal"),
    PresetPoint::of("tendermint-takeover", "propose_timeout_ms"),
    PresetPoint::of("tendermint-dead-proposer", "propose_timeout_ms")
        .at(
            585,
            "The crashed proposer's round has ended in votes for nil. Round 1 simply has the next \
             proposer, validator 1: no view change is needed.",
        )
        .proved_by(
            "down == 1 and not sent(kind = proposal, round = 0) and count(rule(name = nil-polka, \
             round = 0, time_ms <= at_ms)) == 3 and sent(kind = proposal, from = 1, round = 1, \
             time_ms <= at_ms) and all_answered",
        )
        .about(&[0, 1, 2, 3])
        .sending("proposal"),
    PresetPoint::of("tendermint-lock", "broken")
        .at(
            735,
            "Only validator 0 has decided m1. Validators 2 and 3 are locked on it and prevote \
             nil, so the new proposal m2 gets no quorum.",
        )
        .proved_by(
            "count(rule(name = decide, time_ms <= at_ms)) == 1 and rule(name = decide, node = 0, \
             time_ms <= at_ms) and count(rule(name = refuse, node >= 2, node <= 3, time_ms <= \
             at_ms)) == 2 and rule(name = propose, round = 1, time_ms <= at_ms) and not rule(name \
             = lock, round = 1) and holds(agreement)",
        )
        .about(&[0, 1, 2, 3]),
    PresetPoint::of("tendermint-restart", "broken")
        .at(
            735,
            "Validators 2 and 3 have restarted, but their locks on m1 are on stable storage. They \
             still refuse m2, which protects validator 0's decision.",
        )
        .proved_by(
            "count(fault(name = restart, time_ms < at_ms)) == 2 and count(rule(name = refuse, \
             node >= 2, node <= 3, time_ms > 100, time_ms <= at_ms)) == 2 and rule(name = decide, \
             node = 0, time_ms < 100) and holds(agreement)",
        )
        .about(&[0, 1, 2, 3]),
    PresetPoint::of("tendermint-hidden-lock", "broken")
        .at(
            745,
            "Only validator 0 saw the polka for m1 and locked it. The other three are free, and \
             form a quorum for m2: a polka does not decide.",
        )
        .proved_by(
            "count(rule(name = lock, time_ms <= at_ms)) == 1 and rule(name = lock, node = 0, \
             round = 0) and count(rule(name = prevote, round = 1, node > 0, time_ms <= at_ms)) == \
             3 and count(rule(name = decide, sequence = 1, round = 1)) == 4",
        )
        .about(&[0, 1, 2, 3])
        .sending("prevote"),
    PresetPoint::of("tendermint-unlock", "broken")
        .at(
            3305,
            "Validator 0 is locked on m1 from round 0, but m2 has a newer polka, from round 1. So \
             it prevotes for m2, which completes the quorum.",
        )
        .proved_by(
            "rule(name = lock, node = 0, round = 0, sequence = 1) and rule(name = unlock, node = \
             0, round = 1, time_ms <= at_ms) and count(sent(kind = prevote, round = 5, time_ms <= \
             at_ms)) == 3 and rule(name = lock, round = 5)",
        )
        .about(&[0, 1, 2])
        .sending("prevote"),
    PresetPoint::of("tendermint-slow-network", "timeout_step_ms")
        .at(
            11_600,
            "A proposal takes 600 ms, and every failed round adds 50 ms to the timeout. In round \
             5 all validators get it in time, and prevote for it.",
        )
        .proved_by(
            "delivered(kind = proposal, latency_ms = 600) and first(rule(name = propose-timeout, \
             round = 1)).time_ms - first(entered(round = 1)).time_ms == 400 + 50 and rule(name = \
             propose-timeout, round = 4) and not rule(name = propose-timeout, round = 5) and \
             count(rule(name = prevote, round = 5, time_ms <= at_ms)) == 4",
        )
        .about(&[0, 1, 2, 3])
        .sending("prevote"),
    PresetPoint::of("tendermint-fork", "quorum")
        .at(
            40,
            "Two quorums of three share only validators 0 and 1. Both are Byzantine and vote \
             twice, so validators 2 and 3 decide different values.",
        )
        .proved_by(
            "byzantine == 2 and count(rule(name = lock, node = 0, sequence = 1)) == 2 and \
             count(rule(name = lock, node = 1, sequence = 1)) == 2 and rule(name = decide, node = \
             2, round = 0, time_ms <= at_ms) and violated(agreement).node == 3 and \
             violated(agreement).time_ms <= at_ms",
        )
        .violating(),
    PresetPoint::of("tendermint-amnesia", "quorum")
        .at(
            740,
            "Byzantine validators 2 and 3 ignore their locks on m1 and vote for m2 a round later. \
             So validator 0 has decided m1, and validator 1 decides m2.",
        )
        .proved_by(
            "byzantine == 2 and count(rule(name = lock, node >= 2, node <= 3, round = 0, sequence \
             = 1)) == 2 and count(rule(name = lock, node >= 2, round = 1, time_ms <= at_ms)) == 2 \
             and rule(name = decide, node = 0, round = 0) and violated(agreement).node == 1 and \
             violated(agreement).time_ms <= at_ms",
        )
        .violating(),
];
