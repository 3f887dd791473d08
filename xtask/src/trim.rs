//! Takes out of a module what says nothing, and what the optimizer leaves there.

use anyhow::{Result, ensure};
use walrus::{ConstExpr, ElementItems, ElementKind, Module};

/// Names as they were, and as they are now.
type Names = Vec<(String, String)>;

/// Drops the segments that put nothing but null into a table: one for each part that comes later.
pub(crate) fn null_elements(module: &mut Module) {
    let null = |item: &ConstExpr| matches!(item, ConstExpr::RefNull(_));
    let idle = module
        .elements
        .iter()
        .filter(|segment| match &segment.items {
            ElementItems::Functions(all) => all.is_empty(),
            ElementItems::Expressions(_, all) => all.iter().all(null),
        });
    let idle = idle.filter_map(|segment| match segment.kind {
        ElementKind::Active { table, .. } => Some((table, segment.id())),
        _ => None,
    });
    for (table, segment) in idle.collect::<Vec<_>>() {
        module.tables.get_mut(table).elem_segments.remove(&segment);
        module.elements.delete(segment);
    }
}

/// Numbers what a module imports from its script: each name ends in a hash, which does not pack.
pub(crate) fn import_names(module: &mut Module) -> Names {
    let hashed = module
        .imports
        .iter_mut()
        .filter(|import| import.name.starts_with("__wbg_"));
    let numbered = hashed.enumerate().map(|(number, import)| {
        let short = format!("_{number}");
        (std::mem::replace(&mut import.name, short.clone()), short)
    });
    numbered.collect()
}

/// The script with the same names; fails if it does not offer one of them.
pub(crate) fn renamed(mut script: String, names: &Names) -> Result<String> {
    for (long, short) in names {
        ensure!(script.contains(long), "the script does not offer {long}");
        script = script.replace(long, short);
    }
    Ok(script)
}
