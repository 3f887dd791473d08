//! Writes a figure as HTML for another page.
//!
//! The HTML is a `<quorumscope-run>` element around a *still* (a static picture of the figure), its
//! sentence and a link. The still is visible before any download, without JavaScript, and in print.
//! It has the same geometry as the live figure, which `static/embed.js` lays over it.
//!
//! Both *Share* and the command line use this module, also to write the picture file of a figure in
//! Markdown.

mod linked;
mod picture;
mod twin;

use super::features::figure::positions;
use super::features::figure_stage;
use crate::address;
use crate::address::figure::{Figure, button_name, choices};
use crate::address::options::options;
use crate::address::share::{TWIN_HEIGHT, handover};
use crate::edit::setup::Field;
use crate::edit::typed_link::millionths;
use crate::ui::{BottomPanel, TableKind};
use crate::view::View;
use crate::view::figure::KeyInstant;
use crate::view::telling::Request;
use picture::Still;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::preset::Preset;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_export::escape;
use quorumscope_export::link::query_of;
use quorumscope_scene::Ink;
use quorumscope_scene::svg::themed::{colour, image_url, inert};
use quorumscope_scene::theme::Theme;
use quorumscope_session::staging::Staging;
use quorumscope_systems::bound_map::Cost;
use std::fmt::Write;
use std::rc::Rc;
use twin::NamedTwin;

pub use linked::{Drawn, StoredPicture};

/// The maximum width and the height of a figure, in CSS pixels.
const SIZE: (u16, u16) = (640, 400);
/// The height of the figure's sentence, in CSS pixels.
const SENTENCE: u16 = 60;
/// A sentence with more characters than this is set in smaller type, so that its band keeps its
/// height.
pub const LONG_SENTENCE: usize = 130;

/// The description of a figure, from which its HTML and its picture are made.
#[derive(Clone, Debug)]
pub struct Snippet {
    scenario: Scenario,
    preset: Option<&'static Preset>,
    /// The run as written in an address: a query without its question mark, or a fragment.
    run: String,
    /// The value of the parameter `figure`.
    settings: String,
    /// The value of the parameter `then`. Empty if the figure has no further positions.
    positions: String,
    /// The panel that replaces the stage, or `Hidden` if the stage is shown.
    panel: BottomPanel,
    /// The ends of the sliders whose range the author has chosen.
    ranges: Vec<(Field, [u32; 2])>,
    /// The cost that the map of n and f shows.
    cost: Option<Cost>,
    /// How the stage is drawn.
    staging: Staging,
    twin: Option<NamedTwin>,
    /// The moment that the author has chosen to show.
    pub moment: Option<Time>,
    caption: Option<String>,
    theme: Option<Theme>,
    /// The language that the link names.
    pub language: Option<&'static str>,
    warnings: Vec<String>,
    /// The steps taken from a live figure. If set, no replay is needed.
    live_steps: Option<KeyInstant>,
}

impl Snippet {
    /// Creates the figure of a run from the parameters `figure`, `then`, `view`, `chart`, `twin`,
    /// `t`, `caption`, `theme` and `lang` of a link. The link may be empty, and need not name the
    /// run.
    ///
    /// # Errors
    /// Says which parameter is wrong, or that the run is too long for a link.
    pub fn of(scenario: &Scenario, link: &str) -> Result<Self, String> {
        let mut query = query_of(link);
        // Treat the link as a figure even if it has no parameter `figure`. A later value in the
        // link overrides this one.
        query.insert(0, ("figure".into(), String::new()));
        let options = options(&query);
        if !options.errors.is_empty() {
            return Err(options.errors.join(" "));
        }
        let figure = options.figure.unwrap_or_default();
        let link_view = address::read(link).map_or(options.view, |requested| requested.view);
        let mut presets = registry::system(scenario.spec.name)
            .presets()
            .iter()
            .copied();
        let preset = presets.find(|preset| preset.scenario() == *scenario);
        let twin = figure.twin.as_deref();
        let twin = twin
            .map(|value| NamedTwin::of(value, scenario, link))
            .transpose()?;
        let run = match (
            twin.as_ref().and_then(|twin| twin.typed_first.clone()),
            preset,
        ) {
            (Some(typed), _) => typed,
            (None, Some(preset)) => format!("preset={}", preset.name),
            (None, None) => address::link(scenario, None).map_err(|problem| problem.to_string())?,
        };
        let theme = query
            .iter()
            .rfind(|(name, _)| name.eq_ignore_ascii_case("theme"));
        let theme = theme.and_then(|(_, value)| match &*value.trim().to_ascii_lowercase() {
            "light" => Some(Theme::Light),
            "dark" => Some(Theme::Dark),
            _ => None,
        });
        // The positions are parsed only to validate them.
        positions::read(&figure, scenario)?;
        Ok(Self {
            scenario: scenario.clone(),
            preset,
            run,
            twin,
            settings: settings(&figure, scenario)?,
            positions: figure.positions.join(","),
            panel: panel(&options.views, &figure, scenario)?,
            ranges: Vec::from_iter(
                (figure.offered(scenario)?.iter())
                    .filter_map(|setting| Some((setting.field, setting.range?))),
            ),
            cost: figure.cost,
            staging: figure_stage::choose(&figure, scenario)?,
            // A link that plays from before a fault has chosen no instant to look at.
            moment: link_view
                .moment
                .filter(|_| !link_view.plays && figure.table.is_none()),
            warnings: figure.warnings(scenario),
            caption: figure.caption,
            theme,
            language: link_view.language,
            live_steps: None,
        })
    }

    /// Makes the still match the live figure in `view`.
    ///
    /// A link cannot describe a figure that the reader has changed, because its twin and its
    /// sentence also depend on the author's run.
    #[must_use]
    pub fn as_shown(mut self, view: &View) -> Self {
        self.live_steps = (view.figure.as_ref()).and_then(|figure| figure.current().cloned());
        if let (Some(twin), Some(second)) = (&mut self.twin, &view.comparison) {
            Rc::make_mut(&mut twin.run).scenario = Scenario::clone(&second.scenario);
        }
        self
    }

    /// Returns warnings about what the link asks for but the figure cannot have.
    #[must_use]
    pub fn warnings(&self) -> &[String] {
        &self.warnings
    }

    /// Returns the table that the figure shows instead of its run. In a split build, the still then
    /// waits for [the table's code](super::features::Tabulating).
    #[must_use]
    pub fn table(&self) -> Option<TableKind> {
        TableKind::of(self.panel)
    }

    /// Returns the request that determines the figure's steps.
    #[must_use]
    pub fn request(&self) -> Request {
        let mut request = Request::of(Rc::new(self.scenario.clone()));
        request.twin = self.twin.as_ref().map(|twin| Rc::clone(&twin.run));
        request.moment = self.moment;
        request.cost = self.cost;
        request.caption.clone_from(&self.caption);
        request
    }

    /// Builds the HTML, in [slices](quorumscope_engine::replay::slices). `page` is the address of a
    /// Quorumscope page. `language` is the code of the active language, in which the still is
    /// drawn.
    pub async fn html(&self, page: &str, language: &str) -> String {
        self.html_around(&Still::of(self).await, page, language)
    }

    /// Wraps a still in the HTML that loads the live figure.
    fn html_around(&self, still: &Still, page: &str, language: &str) -> String {
        let (folder, file) = split_page(page);
        let mut attributes = String::new();
        for (name, value) in self.attributes(language) {
            let _ = write!(attributes, " {name}=\"{}\"", inert(&value));
        }
        if !["", "index.html"].contains(&file) {
            let _ = write!(attributes, " page=\"{}\"", escape(file));
        }
        let link = escape(&self.link(&format!("{folder}{file}"), language));
        let script = escape(&format!("{folder}embed.js"));
        let run = escape(&self.run);
        let title = inert(&still.title);
        let content = self.content(still, &link, language);
        let (width, height) = (SIZE.0, self.height());
        // The HTML has no blank line, because Markdown keeps a block of HTML whole only up to the
        // first one.
        format!(
            "<script src=\"{script}\" async></script>\n\
             <figure style=\"display:block;width:auto;margin:1em 0\">\
             <quorumscope-run scenario=\"{run}\"{attributes} height=\"{height}\" title=\"{title}\" \
             style=\"display:block;position:relative;box-sizing:content-box;max-width:{width}px;height:{height}px;\
             overflow:hidden;border:1px solid #8886;border-radius:8px;break-inside:avoid\">\n\
             {content}\n</quorumscope-run></figure>\n"
        )
    }

    fn height(&self) -> u16 {
        self.twin.as_ref().map_or(SIZE.1, |_| TWIN_HEIGHT)
    }

    /// Returns the height that the sentence and the controls leave for the picture, in a column of
    /// text and on a phone. `web/src/features/figure/style.css` defines the heights of the
    /// controls.
    fn picture_heights(&self) -> [f32; 2] {
        let names = self.settings.split(',').filter(|name| *name != "none");
        // Each pair is the height of the controls in CSS pixels, first in a column of text and then
        // on a phone.
        let controls = match names.count() as u16 {
            0 => [44, 36],
            1 => [44, 72],
            count => [56, 32 + 24 * count],
        };
        controls.map(|controls| f32::from(self.height() - SENTENCE - controls))
    }

    /// Returns the parameters of the live figure.
    fn attributes(&self, language: &str) -> Vec<(&'static str, String)> {
        let chart = match self.panel {
            BottomPanel::Chart(index) => registry::system(self.scenario.spec.name)
                .charts()
                .get(usize::from(index)),
            _ => None,
        };
        let view = match self.panel {
            BottomPanel::Hidden => (self.staging == Staging::Votes).then_some("votes"),
            panel => panel.name(),
        };
        let candidates = [
            ("figure", Some(self.settings.clone())),
            (
                "then",
                (!self.positions.is_empty()).then(|| self.positions.clone()),
            ),
            ("view", view.map(String::from)),
            ("chart", chart.map(|chart| chart.name.into())),
            ("cost", self.cost.map(|cost| cost.name().into())),
            ("twin", self.twin.as_ref().map(|twin| twin.value.clone())),
            ("t", self.moment.map(|at| millionths(at.0))),
            ("caption", self.caption.clone()),
            ("theme", self.theme.map(|theme| theme_name(theme).into())),
            // Always name the language, or the sentence would change its language when the live
            // figure takes over.
            ("lang", Some(self.language.unwrap_or(language).into())),
        ];
        let given = candidates
            .into_iter()
            .filter_map(|(name, value)| Some((name, value?)));
        given.collect()
    }

    /// Returns the address of the run in the full page.
    fn link(&self, page: &str, language: &str) -> String {
        let language = self.language.unwrap_or(language);
        let figure_parameters = self.attributes(language).into_iter();
        let figure_parameters =
            Vec::from_iter(figure_parameters.map(|(name, value)| (name.into(), value)));
        let query = [
            self.twin.as_ref().and_then(|twin| twin.beside.clone()),
            self.moment.map(|at| format!("t={}", millionths(at.0))),
            (language != "en").then(|| format!("lang={language}")),
            handover(self.scenario.spec.name, &figure_parameters),
        ];
        self.address(page, query.into_iter().flatten())
    }

    /// Returns the address of the run with these further parameters.
    fn address(&self, page: &str, parameters: impl Iterator<Item = String>) -> String {
        let is_packed = self.run.starts_with('#');
        let typed = (!is_packed).then(|| self.run.clone());
        let query = Vec::from_iter(typed.into_iter().chain(parameters)).join("&");
        let question_mark = if query.is_empty() { "" } else { "?" };
        let fragment = if is_packed { &self.run[..] } else { "" };
        format!("{page}{question_mark}{query}{fragment}")
    }

    /// Returns the HTML of the still, the sentence and the link. The styles are inline, so that
    /// they override the host page's styles.
    fn content(&self, still: &Still, link: &str, language: &str) -> String {
        let sentence = &still.sentence;
        let background = self.declaration("background", Ink::Raised);
        let ink = self.declaration("color", Ink::Ink);
        let accent = self.declaration("color", Ink::Accent);
        // A figure without a theme of its own inherits the theme of the site.
        let scheme = self.theme.map_or("inherit", theme_name);
        let [wide, narrow] = self.picture_heights();
        let picture_height = by_width(narrow, wide);
        let alt = inert(&still.description);
        let image = image_url(&still.drawings, self.theme);
        let open_label = t!("Open");
        let title = inert(&still.title);
        let (font_size, line_height) = if sentence.chars().count() > LONG_SENTENCE {
            (by_width(12.0, 13.0), by_width(12.6, 16.9))
        } else {
            (by_width(13.0, 15.0), by_width(15.0, 19.5))
        };
        let sentence = inert(sentence);
        let language = escape(language);
        format!(
            "<div lang=\"{language}\" style=\"display:flex;flex-direction:column;height:100%;container-type:inline-size;\
             color-scheme:{scheme};{background}{ink}font:15px/1.3 system-ui,sans-serif;-webkit-print-color-adjust:exact;print-color-adjust:exact\">\n\
             <img alt=\"{alt}\" style=\"flex:none;width:100%;max-width:none;height:{picture_height};margin:0;border:0;border-radius:0\" src=\"{image}\">\n\
             <div style=\"flex:none;display:grid;place-items:center;min-height:{SENTENCE}px;padding:0 8px;text-align:center;\
             text-wrap:balance;overflow-wrap:anywhere;font-size:{font_size};line-height:{line_height}\">{sentence}</div>\n\
             <a href=\"{link}\" target=\"_blank\" rel=\"noopener\" aria-label=\"{open_label}: {title}\" \
             style=\"flex:1;align-self:end;display:flex;align-items:center;padding:0 12px;font-size:12px;outline-offset:-4px;{accent}\">{open_label} &#8599;&#65038;</a></div>"
        )
    }

    /// Returns a CSS declaration of a colour. An older browser ignores `light-dark`, and keeps the
    /// light colour.
    fn declaration(&self, property: &str, ink: Ink) -> String {
        let main_colour = colour(ink, self.theme.unwrap_or(Theme::Light));
        let dark = colour(ink, Theme::Dark);
        match self.theme {
            Some(_) => format!("{property}:{main_colour};"),
            None => {
                format!("{property}:{main_colour};{property}:light-dark({main_colour},{dark});")
            }
        }
    }
}

/// Returns a CSS length that is `narrow` pixels in a figure up to 480 pixels wide, and `wide`
/// pixels in a wider figure. `clamp` is used because an inline style cannot have a media query.
fn by_width(narrow: f32, wide: f32) -> String {
    // The factor 999 makes the middle term jump past both limits within one pixel of the
    // breakpoint.
    if narrow <= wide {
        format!("clamp({narrow}px,(100cqw - 480px)*999,{wide}px)")
    } else {
        format!("clamp({wide}px,(481px - 100cqw)*999,{narrow}px)")
    }
}

const fn theme_name(theme: Theme) -> &'static str {
    match theme {
        Theme::Light => "light",
        Theme::Dark => "dark",
    }
}

/// Returns the value of the parameter `figure`, with every control named explicitly. The figure
/// then keeps its settings even if a later version lists others first.
fn settings(figure: &Figure, scenario: &Scenario) -> Result<String, String> {
    let available = choices(scenario);
    let offered = figure.offered(scenario)?;
    let setting_names = offered.iter().filter_map(|setting| {
        let (name, _) = available
            .iter()
            .find(|(_, field)| *field == setting.field)?;
        Some(match setting.range {
            Some([from, to]) => format!("{name}:{from}..{to}"),
            None => name.clone(),
        })
    });
    let buttons = figure.buttons(scenario).into_iter().map(button_name);
    Ok(match &Vec::from_iter(setting_names.chain(buttons))[..] {
        [] => "none".into(),
        names => names.join(","),
    })
}

/// Returns the panel with which the parameters `view` and `chart` replace the stage.
fn panel(views: &[&str], figure: &Figure, scenario: &Scenario) -> Result<BottomPanel, String> {
    let charts = registry::system(scenario.spec.name).charts();
    if charts.is_empty() && views == ["charts"] {
        return Err(t!("This run has no chart.").into());
    }
    if let Some(name) = &figure.chart {
        let found = (0..).zip(charts).find(|(_, chart)| chart.name == name);
        let names = Vec::from_iter(charts.iter().map(|chart| chart.name)).join(", ");
        let unknown = || {
            t!(
                "chart={name} is no chart of this run. It has: {names}.",
                name,
                names
            )
        };
        return Ok(BottomPanel::Chart(found.ok_or_else(unknown)?.0));
    }
    Ok(match (views, BottomPanel::default_for(scenario)) {
        (["spacetime"], _) => BottomPanel::SpaceTime,
        _ if let Some(table) = figure.table => table.panel(),
        (["charts"], chart @ BottomPanel::Chart(_)) => chart,
        (["charts"], _) => BottomPanel::Chart(0),
        _ => BottomPanel::Hidden,
    })
}

/// Splits a page's address into its folder, with the final slash, and its file. The file is empty
/// if the address names none.
fn split_page(page: &str) -> (String, &str) {
    let page = page.split(['?', '#']).next().unwrap_or_default();
    let (folder, last_segment) = page.split_at(page.rfind('/').map_or(0, |slash| slash + 1));
    let extension = last_segment
        .rsplit_once('.')
        .map(|(_, extension)| extension);
    match extension {
        Some("html" | "htm") => (folder.into(), last_segment),
        _ if page.ends_with('/') => (page.into(), ""),
        _ if page.is_empty() => ("./".into(), ""),
        _ => (format!("{page}/"), ""),
    }
}

#[cfg(test)]
mod tests;
