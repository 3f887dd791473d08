//! Runs an exercise for each system, which was written with a textbook's vocabulary rather than
//! from the reference.

use quorumscope_engine::world::open;
use quorumscope_export::source;
use quorumscope_systems as systems;

/// Each exercise follows a line `=== SYSTEM`.
const EXERCISES: &str = include_str!("textbook.txt");

/// The prefix of a line about a text that has no single meaning. The line continues with
/// `[words of the error, the text, its replacement]`.
const REFUSED: &str = "# refused: ";

#[test]
fn every_exercise_runs_or_is_told_what_to_change() {
    for spec in systems::ALL.iter().map(|system| system.spec) {
        let mut exercises = EXERCISES.split("=== ");
        let found =
            exercises.find_map(|exercise| exercise.strip_prefix(spec.name)?.strip_prefix('\n'));
        let mut parts = found.expect(spec.name).split(REFUSED);
        let mut text = String::from(parts.next().unwrap());
        for correction in parts {
            let [words, old, new]: [String; 3] = serde_json::from_str(correction).unwrap();
            let error = source::scenario(&text).expect_err(&text).to_string();
            assert!(error.contains(&words), "{text}: {error}");
            text = text.replace(&old, &new);
        }
        let scenario = source::scenario(&text).unwrap_or_else(|error| panic!("{text}: {error}"));
        assert_eq!(scenario.spec.name, spec.name);
        let mut world = open(&scenario);
        world.run_until(scenario.until, 1000);
        assert!(world.stats().events() > 0, "{text}");
    }
}
