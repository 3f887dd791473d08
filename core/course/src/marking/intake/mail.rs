//! Finds the submissions in saved mail, which is a single message or a mailbox.
//!
//! The text and the attachments of each message are read like any other file. A message with one
//! student's work is attributed to its sender. A message with several codes is a collection, and is
//! not attributed.

use super::person::{self, Person};
use super::{Content, FileReader, Submission};
use mail_parser::mailbox::mbox::MessageIterator;
use mail_parser::{Message, MessageParser, MessagePart, PartFlags};
use quorumscope_engine::t;
use std::borrow::Cow;

/// The maximum number of MIME parts in one mail.
const MAX_PARTS: usize = 2_000;

/// Removes the byte order mark that some editors write, which would hide the first header.
fn without_byte_order_mark(bytes: &[u8]) -> &[u8] {
    bytes.strip_prefix("\u{feff}".as_bytes()).unwrap_or(bytes)
}

/// Returns whether a file is a mail or a mailbox, judging by its name and the headers at its start.
pub(super) fn is_mail(file: &str, bytes: &[u8]) -> bool {
    let file = file.to_ascii_lowercase();
    let bytes = without_byte_order_mark(bytes);
    // The headers end at the first empty line, which is looked for in the first 32 KiB.
    let start = String::from_utf8_lossy(&bytes[..bytes.len().min(1 << 15)]).to_ascii_lowercase();
    let head: Vec<&str> = start.lines().take_while(|line| !line.is_empty()).collect();
    let has = |name: &str| head.iter().any(|line| line.starts_with(name));
    let has_mail_extension = [".eml", ".mbox"]
        .iter()
        .any(|extension| file.ends_with(extension));
    has("from:") && (has_mail_extension || has("mime-version:") || has("content-type:"))
}

/// Returns the submissions in a message, or in each message of a mailbox.
pub(super) fn read(reader: &mut FileReader, file: &str, bytes: &[u8]) -> Vec<Submission> {
    let bytes = without_byte_order_mark(bytes);
    // Only a mailbox begins with `From` and a space.
    if !bytes.starts_with(b"From ") {
        return message(reader, file, bytes);
    }
    let mails = (1..).zip(MessageIterator::new(bytes).flatten());
    mails
        .flat_map(|(number, mail)| message(reader, &format!("{file}/{number}"), mail.contents()))
        .collect()
}

/// Returns an attachment's bytes. They are converted to UTF-8 if the attachment names its charset,
/// and are otherwise as they were sent.
fn contents(part: &MessagePart<'_>) -> Vec<u8> {
    let has_charset = part
        .content_type()
        .is_some_and(|kind| kind.has_attribute("charset"));
    match part.text().filter(|_| has_charset) {
        Some(text) => text.as_bytes().into(),
        None => part.decoded().into(),
    }
}

/// Returns whether an attachment is a picture, a signature (RFC 8551, RFC 3156), a key or a
/// business card.
fn is_decoration(part: &MessagePart<'_>) -> bool {
    part.content_type().is_some_and(|content_type| {
        let subtype = content_type.subtype().unwrap_or_default();
        content_type.ctype() == "image"
            || ["-signature", "pgp-keys", "vcard"]
                .iter()
                .any(|end| subtype.ends_with(end))
    })
}

const fn is_code(found: &Submission) -> bool {
    matches!(found.content, Content::Code(..))
}

/// Returns the submissions in a mail's plain text, or in its HTML alternative if only that has a
/// code.
fn body(reader: &mut FileReader, file: &str, mail: &Message<'_>) -> Vec<Submission> {
    let mut read = |texts: &[_]| -> Vec<Submission> {
        let texts = texts.iter().map(|text: &Cow<'_, str>| text.as_bytes());
        texts.flat_map(|text| reader.contents(file, text)).collect()
    };
    let plain = Vec::from_iter(mail.text_body().filter_map(|part| part.text()));
    let html = Vec::from_iter(mail.html_body().filter_map(|part| part.text()));
    let mut found = read(&plain);
    if !found.iter().any(is_code) && html != plain {
        let in_html = read(&html);
        if found.is_empty() || in_html.iter().any(is_code) {
            found = in_html;
        }
    }
    // The lines of a decoded body do not match the lines of the file, so report no line.
    found
        .iter_mut()
        .for_each(|submission| submission.row = None);
    found
}

/// Returns the submissions in the body and the attachments of one message.
fn message(reader: &mut FileReader, file: &str, bytes: &[u8]) -> Vec<Submission> {
    let Some(mail) = MessageParser::default().max_parts(MAX_PARTS).parse(bytes) else {
        let cause = t!("the mail is damaged: save it again").to_owned();
        return vec![Submission::unreadable(file, cause)];
    };
    if mail
        .parts()
        .any(|part| part.flags().contains(PartFlags::LIMIT_REACHED))
    {
        let cause = t!(
            "the mail has more than {most} parts, or nests them too deeply: save its attachments",
            most = MAX_PARTS
        );
        return vec![Submission::unreadable(file, cause)];
    }
    let mut found = body(reader, file, &mail);
    let mut unreadable = Vec::new();
    for part in mail.attachments().filter(|part| !is_decoration(part)) {
        let name = part.attachment_name().unwrap_or("attachment");
        for submission in reader.contents(&format!("{file}/{name:.200}"), &contents(&part)) {
            match submission.content {
                Content::Unreadable(_)
                    if submission.row.is_none() && submission.student().is_none() =>
                {
                    unreadable.push(submission);
                }
                _ => found.push(submission),
            }
        }
    }
    // A mail with several codes is a collection, whose sender is not their author.
    let is_senders_work = found.is_empty() || person::is_one_without_id(&found);
    // Ignore unreadable attachments, such as a PDF report, if the sender's result code was found.
    if !(is_senders_work && found.iter().any(is_code)) {
        found.extend(unreadable);
    }
    match mail
        .from()
        .and_then(|from| from.first())
        .filter(|_| is_senders_work)
    {
        Some(sender) => Person {
            id: sender.address().map(String::from),
            name: sender.name().map(String::from),
            columns: Vec::new(),
        }
        .owns(file, found),
        None => found,
    }
}
