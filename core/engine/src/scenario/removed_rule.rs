//! Reads the setting `broken`, which takes a rule's name or its textbook term.

use crate::base::json::{Field, closest, unknown};
use crate::base::problem::Problem;
use crate::model::parameter::{Parameter, Value};
use crate::model::removable::{NONE, alias};
use crate::model::spec::Spec;
use crate::registry;
use crate::text;

/// Reads which protocol rule to remove. The error for an unknown rule lists the textbook terms.
pub(super) fn read(
    field: &Field<'_>,
    parameter: &Parameter,
    spec: &Spec,
) -> Result<Value, Problem> {
    let names = spec.names(parameter.value_type);
    let by_name = field.name(text!("choice"), names.iter().copied());
    let terms = registry::system(spec.name).removable_terms();
    let (Err(_), Some(text), Some(terms)) = (&by_name, field.value.as_str(), terms) else {
        return by_name.map(Value::Name);
    };
    let aliases: Vec<String> = terms.iter().map(|term| alias(term)).collect();
    let mut known = vec![NONE];
    known.extend(aliases.iter().map(String::as_str));
    let given = alias(text);
    if let Some((_, name)) = known
        .iter()
        .zip(&names)
        .find(|(known_alias, _)| **known_alias == given)
    {
        return Ok(Value::Name(name));
    }
    known.extend(closest(text, &names));
    Err(field.refuse(unknown(text!("choice"), text, &known)))
}
