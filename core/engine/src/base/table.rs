//! Constant tables of values by name.

/// Returns the value in the first row that has this name.
pub(crate) fn lookup<T: Copy>(table: &[(&str, T)], name: &str) -> Option<T> {
    let row = table.iter().find(|(key, _)| *key == name);
    row.map(|(_, value)| *value)
}
