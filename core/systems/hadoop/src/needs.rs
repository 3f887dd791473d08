//! What the settings, arguments and removable rules need in order to have an effect.

use crate::spec::has_input_text;
use quorumscope_engine::declarations::needs::Condition::{Is, On, When};
use quorumscope_engine::declarations::needs::{Need, need};
use quorumscope_engine::text;

pub(crate) const ALL: &[Need] = &[
    need(
        &["blocks", "words"],
        &[When(
            |scenario| !has_input_text(scenario),
            text!("No effect: the input text gives the blocks and their words."),
        )],
    ),
    need(&["failover_ms"], &[On("standbys")]),
    need(
        &["broken=counts-both"],
        &[Is("backups", &["near-end", "gap", "late"])],
    ),
    need(
        &["unverified_writes"],
        &[When(
            |scenario| {
                scenario
                    .script
                    .iter()
                    .any(|action| action.delivers_corruption(scenario.spec))
            },
            text!("No effect: no message is corrupted without a checksum."),
        )],
    ),
];
