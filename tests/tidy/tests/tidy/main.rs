//! Checks rules about the text of the source code and the guides. These tests need no other crate.

mod architecture;
mod docs;
mod generic;
mod indices;
mod layers;
mod manual;
mod style;
mod workflows;

/// Returns the names of all systems.
fn systems() -> Vec<String> {
    let name = |path: &String| {
        Some(
            path.strip_prefix("core/systems/")?
                .strip_suffix("/Cargo.toml")?
                .to_owned(),
        )
    };
    let files = quorumscope_tidy::files(&["core/systems"]);
    let names: Vec<String> = files
        .iter()
        .filter_map(name)
        .filter(|name| name != "all")
        .collect();
    assert!(!names.is_empty());
    names
}
