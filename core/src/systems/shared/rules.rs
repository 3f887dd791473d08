//! How a system lists its rules: a row for each, which names it, says it and cites it.

use crate::engine::model::protocol::{About, Rule};

pub(in crate::systems) const fn rule(
    name: &'static str,
    says: &'static str,
    source: &'static str,
    about: About,
) -> Rule {
    Rule {
        name,
        says,
        source,
        about,
        news: false,
    }
}

/// The same, told to newcomers too.
pub(in crate::systems) const fn told(rule: Rule) -> Rule {
    Rule { news: true, ..rule }
}

/// Makes a constant of each row, and a list of all.
macro_rules! rules {
    ($($id:ident = $name:expr, $says:literal, $source:expr, $about:expr $(, $told:ident)?;)*) => {
        $(pub(super) const $id: &$crate::engine::model::protocol::Rule = &$($crate::systems::shared::rules::$told)?(
            $crate::systems::shared::rules::rule($name, $says, $source, $about)
        );)*
        /// All rules, in the order in which an operation meets them.
        pub(super) const ALL: &[&$crate::engine::model::protocol::Rule] = &[$($id),*];
    };
}

pub(in crate::systems) use rules;
