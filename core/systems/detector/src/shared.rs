//! Failure detection's wording for events and inputs that all systems share.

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
    // Trust is not narrated: a first heartbeat is unremarkable, and the rules already describe the
    // end of a suspicion.
    shared::TRUSTS.untold().cue(Cue::recovery(
        "{Who} {who:hears|hear} of {node} again, and {who:withdraws|withdraw} the suspicion.",
    )),
    shared::ALL_OR_NOTHING,
    shared::named("mistakes_per_hour").means(Meaning::MainMetric),
];
