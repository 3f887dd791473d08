//! Tables of knobs (settings, and the fields of actions): their types, defaults and meanings.

use super::markdown::{code, codes, plain, table};
use quorumscope::reference::knobs;
use quorumscope_core::engine::model::knob::{Knob, KnobType};
use quorumscope_core::engine::model::spec::Spec;
use quorumscope_core::engine::text::template::capital;

/// The values that a knob accepts, on a page that may be about all systems.
pub(super) fn type_of(spec: &Spec, knob: &Knob) -> String {
    match knob.takes {
        KnobType::Answer => "one of the choices on the system's page".into(),
        KnobType::Disk => {
            let shared = spec.disk_names();
            let shared = shared.filter(|name| spec.disks.iter().all(|own| own.name != *name));
            format!("{}, or a disk state on the system's page", codes(shared))
        }
        _ => plain(&knobs::type_of(spec, knob)),
    }
}

/// The cells for the default and the meaning of a knob among `siblings`.
pub(super) fn default_and_meaning(knob: &Knob, siblings: &[Knob]) -> [String; 2] {
    let (default, meaning) = knobs::default_and_meaning(knob, siblings);
    let default = default.map_or("**required**".into(), |default| plain(&default));
    [default, plain(&meaning)]
}

/// A table of settings, which have labels in the page's forms.
pub(super) fn settings(spec: &Spec, knobs: &[Knob]) -> String {
    let row = |knob: &Knob| {
        let [default, meaning] = default_and_meaning(knob, knobs);
        let label = plain(&capital(knob.title));
        [
            code(knob.name),
            label,
            type_of(spec, knob),
            default,
            meaning,
        ]
    };
    let head = ["name", "label", "type", "default", "meaning"];
    table(head, knobs.iter().map(row))
}

/// A table of the fields of an action.
pub(super) fn fields(spec: &Spec, knobs: &[Knob]) -> String {
    let row = |knob: &Knob| {
        let [default, meaning] = default_and_meaning(knob, knobs);
        [code(knob.name), type_of(spec, knob), default, meaning]
    };
    let head = ["field", "type", "default", "meaning"];
    table(head, knobs.iter().map(row))
}
