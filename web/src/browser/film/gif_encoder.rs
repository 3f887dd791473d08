//! Encodes an animated GIF.
//!
//! Each frame stores only the rectangle that has changed, and unchanged pixels within it are
//! transparent. A GIF allows 256 colours per frame, so each frame gets its own palette of the most
//! frequent colours among its changed pixels. Any other colour is replaced by the nearest in the
//! palette.

use gif::{DisposalMethod, Encoder, EncodingError, Frame, Repeat};

/// The number of colours in a palette. The 256th entry is reserved for transparency, which marks
/// unchanged pixels.
const MAX_COLOURS: usize = 255;
/// The size of the colour histogram: five bits per channel.
const BINS: usize = 1 << 15;

/// A GIF that is being written, with the pixels of its latest frame.
pub(super) struct GifEncoder {
    encoder: Encoder<Vec<u8>>,
    size: (usize, usize),
    previous_frame: Vec<u8>,
}

/// Where a frame differs from the one before it: left, top, width, height.
type Rect = (usize, usize, usize, usize);

impl GifEncoder {
    /// Starts a looping GIF of this size in pixels.
    pub(super) fn new(width: u16, height: u16) -> Result<Self, EncodingError> {
        let mut encoder = Encoder::new(Vec::new(), width, height, &[])?;
        encoder.set_repeat(Repeat::Infinite)?;
        Ok(Self {
            encoder,
            size: (width.into(), height.into()),
            previous_frame: Vec::new(),
        })
    }

    /// Adds an RGBA frame, with its delay in hundredths of a second.
    pub(super) fn add(&mut self, pixels: Vec<u8>, hundredths: u16) -> Result<(), EncodingError> {
        let change = self.changed_rect(&pixels);
        let (left, top, width, height) = change;
        let (palette, buffer, transparent) = self.quantize(&pixels, change);
        self.encoder.write_frame(&Frame {
            delay: hundredths,
            dispose: DisposalMethod::Keep,
            transparent: Some(transparent),
            left: left as u16,
            top: top as u16,
            width: width as u16,
            height: height as u16,
            palette: Some(palette),
            buffer: buffer.into(),
            ..Frame::default()
        })?;
        self.previous_frame = pixels;
        Ok(())
    }

    /// Finishes the GIF, and returns the bytes of the file.
    pub(super) fn finish(self) -> Result<Vec<u8>, EncodingError> {
        self.encoder.into_inner()
    }

    fn differs(&self, pixels: &[u8], at: usize) -> bool {
        self.previous_frame.get(at..at + 4) != pixels.get(at..at + 4)
    }

    /// Returns the bounding box of the changed pixels, or a single pixel if none has changed.
    fn changed_rect(&self, pixels: &[u8]) -> Rect {
        let (width, height) = self.size;
        let mut left = width;
        let mut right = 0;
        let mut top = height;
        let mut bottom = 0;
        for y in 0..height {
            for x in 0..width {
                if self.differs(pixels, (y * width + x) * 4) {
                    (left, right) = (left.min(x), right.max(x));
                    (top, bottom) = (top.min(y), bottom.max(y));
                }
            }
        }
        // No pixel has changed.
        if left > right {
            return (0, 0, 1, 1);
        }
        (left, top, right - left + 1, bottom - top + 1)
    }

    /// Returns the palette, the palette index of each pixel in the box, and the transparent index.
    fn quantize(&self, pixels: &[u8], change: Rect) -> (Vec<u8>, Vec<u8>, u8) {
        let (left, top, width, height) = change;
        let offsets = (top..top + height)
            .flat_map(|y| (left..left + width).map(move |x| (y * self.size.0 + x) * 4));
        let changed = |at: &usize| self.differs(pixels, *at);
        let (colours, mut palette_index) = build_palette(pixels, offsets.clone().filter(changed));
        let transparent = colours.len() as u8;
        let quantize = |at: usize| {
            if !self.differs(pixels, at) {
                return transparent;
            }
            let bin = bin(pixels, at);
            // A bin without a palette entry uses the nearest colour, which is looked up only once.
            if palette_index[bin].is_none() {
                palette_index[bin] = Some(nearest(&colours, rgb(pixels, at)));
            }
            palette_index[bin].unwrap_or(transparent)
        };
        let buffer = offsets.map(quantize).collect();
        let mut palette = colours.concat();
        // The transparent index needs an entry too, although its colour is never shown.
        palette.extend([0, 0, 0]);
        (palette, buffer, transparent)
    }
}

fn rgb(pixels: &[u8], at: usize) -> [u8; 3] {
    [pixels[at], pixels[at + 1], pixels[at + 2]]
}

/// Returns the histogram bin of the pixel at byte offset `at`.
fn bin(pixels: &[u8], at: usize) -> usize {
    let [r, g, b] = rgb(pixels, at).map(|channel| usize::from(channel >> 3));
    r << 10 | g << 5 | b
}

/// Returns the most frequent colours among the pixels at `offsets`, and the palette index of each
/// histogram bin that has one.
fn build_palette(
    pixels: &[u8],
    offsets: impl Iterator<Item = usize>,
) -> (Vec<[u8; 3]>, Vec<Option<u8>>) {
    // Per bin: the pixel count, and the candidate colour and counter of a Boyer-Moore majority
    // vote.
    let mut bins = vec![(0u32, [0u8; 3], 0u32); BINS];
    for at in offsets {
        let (count, colour, votes) = &mut bins[bin(pixels, at)];
        *count += 1;
        match rgb(pixels, at) {
            same if same == *colour => *votes += 1,
            other if *votes == 0 => (*colour, *votes) = (other, 1),
            _ => *votes -= 1,
        }
    }
    // The fullest bins make up the palette.
    let mut ranked_bins: Vec<usize> = (0..BINS).filter(|bin| bins[*bin].0 > 0).collect();
    ranked_bins.sort_by_key(|bin| std::cmp::Reverse(bins[*bin].0));
    ranked_bins.truncate(MAX_COLOURS);
    let mut palette_index = vec![None; BINS];
    for (index, bin) in ranked_bins.iter().enumerate() {
        palette_index[*bin] = Some(index as u8);
    }
    (
        ranked_bins.into_iter().map(|bin| bins[bin].1).collect(),
        palette_index,
    )
}

/// Returns the index of the colour that is closest to `wanted`.
fn nearest(colours: &[[u8; 3]], wanted: [u8; 3]) -> u8 {
    let distance = |colour: &[u8; 3]| -> i32 {
        let delta = |i: usize| i32::from(colour[i]) - i32::from(wanted[i]);
        (0..3).map(|i| delta(i) * delta(i)).sum()
    };
    let found = (0..colours.len()).min_by_key(|index| distance(&colours[*index]));
    found.unwrap_or(0) as u8
}
