//! Builds the links that the dialog *Share* offers, and formats them as HTML, Markdown, Jupyter or
//! LaTeX.
//!
//! A run can be shared as a full page, as an embedded frame (`Frame`), as a figure
//! (`FigureOptions`) or as a presentation. Each link consists of the page's base URL, query
//! parameters for the chosen form, and a fragment that packs the run.
//!
//! This module also defines the *handover*. When a reader opens a figure in the full page, a
//! parameter carries the figure's picture and settings along, so that *Share* starts from the same
//! figure.

use super::figure::Figure;
use super::link_view::{LinkView, Tabs};
use super::options::options;
use super::with_query;
use crate::edit::typed_link::millionths;
use crate::edit::variation::Variation;
use crate::ui::{BottomPanel, TableKind};
use crate::view::View;
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::point::{Picture, PresetPoint};
use quorumscope_engine::declarations::preset::Preset;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::{Note, Scenario};
use quorumscope_engine::{t, text};
use quorumscope_export::escape;
use quorumscope_export::link::{decode, find_in, fragment, query_of};
use quorumscope_scene::svg::themed::inert;
use quorumscope_scene::theme::Theme;
use serde_json::Value;

/// The options of an embedded frame.
#[derive(Clone, Debug, PartialEq)]
pub struct Frame {
    /// The frame's width and height, in CSS pixels.
    pub size: (u16, u16),
    /// Whether playback starts automatically.
    pub autoplay: bool,
    /// Whether the frame has playback buttons and a scrubber.
    pub controls: bool,
    /// Whether the frame is an exercise, which hides the injected faults.
    pub exercise: bool,
    /// Whether the frame shows the main settings. An exercise never does.
    pub sliders: bool,
}

impl Default for Frame {
    fn default() -> Self {
        Self {
            size: (640, 400),
            autoplay: false,
            controls: true,
            exercise: false,
            sliders: true,
        }
    }
}

impl Frame {
    /// Returns the query parameters for this frame, showing the panels that are open in `view`.
    fn parameters(&self, view: &LinkView) -> Vec<String> {
        let sliders_view = (self.sliders && !self.exercise).then_some("overview");
        let extra_views = Vec::from_iter(
            sliders_view
                .into_iter()
                .chain(view.tabs.framed(self.exercise)),
        );
        let view_parameter = format!("view=stage,{}", extra_views.join(","));
        // Each parameter is paired with the condition under which the frame needs it.
        let candidates = [
            (true, "embed=1"),
            (!extra_views.is_empty(), view_parameter.as_str()),
            (self.autoplay, "autoplay=1"),
            (!self.controls, "controls=0"),
            (self.exercise, "reveal=0"),
        ];
        candidates
            .iter()
            .filter(|parameter| parameter.0)
            .map(|parameter| parameter.1.into())
            .collect()
    }
}

/// Builds a share link from the page's base URL and the run's fragment.
///
/// # Errors
/// Fails if the fragment is invalid or the result is too long for a link.
pub fn link(
    base: &str,
    run: &str,
    view: &LinkView,
    frame: Option<&Frame>,
) -> Result<String, Problem> {
    let mut parameters = frame
        .map(|frame| frame.parameters(view))
        .unwrap_or_default();
    parameters.extend(view.parameters());
    Ok(with_query(base, &|_| true, &parameters) + &view.fragment(run)?)
}

/// Returns the fragment `run` with `remark` added as a note at the instant `at`.
///
/// # Errors
/// Fails as [`link`] does.
pub fn with_remark(run: &str, at: Time, remark: &str) -> Result<String, Problem> {
    let (mut scenario, extras) = decode(find_in(run).unwrap_or_default())?;
    // Pasted text may contain control characters, which a note must not have.
    let text = remark.replace(char::is_control, " ");
    if !text.trim().is_empty() {
        (scenario.commentary).add_note(Note::new(at, text.trim(), false));
    }
    fragment(&scenario, &extras)
}

/// The picture of a figure.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Shown {
    /// The stage.
    #[default]
    Stage,
    /// The table of votes.
    Votes,
    /// The space-time diagram.
    SpaceTime,
    /// The chart of this name.
    Chart(&'static str),
    /// A table that takes the place of the run.
    Table(TableKind),
}

/// What an author has chosen for a figure.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FigureOptions {
    /// The name of the figure's setting, or `none`. An empty string selects the run's first
    /// setting.
    pub setting: String,
    /// The further positions of the figure's controls. A value without a name belongs to the
    /// figure's only setting.
    pub then: String,
    /// The figure's picture.
    pub shown: Shown,
    /// The figure's caption. An empty string selects the run's own sentence.
    pub caption: String,
    /// Whether the figure leaves out the comparison run.
    pub is_alone: bool,
}

impl FigureOptions {
    /// Returns the options that an author starts from. These are the options of the figure that
    /// opened the page, or otherwise those that show the preset's main point.
    #[must_use]
    pub fn initial(address: &str, scenario: &Scenario, preset: Option<&Preset>) -> Self {
        let point =
            preset.and_then(|preset| registry::system(scenario.spec.name).point(preset.name));
        Self::handed_over(address, scenario)
            .or(point.map(Self::of_point))
            .unwrap_or_default()
    }

    fn of_point(point: &PresetPoint) -> Self {
        Self {
            setting: point.setting.into(),
            then: short_positions(point.then.unwrap_or_default(), point.setting),
            shown: match point.picture {
                Picture::Votes => Shown::Votes,
                Picture::Diagram => Shown::SpaceTime,
                Picture::Chart(name) => Shown::Chart(name),
                _ => Shown::Stage,
            },
            ..Self::default()
        }
    }

    /// Reads the options that an address [hands over](handover), keeping only those that apply to
    /// `scenario`. Returns `None` if there is no handover for this system.
    fn handed_over(address: &str, scenario: &Scenario) -> Option<Self> {
        let query = query_of(address);
        let handover = query.iter().rfind(|(name, _)| name == HANDOVER);
        let parts = Vec::from_iter(
            handover
                .iter()
                .flat_map(|(_, handover)| handover.splitn(4, '/')),
        );
        let [system, picture, settings, ..] = parts[..] else {
            return None;
        };
        if system != scenario.spec.name {
            return None;
        }
        let charts = registry::system(system).charts();
        // The picture `charts` names no particular chart, and so stands for the default one.
        let chart = match (picture, BottomPanel::default_for(scenario)) {
            ("charts", BottomPanel::Chart(index)) => charts.get(usize::from(index)),
            ("charts", _) => charts.first(),
            _ => charts
                .iter()
                .find(|chart| Some(chart.name) == picture.strip_prefix(CHART)),
        };
        let are_settings_valid =
            Figure::read(settings).is_some_and(|figure| figure.offered(scenario).is_ok());
        Some(Self {
            setting: if are_settings_valid { settings } else { "" }.into(),
            then: (parts.get(3).filter(|_| are_settings_valid))
                .map(|positions| short_positions(positions, settings))
                .unwrap_or_default(),
            shown: match (picture, chart) {
                ("spacetime", _) => Shown::SpaceTime,
                _ if let Some(kind) = TableKind::named(picture) => Shown::Table(kind),
                ("votes", _) if scenario.spec.has_votings => Shown::Votes,
                (_, Some(chart)) => Shown::Chart(chart.name),
                _ => Shown::Stage,
            },
            ..Self::default()
        })
    }

    /// Returns the name of the figure's control, if the figure has exactly one.
    #[must_use]
    pub fn only_control(&self) -> Option<&str> {
        only_control(&self.setting)
    }

    /// Returns the figure's controls and their positions, as a link with these options would
    /// describe them.
    #[must_use]
    pub fn controls(&self) -> Figure {
        let mut figure = Figure::read(&self.setting).unwrap_or_default();
        figure.read_positions(&self.then);
        // With a single control, the author may type bare values, so `3` becomes `n:3`. An entry
        // that equals the control's name is left as it is.
        if let Some(name) = self.only_control() {
            let values = figure.positions.iter_mut();
            for value in values.filter(|entry| !entry.contains(':') && *entry != name) {
                *value = format!("{name}:{value}");
            }
        }
        figure
    }

    /// Returns the comparison run of `view`, if a figure can show it as its twin (its second run).
    #[must_use]
    pub fn possible_twin(view: &LinkView) -> Option<&Variation> {
        let comparison = view.comparison.as_ref();
        comparison.filter(|variation| variation.systems().len() < 2)
    }

    /// Returns the figure's twin. There is none if the author left it out, or if the figure is a
    /// table.
    #[must_use]
    pub fn twin<'a>(&self, view: &'a LinkView) -> Option<&'a Variation> {
        let is_table = matches!(self.shown, Shown::Table(_));
        Self::possible_twin(view).filter(|_| !self.is_alone && !is_table)
    }
}

/// Returns the only name in a value of the parameter `figure`, without its range. Returns `None` if
/// the value has no name or several.
fn only_control(settings: &str) -> Option<&str> {
    let name = settings.split(':').next()?;
    (!settings.contains(',') && !["", "none"].contains(&name)).then_some(name)
}

/// Shortens a value of the parameter `then` to the form that an author types in *Share*: `n:2,n:3`
/// becomes `2, 3`.
fn short_positions(positions: &str, settings: &str) -> String {
    let prefix = only_control(settings).map(|name| format!("{name}:"));
    let prefix = prefix.unwrap_or_default();
    let entries = positions.split(',');
    Vec::from_iter(entries.map(|entry| entry.strip_prefix(&prefix).unwrap_or(entry))).join(", ")
}

/// Encodes a value of the parameter `then` for an address. Colons and commas stay unescaped, which
/// is easier to read.
pub(crate) fn encoded_positions(positions: &str) -> String {
    encoded(positions).replace("%3A", ":").replace("%2C", ",")
}

/// The parameter with which a figure's *Open* button passes the figure's picture and settings to
/// *Share*.
///
/// The value is `SYSTEM/PICTURE/SETTINGS`, followed by `/POSITIONS` if the figure has further
/// positions.
pub(crate) const HANDOVER: &str = "from_figure";
/// The prefix that marks the picture in a handover as the name of a chart.
const CHART: &str = "chart.";

/// Builds the handover parameter for the figure that `query` describes. Returns `None` if the query
/// describes no figure, or chooses no picture, settings or positions.
#[must_use]
pub fn handover(system: &str, query: &[(String, String)]) -> Option<String> {
    let given = |wanted: &str| {
        let pair = (query.iter()).rfind(|(name, _)| name.eq_ignore_ascii_case(wanted));
        pair.map(|(_, value)| value.trim().to_ascii_lowercase())
    };
    // The prefix is needed because a chart may have the same name as a view.
    let chart = given("chart").map(|name| format!("{CHART}{name}"));
    let picture = chart.or_else(|| given("view"));
    let settings = Figure::read(&given("figure")?)?.settings;
    let settings = settings.map(|names| match &names[..] {
        [] => "none".into(),
        names => Vec::from_iter(names.iter().map(|name| encoded(name))).join(","),
    });
    let positions = given("then").map(|value| format!("/{}", encoded_positions(&value)));
    (picture.is_some() || settings.is_some() || positions.is_some()).then(|| {
        let picture = encoded(picture.as_deref().unwrap_or("stage"));
        // A table summarises many runs, which the single run on the stage does not show. The page
        // therefore opens the table too.
        let view = match (&*picture, given("cost")) {
            ("bound", Some(cost)) => Some(format!("view=bound&cost={}&", encoded(&cost))),
            _ if TableKind::named(&picture).is_some_and(|kind| kind.panel().is_tab()) => {
                Some(format!("view={picture}&"))
            }
            _ => None,
        };
        format!(
            "{}{HANDOVER}={system}/{picture}/{}{}",
            view.unwrap_or_default(),
            settings.unwrap_or_default(),
            positions.unwrap_or_default()
        )
    })
}

/// The height of a figure that shows two runs, in CSS pixels.
pub const TWIN_HEIGHT: u16 = 480;

/// Escapes a text for use as the value of a query parameter.
#[must_use]
pub fn encoded(value: &str) -> String {
    String::from_iter(form_urlencoded::byte_serialize(value.as_bytes())).replace('*', "%2A")
}

/// Builds the address of a live figure. A figure keeps only the moment, the language and the second
/// run of `view`.
///
/// # Errors
/// Fails as [`link`] does.
pub fn figure_link(
    base: &str,
    run: &str,
    view: &LinkView,
    figure: &FigureOptions,
) -> Result<String, Problem> {
    let mut parameters = vec![match &*figure.setting {
        "" => "figure=1".into(),
        name => format!("figure={name}"),
    }];
    let positions = encoded_positions(&figure.controls().positions.join(","));
    parameters.extend((!positions.is_empty()).then(|| format!("then={positions}")));
    parameters.extend(match figure.shown {
        Shown::Stage => None,
        Shown::Votes => Some("view=votes".into()),
        Shown::SpaceTime => Some("view=spacetime".into()),
        Shown::Table(TableKind::Bound) if let Some(cost) = view.tabs.cost => {
            Some(format!("view=bound&cost={}", cost.name()))
        }
        Shown::Table(kind) => Some(format!("view={}", kind.name())),
        Shown::Chart(name) => Some(format!("view=charts&chart={name}")),
    });
    let twin = figure.twin(view).map(Variation::to_string);
    parameters.extend(twin.map(|twin| format!("twin={}", encoded(&twin))));
    let caption = encoded(figure.caption.trim());
    parameters.extend((!caption.is_empty()).then(|| format!("caption={caption}")));
    let view = LinkView {
        moment: view.moment.filter(|_| !view.plays),
        language: view.language,
        ..LinkView::default()
    };
    parameters.extend(view.parameters());
    Ok(with_query(base, &|_| true, &parameters) + &view.fragment(run)?)
}

/// Formats a moment as seconds, for use in a query parameter.
#[must_use]
pub fn seconds(at: Time) -> String {
    millionths(at.0)
}

/// Builds the address that presents the run on the stage as slides, starting at the step of the
/// current moment.
///
/// # Errors
/// Fails if the run is too long for a link.
pub fn presentation_link(base: &str, address: &str, view: &View) -> Result<String, Problem> {
    let mut figure = FigureOptions::initial(address, &view.scenario, view.preset);
    if let Some(kind) = TableKind::of(view.ui.bottom.panel) {
        figure.shown = Shown::Table(kind);
        figure.is_alone = true;
    }
    let link_view = LinkView {
        tabs: Tabs {
            cost: view.ui.bottom.cost,
            ..Tabs::default()
        },
        comparison: view.ui.comparison.clone(),
        language: options(&query_of(address)).view.language,
        ..LinkView::default()
    };
    let presentation_parameters = [
        format!("present={}s", seconds(view.present.now)),
        match view.ui.preferences.theme {
            Theme::Light => "theme=light".into(),
            Theme::Dark => "theme=dark".into(),
        },
    ];
    let motion_parameter = view
        .ui
        .preferences
        .reduced_motion
        .then(|| "motion=0".into());
    let base = with_query(
        base,
        &|_| true,
        &Vec::from_iter(presentation_parameters.into_iter().chain(motion_parameter)),
    );
    figure_link(&base, &view.link, &link_view, &figure)
}

/// Builds a share link to a page of the course, from its query and fragment. A step sets its own
/// view, except for the language.
#[must_use]
pub fn lesson_link(
    base: &str,
    page: &str,
    language: Option<&'static str>,
    is_framed: bool,
) -> String {
    let link = super::of_place(base, if is_framed { "embed=1" } else { "" }, page, true);
    let view = LinkView {
        language,
        ..LinkView::default()
    };
    with_query(&link, &|_| true, &view.parameters())
}

/// The length above which some chats, mail programs and spreadsheets cut a link short.
pub const LONG_LINK: usize = 2_000;

/// Returns whether a link contains lessons and is so long that their file should be hosted instead.
#[must_use]
pub fn is_long_lesson_link(link: &str) -> bool {
    link.len() > LONG_LINK && link.contains("#l=")
}

/// A form in which a link is shared.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    /// The link itself.
    Link,
    /// An HTML frame.
    WebPage,
    /// A Markdown link around a saved image.
    Picture,
    /// A Markdown link.
    Markdown,
    /// A frame in a notebook.
    Jupyter,
    /// A LaTeX link.
    Latex,
    /// A sentence with the link.
    Description,
}

impl Format {
    /// All formats, in the order of the dialog.
    pub const ALL: [Self; 7] = [
        Self::Link,
        Self::WebPage,
        Self::Picture,
        Self::Markdown,
        Self::Jupyter,
        Self::Latex,
        Self::Description,
    ];

    /// Returns whether the dialog hides this format behind *More*.
    #[must_use]
    pub const fn is_rare(self) -> bool {
        matches!(self, Self::Jupyter | Self::Latex | Self::Description)
    }

    /// Returns the format's title, in English.
    #[must_use]
    pub const fn title(self) -> &'static str {
        match self {
            Self::Link => text!("Link"),
            Self::WebPage => text!("Web page"),
            Self::Picture => text!("Picture"),
            Self::Markdown => "Markdown",
            Self::Jupyter => "Jupyter",
            Self::Latex => "LaTeX",
            Self::Description => text!("Description"),
        }
    }
}

/// Formats a link for pasting elsewhere. The width and height apply only to frames, and `image`
/// names the file that [`Format::Picture`] shows.
#[must_use]
pub fn format_link(
    format: Format,
    link: &str,
    title: &str,
    description: &str,
    (width, height): (u16, u16),
    image: Option<&str>,
) -> String {
    // An author's title may have line breaks, which end a link in Markdown and LaTeX.
    let title = &replace_chars(title, &[('\n', " "), ('\r', "")]);
    match format {
        Format::Description => t!(
            "{description} The same run, event for event: {link}",
            description,
            link
        ),
        Format::WebPage => format!(
            "<iframe src=\"{}\" width=\"{width}\" height=\"{height}\" title=\"{}\" style=\"border:0;max-width:100%\" allow=\"clipboard-write\"></iframe>",
            escape(link),
            inert(title)
        ),
        Format::Markdown | Format::Picture => match image.filter(|_| format == Format::Picture) {
            Some(image) => linked_picture(title, image, link),
            None => format!("[{}]({})", markdown_text(title), markdown_address(link)),
        },
        Format::Jupyter => {
            let link = Value::from(link);
            format!(
                "from IPython.display import IFrame\nIFrame({link}, width={width}, height={height})"
            )
        }
        Format::Latex => {
            let link = replace_chars(
                link,
                &[
                    ('%', "\\%"),
                    ('#', "\\#"),
                    ('&', "\\&"),
                    ('\\', "\\\\"),
                    ('{', "\\%7B"),
                    ('}', "\\%7D"),
                    ('~', "\\%7E"),
                ],
            );
            format!("\\href{{{link}}}{{{}}}", escape_latex(title))
        }
        Format::Link => link.into(),
    }
}

/// Returns the Markdown for a picture inside a link.
#[must_use]
pub(crate) fn linked_picture(text: &str, picture: &str, link: &str) -> String {
    let picture = markdown_address(picture);
    let link = markdown_address(link);
    format!("[![{}]({picture})]({link})", markdown_text(text))
}

/// Puts a text on one line, and escapes everything that Markdown or its extensions would read as
/// markup.
#[must_use]
pub fn markdown_text(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    for letter in replace_chars(text, &[('\n', " "), ('\r', "")]).chars() {
        match letter {
            // Python-Markdown would print a backslash before these characters, so they become
            // character references.
            '<' | '&' | '~' | '$' | '|' => escaped += &format!("&#{};", u32::from(letter)),
            '\\' | '[' | ']' | '*' | '`' | '_' | '{' => escaped.extend(['\\', letter]),
            _ => escaped.push(letter),
        }
    }
    escaped
}

fn markdown_address(address: &str) -> String {
    replace_chars(address, &[('(', "%28"), (')', "%29"), (' ', "%20")])
}

fn escape_latex(text: &str) -> String {
    let escapes = [
        ('\\', "\\textbackslash{}"),
        ('~', "\\textasciitilde{}"),
        ('^', "\\textasciicircum{}"),
        ('{', "\\{"),
        ('}', "\\}"),
        ('%', "\\%"),
        ('#', "\\#"),
        ('&', "\\&"),
        ('$', "\\$"),
        ('_', "\\_"),
    ];
    replace_chars(text, &escapes)
}

/// Replaces each character listed in `escapes` with its replacement.
fn replace_chars(text: &str, escapes: &[(char, &str)]) -> String {
    let mut escaped = String::with_capacity(text.len());
    for ch in text.chars() {
        match escapes.iter().find(|(special, _)| *special == ch) {
            Some((_, replacement)) => escaped.push_str(replacement),
            None => escaped.push(ch),
        }
    }
    escaped
}

#[cfg(test)]
mod tests;
