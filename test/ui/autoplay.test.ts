/** `learn --auto` presses the keys by itself. */
import { afterEach, expect, test, vi } from 'vitest';
import { autoplay } from '../../src/tutor/autoplay.ts';
import { fakeLessonProvider, fakeQuestion } from './fake-cluster.ts';

afterEach(() => vi.useRealTimers());

test('autoplay runs commands until the evidence is printed, then answers', async () => {
  vi.useFakeTimers();
  const run = await fakeLessonProvider().start('first-look');
  if (!run || !fakeQuestion.question) throw new Error('no lesson');
  const { question } = fakeQuestion;
  const commands = ['kubectl get pods', 'kubectl get service web', 'kubectl get nodes'];
  let pressed = '';
  let isShell = false;
  autoplay({
    run: () => ({ ...run, autoplay: { answer: 2, commands } }),
    view: () => {
      const seen = pressed.includes('service web\n') ? 'app=wbe' : '';
      const chosen = pressed.endsWith('2') ? 'selector' : undefined;
      return { ...fakeQuestion, question: { ...question, seen, chosen, isOpen: chosen === undefined } };
    },
    isBusy: () => false,
    isShell: () => isShell,
    press: (inputs) => {
      for (const input of inputs) {
        if (input.type !== 'key') continue;
        if (input.name === 'enter' && !isShell) isShell = true;
        else if (input.name === 'esc') isShell = false;
        else pressed += { enter: '\n', space: ' ' }[input.name] ?? (input.text || input.name);
      }
    },
  });
  vi.advanceTimersByTime(60_000);
  expect(pressed).toBe('kubectl get pods\nkubectl get service web\n2');
});
