//! Parses the query parameters that configure the page.
//!
//! The parameters choose which parts of the page are shown, what the visitor may change, and how
//! the run is first viewed. They are named like those of embedded video players (`autoplay`,
//! `controls`, `loop`). The parameters of the scenario itself are read elsewhere.
//!
//! Names are case-insensitive, and a name without a value means true. An invalid value is ignored
//! with a notice. Unknown names are only recorded, because scripts and host pages add their own.

use super::figure::{Figure, MAX_CAPTION};
use super::link_view::LinkView;
use crate::edit::number::parse_lenient;
use crate::study::ROUTE;
use crate::ui::{BottomPanel, Content, LANGUAGES, MAX_CASE, Panel, Part, RestPoint, TableKind};
use quorumscope_engine::base::time::{Time, format_float};
use quorumscope_engine::t;
use quorumscope_export::exercise;
use quorumscope_export::link::is_parameter;
use quorumscope_session::playback::SPEEDS;
use quorumscope_systems::bound_map::Cost;

/// The maximum duration of a run, in seconds.
const MAX_SECONDS: f64 = 1e6;
/// The largest event number that the parameter `event` accepts.
const MAX_EVENT: f64 = 1e12;

/// The value of `view` that selects a figure's table of votes.
pub(crate) const VOTES: &str = "votes";

/// Returns the valid values of `view`, in the order in which an error message lists them.
fn view_names() -> Vec<&'static str> {
    let mut names = vec!["stage", VOTES];
    for panel in Panel::ALL {
        if !panel.is_tab() {
            names.extend(panel.name());
        }
    }
    for panel in BottomPanel::ALL {
        names.extend(panel.name());
    }
    for tab in Panel::tabs() {
        names.extend(tab.name());
    }
    names
}

/// The former values of `view` and `hide`, each with its current name. Existing links still use the
/// former values.
const FORMER_NAMES: [(&str, &str); 8] = [
    ("head", "header"),
    ("ring", "stage"),
    ("setup", "settings"),
    ("break", "faults"),
    ("story", "log"),
    ("gallery", "scenarios"),
    ("deck", "bottom"),
    ("ledger", "table"),
];

/// The links hidden in an exercise, because they would reveal its answer.
const EXITS: [Part; 1] = [Part::Home];

/// The step at which the presentation of a figure begins.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FirstStep {
    /// The step with this index, or the last step if the index is too large.
    Index(usize),
    /// The step that covers this moment.
    At(Time),
}

/// The view options of the page.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Options {
    /// The page is embedded in an iframe and shows only the run.
    pub embed: bool,
    /// The description of the figure, if the page is one.
    pub figure: Option<Figure>,
    /// If set, the figure is presented: it fills the window, and a single key moves through its
    /// steps, starting at this step.
    pub present: Option<FirstStep>,
    /// Whether playback starts automatically; `None` lets the page decide.
    pub autoplay: Option<bool>,
    /// The view that the query describes, without the parts that are packed with the run.
    pub view: LinkView,
    /// Playback loops at the end of the run.
    pub looping: bool,
    /// The playback loop's start and end, in seconds.
    pub loop_range: Option<(f64, f64)>,
    /// The course chapter (name or number) and step to open. An empty name opens the list of
    /// chapters.
    pub lesson: Option<(String, usize)>,
    /// Whether the course page in `lesson` is opened as part of the course's short route.
    pub is_on_route: bool,
    /// Whether the URL names or contains an instructor's lessons, or contains a result code. If so,
    /// `lesson` refers to those lessons.
    pub custom_lesson: bool,
    /// Projector mode: large text and high contrast.
    pub projector: bool,
    /// Parts that are not shown.
    pub hidden: Vec<Part>,
    /// The initially open views.
    pub views: Vec<&'static str>,
    /// The run is read-only.
    pub locked: bool,
    /// Hides the injected faults, as in an exercise.
    pub hides_faults: bool,
    /// Reduces motion regardless of the OS setting.
    pub reduced_motion: bool,
    /// Disables single-key shortcuts.
    pub no_shortcuts: bool,
    /// The page fits its content and reports its height to the host.
    pub autoresize: bool,
    /// The only origin whose messages are accepted; `None` accepts any.
    pub origin: Option<String>,
    /// Whether `origin` is invalid. If so, no messages are exchanged with any host page.
    pub is_host_refused: bool,
    /// The host page's id for this frame, included in outgoing messages.
    pub instance: Option<String>,
    /// Error messages for invalid parameters.
    pub errors: Vec<String>,
    /// The names of the parameters that were not recognised.
    pub unknown: Vec<String>,
}

impl Options {
    /// Returns whether the side panel is shown. A frame shows it only for a lesson, or if `view`
    /// names one of its tabs.
    #[must_use]
    pub fn shows_side(&self) -> bool {
        self.shows(Part::Side, !self.is_bare_frame())
            || self.names_view(Panel::Comparison.name()) && !self.hidden.contains(&Part::Side)
    }

    /// Returns whether the bottom panel is shown. A frame shows it only for a lesson, if `view`
    /// names one of its tabs, or if there is nothing else to show.
    #[must_use]
    pub fn shows_bottom_panel(&self) -> bool {
        let is_only_content =
            self.hidden.contains(&Part::Stage) && !self.shows_side() && !self.shows_sliders();
        self.shows(Part::Bottom, !self.is_bare_frame() || is_only_content)
            || self.views == [TableKind::Audit.name()]
    }

    /// Returns whether a frame shows the main settings below its playback controls.
    #[must_use]
    pub fn shows_sliders(&self) -> bool {
        self.is_bare_frame()
            && !self.locked
            && (self.names_view(Panel::Overview.name()) || self.figure.is_some())
    }

    /// Returns whether the page is a frame without a lesson. Such a frame shows only the stage by
    /// default.
    #[must_use]
    pub const fn is_bare_frame(&self) -> bool {
        self.embed && (self.lesson.is_none() || self.locked)
    }

    /// Records that the address names or contains an instructor's own lessons.
    pub fn request_custom_lesson(&mut self) {
        self.custom_lesson = true;
        self.lesson.get_or_insert_default();
    }

    /// Returns whether the parameter `view` lists a view, given its name from the table of views.
    pub(crate) fn names_view(&self, name: Option<&'static str>) -> bool {
        name.is_some_and(|name| self.views.contains(&name))
    }

    /// Returns whether `region` has at least one visible tab. Unless `by_default` is true, a tab is
    /// visible only if `view` names it.
    fn shows(&self, region: Part, by_default: bool) -> bool {
        let shown = |tab: &Part| {
            !self.hidden.contains(tab) && (by_default || self.views.contains(&tab.name()))
        };
        !self.hidden.contains(&region) && region.tabs().iter().any(shown)
    }
}

/// Parses the query parameters of an address, and resolves the conflicts between them. Problems are
/// collected in [`Options::errors`].
pub fn options(pairs: &[(String, String)]) -> Options {
    let mut options = Options::default();
    for (name, value) in pairs {
        let name = name.to_ascii_lowercase();
        if let Err(expected) = read(&mut options, &name, value) {
            let value: String = value.chars().take(40).collect();
            let parameter = format!("{name}={value}");
            let message = t!(
                "{given} is not {wanted}.",
                given = parameter,
                wanted = expected
            );
            options.errors.push(message);
        }
    }
    // With all parameters read, resolve the conflicts between them.
    if options.is_host_refused {
        let notice = t!("No messages are exchanged with the host page.");
        options.errors.push(notice.into());
    }
    complete_figure(&mut options, pairs);
    if options.view.tabs.cost.is_some() && !options.names_view(BottomPanel::Bound.name()) {
        options.view.tabs.cost = None;
        let notice = t!("cost has an effect only with view=bound.");
        options.errors.push(notice.into());
    }
    // An exercise is always read-only.
    if options.hides_faults {
        options.locked = true;
        options.hidden.extend(EXITS);
    }
    // A read-only page hides the tabs that edit the run.
    if options.locked {
        for tab in Panel::tabs() {
            if tab.content() == Content::Editor {
                options.hidden.push(Part::SideTab(tab));
            }
        }
        if options.names_view(Panel::Overview.name()) {
            options
                .errors
                .push(t!("view=overview has no effect, because the run is read-only.").into());
        }
    }
    if options.embed && !options.is_bare_frame() && options.names_view(Panel::Overview.name()) {
        options
            .errors
            .push(t!("view=overview has no effect in a lesson.").into());
    }
    // A host that hides the charts also hides every other analysis, unless `view` names that
    // analysis.
    if options.hidden.contains(&Part::CHARTS) {
        for tab in BottomPanel::tabs() {
            let is_other_analysis = tab.content() != Content::Run && tab != BottomPanel::Chart(0);
            if is_other_analysis && !options.names_view(tab.name()) {
                options.hidden.push(Part::BottomTab(tab));
            }
        }
    }
    let displaced = displaced_tabs(&options.views);
    options.hidden.extend(displaced);
    // A frame that lists its views shows the stage only if the list includes it.
    if options.embed && !options.views.is_empty() && !options.views.contains(&"stage") {
        options.hidden.push(Part::Stage);
    }
    options
}

/// Completes a figure with its caption and its single picture. Reports parameters that need a
/// figure when there is none, and parameters that a figure ignores.
fn complete_figure(options: &mut Options, pairs: &[(String, String)]) {
    // Returns the last value of a parameter. An empty value counts as absent.
    let given = |wanted: &str| {
        let pair = pairs
            .iter()
            .rfind(|(name, _)| name.eq_ignore_ascii_case(wanted));
        pair.map(|(_, value)| value.trim())
            .filter(|value| !value.is_empty())
    };
    let errors = &mut options.errors;
    // A figure's caption would give away the answer to an exercise or a lesson.
    if (options.hides_faults || options.lesson.is_some()) && options.figure.take().is_some() {
        options.embed = true;
        errors.push(t!("figure has no effect in an exercise or a lesson.").into());
    }
    // Without a figure, report and remove everything that needs one.
    let Some(figure) = &mut options.figure else {
        for name in ["caption", "chart", "twin", "then"]
            .into_iter()
            .filter(|name| given(name).is_some())
        {
            errors.push(t!("{name} has an effect only with figure.", name));
        }
        if options.present.take().is_some() {
            errors.push(t!(
                "{name} has an effect only with figure.",
                name = "present"
            ));
        }
        let is_of_figure = |view: &mut &str| [VOTES, TableKind::Audit.name()].contains(view);
        for view in options.views.extract_if(.., is_of_figure) {
            let name = format!("view={view}");
            errors.push(t!("{name} has an effect only with figure.", name));
        }
        return;
    };
    // Fill in the figure from its own parameters.
    figure.shows_votes = options.views == [VOTES] && given("chart").is_none();
    figure.chart = given("chart").map(|name| name.chars().take(40).collect());
    figure.twin = given("twin").map(|value| value.chars().take(100).collect());
    figure.caption = given("caption").map(String::from);
    match given("then") {
        Some(_) if options.locked => {
            errors.push(t!("then has no effect, because the run is read-only.").into());
        }
        Some(value) => figure.read_positions(value),
        None => {}
    }
    choose_table(figure, &options.views, errors);
    figure.cost = options.view.tabs.cost;
    if figure
        .caption
        .take_if(|text| text.chars().count() > MAX_CAPTION)
        .is_some()
    {
        errors.push(t!(
            "caption has over {count} characters.",
            count = MAX_CAPTION
        ));
    }
    options.views = vec![only_view(&options.views, figure, errors)];
    if options.view.comparison.take().is_some() {
        errors.push(t!("beside has no effect in a figure. Use twin.").into());
    }
    options.embed = true;
    // The figure's own sentence replaces the usual captions and notes.
    options.hidden.push(Part::Caption);
}

/// Sets the figure's table, if the only view that the address names is a table. A table cannot have
/// a twin (a second run).
fn choose_table(figure: &mut Figure, views: &[&str], errors: &mut Vec<String>) {
    figure.table = match views {
        [view] if figure.chart.is_none() => TableKind::named(view),
        _ => None,
    };
    if let Some(table) = figure.table
        && figure.twin.take().is_some()
    {
        let name = table.name();
        errors.push(t!("twin has no effect with view={name}.", name));
    }
}

/// Chooses the single view of a figure from the `views` that its address names. Reports an error
/// and falls back to the default if they do not fit a figure.
fn only_view(views: &[&'static str], figure: &Figure, errors: &mut Vec<String>) -> &'static str {
    let default_view = if figure.chart.is_some() {
        "charts"
    } else {
        "stage"
    };
    match *views {
        [] => default_view,
        // The table of votes is drawn on the stage.
        _ if figure.shows_votes => "stage",
        ["charts"] => "charts",
        [view] if figure.table.is_some() => view,
        [view @ ("stage" | "spacetime")] if figure.chart.is_none() => view,
        _ => {
            errors.push(
                t!("a figure has one view: stage, votes, spacetime, charts, failures, bound or audit.").into(),
            );
            default_view
        }
    }
}

/// Returns the tabs to hide. If `views` names some tabs of a panel, the panel's other tabs are
/// hidden.
fn displaced_tabs(views: &[&'static str]) -> Vec<Part> {
    let is_named = |part: &Part| views.contains(&part.name());
    let mut displaced = Vec::new();
    for region in [Part::Bottom, Part::Side] {
        let mut tabs = region.tabs();
        if tabs.iter().any(is_named) {
            tabs.retain(|tab| !is_named(tab));
            displaced.append(&mut tabs);
        }
    }
    displaced
}

/// Parses one parameter into `options`. The error describes the expected value.
fn read(options: &mut Options, name: &str, value: &str) -> Result<(), String> {
    match name {
        "embed" => options.embed = parse_bool(value)?,
        "figure" => options.figure = Figure::read(value),
        "present" => options.present = Some(first_step(value)?),
        "caption" | "chart" | "twin" | "then" => {}
        "autoplay" => options.autoplay = Some(parse_bool(value)?),
        "t" => options.view.moment = Some(from_seconds(number(0.0, MAX_SECONDS, value)?)),
        "event" => options.view.event = Some(number(1.0, MAX_EVENT, value)? as u64),
        "rest" => options.view.rest = parse_bool(value)?.then(RestPoint::default),
        "speed" => options.view.speed = Some(number(SPEEDS.0, SPEEDS.1, value)?),
        "loop" => match value.split_once("..") {
            Some((from, to)) => options.loop_range = Some(loop_range(from, to)?),
            None => options.looping = parse_bool(value)?,
        },
        "course" | ROUTE => {
            if parse_bool(value)? {
                options.is_on_route |= name == ROUTE;
                options.lesson.get_or_insert_default();
            }
        }
        "tour" => {
            if parse_bool(value)? {
                options.lesson.get_or_insert_default().0 = name.into();
            }
        }
        "lesson" => options.request_custom_lesson(),
        "chapter" => options.lesson.get_or_insert_default().0 = value.chars().take(60).collect(),
        "step" => options.lesson.get_or_insert_default().1 = number(0.0, 999.0, value)? as usize,
        "beside" => options.view.comparison = Some(value.trim().parse()?),
        "projector" => options.projector = parse_bool(value)?,
        "pace" => options.view.by_events = one_of(&["steady", "events"], value)? == "events",
        "cost" => options.view.tabs.cost = Cost::named(one_of(&Cost::ALL.map(Cost::name), value)?),
        "hide" => options.hidden.extend(parts(value)?),
        "view" => options.views = names(&view_names(), value)?,
        "controls" if !parse_bool(value)? => options.hidden.push(Part::Controls),
        "editable" => options.locked = !parse_bool(value)?,
        "reveal" => {
            // The flag is set before the value is validated, so that the flag applies even if the
            // value is reported as invalid.
            options.hides_faults = exercise::is_hiding(value);
            parse_bool(value)?;
        }
        "keyboard" => options.no_shortcuts = !parse_bool(value)?,
        "motion" => options.reduced_motion = !parse_bool(value)?,
        "autoresize" => options.autoresize = parse_bool(value)?,
        "origin" => {
            options.is_host_refused |= origin(value).is_err();
            options.origin = Some(origin(value)?);
        }
        "instance" => options.instance = Some(value.chars().take(100).collect()),
        // The loader applies these parameters before the wasm module loads.
        "theme" => drop(one_of(&["light", "dark", "auto"], value)?),
        "lang" => {
            let codes = LANGUAGES.map(|(code, _)| code);
            options.view.language = Some(one_of(&codes, strip_region(value))?);
        }
        "runonclick" => drop(parse_bool(value)?),
        // The following parameters open dialogs, or are read elsewhere.
        "controls" | "s" | "term" | "editor" | "lesson-editor" | "checker" => {}
        // The game reads the case, so it is only validated here.
        "case" if value.is_empty() => {}
        "case" => drop(number(1.0, MAX_CASE.into(), value)?),
        // A lesson's step reads this parameter, to lead back to a section of the primer.
        "primer" => {}
        super::share::HANDOVER => {}
        // A sweep reads these parameters.
        "vary" | "seeds" | "metric" => {}
        // The course reads these parameters.
        other if super::ASSIGNMENT_PARAMETERS.contains(&other) => {}
        other if is_parameter(other) => {}
        other => options.unknown.push(other.into()),
    }
    Ok(())
}

/// Parses the value of `present`: a step number counted from 1, or a moment such as `2.5s`.
fn first_step(value: &str) -> Result<FirstStep, String> {
    Ok(match value.strip_suffix('s') {
        Some(seconds) => FirstStep::At(from_seconds(number(0.0, MAX_SECONDS, seconds)?)),
        None if value.is_empty() => FirstStep::Index(0),
        None => FirstStep::Index(number(1.0, 999.0, value)? as usize - 1),
    })
}

/// Converts seconds to simulated time.
pub(crate) fn from_seconds(seconds: f64) -> Time {
    Time((seconds * 1e6).round() as u64)
}

/// Strips the region from a language tag: `de-AT` becomes `de`.
fn strip_region(code: &str) -> &str {
    code.split('-').next().unwrap_or_default()
}

fn parse_bool(value: &str) -> Result<bool, String> {
    match &*value.to_ascii_lowercase() {
        "" | "1" | "true" | "yes" | "on" => Ok(true),
        "0" | "false" | "no" | "off" => Ok(false),
        _ => Err(t!("1 or 0").into()),
    }
}

/// Parses a number between `from` and `to`, inclusive.
fn number(from: f64, to: f64, value: &str) -> Result<f64, String> {
    let number = parse_lenient(value).ok();
    let number = number.filter(|number| (from..=to).contains(number));
    let [from, to] = [from, to].map(format_float);
    let trim_zero = |bound: &str| bound.trim_end_matches(".0").to_owned();
    number.ok_or_else(|| {
        t!(
            "a number from {from} to {to}",
            from = trim_zero(&from),
            to = trim_zero(&to)
        )
    })
}

/// Parses a start and a later end, in seconds.
fn loop_range(from: &str, to: &str) -> Result<(f64, f64), String> {
    let second = |text| number(0.0, MAX_SECONDS, text).ok();
    let range = second(from).zip(second(to));
    range
        .filter(|(from, to)| from < to)
        .ok_or_else(|| t!("two times of a run in seconds, the earlier one first").into())
}

/// Finds `value` among the `known` names, ignoring case.
fn one_of(known: &[&'static str], value: &str) -> Result<&'static str, String> {
    let value = value.trim();
    let found = known.iter().find(|name| name.eq_ignore_ascii_case(value));
    found
        .copied()
        .ok_or_else(|| t!("one of: {names}", names = known.join(", ")))
}

/// Parses a comma-separated list of known names.
fn names(known: &[&'static str], value: &str) -> Result<Vec<&'static str>, String> {
    let given = value.split(',').filter(|name| !name.is_empty());
    given
        .map(|name| one_of(known, present_name(name)))
        .collect()
}

/// Parses a comma-separated list of parts.
fn parts(value: &str) -> Result<impl Iterator<Item = Part>, String> {
    let all_parts = Part::all();
    let known = Vec::from_iter(all_parts.iter().map(|part| part.name()));
    let given = names(&known, value)?.into_iter();
    Ok(given.filter_map(move |name| all_parts.iter().copied().find(|part| part.name() == name)))
}

/// Translates a former name of a part of the page to its current name. Other names are returned
/// unchanged.
fn present_name(name: &str) -> &str {
    let mut former_names = FORMER_NAMES.iter();
    let found = former_names.find(|(former, _)| former.eq_ignore_ascii_case(name.trim()));
    found.map_or(name, |(_, current)| current)
}

/// Parses an origin: scheme, host and optional port, without a path.
fn origin(value: &str) -> Result<String, String> {
    let origin = value.trim_end_matches('/').to_ascii_lowercase();
    let host = origin
        .strip_prefix("https://")
        .or_else(|| origin.strip_prefix("http://"));
    let is_valid =
        host.is_some_and(|host| !host.is_empty() && !host.contains(['/', '?', '@', ' ']));
    is_valid
        .then_some(origin)
        .ok_or_else(|| t!("an origin such as https://course.example").into())
}

#[cfg(test)]
mod tests;
