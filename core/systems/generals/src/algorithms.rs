//! The three agreement algorithms: oral messages, signed messages and phase king.

pub(super) mod kings;
pub(super) mod oral;
pub(super) mod signed;
