//! Reads the field `protocol`: the name of a system, or of one of its algorithms.

use super::spelling::same;
use super::{flag, numbers};
use quorumscope_engine::base::json::{closest, unknown};
use quorumscope_engine::registry;
use quorumscope_engine::text;
use quorumscope_systems::FrontEndFields;
use serde_json::Value;

/// Returns the system that a name stands for, and the setting that the name implies. An unknown
/// name is returned unchanged.
pub(crate) fn read(name: &str) -> (&str, Option<(&'static str, Value)>) {
    for system in registry::listed_names() {
        if same(name, system) {
            return (system, None);
        }
        for (aliases, setting) in registry::system(system).aliases() {
            if aliases.split(' ').any(|alias| same(name, alias)) {
                let setting = setting.split_once('=');
                return (system, setting.map(|(key, text)| (key, typed(text))));
            }
        }
    }
    (name, None)
}

fn typed(text: &str) -> Value {
    let typed = numbers::numeral(text).or(flag(text).map(Value::Bool));
    typed.unwrap_or_else(|| text.into())
}

/// Returns the error for an unknown name that resembles an algorithm's name, but no system's.
pub(crate) fn misspelt(name: &str) -> Option<String> {
    let mut similar_aliases = Vec::new();
    let prefix = name.to_ascii_lowercase() + "-";
    for system in registry::listed_names() {
        for (aliases, _) in registry::system(system).aliases() {
            let resembles =
                |text: &&str| text.starts_with(&prefix) || closest(name, &[text]).is_some();
            similar_aliases.extend(aliases.split(' ').filter(resembles));
        }
    }
    let is_better =
        !similar_aliases.is_empty() && closest(name, registry::listed_names()).is_none();
    is_better.then(|| unknown(text!("protocol"), name, &similar_aliases))
}
