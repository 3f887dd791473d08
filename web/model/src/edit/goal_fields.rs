//! Chooses the settings that a lesson shows as controls below a goal.
//!
//! A goal may let the student change settings. The lesson shows the few that matter, so that the
//! student need not search the Settings panel. They are inferred from the goal's `allow` list, its
//! solution and its score.

use super::setup::Field;
use quorumscope_course::lesson::Step;
use quorumscope_engine::scenario::{Scenario, top_level};

/// The most controls under a goal; the rest stay in the Settings panel.
const MAX_FIELDS: usize = 6;

/// Returns the dotted paths by which a lesson may name a field. A field that edits the script has
/// none.
fn paths(field: Field, scenario: &Scenario) -> Vec<String> {
    let spec = scenario.spec;
    let name = field.name(scenario.spec);
    match field {
        Field::Count(index) => {
            let short = if index == spec.main_role() {
                "nodes"
            } else {
                name
            };
            vec![format!("cast.{name}"), short.into()]
        }
        Field::Workload(_) => vec![format!("workload.{name}")],
        Field::System(_) => vec![format!("settings.{name}"), name.into()],
        _ => Vec::from_iter(top_level::find(name).map(|entry| entry.name.into())),
    }
}

/// Returns whether the dotted `path` lies below `parent`.
fn is_below(path: &str, parent: &str) -> bool {
    path.strip_prefix(parent)
        .is_some_and(|rest| rest.starts_with('.'))
}

/// Returns the fields that a goal is likely to need: those that its solution changes or its score
/// reads.
///
/// If the solution resizes the cluster, all sizes and the quorum are offered, so that the choice of
/// controls does not reveal the answer. Without a solution, the system's main settings are used.
fn likely(step: &Step, given: &Scenario) -> Vec<Field> {
    let spec = given.spec;
    let mut fields = Field::all(given.spec);
    let solution = step
        .solution()
        .ok()
        .flatten()
        .filter(|solution| solution.spec == spec);
    let is_needed = |field: Field| match &solution {
        Some(solution) => field.differs(given, solution),
        None => Field::primary(given).contains(&field),
    };
    let solution_resizes = solution.is_some()
        && fields
            .iter()
            .any(|field| field.sizes_the_cluster(spec) && is_needed(*field));
    let score_query = step.goal().map_or("", |goal| goal.score_query());
    fields.retain(|field| {
        let is_scored = |path: &String| score_query.contains(&format!("\"{path}\""));
        let is_size = field.sizes_the_cluster(spec) || field.name(spec) == "quorum";
        is_needed(*field)
            || solution_resizes && is_size
            || paths(*field, given).iter().any(is_scored)
    });
    fields
}

/// Returns the controls for a step's goal, where `given` is the scenario that the step starts with.
///
/// The controls are the fields that `allow` names. Where `allow` names a whole section, only the
/// section's likely fields are included.
#[must_use]
pub fn goal_fields(step: &Step, given: &Scenario) -> Vec<Field> {
    let Some(goal) = step.goal().filter(|goal| goal.allows_settings()) else {
        return Vec::new();
    };
    let allowed = goal.allowed_fields();
    let likely = likely(step, given);
    let mut fields = Field::all(given.spec);
    fields.retain(|field| {
        let is_likely = likely.contains(field);
        let offers = |path: &String| match &allowed {
            None => is_likely,
            Some(allowed) => (allowed.iter()).any(|allowed_path| {
                allowed_path == path
                    || is_below(allowed_path, path)
                    || is_likely && is_below(path, allowed_path)
            }),
        };
        paths(*field, given).iter().any(offers)
    });
    fields.truncate(MAX_FIELDS);
    fields
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorumscope_course::lesson::{Goal, Lesson};
    use quorumscope_course::library;

    fn names(step: &Step) -> Vec<&'static str> {
        let given = &step.scenarios().expect("valid runs")[0];
        let fields = goal_fields(step, given);
        fields.iter().map(|field| field.name(given.spec)).collect()
    }

    #[test]
    fn the_controls_of_every_goal_suffice_for_its_solution() {
        let mut count = 0;
        for step in library::lessons().flat_map(|lesson| lesson.steps.clone()) {
            if !step.goal().is_some_and(Goal::allows_settings) {
                continue;
            }
            let given = &step.scenarios().unwrap()[0];
            let solution = step.solution().unwrap();
            let offered = goal_fields(&step, given);
            let mut needed = Field::all(given.spec);
            needed.retain(|field| field.differs(given, solution.as_ref().unwrap()));
            let suffice = needed.iter().all(|field| offered.contains(field));
            assert!(suffice && !needed.is_empty(), "{}: {needed:?}", step.name);
            println!("{} {:?}", step.name, names(&step));
            count += 1;
        }
        assert!(count >= 10, "only {count} goals");
    }

    #[test]
    fn every_top_level_field_that_a_goal_allows_has_its_control() {
        use quorumscope_engine::scenario::top_level::{ALL, Purpose};
        // The time limit's control is only in the Settings panel.
        for field in ALL
            .iter()
            .filter(|field| field.purpose == Purpose::SetUp && field.name != "until_ms")
        {
            for word in field.words.iter().chain(field.aliases) {
                let text = format!(
                    "# T\n## S\n```run\nseed: 1\n```\n```task\ngoal: holds\nallow: [{word}]\n```"
                );
                assert_eq!(
                    names(&Lesson::parse(&text).unwrap().steps[0]).len(),
                    1,
                    "{word}"
                );
            }
        }
    }

    #[test]
    fn controls_follow_what_is_allowed_solved_and_scored() {
        for (task, expected) in [
            ("allow: crash", &[][..]),
            (
                "allow: [settings.attempts, latency.ms]",
                &["attempts", "latency"],
            ),
            ("allow: [cast.servers, clients]", &["servers", "clients"]),
            (
                "allow: settings\nsolution: { settings: { attempts: 2 } }",
                &["attempts"],
            ),
            (
                "allow: settings\nsolution: { cast: { balancers: 2 } }",
                &["balancers", "servers", "providers"],
            ),
            (
                "allow: workload\nsolution: { workload: { requests: 1 }, fifo: true }",
                &["requests"],
            ),
            (
                "allow: settings\nsolution: { fifo: true }\nscore: scenario(\"clients\")\nstars: [1, 2]",
                &["clients", "fifo"],
            ),
            ("allow: settings", &["servers", "rate_per_s", "policy"]),
        ] {
            let run = "```run\nprotocol: service\n```";
            let text = format!("# T\n## S\nDo it.\n{run}\n```task\ngoal: holds\n{task}\n```");
            assert_eq!(
                names(&Lesson::parse(&text).unwrap().steps[0]),
                expected,
                "{task}"
            );
        }
    }
}
