/** Copying to the clipboard. */
import { expect, test } from 'vitest';
import { createNodePlatform } from '../../../../src/host/nodejs/platform.ts';
import { copySequence } from '../../../../src/ui/ink/input/copy.ts';
import { copyLimit } from '../../../../src/ui/tutor/prompt/shell/shell-pane.ts';

test('text is copied with one OSC 52 sequence in UTF-8, within the length limit of terminals', () => {
  const sequence = copySequence('señal 👍\n') ?? '';
  const [, payload = ''] = /^\x1b\]52;c;([A-Za-z0-9+/=]+)\x07$/.exec(sequence) ?? [];
  expect(Buffer.from(payload, 'base64').toString()).toBe('señal 👍\n');
  expect(copySequence('x'.repeat(copyLimit))).toBeDefined();
  expect(copySequence('x'.repeat(copyLimit + 1))).toBeUndefined();
});

test('terminals known not to support OSC 52 are detected', () => {
  expect(createNodePlatform({ TERM_PROGRAM: 'Apple_Terminal' }).canCopy).toBe(false);
  expect(createNodePlatform({ TERM: 'xterm-256color' }).canCopy).toBe(true);
});
