//! Reads saved mail: its text and attachments, with the sender as the student.

use super::person::{self, Person};
use super::{Content, Reader, Submission};
use mail_parser::mailbox::mbox::MessageIterator;
use mail_parser::parsers::MessageStream;
use mail_parser::{Message, MessageParser, MessagePart, MimeHeaders};
use quorumscope_engine::t;

/// The maximum number of MIME parts in one mail, and so of their nesting.
const MAX_PARTS: usize = 2_000;

/// Whether a file is a mail or a mailbox, by its name or by MIME headers at its start.
pub(super) fn is_mail(file: &str, bytes: &[u8]) -> bool {
    let start = String::from_utf8_lossy(&bytes[..bytes.len().min(1 << 15)]).to_ascii_lowercase();
    let head: Vec<&str> = start.lines().take_while(|line| !line.is_empty()).collect();
    let has = |name: &str| head.iter().any(|line| line.starts_with(name));
    let named = [".eml", ".mbox"].iter().any(|end| file.ends_with(end));
    has("from:") && (named || has("mime-version:") || has("content-type:"))
}

pub(super) fn read(reader: &mut Reader, file: &str, bytes: &[u8]) -> Vec<Submission> {
    if !bytes.starts_with(b"From ") {
        return message(reader, file, bytes);
    }
    let mails = (1..).zip(MessageIterator::new(bytes).flatten());
    mails
        .flat_map(|(number, mail)| message(reader, &format!("{file}/{number}"), mail.contents()))
        .collect()
}

/// Retypes attached mails as plain attachments. The parser would descend into them without a limit;
/// the [`Reader`] has one.
fn without_nesting(bytes: &[u8]) -> Result<Vec<u8>, String> {
    let ends_name = |colon: &usize| {
        let before = bytes[..*colon]
            .iter()
            .rev()
            .filter(|byte| !byte.is_ascii_whitespace());
        let name = "content-type";
        before
            .take(name.len())
            .map(u8::to_ascii_lowercase)
            .eq(name.bytes().rev())
    };
    let colons = (0..bytes.len()).filter(|at| bytes[*at] == b':');
    let mut starts: Vec<usize> = colons.filter(ends_name).map(|at| at + 1).collect();
    let boundaries = bytes.windows(3).filter(|pair| pair == b"\n--").count();
    if starts.len().max(boundaries) > MAX_PARTS {
        return Err(t!(
            "the mail has more than {most} parts: save its attachments",
            most = MAX_PARTS
        ));
    }
    starts.push(bytes.len());
    let mut flat = bytes[..starts[0]].to_vec();
    for value in starts.windows(2).map(|pair| &bytes[pair[0]..pair[1]]) {
        let terminated = [value, b"\n\n"].concat();
        let parsed = MessageStream::new(&terminated).parse_content_type();
        match parsed
            .as_content_type()
            .map(|it| (it.ctype(), it.subtype()))
        {
            Some(("message", _)) => flat.extend(b"application/octet-stream;was="),
            Some(("multipart", Some("digest"))) => flat.extend(b"multipart/mixed;was="),
            _ => {}
        }
        flat.extend(value);
    }
    Ok(flat)
}

/// Whether an attachment is a picture, a signature (RFC 8551, RFC 3156), a key or a business card.
fn is_decoration(part: &MessagePart<'_>) -> bool {
    part.content_type().is_some_and(|it| {
        let subtype = it.subtype().unwrap_or_default();
        it.ctype() == "image"
            || ["-signature", "pgp-keys", "vcard"]
                .iter()
                .any(|end| subtype.ends_with(end))
    })
}

const fn is_code(found: &Submission) -> bool {
    matches!(found.content, Content::Code(..))
}

/// The submissions in the plain text, or in the HTML alternative if only that has a code.
fn body(reader: &mut Reader, file: &str, mail: &Message<'_>) -> Vec<Submission> {
    let mut read = |parts: &[u32]| -> Vec<Submission> {
        let texts = parts
            .iter()
            .filter_map(|id| mail.part(*id))
            .filter(|it| it.is_text());
        texts
            .flat_map(|text| reader.contents(file, text.contents()))
            .collect()
    };
    let mut found = read(&mail.text_body);
    if !found.iter().any(is_code) && mail.html_body != mail.text_body {
        let in_html = read(&mail.html_body);
        if found.is_empty() || in_html.iter().any(is_code) {
            found = in_html;
        }
    }
    // The lines of a decoded body are not those of the file.
    found.iter_mut().for_each(|it| it.row = None);
    found
}

fn message(reader: &mut Reader, file: &str, bytes: &[u8]) -> Vec<Submission> {
    let bytes = match without_nesting(bytes) {
        Ok(bytes) => bytes,
        Err(cause) => return vec![Submission::unreadable(file, cause)],
    };
    let Some(mail) = MessageParser::default().parse(&bytes) else {
        let cause = t!("the mail is damaged: save it again").to_owned();
        return vec![Submission::unreadable(file, cause)];
    };
    let (mut found, mut unreadable) = (body(reader, file, &mail), Vec::new());
    for part in mail.attachments().filter(|part| !is_decoration(part)) {
        let name = part.attachment_name().unwrap_or("attachment");
        for it in reader.contents(&format!("{file}/{name:.200}"), part.contents()) {
            match it.content {
                Content::Unreadable(_) if it.row.is_none() && it.student().is_none() => {
                    unreadable.push(it);
                }
                _ => found.push(it),
            }
        }
    }
    // A mail with several codes is a collection, whose sender is not their author.
    let is_own = found.is_empty() || person::is_one_without_id(&found);
    // Ignore unreadable attachments, such as a PDF report, if the sender's result code was found.
    if !(is_own && found.iter().any(is_code)) {
        found.extend(unreadable);
    }
    match mail.from().and_then(|from| from.first()).filter(|_| is_own) {
        Some(sender) => Person {
            id: sender.address().map(String::from),
            name: sender.name().map(String::from),
            columns: Vec::new(),
        }
        .owns(file, found),
        None => found,
    }
}
