//! Compiles the scenario files in `presets/` into the crate.

fn main() {
    quorumscope_build::presets::build();
}
