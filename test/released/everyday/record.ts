/** Records what a built release answers to the everyday lines: `node test/released/everyday/record.ts FOLDER`, with Node 24. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { FILES, type Played, play } from './play.ts';

const release = resolve(process.argv[2] ?? '.');
const { version } = JSON.parse(readFileSync(join(release, 'package.json'), 'utf8'));
const recorded: Record<string, Played> = {};
for (const file of FILES) recorded[file] = await play(join(release, 'bin/k8s-descompuesto.cjs'), file);
writeFileSync(join(import.meta.dirname, 'recorded', `${version}.json`), `${JSON.stringify(recorded, null, 2)}\n`);
