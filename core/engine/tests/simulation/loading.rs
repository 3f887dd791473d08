//! Loads systems in parts, as the split page does. No system here has a preset, so the state of
//! loading cannot be guessed from the fields.

use super::TICKER;
use quorumscope_engine::base::problem::Absent;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::registry::{self, LoadState, Part, System};
use std::panic::catch_unwind;

const FAMILY: Option<&str> = Some("tickers");
const FIGURES: Option<[&str; 2]> = Some(["gain", "price"]);

/// Returns a system with one field of each group: `always`, `deferred` and `gallery`.
const fn system(spec: &'static Spec) -> System {
    System {
        family: FAMILY,
        figures: FIGURES,
        metrics: &[],
        ..System::bare(spec)
    }
}

const fn spec(name: &'static str) -> Spec {
    Spec { name, ..*TICKER }
}

/// A listed system whose `deferred` fields are in the program's columns.
pub(super) mod early {
    use super::{Spec, System};

    pub(crate) const SPEC: &Spec = &super::spec("early");
    pub(crate) const SYSTEM: System = super::system(SPEC);
}

/// A listed system whose `deferred` fields arrive with its second part.
pub(super) mod late {
    use super::{Spec, System};

    pub(crate) const SPEC: &Spec = &super::spec("late");
    pub(crate) const SYSTEM: System = super::system(SPEC);
}

#[test]
fn each_part_of_a_system_brings_its_fields() {
    const FIRST: &Part = &Part::first(late::SPEC);
    const SECOND: &Part = &Part::second(&late::SYSTEM, false);
    let entry = registry::system("late");
    assert_eq!(entry.state(), LoadState::Unloaded);
    assert_eq!(entry.missing_to_run(), Some(Absent::System("late")));
    assert_eq!(entry.family(), FAMILY);

    registry::load(FIRST);
    assert_eq!(entry.state(), LoadState::Runnable);
    assert_eq!(entry.missing_to_run(), None);
    assert_eq!(entry.missing_to_show(), Some(Absent::Whole("late")));
    assert!(catch_unwind(|| entry.figures()).is_err());
    assert!(entry.attacks_if_loaded().is_none());
    assert!(!entry.metrics().is_empty());

    // A first part that arrives again must not supersede the second.
    registry::load(SECOND);
    registry::load(FIRST);
    assert_eq!(entry.state(), LoadState::Complete);
    assert_eq!(entry.missing_to_show(), None);
    assert_eq!((entry.family(), entry.figures()), (FAMILY, FIGURES));
    assert!(entry.attacks_if_loaded().is_some());
    assert!(entry.metrics().is_empty());
}

#[test]
fn a_linked_system_has_its_deferred_fields_before_and_after_its_second_part() {
    let entry = registry::system("early");
    assert_eq!(entry.figures(), FIGURES);
    assert!(!entry.metrics().is_empty());

    registry::load(const { &Part::second(&early::SYSTEM, true) });
    assert_eq!(entry.figures(), FIGURES);
    assert!(entry.metrics().is_empty());
}

#[test]
fn a_system_that_is_not_listed_has_the_defaults_until_it_is_added() {
    let entry = registry::system("added");
    assert_eq!((entry.family(), entry.figures()), (None, None));
    assert_eq!(entry.missing_to_run(), None);

    registry::add(system(const { &spec("added") }));
    assert_eq!(entry.state(), LoadState::Complete);
    assert_eq!((entry.family(), entry.figures()), (FAMILY, FIGURES));
}
