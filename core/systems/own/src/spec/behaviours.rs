//! The Byzantine behaviours that a server can have.
//!
//! The simulator knows nothing about the user's protocol, so it cannot forge that protocol's
//! messages. The behaviours therefore either treat messages as opaque, or run a second program that
//! the user writes.

use crate::spec::settings::ECHO;
use quorumscope_engine::base::json::unknown;
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::fault::Behaviour;
use quorumscope_engine::fault::behaviours::{self, DELAY, REPLAY, SILENT, WITHHOLD};
use quorumscope_engine::model::parameter::{Args, DefaultValue, Parameter, ParameterType};
use quorumscope_engine::primitives::membership::NodeFilter;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::scenario::code::Code;
use quorumscope_engine::text;
use serde_json::Value;

/// The file that the behaviour `program` runs by default.
const DEFAULT_FILE: &str = "traitor.js";
/// The text of the default file, used if the code lacks that file. `MAIN` stands for the path of
/// the main file.
const DEFAULT_TEXT: &str = include_str!("../traitor.js.txt");

/// All behaviours. A search prefers the first ones.
pub(super) const ALL: &[&Behaviour] = &[
    &TWO_FACED,
    &PROGRAM,
    &SILENT.nodes(NodeFilter::Serving),
    &WITHHOLD.nodes(NodeFilter::Serving),
    &DELAY.nodes(NodeFilter::Serving),
    &REPLAY.nodes(NodeFilter::Serving),
];

/// The engine's two-faced behaviour, with only its first argument, `camps`. The others are not
/// needed, because here the twins get different values from the same client.
const TWO_FACED: Behaviour = behaviours::TWO_FACED
    .description(
        "Runs one copy of the program for each group of correct servers. Each further copy gets \
         other values in its client's requests.",
    )
    .parameters(behaviours::TWO_FACED.parameters.split_at(1).0);

const PROGRAM: Behaviour = Behaviour::strategy("program")
    .title("Second program")
    .misdeed("{Who} {who:was a traitor|were traitors} and ran another program.")
    .description("Runs another file of the code in place of the main file.")
    .parameters(&[Parameter::new("file", ParameterType::TEXT)
        .title("File")
        .description(
            "The file of the code that it runs. The default file is added if it is missing.",
        )
        .default_value(DefaultValue::Nothing)]);

/// Returns the file that an action makes a server run, or `None` unless its behaviour is `program`.
pub(crate) fn file_of(args: &Args) -> Option<&'static str> {
    let is_program = args.name("behaviour") == Some(PROGRAM.name);
    is_program.then(|| args.name("file").unwrap_or(DEFAULT_FILE))
}

/// Adds the example traitor to the code, if `file` is the default file and is missing.
pub(crate) fn with_file(code: Code, file: &str) -> Code {
    if file != DEFAULT_FILE || code.files().iter().any(|(name, _)| name == file) {
        return code;
    }
    let path = |name: &str| Value::from(format!("./{name}")).to_string();
    let mut files = code.files().to_vec();
    // If the main file is in a folder, the user's traitor may be beside it.
    let folder = code.main().rsplit_once('/').unwrap_or_default().0;
    let beside = format!("{folder}/{file}");
    let text = if files.iter().any(|(name, _)| *name == beside) {
        format!("import({});", path(&beside))
    } else {
        DEFAULT_TEXT.replace("MAIN", &path(code.main()))
    };
    files.push((file.into(), text));
    Code::new(code.main(), files)
}

/// Adds the example traitor to the code, if the script needs it.
pub(super) fn with_default_file(scenario: &Scenario, code: Code) -> Code {
    let files = scenario
        .script
        .iter()
        .filter_map(|action| file_of(&action.args));
    files.fold(code, with_file)
}

/// Rejects a traitor whose file is not in the code.
pub(super) fn check_files(scenario: &Scenario) -> Result<(), Problem> {
    for (index, action) in scenario.script.iter().enumerate() {
        let Some(file) = file_of(&action.args) else {
            continue;
        };
        let code = with_file(Code::of(&scenario.settings, ECHO), file);
        let names = Vec::from_iter(code.files().iter().map(|(name, _)| name.as_str()));
        if !names.contains(&file) {
            let why = unknown(text!("file"), file, &names);
            return Err(Problem::new(format!("script[{index}].file"), why));
        }
    }
    Ok(())
}
