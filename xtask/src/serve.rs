//! `cargo xtask serve`: builds the page, and serves it on localhost with a small static file
//! server.
//!
//! With `--watch`, the page is rebuilt when a source changes, and the browser reloads it.

use crate::draft;
use crate::watch::Watch;
use anyhow::{Result, anyhow};
use percent_encoding::percent_decode_str;
use std::fs;
use std::io::Write;
use std::net::Ipv4Addr;
use std::path::{Component, Path, PathBuf};
use std::thread;
use tiny_http::{Method, Request, Server};
use xtask::project;

const DEFAULT_PORT: u16 = 8080;
const PORT_ATTEMPTS: u16 = 50;
/// The number of requests served concurrently.
const THREADS: usize = 4;

/// Builds the page and serves it until stopped; with `watch`, rebuilds it after each change.
pub(crate) fn serve(port: Option<u16>, watch: bool, release: bool) -> Result<()> {
    // Listen first, so that a port that is taken is reported before the build and not minutes
    // later.
    let server = listen(port)?;
    let builder = draft::Builder::new(watch)?;
    let watch = watch.then(|| Watch::start(&builder)).transpose()?;
    let folder = if release {
        project::release_tools(["fresh"])?;
        project::dist()
    } else {
        // When watching, build even if the page is current. It may lack the incremental cache, for
        // which the first edit would then wait.
        builder.build(watch.is_some())?;
        println!("\n{}\n", draft::NOTICE);
        draft::folder()
    };
    let port = server
        .server_addr()
        .to_ip()
        .map_or(0, |address| address.port());
    println!("Quorumscope is at http://localhost:{port}/ (Ctrl+C stops it)");
    thread::scope(|scope| {
        for _ in 0..THREADS {
            scope.spawn(|| {
                for request in server.incoming_requests() {
                    // Ignore clients that disconnect early.
                    let _ = respond(request, &folder, watch.as_ref());
                }
            });
        }
        if let Some(watch) = &watch {
            watch.rebuild_on_change(&builder);
        }
    });
    Ok(())
}

/// Binds the given port, or else the first free one from the default upwards.
fn listen(port: Option<u16>) -> Result<Server> {
    let bind = |port| Server::http((Ipv4Addr::LOCALHOST, port));
    if let Some(port) = port {
        return bind(port).map_err(|error| {
            anyhow!("port {port} cannot be had ({error}); leave --port out for a free one")
        });
    }
    let mut ports = DEFAULT_PORT..DEFAULT_PORT + PORT_ATTEMPTS;
    let free = ports.find_map(|port| bind(port).ok());
    free.ok_or_else(|| anyhow!("no free port from {DEFAULT_PORT} on; name one with --port"))
}

/// Headers of every response.
const HEADERS: [&str; 6] = [
    // tiny_http can leave a new connection waiting until another one closes, so none stays open.
    "Connection: close",
    "Cache-Control: no-cache",
    // Allow any origin: a sandboxed iframe has an opaque one.
    "Access-Control-Allow-Origin: *",
    // Allow embedding in cross-origin isolated pages.
    "Cross-Origin-Resource-Policy: cross-origin",
    "Cross-Origin-Embedder-Policy: require-corp",
    "X-Content-Type-Options: nosniff",
];

/// Answers a GET or HEAD request with a file from `folder`.
fn respond(request: Request, folder: &Path, watch: Option<&Watch>) -> std::io::Result<()> {
    let found = resolve(request.url()).and_then(|path| {
        let stored = || fs::read(folder.join(&path)).ok();
        let body = watch.map_or_else(stored, |watch| watch.body(&path, stored))?;
        Some(("200 OK", mime(&path), body))
    });
    let (status, mime, body) = match request.method() {
        Method::Get | Method::Head => {
            found.unwrap_or(("404 Not Found", "text/plain", b"no such file".into()))
        }
        _ => ("405 Method Not Allowed", "text/plain", Vec::new()),
    };
    let with_body = *request.method() != Method::Head;
    // Write the response by hand, because the library's own responses drop the Connection header.
    let mut out = request.into_writer();
    let headers = HEADERS.join("\r\n");
    let length = body.len();
    write!(
        out,
        "HTTP/1.1 {status}\r\nContent-Type: {mime}\r\nContent-Length: {length}\r\n{headers}\r\n\r\n"
    )?;
    if with_body {
        out.write_all(&body)?;
    }
    out.flush()
}

/// Returns the relative path that a request's target names, or `None` if the target points outside
/// the served folder.
fn resolve(target: &str) -> Option<PathBuf> {
    let path = target.split(['?', '#']).next()?.strip_prefix('/')?;
    let mut path = percent_decode_str(path).decode_utf8().ok()?.into_owned();
    if path.contains(['\\', '\0', ':']) {
        return None;
    }
    if path.is_empty() || path.ends_with('/') {
        path += "index.html";
    }
    let path = PathBuf::from(path);
    let inside = path
        .components()
        .all(|part| matches!(part, Component::Normal(_)));
    inside.then_some(path)
}

/// Returns a file's MIME type.
fn mime(file: &Path) -> &'static str {
    match file
        .extension()
        .and_then(|end| end.to_str())
        .unwrap_or_default()
    {
        "html" => "text/html; charset=utf-8",
        "js" => "text/javascript; charset=utf-8",
        "wasm" => "application/wasm",
        "css" => "text/css; charset=utf-8",
        "md" | "txt" => "text/plain; charset=utf-8",
        "json" => "application/json",
        "svg" => "image/svg+xml",
        "png" => "image/png",
        "webp" => "image/webp",
        "woff2" => "font/woff2",
        _ => "application/octet-stream",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_port_in_use_gives_a_one_line_error() {
        let taken = listen(Some(0)).unwrap();
        let port = taken.server_addr().to_ip().unwrap().port();
        let reason = listen(Some(port)).err().unwrap().to_string();
        assert!(reason.contains(&port.to_string()) && !reason.contains('\n'));
    }

    #[test]
    fn a_response_asks_the_browser_to_close_its_connection() {
        use std::io::Read;
        let server = listen(Some(0)).unwrap();
        let mut browser =
            std::net::TcpStream::connect(server.server_addr().to_ip().unwrap()).unwrap();
        browser
            .write_all(b"GET /missing HTTP/1.1\r\nHost: localhost\r\n\r\n")
            .unwrap();
        browser.shutdown(std::net::Shutdown::Write).unwrap();
        respond(server.recv().unwrap(), &draft::folder(), None).unwrap();
        let mut response = String::new();
        browser.read_to_string(&mut response).unwrap();
        assert!(
            response.starts_with("HTTP/1.1 404 ") && response.ends_with("\r\n\r\nno such file")
        );
        assert!(response.contains("\r\nConnection: close\r\n"), "{response}");
    }

    #[test]
    fn folders_resolve_to_their_index() {
        assert_eq!(resolve("/"), Some("index.html".into()));
        assert_eq!(resolve("/?embed=1#s=1.x"), Some("index.html".into()));
        assert_eq!(resolve("/docs/"), Some("docs/index.html".into()));
        assert_eq!(resolve("/a%20b.js?v=1"), Some("a b.js".into()));
    }

    #[test]
    fn path_traversal_is_rejected() {
        let outside = [
            "/../x",
            "/a/../../x",
            "/%2e%2e/x",
            "/..%2fx",
            "//etc/passwd",
            "/a\\..\\x",
            "/C:/x",
            "x",
            "",
        ];
        for target in outside {
            assert_eq!(resolve(target), None, "{target}");
        }
    }

    #[test]
    fn every_file_of_the_page_has_a_mime_type() {
        let mut named: Vec<String> = ["a.wasm", "a.js", "a.css", "index.html"]
            .map(String::from)
            .into();
        let page = xtask::site::source().unwrap();
        named.extend(
            page.lines()
                .filter_map(xtask::site::asset)
                .filter_map(|asset| match asset {
                    xtask::site::Asset::Copied(path) => Some(path.to_owned()),
                    _ => None,
                }),
        );
        for name in named {
            assert_ne!(mime(Path::new(&name)), "application/octet-stream", "{name}");
        }
    }
}
