//! What the settings, arguments and removable rules need in order to have an effect.

use crate::spec::settings::{attackers_miner, powers_an_attacker};
use quorumscope_engine::declarations::needs::Condition::When;
use quorumscope_engine::declarations::needs::{Need, need};
use quorumscope_engine::text;

pub(crate) const ALL: &[Need] = &[
    need(
        &["attacker"],
        &[When(
            |it| {
                it.settings.0.contains_key("attacker_percent")
                    || it.behaviour_of(attackers_miner(it), it.until).is_some()
            },
            text!("No effect: it needs attacker_percent."),
        )],
    ),
    need(
        &["attacker_percent"],
        &[When(
            powers_an_attacker,
            text!(
                "This power goes to a miner that the script leaves honest: set attacker to the Byzantine miner."
            ),
        )],
    ),
];
