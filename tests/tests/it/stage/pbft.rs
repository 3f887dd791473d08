//! The cards, labels and figures of `pbft` equal the state of its run.
