//! The cases of the game "Find the traitor", for every system that has any.

use quorumscope_engine::audit::{self, Audit, Servers};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::registry;
use quorumscope_explain::outcome::finished;
use quorumscope_systems::FrontEndFields;
use quorumscope_systems::cases::{Case, Ruling, deal, differing, judge, level, next, traitors};
use std::collections::BTreeSet;

const CASES: u32 = 270;

fn systems() -> Vec<&'static str> {
    let all = Vec::from_iter(
        registry::listed_names()
            .iter()
            .copied()
            .filter(|name| registry::system(name).has_cases()),
    );
    assert!(all.len() >= 2);
    all
}

/// Calls `visit` for each case, with its number and name, its audit, and the audit of its lookalike
/// if it has one.
fn each_case(
    system: &str,
    mut visit: impl FnMut((u32, &str), &Case, Audit<'_>, Option<Audit<'_>>),
) {
    for number in 1..=CASES {
        let case =
            deal(system, number).unwrap_or_else(|error| panic!("{system} {number}: {error}"));
        let name = format!("{system} {number}: {}", case.scenario.to_value());
        let run = |scenario| finished(scenario, 100_000).expect(&name);
        let real = run(&case.scenario);
        let other = case.lookalike.as_ref().map(run);
        let other = other.as_deref().and_then(audit::run_audit);
        visit(
            (number, &name),
            &case,
            audit::run_audit(real.as_ref()).expect("a case is audited"),
            other,
        );
    }
}

macro_rules! declarations {
    ($($system:ident,)*) => {
        /// Returns a system's declaration of its statements and offences.
        fn accountability(name: &str) -> &'static audit::Accountability {
            let all = [$(quorumscope_systems::$system::SYSTEM.accountability),*];
            let row = registry::listed_names().iter().position(|listed| *listed == name);
            row.and_then(|row| all[row]).expect("a system with cases has the audit")
        }
    };
}

quorumscope_systems::for_each_system!(declarations);

fn everybody(case: &Case) -> Servers {
    (0..case.scenario.servers()).map(NodeId).collect()
}

#[test]
fn the_logs_convict_every_traitor_or_fit_a_run_in_which_he_is_correct() {
    for system in systems() {
        each_case(system, |(_, name), case, real, other| {
            let witnesses = case.witnesses;
            let guilty = traitors(&real);
            assert!((witnesses & guilty).is_empty(), "{name}");
            let Some(other) = other else {
                assert!(!guilty.is_empty(), "{name}");
                return assert_eq!(real.culprits(witnesses), guilty, "{name}");
            };
            assert_eq!(real.culprits(witnesses), Servers::NONE, "{name}");
            assert!(
                ((witnesses | guilty) & traitors(&other)).is_empty(),
                "{name}"
            );
            assert_ne!(guilty, traitors(&other), "{name}");
            // Without signatures, a witness that knows the traitor could have added lines.
            let knowing: Servers = witnesses
                .iter()
                .filter(|witness| !real.knows(*witness).is_empty())
                .collect();
            assert_eq!(differing(&real, &other, witnesses), knowing, "{name}");
            for node in witnesses.iter() {
                let lines = |audit: Audit<'_>| {
                    Vec::from_iter(
                        audit
                            .transcript(node)
                            .into_iter()
                            .map(|line| (line.statement, line.at)),
                    )
                };
                let mut claimed = lines(real);
                let honest = lines(other);
                claimed.retain(|line| !knowing.contains(node) || honest.contains(line));
                assert!(!honest.is_empty() && claimed == honest, "{name}");
            }
        });
    }
}

#[test]
fn a_lucky_guess_is_wrong_and_so_is_half_an_answer() {
    for system in systems() {
        let mut lucky = 0;
        let mut halves = 0;
        each_case(system, |(_, name), case, real, other| {
            let ruling = |accused| judge(&real, case.witnesses, accused);
            let guilty = traitors(&real);
            let first: Servers = guilty.iter().take(1).collect();
            if other.is_some() {
                assert_eq!(ruling(Servers::NONE), Ruling::Solved, "{name}");
                lucky += u32::from(ruling(guilty) == Ruling::Unfounded(guilty));
                assert!(
                    guilty.is_empty() || ruling(guilty) != Ruling::Solved,
                    "{name}"
                );
            } else {
                assert_eq!(ruling(guilty), Ruling::Solved, "{name}");
                assert_eq!(ruling(Servers::NONE), Ruling::Overlooked(guilty), "{name}");
                halves += u32::from(ruling(first) == Ruling::Overlooked(guilty.without(first)));
            }
        });
        assert!(lucky > 0 && halves > 0, "{system}");
    }
}

#[test]
fn no_lazy_strategy_solves_half_of_any_level() {
    type Strategy = fn(&Audit<'_>, Servers, Servers) -> Servers;
    let strategies: [(&str, Strategy); 6] = [
        ("cannot tell", |_, _, _| Servers::NONE),
        ("node 0", |_, _, _| Servers::of(NodeId(0))),
        ("all without a log", |_, _, missing| missing),
        ("the first without a log", |_, _, missing| {
            missing.iter().take(1).collect()
        }),
        ("the last without a log", |_, _, missing| {
            missing.iter().last().into_iter().collect()
        }),
        ("the suspected", |audit, logs, _| {
            logs.iter()
                .flat_map(|log| audit.suspects(log).iter())
                .collect()
        }),
    ];
    for system in systems() {
        let mut scores = vec![[0; 6]; registry::system(system).cases().levels.len()];
        each_case(system, |(number, name), case, real, _| {
            let missing = everybody(case).without(case.witnesses);
            assert!(missing.len() >= 2 && missing != traitors(&real), "{name}");
            for (score, (_, strategy)) in scores[level(system, number)].iter_mut().zip(strategies) {
                let accused = strategy(&real, case.witnesses, missing);
                *score += u32::from(judge(&real, case.witnesses, accused) == Ruling::Solved);
            }
        });
        let levels = Vec::from_iter((1..=CASES).map(|number| level(system, number)));
        for (level, scores) in scores.iter().enumerate() {
            let each = levels.iter().filter(|other| **other == level).count() as u32;
            for (score, (name, _)) in scores.iter().zip(strategies) {
                assert!(
                    2 * score < each,
                    "{system}, level {level}: {name} solves {score} of {each}"
                );
            }
        }
    }
}

#[test]
fn the_cases_cover_every_offence_and_every_kind_of_doubt() {
    for system in systems() {
        let mut seen = BTreeSet::new();
        let mut culprits = Servers::NONE;
        let mut hands = Vec::new();
        each_case(system, |(number, name), case, real, other| {
            assert_eq!(deal(system, number).as_ref(), Ok(case), "{name}");
            for proof in real.proofs(case.witnesses) {
                seen.insert(proof.offence.name);
                seen.insert(if proof.witnesses.is_empty() {
                    "pooled"
                } else {
                    "one witness"
                });
                culprits = culprits | Servers::of(proof.culprit);
            }
            let suspects = case
                .witnesses
                .iter()
                .any(|witness| !real.suspects(witness).is_empty());
            let knows = !real.known_to_any(case.witnesses).is_empty();
            seen.extend(traitors(&real).is_empty().then_some("no traitor"));
            seen.extend((other.is_some() && suspects).then_some("suspicion"));
            seen.extend((other.is_some() && knows).then_some("knowledge"));
            hands.push(other.is_some());
            let longest = case
                .witnesses
                .iter()
                .map(|witness| real.transcript(witness).len())
                .max();
            assert!(longest <= Some(32), "{name}");
        });
        let kinds = [
            "pooled",
            "one witness",
            "no traitor",
            "suspicion",
            "knowledge",
        ];
        assert!(
            kinds.iter().all(|kind| seen.contains(kind)),
            "{system}: {seen:?}"
        );
        let offences = accountability(system).offences;
        assert!(
            offences.iter().all(|offence| seen.contains(offence.name)),
            "{system}: {seen:?}"
        );
        assert!(culprits.len() >= 4, "{system}");
        assert!(
            hands
                .chunks(3)
                .all(|hand| hand.contains(&true) && hand.contains(&false)),
            "{system}"
        );
    }
}

#[test]
fn each_round_plays_all_its_cases_from_easy_to_hard() {
    for system in systems() {
        let order = std::iter::successors(Some(1), |number| Some(next(system, *number)));
        let mut order = Vec::from_iter(order.take(CASES as usize));
        for round in order.chunks(3 * registry::system(system).cases().levels.len()) {
            assert!(
                round.is_sorted_by_key(|number| level(system, *number)),
                "{round:?}"
            );
        }
        order.sort_unstable();
        assert!(order.into_iter().eq(1..=CASES), "{system}");
    }
}
