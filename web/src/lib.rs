//! The page in the browser: a player that performs the model's effects, and features that load
//! when they are first shown. The state and its decisions are in `quorumscope_model`.

pub mod browser;

mod widgets;

mod features;

mod player;

pub mod page;
