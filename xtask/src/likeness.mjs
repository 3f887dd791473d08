// Names the functions of a wasm module so that, sorted by name, each follows those that it is most
// like: gzip looks back 32 kB and no further. See "Code Section" and "Name Section" of the specification.

/** So many bytes in a row make a trait of a function. */
const RUN = 6;
/** A trait that more functions have is always within reach. */
const COMMON = 60;
/** After so many bytes, a trait that was written counts half. */
const HALF = 8000;
const CODE = 10;

/** A module without names, with them; it has so many functions, imported ones included. */
export function namedByLikeness(bytes, functions) {
  const all = bodies(Buffer.from(bytes));
  const names = places(all).flatMap((place, index) => [
    ...number(functions - all.length + index),
    ...text(String(place).padStart(6, '0')),
  ]);
  const section = [...text('name'), 1, ...sized([...number(all.length), ...names])];
  return Buffer.concat([bytes, Buffer.from([0, ...sized(section)])]);
}

/** By function, its place: next comes the one of which most was written lately, rare traits above all. */
function places(all) {
  const known = new Map();
  const traits = all.map((body, index) => {
    const runs = new Set(Array.from({ length: body.length - RUN }, (_, at) => body.slice(at, at + RUN)));
    return [...runs].map((run) => {
      if (!known.has(run)) known.set(run, { owners: [], weight: 0 });
      known.get(run).owners.push(index);
      return known.get(run);
    });
  });
  const [place, score] = [[], new Float64Array(all.length)];
  for (let next = 0, written = 0; next < all.length; next++) {
    const best = score.indexOf(score.reduce((a, b) => Math.max(a, b)));
    [place[best], score[best]] = [next, -Infinity];
    written += all[best].length;
    const weight = 2 ** (written / HALF);
    for (const trait of traits[best].filter(({ owners }) => owners.length <= COMMON)) {
      const gain = (weight - trait.weight) / trait.owners.length;
      for (const owner of trait.owners) score[owner] += gain / traits[owner].length;
      trait.weight = weight;
    }
  }
  return place;
}

/** The code of each function, a character for each byte. */
function bodies(bytes) {
  let at = 8;
  const read = () => (bytes[at] < 128 ? bytes[at++] : bytes[at++] - 128 + 128 * read());
  const take = (length) => bytes.toString('latin1', at, (at += length));
  while (at < bytes.length) {
    const [section, length] = [read(), read()];
    if (section === CODE) return Array.from({ length: read() }, () => take(read()));
    at += length;
  }
  return [];
}

const number = (value) => (value < 128 ? [value] : [(value % 128) + 128, ...number(value >> 7)]);
const sized = (bytes) => [...number(bytes.length), ...bytes];
const text = (letters) => sized(Buffer.from(letters));
