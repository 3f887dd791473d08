//! Writes the verdicts in the summary: first each violation with its witness, and then the other
//! properties, grouped by outcome.

use super::sheet::{Sheet, listed};
use crate::commands::style::{BAD, CAUTION, FAINT, GOOD, PLAIN, STRONG};
use quorumscope_engine::analysis::operations::Operations;
use quorumscope_engine::analysis::verdict::{Status, verdicts};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::check::property::{Property, PropertyStatus};
use quorumscope_engine::model::programmable;
use quorumscope_engine::network::latency::Latency;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::World;

/// The maximum number of lines for a list of names, a witness or a reason.
const LINES: usize = 16;
/// The maximum number of clues shown for a violation by a user's program.
const CLUES: usize = 5;

/// Adds every property's verdict, and whether theory guarantees it in this run.
pub(super) fn add(sheet: &mut Sheet, world: &dyn World) {
    sheet.paragraph(STRONG, "Properties", 1);
    add_violations(sheet, world);
    let spec = world.scenario().spec;
    let verdicts = verdicts(world);
    let guaranteed_label = if spec.is_programmable() {
        "Required of the program"
    } else {
        "Guaranteed by theory"
    };
    let is_foreign = |status: &PropertyStatus| {
        spec.is_programmable() && !concerns_workload(world.scenario(), status.promise)
    };
    // The properties that were not violated form up to four rows: checked or not, and guaranteed or
    // not.
    for (checked, label) in [
        (true, (GOOD, "  holds        ")),
        (false, (CAUTION, "  not checked  ")),
    ] {
        for (guaranteed, guarantee_label) in [(true, guaranteed_label), (false, "Not guaranteed")] {
            let matching = world
                .properties()
                .iter()
                .zip(&verdicts)
                .filter(|(status, verdict)| {
                    let outcome = (
                        verdict.status == Status::Holds,
                        verdict.given.is_guaranteed(),
                    );
                    status.holds() && outcome == (checked, guaranteed) && !is_foreign(status)
                });
            let titles = matching.map(|(status, _)| spec.property_title(status.promise.name));
            let titles = listed(titles, ", ");
            if !titles.is_empty() {
                sheet.row(label, PLAIN, &format!("{guarantee_label}: {titles}"), LINES);
            }
        }
    }
    let of_other_workloads = world
        .properties()
        .iter()
        .filter(|status| is_foreign(status));
    let titles = listed(
        of_other_workloads.map(|status| spec.property_title(status.promise.name)),
        ", ",
    );
    if !titles.is_empty() {
        let text = format!("Of other workloads: {titles}");
        sheet.row((FAINT, "  not checked  "), FAINT, &text, LINES);
    }
}

/// Returns whether a property applies to a program's workload, regardless of the latency.
fn concerns_workload(scenario: &Scenario, property: &Property) -> bool {
    let instant = Scenario {
        latency: Latency::Constant(Span(1)),
        ..scenario.clone()
    };
    programmable::applies(&instant, property)
}

/// Adds the violations, grouped by the reason why theory does not guarantee the property.
fn add_violations(sheet: &mut Sheet, world: &dyn World) {
    let verdicts = verdicts(world);
    let mut groups: Vec<(Option<&str>, Vec<_>)> = Vec::new();
    for (index, (status, verdict)) in world.properties().iter().zip(&verdicts).enumerate() {
        let Some(witness) = status.witnesses.first() else {
            continue;
        };
        let title = world.scenario().spec.property_title(status.promise.name);
        let text = format!("{title}: {}.", Operations::of(world).witness(witness));
        let why_not = verdict.given.why_not();
        match groups
            .iter_mut()
            .find(|(group_reason, _)| *group_reason == why_not)
        {
            Some((_, texts)) => texts.push((index, text)),
            None => groups.push((why_not, vec![(index, text)])),
        }
    }
    for (why_not, texts) in groups {
        for (index, text) in texts {
            sheet.row((BAD, "  VIOLATED     "), PLAIN, &text, LINES);
            let clues = programmable::diagnose(world, index)
                .unwrap_or_default()
                .clues;
            for (_, line) in clues.iter().take(CLUES) {
                sheet.row((PLAIN, "             - "), PLAIN, line, LINES);
            }
        }
        let explanation = match why_not {
            Some(why) => format!("Not guaranteed. {why}"),
            None if world.scenario().spec.is_programmable() => {
                "This is a bug in the program.".into()
            }
            None => "Guaranteed by theory, so this should not have happened.".into(),
        };
        sheet.row((PLAIN, "               "), FAINT, &explanation, LINES);
    }
}
