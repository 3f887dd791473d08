name: Set up
description: Installs Node.js and Rust, and restores the compiled dependencies.
runs:
  using: composite
  steps:
    - uses: actions/setup-node@v6
      with:
        node-version: 22
        cache: npm
    - run: rustup toolchain install stable --profile minimal --component clippy,rustfmt && rustup default stable
      shell: bash
    # One cache for each job, keyed by the compiler and the lock file, without this project's own crates.
    - uses: Swatinem/rust-cache@v2
      with:
        cache-directories: .tools
