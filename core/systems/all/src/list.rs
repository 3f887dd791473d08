//! The list of systems: what is known of each one before it is loaded.
//!
//! The first system is always loaded. The feature `every-system` compiles in the others. Without
//! it, a program loads a system with [`add`](crate::add), and until then knows only what [`LISTED`] says.

use quorumscope_engine::base::problem::Absent;
use quorumscope_engine::declarations::preset::Preset;
use quorumscope_engine::model::membership::{Place, Role};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::registry::{System, absent, known, presets_of};

/// The metadata of a system, available before it is loaded.
#[derive(Clone, Copy, Debug)]
pub struct Listed {
    /// Its name.
    pub name: &'static str,
    /// Its title.
    pub title: &'static str,
    /// The question that it answers.
    pub asks: &'static str,
    /// For each role: its place in pictures, its default node count, and whether it is client-only.
    pub roles: &'static [(Place, u16, bool)],
    /// The names of its presets.
    pub presets: &'static [&'static str],
}

/// Lists the systems in menu order; the first is the default.
macro_rules! list {
    ($($system:ident,)*) => {
        use super::{$($system),*};

        #[cfg(any(feature = "every-system", not(feature = "split")))]
        quorumscope_engine::define_registry!(built_in: BUILT_IN, listed: [$($system),*]);
        #[cfg(all(feature = "split", not(feature = "every-system")))]
        quorumscope_engine::define_registry!(built_in: BUILT_IN, listed: [$($system),*], linked: [pbft]);

        /// The metadata of every system, loaded or not.
        pub const LISTED: &[Listed] = &[$(Listed {
            name: $system::SYSTEM.spec.name,
            title: $system::SYSTEM.spec.title,
            asks: $system::SYSTEM.spec.question,
            roles: &roles_of::<{ $system::SYSTEM.spec.roles.len() }>($system::SYSTEM.spec.roles),
            presets: &names_of::<{ $system::SYSTEM.presets.len() }>($system::SYSTEM.presets),
        }),*];

        /// For every system, loaded or not, whether it defines a consensus decision.
        const DECIDES: &[(&str, bool)] =
            &[$(($system::SPEC.name, $system::SPEC.decision.is_some())),*];

        /// Every system of the core. Using this constant links all of them into the program.
        pub const ALL: &[System] = &[$($system::SYSTEM),*];
    };
}

crate::for_each_system!(list);

/// The defaults of all fields but `spec`, for a system that is not listed.
pub(crate) const BARE: System = System::bare(pbft::SPEC);

/// The default system, with its presets.
pub const FIRST: System = pbft::SYSTEM;

#[cfg(all(feature = "every-system", not(target_family = "wasm")))]
const BUILT_IN: &[System] = ALL;

/// All but the last, `own`, which a page adds once it has loaded the JavaScript engine.
#[cfg(all(feature = "every-system", target_family = "wasm"))]
const BUILT_IN: &[System] = {
    let (others, last) = ALL.split_at(ALL.len() - 1);
    assert!(last[0].spec.is_programmable());
    others
};

/// Only the default system; its presets are loaded on demand.
#[cfg(not(feature = "every-system"))]
const BUILT_IN: &[System] = &[BARE];

/// Extracts each role's layout position, default node count and client flag, for `Listed::roles`.
const fn roles_of<const COUNT: usize>(roles: &[Role]) -> [(Place, u16, bool); COUNT] {
    let mut all = [(Place::Ring, 0, false); COUNT];
    let mut at = 0;
    while at < COUNT {
        all[at] = (roles[at].place, roles[at].default_count, !roles[at].serves);
        at += 1;
    }
    all
}

/// Only the names, so that listing presets does not link in their content.
const fn names_of<const COUNT: usize>(presets: &[&Preset]) -> [&'static str; COUNT] {
    let mut names = [""; COUNT];
    let mut at = 0;
    while at < COUNT {
        names[at] = presets[at].name;
        at += 1;
    }
    names
}

/// The consensus systems that are not loaded yet; the message complexity chart needs them all.
#[must_use]
pub fn absent_deciders() -> Vec<Absent> {
    let deciding = DECIDES.iter().filter(|(_, decides)| *decides);
    deciding.filter_map(|(name, _)| absent(name)).collect()
}

/// The names and titles of all loaded or listed systems, in menu order.
#[must_use]
pub fn titles() -> Vec<(&'static str, &'static str)> {
    let listed = LISTED.iter().map(|listed| (listed.name, listed.title));
    let mut titles: Vec<_> = listed.collect();
    for spec in known() {
        if !titles.iter().any(|(name, _)| *name == spec.name) {
            titles.push((spec.name, spec.title));
        }
    }
    titles
}

/// What must be loaded for a listed system's presets, metrics and charts, if they are missing.
#[must_use]
pub fn unseen(name: &str) -> Option<Absent> {
    let listed = LISTED.iter().find(|listed| listed.name == name)?;
    let here = presets_of(name).len() >= listed.presets.len();
    (!here).then_some(Absent::Whole(listed.name))
}

/// The default system, used by a scenario that names none.
#[must_use]
pub const fn first() -> &'static Spec {
    pbft::SPEC
}
