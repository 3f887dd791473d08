//! The cards, labels and figures of `logical` equal the state of its run.
