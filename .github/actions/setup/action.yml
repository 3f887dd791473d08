name: Set up
description: Installs Node.js and Rust, and restores the compiled dependencies.
inputs:
  rust:
    description: The toolchain.
    # Pinned, because a new compiler brings new lints and other download sizes.
    default: 1.100.1
  target:
    description: A target besides the runner's own.
    default: wasm32-unknown-unknown
runs:
  using: composite
  steps:
    - uses: actions/setup-node@v7
      with:
        node-version: 26
    - run: |
        rustup toolchain install "$RUST" --profile minimal --component clippy,rustfmt --target "$TARGET" --no-self-update
        rustup default "$RUST"
        npm ci
      shell: bash
      env:
        RUST: ${{ inputs.rust }}
        TARGET: ${{ inputs.target }}
    # One cache for each job, keyed by the compiler and the lock file, without this project's own crates.
    - uses: Swatinem/rust-cache@v2
      with:
        key: ${{ inputs.target }}
        cache-directories: .tools
