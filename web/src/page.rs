//! Starts the page, by playing the run on the static page and then handing it over to the player.

pub mod boot;
mod startup;
#[cfg(test)]
mod stills;
