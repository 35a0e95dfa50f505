/** Runs `examples/` with the built program. An example is skipped where its language is not installed. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { quote } from '../../../src/shell/laptop/text/bash-text.ts';
import { removeTemporaryFolder, run } from '../../support/run-line.ts';
import { VARIATION } from '../../support/sweep.ts';
import { findPython, hasJava } from '../../support/tools.ts';

const root = join(import.meta.dirname, '../../..');
const manual = readFileSync(join(root, 'docs/TESTING-WITH-IT.md'), 'utf8');
const inFolder = (folder: string, line: string) => run(`cd ${quote(join(root, 'examples', folder))} && ${line}`);

const python = findPython();

afterAll(removeTemporaryFolder);

describe('the examples', () => {
  it('are in the manual as they are in their files', () => {
    const blocks = [...manual.matchAll(/^```\w+\n# (examples\/\S+)\n([\s\S]*?)^```$/gm)];
    expect(blocks).toHaveLength(1);
    for (const [, path = '', text = ''] of blocks) expect(readFileSync(join(root, path), 'utf8')).toContain(text);
  });

  it('check prints what the manual shows', async () => {
    const [, line = '', output = ''] =
      /^```console\n\$ (k8s-descompuesto check .*)\n([\s\S]*?)^```$/m.exec(manual) ?? [];
    const withoutPodNames = (text: string) => text.replace(/"web-[\w-]+"/, 'POD');
    const { status, out } = await inFolder('check', line);
    expect([status, withoutPodNames(out)]).toEqual([1, withoutPodNames(output)]);
  });

  it('check reads a pipe', async () => {
    const line = 'k8s-descompuesto check -n shop -f - -o json <manifests/web.yaml';
    expect(JSON.parse((await inFolder('check', line)).out)).toMatchObject({
      ok: true,
      results: [{ file: 'STDIN', line: 1 }, { line: 15 }],
    });
  });

  it('serve --json prints one line, and ends when its input closes', async () => {
    const { status, out, errors } = await inFolder('.', 'k8s-descompuesto serve --json --cluster single');
    expect({ status, errors, lines: out.split('\n').length }).toEqual({ status: 0, errors: '', lines: 2 });
    const ready = JSON.parse(out);
    expect(Object.keys(ready)).toEqual(['kubeconfig', 'control', 'token', 'server', 'ca', 'certificate', 'key']);
    expect(ready.control).toMatch(/^http:\/\/127\.0\.0\.1:\d+$/);
    expect(readFileSync(ready.kubeconfig, 'utf8')).not.toContain('client-key-data');
  });

  it.runIf(python !== undefined)('pytest passes with the official Python client', async () => {
    const ended = await inFolder('python', `${python} -B -m pytest -q -p no:cacheprovider`);
    expect(ended).toMatchObject({ status: 0, out: expect.stringContaining('3 passed') });
  });

  it.runIf(hasJava())("Java passes with the JDK's HTTP client", VARIATION, async () => {
    expect(await inFolder('java', 'java DeadNodeTest.java')).toMatchObject({ status: 0, out: 'passed\n' });
  });
});
