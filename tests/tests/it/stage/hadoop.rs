//! The cards, labels and figures of `hadoop` equal the state of its run.
