//! Writes what link previews and search engines read: a static page for each preset, under
//! `presets/`, and the picture of the page itself.
//!
//! Crawlers ignore URL fragments and scripts, so the title, description and image are plain HTML.
//! The simulation is in an iframe below them. The list of presets shows the manual's pictures.

use crate::sitemap;
use anyhow::Result;
use serde_json::Value;
use std::path::Path;
use xtask::{boot, project};

/// The path of every preview's picture from the site's root. The picture is a PNG, because several
/// services show no WebP.
const PICTURE: &str = "preview.png";
const STYLE: &str = "body{margin:0 auto;max-width:60rem;padding:1rem;font:1rem/1.5 system-ui,sans-serif;color:#18222e;background:#f4f2ec}\
a{color:#0b5c9e}h1{margin:.5rem 0}h2{margin-top:2rem}iframe,img{box-sizing:border-box;width:100%;border:1px solid #dcd7ca;border-radius:10px;background:#fffefb}\
iframe{height:min(80vh,36rem)}img{height:auto;max-width:34rem}ul{list-style:none;padding:0;display:grid;gap:1.5rem;grid-template-columns:repeat(auto-fill,minmax(min(17rem,100%),1fr))}\
@media(prefers-color-scheme:dark){body{color:#e9eef4;background:#0d131a}a{color:#7cc0f8}iframe,img{border-color:#263341}}";

/// Writes the presets' pages into the folder of a site; `url` is where it is hosted.
pub(crate) fn write(site: &Path, url: Option<&str>) -> Result<()> {
    let list = project::quorumscope(&["presets", "--json"])?;
    let presets = list.lines().map(serde_json::from_str);
    let presets: Vec<Value> = presets.collect::<Result<_, _>>()?;
    let shell = project::shell()?;
    let folder = site.join("presets");
    shell.write_file(site.join(PICTURE), include_bytes!("../preview.png"))?;
    let mut sections = String::new();
    for system in boot::systems()? {
        let is_own = |preset: &&Value| system["presets"].get(text(preset, "name")).is_some();
        let system_presets = Vec::from_iter(presets.iter().filter(is_own));
        let picture = format!("manual/pictures/system-{}.webp", text(&system, "name"));
        for preset in &system_presets {
            let file = folder.join(text(preset, "name")).join("index.html");
            shell.write_file(file, page(preset, url))?;
        }
        sections += &section(text(&system, "title"), &picture, &system_presets);
    }
    let index = index(presets.len(), &sections, url);
    Ok(shell.write_file(folder.join("index.html"), index)?)
}

/// Adds a picture to the site's `index.html`, which every shared link opens.
pub(crate) fn with_picture(html: &str, url: &str) -> String {
    // Some crawlers read only the start of a page, so the tags precede the loader and the style.
    let tags = picture_tags(url);
    html.replacen("<title>", &format!("{tags}<title>"), 1)
}

fn picture_tags(root: &str) -> String {
    format!(
        "<meta property=\"og:image\" content=\"{root}{PICTURE}\"><meta name=\"twitter:card\" content=\"summary_large_image\">\n"
    )
}

fn text<'a>(object: &'a Value, field: &str) -> &'a str {
    object[field].as_str().unwrap_or_default()
}

fn escaped(text: &str) -> String {
    html_escape::encode_double_quoted_attribute(text).into_owned()
}

/// Returns the HTML head of a preview page. `page_path` is the page's path from the site's root.
fn head(title: &str, story: &str, page_path: &str, url: Option<&str>) -> String {
    let title = escaped(title);
    let story = escaped(story);
    let address_tags = url.map_or(String::new(), |url| {
        let current = sitemap::unversioned(url);
        format!("<meta property=\"og:url\" content=\"{url}{page_path}\"><link rel=\"canonical\" href=\"{current}{page_path}\">\n")
    });
    let root = "../".repeat(page_path.matches('/').count());
    let picture = picture_tags(url.unwrap_or(&root));
    format!(
        "<!doctype html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\
         <meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; style-src 'unsafe-inline'; img-src 'self'; frame-src 'self'; base-uri 'none'; form-action 'none'\">\n\
         <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n<title>{title} · Quorumscope</title>\n\
         <meta name=\"description\" content=\"{story}\">\n<meta property=\"og:type\" content=\"website\">\
         <meta property=\"og:site_name\" content=\"Quorumscope\">\n<meta property=\"og:title\" content=\"{title}\">\n\
         <meta property=\"og:description\" content=\"{story}\">\n{picture}{address_tags}\
         <link rel=\"icon\" href=\"{root}icon.svg\"><style>{STYLE}</style>\n"
    )
}

fn page(preset: &Value, url: Option<&str>) -> String {
    let [name, title, story, watch] =
        ["name", "title", "story", "watch"].map(|field| text(preset, field));
    let head = head(title, story, &format!("presets/{name}/"), url);
    format!(
        "{head}<main>\n<p><a href=\"../\">All scenarios</a></p>\n<h1>{}</h1>\n<p>{}</p>\n<p><b>Watch for:</b> {}</p>\n\
         <p><a href=\"../../?preset={name}\">Open it, step through it, break it</a></p>\n\
         <iframe src=\"../../?embed=1&amp;preset={name}\" title=\"{}\"></iframe>\n</main>\n</html>\n",
        escaped(title),
        escaped(story),
        escaped(watch),
        escaped(title)
    )
}

/// Returns the section of the list that has one system's presets.
fn section(title: &str, picture: &str, presets: &[&Value]) -> String {
    let mut html = format!(
        "<h2>{}</h2>\n<img src=\"../{picture}\" alt=\"\" width=\"880\" height=\"540\" loading=\"lazy\">\n<ul>\n",
        escaped(title)
    );
    for preset in presets {
        let [name, title, story] =
            ["name", "title", "story"].map(|field| escaped(text(preset, field)));
        html += &format!("<li><a href=\"{name}/\">{title}</a><br>{story}</li>\n");
    }
    html + "</ul>\n"
}

fn index(count: usize, sections: &str, url: Option<&str>) -> String {
    let story = format!(
        "{count} scenarios of distributed systems, each a simulation to watch, step through and change."
    );
    let head = head("Scenarios", &story, "presets/", url);
    format!(
        "{head}<main>\n<p><a href=\"../\">Quorumscope</a></p>\n<h1>Scenarios</h1>\n{sections}</main>\n</html>\n"
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn a_preview_has_title_story_picture_and_run() {
        let preset = json!({ "name": "a-b", "title": "A < B", "story": "\"Why?\"", "watch": "C" });
        let html = page(&preset, Some("https://q.example/"));
        for part in [
            "og:title\" content=\"A &lt; B\"",
            "og:description\" content=\"&quot;Why?&quot;\"",
            "og:image\" content=\"https://q.example/preview.png\"",
            "?embed=1&amp;preset=a-b",
            "<h1>A &lt; B</h1>",
        ] {
            assert!(html.contains(part), "{part} in {html}");
        }
        assert!(page(&preset, None).contains("og:image\" content=\"../../preview.png\""));
        let list = section("D", "d.webp", &[&preset]);
        assert!(list.contains("<h2>D</h2>") && list.contains("href=\"a-b/\""));
    }

    #[test]
    fn a_preview_of_a_release_names_the_current_one_as_canonical() {
        let url = format!("https://q.example/v/{}/", env!("CARGO_PKG_VERSION"));
        let html = head("A", "B", "presets/", Some(&url));
        assert!(html.contains("canonical\" href=\"https://q.example/presets/\""));
    }

    #[test]
    fn the_page_names_its_picture_before_its_loader() {
        let html = with_picture(&xtask::site::source().unwrap(), "https://q.example/a/");
        let (start, _) = html.split_once("web/boot").unwrap();
        assert!(start.contains("og:image\" content=\"https://q.example/a/preview.png"));
    }
}
