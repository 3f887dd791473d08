//! `cargo xtask serve --watch`: rebuilds the draft page when a source changes, and reloads the
//! browser.
//!
//! A loop polls the modification times of the sources. The server adds a script to `index.html`
//! that polls the version of the served build, and reloads the page when that version changes.

use crate::draft::Builder;
use anyhow::Result;
use std::path::Path;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::thread;
use std::time::{Duration, SystemTime};
use xtask::stamp;

/// The interval at which sources are polled for changes.
const POLL: Duration = Duration::from_millis(300);
/// The script that reloads the page, and the file that it polls.
const SCRIPT: &str = "reload.js";
const VERSION: &str = "reload.txt";

/// The state that the server shares with the build loop.
pub(crate) struct Watch {
    /// The last source change that the served build includes.
    served: Mutex<Option<SystemTime>>,
}

impl Watch {
    /// Makes the first build.
    pub(crate) fn start(builder: &Builder) -> Result<Self> {
        let served = Mutex::new(stamp::last_change());
        builder.build(false)?;
        Ok(Self { served })
    }

    /// Rebuilds after each change, for ever. If a build fails, the previous one stays served.
    pub(crate) fn rebuild_on_change(&self, builder: &Builder) {
        let mut last_attempt = *self.served();
        loop {
            thread::sleep(POLL);
            let changed = stamp::last_change();
            if changed == last_attempt {
                continue;
            }
            last_attempt = changed;
            match builder.build(false) {
                Ok(()) => *self.served() = changed,
                Err(error) => eprintln!("xtask: {error:#}\nstill serving the previous build"),
            }
        }
    }

    /// Returns the response body for `path`: a file of the reload mechanism, or else the `stored`
    /// file. `index.html` gets the reload script.
    pub(crate) fn body(
        &self,
        path: &Path,
        stored: impl Fn() -> Option<Vec<u8>>,
    ) -> Option<Vec<u8>> {
        let since = |time: SystemTime| time.duration_since(SystemTime::UNIX_EPOCH).ok();
        let version = self
            .served()
            .and_then(since)
            .unwrap_or_default()
            .as_micros();
        match path.to_str()? {
            SCRIPT => Some(include_bytes!("reload.js").into()),
            VERSION => Some(version.to_string().into()),
            "index.html" => {
                let script =
                    format!("<script type=\"module\" src=\"{SCRIPT}?{version}\"></script>");
                let html = String::from_utf8(stored()?).ok()?;
                Some(html.replace("</body>", &(script + "</body>")).into())
            }
            _ => stored(),
        }
    }

    fn served(&self) -> MutexGuard<'_, Option<SystemTime>> {
        self.served.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_page_carries_the_version_that_it_polls_for() {
        let at = |micros| Some(SystemTime::UNIX_EPOCH + Duration::from_micros(micros));
        let watch = Watch {
            served: Mutex::new(at(7)),
        };
        let get = |path: &str| {
            let body = watch.body(Path::new(path), || Some(b"<body></body>".into()));
            String::from_utf8(body.unwrap()).unwrap()
        };
        assert!(get("index.html").ends_with("src=\"reload.js?7\"></script></body>"));
        assert!(get(SCRIPT).contains(VERSION));
        assert_eq!(get(VERSION), "7");
        assert_eq!(get("presets/index.html"), "<body></body>");
        *watch.served() = at(8);
        assert_eq!(get(VERSION), "8");
    }
}
