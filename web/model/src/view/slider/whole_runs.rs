//! Says what a move of a setting has done to the whole run.
//!
//! A demo states a gain and a price: "Mean latency: 40 ms, was 90 ms · Stale reads: 18 %, was 0 %".
//! Other runs state only the first of these two metrics that has changed. Numbers that would
//! mislead are left out, or replaced by a mean over several seeds.

use super::{contrast, violated, violation_since};
use crate::edit::setup::Field;
use quorumscope_engine::analysis::requests::Requests;
use quorumscope_engine::declarations::metric::{Metric, Unit};
use quorumscope_engine::fault::names;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_engine::world::World;
use quorumscope_scene::text::quantity;
use quorumscope_session::session::point::Point;
use quorumscope_systems::Presentation;
use std::rc::Rc;

/// Compares the numbers of the runs before and after a move of `field`. Returns `None` if a run is
/// too long to replay. In a figure, `sentence` is the sentence that the comparison follows.
pub(super) async fn compared(
    [older, newer]: &[Rc<Scenario>; 2],
    field: Field,
    sentence: Option<&str>,
) -> Option<String> {
    let worlds = [
        Point::End.replay(newer).await?,
        Point::End.replay(older).await?,
    ];
    let mut metrics = Vec::from(Presentation::of(newer).figures(field.name(newer.spec))?);
    let [failed, failed_before] = worlds.each_ref().map(|world| Requests::of(&**world).failed);
    let fails_more = failed > failed_before;
    let is_demo = !Presentation::of(newer).sliders.is_empty();
    // Additional failed requests are reported first, unless one of a demo's own metrics counts
    // them.
    let mut parts = Vec::new();
    if fails_more && !(is_demo && metrics.iter().any(|metric| counts_failures(metric))) {
        let [now, before] = [failed, failed_before].map(|count| count.to_string());
        parts.push(contrast(t!("Failed requests"), Some(&now), Some(&before)));
    }
    if !is_demo && fails_more {
        return parts.pop();
    }
    if let Some(property) = violated(&*worlds[0])
        && !is_demo
    {
        metrics.retain(|metric| counts_violations(metric));
        if metrics.is_empty() {
            // A figure's sentence has already told the violation.
            let is_untold = sentence.is_none();
            return is_untold.then(|| violation_since(property, &*worlds[1]));
        }
    }
    // A move adds requests if the visitor's fault would otherwise come too late. Totals are then
    // skipped, because they would credit the setting with that work.
    let has_other_work = added_work(older) != added_work(newer);
    for (index, metric) in metrics.into_iter().enumerate() {
        if has_other_work && metric.unit == Unit::Count && !counts_failures(metric) {
            continue;
        }
        let mut values = worlds.each_ref().map(|world| measure(metric, &**world));
        let mut title = t(metric.title).to_owned();
        let mut matches_picture = true;
        // By chance, one run can show a loss where the curve shows a gain.
        let may_mislead = values[0] != values[1];
        // A figure has one slider. The page has several, whose lines must all give the same
        // numbers.
        let seeds = if sentence.is_none() {
            seeds_of(metric, newer)
        } else {
            let gain_slider = field.slider(newer).filter(|_| index == 0);
            gain_slider.map_or(1, |slider| slider.seeds)
        };
        if seeds > 1 && (sentence.is_none() || may_mislead) {
            let means = [
                mean(newer, metric, seeds).await,
                mean(older, metric, seeds).await,
            ];
            // A figure has no curve, so it keeps the numbers of its picture unless they mislead.
            if sentence.is_none() || are_opposed(values, means) {
                values = means;
                title = t!("{title} ({seeds} runs)", title, seeds);
                matches_picture = false;
            }
        }
        // Skip an apparent gain that hides harm: a metric may leave out failed requests, and a lost
        // message has no reply.
        let omits_harm = fails_more && metric.omits_failures() || field == Field::Loss && index > 0;
        if omits_harm && values[0] < values[1] || values == [None, None] {
            continue;
        }
        let [now, before] = values.map(|value| Some(quantity(metric.unit, value?)));
        let part = describe_values(
            &title,
            [&now, &before],
            sentence.filter(|_| matches_picture),
        );
        if !is_demo && now != before {
            return Some(part);
        }
        let goes_first = fails_more && metric.name == "failed";
        parts.insert(if goes_first { 0 } else { parts.len() }, part);
    }
    // A figure states only the gain, and leaves the price to the full page.
    parts.truncate(if is_demo && sentence.is_none() { 2 } else { 1 });
    Some(parts.join(" · ")).filter(|text| !text.is_empty())
}

fn added_work(run: &Scenario) -> usize {
    let script = run.script.iter();
    script
        .filter(|action| action.fault.name == names::REQUEST)
        .count()
}

/// Returns the number of runs over which a demo averages a metric, in any slider that has this
/// metric as its gain.
fn seeds_of(metric: &Metric, run: &Scenario) -> u8 {
    let sliders = Presentation::of(run).sliders.iter();
    let with_this_gain = sliders.filter(|slider| slider.figures[0].name == metric.name);
    with_this_gain.map(|slider| slider.seeds).max().unwrap_or(1)
}

/// Formats the new and the old value of a metric. If the preceding `sentence` already states the
/// new value, gives only the old one.
fn describe_values(title: &str, values: [&Option<String>; 2], sentence: Option<&str>) -> String {
    match (sentence, values) {
        (Some(sentence), [Some(now), Some(before)]) if now != before && states(sentence, now) => {
            t!("Before: {value}.", value = before)
        }
        (_, [now, before]) => contrast(title, now.as_deref(), before.as_deref()),
    }
}

/// Returns whether one pair of values rises where the other falls.
fn are_opposed([now, before]: [Option<f64>; 2], [later, earlier]: [Option<f64>; 2]) -> bool {
    now > before && later < earlier || now < before && later > earlier
}

/// Returns whether `value` is the last value of its unit in `sentence`, so that a reader would take
/// "Before" to refer to it. A single digit does not count, because it may be there by chance.
fn states(sentence: &str, value: &str) -> bool {
    let words = |text: &str| {
        format!(
            " {} ",
            text.trim_end_matches('.').replace(['\u{a0}', ':'], " ")
        )
    };
    let sentence = words(sentence);
    let padded_value = words(value);
    let Some((_, rest)) = sentence
        .split_once(&padded_value)
        .filter(|_| value.len() > 1)
    else {
        return false;
    };
    // A value with a unit must be the last use of that unit. A value without one must be the last
    // number.
    if let Some((_, unit)) = padded_value.trim().split_once(' ') {
        return !rest.split([' ', ',', '.']).any(|word| word == unit);
    }
    let is_digit = |letter: char| letter.is_ascii_digit();
    // The total in "34 of 60" belongs to the value.
    let of_word = t!("{some} of {all}", some = "", all = "");
    let total = rest.strip_prefix(of_word.trim_start());
    let rest = total.map_or(rest, |total| total.trim_start_matches(is_digit));
    !rest.contains(is_digit)
}

/// Measures a metric of a run that has ended. A metric that omits failures gives `None` while a job
/// is undone, because the time of an earlier job would flatter the run.
fn measure(metric: &Metric, world: &dyn World) -> Option<f64> {
    let is_undone = || {
        let jobs = Requests::of(world);
        world.scenario().spec.words.jobs && jobs.answered < jobs.asked
    };
    (metric.measure)(world).filter(|_| !metric.omits_failures() || !is_undone())
}

/// Returns the mean of a metric over the seeds of a curve's point, if any of those runs has a
/// value.
async fn mean(run: &Scenario, metric: &Metric, seeds: u8) -> Option<f64> {
    let mut values = Vec::new();
    for offset in 0..seeds {
        let variant = Scenario {
            seed: run.seed.wrapping_add(offset.into()),
            ..run.clone()
        };
        values.extend((metric.measure)(&*Point::End.replay(&variant).await?));
    }
    (!values.is_empty()).then(|| values.iter().sum::<f64>() / values.len() as f64)
}

fn counts_failures(metric: &Metric) -> bool {
    matches!(metric.name, "failed" | "service_availability")
}

fn counts_violations(metric: &Metric) -> bool {
    metric.name == "mistakes"
}

#[cfg(test)]
mod tests {
    use super::describe_values;

    #[test]
    fn a_bare_former_value_follows_only_the_number_that_it_is_about() {
        for (sentence, now, is_bare) in [
            ("34 of 60 requests fail.", "34", true),
            (
                "34 of 60 requests fail, and 26 get a response.",
                "34",
                false,
            ),
            ("47 pairs are ordered and 58 concurrent.", "47", false),
            ("47 pairs are ordered and 58 concurrent.", "58", true),
            ("The job takes 5.5 s on 2 DataNodes.", "5.5 s", true),
            ("Most take 12 ms, and the slowest 90 ms.", "12 ms", false),
        ] {
            let [now, before] = [now, "70"].map(|value| Some(value.to_owned()));
            let said = describe_values("Metric", [&now, &before], Some(sentence));
            assert_eq!(said == "Before: 70.", is_bare, "{sentence} {said}");
        }
    }
}
