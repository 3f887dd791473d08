//! Builds the readable summary that `run` prints on a terminal.
//!
//! The summary says what ran, shows a short timeline, and then gives the verdicts, the audit, the
//! outcome, the main metrics and a link to the run. Every part has a size limit, so the summary
//! stays short even for a long run. The JSON report has the full details.

use super::abridge::abridge;
use super::moments::{Moments, Rank};
use super::sheet::{DOT, Sheet, listed};
use super::timeline::{TimelineEntry, entries};
use super::{audit, properties, warnings};
use crate::commands::input::MainFile;
use crate::commands::limits::Resource;
use crate::commands::link::Page;
use crate::commands::style::{BAD, CAUTION, FAINT, PLAIN, QUOTED, STRONG};
use crate::reference;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::metric::{
    ANSWERED, ASKED, LATENCY_MEAN, LATENCY_P50, LATENCY_P90, LATENCY_P99, MESSAGES_PER_ANSWER,
    Metric, STALE, THROUGHPUT, Unit, throughput_caveat,
};
use quorumscope_engine::declarations::preset::Preset;
use quorumscope_engine::registry;
use quorumscope_engine::replay::ignored;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::World;
use quorumscope_explain::outcome;
use quorumscope_systems::FrontEndFields;
use quorumscope_systems::comparison::title_alone;

/// The maximum number of lines for one entry of the timeline.
const ENTRY_LINES: usize = 3;
/// The maximum length of all metrics together, in characters. This is about two lines.
const METRICS_LENGTH: usize = 160;
/// The maximum number of ignored inputs that are named.
const MAX_WARNINGS: usize = 5;
/// The maximum length of a link that is shown. A longer link would fill the screen.
const LONGEST_LINK: usize = 1000;

/// Returns the summary of a finished run, as styled text.
pub(super) fn summary(
    scenario: &Scenario,
    world: &dyn World,
    moments: &Moments,
    page: &Page,
    main: &MainFile,
) -> String {
    let mut presets = registry::system(scenario.spec.name)
        .presets()
        .iter()
        .copied();
    let preset = presets.find(|preset| preset.scenario() == *scenario);
    let mut sheet = Sheet::new(main);
    add_head(&mut sheet, world, preset);
    add_removed_rule(&mut sheet, scenario);
    add_ignored(&mut sheet, scenario);
    sheet.blank();
    let (entries, total_entries) = entries(moments, world, &warnings::no_effect(world));
    add_timeline(
        &mut sheet,
        entries,
        total_entries,
        preset.is_none_or(|preset| is_worked_example(preset, scenario)),
    );
    sheet.blank();
    properties::add(&mut sheet, world);
    audit::add(&mut sheet, world);
    add_outcome(&mut sheet, world);
    sheet.row((STRONG, "Metrics  "), PLAIN, &metrics(world), 8);
    let link = match preset {
        Some(preset) => Ok(page.preset(preset.name)),
        None => page.link(scenario, Some(world)),
    };
    add_link(&mut sheet, link, page);
    sheet.into_text()
}

/// Returns whether a preset scripts each step on the way to a violation. The timeline of such a
/// preset gets as much room as that of a user's script.
fn is_worked_example(preset: &Preset, scenario: &Scenario) -> bool {
    let steps = registry::system(scenario.spec.name).timeline().step_actions;
    let mut actions = scenario.script.iter();
    !preset.expects.breaks.is_empty() && actions.any(|action| steps.contains(&action.fault.name))
}

/// Adds the title, the description, and a line with the system, its nodes, the seed and the number
/// of events.
fn add_head(sheet: &mut Sheet, world: &dyn World, preset: Option<&Preset>) {
    let scenario = world.scenario();
    let scenario_texts = (scenario.title(), scenario.description());
    let preset = preset.filter(|preset| title_alone(preset).is_some());
    let (title, description) = preset.map_or(
        (scenario_texts.0.as_str(), scenario_texts.1.as_str()),
        |preset| (preset.title, preset.story),
    );
    for (style, text, max_lines) in [(STRONG, title, 2), (PLAIN, description, 3)] {
        if !text.is_empty() {
            sheet.paragraph(style, text, max_lines);
        }
    }
    let roles = scenario
        .membership
        .role_ranges()
        .filter(|(_, nodes)| !nodes.is_empty());
    let nodes = listed(
        roles.map(|(role, nodes)| role.counted(nodes.end - nodes.start)),
        ", ",
    );
    let system = world.visuals().headline().title.full;
    let seed = scenario.seed;
    let events = Resource::Events.words(world.stats().events());
    let seed_and_events = listed([format!("seed {seed}"), events], DOT);
    let style = if title.is_empty() { STRONG } else { FAINT };
    sheet.paragraph(
        style,
        &format!("{system}{DOT}{nodes}{DOT}{seed_and_events}"),
        3,
    );
}

/// Says that the protocol is broken, and which rule it lacks, if one is removed.
fn add_removed_rule(sheet: &mut Sheet, scenario: &Scenario) {
    let Some(rule) = reference::removable::removed(scenario) else {
        return;
    };
    let rule_title = format!("{} ({})", rule.title, rule.name);
    sheet.row((BAD, "BROKEN PROTOCOL  "), STRONG, &rule_title, 4);
    let removed = format!("{} ({})", rule.rule, rule.source);
    sheet.row((PLAIN, "Removed rule     "), PLAIN, &removed, 8);
    sheet.row((PLAIN, "Its name         "), PLAIN, rule.term, 4);
}

/// Names the first inputs that the run ignores, so that its verdicts are not credited to them.
fn add_ignored(sheet: &mut Sheet, scenario: &Scenario) {
    for ignored in ignored::inputs(scenario).iter().take(MAX_WARNINGS) {
        let text = format!("{}: {}", ignored.path, ignored.reason);
        sheet.row((CAUTION, "Warning  "), PLAIN, &text, 3);
    }
}

/// Adds the abridged timeline. `total_entries` includes the entries that were not stored, and
/// `by_user` gives script actions and notes priority.
fn add_timeline(
    sheet: &mut Sheet,
    mut entries: Vec<TimelineEntry>,
    total_entries: usize,
    by_user: bool,
) {
    let end = entries
        .iter()
        .map(|entry| entry.at)
        .max()
        .unwrap_or_default();
    let time = |at: Time| {
        if end.ms() < 1000.0 {
            format!("{:.1} ms", at.ms())
        } else {
            format!("{:.3} s", at.ms() / 1000.0)
        }
    };
    let width = time(end).len();
    let label = |at: Time| format!("  {:>width$}  ", time(at));
    let margin = label(end).len();
    abridge(&mut entries, by_user, |entry| {
        sheet.wrapped(margin, &entry.text, ENTRY_LINES).len()
    });
    let heading = match entries.len() {
        shown if shown < total_entries => format!("Timeline ({shown} of {total_entries} entries)"),
        _ => "Timeline".into(),
    };
    sheet.paragraph(STRONG, &heading, 1);
    for entry in &entries {
        let style = match entry.rank {
            Rank::Violation => BAD,
            Rank::Note => QUOTED,
            _ => PLAIN,
        };
        sheet.row((FAINT, &label(entry.at)), style, &entry.text, ENTRY_LINES);
    }
}

/// Adds the kind of the run's outcome, and its reason.
fn add_outcome(sheet: &mut Sheet, world: &dyn World) {
    if let Some(outcome) = outcome::explain_blocking(world) {
        let text = format!("{}. {}", outcome.title(), outcome.text());
        sheet.row((STRONG, "Outcome  "), PLAIN, &text, 10);
    }
}

/// Formats the most important metrics that fit into `METRICS_LENGTH`, in the order in which the
/// system declares them.
fn metrics(world: &dyn World) -> String {
    let declared = registry::system(world.scenario().spec.name)
        .metrics()
        .iter()
        .enumerate();
    let measured = declared.filter_map(|(position, metric)| {
        let value = (metric.measure)(world)?;
        let unit = metric.unit;
        let space = if matches!(unit, Unit::Ms | Unit::Share) {
            " "
        } else {
            ""
        };
        let text = format!(
            "{}: {}{space}{}",
            metric.title,
            unit.shown(value),
            unit.sign()
        );
        if metric.name != THROUGHPUT.name {
            return Some((importance(metric, value), position, text));
        }
        // Throughput gets the top rank if the scenario has message costs or concurrent requests.
        let scenario = world.scenario();
        let is_about_throughput = scenario.has_message_costs() || scenario.concurrency() > 1;
        let note = throughput_caveat(scenario).map_or("", |_| " (processing is free)");
        Some((
            if is_about_throughput {
                0
            } else {
                importance(metric, value)
            },
            position,
            text + note,
        ))
    });
    // Keep the most important metrics that fit, and then restore the declared order.
    let mut measured: Vec<_> = measured.collect();
    measured.sort();
    let mut length = 0;
    measured.retain(|(.., text)| {
        length += text.len() + DOT.chars().count();
        length <= METRICS_LENGTH
    });
    measured.sort_by_key(|(_, position, _)| *position);
    listed(measured.into_iter().map(|(.., text)| text), DOT)
}

/// Ranks a metric for the summary. Metrics with a lower rank are more important, and are left out
/// last.
fn importance(metric: &Metric, value: f64) -> u8 {
    let among = |metrics: &[Metric]| metrics.iter().any(|other| other.name == metric.name);
    match metric.unit {
        _ if among(&[ASKED, ANSWERED, STALE, LATENCY_P50, LATENCY_P99]) => 0,
        _ if value == 0.0 => 4,
        Unit::Share if value < 1.0 => 1,
        _ if among(&[THROUGHPUT, LATENCY_MEAN, LATENCY_P90, MESSAGES_PER_ANSWER]) => 3,
        _ => 2,
    }
}

fn add_link(sheet: &mut Sheet, link: Result<String, String>, page: &Page) {
    let label = (STRONG, "Link     ");
    match link {
        Ok(link) if link.len() <= LONGEST_LINK => {
            sheet.unbroken(label, &link);
            if page.address.is_empty() {
                let hint = "Append it to the page's address, or give that with --page.";
                sheet.row((PLAIN, "         "), FAINT, hint, 2);
            }
        }
        Ok(_) => sheet.row(
            label,
            PLAIN,
            "Too long to show here: `quorumscope link` prints it.",
            2,
        ),
        Err(_) => sheet.row(
            label,
            PLAIN,
            "The scenario is too large for a link: share its file.",
            2,
        ),
    }
}
