//! Finds or installs the browsers that the tests use: Chromium, Firefox and `WebKitGTK`.
//!
//! A browser counts as installed if a probe script can launch it. Otherwise it is downloaded into
//! the project, or installed as a Debian package if this program runs as root. The submodule
//! `runner` runs the test files in `tests/browser/`.

mod runner;

pub use runner::{Selection, run_selected};

use crate::{project, tools};
use anyhow::{Result, ensure};
use xshell::{Cmd, Shell, cmd};

/// A browser, and how to install it.
pub struct Browser {
    name: &'static str,
    /// A script that launches and closes the browser. A launch is needed because a downloaded
    /// browser may lack system libraries.
    probe_script: &'static str,
    /// Node's arguments to download the browser into the project. Empty if there is no download.
    download_args: &'static [&'static str],
    /// Alternative sets of Debian packages, tried in order.
    packages: &'static [&'static [&'static str]],
    install_hint: &'static str,
}

/// The browser of nearly all tests.
pub const CHROMIUM: Browser = Browser {
    name: "Chromium",
    probe_script: "import('./tests/browser/chromium.mjs').then((own) => own.theBrowser().then(() => own.closeAll()))",
    download_args: &["node_modules/playwright-core/cli.js", "install", "chromium"],
    packages: &[
        &["chromium-headless-shell", "fonts-dejavu"],
        &["chromium", "fonts-dejavu"],
    ],
    install_hint: "no Chromium here, and none could be fetched; install one: \
        `apt-get install chromium-headless-shell`, `dnf install chromium`, \
        `brew install --cask google-chrome` or `winget install Google.Chrome`",
};

/// The second browser engine, for the slow tier.
const FIREFOX: Browser = Browser {
    name: "Firefox",
    probe_script: "import('./tests/browser/firefox.mjs').then((own) => own.theFirefox().then(() => own.close()))",
    download_args: &[
        "node_modules/@puppeteer/browsers/lib/main-cli.js",
        "install",
        "firefox@stable",
        "--path",
        BROWSERS,
    ],
    packages: &[&["firefox-esr"]],
    install_hint: "no Firefox here, and none could be fetched; install one: \
        `apt-get install firefox-esr`, `dnf install firefox`, `brew install --cask firefox` \
        or `winget install Mozilla.Firefox`",
};

/// The engine of Safari, for a smoke test in the slow tier.
const WEBKIT: Browser = Browser {
    name: "WebKitGTK",
    probe_script: "import('./tests/browser/webkit.mjs').then((own) => own.withWebKit(() => {}))",
    download_args: &[],
    packages: &[
        &["webkit2gtk-driver", "xvfb"],
        &["webkitgtk-webdriver", "xvfb"],
    ],
    install_hint: "WebKitGTK does not start; install `WebKitWebDriver` and `Xvfb`: \
        `apt-get install webkit2gtk-driver xvfb`; newer systems call the first `webkitgtk-webdriver`",
};

/// Installs the browsers that only the slow tier uses. `WebKitGTK` needs Linux.
pub fn install_for_slow_tier() -> Result<()> {
    FIREFOX.ensure_installed()?;
    if cfg!(target_os = "linux") {
        WEBKIT.ensure_installed()?;
    }
    Ok(())
}

/// The folder of downloaded browsers.
const BROWSERS: &str = ".tools/browsers";

impl Browser {
    /// Returns whether the browser is installed and launches.
    fn is_available(&self, shell: &Shell) -> bool {
        let start = node(shell).args(["-e", self.probe_script]);
        start.quiet().ignore_stderr().run().is_ok()
    }

    /// Installs the browser unless it already launches.
    pub fn ensure_installed(&self) -> Result<()> {
        tools::npm_packages()?;
        let shell = project::shell()?;
        if self.is_available(&shell) {
            return Ok(());
        }
        println!("no {} here yet; getting one", self.name);
        let fetched =
            !self.download_args.is_empty() && node(&shell).args(self.download_args).run().is_ok();
        if fetched && self.is_available(&shell) {
            return Ok(());
        }
        let mut packages = self.packages.iter();
        let installed = |packages: &&[&str]| apt_install(&shell, packages).is_ok();
        ensure!(packages.any(installed), self.install_hint);
        ensure!(self.is_available(&shell), self.install_hint);
        Ok(())
    }
}

/// Installs Debian packages, but only for root: these tools never raise their own privileges.
fn apt_install(shell: &Shell, packages: &[&str]) -> Result<()> {
    let is_root = cmd!(shell, "id -u").quiet().read()? == "0";
    ensure!(is_root, "only root can install packages");
    let install = [&["install", "-y"][..], packages].concat();
    for words in [&["update"][..], &install] {
        cmd!(shell, "apt-get --quiet {words...}")
            .env("DEBIAN_FRONTEND", "noninteractive")
            .run()?;
    }
    Ok(())
}

/// Returns a `node` command that finds the project's downloaded browsers.
pub fn node(shell: &Shell) -> Cmd<'_> {
    with_browsers(cmd!(shell, "node"))
}

/// Lets a command find the project's downloaded browsers. The compile cache saves each test file
/// from parsing Playwright again.
fn with_browsers(command: Cmd<'_>) -> Cmd<'_> {
    command
        .env("PLAYWRIGHT_BROWSERS_PATH", project::root().join(BROWSERS))
        .env("NODE_COMPILE_CACHE", project::target().join("node-cache"))
}
