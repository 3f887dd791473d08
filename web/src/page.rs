//! The top layer: start-up, and the app that applies actions and renders the components.
//!
//! It may import every other module. Only `main` uses `boot`, and only `boot` uses `app`.

pub mod app;
pub mod boot;
pub mod gesture;
mod opening;
mod ring_painter;
#[cfg(test)]
mod stills;
