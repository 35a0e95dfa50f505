/** Checks that what to do now stands whole above the prompt, at every size and in both languages. */
import { expect } from 'vitest';
import type { Row } from '../../../../src/ui/ink/rows.ts';
import type { TerminalModel } from '../../../../src/ui/ink/terminal-model.ts';
import { workPanes } from '../../../../src/ui/ink/work/panes.ts';
import { splitQuestion } from '../../../../src/ui/tutor/lessons/step-markdown.ts';
import { cells, withoutColours } from '../../../../src/ui/tutor/line.ts';
import { composeMarkdown } from '../../../../src/ui/tutor/medium/markdown-lines.ts';
import { commandOnOffer, isLastPage } from '../../../../src/ui/tutor/step.ts';
import type { OpenTutor } from '../open-tutor.ts';

const sizes = [
  { width: 80, height: 24 },
  { width: 120, height: 40 },
  { width: 60, height: 16 },
  { width: 200, height: 60 },
];

/** Without spaces, so that it does not matter where a line was broken. */
const letters = (text: string) => withoutColours(text).replace(/\s/g, '');
const lettersOf = (rows: readonly Row[]) => letters(rows.map(({ text }) => text).join(''));
const rendered = (markdown: string, { theme }: TerminalModel) =>
  letters(composeMarkdown(markdown, 10_000, theme).join(''));

/** @returns what must be pinned, from the lesson's data */
function mustBePinned(model: TerminalModel): string[] {
  const { lesson, state, step, terminal } = model;
  // A here-document is offered by its first line.
  const [offered = ''] = (commandOnOffer(model) ?? '?').split('\n');
  const command = step === 'command' && terminal?.editor.line === '' ? [letters(offered)] : [];
  if (!lesson || !isLastPage(state)) return [...command, 'Enter▸'];
  const question = lesson.stepAfterRepair === undefined ? lesson.question : undefined;
  const markdown = [
    ...lesson.goals.flatMap(({ reason, text }) => [text, reason ?? '']),
    ...(question ? [splitQuestion(lesson.text)[1], ...question.options.map(({ text }) => text)] : []),
    lesson.isFinished ? lesson.keep : '',
  ];
  return [...command, ...markdown.map((text) => rendered(text, model))];
}

/** @param frame  what Ink has made of these panes; without it, their own rows are checked */
function expectPinned({ app }: OpenTutor, frame?: readonly string[]): void {
  const model = app.model();
  const { height, width } = model.state;
  const { main, picture, pinned, prompt } = workPanes(model);
  const where = `${width}×${height} ${model.state.language}:\n${withoutColours(main.map((row) => row.text).join('\n'))}`;
  expect(main.length, where).toBe(height - 2);
  expect(Math.max(...main.map((row) => cells(row.text))), where).toBeLessThanOrEqual(width);
  const rows = frame?.slice(-1 - prompt.length - pinned.length, -1 - prompt.length);
  const shown = rows ? letters(rows.map((row) => withoutColours(row)).join('')) : lettersOf(pinned);
  for (const wanted of mustBePinned(model)) expect(shown, where).toContain(wanted);
  if (height >= 24) expect(picture.length, where).toBeGreaterThan(1);
}

/** The pages of a step, as the screen shows them one after the other, are its whole text. */
function expectWholeText({ tutor, app }: OpenTutor): void {
  const { lesson, reading, width, height } = tutor.state;
  if (!lesson) return;
  const pages = reading.pages.map((_, page) => {
    tutor.send({ type: 'page.turned', page });
    return lettersOf(workPanes(app.model()).text);
  });
  const whole = rendered(lesson.question ? splitQuestion(lesson.text)[0] : lesson.text, app.model());
  // A table's cells are cut to its columns.
  if (!/^\|/m.test(lesson.text))
    expect(pages.join(''), `step ${lesson.stepIndex + 1} at ${width}×${height}`).toContain(whole);
}

/**
 * @param frame      the screen at 80×24
 * @param isNewStep  also check the step's text, and where Ink places the rows of a large screen
 */
export function expectWholeScreen(played: OpenTutor, frame: readonly string[], isNewStep: boolean): void {
  const { tutor } = played;
  const { language: spoken, reading } = tutor.state;
  expectPinned(played, frame);
  for (const language of ['en', 'es'] as const)
    for (const size of sizes) {
      tutor.send({ type: 'language.chosen', language });
      tutor.send({ type: 'terminal.resized', ...size });
      if (isNewStep) expectWholeText(played);
      expectPinned(played, isNewStep && language === spoken && size.width === 120 ? played.frame() : undefined);
    }
  tutor.send({ type: 'language.chosen', language: spoken });
  tutor.send({ type: 'terminal.resized', width: 80, height: 24 });
  tutor.send({ type: 'page.turned', page: reading.page });
}
