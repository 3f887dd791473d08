//! The list of systems: what is known of each before it is loaded, and what a program starts with.
//!
//! [`LISTED`] has the few facts that menus and links need of every system. Everything else is read
//! through [`registry::system`].
//!
//! Cargo features decide how much of each system a program has from the start:
//!
//! | Features | Built in | `deferred` fields linked for |
//! |---|---|---|
//! | `every-system` | all systems, complete | all systems |
//! | none | the default system, without its `gallery` fields | all systems |
//! | `split` | the same | the default system |
//!
//! The rest arrives as the [`Part`]s of each system.

use quorumscope_engine::base::problem::Absent;
use quorumscope_engine::declarations::preset::Preset;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::primitives::membership::{Place, Role};
use quorumscope_engine::registry::{self, Entry, LoadState, Part, System};

/// What is known of a system before it is loaded.
///
/// The page downloads this whole struct, for all systems, with any code that reads one of its
/// fields. So it holds only short texts and numbers, and no code.
#[derive(Clone, Copy, Debug)]
pub struct Listed {
    /// The system's name in scenarios and links.
    pub name: &'static str,
    /// The system's title in menus.
    pub title: &'static str,
    /// The question that the system answers.
    pub question: &'static str,
    /// For each role: its place in pictures, its default node count, and whether it is client-only.
    pub roles: &'static [(Place, u16, bool)],
    /// The names of the system's presets, so that a link to a preset can tell which system to load.
    pub presets: &'static [&'static str],
}

/// Defines the items that name each system's crate.
macro_rules! list {
    ($($system:ident,)*) => {
        use super::{$($system),*};

        quorumscope_engine::define_registry!(
            built_in: BUILT_IN,
            state: BUILT_IN_STATE,
            listed: [$($system),*],
            linked: LINKED
        );

        /// What is known of every system, loaded or not, in menu order. The first is the default.
        pub const LISTED: &[Listed] = &[$(Listed {
            name: $system::SPEC.name,
            title: $system::SPEC.title,
            question: $system::SPEC.question,
            roles: &role_summaries::<{ $system::SPEC.roles.len() }>($system::SPEC.roles),
            presets: &preset_names::<{ $system::SYSTEM.presets.len() }>($system::SYSTEM.presets),
        }),*];

        /// Every system in full. Using this constant at run time links all of them into the program.
        pub const ALL: &[System] = &[$($system::SYSTEM),*];

        /// Loads every system and the auditor, as the page's worker must. Unlike [`ALL`], this
        /// function does not link the systems' `front_end` fields.
        pub fn load_every_system() {
            $(
                if let Some(declared) = const { $system::SYSTEM.accountability } {
                    registry::add_accountability(const { $system::SPEC.name }, declared);
                }
                registry::load(const { &second_part(&$system::SYSTEM) });
            )*
        }
    };
}

crate::for_each_system!(list);

/// The default system, with its presets.
pub const FIRST: System = ALL[0];

/// The systems that can run from the start.
const BUILT_IN: &[System] = if !cfg!(feature = "every-system") {
    &[System::bare(FIRST.spec)]
} else if cfg!(target_family = "wasm") {
    // The last system runs users' programs. A page adds it once it has loaded the JavaScript engine.
    let (others, last) = ALL.split_at(ALL.len() - 1);
    assert!(last[0].spec.is_programmable());
    others
} else {
    ALL
};

const BUILT_IN_STATE: LoadState = if cfg!(feature = "every-system") {
    LoadState::Complete
} else {
    LoadState::Declared
};

/// How many systems, from the top of the list, have their `deferred` fields compiled into the code
/// that reads them. The built-in systems must be among them, because they never wait for a part.
const LINKED: usize = if cfg!(all(feature = "split", not(feature = "every-system"))) {
    BUILT_IN.len()
} else {
    ALL.len()
};

/// Returns the part that completes a listed system in this program. Call it only in a constant.
#[must_use]
pub const fn second_part(system: &System) -> Part {
    let mut is_linked = false;
    let mut row = 0;
    while row < LINKED {
        // A constant cannot compare text with `==`. The names are all in lower case.
        is_linked |= LISTED[row].name.eq_ignore_ascii_case(system.spec.name);
        row += 1;
    }
    Part::second(system, is_linked)
}

/// Extracts what [`Listed::roles`] holds, so that the list does not link the roles' other texts.
const fn role_summaries<const COUNT: usize>(roles: &[Role]) -> [(Place, u16, bool); COUNT] {
    let mut summaries = [(Place::Ring, 0, false); COUNT];
    let mut index = 0;
    while index < COUNT {
        let role = &roles[index];
        summaries[index] = (role.place, role.default_count, !role.serves);
        index += 1;
    }
    summaries
}

/// Extracts the names of presets, so that the list does not link their scenarios and texts.
const fn preset_names<const COUNT: usize>(presets: &[&Preset]) -> [&'static str; COUNT] {
    let mut names = [""; COUNT];
    let mut index = 0;
    while index < COUNT {
        names[index] = presets[index].name;
        index += 1;
    }
    names
}

/// Returns the consensus systems that cannot run yet. The chart of message complexity runs them all.
#[must_use]
pub fn absent_deciders() -> Vec<Absent> {
    let systems = registry::listed_names()
        .iter()
        .copied()
        .map(registry::system);
    let deciders = systems.filter(|system| system.decides());
    deciders.filter_map(Entry::missing_to_run).collect()
}

/// Returns the name and title of each listed system in menu order, and then of each added one.
#[must_use]
pub fn titles() -> Vec<(&'static str, &'static str)> {
    let listed = LISTED.iter().map(|listed| (listed.name, listed.title));
    let mut titles: Vec<_> = listed.collect();
    for spec in registry::known() {
        if !titles.iter().any(|(name, _)| *name == spec.name) {
            titles.push((spec.name, spec.title));
        }
    }
    titles
}

/// Returns the default system, which a scenario runs if it names none.
#[must_use]
pub const fn first() -> &'static Spec {
    const { FIRST.spec }
}
