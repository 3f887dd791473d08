//! Compiles the files of `presets/`.

fn main() {
    quorumscope_build::presets::build();
}
