//! The cards, labels and figures of `clocks` equal the state of its run.
