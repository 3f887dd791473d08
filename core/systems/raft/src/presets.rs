//! The presets of Raft: one file for each sort of story, many with their other side.

use quorumscope_engine::analysis::preset::Preset;

mod figures;
mod leaders;
mod members;
mod network;
mod traitors;

/// In the order of the gallery.
pub(super) const ALL: &[&Preset] = &[
    &leaders::ONE_LOG,
    &leaders::FAILOVER,
    &leaders::LEADER_CRASHES,
    &leaders::TWO_OF_FIVE,
    &leaders::THREE_OF_FIVE,
    &leaders::SAME_PATIENCE,
    &leaders::CLOSE_PATIENCE,
    &leaders::SLOW_FOR_ITS_TIMEOUTS,
    &network::TWO_LEADERS,
    &network::STALE_READ,
    &network::READ_INDEX,
    &network::COMES_BACK,
    &network::ASKS_FIRST,
    &network::HEARS_NOBODY,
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
    &traitors::LOST_VOTE,
    &traitors::LOST_VOTE_OF_FOUR,
    &traitors::EMPTY_DISK,
    &traitors::USURPER,
    &traitors::TWO_STORIES,
    &traitors::SAME_LIAR,
    &traitors::FAR_TERMS,
    &traitors::FALSE_ANSWER,
];
