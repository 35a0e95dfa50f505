/** A word that is typed where letters are short cuts. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { openFake } from '../open-fake.ts';

function open() {
  const app = openFake();
  const clock = vi.spyOn(performance, 'now').mockReturnValue(performance.now());
  onTestFinished(() => clock.mockRestore());
  return {
    ...app,
    pause: () => clock.mockReturnValue(performance.now() + 2_000),
    place() {
      const { screen, state } = app.tutor.model();
      return { screen, language: state.language, search: state.find.asking?.editor.line };
    },
  };
}

test.each(['help', 'kubectl get pods', 'dns', 'learn', 'hola'])('%j becomes a search, which Esc ends', (word) => {
  const app = open();
  app.type(word);
  expect(app.place()).toEqual({ screen: 'list', language: 'en', search: word });
  app.type('\x1b');
  expect(app.place()).toEqual({ screen: 'welcome', language: 'en' });
});

test('help and Enter open the help of the first screen', () => {
  const app = open();
  app.type('help\r');
  expect(app.place()).toEqual({ screen: 'welcome', language: 'en' });
  expect(app.tutor.model().window).toBeDefined();
});

test.each(['quit', 'salir'])('%s and Enter quit', (word) => {
  const app = open();
  app.type(`${word}\r`);
  expect(app.quits()).toBe(1);
});

test('short cuts act at once, also in a row and a while after a stray letter', () => {
  const app = open();
  app.type('z');
  app.pause();
  app.type('ls');
  expect(app.place()).toEqual({ screen: 'sandbox', language: 'es' });
  app.type('date');
  expect(app.tutor.shell?.terminal.editor.line).toBe('date');
});
