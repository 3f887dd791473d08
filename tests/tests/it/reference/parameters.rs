//! Tables of parameters (settings, and the fields of actions): their types, defaults and meanings.

use super::markdown::{code, codes, plain, table};
use quorumscope::reference::parameters;
use quorumscope_engine::model::parameter::{Parameter, ParameterType};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::text::template::capital;

/// Describes the values that a parameter accepts, for a page that may be about all systems.
pub(super) fn type_of(spec: &Spec, parameter: &Parameter) -> String {
    match parameter.value_type {
        ParameterType::ByzantineChoice => "one of the choices on the system's page".into(),
        ParameterType::Disk => {
            let shared = spec.disk_names();
            let shared = shared.filter(|name| spec.disks.iter().all(|own| own.name != *name));
            format!("{}, or a disk state on the system's page", codes(shared))
        }
        _ => plain(&parameters::type_of(spec, parameter)),
    }
}

/// Returns the cells for the default and the meaning of a parameter among `siblings`.
pub(super) fn default_and_meaning(parameter: &Parameter, siblings: &[Parameter]) -> [String; 2] {
    let (default, meaning) = parameters::default_and_meaning(parameter, siblings);
    let default = default.map_or("**required**".into(), |default| plain(&default));
    [default, plain(&meaning)]
}

/// Returns a table of settings, which have labels in the page's forms.
pub(super) fn settings(spec: &Spec, parameters: &[Parameter]) -> String {
    let row = |parameter: &Parameter| {
        let [default, meaning] = default_and_meaning(parameter, parameters);
        let label = plain(&capital(parameter.title));
        [
            code(parameter.name),
            label,
            type_of(spec, parameter),
            default,
            meaning,
        ]
    };
    let head = ["name", "label", "type", "default", "meaning"];
    table(head, parameters.iter().map(row))
}

/// Returns a table of the fields of an action.
pub(super) fn fields(spec: &Spec, parameters: &[Parameter]) -> String {
    let row = |parameter: &Parameter| {
        let [default, meaning] = default_and_meaning(parameter, parameters);
        [
            code(parameter.name),
            type_of(spec, parameter),
            default,
            meaning,
        ]
    };
    let head = ["field", "type", "default", "meaning"];
    table(head, parameters.iter().map(row))
}
