//! The cards, labels and figures of `raft` equal the state of its run.
