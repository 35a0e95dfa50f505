/** Where the shell is, and what it waits for. */

import { expect, test } from 'vitest';
import { openingIn } from '../../../../../src/ui/tutor/prompt/coach/open-input.ts';
import { hostAfter, wayTo } from '../../../../../src/ui/tutor/prompt/shell/place.ts';
import { placeAt } from '../../../../support/shell-place.ts';

test.each([
  ['me@laptop:~$ ', 'machine', 'ssh cp-1'],
  ['root@cp-1:~# ', 'machine', undefined],
  ['root@node-1:~# ', 'machine', 'exit'],
  ['root@web:/# ', 'container', 'exit'],
  ['db=# ', 'program', undefined],
])('%j is the prompt of a %s, and the way to cp-1 begins with %s', (prompt, kind, way) => {
  const place = placeAt(prompt);
  expect([place.kind, wayTo('cp-1', place)]).toEqual([kind, way]);
});

test.each([
  [['exit'], 'laptop'],
  [['ssh cp-1', 'sudo -i', 'exit'], 'cp-1'],
  [['kubectl exec -it web -- sh'], undefined],
])('after %j, the shell is on %s', (lines, host) => {
  expect(hostAfter(lines)).toBe(host);
});

test.each([
  ['echo "', { kind: 'quote', sign: '"' }],
  ['{ (a) "b"', { kind: 'bracket', sign: '}' }],
  ['if (a); then', { kind: 'block' }],
  ['a && ', { kind: 'operator', sign: '&&' }],
])('%j keeps bash waiting', (line, opening) => {
  expect(openingIn(line)).toEqual(opening);
});
