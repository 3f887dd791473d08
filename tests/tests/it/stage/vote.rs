//! The cards, labels and figures of `vote` equal the state of its run.
