//! The cards, labels and figures of `cache` equal the state of its run.
