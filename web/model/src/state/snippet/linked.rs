//! Makes a figure into a linked picture, which is an SVG file together with the address of the live
//! figure.
//!
//! Markdown uses this form. The module also names the picture files, and recognises files that it
//! has written before.

use super::picture::Still;
use super::{SIZE, Snippet, split_page};
use crate::address::share::{Format, encoded, encoded_positions, format_link, linked_picture};
use crate::ui::BottomPanel;
use quorumscope_engine::base::fnv;
use quorumscope_engine::registry;
use quorumscope_scene::sentence_band::sentence_band;
use quorumscope_scene::svg::themed::{self, FILE_MARK, inert};

/// All the forms of a figure whose still has been drawn.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Drawn {
    /// The figure's sentence.
    pub sentence: String,
    /// The title of the figure's run.
    pub title: String,
    /// The address of the live figure.
    pub link: String,
    /// The contents of the picture file, which includes the sentence.
    pub svg: String,
    /// The name of the run's preset, or otherwise of its system.
    pub run: &'static str,
    /// A name for the picture file, without its extension.
    pub name: String,
    /// Whether the site's folder `figures` has the same picture under `name`.
    pub is_in_gallery: bool,
    /// The height of the upper part of the picture, without the sentence.
    pub drawing_height: u16,
    /// The HTML that [`Snippet::html`] returns.
    pub html: String,
    /// The live figure as an iframe.
    pub iframe: String,
}

impl Drawn {
    /// Returns the figure as a line of Markdown. `picture` is the address of the picture file.
    #[must_use]
    pub fn line(&self, picture: &str) -> String {
        linked_picture(&self.sentence, picture, &self.link)
    }
}

impl Snippet {
    /// Draws the figure in all its forms. The arguments are those of [`Self::html`].
    pub async fn draw(&self, page: &str, language: &str) -> Drawn {
        let still = Still::of(self).await;
        let (folder, file) = split_page(page);
        let link = self.live_link(&format!("{folder}{file}"), language);
        // The picture file is the widest drawing, with the sentence in a band below it.
        let mut drawing = still.drawings[0].clone();
        let drawing_height = drawing.height;
        drawing.height = self.height().into();
        let band = sentence_band(
            &still.sentence,
            (drawing.width, drawing.height - drawing_height),
        );
        drawing.scenes.push((band, drawing_height));
        let size = (SIZE.0, self.height());
        Drawn {
            svg: themed::file(&drawing, self.theme, &still.sentence, language),
            run: self.run_name(),
            name: self.file_name(&link),
            is_in_gallery: self.is_in_gallery(),
            drawing_height: drawing_height as u16,
            html: self.html_around(&still, page, language),
            iframe: format_link(Format::WebPage, &link, &still.title, "", size, None),
            link,
            sentence: still.sentence,
            title: still.title,
        }
    }

    /// Returns the address of the live figure.
    fn live_link(&self, page: &str, language: &str) -> String {
        let mut parameters = self.attributes(language);
        // Leave out `lang=en` unless the author chose it, so that an English figure takes the
        // language of the notes around it.
        parameters
            .retain(|(name, value)| *name != "lang" || value != "en" || self.language.is_some());
        let pairs = parameters.into_iter().map(|(name, value)| match name {
            // The names and ranges of the controls need no escapes, and are easier to read without
            // them.
            "figure" => format!("{name}={value}"),
            "then" => format!("{name}={}", encoded_positions(&value)),
            _ => format!("{name}={}", encoded(&value)),
        });
        self.address(page, pairs)
    }

    /// Returns whether the figure has the same picture as its preset's point, which the site's
    /// gallery shows.
    fn is_in_gallery(&self) -> bool {
        let system = self.scenario.spec.name;
        let point = self
            .preset
            .and_then(|preset| registry::system(system).point(preset.name));
        let gallery_figure = point.and_then(|point| Self::of(&self.scenario, &point.link()).ok());
        gallery_figure.is_some_and(|gallery_figure| {
            gallery_figure.picture_parameters() == self.picture_parameters()
        })
    }

    /// Returns the parameters that determine the figure's picture.
    ///
    /// The controls matter only in two cases. A chart's axes depend on their ranges, and the room
    /// for any picture depends on their number.
    fn picture_parameters(&self) -> Vec<(&'static str, String)> {
        let mut parameters = self.attributes("");
        let has_own_axes = matches!(self.panel, BottomPanel::Chart(_));
        let ignores_controls = !has_own_axes && !self.settings.contains(',');
        parameters.retain(|(name, _)| {
            !["lang", "then"].contains(name) && (*name != "figure" || !ignores_controls)
        });
        parameters
    }

    fn run_name(&self) -> &'static str {
        self.preset
            .map_or(self.scenario.spec.name, |preset| preset.name)
    }

    /// Returns the name of the picture file. Different figures get different names, so that an
    /// author can save them into one folder.
    fn file_name(&self, link: &str) -> String {
        let run = self.run_name();
        if self.is_in_gallery() {
            return run.into();
        }
        let query = link.split_once('?').map_or("", |(_, query)| query);
        // The suffix is the top 20 bits of the query's hash, as five hexadecimal digits.
        format!("{run}-{:05x}", fnv::hash32(query.bytes()) >> 12)
    }
}

/// A picture file that [`Snippet::draw`] wrote earlier.
#[derive(Clone, Copy, Debug)]
pub struct StoredPicture<'a>(&'a str);

impl<'a> StoredPicture<'a> {
    /// Recognises a picture file by its contents. Returns `None` for any other file.
    #[must_use]
    pub fn of(bytes: &'a [u8]) -> Option<Self> {
        let text = std::str::from_utf8(bytes).ok()?;
        let (root, _) = text.split_once('>')?;
        root.contains(FILE_MARK).then_some(Self(text))
    }

    /// Returns whether the picture's text is English.
    #[must_use]
    pub fn is_english(self) -> bool {
        self.0.contains(" xml:lang='en'")
    }

    /// Returns whether the picture has this sentence.
    #[must_use]
    pub fn has_sentence(self, sentence: &str) -> bool {
        self.0
            .contains(&format!("<title>{}</title>", inert(sentence)))
    }
}
