//! A size or an attack means the same in a link, in a file and on the page's slider.

use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::scenario::resize::resized;
use quorumscope_export::{link, source};
use quorumscope_systems as systems;
use quorumscope_tests::sample;

/// Returns the ways to write one more node in a role that give a different run from the slider's.
fn deviations(name: &str, before: &Scenario, role: usize) -> Vec<String> {
    let plural = before.spec.roles[role].plural;
    let count = before.membership.count(role) + 1;
    let (slid, problems) = link::read_over(before, &[(plural.into(), count.to_string())]);
    if !problems.is_empty() || slid.membership.count(role) != count {
        return Vec::new();
    }
    // Only the slider places an attack's traitors anew.
    let kept = resized(before, slid.membership, &[]).0;
    let has_traitors = before.byzantine_by(Time::ZERO).next().is_some();
    let mut texts = vec![
        format!("?preset={name}&{plural}={count}"),
        format!("preset: {name}\n{plural}: {count}"),
        format!("preset: {name}\ncast: {{ {plural}: {count} }}"),
    ];
    if role == before.spec.main_role() {
        texts.push(format!("?preset={name}&n={count}"));
    }
    texts.retain(|text| {
        let read = if text.starts_with('?') {
            link::open(text).ok().map(|(scenario, _)| scenario)
        } else {
            source::scenario(text).ok()
        };
        read.is_none_or(|run| run != slid && !(has_traitors && run.script == kept.script))
    });
    texts
}

#[test]
fn every_spelling_of_a_size_keeps_the_nodes_of_a_preset_in_their_places() {
    let mut wrong = Vec::new();
    for preset in sample::presets() {
        let before = preset.scenario();
        for role in 0..before.spec.roles.len() {
            wrong.extend(deviations(preset.name, &before, role));
        }
    }
    assert!(wrong.is_empty(), "{wrong:?}");
}

#[test]
fn every_attack_has_its_traitors_or_says_why_not() {
    for spec in systems::known() {
        for behaviour in spec.behaviours {
            for f in [1, 2] {
                let query = format!("?protocol={}&attack={}&f={f}", spec.name, behaviour.name);
                let Ok((run, _)) = link::open(&query) else {
                    continue;
                };
                let count = run.byzantine_by(Time::ZERO).count();
                let warnings = link::warnings(&query, spec).concat();
                assert!(count > 0, "{query}");
                assert_eq!(
                    count < f,
                    warnings.contains("can make this attack"),
                    "{query}"
                );
            }
        }
    }
}
