//! Reads saved mail: its text and attachments, with the sender as the student.

use super::person::{self, Person};
use super::{Reader, Submission};
use mail_parser::mailbox::mbox::MessageIterator;
use mail_parser::{MessageParser, MimeHeaders};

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

fn message(reader: &mut Reader, file: &str, bytes: &[u8]) -> Vec<Submission> {
    let Some(mail) = MessageParser::default().parse(bytes) else {
        let cause = quorumscope_engine::t!("the mail is damaged: save it again").to_owned();
        return vec![Submission::unreadable(file, cause)];
    };
    let mut found = Vec::new();
    for body in mail.text_bodies().filter(|part| part.is_text()) {
        found.extend(reader.contents(file, body.contents()));
    }
    // The lines of a decoded body are not those of the file.
    found.iter_mut().for_each(|it| it.row = None);
    for part in mail.attachments() {
        if part.content_type().is_none_or(|it| it.ctype() != "image") {
            let name = part.attachment_name().unwrap_or("attachment");
            found.extend(reader.contents(&format!("{file}/{name}"), part.contents()));
        }
    }
    let sender = mail.from().and_then(|from| from.first());
    // A mail with several codes is a collection, whose sender is not their author.
    match sender.filter(|_| found.is_empty() || person::is_one_without_id(&found)) {
        Some(sender) => Person {
            id: sender.address().map(String::from),
            name: sender.name().map(String::from),
            columns: Vec::new(),
        }
        .owns(file, found),
        None => found,
    }
}
