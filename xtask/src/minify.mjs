// Minifies the ES module that the argument names, in place.

import { transform } from 'esbuild';
import { readFile, writeFile } from 'node:fs/promises';

const file = process.argv[2];
const { code } = await transform(await readFile(file, 'utf8'), { minify: true, format: 'esm', target: 'es2022' });
await writeFile(file, code);
