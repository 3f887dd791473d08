//! Adds the metadata for search engines that depends on the site's address: the sitemap, and the
//! primer's picture and links to its translations.

use anyhow::Result;
use std::fmt::Write;
use std::fs;
use std::path::Path;
use xtask::{boot, manual, primer};

/// Completes a site that is hosted at `url`.
pub(crate) fn write(site: &Path, url: &str) -> Result<()> {
    let languages = primer::languages()?;
    let mut pages = vec![
        String::new(),
        format!("{}/", manual::FOLDER),
        "presets/".into(),
        format!("{}/", primer::gallery::FOLDER),
    ];
    for language in &languages {
        let file = site.join(primer::path(language)).join("index.html");
        let tags = primer_tags(url, language, &languages);
        let html = fs::read_to_string(&file)?;
        fs::write(file, html.replacen("<title>", &format!("{tags}<title>"), 1))?;
        pages.push(primer::path(language));
    }
    for system in boot::systems()? {
        let presets = system["presets"].as_object().into_iter().flatten();
        pages.extend(presets.map(|(name, _)| format!("presets/{name}/")));
    }
    Ok(fs::write(site.join("sitemap.xml"), sitemap(url, &pages))?)
}

/// Returns the address of the current site. A release lies below that address in `v/X.Y.Z/`, and
/// must not compete with the current site in search results.
pub(crate) fn unversioned(url: &str) -> &str {
    let release = concat!("v/", env!("CARGO_PKG_VERSION"), "/");
    url.strip_suffix(release)
        .filter(|site| site.ends_with('/'))
        .unwrap_or(url)
}

/// Returns the tags for the head of the primer in one language: its preview picture, its canonical
/// address and its translations.
fn primer_tags(url: &str, language: &str, languages: &[String]) -> String {
    let page_path = primer::path(language);
    let folder = primer::FOLDER;
    let current = unversioned(url);
    let mut tags = format!(
        "<meta property=\"og:image\" content=\"{url}{folder}/preview.png\"><meta name=\"twitter:card\" content=\"summary_large_image\">\n\
         <meta property=\"og:url\" content=\"{url}{page_path}\"><link rel=\"canonical\" href=\"{current}{page_path}\">\n"
    );
    for other in languages {
        let path = primer::path(other);
        let _ = writeln!(
            tags,
            "<link rel=\"alternate\" hreflang=\"{other}\" href=\"{current}{path}\">"
        );
    }
    tags
}

fn sitemap(url: &str, pages: &[String]) -> String {
    let url = html_escape::encode_text(url);
    let mut entries = String::new();
    for page in pages {
        let _ = writeln!(entries, "<url><loc>{url}{page}</loc></url>");
    }
    format!(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n\
         <urlset xmlns=\"http://www.sitemaps.org/schemas/sitemap/0.9\">\n{entries}</urlset>\n"
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_primer_is_in_the_sitemap_and_names_its_picture_and_translations() {
        let shell = xtask::project::shell().unwrap();
        let site = shell.create_temp_dir().unwrap();
        let read = |name: &str| fs::read_to_string(site.path().join(name)).unwrap();
        primer::write(site.path(), &[]).unwrap();
        write(site.path(), "https://q.example/a/").unwrap();
        for page in ["", "primer/", "primer/es/", "presets/normal-case/"] {
            let entry = format!("<loc>https://q.example/a/{page}</loc>");
            assert!(read("sitemap.xml").contains(&entry), "{entry}");
        }
        for tag in [
            "og:image\" content=\"https://q.example/a/primer/preview.png\"",
            "canonical\" href=\"https://q.example/a/primer/de/\"",
            "hreflang=\"en\" href=\"https://q.example/a/primer/\"",
        ] {
            assert!(read("primer/de/index.html").contains(tag), "{tag}");
        }
        assert!(site.path().join("primer/preview.png").is_file());
    }

    #[test]
    fn the_primer_of_a_release_names_the_current_one_as_canonical() {
        let url = format!("https://q.example/a/v/{}/", env!("CARGO_PKG_VERSION"));
        let tags = primer_tags(&url, "de", &["en".into()]);
        for tag in [
            &format!("og:image\" content=\"{url}primer/preview.png\""),
            "canonical\" href=\"https://q.example/a/primer/de/\"",
            "hreflang=\"en\" href=\"https://q.example/a/primer/\"",
        ] {
            assert!(tags.contains(tag), "{tag}");
        }
    }
}
