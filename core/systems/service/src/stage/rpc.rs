//! What the stage shows of remote procedure calls: the balance, executions and duplicate table.

use super::super::Service;
use super::super::server::{Procedure, Server, Storage};
use super::clients::Traffic;
use super::{Run, settings};
use quorumscope_engine::drawing::stage::{HeadlineMetric, Row, Text};
use quorumscope_engine::model::protocol::{DiskState, NodeId, Op};
use quorumscope_engine::t;

/// Formats a call as a program would write it, such as `add(10)`. Returns `None` if the run has no
/// remote procedure.
pub(super) fn call(run: &Run<'_>, op: Op) -> Option<String> {
    let procedure = settings(run).procedure?;
    let argument = Procedure::argument(op, run.membership());
    Some(match procedure {
        _ if op.read => "get()".into(),
        Procedure::Add => format!("add({argument})"),
        Procedure::Set => format!("set({argument})"),
    })
}

/// Returns the rows for a server's balance and its duplicate table, if it has them. A crashed
/// server shows what is on its disk.
pub(super) fn rows(run: &Run<'_>, node: NodeId, server: &Server) -> Vec<Row> {
    let settings = settings(run);
    let mut rows = Vec::new();
    let is_down = !run.world.node_status(node).up;
    let on_disk = is_down.then(|| server.account.recovered(DiskState::Everything));
    let contents = &on_disk.as_ref().unwrap_or(&server.account).current;
    if settings.procedure.is_some() {
        let balance = contents.balance;
        let count = server.counters.processed;
        let executions = Text::from(t!("{count:# execution|# executions}", count));
        rows.push(Row::Line(
            Text::from(t!("balance {balance}", balance)).or(balance.to_string()),
            executions.or(format!("{count}×")).observed(),
        ));
    }
    if let Some(storage) = settings.duplicate_table {
        let label = match storage {
            Storage::Memory => t!("table in memory"),
            Storage::Disk => t!("table on disk"),
        };
        let entries = match (contents.latest, contents.entries) {
            (None, _) => t!("no calls").into(),
            (Some(op), 1) => op.to_string(),
            (Some(op), _) => format!("…, {op}"),
        };
        let entries = Text::from(entries).or(contents.entries.to_string());
        rows.push(Row::Line(Text::from(label).or(t!("table")), entries));
    }
    rows
}

/// Returns the headline's title, which names the mechanisms in use.
pub(super) fn title(run: &Run<'_>) -> Text {
    let title = match (settings(run).attempts, settings(run).duplicate_table) {
        (1, _) => t!("RPC without retries"),
        (_, None) => t!("RPC with retries"),
        (_, Some(_)) => t!("RPC with a duplicate table"),
    };
    Text::from(title).or(t!("RPC"))
}

/// Returns the headline's figures, which compare calls with executions.
pub(super) fn figures(run: &Run<'_>, clients: &[NodeId], traffic: &Traffic) -> Vec<HeadlineMetric> {
    let calls: usize = clients
        .iter()
        .map(|node| run.world.request_count(*node))
        .sum();
    let executions = run.nodes.iter().map(|node| match node {
        Service::Server(server) => server.counters.processed,
        _ => 0,
    });
    let number = |count: u64| Text::from(count.to_string());
    let failed = traffic.total.failed;
    vec![
        HeadlineMetric::new(t!("calls made"), number(calls as u64)),
        HeadlineMetric::new(t!("executions"), number(executions.sum()).observed()),
        HeadlineMetric::new(t!("retries"), number(traffic.total.retries)),
        HeadlineMetric::new(t!("failed"), number(failed).bad_if(failed > 0)),
    ]
}
