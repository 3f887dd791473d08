//! A mutation fuzzer for the readers of workbooks, mail, lessons and queries.
//!
//! The arguments are the reader, the number of seconds, and the first seed. The fuzzer ends at a
//! panic, a stack overflow or an allocation beyond the cap.

use cap::Cap;
use quorumscope_course::intake;
use quorumscope_course::lesson::{Evaluation, Lesson};
use quorumscope_tests::files;
use quorumscope_tests::hand_ins::{docx, mail, open_document, xlsx};
use rand::rngs::Xoshiro256PlusPlus;
use rand::{RngExt, SeedableRng};
use std::alloc::System;
use std::io::{Cursor, Write};
use std::time::{Duration, Instant};
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

#[global_allocator]
static MEMORY: Cap<System> = Cap::new(System, 512 << 20);

/// The approximate size limit for repeated fragments; large enough to expose quadratic running
/// time.
const MAX_BYTES: usize = 200_000;
/// Fragments that mean something to one of the readers, separated by `¦`.
const FRAGMENTS: &str = "\n¦\r¦\t¦ ¦\0¦é¦İ¦😀¦\u{feff}¦\"¦'¦\\¦,¦;¦:¦.¦(¦)¦[¦]¦{¦}¦{{¦}}¦<¦>¦&¦%¦=¦-¦*¦/¦|¦$¦$$¦`¦\
    0¦-1¦1e999¦4294967296¦18446744073709551615¦<!--¦[^1]¦\n[^1]: ¦\n## ¦\n### ¦\n> ¦\n- ¦\n```¦\n---\n¦not ¦#r=1.";
/// Separates the names and contents of an archive's files in one text.
const SEPARATOR: &str = "\u{1e}";

/// Valid inputs, and a function that reads one and says whether it was understood.
type Target = (Vec<String>, Box<dyn Fn(&str) -> bool>);

fn mutated(samples: &[String], seed: u64) -> String {
    let rng = &mut Xoshiro256PlusPlus::seed_from_u64(seed);
    let fragments: Vec<&str> = FRAGMENTS.split('¦').collect();
    let [mut text, other] = [(); 2].map(|()| samples[rng.random_range(0..samples.len())].clone());
    for _ in 0..rng.random_range(1..4) {
        let mut range = tokens(&text, rng);
        let piece = match rng.random_range(0..5) {
            0 => "",
            1 => &text[range.clone()],
            2 => &other[tokens(&other, rng)],
            _ => fragments[rng.random_range(0..fragments.len())],
        };
        let piece = piece.repeat(match rng.random_range(0..100) {
            0 => MAX_BYTES / piece.len().max(1),
            1..10 => rng.random_range(2..200).min(MAX_BYTES / piece.len().max(1)),
            _ => 1,
        });
        if rng.random() {
            range.end = range.start;
        }
        text.replace_range(range, &piece);
    }
    text
}

/// Picks a random range of whole lines, tags, values or words.
fn tokens(text: &str, rng: &mut Xoshiro256PlusPlus) -> std::ops::Range<usize> {
    let delimiter = b"\n<>\" (.="[rng.random_range(0..8)];
    let find = |from: usize| (from..text.len()).find(|at| text.as_bytes()[*at] == delimiter);
    let after = |from: usize| find(from).map_or(text.len(), |at| at + 1);
    let start = find(rng.random_range(0..=text.len())).map_or(0, |at| at + 1);
    let end = (0..rng.random_range(0..8) / 2).fold(start, |at, _| after(at));
    start..if rng.random() {
        end
    } else {
        find(end).unwrap_or(end)
    }
}

fn has_code(file: &str, bytes: &[u8]) -> bool {
    let found = intake::read(file, bytes);
    found
        .iter()
        .any(|submission| matches!(submission.content, intake::Content::Code(..)))
}

fn workbooks(code: &str) -> Target {
    let samples = [
        xlsx(code),
        docx(code),
        open_document("spreadsheet", code),
        open_document("text", code),
    ];
    let samples = samples.map(|parts| {
        parts
            .iter()
            .flat_map(|part| [part.0, SEPARATOR, &part.1, SEPARATOR])
            .collect()
    });
    let read = |text: &str| {
        let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
        let options = SimpleFileOptions::default().compression_method(CompressionMethod::Stored);
        let pieces: Vec<&str> = text.split(SEPARATOR).collect();
        for [name, contents] in pieces.as_chunks().0 {
            if zip.start_file(format!("{name:.100}"), options).is_ok() {
                zip.write_all(contents.as_bytes()).expect("memory");
            }
        }
        zip.finish()
            .is_ok_and(|archive| has_code("a", archive.get_ref()))
    };
    (samples.into(), Box::new(read))
}

fn mails(code: &str) -> Target {
    let html = format!("<table><tr><td>s101</td><td><a href=\"{code}\">here</a></td></tr></table>");
    let printable = "text/plain; charset=utf-8\nContent-Transfer-Encoding: quoted-printable";
    let own = mail(
        "alternative",
        &[(printable, "J=C3=B6rg"), ("text/html", &html)],
    );
    let table = format!("name,id,code\nA B,s101,{code}\nC D,s102,\n");
    let forwarded = mail(
        "mixed",
        &[("message/rfc822", &own), ("text/csv; name=a.csv", &table)],
    );
    let mailbox = format!("From j@uni.example Mon Oct 12 09:14:00 2026\n{own}\n").repeat(2);
    (
        vec![own, forwarded, mailbox],
        Box::new(|text| has_code("a.eml", text.as_bytes())),
    )
}

fn chapters() -> Vec<String> {
    files::files(&["course"])
        .iter()
        .map(|file| files::read(file))
        .collect()
}

fn lessons() -> Target {
    let mut samples = Vec::new();
    for chapter in chapters() {
        let sections: Vec<&str> = chapter.split("\n## ").collect();
        samples.extend(
            sections[1..]
                .iter()
                .map(|step| format!("{}\n## {step}", sections[0])),
        );
    }
    (samples, Box::new(|text| Lesson::parse(text).is_ok()))
}

fn queries() -> Target {
    let course = chapters().concat();
    let shown = course
        .split("{{")
        .filter_map(|part| Some(part.split_once("}}")?.0));
    let claims = course
        .lines()
        .filter_map(|line| line.strip_prefix("  - "))
        .filter(|line| !line.contains(':'));
    let runs = ["raft", "pbft", "replication"].map(|name| {
        let lesson = Lesson::parse(&files::read(&format!("course/{name}.md"))).expect("a chapter");
        let mut run = Evaluation::of_learner(&lesson.steps[0], None).expect("a run");
        run.finish().expect("an outcome");
        run
    });
    let read = move |text: &str| runs.iter().any(|run| run.query(text).is_ok());
    (
        shown.chain(claims).map(String::from).collect(),
        Box::new(read),
    )
}

fn main() {
    let args: Vec<String> = std::env::args().skip(1).collect();
    let number = |at: usize| {
        args.get(at)
            .and_then(|argument| argument.parse::<u64>().ok())
    };
    let codes = files::read("tests/compat/codes-0.3.0.txt");
    let code = codes.lines().min_by_key(|line| line.len()).expect("a code");
    let (samples, read) = match args.first().map(String::as_str) {
        Some("workbooks") => workbooks(code),
        Some("mail") => mails(code),
        Some("lessons") => lessons(),
        Some("queries") => queries(),
        _ => return println!("name a reader: workbooks, mail, lessons or queries"),
    };
    let last = format!("{}/{}.txt", env!("CARGO_TARGET_TMPDIR"), args[0]);
    let start = Instant::now();
    let first = number(2).unwrap_or(0);
    let mut understood = 0;
    let mut slowest = Duration::from_millis(500);
    for seed in first.. {
        let text = mutated(&samples, seed);
        std::fs::write(&last, &text).expect("a writable folder");
        let before = Instant::now();
        understood += u64::from(read(&text));
        if before.elapsed() > slowest {
            slowest = before.elapsed();
            println!("seed {seed}: {} bytes took {slowest:.1?}", text.len());
        }
        if start.elapsed().as_secs() >= number(1).unwrap_or(10) {
            return println!("{} inputs, {understood} understood", seed - first + 1);
        }
    }
}
