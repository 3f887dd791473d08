//! The accessors that the command line of version 0.12.0 calls.

use super::{Meaning, NAMES, named, row, timeline};
use std::sync::LazyLock;

macro_rules! lists {
    ($($function:ident: $meaning:ident,)*) => {$(
        #[deprecated = "use `named`"]
        pub fn $function(system: &str) -> &'static [&'static str] {
            static TABLE: LazyLock<Vec<Vec<&str>>> = LazyLock::new(|| {
                NAMES.iter().map(|it| named(it, Meaning::$meaning).collect()).collect()
            });
            TABLE.get(row(system)).map_or(&[], Vec::as_slice)
        }
    )*};
}

lists! {
    identifier_lists: Identifiers,
    quorum_lists: Quorums,
    weight_lists: Weights,
}

#[deprecated = "use `named`"]
pub fn problem_parameter(system: &str) -> Option<&'static str> {
    named(system, Meaning::Problem).next()
}

#[deprecated = "use `timeline`"]
pub fn notable_rules(system: &str) -> &'static [&'static str] {
    timeline(system).rules
}

#[deprecated = "use `timeline`"]
pub fn notable_stages(system: &str) -> &'static [u8] {
    timeline(system).stages
}

#[deprecated = "use `timeline`"]
pub fn scripted_stages(system: &str) -> &'static [u8] {
    timeline(system).scripted_stages
}

#[deprecated = "use `timeline`"]
pub fn step_actions(system: &str) -> &'static [&'static str] {
    timeline(system).step_actions
}
