/** What only a talk has: slides, the room's verdict, the speaker's buttons and notes. */

import { audienceLines, clockLines } from '../../ink/parts/notes-screen.ts';
import type { Scene } from '../../ink/scene.ts';
import { createTheme } from '../../ink/theme.ts';
import { slideOf } from '../../ink/work/slide.ts';
import { withoutColours } from '../../tutor/line.ts';
import type { Presentation } from '../../tutor/present/board.ts';
import { mostVoted } from '../../tutor/present/votes.ts';
import { type Language, textFor } from '../../tutor/text/language.ts';
import { pageText } from '../../tutor/text/page.ts';
import type { Button } from './controls.ts';
import type { Sheet, Slide, Verdict } from './frame.ts';
import { commandButton } from './parts.ts';
import { element, richOf } from './rich.ts';

/** The light border that scanners need to find a QR code, in modules. */
const margin = 3;

/** @returns undefined if the screen shows the lesson */
export function talkSlide(scene: Scene): Slide | undefined {
  const { isLoading, screen, state, text } = scene;
  const cover = screen === 'talk' || isLoading ? state.stage.cover : undefined;
  const buttons = talkButtons(scene);
  if (cover === 'black') return { text: [], buttons };
  if (!cover) {
    const slide = slideOf(scene);
    return slide && { title: slide.heading, text: richOf(slide.rest), buttons };
  }
  const { code, followers, link } = cover;
  const modules = code.flatMap((row, y) =>
    row.map((isDark, x) => (isDark ? `M${x + margin} ${y + margin}h1v1h-1z` : '')),
  );
  const about = followers === undefined ? element('code', 'npx k8s-descompuesto') : text.present.followers(followers);
  return {
    title: followers === undefined ? text.present.tryIt : text.present.join,
    text: [element('p', element('strong', link)), element('p', about)],
    code: { size: code.length + 2 * margin, path: modules.join('') },
    buttons,
  };
}

export function talkButtons({ isImprovising, state, text: { keys } }: Scene): Button[] {
  const forward = isImprovising ? pageText[state.language].toScript : keys.beatForward;
  return [commandButton('beatBack', keys.beatBack), { ...commandButton('beatForward', forward), isPrimary: true }];
}

export function talkVerdicts({ lesson, screen, state: { stage }, text: { present } }: Scene): Verdict[] {
  if (screen !== 'talk') return [];
  const textOf = (option: string | undefined) => lesson?.question?.options.find(({ id }) => id === option)?.text;
  const { answer, guess } = stage.verdict ?? {
    answer: textOf(stage.answer),
    guess: textOf(lesson?.question && mostVoted(lesson.question, stage)),
  };
  // The options of this step show their own answer.
  const right: Verdict[] = stage.verdict ? [{ tone: 'right', text: richOf(`✓ ${answer}`) }] : [];
  if (answer === undefined || guess === undefined) return right;
  return [
    ...right,
    guess === answer
      ? { tone: 'right', text: [present.roomWasRight] }
      : { tone: 'wrong', text: richOf(`✗ ${present.roomChose(guess)}`) },
  ];
}

/** The speaker's second window. */
export function notesOf(board: Presentation | undefined, nowMs: number, language: Language): Sheet {
  const text = textFor(language);
  const { present } = text;
  if (!board)
    return { id: 'notes', title: present.notes, blocks: [{ kind: 'text', text: [pageText[language].noTalk] }] };
  const room = { width: 80, height: 0, theme: createTheme({ hasColour: false, isAscii: false }), text };
  const clock = [...clockLines(board, nowMs, room, room.width), ...audienceLines(board, room)];
  const content = [
    ...richOf(board.notes || present.noNotes),
    element('h2', present.next),
    element('p', board.next),
    element('h2', present.clock),
    element('ul', ...clock.map((line) => element('li', withoutColours(line)))),
  ];
  return {
    id: 'notes',
    title: `${present.notes}: ${board.title}`,
    remark: `${present.step(board.step + 1, board.stepCount)} · ${present.beat(board.beat + 1, board.beatCount)}`,
    blocks: [{ kind: 'text', text: content }],
  };
}
