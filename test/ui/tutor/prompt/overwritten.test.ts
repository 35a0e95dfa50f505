import { expect, test } from 'vitest';
import { overwrittenFiles } from '../../../../src/ui/tutor/prompt/overwritten.ts';

const pod = (name: string) => `apiVersion: v1\nkind: Pod\nmetadata:\n  name: ${name}\n`;
const lost = ['pod/web'];

test.each([
  ['x > a.yaml', false, pod('web'), { 'a.yaml': '\n' }, { isEmpty: true, lost }],
  ['x >| "./a.yaml"', false, pod('web'), { 'a.yaml': pod('db') }, { isEmpty: false, lost }],
  ['x > a.yaml', false, pod('web'), { 'a.yaml': '', 'b.yaml': pod('web') }, { isEmpty: true, lost: [] }],
  ['x > a.yaml', true, pod('web'), { 'a.yaml': `# new\n${pod('web')}` }, { isEmpty: false, lost: [] }],
  ['x > a.yaml', false, pod('web'), { 'a.yaml': `# new\n${pod('web')}` }, undefined],
  ['x >> a.yaml', true, pod('web'), { 'a.yaml': `${pod('web')}# more\n` }, undefined],
  ['x > b.yaml', true, pod('web'), { 'a.yaml': '' }, undefined],
  ['x > a.yaml', true, pod('web'), {}, undefined],
  ['x > a.yaml', true, '\n', { 'a.yaml': '' }, undefined],
])('%s is reported only if it has taken work away (%#)', (line, hasFailed, before, after, report) => {
  const expected = report ? [{ path: 'a.yaml', ...report }] : [];
  expect(overwrittenFiles(line, hasFailed, { 'a.yaml': before }, after)).toEqual(expected);
});
