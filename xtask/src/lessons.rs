//! Copies a fork's own lessons from `lessons/` into the site.

use anyhow::{Result, ensure};
use std::fs;
use std::path::Path;

/// The names that a deployment adds to the site after the build, which a lesson must not use.
const RESERVED: [&str; 5] = [
    crate::manual::FOLDER,
    "presets",
    "v",
    "quorumscope.html",
    "sitemap.xml",
];

/// Copies the contents of `folder` beside the page, except its README and hidden files.
pub(crate) fn publish(folder: &Path, site: &Path) -> Result<()> {
    for name in names(folder)?.iter().filter(|name| *name != "README.md") {
        let taken = site.join(name).exists() || RESERVED.contains(&name.as_str());
        ensure!(
            !taken,
            "rename lessons/{name}: the site itself uses that name"
        );
        copy(&folder.join(name), &site.join(name))?;
    }
    Ok(())
}

pub(crate) fn copy(from: &Path, to: &Path) -> Result<()> {
    if !from.is_dir() {
        return Ok(fs::copy(from, to).map(drop)?);
    }
    fs::create_dir_all(to)?;
    names(from)?
        .iter()
        .try_for_each(|name| copy(&from.join(name), &to.join(name)))
}

fn names(folder: &Path) -> Result<Vec<String>> {
    let mut names = Vec::new();
    if folder.exists() {
        for entry in fs::read_dir(folder)? {
            names.push(entry?.file_name().to_string_lossy().into_owned());
        }
    }
    names.retain(|name| !name.starts_with('.'));
    Ok(names)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lessons_land_beside_the_page_and_replace_nothing() {
        let shell = crate::project::shell().unwrap();
        let scratch = shell.create_temp_dir().unwrap();
        let [lessons, site] = ["lessons", "site"].map(|name| scratch.path().join(name));
        shell.write_file(site.join("sw.js"), "ours").unwrap();
        publish(&lessons, &site).unwrap();
        let files = ["a.md", "week 2/b.png", "week 2/.DS_Store", "README.md"];
        for file in files {
            shell.write_file(lessons.join(file), "").unwrap();
        }
        publish(&lessons, &site).unwrap();
        assert_eq!(
            files.map(|file| site.join(file).exists()),
            [true, true, false, false]
        );
        for name in ["sw.js", "presets"] {
            shell.remove_path(&lessons).unwrap();
            shell.write_file(lessons.join(name), "theirs").unwrap();
            assert!(
                publish(&lessons, &site)
                    .unwrap_err()
                    .to_string()
                    .contains(name)
            );
        }
    }
}
