//! Tests the setting `f` on top of a preset with traitors.

use super::*;

#[test]
fn f_in_a_link_or_a_file_moves_the_slider_of_a_preset_with_traitors() {
    let mut tried = 0;
    let mut wrong = Vec::new();
    for preset in systems::presets::known() {
        let run = preset.scenario();
        let name = preset.name;
        let own = byzantine_nodes(&run).len();
        if own == 0 {
            continue;
        }
        let setup = Setup::from_query(&vec![("preset".into(), name.into())], &run);
        let sliders = Sliders {
            setup: setup.as_ref(),
            ..Sliders::default()
        };
        for f in 0..=(own + 1).min(run.servers().into()) {
            let mut slid = sliders.moved(&run, &Move::Traitors(f)).unwrap().scenario;
            // Only the page searches for a time limit.
            slid.until = run.until;
            let linked = link::open(&format!("?preset={name}&f={f}")).unwrap().0;
            let filed = source::scenario(&format!("preset: {name}\nf: {f}")).unwrap();
            let warnings = link::warnings(&format!("?preset={name}&f={f}"), run.spec);
            let lacks_silently = byzantine_nodes(&linked).len() < f && warnings.is_empty();
            if linked != slid || filed != slid || lacks_silently {
                wrong.push(format!("{name}, f = {f}"));
            }
            tried += 1;
        }
    }
    assert!(wrong.is_empty() && tried > 100, "of {tried}: {wrong:?}");
}

#[test]
fn the_slider_continues_from_the_f_of_a_link() {
    let mut from_preset = Page::open("?preset=lying-primary&n=7");
    slide(&mut from_preset, Move::Traitors(3));
    assert_eq!(
        query(&from_preset),
        "?preset=lying-primary&n=7&f=3&attack=two-faced"
    );
    for f in 0..3 {
        let mut page = Page::open(&format!("?preset=lying-primary&n=7&f={f}"));
        slide(&mut page, Move::Traitors(3));
        assert_eq!(query(&page), query(&from_preset), "from f = {f}");
    }
}

#[test]
fn f_in_a_file_leaves_the_traitors_that_its_author_adds() {
    let file = "preset: lying-primary\nn: 7\nf: 2\n\
        faults: [{do: corrupt, node: 4, behaviour: silent}]";
    let traitors = byzantine_nodes(&source::scenario(file).unwrap());
    let behaviours = Vec::from_iter(traitors.iter().map(|(_, behaviour)| *behaviour));
    assert_eq!(behaviours, ["two-faced", "silent", "two-faced"]);
}

#[test]
fn clients_that_the_kept_attack_overrules_get_a_warning() {
    let warnings = |query| link::warnings(query, systems::first());
    assert_eq!(
        warnings("?preset=lying-primary&f=2&clients=1"),
        ["The attack sets the number of clients to 2."]
    );
    assert_eq!(warnings("?preset=lying-primary&f=99"), [""; 0]);
}

/// Makes a move in the same way as the control of a field does.
fn operate(page: &mut Page, field: Field, change: Move) {
    let id = field.name(page.state.view.scenario.spec);
    let edit = match change {
        Move::Other(run) => Edit::of_field(id.into(), Box::new(move |_| (*run).clone())),
        change => Edit::moving(id, change),
    };
    page.act(Action::Edit(edit));
    page.act(UiAction::LeaveField);
    await_limit(page);
}

#[test]
#[ignore = "slow tier"]
fn each_slider_of_an_opening_preset_moves_back_to_that_preset() {
    let mut wrong = Vec::new();
    for opening in systems::known().into_iter().map(opening_run) {
        let Some(preset) = systems::presets::matching(&opening) else {
            continue;
        };
        for field in Field::main(&opening) {
            for change in positions(&opening, field).into_iter().step_by(2).take(3) {
                let mut page = Page::open(&format!("?preset={}&autoplay=0", preset.name));
                operate(&mut page, field, change);
                let moved = query(&page).to_owned();
                let back = way_back(&page.state.view.scenario, &opening, field);
                operate(&mut page, field, back);
                if page.state.view.scenario.canonical() != opening.canonical() {
                    wrong.push(format!("{field:?}: {moved}, and then {}", query(&page)));
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}
