//! Moves the main settings of a frame, and checks the comparison that the frame shows at rest.

mod harm;
mod laws;

use super::*;
use crate::action::{Action, Change, Edit, External};
use crate::address::{self, options::options};
use crate::edit::by_hand::Intervention;
use crate::edit::setup::{byzantine_nodes, check, latency, opening_run, reconciled, with_count};
use crate::edit::sliders::{Move, Sliders};
use crate::state::features::{captions, links, outcome, stories};
use crate::state::startup::Startup;
use crate::state::{Environment, State, editing, update};
use quorumscope_engine::declarations::demo;
use quorumscope_engine::declarations::metric::DROPPED;
use quorumscope_engine::model::parameter::{self, ParameterType, Value};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::registry;
use quorumscope_engine::replay::slices::finish;
use quorumscope_export::link::{query_of, read_over};
use quorumscope_scene::theme::Theme;
use quorumscope_systems as systems;

struct Address(String);

impl Environment for Address {
    fn now_ms(&self) -> f64 {
        0.0
    }
    fn address(&self) -> String {
        self.0.clone()
    }
    fn entry_state(&self) -> Option<String> {
        None
    }
    fn stored(&self, _: &str) -> Option<String> {
        None
    }
    fn is_framed(&self) -> bool {
        false
    }
    fn device_memory(&self) -> Option<f64> {
        None
    }
    fn prefers_reduced_motion(&self) -> bool {
        false
    }
    fn theme(&self) -> Theme {
        Theme::Light
    }
}

struct SliderPage {
    state: State,
    baseline: Baseline,
    wall: f64,
}

impl SliderPage {
    fn open(query: &str) -> Self {
        let url = format!("https://quorumscope.example/?embed=1&view=stage,overview&{query}");
        let browser = Rc::new(Address(url.clone()));
        let startup = Startup::of(options(&query_of(&url)), address::read(&url), &*browser);
        let mut state = State::new(startup, browser);
        state.install(0, &links::Links);
        state.install(1, &editing::Editing);
        state.install(2, &outcome::Explaining);
        state.install(3, &stories::StoryController);
        state.install(4, &captions::Captions);
        drop(update(&mut state, External::FeaturesChanged.into()));
        Self {
            baseline: Baseline::new(&state.view),
            state,
            wall: 0.0,
        }
    }

    fn act(&mut self, action: Action) -> Option<Moved> {
        drop(update(&mut self.state, action));
        self.baseline.follow(&self.state.view)
    }

    fn slide(&mut self, id: &'static str, change: Move) -> &mut Self {
        self.act(Action::Edit(Edit::moving(id, change)));
        self
    }

    fn crash(&mut self, node: u16) {
        self.act(Change::ByHand(Intervention::Toggle(Some(NodeId(node)))).into());
    }

    fn at_rest(&mut self) -> Option<String> {
        for _ in 0..5_000 {
            self.wall += 100.0;
            let moved = self.act(External::Frame(self.wall).into());
            if !self.state.needs_frame() {
                return finish(moved?.describe());
            }
        }
        panic!("the frame never comes to rest");
    }
}

#[test]
fn the_rest_compares_with_the_previous_rest_and_not_with_a_drag() {
    let mut frame = SliderPage::open("latency=40");
    let ms = |millis| Move::Latency(Span::from_ms(millis));
    assert_eq!(frame.at_rest(), None);
    frame.slide("mean-latency", ms(70));
    for (id, change, expected) in [
        (
            "mean-latency",
            ms(100),
            "First response time: 500 ms, was 200 ms",
        ),
        (
            "mean-latency",
            ms(20),
            "First response time: 100 ms, was 500 ms",
        ),
        (
            "nodes",
            Move::Size(7),
            "Messages until first response: 92, was 29",
        ),
    ] {
        assert_eq!(frame.slide(id, change).at_rest().unwrap(), expected);
    }
    frame.crash(1);
    assert_eq!(
        frame.at_rest().unwrap(),
        "Mean latency: 100 ms, as without the fault"
    );
}

#[test]
fn a_move_that_extends_the_time_limit_has_its_figure() {
    let mut frame = SliderPage::open("latency=40&timeout=60000");
    frame.slide("mean-latency", Move::Latency(Span::from_ms(1000)));
    assert!(frame.at_rest().unwrap().ends_with("was 200 ms"));
    assert_eq!(frame.state.view.scenario.until, Time(40_000_000));
}

#[test]
fn a_traitor_is_not_credited_with_the_requests_of_an_added_client() {
    for spec in systems::known() {
        let run = Rc::new(crate::edit::setup::opening_run(spec));
        if Field::primary(&run).contains(&Field::Byzantine) && !spec.workload.is_empty() {
            let world = finish(Point::End.replay(&run)).unwrap();
            let all = readings(&*world, Point::End, Field::Byzantine);
            assert_eq!(all[0].kind, Measure::MeanLatency, "{}", spec.name);
        }
    }
}

/// Returns the id of a field's control, and a move to another position.
fn another_position(run: &Scenario, field: Field) -> (&'static str, Move) {
    let spec = run.spec;
    let name = field.name(run.spec);
    let (takes, args) = match field {
        Field::Count(role) if role == spec.main_role() => {
            return ("nodes", Move::Size(run.membership.count(role) + 2));
        }
        Field::Count(role) => {
            return (
                name,
                Move::Other(with_count(run, role, run.membership.count(role) + 1).into()),
            );
        }
        Field::Byzantine => {
            return (
                "traitors",
                Move::Traitors(byzantine_nodes(run).is_empty().into()),
            );
        }
        Field::Latency => {
            return (
                "mean-latency",
                Move::Latency(latency::mean(&run.latency).times(2)),
            );
        }
        Field::Loss => return (name, Move::Loss(200)),
        Field::Workload(index) => (spec.workload[index].value_type, &run.workload),
        Field::System(index) => (spec.parameters[index].value_type, &run.settings),
        _ => unreachable!("{name} is no main setting"),
    };
    let number = args.number(name).unwrap_or(1);
    let values: Vec<Value> = match takes {
        ParameterType::Flag => vec![Value::Flag(!args.flag(name))],
        ParameterType::Choice(names) => names.iter().copied().map(Value::Name).collect(),
        ParameterType::Number { .. } => [number * 2, number + 1, number / 2]
            .map(Value::Number)
            .into(),
        _ => [
            args.span(name).unwrap_or(Span(0)).times(2),
            Span::from_ms(100),
        ]
        .map(Value::Span)
        .into(),
    };
    let mut runs = values.into_iter().map(|value| {
        let mut next = run.clone();
        match field {
            Field::Workload(_) => {
                next.workload = parameter::with(spec.workload, args, name, Some(value));
            }
            _ => next.settings = spec.with(args, name, Some(value)),
        }
        reconciled(next, name)
    });
    let next = runs.find(|changed| field.differs(changed, run) && check(changed).is_ok());
    (name, Move::Other(next.expect(name).into()))
}

#[test]
#[ignore = "slow tier"]
fn every_main_setting_of_every_system_has_a_figure() {
    let mut wrong = Vec::new();
    for spec in systems::known() {
        let run = Rc::new(cured(&opening_run(spec)));
        for field in Field::main(&run) {
            let mut frame = SliderPage::open("");
            frame.act(Change::Watch(Rc::clone(&run)).into());
            frame.baseline = Baseline::new(&frame.state.view);
            let (id, change) = another_position(&run, field);
            let says = frame.slide(id, change).at_rest();
            let view = &frame.state.view;
            let agrees = frame
                .baseline
                .follow(view)
                .filter(|moved| !moved.is_pair())
                .is_none_or(|moved| {
                    let (point, replayed) = finish(moved.replay()).unwrap();
                    readings(&*replayed, point, field)
                        == view
                            .reader
                            .with_world(|world| readings(world, point, field))
                });
            let is_told = field == Field::Byzantine && view.reader.with_world(violation).is_some();
            let line = format!("{} {id}: {says:?}", spec.name);
            println!("{line}");
            if says.is_some() == is_told || !agrees || line.contains("–, as before") {
                wrong.push(line);
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

/// Returns a demo with its first slider one step up, because its other sliders depend on that.
/// Other runs are returned unchanged.
fn cured(run: &Scenario) -> Scenario {
    demo::find_demo(run).map_or_else(
        || run.clone(),
        |demo| demo.sliders[0].with(run, demo.sliders[0].values[1]),
    )
}

/// Returns a run with the parameters of a link applied to it.
fn over(run: &Scenario, query: &str) -> Scenario {
    let (changed, problems) = read_over(run, &query_of(&format!("?{query}")));
    assert!(
        problems.is_empty() && changed != *run,
        "{query}: {problems:?}"
    );
    changed
}

/// Returns the mean of each metric over ten seeds, including a few metrics that every system has.
fn means(run: &Scenario) -> Vec<(&'static str, f64)> {
    let worlds = (1..=10).map(|seed| {
        finish(Point::End.replay(&Scenario {
            seed,
            ..run.clone()
        }))
        .unwrap()
    });
    let worlds = Vec::from_iter(worlds);
    let mean = |measure: fn(&dyn World) -> Option<f64>| {
        let values = Vec::from_iter(worlds.iter().filter_map(|world| measure(&**world)));
        values.iter().sum::<f64>() / values.len() as f64
    };
    let own = registry::system(run.spec.name)
        .metrics()
        .iter()
        .map(|metric| (metric.name, mean(metric.measure)));
    Vec::from_iter(own.chain([
        ("last_event_ms", mean(|world| Some(world.now().ms()))),
        ("lost", mean(DROPPED.measure)),
        (
            "sent",
            mean(|world| Some(world.stats().total_sent() as f64)),
        ),
        (
            "violations",
            mean(|world| Some(violation(world).is_some().into())),
        ),
    ]))
}

#[test]
#[ignore = "slow tier"]
fn every_main_setting_moves_its_run_in_the_stated_direction() {
    let path = concat!(
        env!("CARGO_MANIFEST_DIR"),
        "/src/view/slider/directions.txt"
    );
    let stated = std::fs::read_to_string(path).unwrap();
    let mut wrong = Vec::new();
    let runs = systems::known().into_iter().flat_map(|spec| {
        let demos = registry::system(spec.name).demos().iter().skip(1);
        let demos = demos.map(|demo| {
            (
                demo.name,
                systems::presets::find(demo.name).unwrap().scenario(),
            )
        });
        demos.chain([(spec.name, opening_run(spec))])
    });
    for (name, opening) in runs {
        for field in Field::main(&opening) {
            let case = format!("{name} {}:", field.name(opening.spec));
            let line = stated
                .lines()
                .find_map(|line| line.strip_prefix(&case))
                .unwrap_or("");
            let option = |key: &str| line.split("; ").find_map(|part| part.strip_prefix(key));
            let run =
                option("given ").map_or_else(|| opening.clone(), |query| over(&opening, query));
            let usual = || {
                Sliders::default()
                    .moved(&run, &another_position(&run, field).1)
                    .unwrap()
                    .scenario
            };
            let moved = option("to ").map_or_else(usual, |query| over(&run, query));
            let claims = line.split("; ").next().unwrap();
            let changes = means(&run).into_iter().zip(means(&moved));
            let found = Vec::from_iter(changes.filter_map(|((metric, before), (_, after))| {
                Some(format!(
                    "{metric} {}",
                    ["falls", "stays", "rises"][(after.partial_cmp(&before)? as i8 + 1) as usize]
                ))
            }));
            if !claims
                .split(',')
                .all(|claim| found.iter().any(|effect| effect == claim.trim()))
            {
                wrong.push(format!("{case} {}", found.join(", ")));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_move_reports_its_gain_and_its_price_over_whole_runs() {
    let mut frame = SliderPage::open("preset=scaling");
    assert_eq!(
        frame.slide("servers", Move::Size(3)).at_rest().unwrap(),
        "Failed requests: 0, was 34 · Cores to pay for: 3, was 1"
    );
    for spec in systems::known() {
        let run = Scenario::of(spec);
        let is_declared = registry::system(spec.name).figures().is_some();
        assert_eq!(
            Presentation::of(&run).figures("latency").is_some(),
            is_declared,
            "{}",
            spec.name
        );
        assert_ne!(
            Field::primary(&run).contains(&Field::Byzantine),
            is_declared,
            "{}",
            spec.name
        );
    }
}

#[test]
fn a_total_is_not_compared_with_a_run_that_had_less_work() {
    let run = |query: &str| address::read(query).unwrap().scenario;
    let field = Field::named(run("?preset=parallelism").spec, "replication").unwrap();
    let line = |newer: Scenario| {
        let runs = [run("?preset=parallelism&n=4&replication=3"), newer].map(Rc::new);
        finish(whole_runs::compared(&runs, field, None)).unwrap()
    };
    let mut newer = run("?preset=parallelism&n=4&replication=2");
    assert!(line(newer.clone()).contains("Replicas on disk"));
    let job = serde_json::json!({ "at_ms": 4000, "do": "request" });
    newer.script = crate::edit::setup::parse_actions(&[job], &newer).unwrap();
    assert!(line(newer).starts_with("Job completion time"));
}

#[test]
fn every_slider_of_a_demo_gives_the_same_mean_of_a_metric() {
    let line = |name: &str, queries: [&str; 2]| {
        let runs = queries.map(|query| Rc::new(address::read(query).unwrap().scenario));
        let field = Field::named(runs[0].spec, name).unwrap();
        let line = finish(whole_runs::compared(&runs, field, None)).unwrap();
        let mut parts = line.split(" · ");
        let stale = parts.find_map(|part| part.strip_prefix("Stale reads (24 runs): "));
        let (now, before) = stale
            .and_then(|values| values.split_once(", was "))
            .expect(&line);
        [now, before].map(String::from)
    };
    let with_writes = "?preset=caching&edges=3&reads_per_mille=800";
    let [shown, _] = line("reads_per_mille", ["?preset=caching&edges=3", with_writes]);
    let [_, former] = line(
        "edges",
        [with_writes, "?preset=caching&reads_per_mille=800"],
    );
    assert_eq!(former, shown);
}
