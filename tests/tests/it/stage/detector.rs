//! The cards, labels and figures of `detector` equal the state of its run.
