//! Constant tables of values by name.

/// The value in the first row with this name.
pub(crate) fn lookup<T: Copy>(table: &[(&str, T)], name: &str) -> Option<T> {
    let row = table.iter().find(|(it, _)| *it == name);
    row.map(|(_, value)| *value)
}
