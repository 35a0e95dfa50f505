import { expect, test } from 'vitest';
import { type Parts, type Spy, text } from '../../stub-tutor.ts';
import { callsOf, type Row } from './give.ts';

const base = (spy: Spy): Parts => ({
  exam: { warningBeforeQuit: () => undefined },
  options: { onQuit: spy('quit'), lessons: { saveProgress: () => true } },
});

test.each<Row>([
  ['quit quit', {}, ['quit 0']],
  ['quit ctrl+c', {}, [`ask ${text.quitAgain('Ctrl-C')}`]],
  ['quit q', { state: { askedBefore: 'quit' } }, ['quit 0']],
  ['quit q', { options: { lessons: { saveProgress: () => false } } }, [`ask ${text.quitUnsaved('q')}`]],
  ['quit quit', { options: { talk: {} } }, [`ask ${text.present.quitAgain}`]],
  ['quit quit', { exam: { warningBeforeQuit: () => 'The exam runs.' } }, ['ask The exam runs.']],
])('%s quits, or asks first (%#)', async (line, parts, calls) => {
  expect(await callsOf(line, base, parts)).toEqual(calls);
});
