//! Prints the marks of a class as plain text: a table of steps, a table of totals, and then
//! identical runs, flags and typed answers.

use crate::commands::style::plain;
use console::{Alignment, measure_text_width, pad_str};
use quorumscope_course::code::{Finding, Marker};
use quorumscope_course::gradebook::{Gradebook, Student};
use quorumscope_model::narration::answer;
use std::io::{self, Write};

/// The maximum width of a column, in characters. A longer cell overflows instead of widening its
/// column.
const WIDEST: usize = 40;

/// Writes the whole report for a gradebook.
pub(super) fn write(book: &Gradebook, marker: &mut Marker, out: &mut dyn Write) -> io::Result<()> {
    let head = ["who", "step", "result", "stars", "right", "tries", "id"];
    let mut steps = vec![head.map(String::from)];
    let mut totals = vec![["student", "id", "total", "from"].map(String::from)];
    for student in &book.students {
        let id = student.id();
        for (_, [step, result, stars, right, tries]) in student.rows() {
            let who = student.who().into();
            steps.push([who, step, result, stars, right, tries, id.into()]);
        }
        let total = match book.total(student) {
            Some(total) => format!("{total} of {}", book.possible()),
            None => "-".into(),
        };
        totals.push([student.name().into(), id.into(), total, student.places()]);
    }
    aligned(&steps, out)?;
    writeln!(out)?;
    aligned(&totals, out)?;
    let identical_runs = book.shared_runs.iter().map(|run| {
        let students = run
            .students
            .iter()
            .map(|student| book.students[*student].label());
        let students: Vec<String> = students.collect();
        format!("identical runs for {}: {}", run.step, students.join(", "))
    });
    paragraph(identical_runs, out)?;
    paragraph(book.students.iter().flat_map(flags), out)?;
    let students = book.students.iter();
    paragraph(students.flat_map(|student| answers(student, marker)), out)
}

fn flags(student: &Student) -> impl Iterator<Item = String> {
    let flags = student.flags.iter();
    flags.map(|flag| format!("flag for {}: {flag}", student.label()))
}

/// Returns one line for each answer that a student typed, in words where the step is known.
fn answers(student: &Student, marker: &mut Marker) -> Vec<String> {
    let typed = student.marks.iter().filter(|mark| !mark.typed.is_empty());
    let lines = typed.map(|mark| {
        // An answer from another version is printed as typed, because that version's run is not
        // known.
        let step = marker
            .step(&mark.step)
            .filter(|_| mark.finding != Finding::OtherVersion);
        let words = step.and_then(|step| answer::in_words(&step, student.progress_for(mark)?));
        let answer = words.as_ref().unwrap_or(&mark.typed);
        format!("{} on {}: {answer}", student.label(), mark.step)
    });
    lines.collect()
}

/// Writes an empty line followed by `lines`, or nothing if there are no lines.
fn paragraph(lines: impl Iterator<Item = String>, out: &mut dyn Write) -> io::Result<()> {
    for (index, line) in lines.enumerate() {
        let gap = if index == 0 { "\n" } else { "" };
        writeln!(out, "{gap}{}", plain(&line))?;
    }
    Ok(())
}

/// Writes rows as left-aligned columns.
fn aligned<const N: usize>(rows: &[[String; N]], out: &mut dyn Write) -> io::Result<()> {
    let widths: [usize; N] = std::array::from_fn(|column| {
        let widths = rows
            .iter()
            .map(|row| measure_text_width(&plain(&row[column])));
        widths.filter(|width| *width <= WIDEST).max().unwrap_or(0)
    });
    for row in rows {
        let mut line = String::new();
        for (cell, width) in row.iter().zip(widths) {
            line += &pad_str(&plain(cell), width, Alignment::Left, None);
            line += "  ";
        }
        writeln!(out, "{}", line.trim_end())?;
    }
    Ok(())
}
