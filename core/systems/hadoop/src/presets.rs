//! The presets of Hadoop, by topic.

use quorumscope_engine::declarations::preset::Preset;

mod datanodes;
mod demos;
mod disks;
mod fault_free;
mod links;
mod namenodes;

/// All presets, in gallery order.
pub(super) const ALL: &[&Preset] = &[
    &demos::PARALLELISM,
    &fault_free::OF_FOUR,
    &fault_free::FIFTEEN_WORDS,
    &fault_free::GIVEN_TEXT,
    &fault_free::EARLY_SHUFFLE,
    &fault_free::FOUR,
    &fault_free::EIGHT,
    &datanodes::DIES_MAPPING,
    &datanodes::DIES_REDUCING,
    &datanodes::BLINKS,
    &datanodes::STRAGGLER,
    &datanodes::BACKED_UP,
    &datanodes::OLD_AND_NEW,
    &namenodes::FALLS,
    &namenodes::COMES_BACK,
    &namenodes::LOSES_DISK,
    &namenodes::STANDBY,
    &namenodes::TWO,
    &namenodes::JOURNALS,
    &disks::TWO_OF_THREE,
    &disks::THREE_OF_THREE,
    &disks::RACK,
    &disks::RACK_RANDOM,
    &disks::RACK_RETURNS,
    &disks::TEN,
    &disks::TEN_IN_TURN,
    &disks::BAD_BLOCK,
    &links::CUT_OFF,
    &links::CANNOT_TALK,
    &links::LONG_SILENCE,
];
