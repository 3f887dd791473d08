//! The release tools. `cargo xtask` compiles and runs them when a task needs the shipped page.

mod archive;
mod cli;
mod downloads;
mod exports;
mod github;
mod isolation;
mod licences;
mod merge;
mod packing;
mod page;
mod previews;
mod programs;
mod scorm;
mod single;
mod sitemap;
mod split;
mod sums;
mod table;
mod visits;
mod weekly;
mod weight;

use anyhow::Result;
use clap::Parser;
use page::Purpose;

#[derive(Parser)]
#[command(bin_name = "cargo xtask")]
enum Task {
    /// Build the shipped page into dist/
    Build,
    /// Build it unless it is up to date
    Fresh,
    /// Likewise, without optimizing the worker
    ForGate,
    /// Check its download size limits, and that systems stay in their own parts
    Weight,
    /// Add the manual and a preview page for each preset to it
    Previews { url: String },
    /// Put what people download into release/
    Downloads { url: Option<String> },
    /// Build target/echo.html and its SCORM packages
    Echo,
    /// Build all that the browser tests of the slow tier open
    ForTests,
    /// Test the downloads in release/ again
    TestDownloads,
    /// Pack the command line into release/, and test the archive
    Archive(cli::Build),
    /// Regenerate the licence notices
    Licences,
    /// Run one of the weekly checks
    #[command(subcommand)]
    Weekly(weekly::WeeklyStep),
    /// Publish on GitHub
    #[command(subcommand)]
    Github(github::ReleaseStep),
}

fn main() -> Result<()> {
    match Task::parse() {
        Task::Build => page::build(Purpose::Publishing).and_then(|()| page::add_figures(None)),
        Task::Fresh => page::fresh(Purpose::Publishing),
        Task::ForGate => page::fresh(Purpose::Gate),
        Task::Weight => {
            page::fresh(Purpose::Gate)?;
            let rows = weight::weigh(&split::needs()?)?;
            weight::print(&rows);
            isolation::check()?;
            weight::check(&rows)
        }
        Task::Previews { url } => downloads::published_site(Some(&url)),
        Task::Downloads { url } => downloads::release(url.as_deref()),
        Task::TestDownloads => downloads::test(),
        Task::Archive(build) => cli::release(&build),
        Task::Licences => licences::update(),
        Task::Weekly(step) => weekly::run(step),
        Task::Github(step) => github::run(step),
        Task::Echo => downloads::with_echo(),
        Task::ForTests => downloads::published_site(None).and_then(|()| downloads::with_echo()),
    }
}
