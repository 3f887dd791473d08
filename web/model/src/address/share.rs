//! Builds share links and formats them as HTML, Markdown, Jupyter or LaTeX.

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
    /// Its width and height, in CSS pixels.
    pub size: (u16, u16),
    /// Whether playback starts automatically.
    pub autoplay: bool,
    /// Whether it has buttons and a scrubber.
    pub controls: bool,
    /// Whether it hides the injected faults.
    pub exercise: bool,
    /// Whether it has the main settings, unless it is an exercise.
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
    /// The query parameters of a frame that has the panels of `view`.
    fn parameters(&self, view: &LinkView) -> Vec<String> {
        let sliders = (self.sliders && !self.exercise).then_some("overview");
        let parts = Vec::from_iter(sliders.into_iter().chain(view.tabs.framed(self.exercise)));
        let shown = format!("view=stage,{}", parts.join(","));
        let all = [
            (true, "embed=1"),
            (!parts.is_empty(), shown.as_str()),
            (self.autoplay, "autoplay=1"),
            (!self.controls, "controls=0"),
            (self.exercise, "reveal=0"),
        ];
        all.iter().filter(|it| it.0).map(|it| it.1.into()).collect()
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
    let mut parameters = frame.map(|it| it.parameters(view)).unwrap_or_default();
    parameters.extend(view.parameters());
    Ok(with_query(base, &|_| true, &parameters) + &view.fragment(run)?)
}

/// The fragment `run` with a remark, as a note at an instant.
///
/// # Errors
/// Fails as [`link`] does.
pub fn with_remark(run: &str, at: Time, remark: &str) -> Result<String, Problem> {
    let (mut scenario, extras) = decode(find_in(run).unwrap_or_default())?;
    // A pasted text may have characters that a note must not have.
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
    /// The name of its setting, or `none`; empty for the run's first one.
    pub setting: String,
    /// The further positions of its controls. A value without a name is one of its only setting.
    pub then: String,
    /// Its picture.
    pub shown: Shown,
    /// Its sentence; empty for the run's own.
    pub caption: String,
    /// Whether it leaves out the run that stands beside the main one.
    pub is_alone: bool,
}

impl FigureOptions {
    /// What an author starts from: the figure that opened the page, or else the preset's point.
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

    /// What an address [hands over](handover), as far as this run has it.
    fn handed_over(address: &str, scenario: &Scenario) -> Option<Self> {
        let query = query_of(address);
        let value = query.iter().rfind(|(name, _)| name == HANDOVER);
        let parts = Vec::from_iter(value.iter().flat_map(|(_, value)| value.splitn(4, '/')));
        let [system, picture, settings, ..] = parts[..] else {
            return None;
        };
        if system != scenario.spec.name {
            return None;
        }
        let charts = registry::system(system).charts();
        let chart = match (picture, BottomPanel::default_for(scenario)) {
            ("charts", BottomPanel::Chart(index)) => charts.get(usize::from(index)),
            ("charts", _) => charts.first(),
            _ => charts
                .iter()
                .find(|chart| Some(chart.name) == picture.strip_prefix(CHART)),
        };
        let is_valid = Figure::read(settings).is_some_and(|own| own.offered(scenario).is_ok());
        Some(Self {
            setting: if is_valid { settings } else { "" }.into(),
            then: (parts.get(3).filter(|_| is_valid))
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

    /// The name of its control, if it has only one.
    #[must_use]
    pub fn only_control(&self) -> Option<&str> {
        only_control(&self.setting)
    }

    /// What a link with these options says about the figure's controls.
    #[must_use]
    pub fn controls(&self) -> Figure {
        let mut figure = Figure::read(&self.setting).unwrap_or_default();
        figure.read_positions(&self.then);
        if let Some(name) = self.only_control() {
            let values = figure.positions.iter_mut();
            for value in values.filter(|entry| !entry.contains(':') && *entry != name) {
                *value = format!("{name}:{value}");
            }
        }
        figure
    }

    /// The second run of a view, if a figure can have it as its twin.
    #[must_use]
    pub fn possible_twin(view: &LinkView) -> Option<&Variation> {
        let second = view.comparison.as_ref();
        second.filter(|variation| variation.systems().len() < 2)
    }

    /// Its twin.
    #[must_use]
    pub fn twin<'a>(&self, view: &'a LinkView) -> Option<&'a Variation> {
        let is_table = matches!(self.shown, Shown::Table(_));
        Self::possible_twin(view).filter(|_| !self.is_alone && !is_table)
    }
}

/// The name in a value of the parameter `figure` that has exactly one, without its range.
fn only_control(settings: &str) -> Option<&str> {
    let name = settings.split(':').next()?;
    (!settings.contains(',') && !["", "none"].contains(&name)).then_some(name)
}

/// A value of the parameter `then` as an author types it in *Share*: `2, 3` for `n:2,n:3`.
fn short_positions(positions: &str, settings: &str) -> String {
    let prefix = only_control(settings).map(|name| format!("{name}:"));
    let prefix = prefix.unwrap_or_default();
    let entries = positions.split(',');
    Vec::from_iter(entries.map(|entry| entry.strip_prefix(&prefix).unwrap_or(entry))).join(", ")
}

/// A value of the parameter `then` in an address. Its colons and commas read better without escapes.
pub(crate) fn encoded_positions(positions: &str) -> String {
    encoded(positions).replace("%3A", ":").replace("%2C", ",")
}

/// The parameter by which a figure's *Open* tells *Share* its picture and its settings. Its value is
/// `SYSTEM/PICTURE/SETTINGS`, and `/POSITIONS` after that if the figure has further positions.
pub(crate) const HANDOVER: &str = "from_figure";
/// What precedes the name of a chart in that value.
const CHART: &str = "chart.";

/// That parameter, for the figure with this query; `None` if it has chosen neither.
#[must_use]
pub fn handover(system: &str, query: &[(String, String)]) -> Option<String> {
    let given = |wanted: &str| {
        let pair = (query.iter()).rfind(|(name, _)| name.eq_ignore_ascii_case(wanted));
        pair.map(|(_, value)| value.trim().to_ascii_lowercase())
    };
    // A chart may have the name of a view.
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
        // The run alone shows nothing of a table's other runs, so the page opens the table too.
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

/// The height of a figure with twins, in CSS pixels.
pub const TWIN_HEIGHT: u16 = 480;

/// A text as the value of a parameter.
#[must_use]
pub fn encoded(value: &str) -> String {
    String::from_iter(form_urlencoded::byte_serialize(value.as_bytes())).replace('*', "%2A")
}

/// Builds the address of a live figure. Of a view, a figure has only the moment, the language and
/// the second run.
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

/// A moment as the seconds of a parameter.
#[must_use]
pub fn seconds(at: Time) -> String {
    millionths(at.0)
}

/// The address that presents the run on the stage, from the step of the present moment on.
///
/// # Errors
///
/// If the run is too long for a link.
pub fn presentation_link(base: &str, address: &str, view: &View) -> Result<String, Problem> {
    let mut figure = FigureOptions::initial(address, &view.scenario, view.preset);
    if let Some(kind) = TableKind::of(view.ui.bottom.panel) {
        figure.shown = Shown::Table(kind);
        figure.is_alone = true;
    }
    let shown = LinkView {
        tabs: Tabs {
            cost: view.ui.bottom.cost,
            ..Tabs::default()
        },
        comparison: view.ui.comparison.clone(),
        language: options(&query_of(address)).view.language,
        ..LinkView::default()
    };
    let own = [
        format!("present={}s", seconds(view.present.now)),
        match view.ui.preferences.theme {
            Theme::Light => "theme=light".into(),
            Theme::Dark => "theme=dark".into(),
        },
    ];
    let motion = view
        .ui
        .preferences
        .reduced_motion
        .then(|| "motion=0".into());
    let base = with_query(
        base,
        &|_| true,
        &Vec::from_iter(own.into_iter().chain(motion)),
    );
    figure_link(&base, &view.link, &shown, &figure)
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

/// Some chats, mail programs and spreadsheets cut a longer link short.
pub const LONG_LINK: usize = 2_000;

/// Whether a link contains lessons, and is so long that their file should be hosted instead.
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

    /// Whether the dialog keeps it behind *More*.
    #[must_use]
    pub const fn is_rare(self) -> bool {
        matches!(self, Self::Jupyter | Self::Latex | Self::Description)
    }

    /// Its title, in English.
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

/// Formats a link. The size applies to frames, and the name of an image file to a picture.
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

/// A picture inside a link, in Markdown.
#[must_use]
pub(crate) fn linked_picture(text: &str, picture: &str, link: &str) -> String {
    let picture = markdown_address(picture);
    let link = markdown_address(link);
    format!("[![{}]({picture})]({link})", markdown_text(text))
}

/// A text on one line, of which Markdown and its extensions read nothing as markup.
#[must_use]
pub fn markdown_text(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    for letter in replace_chars(text, &[('\n', " "), ('\r', "")]).chars() {
        match letter {
            // Python-Markdown would show a backslash before these.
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
