//! Office documents and mails yield their visible content, and malformed ones cannot abort grading.

use super::{STANDARD, assert_unreadable, codes, found, zipped};
use base64::Engine as _;
use quorumscope_tests::hand_ins::{Parts, docx, mail, open_document, xlsx};

const OWN: [&str; 1] = ["j@uni.example||Ada Brook"];

fn packed(parts: &Parts) -> Vec<u8> {
    zipped(
        &parts
            .iter()
            .map(|part| (part.0, part.1.as_bytes()))
            .collect::<Vec<_>>(),
    )
}

#[test]
fn a_workbook_keeps_its_dates_leading_zeros_and_links() {
    let expected = [1, 2, 3].map(|row| format!("0007{row}||Ada Brook"));
    assert_eq!(found("a", packed(&xlsx(&codes()[0]))), expected);
}

#[test]
fn a_document_keeps_its_columns_and_links_but_not_its_comments() {
    let [code, ..] = codes();
    assert_eq!(
        found("a", packed(&docx(&code))),
        ["s101||Ada Brook", "s102||Ada Brook"]
    );
    for kind in ["spreadsheet", "text"] {
        assert_eq!(
            found("a", packed(&open_document(kind, &code))),
            ["s101||Ada Brook"],
            "{kind}"
        );
    }
}

#[test]
fn deep_or_wide_xml_is_refused() {
    let nested = |open: &str| open.repeat(200) + &"</row>".repeat(200);
    let attributes: Vec<_> = (0..500).map(|index| format!("a{index}=''")).collect();
    for sheet in [
        nested("<row>"),
        nested("<row a='/>'>"),
        nested("<row><!-- > </row> -->"),
        format!("<row {}/>", attributes.join(" ")),
    ] {
        let mut parts = xlsx("#");
        parts[0].1 = sheet;
        assert_unreadable(packed(&parts), "damaged");
    }
}

#[test]
fn a_signature_or_a_report_is_no_second_hand_in() {
    let [code, ..] = codes();
    let signature = ("application/pkcs7-signature", "0\0\0\u{1}");
    let report = ("application/pdf", "%PDF");
    for other in [signature, report] {
        assert_eq!(
            found("a", mail("mixed", &[("text/plain", &code), other])),
            OWN
        );
    }
    let greeting = ("text/plain", "see you");
    assert_eq!(
        found("a", mail("signed", &[greeting, signature])),
        ["j@uni.example||missing"]
    );
    assert_unreadable(
        mail("mixed", &[greeting, report]),
        "j@uni.example||the file is a PDF",
    );
}

#[test]
fn a_link_in_the_html_alternative_is_found_and_a_forwarded_mail_keeps_its_sender() {
    let html = format!("<a href=\"https://a.example/{}\">here</a>", codes()[0]);
    let own = mail(
        "alternative",
        &[("text/plain", "here"), ("text/html", &html)],
    );
    assert_eq!(found("a", &own), OWN);
    for subtype in ["mixed", "digest"] {
        let forwarded = mail(subtype, &[("message/rfc822", &own)]).replacen("j@", "tutor@", 1);
        assert_eq!(found("a", forwarded), OWN, "{subtype}");
    }
}

#[test]
fn deeply_nested_mail_is_refused_even_inside_an_encoding() {
    let nested = format!(
        "From: a@b.example\n{}",
        "Content-Type: message/rfc822\n\n".repeat(30_000)
    );
    let nested = format!("MIME-Version: 1.0\n{nested}");
    assert_unreadable(&nested, "parts");
    let encoded = "message/rfc822\nContent-Transfer-Encoding: base64";
    assert_unreadable(
        mail("mixed", &[(encoded, &STANDARD.encode(nested))]),
        "parts",
    );
}

#[test]
fn a_malformed_header_nests_nothing_and_hides_no_code() {
    let [code, ..] = codes();
    let headers = "Content- Type: message/rfc822\n\n".repeat(30_000);
    let mail = format!("MIME-Version: 1.0\nFrom: a@b.example\n{headers}{code}\n");
    let found = found("file", mail);
    assert!(
        found.len() == 1 && found[0].ends_with("Ada Brook"),
        "{found:?}"
    );
}

#[test]
fn thousands_of_empty_parts_are_refused() {
    assert_unreadable(
        mail("mixed", &[("text/plain", &"--mixed\n\n".repeat(3_000))]),
        "parts",
    );
}

#[test]
fn a_code_is_found_after_thousands_of_its_shortened_copies() {
    let [code, ..] = codes();
    let line = format!("{}/", &code[..12]).repeat(5_000) + &code;
    assert_eq!(found("a", line), ["||Ada Brook"]);
}
