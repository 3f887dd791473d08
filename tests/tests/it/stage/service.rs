//! The cards, labels and figures of `service` equal the state of its run.
