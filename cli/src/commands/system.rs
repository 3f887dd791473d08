//! The argument that names a system.

use clap::builder::{PossibleValuesParser, TypedValueParser};
use quorumscope_engine::model::spec::Spec;
use quorumscope_systems as systems;

/// Parses the name of a system, in any letter case if the argument sets `ignore_case`.
pub(super) fn named() -> impl TypedValueParser<Value = &'static Spec> {
    let names = systems::known().into_iter().map(|spec| spec.name);
    PossibleValuesParser::new(names).try_map(|name| {
        let mut known = systems::known().into_iter();
        let found = known.find(|spec| spec.name.eq_ignore_ascii_case(&name));
        found.ok_or("unknown system")
    })
}
