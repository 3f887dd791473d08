//! The accounts of this system, which explain a run in a few captioned steps. The list is empty, as
//! the only hand-written account belongs to the demo.

use quorumscope_engine::declarations::account::WrittenAccount;

pub(crate) const ACCOUNTS: &[WrittenAccount] = &[];
