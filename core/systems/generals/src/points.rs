//! The point of each preset, in the order of the presets.

use quorumscope_engine::declarations::point::{Picture, PresetPoint};

pub(crate) const ALL: &[PresetPoint] = &[
    PresetPoint::of("three-generals-liar", "n:3..4"),
    PresetPoint::of("three-generals-traitor", "n:3..4")
        .at(
            200,
            "Lieutenant G1 hears ATTACK from the commander and RETREAT from G2. He cannot tell \
             who lies: a lying G2 would look the same.",
        )
        .proved_by(
            "servers == 3 and delivered(from = 0, to = 1, kind = attack) and delivered(from = 2, \
             to = 1, kind = retreat, lie = false) and count(delivered(to = 1)) == 2 and not \
             rule(name = expose)",
        ),
    PresetPoint::of("four-generals-liar", "n:3..4"),
    PresetPoint::of("four-generals-traitor", "n:3..4")
        .at(
            200,
            "The commander sends conflicting orders. The lieutenants relay them, so all hold the \
             same three values, and take the same majority.",
        )
        .proved_by(
            "servers == 4 and distinct(delivered(from = 0).kind) == 2 and count(delivered(from > \
             0, lie = false)) == 6 and messages == 9 and attack == 3",
        ),
    PresetPoint::of("three-different-orders", "algorithm")
        .at(
            200,
            "Each lieutenant ends up with the same three different orders. None has a majority, \
             so all take the default, RETREAT, and still agree.",
        )
        .proved_by(
            "distinct(delivered(to = 1).kind) == 3 and distinct(delivered(to = 2).kind) == 3 and \
             distinct(delivered(to = 3).kind) == 3 and retreat == 3 and holds",
        ),
    PresetPoint::of("sealed-orders", "algorithm")
        .at(
            200,
            "Both lieutenants hold two conflicting orders with the commander's signature. That \
             proves him the traitor, and both retreat.",
        )
        .proved_by(
            "servers == 3 and rule(name = expose, node = 1) and rule(name = expose, node = 2) and \
             retreat == 2 and holds",
        ),
    PresetPoint::of("tie-for-the-commander", "make-the-commander-lie")
        .at(
            200,
            "Lieutenant G1 breaks the tie by trusting the commander. That is right here, but only \
             because the commander happens to be loyal.",
        )
        .proved_by(
            "scenario(\"settings.tie\") == \"own\" and distinct(delivered(to = 1).kind) == 2 and \
             scenario(\"script.0.node\") == 2 and attack == 1 and holds",
        ),
    PresetPoint::of("tie-for-a-traitor", "tie")
        .at(
            200,
            "Each lieutenant breaks the tie by trusting the commander. But he gave them different \
             orders, so one attacks and one retreats.",
        )
        .proved_by(
            "scenario(\"settings.tie\") == \"own\" and distinct(delivered(from = 0).kind) == 2 \
             and attack == 1 and retreat == 1 and not holds and violated",
        )
        .violating(),
    PresetPoint::of("seven-generals", "m")
        .at(
            300,
            "Against two traitors, lieutenants also relay what was relayed. Each takes majorities \
             of majorities, and all loyal ones reach the same order.",
        )
        .proved_by(
            "byzantine == 2 and delivered(round = 3) and count(delivered(to = 1)) == 26 and \
             retreat == servers - byzantine and holds",
        )
        .on(Picture::Chart("tree")),
    PresetPoint::of("last-round-surprise", "m")
        .at(
            200,
            "A traitor shows G1 a second signed order in the last round, too late to relay it to \
             G2. Two traitors need three rounds.",
        )
        .proved_by(
            "byzantine == 2 and max(delivered.round) == 2 and delivered(from = 3, to = 1, kind = \
             retreat, round = 2) and rule(name = expose, node = 1) and not rule(name = expose, \
             node = 2) and not holds and violated",
        )
        .violating(),
    PresetPoint::of("no-surprise", "m")
        .at(
            222,
            "The third round lets G1 relay the second signed order, which only he got. So G2 will \
             hold the same orders, and decide the same.",
        )
        .proved_by(
            "count(delivered(kind = retreat, round < 3)) == 1 and delivered(from = 1, to = 2, \
             kind = retreat, round = 3, time_ms > at_ms) and rule(name = expose, node = 2) and \
             retreat == 2 and holds",
        )
        .about(&[1, 2])
        .sending("retreat"),
    PresetPoint::of("a-loyal-king", "rounds")
        .at(
            700,
            "The first king, a traitor, left the generals divided. The second is loyal: G2 has no \
             strong majority and adopts his value, so all agree.",
        )
        .proved_by(
            "scenario(\"script.0.node\") == 0 and report(\"generals.2.state.phases.0.value\") != \
             report(\"generals.1.state.phases.0.value\") and \
             report(\"generals.2.state.phases.1.king\") == 1 and rule(name = obey-king, node = 2, \
             time_ms = at_ms) and attack == 3",
        ),
    PresetPoint::of("a-king-too-few", "rounds")
        .at(
            400,
            "The only king is a traitor, and G2 adopts his RETREAT while the others attack. It \
             takes f + 1 phases to be sure of one loyal king.",
        )
        .proved_by(
            "scenario(\"settings.rounds\") == 1 and scenario(\"script.0.node\") == 0 and \
             rule(name = obey-king, node = 2) and report(\"generals.2.state.decision\") == \
             \"RETREAT\" and attack == 2 and violated",
        )
        .violating(),
    PresetPoint::of("each-commands-in-turn", "n")
        .at(
            800,
            "Each general in turn sends his own value as commander. All loyal generals end with \
             the same vector, even in the traitor's entry.",
        )
        .proved_by(
            "scenario(\"settings.commanders\") == \"each\" and byzantine == 1 and holds and \
             report(\"generals.0.state.vector.3\") == report(\"generals.1.state.vector.3\") and \
             report(\"generals.0.state.vector.3\") == report(\"generals.2.state.vector.3\")",
        ),
    PresetPoint::of("you-are-the-traitor", "none")
        .at(
            200,
            "Two traitors among four exceed the 3f + 1 bound. Even their silence counts as \
             RETREAT, and outvotes the loyal commander's ATTACK.",
        )
        .proved_by(
            "servers == 4 and byzantine == 2 and servers < 3 * byzantine + 1 and \
             count(delivered(to = 1)) == 1 and delivered(from = 0, to = 1, kind = attack) and \
             retreat == 1 and violated",
        )
        .violating(),
];
