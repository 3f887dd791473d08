//! Writes the content security policy, which says what the page may load and run, into the page
//! itself.
//!
//! The policy is a `meta` element, so it applies on every host, in the single-file page, on the
//! development server and in the browser tests. It does not restrict framing, so anyone may embed
//! the page.

use anyhow::{Context, Result};
use base64::prelude::{BASE64_STANDARD, Engine};
use sha2::{Digest, Sha256};

/// The element after which the policy is inserted. The policy must come before anything that it
/// governs.
const CHARSET_TAG: &str = "<meta charset=\"utf-8\"";

/// Inserts the policy into a page, allowing each inline script by its hash.
pub fn seal(html: &str) -> Result<String> {
    let start = html
        .find(CHARSET_TAG)
        .context("the page does not begin with its charset")?;
    let length = html[start..].find('>').context("a tag is left open")?;
    let (head, rest) = html.split_at(start + length + 1);
    Ok(format!(
        "{head}<meta http-equiv=\"Content-Security-Policy\" content=\"{}\">{rest}",
        policy(html)
    ))
}

/// Adds the site's origin to the policy of a sealed page. In a sandboxed frame, WebKit does not let
/// `'self'` stand for it.
#[must_use]
pub fn with_origin(html: &str, url: &str) -> String {
    let origin = Vec::from_iter(url.split('/').take(3)).join("/");
    let bare = "-src 'self'";
    let with_site = format!("-src 'self' {origin}");
    // Remove the origin first, so that a second call does not add it twice.
    html.replace(&with_site, bare).replace(bare, &with_site)
}

/// Returns the policy for a page, with the hash of each of the page's inline scripts.
fn policy(html: &str) -> String {
    let hashes: String = inline_scripts(html)
        .map(|script| {
            format!(
                " 'sha256-{}'",
                BASE64_STANDARD.encode(Sha256::digest(script))
            )
        })
        .collect();
    [
        "default-src 'none'",
        &format!("script-src 'self' 'wasm-unsafe-eval'{hashes}"),
        // Bars and swatches carry their sizes and colours as attributes.
        "style-src 'self' 'unsafe-inline'",
        "img-src 'self' data: blob:",
        "media-src blob:",
        // This directive also allows the typeface, which the loader fetches and adds from its
        // bytes.
        "connect-src 'self'",
        "worker-src 'self' blob:",
        // The preview in the share dialog.
        "frame-src 'self'",
        "manifest-src 'self'",
        "base-uri 'none'",
        "form-action 'none'",
    ]
    .join("; ")
}

/// Returns the bodies of the scripts that have no `src`.
fn inline_scripts(html: &str) -> impl Iterator<Item = &str> {
    html.split("<script").skip(1).filter_map(|rest| {
        let (tag, body) = rest.split_once('>')?;
        let (script, _) = body.split_once("</script>")?;
        (!tag.contains(" src=")).then_some(script)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    const PAGE: &str = "<head><meta charset=\"utf-8\" /><title>A</title>\
        <script>one()</script><script src=\"two.js\"></script><script type=\"module\">three()</script>";

    #[test]
    fn a_published_page_names_its_origin_once() {
        let url = "https://a.example/q/";
        let html = with_origin(&seal(PAGE).unwrap(), url);
        assert!(html.contains("connect-src 'self' https://a.example;"));
        assert_eq!(with_origin(&html, url), html);
    }

    #[test]
    fn each_inline_script_is_allowed_and_no_other() {
        let scripts: Vec<&str> = inline_scripts(PAGE).collect();
        assert_eq!(scripts, ["one()", "three()"]);
        assert_eq!(policy(PAGE).matches("'sha256-").count(), 2);
        // The output of `printf 'one()' | openssl dgst -sha256 -binary | base64`.
        assert!(policy(PAGE).contains("'sha256-HR7iaask9daLMRRskMI++QeJtjWDOjyPA6lGzYGzKW4='"));
        assert!(
            !policy(PAGE)
                .split("style-src")
                .next()
                .unwrap()
                .contains("unsafe-inline")
        );
    }

    #[test]
    fn the_policy_comes_before_what_it_governs() {
        let html = seal(PAGE).unwrap();
        let at = |text: &str| html.find(text).unwrap();
        assert!(at("charset") < at("http-equiv") && at("http-equiv") < at("<title>"));
        assert!(seal("<p>no head</p>").is_err());
    }
}
