// Where the builds are that tests open.

import { execFileSync } from 'node:child_process';
import { pathToFileURL } from 'node:url';

const metadata = execFileSync('cargo', ['metadata', '--no-deps', '--format-version=1'], { cwd: new URL('../..', import.meta.url), encoding: 'utf8' });

/** The URL of Cargo's target directory. */
export const TARGET = pathToFileURL(`${JSON.parse(metadata).target_directory}/`);

/** The URL of the folder with the downloads, when `cargo xtask release` tests them. */
export const RELEASED = process.env.RELEASED ? pathToFileURL(`${process.env.RELEASED}/`) : undefined;
