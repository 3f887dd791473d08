//! Lists the results of a search, and opens the one that the user chooses.
//!
//! Hits come from the course's search index, and are merged with the page's commands. Opening a
//! result may play a preset, switch the system, open a chapter or focus a setting.

use super::{answers, commands};
use crate::browser::{language, primer, tasks};
use crate::widgets::dialog::focus_when_ready;
use crate::widgets::preset;
use crate::widgets::published::{use_figures, use_manual};
use quorumscope_course::chapters;
use quorumscope_course::curriculum::Curriculum;
use quorumscope_course::glossary::{TOPICS, Term};
use quorumscope_course::search::companions::Companion;
use quorumscope_course::search::sentence::{self, Hit};
use quorumscope_course::search::{Match, SearchEntry};
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_model::action::commands::Command;
use quorumscope_model::action::{Action, Change, UiAction};
use quorumscope_model::address::example::Example;
use quorumscope_model::study::{CourseAction, Section, Shared};
use quorumscope_model::ui::{BottomPanel, PageRegion, Panel};
use std::rc::Rc;
use yew::prelude::*;

/// The maximum number of results listed.
const MAX_RESULTS: usize = 30;

/// The inputs of the results. The `View` is left out, because it changes during playback.
#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub(super) query: String,
    /// The number of loaded systems. Each system adds presets and settings to the results.
    pub(super) loaded: usize,
    /// The system on the stage.
    pub(super) system: &'static str,
    pub(super) in_course: bool,
    /// Whether the run may not be changed; only definitions are listed then.
    pub(super) locked: bool,
    /// The commands that the query finds.
    pub(super) commands: Vec<Command>,
    /// The command that opens the table of failure models.
    pub(super) failure_table: Command,
    /// The outline of the course, once it is loaded.
    pub(super) course: Option<Shared<Curriculum>>,
    pub(super) ask: Callback<String>,
    pub(super) act: Callback<Action>,
}

#[component]
pub(super) fn Results(props: &Props) -> Html {
    let figures = use_figures();
    let manual = use_manual();
    let address = |companion| match companion {
        Companion::Figures => figures.as_deref(),
        Companion::Manual => manual.as_deref(),
    };
    let query = props.query.trim();
    if query.is_empty() {
        return glossary(props);
    }
    let course = props.course.as_deref();
    let mut hits = sentence::find_in(&language::current(), query, course, Some(props.system));
    let primer = primer::url();
    // Drop the hits that cannot be opened here. A locked page keeps only definitions.
    hits.retain(|hit| match hit {
        Hit::Entry(SearchEntry::Term(_), _) | Hit::Related(SearchEntry::Term(_)) => true,
        Hit::Question(question) => !props.locked && answers::is_offered(props, question),
        Hit::Primer(_) => !props.locked && primer.is_some(),
        Hit::Companion(companion) => !props.locked && address(*companion).is_some(),
        _ => !props.locked,
    });
    let commands: Vec<Html> = props
        .commands
        .iter()
        .map(|command| commands::result(command, &props.act))
        .collect();
    let (status, is_status_hidden) = status(query, &hits, commands.len());
    let mut results = hits.iter().take(MAX_RESULTS).filter_map(|hit| match *hit {
        Hit::Entry(entry, _) | Hit::Related(entry) => Some(result(props, entry)),
        Hit::Question(question) => answers::question(props, question),
        Hit::Step(chapter, step) => answers::step(props, chapter, step),
        Hit::Primer(section) => Some(answers::section(primer.as_deref()?, section)),
        Hit::Companion(companion) => Some(answers::companion(address(companion)?, companion)),
        _ => None,
    });
    // The commands are inserted after the leading hits.
    let mut rows: Vec<Html> = results.by_ref().take(leading(props, &hits)).collect();
    rows.extend(commands.into_iter().chain(results));
    html! {
        <div class="found" tabindex="-1">
            <p role="status" class={if is_status_hidden { "visually-hidden" } else { "lead" }}>{ status }</p>
            <ul>{ for rows }</ul>
        </div>
    }
}

/// Returns the sentence above the results, and whether only screen readers need it.
fn status(query: &str, found: &[Hit], commands: usize) -> (String, bool) {
    let count = found.len() + commands;
    match found.first() {
        _ if commands > 0 => (t!("{count:One result|# results}", count), true),
        None => (
            t!(
                "No match for “{query}”. Quorumscope does not cover it under that name.",
                query
            ),
            false,
        ),
        Some(Hit::Related(_)) if !sentence::has_answer(found) => (
            t!(
                "Nothing matches all of “{query}”. These results match some of its words.",
                query
            ),
            false,
        ),
        Some(Hit::Entry(_, Match::Mention)) => (
            t!(
                "“{query}” is not in the glossary. These results only mention it.",
                query
            ),
            false,
        ),
        Some(Hit::Entry(_, Match::Typo | Match::Similar)) => (
            t!(
                "No exact match for “{query}”. These names are similar.",
                query
            ),
            false,
        ),
        Some(_) => (t!("{count:One result|# results}", count), true),
    }
}

/// Returns how many hits are listed before the commands.
///
/// Enter opens the first row, so the best definition comes before the commands that share its word,
/// unless the query is a command's whole title.
fn leading(props: &Props, found: &[Hit]) -> usize {
    let is_command = props
        .commands
        .iter()
        .any(|command| commands::has_title(command, &props.query));
    let leading = found.iter().enumerate().take_while(|row| match row {
        (_, Hit::Entry(_, Match::Exact)) => true,
        (0, Hit::Entry(SearchEntry::Term(_), Match::Partial)) => !is_command,
        _ => false,
    });
    leading.count()
}

/// Renders all glossary terms, by topic.
fn glossary(props: &Props) -> Html {
    let term = |term: &'static Term| {
        html! { <li><button type="button" class="button" onclick={props.ask.reform(|_| t(term.name).into())}>{ t(term.name) }</button></li> }
    };
    let topic = |(title, terms): &(&'static str, &'static [Term])| {
        html! { <><h3>{ t(title) }</h3><ul class="index">{ for terms.iter().map(term) }</ul></> }
    };
    html! { <div class="found"><h2>{ t!("Glossary") }</h2>{ for TOPICS.iter().map(topic) }</div> }
}

fn result(props: &Props, entry: SearchEntry) -> Html {
    let (title, text) = entry.texts();
    let (kind, label): (String, _) = match entry {
        SearchEntry::Term(term) => return definition(props, term),
        SearchEntry::System(_) => (t!("System").into(), t!("Run the system")),
        SearchEntry::Chapter(_) => (t!("Chapter").into(), t!("Open the chapter")),
        SearchEntry::Preset(system, _) => (
            t!("Scenario: {system}", system = system.title),
            t!("Run the scenario"),
        ),
        SearchEntry::Setting(system, _) => (
            t!("Setting: {system}", system = system.title),
            t!("Go to the setting"),
        ),
    };
    row(t(title), &kind, t(text), label, open_callback(props, entry))
}

/// Renders a result with its title, kind and description, and the button that opens it.
pub(super) fn row(
    title: &str,
    kind: &str,
    text: &str,
    label: &str,
    onclick: Callback<MouseEvent>,
) -> Html {
    html! {
        <li class="result">
            <h2>{ title }</h2><span class="kind">{ kind }</span>
            <p>{ text }</p>
            <p class="does"><button type="button" class="button open" {onclick}>{ label }</button></p>
        </li>
    }
}

fn definition(props: &Props, term: &'static Term) -> Html {
    let chapter = term.chapter.and_then(chapters::find);
    html! {
        <li class="result">
            <h2>{ t(term.name) }</h2><span class="kind">{ t!("Glossary") }</span>
            <p>{ t(term.definition) }</p>
            if !term.synonyms.is_empty() { <p class="note">{ t!("Also called: {names}", names = term.synonyms) }</p> }
            <p class="note"><cite>{ t!("Source: {source}", source = term.source) }</cite></p>
            <p class="does">
                if term.preset.is_none() {
                    <b class="uncovered">{ t!("Quorumscope does not simulate this.") }</b>
                } else if !props.locked {
                    <button type="button" class="button open" onclick={open_callback(props, SearchEntry::Term(term))}>{ t!("Run the example") }</button>
                }
                if let Some(index) = chapter.filter(|_| !props.locked) {
                    <button type="button" class="button" onclick={open_callback(props, SearchEntry::Chapter(index))}>
                        { t!("Chapter: {title}", title = chapters::LISTED[index].title) }
                    </button>
                }
            </p>
        </li>
    }
}

/// Returns a callback that closes the dialog and opens `entry`. Opening anything but a chapter or a
/// step leaves the course.
fn open_callback(props: &Props, entry: SearchEntry) -> Callback<MouseEvent> {
    let act = props.act.clone();
    let in_course = props.in_course;
    let current_system = props.system;
    Callback::from(move |_| {
        act.emit(UiAction::ShowDialog(None).into());
        if let SearchEntry::Term(term) = entry
            && let Some((chapter, number)) = term.step
        {
            return act.emit(Change::Study(CourseAction::Find(chapter.into(), number)).into());
        }
        if in_course && !matches!(entry, SearchEntry::Chapter(_)) {
            act.emit(Change::Study(CourseAction::GoTo(Section::Explore)).into());
        }
        match entry {
            SearchEntry::Term(term) => {
                if let Some(example) = Example::of(term) {
                    run_figure(&act, example, term);
                } else if let Some(name) = term.preset {
                    run(&act, name, Some(term));
                }
            }
            SearchEntry::Preset(_, preset) => run(&act, preset.name, None),
            SearchEntry::System(system) => act.emit(Change::System(system.name.into()).into()),
            SearchEntry::Chapter(index) => {
                let name = chapters::LISTED[index].name;
                act.emit(Change::Study(CourseAction::Find(name.into(), 0)).into());
            }
            SearchEntry::Setting(system, parameter) => {
                if system.name != current_system {
                    act.emit(Change::System(system.name.into()).into());
                }
                act.emit(UiAction::OpenPanel(Panel::Settings).into());
                act.emit(UiAction::Expand("more", true).into());
                focus_when_ready(parameter.name);
            }
        }
    })
}

/// Plays a preset, once its system is loaded, with the panel that shows `term`.
fn run(act: &Callback<Action>, name: &'static str, term: Option<&'static Term>) {
    let act = act.clone();
    tasks::spawn(async move {
        let Some(preset) = preset::load(&act, name).await else {
            return;
        };
        let scenario = preset.scenario();
        let system = scenario.spec.name;
        let term_panel = term
            .and_then(|term| term.view)
            .and_then(|view| BottomPanel::named(view, system));
        let panel = term_panel.or_else(|| chart_named_in(preset.watch, system));
        let term = term.map(|term| UiAction::ShowTerm(term, None));
        play(&act, scenario, panel, term);
    });
}

/// Plays the run of a figure, once its system is loaded.
fn run_figure(act: &Callback<Action>, example: Example, term: &'static Term) {
    let act = act.clone();
    tasks::spawn(async move {
        let preset = preset::load(&act, example.preset().unwrap_or_default()).await;
        if let Some(scenario) = preset.and_then(|_| example.scenario()) {
            let system = scenario.spec.name;
            let term = UiAction::ShowTerm(term, example.handover(system));
            play(&act, scenario, example.panel(system), Some(term));
        }
    });
}

/// Plays a run with `panel` open. If no panel is given, the example of a `term` gets the scenario's
/// default panel.
fn play(
    act: &Callback<Action>,
    scenario: Scenario,
    panel: Option<BottomPanel>,
    term: Option<UiAction>,
) {
    let default_panel = term.as_ref().map(|_| BottomPanel::default_for(&scenario));
    act.emit(Change::Watch(Rc::new(scenario)).into());
    if let Some(panel) = panel.or(default_panel) {
        act.emit(UiAction::SuggestBottomPanel(panel).into());
    }
    if panel.is_some() {
        // The reason for the outcome would take that panel's place.
        act.emit(UiAction::ShowReason(false).into());
    }
    if let Some(term) = term {
        act.emit(term.into());
    }
    act.emit(UiAction::ScrollTo(PageRegion::Stage).into());
}

/// Returns the chart to which a preset's English viewing hint refers.
fn chart_named_in(hint: &str, system: &str) -> Option<BottomPanel> {
    let mut charts = registry::system(system).charts().iter();
    // A hint names a chart by its title, followed by the word "chart".
    let chart = charts.find(|chart| {
        hint.split(" chart")
            .next()
            .is_some_and(|before| before.ends_with(chart.title))
    })?;
    BottomPanel::named(chart.name, system)
}
