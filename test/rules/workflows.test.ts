/** What actionlint, in the stage `static`, cannot know about the workflows for GitHub. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { load } from 'js-yaml';
import { expect, it } from 'vitest';
import { at, text } from '../../src/sim/lib/fields.ts';
import { has } from '../support/tools.ts';

const root = join(import.meta.dirname, '../..');
const read = (path: string) => readFileSync(join(root, path), 'utf8');
const job = at(load(read('.github/workflows/ci.yml')), 'jobs', 'stage');

it('the workflow has a job for each stage of .ci/run', () => {
  const [, stages = ''] = /^STAGES=\((.+)\)$/m.exec(read('.ci/run')) ?? [];
  expect(at(job, 'strategy', 'matrix', 'stage')).toEqual(stages.split(' '));
});

it.each(['release', 'nightly'])('the %s workflow adds a job for each part of .ci/run full', (name) => {
  const [, parts = ''] = /^PARTS=\((.+)\)$/m.exec(read('.ci/run')) ?? [];
  expect(text(job, 'strategy', 'matrix', 'include').match(/(?<="full )\w+/g)).toEqual(parts.split(' '));
  expect(at(load(read(`.github/workflows/${name}.yml`)), 'jobs', 'stages', 'with')).toEqual({ full: true });
});

it('a stage or a part runs each line of .ci/seeds that is not open', () => {
  const run = read('.ci/run').match(/(?<=run_seeds )[\w:]+/g) ?? [];
  expect(new Set(['open:', ...(read('.ci/seeds').match(/^[^#\s]+/gm) ?? [])])).toEqual(new Set(['open:', ...run]));
});

it('its container has the oldest Node that the package supports', () => {
  const [oldest] = /\d+\.\d+/.exec(text(JSON.parse(read('package.json')), 'engines', 'node')) ?? [];
  expect(text(job, 'container', 'image')).toContain(`node:${oldest}-`);
});

const ADDRESS = 'https://example.org/owner/name';

it.skipIf(!has('bash')).each([
  ['the right tag and address', 'v1.2.3', `git+${ADDRESS}.git`, /^$/, 0],
  ['another version', 'v1.2.4', `git+${ADDRESS}.git`, /The tag is v1\.2\.4, but .* 1\.2\.3/, 1],
  ['no address', 'v1.2.3', undefined, /has no public address/, 1],
  ['the address of another repository', 'v1.2.3', `git+${ADDRESS}2.git`, /name2, but this repository is/, 1],
])('the check before a release, with %s', (_case, tag, url, message, status) => {
  const cwd = mkdtempSync(join(tmpdir(), 'tag-'));
  writeFileSync(join(cwd, 'package.json'), JSON.stringify({ version: '1.2.3', repository: url && { url } }));
  const result = spawnSync('bash', [join(root, '.ci/check-tag'), tag, ADDRESS], { cwd, encoding: 'utf8' });
  expect(result).toMatchObject({ stderr: expect.stringMatching(message), status });
});
