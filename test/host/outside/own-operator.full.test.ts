/** The traps of examples/lessons/my-traps pass a right operator, and each refuses one with its kind of mistake. */
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { runWords } from '../../../src/host/cli/main.ts';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { createNodePlatform } from '../../../src/host/nodejs/platform.ts';
import { ownEnvironment } from './children.ts';

const pathOf = (path: string) => fileURLToPath(new URL(path, import.meta.url));

async function tried(mistake: string, ...flags: string[]) {
  let output = '';
  const write = (text: string) => (output += text);
  const pack = ['--lessons', pathOf('../../../examples/lessons/my-traps')];
  // This mistake shows only if the operator acts before the late event comes, also on a busy computer.
  const speed = mistake === 'trusts-cache' ? '4' : '10';
  const program = ['--files', pathOf('.'), '--run', `node notice-operator.mjs ${mistake}`, '--speed', speed];
  const status = await runWords(['try', 'my-traps', ...pack, ...program, ...flags], {
    platform: { ...createNodePlatform({}), files: { ...nodeFiles, lessonSources: undefined } },
    environment: ownEnvironment(),
    stdin: { isTTY: false },
    stdout: { isTTY: false, write },
    stderr: { write },
  });
  return { output, status };
}

describe.concurrent('the example of traps', () => {
  test('passes a right operator', async () => {
    const { output, status } = await tried('none');
    expect(output.match(/^\S/gm)?.join('')).toBe('✓✓✓✓✓✓');
    expect(status).toBe(0);
  });

  test.each([
    ['restless', 2, /Notice\/rest changed/],
    ['copies-once', 3, /killed after its write number 1 .*"ready kill-1" still fails/s],
    ['copies-once', 4, /503.*POST .*configmaps \(new-\d\)/],
    ['trusts-cache', 6, /"cleaned \w+" still fails. configmap\/\w+ is still there/],
  ])('refuses the mistake %s in stage %i', async (mistake, stage, verdict) => {
    const { output, status } = await tried(mistake, '--stage', String(stage));
    expect(output).toMatch(verdict);
    expect(output).not.toMatch(/The task of|\blearn my-traps/);
    expect(status).toBe(1);
  });
});
