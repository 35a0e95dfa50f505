import { expect, test } from 'vitest';
import { type Parts, type Spy, saveProblem, text } from '../../stub-tutor.ts';
import { callsOf, type Row } from './give.ts';

const base = (spy: Spy): Parts => ({
  exam: { warningBeforeQuit: () => undefined },
  sandbox: { keep: () => undefined },
  options: {
    onQuit: spy('quit'),
    platform: { files: {} },
    lessons: { saveProgress: () => true, keep: () => undefined },
  },
});

test.each<Row>([
  ['quit quit', {}, ['quit 0']],
  ['quit ctrl+c', {}, [`ask ${text.quitAgain('Ctrl-C')}`]],
  ['quit q', { state: { askedBefore: 'quit' } }, ['quit 0']],
  [
    'quit q',
    { options: { lessons: { saveProgress: () => false, keep: () => undefined } } },
    [`ask ${text.quitUnsaved('q')}`],
  ],
  ['quit quit', { sandbox: { keep: () => saveProblem } }, [`ask ${text.quitUnsavedCluster('quit')}`]],
  ['quit quit', { sandbox: { keep: () => saveProblem }, state: { askedBefore: 'quit' } }, ['quit 0']],
  [
    'quit quit',
    { options: { lessons: { saveProgress: () => true, keep: () => saveProblem } } },
    [`ask ${text.quitUnsavedCluster('quit')}`],
  ],
  [
    'quit quit',
    { options: { platform: { files: { flush: async () => false } } } },
    [`ask ${text.quitUnstored('quit')}`],
  ],
  ['quit quit', { options: { platform: { files: { flush: async () => true } } } }, ['quit 0']],
  ['quit quit', { options: { talk: {} } }, [`ask ${text.present.quitAgain}`]],
  ['quit quit', { exam: { warningBeforeQuit: () => 'The exam runs.' } }, ['ask The exam runs.']],
])('%s quits, or asks first (%#)', async (line, parts, calls) => {
  expect(await callsOf(line, base, parts)).toEqual(calls);
});
