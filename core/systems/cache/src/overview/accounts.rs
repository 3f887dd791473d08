//! The accounts of this system's runs.

use quorumscope_engine::declarations::account::WrittenAccount;

pub(crate) const ACCOUNTS: &[WrittenAccount] = &[];
