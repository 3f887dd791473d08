//! Script actions that affect links and messages.

pub(super) mod corrupt;
pub(super) mod cut;
pub(super) mod duplicate;
pub(super) mod heal;
pub(super) mod isolate;
pub(super) mod omit;
pub(super) mod partition;
pub(super) mod reorder;
pub(super) mod slow;
pub(super) mod tamper;
