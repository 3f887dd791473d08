//! The search for a counterexample, which the dialog "Break a rule" and the lab share.

pub(crate) mod form;
pub(crate) mod searching;
pub(crate) mod story;
