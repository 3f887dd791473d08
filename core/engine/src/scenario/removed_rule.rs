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
    // Try the textbook terms only if the text is not the name of a rule.
    let (Err(_), Some(text), Some(terms)) = (&by_name, field.value.as_str(), terms) else {
        return by_name.map(Value::Name);
    };
    let aliases: Vec<String> = terms.iter().map(|term| alias(term)).collect();
    let mut spellings = vec![NONE];
    spellings.extend(aliases.iter().map(String::as_str));
    let given_alias = alias(text);
    // The terms are in the same order as the names, after `none`.
    if let Some((_, name)) = spellings
        .iter()
        .zip(&names)
        .find(|(known_alias, _)| **known_alias == given_alias)
    {
        return Ok(Value::Name(name));
    }
    spellings.extend(closest(text, &names));
    Err(field.refuse(unknown(text!("choice"), text, &spellings)))
}
