//! Takes the page's typeface, Source Sans 3, from its npm package. `web/boot/typeface.js` loads it.

use crate::{project, site, tools};
use anyhow::{Result, ensure};

/// The file of the typeface: its Latin letters, upright, in all weights.
pub const FILE: &str = "source-sans-3.woff2";
/// The file with the typeface's licence, which every copy of the site must keep.
pub const LICENCE: &str = "source-sans-3-licence.txt";
/// The size limit of the typeface, in bytes. The file is compressed already.
const MAX_BYTES: usize = 35_000;

const PACKAGE: &str = "node_modules/@fontsource-variable/source-sans-3";
/// The copyright notice in the font file, which the package's licence omits.
const COPYRIGHT: &str = "Copyright 2023 Adobe, with Reserved Font Name 'Source'.";

/// Returns the file of the typeface, and its licence notice.
pub fn read() -> Result<(site::File, String)> {
    tools::npm_packages()?;
    let shell = project::shell()?;
    let bytes = shell.read_binary_file(format!(
        "{PACKAGE}/files/source-sans-3-latin-wght-normal.woff2"
    ))?;
    ensure!(
        bytes.len() <= MAX_BYTES,
        "the typeface has {} bytes, and may have {MAX_BYTES}",
        bytes.len()
    );
    let licence = shell.read_file(format!("{PACKAGE}/LICENSE"))?;
    let notice = format!("==== Source Sans 3 ====\n\n{COPYRIGHT}\n{licence}");
    Ok(((FILE.into(), bytes), notice))
}
