//! `quorumscope soak`: runs random scenarios and reports the first failure.

use super::{Outcome, print};
use crate::soak::{Plan, audited, fault_free, light_load, search};
use clap::builder::{PossibleValuesParser, TypedValueParser};
use quorumscope_engine::audit::is_offered;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::model::workload::has_sizes;
use quorumscope_systems as systems;
use std::process::ExitCode;
use std::thread::available_parallelism;

#[derive(clap::Args)]
pub(crate) struct Args {
    /// Which scenarios to generate, and which properties to check
    #[arg(value_enum, default_value = "safety")]
    plan: Plan,
    /// The system to test. By default, every system that the plan supports is tested in turn
    #[arg(long, value_name = "SYSTEM", value_parser = system())]
    system: Option<&'static Spec>,
    /// With the plan `given`: choose all settings at random, inject no faults, and require liveness
    #[arg(long)]
    no_faults: bool,
    /// With the plan `given`: turn the audit on, and make any number of nodes Byzantine
    #[arg(long, conflicts_with = "no_faults")]
    audit: bool,
    /// With the plan `given`: limit the bandwidth, and require that a light load is served despite a fault
    #[arg(long, conflicts_with_all = ["no_faults", "audit"])]
    light_load: bool,
    /// Number of scenarios to generate
    #[arg(long, value_name = "N", default_value_t = 1000)]
    seeds: u64,
    /// Seed of the first scenario
    #[arg(long, value_name = "SEED", default_value_t = 0)]
    from: u64,
}

fn system() -> impl TypedValueParser<Value = &'static Spec> {
    let names = PossibleValuesParser::new(systems::names());
    names.try_map(|name| systems::find(&name).ok_or("unknown system"))
}

impl Args {
    pub(super) fn perform(self) -> Outcome {
        let Self {
            plan,
            system,
            no_faults,
            audit,
            light_load,
            seeds,
            from,
        } = self;
        // Reject the combinations of options that no generator supports.
        if system.is_some_and(|spec| !plan.supports(spec)) {
            let supported = systems::known()
                .into_iter()
                .filter(|spec| plan.supports(spec));
            let names: Vec<_> = supported.map(|spec| spec.name).collect();
            return Err(format!(
                "this plan supports only {}; `soak given` supports every system",
                names.join(", ")
            ));
        }
        if no_faults && plan != Plan::Given {
            return Err("only `soak given` supports `--no-faults`".into());
        }
        if audit && plan != Plan::Given {
            return Err("only `soak given` supports `--audit`".into());
        }
        if let Some(spec) = system.filter(|spec| audit && !is_offered(spec)) {
            return Err(format!("the system {} has no audit", spec.name));
        }
        if light_load && plan != Plan::Given {
            return Err("only `soak given` supports `--light-load`".into());
        }
        if let Some(spec) = system.filter(|spec| light_load && !has_sizes(spec.workload)) {
            return Err(format!("the system {} has no message sizes", spec.name));
        }
        // Without `--system`, test every system that suits the options.
        let mut specs = system.map_or_else(systems::known, |spec| vec![spec]);
        specs.retain(|spec| !audit || is_offered(spec));
        specs.retain(|spec| !light_load || has_sizes(spec.workload));
        let threads = available_parallelism().map_or(1, |count| count.get() as u64);
        let failure = if no_faults {
            fault_free::search(&specs, from, seeds, threads)
        } else if audit {
            audited::search(&specs, from, seeds, threads)
        } else if light_load {
            light_load::search(&specs, from, seeds, threads)
        } else {
            search(plan, &specs, from, seeds, threads)
        };
        if let Some(failure) = failure {
            eprintln!("scenario {}: {}", failure.seed, failure.description);
            print(|out| writeln!(out, "{}", failure.document))?;
            return Ok(ExitCode::from(1));
        }
        print(|out| {
            writeln!(
                out,
                "{seeds} scenarios from seed {from}: no violation found"
            )
        })?;
        Ok(ExitCode::SUCCESS)
    }
}
