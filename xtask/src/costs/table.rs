//! Formats the recorded costs as two tables: the long parts, and each step's time to compile and to
//! run.

use super::{COMPILE, LONG, WHOLE};

struct Row<'a> {
    wall: f64,
    /// The CPU seconds, which are unknown for a single test and on Windows.
    cpu: Option<f64>,
    step: &'a str,
    part: &'a str,
}

impl<'a> Row<'a> {
    fn parse(line: &'a str) -> Option<Self> {
        let mut cells = line.splitn(4, '\t');
        Some(Self {
            wall: cells.next()?.parse().ok()?,
            cpu: cells.next()?.parse().ok(),
            step: cells.next()?,
            part: cells.next()?,
        })
    }
}

/// Formats both tables from the rows in `records`, each with the longest row first.
pub(super) fn cost_tables(records: &str) -> String {
    let mut rows: Vec<_> = records.lines().filter_map(Row::parse).collect();
    rows.sort_by(|one, other| other.wall.total_cmp(&one.wall));
    let (steps, parts): (Vec<_>, Vec<_>) = rows.iter().partition(|row| row.part == WHOLE);
    // The first table lists the long parts, and is left out if there are none.
    let mut text = String::new();
    for row in parts.iter().filter(|row| row.wall > LONG) {
        let times = cells(&[Some(row.wall), row.cpu]);
        text += &format!("{times}  {:<14} {}\n", row.step, row.part);
    }
    if !text.is_empty() {
        text = format!("   wall s    CPU s  step           part\n{text}\n");
    }
    text += "   wall s    CPU s  compile      run  step\n";
    // The second table splits each step's CPU time: whatever the compiler has not used counts as
    // running.
    for whole in steps {
        let builds = parts
            .iter()
            .filter(|row| row.step == whole.step && row.part.starts_with(COMPILE));
        let run = builds.fold(whole.cpu, |rest, build| Some(rest? - build.cpu?));
        let compile = whole.cpu.zip(run).map(|(total, run)| total - run);
        let times = cells(&[Some(whole.wall), whole.cpu, compile, run]);
        text += &format!("{times}  {}\n", whole.step);
    }
    text
}

fn cells(times: &[Option<f64>]) -> String {
    let cell = |time: &Option<f64>| match time {
        Some(seconds) => format!("{seconds:>9.1}"),
        None => format!("{:>9}", "-"),
    };
    times.iter().map(cell).collect()
}

#[cfg(test)]
mod tests {
    #[test]
    fn short_builds_count_for_their_step_and_only_long_parts_are_listed() {
        let records = "6\t8\trust\tcompile a\n1\t2\trust\tcompile b\n7\t-\trust\ttest c\n\
                       20\t30\trust\t(whole step)\n25\t4\tjs\t(whole step)\n";
        let expected = "   wall s    CPU s  step           part
      7.0        -  rust           test c
      6.0      8.0  rust           compile a

   wall s    CPU s  compile      run  step
     25.0      4.0      0.0      4.0  js
     20.0     30.0     10.0     20.0  rust
";
        assert_eq!(super::cost_tables(records), expected);
    }
}
