//! Makes the development build of the page, which is a single module without LTO or binaryen.
//!
//! This build has every feature, but is large and slow. `cargo xtask serve` and the quick browser
//! tests use it.

use anyhow::{Result, ensure};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::SystemTime;
use xtask::module::{self, Glue, Profile, Variant};
use xtask::site::{self, Needs};
use xtask::stamp::Stamp;
use xtask::{lab, project, words};

/// The notice printed after a development build.
pub(crate) const NOTICE: &str = "This is a development build: it has every feature, but is large, and slow in long runs.
`cargo xtask serve --release` serves the optimized page, and `cargo xtask build` builds it for publishing.";

/// The names of the page's module, and of the module for exports and imports.
const MODULES: [&str; 2] = ["quorumscope-web", "worker"];

/// Returns the folder in which `serve` and the tests keep this build, so that it never replaces the
/// page in `dist/`.
pub(crate) fn folder() -> PathBuf {
    project::target().join("draft-page")
}

fn parts() -> PathBuf {
    project::target().join("draft-parts")
}

/// Builds the page for a server, in a separate process. Generating the bindings takes gigabytes,
/// which the allocator would otherwise keep for as long as the server runs.
pub(crate) struct Builder {
    /// The path of this program. The path is looked up once, because Linux loses it when Cargo
    /// rebuilds the program.
    program: PathBuf,
    watch: bool,
}

impl Builder {
    pub(crate) fn new(watch: bool) -> Result<Self> {
        let program = std::env::current_exe()?;
        Ok(Self { program, watch })
    }

    /// Builds the page into [`folder`]. Unless `always` is set, a build that is up to date is kept.
    pub(crate) fn build(&self, always: bool) -> Result<()> {
        let mut command = Command::new(&self.program);
        command.arg("draft");
        command.args(self.watch.then_some("--watch"));
        command.args(always.then_some("--always"));
        let status = command.status()?;
        ensure!(status.success(), "the page was not built ({status})");
        Ok(())
    }
}

/// Builds the page into [`folder`], unless that holds a build of the present sources.
pub(crate) fn build_if_stale() -> Result<()> {
    let started = SystemTime::now();
    let stamp = Stamp::new("draft", &folder());
    // A build without npm is repeated, because npm may have been installed since.
    if stamp.is_current() && parts().join(lab::ENGINE).is_file() {
        return Ok(());
    }
    build(&folder())?;
    stamp.record(started)
}

/// Builds the page into `output`.
pub(crate) fn build(output: &Path) -> Result<()> {
    let parts = parts();
    fs::create_dir_all(&parts)?;
    let [page, worker] = MODULES;
    let (bound, catalogues) = rayon::join(
        || {
            let built = module::page(Variant::Whole, Profile::Draft)?;
            let (page, worker) = rayon::join(
                || bind(&built.page, page, &parts),
                || bind(&built.worker, worker, &parts),
            );
            page.and(worker)
        },
        || lab::build_if_possible(&parts).and_then(|()| words::catalogues()),
    );
    bound?;
    site::save(&catalogues?, &parts)?;
    site::write(&parts, &Needs::new(), output)
}

/// Generates a wasm module's JavaScript bindings in the folder `parts`, unless they are up to date.
fn bind(wasm: &Path, name: &str, parts: &Path) -> Result<()> {
    let modified = |file: &Path| fs::metadata(file)?.modified();
    let built = modified(wasm)?;
    let bound = parts.join(format!("{name}_bg.wasm"));
    // The bindings carry the modification time of the module that they were made from.
    if modified(&bound).ok() != Some(built) {
        module::bind(wasm, Glue::Module, name, parts, Profile::Draft)?;
        fs::File::options()
            .write(true)
            .open(bound)?
            .set_modified(built)?;
    }
    Ok(())
}
