//! Start-up: plays the run on the static page, and hands it over to the player.

pub mod boot;
mod startup;
#[cfg(test)]
mod stills;
