//! Declares what each attack needs in order to have a visible effect.
//!
//! A lie changes nothing in some scenarios: always sending ATTACK is harmless if the order is
//! ATTACK anyway. An occasion adjusts the scenario so that the behaviour can act, and `needs` tells
//! the user what an attack requires.

use crate::spec::settings;
use quorumscope_engine::declarations::attack::{Attacks, Occasion, Traitors};
use quorumscope_engine::model::parameter::Value;
use quorumscope_engine::text;

pub(crate) const ATTACKS: Attacks = Attacks {
    leading: &["split", "flip", "silent"],
    follower_lie: None,
    occasions: OCCASIONS,
    needs: &[
        ("split", UNSIGNED),
        ("flip", UNSIGNED),
        ("always-attack", OTHER_ORDER),
        ("always-retreat", OTHER_ORDER),
        (
            "sleeper",
            text!("The run must reach his first round of lies, with an order that he can change."),
        ),
    ],
};

const UNSIGNED: &str = text!(
    "This attack needs an order that the traitor can change. He cannot change one that a loyal general has signed."
);
const OTHER_ORDER: &str = text!(
    "This attack is possible only if the traitor receives another order that no loyal general has signed."
);

const OCCASIONS: &[Occasion] = &[
    Occasion {
        behaviours: &["split", "puppet"],
        description: text!("The commander is a traitor."),
        traitors: Traitors::LedBy(|_| 0),
        ..Occasion::NONE
    },
    Occasion {
        behaviours: &["always-attack"],
        description: text!("The commander orders RETREAT, so that ATTACK is a lie."),
        setting: Some(("order", &Value::Name("retreat"))),
        ..Occasion::NONE
    },
    Occasion {
        behaviours: &["random"],
        description: text!("The commander orders HOLD, so that every random order is a lie."),
        setting: Some(("order", &Value::Name("hold"))),
        ..Occasion::NONE
    },
    Occasion {
        behaviours: &["sleeper"],
        description: text!("The traitors start to lie in the last round."),
        argument: |scenario| {
            let rounds = settings(&scenario.settings, &scenario.membership).rounds;
            Some(("from_round", Value::Number(rounds.into())))
        },
        ..Occasion::NONE
    },
];
