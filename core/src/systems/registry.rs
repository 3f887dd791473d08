//! The registry of systems: which exist, which are loaded, and what each one brings.
//!
//! The first system is always loaded. The feature `every-system` compiles in the others. Without
//! it, a program loads a system with [`add`], and until then knows only what [`LISTED`] says.

use crate::analysis::chart::Chart;
use crate::analysis::lesson::{Lesson, Reason};
use crate::analysis::metric::{self, Metric};
use crate::analysis::opening::Opening;
use crate::analysis::preset::Preset;
use crate::engine::base::problem::Absent;
use crate::engine::model::membership::{Place, Role};
use crate::engine::model::spec::Spec;
use crate::engine::text::display_names::DisplayNames;
use std::sync::{PoisonError, RwLock};

/// A system as a whole: what runs it, and what there is to see.
#[derive(Clone, Copy, Debug)]
pub struct System {
    /// What it says about itself.
    pub spec: &'static Spec,
    /// Its prepared runs, in the order of the gallery.
    pub presets: &'static [&'static Preset],
    /// What to try with it, one after another.
    pub lessons: &'static [Lesson],
    /// What is measured of its runs, in the order of reports.
    pub metrics: &'static [&'static Metric],
    /// What it shows of its runs beside ring and diagram, in the order of tabs.
    pub charts: &'static [&'static Chart],
    /// Why its phases are there, in the order in which an operation meets them.
    pub reasons: &'static [Reason],
}

impl System {
    /// What it takes to run a system; what there is to see is put in place of what stands here.
    #[must_use]
    pub const fn bare(spec: &'static Spec) -> Self {
        Self {
            spec,
            presets: &[],
            lessons: &[],
            metrics: metric::USUAL,
            charts: &[],
            reasons: &[],
        }
    }
}

/// What is known of a system before it is here.
#[derive(Clone, Copy, Debug)]
pub struct Listed {
    /// Its name.
    pub name: &'static str,
    /// Its title.
    pub title: &'static str,
    /// The question that it answers.
    pub asks: &'static str,
    /// Where pictures put each of its roles, how many nodes usually play it, and whether those only ask.
    pub roles: &'static [(Place, u16, bool)],
    /// The names of its prepared runs.
    pub presets: &'static [&'static str],
}

/// Lists systems, in the order of menus; the first is the one of a scenario that names none.
macro_rules! list {
    ($($system:ident,)*) => {
        use super::{$($system),*};

        /// What is known of each system, here or not.
        pub const LISTED: &[Listed] = &[$(Listed {
            name: $system::SYSTEM.spec.name,
            title: $system::SYSTEM.spec.title,
            asks: $system::SYSTEM.spec.asks,
            roles: &roles_of::<{ $system::SYSTEM.spec.roles.len() }>($system::SYSTEM.spec.roles),
            presets: &names_of::<{ $system::SYSTEM.presets.len() }>($system::SYSTEM.presets),
        }),*];

        /// The display names of each system, here or not.
        pub(crate) const DISPLAY_NAMES: &[(&str, &DisplayNames)] =
            &[$(($system::SYSTEM.spec.name, &$system::display::NAMES)),*];

        /// How the page opens each system, here or not.
        const OPENINGS: &[(&str, Opening)] =
            &[$(($system::SYSTEM.spec.name, $system::stage::OPENING)),*];

        /// Every system of the core. Using this constant links all of them into the program.
        pub const ALL: &[System] = &[$($system::SYSTEM),*];
    };
}

crate::for_each_system!(list);

/// The system of a scenario that names none, with its prepared runs.
pub const FIRST: System = pbft::SYSTEM;

#[cfg(feature = "every-system")]
const BUILT_IN: &[System] = ALL;

/// The first alone, and its prepared runs are added when they are wanted.
#[cfg(not(feature = "every-system"))]
const BUILT_IN: &[System] = &[System::bare(pbft::SPEC)];

impl Opening {
    /// That of the system of this name, whether it is loaded or not.
    #[must_use]
    pub fn of(system: &str) -> Self {
        let own = OPENINGS.iter().find(|(name, _)| *name == system);
        own.map_or(Self::DEFAULT, |(_, opening)| *opening)
    }
}

/// What a picture needs of roles, and no more.
const fn roles_of<const COUNT: usize>(roles: &[Role]) -> [(Place, u16, bool); COUNT] {
    let mut all = [(Place::Ring, 0, false); COUNT];
    let mut at = 0;
    while at < COUNT {
        all[at] = (roles[at].place, roles[at].usual, !roles[at].serves);
        at += 1;
    }
    all
}

/// Names alone, so that who knows them need not have the runs.
const fn names_of<const COUNT: usize>(presets: &[&Preset]) -> [&'static str; COUNT] {
    let mut names = [""; COUNT];
    let mut at = 0;
    while at < COUNT {
        names[at] = presets[at].name;
        at += 1;
    }
    names
}

/// Those that were added.
static ADDED: RwLock<Vec<System>> = RwLock::new(Vec::new());

/// Makes a system and its prepared runs known to readers and menus; what is known already stays.
pub fn add(system: System) {
    let knows = |known: &System| known.spec.name == system.spec.name;
    let mut added = ADDED.write().unwrap_or_else(PoisonError::into_inner);
    let whole = |known: &&System| knows(known) && known.presets.len() >= system.presets.len();
    if !BUILT_IN
        .iter()
        .chain(added.iter())
        .any(|known| whole(&known))
    {
        added.push(system);
    }
}

/// The systems that are known, in the order of menus.
#[must_use]
pub fn known() -> Vec<&'static Spec> {
    let mut known: Vec<&'static Spec> = Vec::new();
    each(|system| {
        if !known.iter().any(|spec| spec.name == system.spec.name) {
            known.push(system.spec);
        }
    });
    known
}

/// The names of all that are known or listed, in the order of menus.
#[must_use]
pub fn names() -> Vec<&'static str> {
    titles().into_iter().map(|(name, _)| name).collect()
}

/// The names and titles of all that are known or listed, in the order of menus.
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

/// What is to be fetched to run a system, if it is listed and not here.
#[must_use]
pub fn absent(name: &str) -> Option<Absent> {
    let listed = LISTED.iter().find(|listed| listed.name == name)?;
    find(name).is_none().then_some(Absent::System(listed.name))
}

/// What is to be fetched for all that there is to see of a system, if it is listed and not here.
#[must_use]
pub fn unseen(name: &str) -> Option<Absent> {
    let listed = LISTED.iter().find(|listed| listed.name == name)?;
    let here = presets_of(name).len() >= listed.presets.len();
    (!here).then_some(Absent::Whole(listed.name))
}

/// All that is here of a system: what was added last brought most.
fn here(name: &str) -> Option<System> {
    let mut here = None;
    each(|system| {
        if system.spec.name == name {
            here = Some(*system);
        }
    });
    here
}

/// The prepared runs that are known of one system, in the order of the gallery.
#[must_use]
pub fn presets_of(name: &str) -> &'static [&'static Preset] {
    here(name).map_or(&[], |system| system.presets)
}

/// Why the phases of one system are there; nothing where it does not say.
#[must_use]
pub fn reasons_of(name: &str) -> &'static [Reason] {
    here(name).map_or(&[], |system| system.reasons)
}

/// What to try with one system, one after another.
#[must_use]
pub fn lessons_of(name: &str) -> &'static [Lesson] {
    here(name).map_or(&[], |system| system.lessons)
}

/// What is measured of runs of one system, in the order of reports.
#[must_use]
pub fn metrics_of(name: &str) -> &'static [&'static Metric] {
    here(name).map_or(metric::USUAL, |system| system.metrics)
}

/// What one system shows of its runs beside ring and diagram, in the order of tabs.
#[must_use]
pub fn charts_of(name: &str) -> &'static [&'static Chart] {
    here(name).map_or(&[], |system| system.charts)
}

/// The prepared runs that are known, system by system.
pub(crate) fn presets() -> Vec<&'static Preset> {
    let mut known = Vec::new();
    each(|system| known.extend(system.presets));
    known
}

fn each(mut visit: impl FnMut(&System)) {
    let added = ADDED.read().unwrap_or_else(PoisonError::into_inner);
    BUILT_IN.iter().chain(added.iter()).for_each(&mut visit);
}

/// The system of this name.
#[must_use]
pub fn find(name: &str) -> Option<&'static Spec> {
    known().into_iter().find(|spec| spec.name == name)
}

/// The system of a scenario that names none.
#[must_use]
pub const fn first() -> &'static Spec {
    pbft::SPEC
}

#[cfg(all(test, feature = "every-system"))]
mod tests {
    use super::*;

    #[test]
    fn the_first_is_listed_first_and_each_with_its_runs() {
        assert_eq!(first().name, LISTED[0].name);
        let names = LISTED.iter().flat_map(|listed| listed.presets).copied();
        let built_in = BUILT_IN.iter().flat_map(|system| system.presets);
        assert!(names.eq(built_in.map(|preset| preset.name)));
        assert_eq!(unseen(LISTED[0].name), None);
    }

    #[test]
    fn reasons_are_given_for_phases_that_a_request_meets() {
        for spec in known() {
            let name = spec.name;
            let place = |reason: &Reason| spec.path.iter().position(|kind| *kind == reason.kind);
            let places: Vec<_> = reasons_of(name).iter().map(place).collect();
            assert!(
                places.is_sorted() && !places.contains(&None),
                "{name}: {places:?}"
            );
        }
    }

    #[test]
    fn a_system_is_known_once() {
        let before = (known().len(), presets().len());
        add(pbft::SYSTEM);
        assert_eq!((known().len(), presets().len()), before);
    }
}
