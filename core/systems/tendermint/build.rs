//! Compiles the ready-made scenarios in `presets/` into the crate.

fn main() {
    quorumscope_build::presets::build();
}
