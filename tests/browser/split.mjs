// Tests of the page's parts need the shipped build: the development build is one module.

import { readdirSync } from 'node:fs';
import { DIST } from './site.mjs';

/** The options of such a test. */
export const SPLIT_ONLY = { skip: !readdirSync(DIST, { recursive: true }).some((name) => name.endsWith('parts.js')) && 'needs the split build' };
