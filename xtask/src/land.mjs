// Writes the outlines of Natural Earth's land into the file that the argument names, and prints their licence.
//
// The file holds 16-bit little-endian numbers: tenths of a degree east and north for each point, and
// 32767 after each outline.

import { readFile, writeFile } from 'node:fs/promises';
import { feature } from 'topojson-client';

const PACKAGE = 'node_modules/world-atlas';
const END = 32767;
/** Points that are nearer to each other than this many degrees are left out, since the map is painted in every frame. */
const STEP = 0.9;
/** No region lies south of this latitude. */
const SOUTH = -60;

/**
 * An outline with fewer points, and without a jump where it crosses the 180th meridian.
 * @param {number[][]} ring
 */
function simplified(ring) {
  const kept = [ring[0]];
  for (const [degrees, north] of ring) {
    const last = kept[kept.length - 1];
    const east = degrees + 360 * Math.round((last[0] - degrees) / 360);
    if (Math.hypot(east - last[0], north - last[1]) >= STEP) kept.push([east, north]);
  }
  const turns = Math.round(kept.reduce((sum, [east]) => sum + east, 0) / kept.length / 360);
  return kept.map(([east, north]) => [east - 360 * turns, north]);
}

const topology = JSON.parse(await readFile(`${PACKAGE}/land-110m.json`, 'utf8'));
/** @type {import('topojson-specification').MultiPolygon} */
const land = topology.objects.land.geometries[0];
const rings = feature(topology, land).geometry.coordinates.flat();
const outlines = rings.map(simplified).filter((ring) => ring.length > 3 && ring[0][1] > SOUTH);
if (outlines.length === 0) throw new Error('world-atlas has no land');
const numbers = outlines.flatMap((ring) => [...ring.flat().map((degrees) => Math.round(degrees * 10)), END]);
const bytes = Buffer.alloc(2 * numbers.length);
numbers.forEach((number, index) => bytes.writeInt16LE(number, 2 * index));
await writeFile(process.argv[2], bytes);
const { name, version } = JSON.parse(await readFile(`${PACKAGE}/package.json`, 'utf8'));
console.log(`==== ${name} ${version} ====\n\nMade with Natural Earth, which is in the public domain.\n\n${await readFile(`${PACKAGE}/LICENSE`, 'utf8')}`);
