//! Result codes are found in the files that learning management systems and mail programs write.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use quorumscope_course::code;
use quorumscope_course::intake::{Content, Submission, read};
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::link::{self, LinkExtras};
use quorumscope_tests::files;
use std::io::{Cursor, Write};
use zip::ZipWriter;
use zip::write::SimpleFileOptions;

mod containers;

const ANONYMOUS: [&str; 3] = ["||Ada Brook", "||Jörg Müßig", "||Chen Wei"];
const CLASS: [&str; 4] = [
    "s101|Ada Brook|Ada Brook",
    "s102|Jörg Müßig|Jörg Müßig",
    "s104|Dee Fox|missing",
    "s103|Chen Wei|Chen Wei",
];

/// Returns the result codes (exported progress) of Ada Brook, Jörg Müßig and Chen Wei, with the
/// `#r=` prefix.
fn codes() -> [String; 3] {
    let text = files::read("tests/compat/codes-0.3.0.txt");
    let mut lines = text.lines();
    [(); 3].map(|()| lines.next().expect("three codes").into())
}

/// Formats a submission as `id|name|content`. For a result code, `content` is the student name in
/// it.
fn brief(submission: &Submission) -> String {
    let content = match &submission.content {
        Content::Code(progress, _) => progress.who.as_str(),
        Content::Unreadable(cause) => cause,
        _ => "missing",
    };
    let [id, name] =
        [&submission.id, &submission.name].map(|field| field.as_deref().unwrap_or_default());
    format!("{id}|{name}|{content}")
}

fn found(file: &str, bytes: impl AsRef<[u8]>) -> Vec<String> {
    read(file, bytes.as_ref()).iter().map(brief).collect()
}

#[track_caller]
fn assert_unreadable(bytes: impl AsRef<[u8]>, cause: &str) {
    let found = found("file", bytes);
    assert!(found.len() == 1 && found[0].contains(cause), "{found:?}");
}

fn wrap(text: &str, width: usize, gap: &str) -> String {
    let lines = text.as_bytes().chunks(width).map(String::from_utf8_lossy);
    lines.collect::<Vec<_>>().join(gap)
}

fn zipped(files: &[(&str, &[u8])]) -> Vec<u8> {
    let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, bytes) in files {
        let options = SimpleFileOptions::default();
        zip.start_file(*name, options).expect("a new name");
        zip.write_all(bytes).expect("memory");
    }
    zip.finish().expect("memory").into_inner()
}

/// Returns the rows of [`CLASS`], separated by commas: first name, last name, id and code.
fn class() -> String {
    let [a, b, c] = codes();
    format!("Ada,Brook,s101,{a}\nJörg,Müßig,s102,{b}\nDee,Fox,s104,-\nChen,Wei,s103,{c}\n")
}

#[test]
fn a_table_is_read_with_any_separator_encoding_header_and_line_end() {
    let headers = [
        "",
        "First name,Last name,ID number,Response 1\n",
        "Week 4\n\nVORNAME,NAME,MATRIKEL-NR.,CODE\n,,,\n",
        "nombre,apellido(s),número de id,Pega tu código (#r=1.abc…)\n",
    ];
    for header in headers {
        for separator in [",", ";", "\t", "|", " ; "] {
            for end in ["\n", "\r\n", "\r", "\n\n"] {
                let text = format!("{header}{}Overall average,,,7\n", class());
                let text = text.replace(',', separator).replace('\n', end);
                let marked = format!("\u{feff}{text}");
                let utf16 = marked.encode_utf16().flat_map(u16::to_le_bytes).collect();
                for bytes in [text.clone().into_bytes(), marked.into_bytes(), utf16] {
                    assert_eq!(found("a.csv", bytes), CLASS, "{text}");
                }
            }
        }
    }
}

#[test]
fn the_identifying_columns_and_the_line_are_kept() {
    let [a, ..] = codes();
    let text = format!(
        "name,id,sis_id,answer,score\n\nPoints Possible,,,,1\n\"Fox, Dee\",901,,\"No,\nsorry\",0\n\
         \"Brook, Ada\",900,s101,\"<p>Mine, \"\"{a}\"\".</p>\",1\n\"Brook, Ada\",900,s101,yes,1\n"
    );
    let expected = ["901|Fox, Dee|missing", "s101|Brook, Ada|Ada Brook"];
    assert_eq!(found("a.csv", &text), expected);
    let all = read("a.csv", text.as_bytes());
    assert_eq!([all[0].row, all[1].row], [Some(4), Some(6)]);
    let columns = [("name", "Brook, Ada"), ("id", "900"), ("sis_id", "s101")];
    assert_eq!(all[1].columns, columns.map(|(a, b)| (a.into(), b.into())));
}

#[test]
fn a_code_is_found_in_sentences_quotes_and_links() {
    let forms: [fn(&str) -> String; 9] = [
        |code| format!("\"{code}\""),
        |code| format!("Hi, my code is {code}. Thanks, and see you in week 1."),
        |code| format!("here {} it is", &code[3..]),
        |code| format!("{code}Thanks"),
        |code| format!("<https://uni.example/sim/{code}>"),
        |code| format!("https://filter.example/?url=sim%23r%3D{}&x=1", &code[3..]),
        |code| format!("see <a href=\"x/{code}\">x/{}…</a>", &code[..50]),
        |code| wrap(code, 30, "\u{200b}"),
        |code| wrap(code, 30, " "),
    ];
    for form in forms {
        let text = codes().map(|code| form(&code)).join("\n");
        assert_eq!(found("a.txt", &text), ANONYMOUS, "{text}");
    }
    let [a, b, _] = codes();
    let text = format!("s101 Ada Brook: {a}\nJörg Müßig {b}");
    let expected = [CLASS[0], "|Jörg Müßig|Jörg Müßig"];
    assert_eq!(found("a.txt", text), expected);
}

#[test]
fn a_code_may_be_wrapped_at_any_column() {
    let (progress, _) = code::decode(&codes()[0]).unwrap();
    let current = format!("{}{}", code::MARK, code::encode(&progress));
    for width in 1..=80 {
        for gap in ["\n", "\r\n> > ", "=\r\n"] {
            let [_, b, c] = codes();
            let wrapped = [&current, &b, &c].map(|code| wrap(code, width, gap));
            let text = wrapped.join("\nregards\n");
            assert_eq!(found("a.txt", &text), ANONYMOUS, "{text}");
        }
    }
}

#[test]
fn a_cut_code_is_named_as_cut_and_affects_no_other() {
    let [a, b, c] = codes();
    for length in 6..b.len() - 6 {
        let text = format!("id,code\ns101,{a}\ns102,\"{}\ns103,\"{c}\"\n", &b[..length]);
        let all = found("a.csv", text);
        let cut = format!("s102||the code is cut short after {length} characters");
        assert!(all.len() == 3 && all[1].starts_with(&cut), "{all:?}");
        assert_eq!([&all[0], &all[2]], ["s101||Ada Brook", "s103||Chen Wei"]);
    }
    assert_unreadable(wrap(&b[..150], 72, "\n"), "cut short after 150");
    assert_unreadable(&b[3..203], "cut short after 200");
}

#[test]
fn other_faults_are_named_by_their_cause() {
    let [a, ..] = codes();
    let run = link::fragment(&Scenario::default(), &LinkExtras::default()).unwrap();
    assert_unreadable(&run, "a link to a run");
    assert_eq!(found("a", format!("{run} {a}")), [ANONYMOUS[0]]);
    assert_unreadable(format!("{}AAAA{}", &a[..200], &a[204..]), "damaged");
    assert_unreadable(a.to_uppercase(), "one case");
    assert_unreadable(a.replace("#r=1.", "#r=2."), "newer");
    assert_unreadable("%PDF-1.7", "PDF");
    assert_unreadable(b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR\0\0", "not a text");
    for nothing in ["", "\n\n", "Codes, week 1. They begin with #r=1. Thanks"] {
        assert_eq!(found("a", nothing), [""; 0]);
    }
}

#[test]
fn a_file_with_an_invalid_byte_names_nobody_and_says_where_it_is() {
    let latin: Vec<u8> = class().chars().map(|letter| letter as u8).collect();
    let marked = [b"\xef\xbb\xbf", &latin[..]].concat();
    for bytes in [latin, marked] {
        let found = found("a.csv", bytes);
        assert!(
            found.len() == 1 && found[0].contains("line 2 "),
            "{found:?}"
        );
    }
}

#[test]
fn a_declared_charset_is_used_in_a_mail_and_in_a_page() {
    let [code, ..] = codes();
    for (label, bytes, name) in [
        ("GB2312", &b"\xd1\xa7\xc9\xfa"[..], "学生"),
        ("Shift_JIS", b"\x8a\x77\x90\xb6", "学生"),
        ("windows-1250", b"\xa3ukasz", "Łukasz"),
    ] {
        let expected = [format!("s@uni.example|{name}|Ada Brook")];
        let sender = format!("=?{label}?B?{}?= <s@uni.example>", STANDARD.encode(bytes));
        let mail = format!("From: {sender}\r\nContent-Type: text/plain\r\n\r\n{code}\r\n");
        assert_eq!(found("a.eml", mail), expected);
        for declaration in [
            format!("<meta charset='{label}'>"),
            format!("<META http-equiv=Content-Type content=\"text/html; charset={label}\">"),
        ] {
            let start = format!("<html>{declaration}<table><tr><th>Name<th>Email<th>Code<tr><td>");
            let end = format!("<td>s@uni.example<td>{code}</table>");
            let page = [start.as_bytes(), bytes, end.as_bytes()].concat();
            assert_eq!(found("a.html", page), expected, "{declaration}");
        }
    }
    assert_unreadable(b"<meta charset=utf-8><p>M\xfcller", "not UTF-8");
}

#[test]
fn a_letter_in_another_encoding_matters_only_where_it_names_a_student() {
    let [code, ..] = codes();
    let file = |start: &[u8]| [start, code.as_bytes()].concat();
    for start in [&b"Viele Gr\xfc\xdfe\r\n"[..], b"meine L\xf6sung: "] {
        assert_eq!(found("s100231.txt", file(start)), ["s100231||Ada Brook"]);
    }
    for start in [&b"s101 \xa3ukasz Nowak: "[..], b"ID,L\xf6sung\ns101,"] {
        assert_unreadable(file(start), "not UTF-8");
    }
}

#[test]
fn html_is_read_as_its_text_and_its_tables() {
    let rows = class()
        .replace(',', "</p></td>\n<td><p>")
        .replace('ö', "&ouml;");
    let rows = rows
        .replace("\nJ", "<tr><td>J")
        .replace("\nDee", "<tr><td>Dee");
    let rows = rows.replace("\nChen", "</td></tr>\n<tr><td>Chen");
    let head = "<tr><th>First name<th>Surname<th>Username<th>Answer";
    let page = format!("<!DOCTYPE html><style>p {{}}</style><table>{head}<tr><td>{rows}</table>");
    assert_eq!(found("a.html", page), CLASS);
    for gap in ["<wbr>", "<br />\n", "</span>&shy;<span>", "</p><p>"] {
        let page = codes().map(|code| format!("<p>{}</p>", wrap(&code, 50, gap)));
        assert_eq!(found("a.html", page.concat()), ANONYMOUS, "{gap}");
    }
}

#[test]
fn a_path_names_the_student() {
    let [a, b, _] = codes();
    for (path, person) in [
        ("x/Ada B_55_assignsubmission_file/s99999.txt", "55|Ada B"),
        ("x\\brookada_LATE_900_123456_code.txt", "900|brookada"),
        ("brookada_900_text.html", "900|brookada"),
        ("Week 4_ab_attempt_2026-10-12-09-14-00.txt", "ab|"),
        ("Ada Brook_s100231.txt", "s100231|Ada Brook"),
        ("s100231/code.txt", "s100231|"),
        ("20261012/code.txt", "|"),
        ("export_20261012_091400_all.txt", "|"),
    ] {
        assert_eq!(found(path, &a), [format!("{person}|Ada Brook")], "{path}");
    }
    assert_eq!(found("cs10101.txt", format!("{a}\n{b}")), ANONYMOUS[..2]);
}

#[test]
fn an_archive_is_read_file_by_file() {
    let [a, b, _] = codes();
    let inner = zipped(&[("code.txt", b.as_bytes())]);
    let zip = zipped(&[
        ("Jörg_2_assignsubmission_file/work.zip", &inner),
        ("Ada_1_assignsubmission_file/code.txt", a.as_bytes()),
        ("Ada_1_assignsubmission_onlinetext/a.html", b"<p>Attached"),
        ("Dee_3_assignsubmission_onlinetext/a.html", b"<p>Sorry"),
        ("__MACOSX/._code.txt", b"\0\x05\x16\x07\xff"),
    ]);
    let expected = ["1|Ada|Ada Brook", "3|Dee|missing", "2|Jörg|Jörg Müßig"];
    assert_eq!(found("all.zip", &zip), expected);
    let path = "all.zip/Jörg_2_assignsubmission_file/work.zip/code.txt";
    assert_eq!(read("all.zip", &zip)[2].file, path);
    assert_unreadable(&zip[..30], "damaged or cut short");
}

#[test]
fn limits_are_named_and_spare_the_other_files() {
    let [a, ..] = codes();
    let nested = (0..5).fold(a.clone().into_bytes(), |inner, _| zipped(&[("z", &inner)]));
    assert_unreadable(nested, "more than 4 archives");
    assert_unreadable(vec![b'a'; (16 << 20) + 1], "larger than 16 MB");
    assert_unreadable(vec![b'\n'; 500_001], "lines");
    for (size, cause) in [(300_u32 << 20, "more than 256 MB"), (2, "damaged")] {
        let mut zip = zipped(&[("a", b"some text"), ("b", a.as_bytes())]);
        let entry = zip
            .windows(4)
            .position(|pair| pair == b"PK\x01\x02")
            .unwrap();
        zip[entry + 24..entry + 28].copy_from_slice(&size.to_le_bytes());
        let all = found("a.zip", zip);
        assert!(all[0].contains(cause) && all[1] == ANONYMOUS[0], "{all:?}");
    }
}

#[test]
fn a_workbook_is_read_with_shared_strings_and_skipped_cells() {
    let [a, ..] = codes();
    let (start, end) = a.split_at(40);
    let strings =
        format!("<sst><si><t>ID</t></si><si><r><t>{start}</t></r><r><t>{end}</t></r></si></sst>");
    let sheet = r#"<worksheet><sheetData>
        <row r="2"><c r="B2" t="s"><v>0</v></c><c r="D2" t="inlineStr"><is><t>Code</t></is></c></row>
        <row r="5"><c r="A5"><v>1</v></c><c r="B5"><f>1+100</f><v>101</v></c><c r="D5" t="s"><v>1</v></c></row>
        <row r="6"><c r="B6"><v>104.0</v></c></row></sheetData></worksheet>"#;
    let book = br#"<workbook xmlns:r="r"><sheet name="One" r:id="a"/></workbook>"#;
    let links = br#"<all><Relationship Id="a" Target="worksheets/s.xml"/></all>"#;
    let zip = zipped(&[
        ("xl/workbook.xml", book),
        ("xl/_rels/workbook.xml.rels", links),
        ("xl/sharedStrings.xml", strings.as_bytes()),
        ("xl/worksheets/s.xml", sheet.as_bytes()),
    ]);
    assert_eq!(found("a.xlsx", &zip), ["101||Ada Brook", "104||missing"]);
    assert_eq!(read("a.xlsx", &zip)[0].row, Some(5));
    assert_unreadable(zipped(&[("xl/workbook.xml", book)]), "damaged");
}

#[test]
fn word_and_opendocument_files_are_read() {
    let [a, ..] = codes();
    let runs = wrap(&a, 50, "</t></r><r><t>");
    let word = format!("<body><p><t>Week 4</t></p><p><r><t>{runs}</t></r></p></body>");
    let zip = zipped(&[("word/document.xml", word.as_bytes())]);
    assert_eq!(found("a.docx", zip), [ANONYMOUS[0]]);
    let cell = |text: &str| format!("<table-cell><p>{text}</p></table-cell>");
    let head = ["Code", "a", "b", "ID"].map(cell).concat();
    let gap = r#"<table-cell number-columns-repeated="2"/>"#;
    let row = [cell(&a), gap.into(), cell("7")].concat();
    let rows = format!("<table-row>{head}</table-row><table-row>{row}</table-row>");
    let sheet = format!("<spreadsheet><table>{rows}</table></spreadsheet>");
    let zip = zipped(&[("mimetype", b""), ("content.xml", sheet.as_bytes())]);
    assert_eq!(found("a.ods", zip), ["7||Ada Brook"]);
}

#[test]
fn mail_is_decoded_and_its_sender_is_the_student() {
    let [a, b, _] = codes();
    let mail = |encoding: &str, body: &str| {
        format!(
            "From: =?utf-8?q?J=C3=B6rg?= <j@uni.example>\r\nContent-Type: text/plain\r\n\
             Content-Transfer-Encoding: {encoding}\r\n\r\n{body}\r\n"
        )
    };
    let printable = wrap(&b.replace('=', "=3D"), 75, "=\r\n");
    assert_eq!(found("a.txt", &printable), [ANONYMOUS[1]]);
    let own = "j@uni.example|Jörg|Jörg Müßig";
    let base64 = mail("base64", &wrap(&STANDARD.encode(&b), 76, "\r\n"));
    assert_eq!(found("a.eml", mail("quoted-printable", &printable)), [own]);
    assert_eq!(found("a.eml", &base64), [own]);
    let forwarded = mail("7bit", &format!("{a}\r\n{b}"));
    assert_eq!(found("a.eml", &forwarded), ANONYMOUS[..2]);
    let start = "From j@uni.example Mon Oct 12 09:14:00 2026\n";
    let mailbox = format!("{start}{base64}\n{start}{forwarded}");
    let with_mark = format!("\u{feff}{mailbox}");
    assert_eq!(found("a", with_mark), [own, ANONYMOUS[0], ANONYMOUS[1]]);
    assert_eq!(found("a", mailbox), [own, ANONYMOUS[0], ANONYMOUS[1]]);
    let without_mime = format!("\u{feff}From: j@uni.example\n\n{b}\n");
    assert_eq!(found("A.EML", without_mime), ["j@uni.example||Jörg Müßig"]);
    let attached = format!(
        "From: j@uni.example\nContent-Type: multipart/mixed; boundary=x\n\n--x\n\nSee file\n--x\n\
         Content-Disposition: attachment; filename=c.txt\n\n{b}\n--x--\n"
    );
    assert_eq!(found("a.eml", attached), ["j@uni.example||Jörg Müßig"]);
}
