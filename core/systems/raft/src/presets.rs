//! The presets of Raft, in one file per topic.

use quorumscope_engine::declarations::preset::Preset;

mod beyond_crashes;
mod figures;
mod leaders;
mod members;
mod network;

/// All Raft presets, in the order in which the preset gallery lists them.
pub(super) const ALL: &[&Preset] = &[
    &leaders::ONE_LOG,
    &leaders::FAILOVER,
    &leaders::LEADER_CRASHES,
    &leaders::TWO_OF_FIVE,
    &leaders::THREE_OF_FIVE,
    &leaders::IDENTICAL_TIMEOUTS,
    &leaders::RANDOMIZED_TIMEOUTS,
    &leaders::SLOW_FOR_ITS_TIMEOUTS,
    &network::TWO_LEADERS,
    &network::STALE_READ,
    &network::READ_INDEX,
    &network::DISRUPTIVE_SERVER,
    &network::PRE_VOTE,
    &network::CHECK_QUORUM,
    &network::LOSSY,
    &members::SNAPSHOT,
    &members::GROWS,
    &members::ONE_BY_ONE,
    &members::LEADER_LEAVES,
    &members::STILL_NEEDED,
    &members::HANDS_OVER,
    &figures::LAST_TERM,
    &figures::SEVEN,
    &figures::SEVEN_BY_TERM,
    &figures::EIGHT_LOST,
    &figures::EIGHT_KEPT,
    &beyond_crashes::LOST_VOTE,
    &beyond_crashes::LOST_VOTE_OF_FOUR,
    &beyond_crashes::EMPTY_DISK,
    &beyond_crashes::USURPER,
    &beyond_crashes::TWO_STORIES,
    &beyond_crashes::SAME_LIAR,
    &beyond_crashes::FAR_TERMS,
    &beyond_crashes::FALSE_ANSWER,
];
