//! Finds the codes, runs and programs that several students handed in, and tells copies from
//! coincidences.
//!
//! Equal runs are not always copied. A goal may have only one sensible solution, and a program may
//! barely differ from the lab's starter. Such runs are not flagged. A shared run with one student's
//! personal seed is flagged, however many students have it. Programs are compared by their tokens,
//! so changing comments or white space does not hide a copy.

use super::{Flag, Student, flag, tokens};
use crate::code::Marker;
use crate::lesson::Step;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::scenario::code::Code;
use quorumscope_export::link;
use std::collections::BTreeMap;

/// A shared run counts as an obvious solution rather than a copy if at least this many students
/// submitted it, and at least one student in [`COMMON_SHARE`].
const COMMON_COUNT: usize = 5;
const COMMON_SHARE: usize = 10;
/// The number of tokens beyond a lab's starter on which honest students often agree. This is about
/// three lines.
const OBVIOUS_TOKENS: usize = 40;

/// A run that several students handed in.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct SharedRun {
    /// The name of the step that the run solves.
    pub step: String,
    /// The indices of the students in the gradebook.
    pub students: Vec<usize>,
}

/// Flags identical result codes that contain a name, and equal names among students without an id.
pub(super) fn flag_codes(students: &mut [Student]) {
    let mut codes: BTreeMap<String, Vec<usize>> = BTreeMap::new();
    let mut names: BTreeMap<String, Vec<usize>> = BTreeMap::new();
    for (index, student) in students.iter().enumerate() {
        // Codes without a name are equal whenever the answers are, so they prove nothing.
        if let Some(code) = student
            .progress()
            .filter(|progress| !progress.who.trim().is_empty())
        {
            let code = code.to_value().to_string();
            codes.entry(code).or_default().push(index);
        }
        if let Some(name) = bare_name(student) {
            names.entry(name.into()).or_default().push(index);
        }
    }
    for group in codes.values().filter(|group| group.len() > 1) {
        flag_group(students, group, Flag::SameCode);
    }
    for index in names.values().filter(|group| group.len() > 1).flatten() {
        students[*index].flags.push(Flag::SameName);
    }
}

/// Flags students with identical runs, and returns those runs. Obvious solutions are not flagged.
pub(super) fn flag_runs(students: &mut [Student], marker: &mut Marker) -> Vec<SharedRun> {
    // Group the students by step, and then by their run or program.
    let mut steps: BTreeMap<String, BTreeMap<String, Vec<usize>>> = BTreeMap::new();
    for (index, student) in students.iter().enumerate() {
        for mark in &student.marks {
            if let Some(run) = run_of(student, &mark.step) {
                let runs = steps.entry(mark.step.clone()).or_default();
                let run = if marker.step(&mark.step).is_some_and(|step| step.is_lab()) {
                    format!("{:?}", program(&run))
                } else {
                    run.canonical().to_string()
                };
                runs.entry(run).or_default().push(index);
            }
        }
    }
    // Flag each group of students with the same run, unless that run is an obvious solution.
    let mut shared_runs = Vec::new();
    for (name, runs) in steps {
        let Some(step) = marker.step(&name).filter(|step| step.goal().is_some()) else {
            continue;
        };
        let submitter_count = runs.values().map(Vec::len).sum();
        for group in runs.into_values().filter(|group| group.len() > 1) {
            let members: Vec<&Student> = group.iter().map(|index| &students[*index]).collect();
            if is_suspect(&step, &name, &members, submitter_count) {
                flag_group(students, &group, |others| {
                    if step.is_lab() {
                        Flag::SameProgram(name.clone(), others)
                    } else {
                        Flag::SameRun(name.clone(), others)
                    }
                });
                shared_runs.push(SharedRun {
                    step: name.clone(),
                    students: group,
                });
            }
        }
    }
    shared_runs
}

/// Returns whether the identical run of `members` suggests copying. `class` is the number of
/// students who submitted any run for the step.
///
/// `name` is the step's name in codes, which differs from `step.name` for a retired step.
fn is_suspect(step: &Step, name: &str, members: &[&Student], class: usize) -> bool {
    let Some(run) = run_of(members[0], name) else {
        return false;
    };
    let first_name = bare_name(members[0]);
    if first_name.is_some() && members.iter().all(|member| bare_name(member) == first_name) {
        // Codes with the same name are most likely an earlier and a later code of one student.
        return false;
    }
    if step.is_lab() {
        return !is_nearly_starter(step, &run);
    }
    let mut codes = members.iter().filter_map(|member| member.progress());
    let has_personal_seed =
        codes.any(|code| !code.who.trim().is_empty() && code.owns_seed(name, run.seed));
    let is_common = members.len() >= COMMON_COUNT && members.len() * COMMON_SHARE >= class;
    has_personal_seed || !(is_common || is_forced(step, &run))
}

/// Returns whether a run leaves no room for choice: it adds no action to the given run, or it is
/// the lesson's own solution.
fn is_forced(step: &Step, run: &Scenario) -> bool {
    let given = step.runs.first().and_then(|given| given.scenario().ok());
    // Ignore the actions' node ids, which change with the cluster size.
    let actions = |scenario: &Scenario| -> Vec<_> {
        let script = scenario.script.iter();
        script
            .map(|action| (action.fault.name, action.at, action.until))
            .collect()
    };
    let equals_run = |solution: Scenario| {
        let solution = Scenario {
            seed: run.seed,
            ..solution.unannotated()
        };
        solution.canonical() == run.canonical()
    };
    given.is_some_and(|given| actions(&given) == actions(run))
        || step.solution().ok().flatten().is_some_and(equals_run)
}

/// Returns whether a program has hardly any tokens that the lab's starter lacks.
fn is_nearly_starter(step: &Step, run: &Scenario) -> bool {
    let given = step.runs.first().and_then(|given| given.scenario().ok());
    let mut surplus: BTreeMap<String, usize> = BTreeMap::new();
    for token in program(run).into_iter().flatten() {
        *surplus.entry(token).or_default() += 1;
    }
    for token in given.iter().flat_map(program).flatten() {
        let count = surplus.entry(token).or_default();
        *count = count.saturating_sub(1);
    }
    surplus.values().sum::<usize>() <= OBVIOUS_TOKENS
}

/// Returns the tokens of each non-empty file of a run's program. The files are sorted by their
/// tokens, so their names do not matter.
fn program(run: &Scenario) -> Vec<Vec<String>> {
    let code = run.code();
    let files = code.iter().flat_map(Code::files);
    let split = |(_, text): &(String, String)| -> Vec<String> {
        let text = text.replace("\r\n", "\n");
        tokens::tokenize(&text)
            .into_iter()
            .map(Into::into)
            .collect()
    };
    let mut files: Vec<_> = files
        .map(split)
        .filter(|tokens| !tokens.is_empty())
        .collect();
    files.sort();
    files
}

/// Returns a student's run for a step, without the titles and names that do not affect it.
fn run_of(student: &Student, step: &str) -> Option<Scenario> {
    let run = student.progress()?.steps.get(step)?.run.as_ref()?;
    Some(link::decode(run).ok()?.0.unannotated())
}

/// Returns the name of a student who has a code but no identifier.
fn bare_name(student: &Student) -> Option<&str> {
    let is_bare = student.progress().is_some() && student.id().is_empty();
    Some(student.name()).filter(|name| is_bare && !name.is_empty())
}

/// Gives each student of a group a flag that names the others.
fn flag_group(students: &mut [Student], group: &[usize], flag: impl Fn(String) -> Flag) {
    for index in group {
        let others = group.iter().filter(|other| *other != index);
        let others = others.map(|other| students[*other].label());
        let others = flag::list(others, group.len() - 1);
        students[*index].flags.push(flag(others));
    }
}
