//! Checks that the crates can be packaged.

use crate::project;
use anyhow::Result;
use xshell::cmd;

pub(crate) fn check() -> Result<()> {
    let shell = project::shell()?;
    let metadata = cmd!(shell, "cargo metadata --no-deps --format-version=1").read()?;
    let metadata: serde_json::Value = serde_json::from_str(&metadata)?;
    let members = metadata["packages"].as_array().into_iter().flatten();
    // Cargo reports `publish` as null for a package that may be published.
    let packages = members
        .filter(|member| member["publish"].is_null())
        .filter_map(|member| Some(format!("--package={}", member["name"].as_str()?)));
    cmd!(
        shell,
        "cargo package {packages...} --locked --allow-dirty --no-verify"
    )
    .run()?;
    Ok(())
}
