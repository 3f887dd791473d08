//! Helpers to declare a system's protocol rules, each with a name, a description and a citation.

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

/// Marks a rule to be narrated to beginners too.
pub(in crate::systems) const fn told(rule: Rule) -> Rule {
    Rule { news: true, ..rule }
}

/// Defines a constant for each rule, and a list of all of them.
macro_rules! rules {
    ($($id:ident = $name:expr, $says:literal, $source:expr, $about:expr $(, $told:ident)?;)*) => {
        $(pub(super) const $id: &$crate::engine::model::protocol::Rule = &$($crate::systems::shared::rules::$told)?(
            $crate::systems::shared::rules::rule($name, $says, $source, $about)
        );)*
        /// All rules, in the order in which an operation encounters them.
        pub(super) const ALL: &[&$crate::engine::model::protocol::Rule] = &[$($id),*];
    };
}

pub(in crate::systems) use rules;
