//! The cards, labels and figures of `store` equal the state of its run.
