/** Checks that what to do now stands whole on the screen, at every size and in both languages. */

import { expect } from 'vitest';
import type { TerminalModel } from '../../../../src/ui/ink/terminal-model.ts';
import { wordsRows } from '../../../../src/ui/ink/work/lesson-words.ts';
import { markedPage } from '../../../../src/ui/ink/work/marked-page.ts';
import { openPage, pageSizeOf } from '../../../../src/ui/ink/work/step-text.ts';
import { openGoals } from '../../../../src/ui/tutor/modes/lesson/open-goals.ts';
import { commandOnOffer, duePart, isLastPage } from '../../../../src/ui/tutor/modes/lesson/step.ts';
import { splitQuestion } from '../../../../src/ui/tutor/modes/lesson/view/sentences.ts';
import { cells, withoutColours } from '../../../../src/ui/words/line.ts';
import { composeMarkdown } from '../../../../src/ui/words/markdown-lines.ts';
import type { OpenTutor } from '../open-tutor.ts';
import { partsOf } from './parts.ts';

const sizes = [
  { width: 80, height: 24 },
  { width: 120, height: 40 },
  { width: 60, height: 16 },
  { width: 200, height: 60 },
];

/** Without spaces, so that it does not matter where a line was broken. */
const letters = (text: string) => withoutColours(text).replace(/\s/g, '');
const lettersOf = (rows: readonly string[]) => letters(rows.join(''));
/** A command stands after `$`, a tick, an arrow or nothing, and each row of a comment after `#`. */
const withoutSigns = (text: string) => text.replace(/[$✓▸┃#]/g, '');
const rendered = (markdown: string, { theme }: TerminalModel, width = 10_000) =>
  letters(composeMarkdown(markdown, width, theme).join(''));

/** @returns what must be pinned, from the lesson's data */
function mustBePinned(model: TerminalModel): string[] {
  const { lesson, state, step, terminal } = model;
  // A here-document is offered by its first line.
  const [offered = ''] = (commandOnOffer(model) ?? '?').split('\n');
  const command =
    step === 'command' && !duePart(model.state)?.length && terminal?.editor.line === '' ? [letters(offered)] : [];
  if (!lesson || !isLastPage(state)) return [...command, 'Enter▸'];
  const isAsked = lesson.stepAfterRepair === undefined;
  const question = isAsked ? lesson.question : undefined;
  const markdown = [
    ...(state.message === '' ? lesson.goals.map(({ reason }) => reason ?? '') : []),
    ...(question ? [splitQuestion(lesson.text)[1], ...question.options.map(({ text }) => text)] : []),
  ];
  const open = step === 'task' || step === 'waiting' ? openGoals(model) : [];
  const goals = open.map(({ text }) => rendered(text.replace(/\.$/, ''), model));
  return [...command, ...goals.slice(0, 1), ...markdown.map((text) => rendered(text, model))];
}

/** @param frame  what Ink has made of the parts; without it, their own rows are checked */
function expectPinned({ app }: OpenTutor, frame?: readonly string[]): void {
  const model = app.model();
  const { height, width } = model.state;
  const { action, layout, picture, prompt, shell, words } = partsOf(model);
  const all = [...picture, ...words, ...shell, ...action, ...prompt];
  const where = `${width}×${height} ${model.state.language}:\n${all.join('\n')}`;
  expect(layout.shell.top + shell.length + action.length + prompt.length, where).toBe(height);
  expect(Math.max(...[...picture, ...words].map(cells)), where).toBeLessThanOrEqual(layout.words.width);
  expect(Math.max(...[...shell, ...action, ...prompt].map(cells)), where).toBeLessThanOrEqual(layout.shell.width);
  const shown = lettersOf(frame ?? all);
  for (const wanted of mustBePinned(model)) expect(shown, where).toContain(wanted);
  if (height >= 24) expect(words, where).toHaveLength(wordsRows(model).length);
}

/** The pages of a step, as the screen shows them one after the other, are its whole text. */
function expectWholeText({ tutor, app }: OpenTutor): void {
  const { lesson, reading, width, height } = tutor.state;
  if (!lesson) return;
  const pages = reading.pages.map((_, page) => {
    tutor.send({ type: 'page.turned', page });
    const [marked, written] = [markedPage(app.model()), openPage(app.model()).rows];
    const { wait } = app.model().text.prompt;
    // A `sleep` reads as a wait, and the rest of its row stays.
    return lettersOf(
      marked.map(({ text }, row) => {
        if (!text.includes(wait)) return text;
        const original = written[row]?.text ?? '';
        expect(withoutSigns(letters(text))).toBe(
          withoutSigns(letters(original)).replace(/;?sleep[\d.]+[smh]?;?/g, wait),
        );
        return original;
      }),
    );
  });
  // A comment that does not fit stands above its code.
  const { width: textWidth } = pageSizeOf(app.model(), !openPage(app.model()).isAlone);
  // The screen shows the signs of a strip, and not the words that are spoken for them.
  const text = lesson.text.replace(/^```strip .*/gm, '```text');
  const whole = rendered(lesson.question ? splitQuestion(text)[0] : text, app.model(), textWidth);
  const where = `step ${lesson.stepIndex + 1} at ${width}×${height}`;
  const [before, last] = [withoutSigns(pages.slice(0, -1).join('')), withoutSigns(pages.at(-1) ?? '')];
  const task = withoutSigns(rendered(lesson.taskText ?? '', app.model()));
  const withTaskOnce = before + (before.includes(task) ? last.replace(task, '') : last);
  // A table's cells are cut to its columns.
  if (!/^\|/m.test(lesson.text)) expect(withTaskOnce, where).toContain(withoutSigns(whole));
  if (lesson.stepIndex === 0)
    for (const change of lesson.changeLog) expect(pages.join(''), where).toContain(letters(change));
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
