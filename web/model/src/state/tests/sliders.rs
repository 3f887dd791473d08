//! Tests the main settings: their links, and their whole range in every system.

mod presets;

use super::*;
use crate::action::{Edit, History, Navigation, UiAction};
use crate::edit::setup::{Field, byzantine_nodes, check, latency, loss, opening_run, reconciled};
use crate::edit::sliders::{Move, Setup, Sliders};
use crate::edit::stops;
use crate::edit::typed_link::TypedLink;
use crate::state::settings;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::parameter::{self, ParameterType};
use quorumscope_engine::model::workload;
use quorumscope_engine::replay::slices::finish;
use quorumscope_explain::outcome::{self, OutcomeKind};
use quorumscope_export::{link, source};
use quorumscope_systems as systems;
use quorumscope_testkit::sample;

fn slide(page: &mut Page, change: Move) {
    drag(page, change);
    page.act(UiAction::LeaveField);
    await_limit(page);
}

fn drag(page: &mut Page, change: Move) {
    page.act(Action::Edit(Edit::moving("nodes", change)));
}

fn await_limit(page: &mut Page) {
    while settings::is_searching(&page.state) {
        page.frame();
    }
}

fn ms(latency: u64) -> Move {
    Move::Latency(Span::from_ms(latency))
}

fn query(page: &Page) -> &str {
    page.state.address.url.trim_start_matches(SITE)
}

#[test]
fn the_sliders_write_one_link_in_any_order() {
    let mut moves = [Move::Size(7), Move::Traitors(2), ms(100)];
    for turn in 0..6 {
        let mut page = Page::open("");
        assert_eq!(query(&page), "");
        moves.swap(1, turn % 2 * 2);
        moves
            .iter()
            .for_each(|change| slide(&mut page, change.clone()));
        assert_eq!(query(&page), "?n=7&f=2&attack=two-faced&latency=100");
        assert_eq!(page.reload().state.view.scenario, page.state.view.scenario);
    }
}

#[test]
fn a_link_keeps_its_kind_of_traitors_and_its_range() {
    for (link, moved) in [
        ("?n=7&f=2", "?n=7&f=1&behaviour=silent&latency=5..15"),
        (
            "?f=0&attack=silent&latency=5",
            "?f=1&attack=silent&latency=10",
        ),
    ] {
        let mut page = Page::open(link);
        for change in [Move::Traitors(0), ms(10), Move::Traitors(1)] {
            slide(&mut page, change);
        }
        assert_eq!(query(&page), moved);
    }
}

#[test]
fn a_reload_plays_a_slower_network_at_the_same_speed() {
    let mut page = Page::open("?preset=paxos-two-values");
    slide(&mut page, ms(500));
    assert_eq!(query(&page), "?preset=paxos-two-values&latency=500");
    assert_eq!(
        page.reload().state.view.clock.speed,
        page.state.view.clock.speed
    );
}

#[test]
#[ignore = "slow tier"]
fn moving_back_restores_the_run() {
    let script = json!({ "script": [{ "do": "partition", "groups": [[0, 1, 4], [2, 3]] }] });
    let mut links = vec![
        "?embed=1&view=stage,overview&n=7&f=2&behaviour=two-faced".into(),
        link_to(&script, &LinkExtras::default()),
    ];
    let openings = systems::known().into_iter().map(opening_run);
    links.extend(openings.map(|opening| address::link(&opening, None).unwrap()));
    for link in links {
        let mut page = Page::open_in(&Browser::slow(), &link);
        let run = Rc::clone(&page.state.view.scenario);
        let role = run.spec.main_role();
        for change in [
            Move::Size(2),
            ms(7),
            Move::Traitors(0),
            Move::Loss(10),
            Move::Size(9),
            ms(1),
        ] {
            slide(&mut page, change);
        }
        assert_eq!(
            page.state.view.scenario.membership.count(role),
            run.spec.roles[role].bounds.1.min(9),
            "{}",
            run.spec.name
        );
        for change in [
            Move::Size(run.membership.count(role)),
            Move::Loss(loss(&run)),
            Move::Traitors(byzantine_nodes(&run).len()),
            Move::Latency(latency::mean(&run.latency)),
        ] {
            slide(&mut page, change);
        }
        assert_eq!(page.state.view.scenario.canonical(), run.canonical());
    }
}

#[test]
fn only_a_limit_that_nobody_chose_follows_the_sliders() {
    let mut page = Page::open("?timeout=60000");
    slide(&mut page, ms(1000));
    assert!(query(&page).contains("until=40000"), "{}", query(&page));
    let mut reloaded = page.reload();
    slide(&mut reloaded, ms(40));
    assert!(!query(&reloaded).contains("until"));
    let mut page = Page::open("?timeout=60000&until=9000");
    slide(&mut page, ms(1000));
    assert!(query(&page).contains("until=9000"));
}

#[test]
#[ignore = "slow tier"]
fn every_main_setting_of_every_system_moves_back() {
    let mut wrong = Vec::new();
    for opening in systems::known().into_iter().map(opening_run) {
        let link = address::link(&opening, None).unwrap();
        for field in Field::primary(&opening) {
            for leaves_field in [false, true] {
                let mut page = Page::open_in(&Browser::slow(), &link);
                let step = if leaves_field { slide } else { drag };
                for change in positions(&opening, field).into_iter().take(3) {
                    step(&mut page, change);
                }
                let back = way_back(&page.state.view.scenario, &opening, field);
                slide(&mut page, back);
                let view = &page.state.view;
                if view.scenario.canonical() != opening.canonical()
                    || view.can_undo && !leaves_field
                {
                    wrong.push(format!("{field:?}, {leaves_field}: {}", query(&page)));
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

/// Returns the move back to the position that a slider had in the `opening` run. A logarithmic
/// slider can give only the values of its stops.
fn way_back(run: &Scenario, opening: &Scenario, field: Field) -> Move {
    let stop_at = |value: f64| {
        let mut scale = stops::Scale::default();
        let position = stops::position(&scale.stops(0.0, 2000.0, value), value);
        scale.stops(0.0, 2000.0, 1.0)[position]
    };
    let other = |args: &parameter::Args| {
        let value = args.0.get(field.name(run.spec)).cloned();
        Move::Other(with_value(run, field, value).into())
    };
    match field {
        Field::Count(role) => Move::Size(stop_at(opening.membership.count(role).into()) as u16),
        Field::Byzantine => Move::Traitors(byzantine_nodes(opening).len()),
        Field::Latency => {
            let mean = stop_at(latency::mean(&opening.latency).ms());
            Move::Latency(Span((mean * 1000.0).round() as u64))
        }
        Field::Loss => Move::Loss(loss(opening)),
        Field::Workload(_) => other(&opening.workload),
        _ => other(&opening.settings),
    }
}

#[test]
fn a_setting_that_a_small_cluster_rules_out_returns_with_the_size() {
    let mut page = Page::open("?protocol=store&n=5&r=5");
    let run = Rc::clone(&page.state.view.scenario);
    slide(&mut page, Move::Size(4));
    assert!(query(&page).ends_with("store&n=4"), "{}", query(&page));
    slide(&mut page, Move::Size(5));
    assert_eq!(page.state.view.scenario, run);
}

#[test]
fn a_reload_without_traitors_keeps_their_behaviour() {
    for link in ["?f=1&attack=silent", "?f=1&behaviour=two-faced"] {
        let mut page = Page::open(link);
        let run = Rc::clone(&page.state.view.scenario);
        slide(&mut page, Move::Traitors(0));
        let in_another_tab = Page::open(query(&page));
        page.act(UiAction::OpenPanel(crate::ui::Panel::Faults));
        assert!(query(&page).contains("#s="));
        for mut page in [in_another_tab, page.reload()] {
            slide(&mut page, Move::Traitors(1));
            assert_eq!(page.state.view.scenario.canonical(), run.canonical());
        }
    }
}

#[test]
fn the_limit_is_found_in_frames_without_an_undo_step_or_a_restart() {
    let mut page = Page::open_in(&Browser::slow(), "?timeout=60000");
    let run = Rc::clone(&page.state.view.scenario);
    drag(&mut page, ms(1000));
    assert_eq!(page.state.view.scenario.until, run.until);
    assert!(page.state.is_updating() && page.state.needs_frame());
    page.act(Navigation::Seek(Time(500_000)));
    await_limit(&mut page);
    assert_eq!(page.state.view.scenario.until, Time(40_000_000));
    assert!(page.state.view.clock.playing && page.now() >= Time(500_000));
    page.act(History::Undo);
    assert!(page.state.view.scenario == run && !page.state.view.can_undo);
}

#[test]
fn the_limit_does_not_depend_on_the_timing() {
    let journey = |browser: Rc<Browser>, frames: usize| {
        let mut page = Page::open_in(&browser, "?timeout=60000");
        for latency in [2000, 10, 1000] {
            drag(&mut page, ms(latency));
            (0..frames).for_each(|_| page.frame());
        }
        page.settle();
        let at_rest = query(&page).to_owned();
        drag(&mut page, ms(2000));
        (0..frames).for_each(|_| page.frame());
        page.act(crash(1));
        await_limit(&mut page);
        (at_rest, page.state.view.scenario.until)
    };
    let expected = journey(Rc::default(), 1);
    for frames in [0, 1, 30] {
        assert_eq!(journey(Browser::slow(), frames), expected);
    }
}

/// Returns the run with another value for a setting of its system or workload.
fn with_value(run: &Scenario, field: Field, value: Option<parameter::Value>) -> Scenario {
    let spec = run.spec;
    let name = field.name(run.spec);
    let mut next = run.clone();
    match field {
        Field::Workload(_) => {
            next.workload = parameter::with(spec.workload, &run.workload, name, value);
        }
        _ => next.settings = spec.with(&run.settings, name, value),
    }
    reconciled(next, name)
}

/// Returns the positions of a main setting: all of a short range, or samples of a long range
/// including its ends.
fn positions(run: &Scenario, field: Field) -> Vec<Move> {
    let spec = run.spec;
    let name = field.name(run.spec);
    let takes = match field {
        Field::Count(role) => {
            let (min, max) = spec.roles[role].bounds;
            assert_eq!(role, spec.main_role());
            return (min..=10)
                .chain([16, 31])
                .filter(|size| *size <= max)
                .map(Move::Size)
                .collect();
        }
        Field::Byzantine => return (0..=run.servers().into()).map(Move::Traitors).collect(),
        Field::Latency => return [1, 5, 20, 60, 100, 200, 500, 1000, 2000].map(ms).into(),
        Field::Loss => return [10, 50, 100, 200, 300].map(Move::Loss).into(),
        Field::Workload(index) => spec.workload[index].value_type,
        Field::System(index) => spec.parameters[index].value_type,
        _ => unreachable!("{name} is no main setting"),
    };
    let values: Vec<parameter::Value> = match takes {
        ParameterType::Flag => [false, true].map(parameter::Value::Flag).into(),
        ParameterType::Choice(names) => names.iter().copied().map(parameter::Value::Name).collect(),
        ParameterType::Number { min, max } => {
            let all = [0, 1, 2, 3, 4, 10, 50, 99, 300, 1000].into_iter();
            all.filter(|number| (min..=max).contains(number))
                .map(parameter::Value::Number)
                .collect()
        }
        ParameterType::Span | ParameterType::Period => [1, 10, 100, 500, 2000, 10_000, 60_000]
            .map(|millis| parameter::Value::Span(Span::from_ms(millis)))
            .into(),
        _ => Vec::new(),
    };
    let set = |value| with_value(run, field, Some(value));
    // A field refuses a value that the other settings rule out.
    let valid = values
        .into_iter()
        .map(set)
        .filter(|changed| check(changed).is_ok());
    valid.map(|changed| Move::Other(changed.into())).collect()
}

/// The reasons for which a protocol itself stalls: a bivalent vote, a round trip that outlasts the
/// interval of synchronisation, a program that does not know its workload, and traitors that
/// withhold the votes for a quorum.
const STALLS: [&str; 4] = [
    "needs a traitor's vote",
    "may decide = 0 or 1",
    "No time reply arrives",
    "There is no handler",
];

/// Returns what is wrong with the link or the outcome of a slider's position, if anything.
fn objection(setup: &Setup, run: &Scenario) -> Option<String> {
    let guess = || Some(TypedLink::guess(run, None)?.query());
    let Some(query) = setup.to_query().or_else(guess) else {
        return Some(format!("no link for {}", run.canonical()));
    };
    let file = query[1..].replace('&', "\n").replace('=', ": ");
    if link::open(&query).unwrap().0 != *run || source::scenario(&file).as_ref() != Ok(run) {
        return Some(format!("{query} is another run as a file"));
    }
    let world = outcome::finished(run, u64::MAX).unwrap();
    let kind = outcome::kind_of(&*world);
    let longer = Scenario {
        until: Time(run.until.0 * 64),
        ..run.clone()
    };
    let rests_later =
        || outcome::finished(&longer, 20_000).is_some_and(|ended| ended.now() < longer.until);
    let says = || outcome::explain_blocking(&*world).unwrap().text();
    let is_wrong = match kind {
        OutcomeKind::OutOfTime => true,
        OutcomeKind::Stuck => {
            let figures = world.visuals().headline().figures.into_iter();
            let mut shown = figures
                .map(|figure| format!("{} = {}", figure.label, figure.value.full))
                .chain([says()]);
            !shown.any(|text| STALLS.iter().any(|stall| text.contains(stall)))
        }
        _ => {
            kind > OutcomeKind::Recovered
                && world.now() >= run.until
                && !run.spec.is_programmable()
                && rests_later()
        }
    };
    is_wrong.then(|| format!("{query} {kind:?}: {}", says()))
}

/// Returns the setup and the run after a move, with their final time limit.
fn moved(setup: Option<&Setup>, run: &Scenario, change: &Move) -> (Setup, Scenario) {
    let sliders = Sliders {
        setup,
        ..Sliders::default()
    };
    let edited = sliders.moved(run, change).unwrap();
    let mut setup = edited.setup.unwrap();
    let mut run = edited.scenario;
    run.until = edited.search.map_or(run.until, finish);
    setup.limit.until = run.until;
    (setup, run)
}

#[test]
#[ignore = "slow tier"]
fn every_position_has_a_link_and_a_result_of_the_protocol() {
    let mut objections = Vec::new();
    for opening in systems::known().into_iter().map(opening_run) {
        for field in Field::primary(&opening) {
            let mut kept = None;
            for change in sample::part(opening.spec.name, positions(&opening, field)) {
                let (setup, dragged) = moved(kept.as_ref(), &opening, &change);
                let (_, at_once) = moved(None, &opening, &change);
                assert_eq!(dragged.canonical(), at_once.canonical());
                objections.extend(objection(&setup, &dragged));
                kept = Some(setup);
            }
        }
    }
    assert!(objections.is_empty(), "{objections:#?}");
}

#[test]
fn the_generals_m_follows_the_slider_and_stays_out_of_the_link() {
    for form in ["attack", "behaviour"] {
        let link = |f| format!("?preset=four-generals-liar&n=11&f={f}&{form}=split");
        let mut page = Page::open(&link(3));
        for (f, m) in [(2, None), (3, Some(3))] {
            slide(&mut page, Move::Traitors(f));
            assert_eq!(page.state.view.scenario.settings.number("m"), m);
            assert_eq!(query(&page), link(f));
        }
    }
}

#[test]
fn the_generals_m_follows_the_algorithm() {
    let link = "?preset=four-generals-liar&f=2&attack=split";
    let mut page = Page::open(link);
    for (algorithm, m, words) in [("sm", Some(2), "&algorithm=sm"), ("om", None, "")] {
        let mut run = Scenario::clone(&page.state.view.scenario);
        run.settings = run.spec.with(
            &run.settings,
            "algorithm",
            Some(parameter::Value::Name(algorithm)),
        );
        slide(&mut page, Move::Other(Box::new(run)));
        assert_eq!(page.state.view.scenario.settings.number("m"), m);
        assert_eq!(query(&page), [link, words].concat());
    }
}

#[test]
fn no_main_setting_of_a_preset_shows_another_value_than_the_only_one_that_it_takes() {
    let mut fixed = Vec::new();
    for preset in systems::presets::known() {
        let run = preset.scenario();
        for field in Field::primary(&run) {
            if matches!(field, Field::System(_))
                && let [Move::Other(only)] = &positions(&run, field)[..]
                && let Some(shown) = run.settings.0.get(field.name(run.spec))
                && only.settings.0.get(field.name(run.spec)) != Some(shown)
            {
                fixed.push((preset.name, field.name(run.spec)));
            }
        }
    }
    assert_eq!(fixed, []);
}

/// Returns the run for each position of a main setting.
fn runs_of(run: &Scenario, field: Field) -> Vec<Scenario> {
    let moved = |change| Some(Sliders::default().moved(run, &change).ok()?.scenario);
    let all = positions(run, field).into_iter();
    all.filter_map(moved).collect()
}

/// Returns whether some position of a main setting gives another trace. Most do within the first
/// steps.
fn changes_the_run(run: &Scenario, field: Field) -> bool {
    let moved = runs_of(run, field);
    [300, 30_000].into_iter().any(|steps| {
        let beginning = |run: &Scenario| {
            let mut world = quorumscope_engine::world::open(run);
            world.run_until(Time::NEVER, steps);
            world.trace_hash()
        };
        let trace = beginning(run);
        let differs = |other: &Scenario| beginning(other) != trace;
        moved.iter().any(differs)
    })
}

#[test]
#[ignore = "slow tier"]
fn every_main_setting_of_every_preset_changes_its_run_alone_or_with_a_neighbour() {
    let mut inert = Vec::new();
    for preset in systems::presets::known() {
        let run = preset.scenario();
        let mut fields = Field::main(&run);
        // `positions` has only the main role's sizes, and no rate for a closed loop.
        fields.retain(|field| match *field {
            Field::Count(role) => role == run.spec.main_role(),
            Field::Workload(_) => workload::applies(&run.workload, field.name(run.spec)),
            _ => true,
        });
        // Another number of nodes is always another run, even if the script leaves them idle.
        for &field in fields
            .iter()
            .filter(|field| !field.sizes_the_cluster(run.spec))
        {
            let near = |other: &Field| runs_of(&run, *other).into_iter().take(4);
            let neighbours = fields.iter().flat_map(near);
            let mut runs = std::iter::once(run.clone()).chain(neighbours);
            if !runs.any(|run| changes_the_run(&run, field)) {
                inert.push((preset.name, field.name(run.spec)));
            }
        }
    }
    assert_eq!(inert, []);
}

#[test]
fn a_setting_of_another_mode_or_of_an_absent_node_is_no_main_setting() {
    for (preset, expected) in [
        ("two-primaries", ["replicas", "latency", "loss"]),
        ("second-opinion", ["beat_ms", "loss", "latency"]),
        ("pick-a-machine", ["servers", "rate_per_s", "latency"]),
    ] {
        let run = systems::presets::find(preset).unwrap().scenario();
        let fields = Field::primary(&run).into_iter();
        let names = Vec::from_iter(fields.map(|field| field.name(run.spec)));
        assert_eq!(names, expected, "{preset}");
    }
}

#[test]
fn a_setting_that_the_run_never_uses_is_no_main_setting_but_a_link_can_name_it() {
    for (preset, name, value) in [
        ("rpc-lost-request", "duplicate_table", "disk"),
        ("stand-ins", "r", "3"),
        ("one-line", "coherence", "lease"),
        ("chord-repair", "routing", "recursive"),
        ("chord-repair", "fingers", "false"),
        ("nakamoto-fork", "attacker_percent", "40"),
    ] {
        let page = super::figure::open(&format!("?preset={preset}&{name}={value}&figure={name}"));
        let view = &page.state.view;
        let field = Field::named(view.scenario.spec, name).unwrap();
        assert!(!Field::main(&view.scenario).contains(&field), "{preset}");
        assert_eq!(view.figure.as_ref().unwrap().fields, [field], "{preset}");
        let stated = view.scenario.to_value()["settings"][name].to_string();
        assert_eq!(stated.trim_matches('"'), value, "{preset}");
    }
}

#[test]
fn the_setting_that_has_the_bound_stays_in_view() {
    let page = Page::open("?preset=nakamoto-attacker&attacker=1");
    let run = &page.state.view.scenario;
    let bound = page.state.view.bound().unwrap();
    assert!(bound.description.contains("which is honest"), "{bound:?}");
    let mut names = Field::primary(run).into_iter();
    assert!(names.any(|field| field.name(run.spec) == bound.setting));
}

#[test]
fn an_input_text_replaces_only_the_settings_of_generated_input() {
    let replaced = |run: &Scenario| {
        let mut fields = Field::all(run.spec);
        fields.retain(|field| field.is_replaced_by_text(run));
        Vec::from_iter(fields.iter().map(|field| field.name(run.spec)))
    };
    let run = systems::presets::find("deer-bear-river")
        .unwrap()
        .scenario();
    assert_eq!(replaced(&run), ["blocks", "words"]);
    assert_eq!(replaced(&Scenario::of(run.spec)), [""; 0]);
}

#[test]
fn the_time_limit_follows_the_text_of_a_demo() {
    let mut page = Page::open("?preset=parallelism&n=3");
    let paste = |run: &Scenario| {
        let text = parameter::Value::text(&"to be or not\n".repeat(54));
        Scenario {
            settings: run.spec.with(&run.settings, "text", Some(text)),
            ..run.clone()
        }
    };
    page.act(Action::Edit(Edit::of_field("text".into(), Box::new(paste))));
    page.act(UiAction::LeaveField);
    await_limit(&mut page);
    let pasted = Scenario::clone(&page.state.view.scenario);
    let world = super::experiments::finished(&pasted);
    let job_time = quorumscope_engine::declarations::demo::find_demo(&pasted)
        .unwrap()
        .sliders[0]
        .figures[0];
    assert!((job_time.measure)(&*world).is_some());
    assert_eq!(*Page::open(query(&page)).state.view.scenario, pasted);
}
