//! Draws the evidence as the picture of a figure. The picture labels everything that it shows, and
//! needs no legend.
//!
//! A proof is read from the top: the accused node, the messages that it signed, the logs that hold
//! them, and the verdict. Without a proof, the picture says what the logs hold against each node.

use super::{Evidence, Finding, Message, names};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_engine::text::template::capital;
use quorumscope_scene::geometry::{Point, Rect, at, rect};
use quorumscope_scene::measure::{SMALL, width, wrap};
use quorumscope_scene::shapes::colour;
use quorumscope_scene::{Align, Ink, Scene, Seg};
use quorumscope_session::conflict::Look;

/// The height of the picture, and below it the least width, as multiples of the font size.
const ROWS: f32 = 21.0;
const COLUMNS: f32 = 29.0;
/// The most nodes that are drawn one by one: below a message, and in the picture without a proof.
const MAX_HOLDERS: u32 = 4;
const MAX_NODES: u16 = 7;

/// A picture whose lengths are multiples of the font size.
struct Drawing {
    scene: Scene,
    size: f32,
    /// The area that is used, in the middle of the canvas.
    area: Rect,
}

impl Drawing {
    fn new(w: f32, h: f32) -> Self {
        let size = (h / ROWS).min(w / COLUMNS).max(SMALL);
        // The area is at most 44 ems wide, and leaves a margin of half an em on each side.
        let extent = ((w - size).min(44.0 * size), ROWS * size);
        Self {
            scene: Scene::default(),
            size,
            area: Rect::from_center(at(w / 2.0, h / 2.0), extent),
        }
    }

    /// Returns the vertical position of a row.
    fn y(&self, row: f32) -> f32 {
        self.area.y + row * self.size
    }

    /// Writes a line that is centred on `middle` and at most `room` wide.
    fn text(&mut self, text: &str, middle: Point, room: f32, is_bold: bool, ink: Ink) {
        let place = Rect::from_center(middle, (room, self.size));
        self.scene
            .write(text, place, self.size, is_bold, ink, Align::Middle);
    }

    /// Writes a centred text on one or two lines. The line break comes after the first clause, if
    /// both parts then fit.
    fn paragraph(&mut self, text: &str, middle: Point, room: f32, ink: Ink) {
        let mut lines = wrap(text, self.size, false, room);
        let clauses = text
            .find([',', ':'])
            .map(|end| [&text[..=end], text[end + 1..].trim_start()]);
        let fits = |line: &&str| width(line, SMALL.max(0.9 * self.size), false) <= room;
        if let Some(halves) = clauses.filter(|halves| lines.len() > 1 && halves.iter().all(fits)) {
            lines = halves.map(String::from).into();
        } else if lines.len() > 2 {
            let second_line = lines.split_off(1).join(" ");
            lines.push(second_line);
        }
        let line_height = 1.2 * self.size;
        let first_line_middle = middle.offset(0.0, -line_height * (lines.len() as f32 - 1.0) / 2.0);
        for (index, line) in lines.iter().enumerate() {
            let place = first_line_middle.offset(0.0, line_height * index as f32);
            self.text(line, place, room, false, ink);
        }
    }

    /// Draws a node as a circle, which a long name widens. A convicted node is dark, as on the
    /// stage.
    fn node(&mut self, name: &str, middle: Point, room: f32, is_convicted: bool) {
        let diameter = 2.5 * self.size;
        let name_width = width(name, self.size, true) + 0.6 * self.size;
        let bounds = Rect::from_center(middle, (name_width.min(room).max(diameter), diameter));
        let (fill, edge, ink) = if is_convicted {
            (Ink::Traitor, Ink::Bad, Ink::OnTraitor)
        } else {
            (Ink::Node, Ink::Edge, Ink::Ink)
        };
        let outline = Some((edge, self.size / 7.0));
        self.scene
            .rounded_rect(bounds, diameter, Some(fill), outline);
        self.text(name, middle, bounds.w, true, ink);
    }

    fn arrow(&mut self, from: Point, to: Point) {
        // `back` is half an em long, and points from the tip along the shaft. Each barb adds a
        // sideways offset, perpendicular to `back`.
        let scale = 0.5 * self.size / from.distance(to);
        let back = at((from.x - to.x) * scale, (from.y - to.y) * scale);
        let barb = |side: f32| to.offset(back.x + side * back.y, back.y - side * back.x);
        let segments = vec![
            Seg::Move(from),
            Seg::Line(to),
            Seg::Move(barb(0.6)),
            Seg::Line(to),
            Seg::Line(barb(-0.6)),
        ];
        self.scene.stroke(segments, Ink::Muted, self.size / 9.0);
    }

    /// Draws the sign ≠.
    fn draw_unequal_sign(&mut self, middle: Point) {
        let point = |x: f32, y: f32| middle.offset(x * self.size, y * self.size);
        let segments = vec![
            Seg::Move(point(-0.7, -0.3)),
            Seg::Line(point(0.7, -0.3)),
            Seg::Move(point(-0.7, 0.3)),
            Seg::Line(point(0.7, 0.3)),
            Seg::Move(point(0.35, -0.8)),
            Seg::Line(point(-0.35, 0.8)),
        ];
        self.scene.stroke(segments, Ink::Bad, self.size / 5.0);
    }

    /// Draws the band at the bottom, with the verdict and perhaps a remark.
    fn verdict(&mut self, verdict: &str, remark: Option<&str>, ink: Ink) {
        let band = rect(self.area.x, self.y(16.9), self.area.w, 3.7 * self.size);
        let fill = self
            .scene
            .rounded_rect(band, self.size / 2.0, Some(ink), None);
        fill.faded(0.12);
        let room = band.w - self.size;
        let mut middle = band.center();
        if let Some(remark) = remark {
            let below = middle.offset(0.0, 0.8 * self.size);
            self.text(remark, below, room, false, Ink::Ink);
            middle = middle.offset(0.0, -0.7 * self.size);
        }
        let place = Rect::from_center(middle, (room, self.size));
        self.scene
            .write(verdict, place, 1.2 * self.size, true, ink, Align::Middle);
    }
}

impl Evidence {
    /// Draws the picture of a step, in an area of width `w` and height `h`. Each step adds a
    /// message of the first finding, and the step after those adds the verdict.
    pub(crate) fn picture(&self, step: usize, w: f32, h: f32) -> Scene {
        let mut drawing = Drawing::new(w, h);
        match self.findings.first() {
            Some(finding) => self.draw_proof(&mut drawing, finding, step),
            None => self.draw_without_proof(&mut drawing),
        }
        drawing.scene
    }

    /// Draws the accused node and the messages up to `step`, and after the last message also the
    /// verdict.
    fn draw_proof(&self, drawing: &mut Drawing, finding: &Finding, step: usize) {
        let area = drawing.area;
        let size = drawing.size;
        let message_count = finding.messages.len();
        let shows_verdict = step >= message_count;
        let accused = at(area.center().x, drawing.y(1.7));
        let card_width = (area.w - 2.6 * size) / 2.0;
        for (index, message) in finding.messages.iter().enumerate().take(step + 1) {
            // `side` is 0 for a single card, and -1 or 1 for the left or the right of two cards.
            let side = 2.0 * index as f32 - (message_count as f32 - 1.0);
            let x = accused.x + side * (area.w - card_width) / 2.0;
            let card = rect(x - card_width / 2.0, drawing.y(4.4), card_width, 7.0 * size);
            let tip = at(x, card.y - 0.2 * size);
            drawing.arrow(accused, tip);
            self.draw_message(drawing, finding.culprit, message, card);
            self.draw_holders(drawing, message, card);
        }
        let name = self.cast.short(finding.culprit);
        drawing.node(&name, accused, card_width, shows_verdict && self.is_signed);
        if !shows_verdict {
            return;
        }
        if message_count == 2 {
            drawing.draw_unequal_sign(at(accused.x, drawing.y(8.4)));
        }
        let unexamined = self.lies().map(|lies| t!("Not examined: {lies}.", lies));
        let remark = unexamined.or_else(|| self.other_culprits());
        let ink = if self.is_signed { Ink::Bad } else { Ink::Warn };
        drawing.verdict(&self.charge(finding), remark.as_deref(), ink);
    }

    /// Draws a message as a card: its kind and place, its value, and its signature.
    fn draw_message(&self, drawing: &mut Drawing, sender: NodeId, message: &Message, card: Rect) {
        let size = drawing.size;
        let outline = Some((Ink::Edge, 1.0));
        let scene = &mut drawing.scene;
        scene.rounded_rect(card, size / 2.0, Some(Ink::Node), outline);
        // Returns the point on the card's centre line that lies `offset` ems below its top.
        let row = |offset: f32| at(card.center().x, card.y + offset * size);
        let room = card.w - size / 2.0;
        drawing.paragraph(&message.heading, row(1.5), room, Ink::Ink);

        let look = match message.value.place {
            0 => Look::First,
            1 => Look::Second,
            _ => Look::Other,
        };
        let hue = colour(look.hue().0);
        let name_size = 1.25 * size;
        let chip_width = width(&message.value.name, name_size, true) + 1.6 * size;
        let chip = Rect::from_center(row(4.0), (chip_width.min(room), 2.0 * size));
        // As on the stage, the first value is square and the second is round.
        let corner = if look == Look::First { 2.0 } else { size };
        let scene = &mut drawing.scene;
        scene.rounded_rect(chip, corner, Some(Ink::Kind(hue)), None);
        let name = &message.value.name;
        scene.write(
            name,
            chip.inflate(-2.0),
            name_size,
            true,
            Ink::OnKind(hue),
            Align::Middle,
        );

        let node = self.cast.short(sender);
        let origin = if self.is_signed {
            t!("signed by {node}", node)
        } else {
            t!("from {node}, not signed", node)
        };
        drawing.text(&origin, row(6.0), room, true, Ink::Ink);
    }

    /// Draws the nodes whose logs hold a message, below its card.
    fn draw_holders(&self, drawing: &mut Drawing, message: &Message, card: Rect) {
        let x = card.center().x;
        let count = message.held_by.len();
        let label = t!("{count:in the log of|in the logs of}", count);
        drawing.text(&label, at(x, drawing.y(12.5)), card.w, false, Ink::Muted);
        let middle = at(x, drawing.y(14.8));
        if count > MAX_HOLDERS {
            let holder_names = names(&self.cast, message.held_by);
            return drawing.paragraph(&holder_names, middle, card.w, Ink::Ink);
        }
        let spacing = (card.w / count as f32).min(5.0 * drawing.size);
        for (index, node) in message.held_by.iter().enumerate() {
            let offset = spacing * (index as f32 - (count as f32 - 1.0) / 2.0);
            let name = self.cast.short(node);
            drawing.node(&name, middle.offset(offset, 0.0), spacing * 0.95, false);
        }
    }

    /// Draws the picture for logs that prove nothing, with a warning if the run has lies that the
    /// audit does not examine.
    fn draw_without_proof(&self, drawing: &mut Drawing) {
        let area = drawing.area;
        let centre_x = area.center().x;
        let Some(lies) = self.lies() else {
            self.draw_standings(drawing, 5.0);
            return drawing.verdict(self.no_proof(), None, Ink::Ink);
        };
        // A dashed card names the unexamined lies, and the standings move down below it.
        let extent = (area.w.min(22.0 * drawing.size), 5.0 * drawing.size);
        let card = Rect::from_center(at(centre_x, drawing.y(3.4)), extent);
        let outline = Some((Ink::Warn, 1.5));
        let corner = drawing.size / 2.0;
        let frame = drawing.scene.rounded_rect(card, corner, None, outline);
        frame.dashed();
        let room = card.w - drawing.size;
        drawing.text(
            &capital(&lies),
            at(centre_x, drawing.y(2.2)),
            room,
            true,
            Ink::Ink,
        );
        let explanation = t!("The audit does not check such messages.");
        drawing.paragraph(explanation, at(centre_x, drawing.y(4.2)), room, Ink::Ink);
        self.draw_standings(drawing, 8.2);
        let verdict = t!(
            "{count:This lie was|These lies were} not examined.",
            count = self.unexamined.len()
        );
        drawing.verdict(&verdict, None, Ink::Warn);
    }

    /// Draws what the checked messages show against each server, from `row` downwards.
    fn draw_standings(&self, drawing: &mut Drawing, row: f32) {
        let area = drawing.area;
        let centre_x = area.center().x;
        let title = t!("What the checked messages show:");
        drawing.text(
            title,
            at(centre_x, drawing.y(row)),
            area.w,
            false,
            Ink::Muted,
        );
        let suspects = || self.suspicions.iter().map(|(node, _)| *node);
        let servers = self.cast.servers();
        let middle = at(centre_x, drawing.y(row + 2.6));
        let spacing = (area.w / f32::from(servers)).min(8.0 * drawing.size);
        // A sentence replaces the row of nodes if they are too many, or would get less than five
        // ems each.
        if servers > MAX_NODES || spacing < 5.0 * drawing.size {
            let nodes = names(&self.cast, suspects().collect());
            let summary = if nodes.is_empty() {
                t!("No node is suspected.").into()
            } else {
                t!(
                    "Suspected after a timeout, which proves nothing: {nodes}.",
                    nodes
                )
            };
            return drawing.paragraph(&summary, middle, area.w, Ink::Ink);
        }
        for node in (0..servers).map(NodeId) {
            let offset = spacing * (f32::from(node.0) - f32::from(servers - 1) / 2.0);
            let place = middle.offset(offset, 0.0);
            drawing.node(&self.cast.short(node), place, spacing * 0.95, false);
            let (standing, ink) = if suspects().any(|suspect| suspect == node) {
                (t!("only suspected"), Ink::Warn)
            } else {
                (t!("nothing proved"), Ink::Ink)
            };
            let below = place.offset(0.0, 2.7 * drawing.size);
            drawing.paragraph(standing, below, spacing * 0.98, ink);
        }
    }
}
