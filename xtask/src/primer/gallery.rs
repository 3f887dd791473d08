//! Builds `figures/`: static pages with the still of every preset, by topic, in the primer's style.
//!
//! Drawing the stills takes a while, so only a build for publishing has these pages. The service
//! worker does not list them, and a host may leave them out.

use super::html::{document, escape, forms, header, offer};
use super::{Edition, field, in_language, languages, path, style, write_picture};
use crate::{policy, project};
use anyhow::Result;
use serde_json::Value;
use std::fmt::Write;
use std::fs;
use std::path::Path;

/// The gallery's folder in the site.
pub const FOLDER: &str = "figures";
/// The element of `index.html` that tells the page that the build has written the gallery.
pub(crate) const LINK: &str = r#"<link rel="figures" href="figures/">"#;
/// The placeholder for the site's address, if the address is unknown.
const PAGE: &str = "PAGE/";
pub(super) const LEAD: &str = "Every scenario is a figure, and one line of Markdown. Anywhere, that line is a picture that opens the live figure. On a site that loads this script once, it comes alive in place:";

/// Adds the folder to a built site, and links the page and the primer to it. `parts` has the
/// catalogues of that build, and `url` is where the site is hosted.
pub fn add(site: &Path, parts: &Path, url: Option<&str>) -> Result<()> {
    println!("drawing a still of every preset");
    let shell = project::shell()?;
    let stills = shell.create_temp_dir()?;
    project::course_tool(&[parts, stills.path()])?;
    let instructor_figures = project::root().join("lessons").join(FOLDER);
    let languages = languages()?;
    let style = style(&["style.css", "gallery.css"])?;
    for code in &languages {
        let topics = fs::read(stills.path().join(format!("{code}.json")))?;
        let topics: Vec<Value> = serde_json::from_slice(&topics)?;
        let gallery = Gallery {
            edition: &Edition::of(code, &[])?,
            topics: &topics,
            languages: &languages,
            style: &style,
            url: url.unwrap_or(PAGE),
        };
        gallery.write(site)?;
        gallery.link_from_primer(site)?;
    }
    // Copy an instructor's own `figures/` folder too, so that its pictures keep their addresses.
    if instructor_figures.is_dir() {
        crate::lessons::copy(&instructor_figures, &site.join(FOLDER))?;
    }
    insert_once(&site.join("index.html"), LINK, "</head>")
}

/// Inserts some HTML into a file before the first `mark`, unless the file already contains that
/// HTML.
fn insert_once(file: &Path, html: &str, mark: &str) -> Result<()> {
    let page = fs::read_to_string(file)?;
    if !page.contains(html) {
        fs::write(file, page.replacen(mark, &format!("{html}{mark}"), 1))?;
    }
    Ok(())
}

/// The pages of one language.
struct Gallery<'a> {
    edition: &'a Edition,
    /// The topics with their figures, as `xtask/course/src/gallery.rs` has written them.
    topics: &'a [Value],
    languages: &'a [String],
    style: &'a str,
    url: &'a str,
}

fn figures(topic: &Value) -> &[Value] {
    topic["figures"].as_array().map_or(&[], Vec::as_slice)
}

/// Returns an image of the upper part of a still. The still's sentence is shown below as text,
/// which keeps its size on a phone.
fn picture(figure: &Value, text: &str) -> String {
    let file = escape(field(figure, "file"));
    let height = &figure["height"];
    format!(
        "<img src=\"{file}\" alt=\"{text}\" width=\"640\" height=\"{height}\" \
         style=\"aspect-ratio:640/{height}\" loading=\"lazy\">"
    )
}

impl Gallery<'_> {
    fn folder(&self) -> String {
        in_language(FOLDER, &self.edition.code)
    }

    fn write(&self, site: &Path) -> Result<()> {
        let shell = project::shell()?;
        let folder = site.join(self.folder());
        shell.write_file(folder.join("index.html"), policy::seal(&self.index())?)?;
        for topic in self.topics {
            let file = folder.join(format!("{}.html", field(topic, "name")));
            shell.write_file(file, policy::seal(&self.topic(topic))?)?;
            for figure in figures(topic) {
                write_picture(&folder, figure)?;
            }
        }
        Ok(())
    }

    fn link_from_primer(&self, site: &Path) -> Result<()> {
        let root = self.edition.root();
        let title = self.edition.say("Figures");
        let link = format!(
            "<a href=\"{root}{}\" data-optional>{title}</a>",
            self.folder()
        );
        let primer = site.join(path(&self.edition.code)).join("index.html");
        insert_once(&primer, &link, "</nav>")
    }

    fn page(&self, file: &str, title: &str, description: &str, main: &str) -> String {
        let header = header(self.edition, self.languages, FOLDER, file);
        let offer = offer(self.edition, "Use");
        let body = format!("{header}<main class=\"gallery\">\n{main}</main>\n{offer}");
        let head = format!("<style>{}</style>", self.style);
        document(self.edition, title, description, &head, &body)
    }

    /// Returns the hint that a reader without scripts must replace the placeholder for the site's
    /// address. Empty if the address is known.
    fn hint(&self) -> String {
        let hint = self
            .edition
            .say("Replace PAGE with the address of this site.");
        match self.url {
            PAGE => format!("<noscript><p>{hint}</p></noscript>"),
            _ => String::new(),
        }
    }

    /// Renders the gallery's front page, with one picture for each topic.
    fn index(&self) -> String {
        let title = self.edition.say("Figures for your notes");
        let lead = self.edition.say(LEAD);
        let url = escape(self.url);
        let hint = self.hint();
        let mut main = format!(
            "<h1>{title}</h1>\n<p>{lead}</p>\n\
             <p><code>&lt;script src=\"<span data-site>{url}</span>embed.js\" async>&lt;/script></code></p>{hint}\n\
             <ul class=\"topics\">\n"
        );
        for topic in self.topics {
            let [name, title, asks] =
                ["name", "title", "asks"].map(|key| escape(field(topic, key)));
            let picture = figures(topic).first().map(|first| picture(first, ""));
            let picture = picture.unwrap_or_default();
            let _ = writeln!(
                main,
                "<li><a href=\"{name}.html\">{picture}<b>{title}</b></a><p>{asks}</p></li>"
            );
        }
        let description = lead.split_inclusive('.').next().unwrap_or_default();
        self.page("", &title, description, &(main + "</ul>\n"))
    }

    /// Renders a topic's page: its figures by chapter, and links to the other topics.
    fn topic(&self, topic: &Value) -> String {
        let [name, title, asks] = ["name", "title", "asks"].map(|key| escape(field(topic, key)));
        let mut main = format!("<h1>{title}</h1>\n<p>{asks}</p>\n{}", self.hint());
        for chapter in figures(topic).chunk_by(|one, next| one["chapter"] == next["chapter"]) {
            let heading = escape(field(&chapter[0], "chapter"));
            let cards = String::from_iter(chapter.iter().map(|figure| self.card(figure)));
            let _ = write!(main, "<h2>{heading}</h2>\n<ul>\n{cards}</ul>\n");
        }
        let label = self.edition.say("Topics");
        let _ = writeln!(main, "<nav aria-label=\"{label}\"><h2>{label}</h2>");
        for other in self.topics.iter().filter(|other| *other != topic) {
            let [name, title] = ["name", "title"].map(|key| escape(field(other, key)));
            let _ = writeln!(main, "<a href=\"{name}.html\">{title}</a>");
        }
        self.page(&format!("{name}.html"), &title, &asks, &(main + "</nav>\n"))
    }

    /// Renders a figure with its caption, and its line of Markdown for readers without scripts.
    fn card(&self, figure: &Value) -> String {
        let fields = ["name", "title", "sentence", "link"];
        let [name, title, sentence, link] = fields.map(|key| escape(field(figure, key)));
        let forms = forms(figure);
        let picture = picture(figure, &title);
        // Make the addresses in the line absolute, since a reader copies it to another site.
        let line = field(figure, "line")
            .replace("](./", &format!("]({}{}", self.url, self.folder()))
            .replace(
                &format!("]({}", self.edition.root()),
                &format!("]({}", self.url),
            );
        let line = escape(&line);
        let summary = self.edition.say("Use");
        format!(
            "<li id=\"{name}\"><figure{forms}><a href=\"{link}\">{picture}</a>\
             <figcaption><b>{title}</b> {sentence}</figcaption></figure>\
             <noscript><details class=\"offer\"><summary>{summary}</summary><code>{line}</code></details></noscript></li>\n"
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn a_page_has_each_still_with_its_sentence_its_link_and_its_line() {
        let figure = json!({
            "name": "a-b", "chapter": "Crashes", "title": "A < B", "sentence": "So \"it\" is.",
            "link": "../../?preset=a-b&figure=n", "height": 296, "file": "a-b.svg", "svg": "<svg/>",
            "line": "[![So.](./a-b.svg)](../../?preset=a-b&figure=n)",
        });
        let topics = [json!({ "name": "raft", "title": "Raft", "figures": [figure] })];
        let gallery = Gallery {
            edition: &Edition::of("de", &[]).unwrap(),
            topics: &topics,
            languages: &languages().unwrap(),
            style: "",
            url: "https://q.example/",
        };
        let site = project::shell().unwrap().create_temp_dir().unwrap();
        gallery.write(site.path()).unwrap();
        let read = |name: &str| fs::read_to_string(site.path().join("figures/de").join(name));
        assert_eq!(read("a-b.svg").unwrap(), "<svg/>");
        assert!(
            read("index.html")
                .unwrap()
                .contains("<a href=\"raft.html\"><img src=\"a-b.svg\"")
        );
        let html = read("raft.html").unwrap();
        for part in [
            "<a href=\"../../?preset=a-b&amp;figure=n\"><img src=\"a-b.svg\" alt=\"A &lt; B\"",
            "<b>A &lt; B</b> So &quot;it&quot; is.",
            "<code>[![So.](https://q.example/figures/de/a-b.svg)](https://q.example/?preset=a-b&amp;figure=n)<",
            "href=\"../../figures/es/raft.html\" hreflang=\"es\"",
            "<a href=\"../../primer/de/\">",
        ] {
            assert!(html.contains(part), "{part} in {html}");
        }
    }
}
