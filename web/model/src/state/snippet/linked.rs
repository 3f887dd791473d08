//! A figure as a linked picture: an SVG file, and the address of the live figure.

use super::picture::Still;
use super::{SIZE, Snippet, split_page};
use crate::address::share::{Format, encoded, encoded_positions, format_link, linked_picture};
use crate::ui::BottomPanel;
use quorumscope_engine::base::fnv;
use quorumscope_engine::registry;
use quorumscope_scene::sentence_band::sentence_band;
use quorumscope_scene::svg::themed::{self, FILE_MARK, inert};

/// The forms of a figure whose still is drawn.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Drawn {
    /// Its sentence.
    pub sentence: String,
    /// The title of its run.
    pub title: String,
    /// The address of the live figure.
    pub link: String,
    /// The picture file, which holds the sentence too.
    pub svg: String,
    /// The name of its preset, or else of its system.
    pub run: &'static str,
    /// A name for that file, without its extension.
    pub name: String,
    /// Whether the site's folder `figures` has the same picture under that name.
    pub is_in_gallery: bool,
    /// The height of the upper part of the picture, without the sentence.
    pub drawing_height: u16,
    /// What [`Snippet::html`] returns.
    pub html: String,
    /// The live figure as an iframe.
    pub iframe: String,
}

impl Drawn {
    /// The line of Markdown, with the picture file at this address.
    #[must_use]
    pub fn line(&self, picture: &str) -> String {
        linked_picture(&self.sentence, picture, &self.link)
    }
}

impl Snippet {
    /// All forms of the figure, with the arguments of [`Self::html`].
    pub async fn draw(&self, page: &str, language: &str) -> Drawn {
        let still = Still::of(self).await;
        let (folder, file) = split_page(page);
        let link = self.live_link(&format!("{folder}{file}"), language);
        let mut drawing = still.drawings[0].clone();
        let top = drawing.height;
        drawing.height = self.height().into();
        let band = sentence_band(&still.sentence, (drawing.width, drawing.height - top));
        drawing.scenes.push((band, top));
        let size = (SIZE.0, self.height());
        Drawn {
            svg: themed::file(&drawing, self.theme, &still.sentence, language),
            run: self.run_name(),
            name: self.file_name(&link),
            is_in_gallery: self.is_in_gallery(),
            drawing_height: top as u16,
            html: self.html_around(&still, page, language),
            iframe: format_link(Format::WebPage, &link, &still.title, "", size, None),
            link,
            sentence: still.sentence,
            title: still.title,
        }
    }

    fn live_link(&self, page: &str, language: &str) -> String {
        let mut all = self.attributes(language);
        // An English figure takes the language of the notes around it.
        all.retain(|(name, value)| *name != "lang" || value != "en" || self.language.is_some());
        let pairs = all.into_iter().map(|(name, value)| match name {
            // Its names and ranges need no escapes, and read better without.
            "figure" => format!("{name}={value}"),
            "then" => format!("{name}={}", encoded_positions(&value)),
            _ => format!("{name}={}", encoded(&value)),
        });
        self.address(page, pairs)
    }

    /// Whether its picture is that of its preset's point.
    fn is_in_gallery(&self) -> bool {
        let system = self.scenario.spec.name;
        let point = self
            .preset
            .and_then(|preset| registry::system(system).point(preset.name));
        let shown = point.and_then(|point| Self::of(&self.scenario, &point.link()).ok());
        shown.is_some_and(|shown| shown.picture_parameters() == self.picture_parameters())
    }

    /// The parameters that decide its picture. Of the controls, a chart depends on their ranges, and
    /// the room for any picture on their number.
    fn picture_parameters(&self) -> Vec<(&'static str, String)> {
        let mut all = self.attributes("");
        let has_own_axes = matches!(self.panel, BottomPanel::Chart(_));
        let is_any = !has_own_axes && !self.settings.contains(',');
        all.retain(|(name, _)| !["lang", "then"].contains(name) && (*name != "figure" || !is_any));
        all
    }

    fn run_name(&self) -> &'static str {
        self.preset
            .map_or(self.scenario.spec.name, |preset| preset.name)
    }

    /// Different figures get different names, so that an author can save them into one folder.
    fn file_name(&self, link: &str) -> String {
        let run = self.run_name();
        if self.is_in_gallery() {
            return run.into();
        }
        let query = link.split_once('?').map_or("", |(_, query)| query);
        format!("{run}-{:05x}", fnv::hash32(query.bytes()) >> 12)
    }
}

/// A picture file that [`Snippet::draw`] has once written.
#[derive(Clone, Copy, Debug)]
pub struct StoredPicture<'a>(&'a str);

impl<'a> StoredPicture<'a> {
    /// Recognizes one; `None` for any other file.
    #[must_use]
    pub fn of(bytes: &'a [u8]) -> Option<Self> {
        let text = std::str::from_utf8(bytes).ok()?;
        let (root, _) = text.split_once('>')?;
        root.contains(FILE_MARK).then_some(Self(text))
    }

    /// Whether its words are English.
    #[must_use]
    pub fn is_english(self) -> bool {
        self.0.contains(" xml:lang='en'")
    }

    /// Whether this is its sentence.
    #[must_use]
    pub fn has_sentence(self, sentence: &str) -> bool {
        self.0
            .contains(&format!("<title>{}</title>", inert(sentence)))
    }
}
