//! Tests that each kind of path selects its checks, and that `tests/changed.json` names only what
//! exists.

use super::*;
use xshell::cmd;

fn plan(path: &str) -> Plan {
    Plan::of(&[path]).unwrap()
}

#[test]
fn an_unknown_path_selects_the_quick_tier() {
    for path in [
        "new.txt",
        "Cargo.lock",
        "core/new/lib.rs",
        "tests/browser/gone.test.mjs",
    ] {
        let steps = plan(path).steps;
        assert!(
            steps::QUICK.iter().all(|step| steps.contains(*step)),
            "{path}"
        );
    }
}

#[test]
fn a_scene_selects_its_crate_the_model_its_lints_and_the_stage() {
    let plan = plan("web/scene/src/stage.rs");
    assert_eq!(Vec::from_iter(&plan.steps), ["clippy", "fmt", "tidy"]);
    let libraries = Vec::from_iter(&plan.libraries);
    assert_eq!(libraries, ["quorumscope-model", "quorumscope-scene"]);
    assert!(plan.browser.contains("stage"));
    assert!(plan.systems.is_empty() && !plan.programs.contains("it"));
}

#[test]
fn a_system_selects_itself_and_the_goldens_and_a_test_only_itself() {
    let system = &subjects::systems()[0];
    let source = plan(&format!("core/systems/{system}/src/lib.rs"));
    assert_eq!(Vec::from_iter(&source.systems), [system]);
    assert!(source.programs.contains("it") && source.libraries.contains("quorumscope-model"));
    let test = plan(&format!("core/systems/{system}/tests/{system}/main.rs"));
    assert!(test.systems == source.systems && test.programs.is_empty());
    assert_eq!(
        plan("tests/browser/share.test.mjs").to_string(),
        "steps: js tidy\nbrowser files: share\n"
    );
}

#[test]
fn the_sources_select_every_browser_file_of_the_development_page_and_nothing_that_is_gone() {
    let shell = project::shell().unwrap();
    let table = table().unwrap();
    let features = subjects::features()
        .into_iter()
        .map(|name| format!("web/src/features/{name}/"));
    let prefixes = table
        .keys()
        .flat_map(|list| list.split(' '))
        .map(String::from);
    let paths = Vec::from_iter(prefixes.chain(features));
    let has_file = |prefix: &str| {
        let (folder, start) = prefix.rsplit_once('/').unwrap_or((".", prefix));
        let mut entries = project::root()
            .join(folder)
            .read_dir()
            .expect(prefix)
            .flatten();
        entries.any(|entry| entry.file_name().to_string_lossy().starts_with(start))
    };
    for path in &paths {
        assert!(has_file(path), "{path}");
    }
    let all = Plan::of(&Vec::from_iter(paths.iter().map(String::as_str))).unwrap();
    let files = shell.read_dir("tests/browser").unwrap();
    let stems = files
        .iter()
        .filter_map(|file| file.file_name()?.to_str()?.strip_suffix(".test.mjs"));
    let slow = Names::from(browser_tests::SLOW_ONLY.map(String::from));
    assert_eq!(&all.browser | &slow, stems.map(String::from).collect());
    for module in &all.modules {
        assert!(exists(&format!("tests/tests/it/{module}.rs")), "{module}");
    }
    let metadata = cmd!(shell, "cargo metadata --no-deps --format-version=1")
        .read()
        .unwrap();
    for name in all.programs.iter().chain(&all.libraries).chain(&all.tools) {
        assert!(metadata.contains(&format!(r#""name":"{name}""#)), "{name}");
    }
    assert_eq!(steps::in_order(&all.steps).count(), all.steps.len());
    assert!(!all.steps.contains("weight") && !all.steps.contains("browser-gate"));
}
