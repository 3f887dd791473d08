//! Parses the parameter `then`, which lists further positions of a figure's controls.
//!
//! Each entry names a button, or gives a setting a value, as in `n:3`. The entries are validated by
//! applying them in turn to the author's run. This module also builds the edit that moves a setting
//! to its value.

use crate::action::Edit;
use crate::address::figure::{Figure, MAX_POSITIONS, button_name, choices, named_setting};
use crate::edit::setup::{Field, check, has_fixed_quorum, limits, with_quorum};
use crate::edit::sliders::{Move, Sliders};
use crate::view::figure::Position;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::declarations::experiment::Plan;
use quorumscope_engine::model::parameter::ParameterType;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_export::link::read_over;

/// Parses the further positions of a figure, given the author's run.
///
/// # Errors
/// Says what is wrong with the first invalid position. Later positions build on it, so no position
/// is kept.
pub fn read(figure: &Figure, authors_run: &Scenario) -> Result<Vec<Position>, String> {
    if figure.positions.len() > MAX_POSITIONS {
        return Err(t!(
            "then has at most {count} positions.",
            count = MAX_POSITIONS
        ));
    }
    if figure.positions.is_empty() {
        return Ok(Vec::new());
    }
    let fields = figure.fields(authors_run)?;
    let buttons = figure.buttons(authors_run);
    let mut settings = choices(authors_run);
    settings.retain(|(_, field)| fields.contains(field));
    let mut run = authors_run.clone();
    let mut positions = Vec::new();
    for entry in &figure.positions {
        if let Some(button) = buttons
            .iter()
            .find(|candidate| button_name(candidate) == *entry)
        {
            // A button that only adds a fault does not change the limits of the settings, so it
            // need not be applied here.
            if let Some(Plan::Rerun(changed)) = button.plan(&run) {
                run = *changed;
            }
            positions.push(Position::Button(button.title));
            continue;
        }
        let (name, value) = entry.split_once(':').unwrap_or((entry, ""));
        let value = value.trim();
        let Some(field) = named_setting(&settings, name.trim(), authors_run) else {
            let mut names = Vec::from_iter(settings.iter().map(|(name, _)| name.clone()));
            names.extend(buttons.iter().map(|button| button_name(button)));
            return Err(unknown_control(entry, &names));
        };
        run = tried(field, value, &run, authors_run)
            .map_err(|problem| t!("then={entry} is impossible: {problem}", entry, problem))?;
        positions.push(Position::Setting(field, value.into()));
    }
    Ok(positions)
}

/// Returns the error for an entry that names none of the figure's controls.
fn unknown_control(entry: &str, names: &[String]) -> String {
    if names.is_empty() {
        return t!("then={entry} needs a figure that has a control.", entry);
    }
    t!(
        "then={entry} names no control of this figure. Its controls are: {names}.",
        entry,
        names = names.join(", ")
    )
}

/// Tries moving a setting, and returns the resulting run with a provisional time limit.
fn tried(
    field: Field,
    value: &str,
    run: &Scenario,
    authors_run: &Scenario,
) -> Result<Scenario, String> {
    let edit = edit(field, value, run, authors_run)?;
    let edited = (edit.change)(run, &Sliders::default()).map_err(|problem| problem.to_string())?;
    match check(&edited.scenario) {
        // A missing part of the system is not an error, because the page loads it when it makes the
        // edit.
        Err(problem) if problem.absent.is_none() => Err(problem.to_string()),
        _ => Ok(edited.scenario),
    }
}

/// Returns the edit that moves a setting of `run` to `value`. A number is in the unit that the
/// setting's control shows.
pub(crate) fn edit(
    field: Field,
    value: &str,
    run: &Scenario,
    authors_run: &Scenario,
) -> Result<Edit, String> {
    let spec = run.spec;
    let name = field.name(spec);
    if value.is_empty() {
        return Err(t!("a setting needs a value after a colon, as in n:3.").into());
    }
    // A setting without numeric limits takes its value as a link parameter would.
    let Some(limits) = limits::field_limits(field, run, run.servers().into()) else {
        return Ok(replacing(name, with_parameter(run, name, value)?));
    };
    let number = whole_number(value, limits)?;
    let changed = match field {
        Field::Count(role) if role == spec.main_role() => {
            return Ok(Edit::moving(name, Move::Size(number as u16)));
        }
        Field::Byzantine => return Ok(Edit::moving(name, Move::Traitors(number as usize))),
        Field::Latency => {
            let mean = Span::from_ms(number.into());
            return Ok(Edit::moving(name, Move::Latency(mean)));
        }
        // The control shows percent, and the move takes thousandths.
        Field::Loss => return Ok(Edit::moving(name, Move::Loss(number as u16 * 10))),
        Field::Script(script_field) => return Ok(Edit::of_script(script_field, number.into())),
        Field::Bandwidth => {
            let mut changed = run.clone();
            // The control shows Mbit/s.
            changed.set_bandwidth_kbit(Some(number.saturating_mul(1000)));
            changed
        }
        Field::System(index) if spec.parameters[index].value_type == ParameterType::Votes => {
            with_quorum(run, number, has_fixed_quorum(authors_run))
        }
        _ => {
            let (factor, _) = limits::scale(name);
            let stored = u64::from(number) * factor as u64;
            with_parameter(run, name, &stored.to_string())?
        }
    };
    Ok(replacing(name, changed))
}

fn whole_number(value: &str, limits: [f64; 2]) -> Result<u32, String> {
    // The casts saturate, so a negative limit becomes 0.
    let min = limits[0].ceil() as u32;
    let max = limits[1] as u32;
    let number = value.parse().ok();
    let number = number.filter(|number| (min..=max).contains(number));
    number.ok_or_else(|| {
        t!(
            "the setting takes a whole number from {min} to {max}.",
            min,
            max
        )
    })
}

/// Returns `run` with the link parameter `name=value` applied to it.
fn with_parameter(run: &Scenario, name: &str, value: &str) -> Result<Scenario, String> {
    let (changed, problems) = read_over(run, &[(name.into(), value.into())]);
    match problems.first() {
        Some(problem) => Err(problem.to_string()),
        None => Ok(changed),
    }
}

/// Returns an edit of the field `name` that results in the scenario `changed`.
fn replacing(name: &str, changed: Scenario) -> Edit {
    Edit::of_field(name.into(), Box::new(move |_| changed.clone()))
}
