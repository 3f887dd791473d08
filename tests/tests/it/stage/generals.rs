//! The cards, labels and figures of `generals` equal the state of its run.
