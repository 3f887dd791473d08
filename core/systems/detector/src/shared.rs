//! What this system says of the events and inputs that all systems share.

use quorumscope_engine::declarations::cue::Cue;
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::declarations::wording::{Wording, shared};
use quorumscope_engine::text;

pub(crate) const WORDING: &[Wording] = &[
    shared::SUSPECTS
        .caption(text!("{Who} {who:suspects|suspect} {node}."))
        .cue(Cue::detection(
            "{Who} {who:hears|hear} nothing from {node}.",
            "Timeout. {Who} {who:suspects|suspect} {node}.",
        )),
    // A first heartbeat is no news, and rules tell of a suspicion that ends.
    shared::TRUSTS.untold().cue(Cue::recovery(
        "{Who} {who:hears|hear} of {node} again, and {who:withdraws|withdraw} the suspicion.",
    )),
    shared::ALL_OR_NOTHING,
    shared::named("mistakes_per_hour").means(Meaning::MainMetric),
];
