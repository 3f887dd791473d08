//! Office documents and emails that contain a result code (a student's exported progress), for
//! tests and as fuzzer seeds.

/// The files of an archive: names and contents.
pub type Parts = Vec<(&'static str, String)>;

fn relationship(target: &str) -> String {
    format!(r#"<Relationships><Relationship Id="a" Target="{target}"/></Relationships>"#)
}

/// Builds a workbook with three rows of date, zero-padded student ID and result code. The code is
/// in a hyperlink's target, a hyperlink's `location` and a formula, respectively.
#[must_use]
pub fn xlsx(code: &str) -> Parts {
    let row = |row: u8, date_style: u8, cell: &str| {
        format!(
            r#"<row r="{row}"><c s="{date_style}"><v>46000</v></c><c s="3"><v>7{row}</v></c><c r="C{row}" t="s">{cell}<v>0</v></c></row>"#
        )
    };
    let formula = format!(r#"<f>HYPERLINK("https://a.example/{code}","here")</f>"#);
    let rows = [row(1, 1, ""), row(2, 2, ""), row(3, 1, &formula)].concat();
    let location = &code[1..];
    let sheet = format!(
        r#"<worksheet>{rows}<hyperlink ref="C1" id="a"/><hyperlink ref="C2" location="{location}"/></worksheet>"#
    );
    let styles = r#"<styleSheet><numFmts><numFmt numFmtId="164" formatCode="DD\.MM\.YY"/>
        <numFmt numFmtId="165" formatCode="[Red]00000"/></numFmts>
        <cellXfs><xf/><xf numFmtId="14"/><xf numFmtId="164"/><xf numFmtId="165"/></cellXfs></styleSheet>"#;
    vec![
        ("xl/worksheets/1.xml", sheet),
        (
            "xl/worksheets/_rels/1.xml.rels",
            relationship(&format!("https://a.example/{code}")),
        ),
        (
            "xl/workbook.xml",
            r#"<workbook><sheet name="A" id="a"/></workbook>"#.into(),
        ),
        (
            "xl/_rels/workbook.xml.rels",
            relationship("worksheets/1.xml"),
        ),
        (
            "xl/sharedStrings.xml",
            "<sst><si><t>here</t></si></sst>".into(),
        ),
        ("xl/styles.xml", styles.into()),
    ]
}

/// Builds an OpenDocument `spreadsheet` or `text` with one row: a student ID with an annotation,
/// and a link that contains `code`.
#[must_use]
pub fn open_document(kind: &str, code: &str) -> Parts {
    let content = format!(
        r#"<{kind}><table><table-row number-rows-repeated="1"><table-cell number-columns-repeated="1"><annotation><p>seen</p></annotation><p>s101</p></table-cell><table-cell><p><a href="https://a.example/{code}">here</a></p></table-cell></table-row></table></{kind}>"#
    );
    vec![("content.xml", content), ("mimetype", String::new())]
}

/// Builds a Word table with two rows of student ID and `code`. The first row has the code in a
/// link, and the other as text.
#[must_use]
pub fn docx(code: &str) -> Parts {
    let row = |id, cell| format!("<tr><tc><p><t>{id}</t></p></tc><tc><p>{cell}</p></tc></tr>");
    let rows = row("s101", r#"<hyperlink id="a"><t>here</t></hyperlink>"#) + &row("s102", code);
    vec![
        (
            "word/document.xml",
            format!("<body><p>week 3</p><tbl>{rows}</tbl></body>"),
        ),
        (
            "word/_rels/document.xml.rels",
            relationship(&format!("https://a.example/{code}")),
        ),
    ]
}

/// Builds a multipart mail from `j@uni.example`. Each part has a content type and a body.
#[must_use]
pub fn mail(subtype: &str, parts: &[(&str, &str)]) -> String {
    let mut mail =
        format!("From: j@uni.example\nContent-Type: multipart/{subtype}; boundary={subtype}\n\n");
    for (kind, body) in parts {
        mail += &format!("--{subtype}\nContent-Type: {kind}\n\n{body}\n");
    }
    mail + &format!("--{subtype}--\n")
}
