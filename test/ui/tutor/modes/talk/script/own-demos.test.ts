/** The demos of the Present menu speak to a room, although a learner plays the same lessons alone. */

import { describe, expect, test } from 'vitest';
import { bigScreenVersionOf } from '../../../../../../src/lessons/format/lesson/big-screen.ts';
import { OPENERS } from '../../../../../../src/lessons/format/lesson/course.ts';
import { debriefParts } from '../../../../../../src/lessons/format/lesson/debrief.ts';
import { readLessonText } from '../../../../../../src/lessons/format/schema/lesson-text.ts';
import { commandsIn, withoutCommands } from '../../../../../../src/lessons/texts/commands-in.ts';
import { LANGUAGES, type Language } from '../../../../../../src/sim/lib/language.ts';
import type { SchemaError } from '../../../../../../src/sim/lib/schema/yaml-position.ts';
import { sentencesOf } from '../../../../../../src/ui/tutor/modes/lesson/view/sentences.ts';
import { acts, scriptOf } from '../../../../../../src/ui/tutor/modes/talk/script/beats.ts';
import { slideOf } from '../../../../../../src/ui/tutor/modes/talk/script/slide.ts';
import { lessons } from '../../../../../lessons/all-lessons.ts';

/** One row of the headline's band, and about two rows below the picture, at 80×24. */
const MAX_LENGTH = { headline: 78, caption: 140 };
/** With its votes, commands and replays, these fill ten minutes. */
const MIN_NOTE_WORDS = 600;

const ORDERS: Readonly<Record<Language, RegExp>> = {
  en: /^((Now|Then) )?(add|apply|ask|block|bring|count|create|cut|delete|find|follow|get|give|leave|list|look|make|open|put|read|run|scale|see|send|set|start|stop|take|try|type|use|wait|watch) |\byour?\b/i,
  es: /^((Ahora|Luego|Después) )?(abre|añade|apaga|aplica|arranca|bloquea|borra|busca|crea|cuenta|dale|detén|ejecuta|envía|escala|escribe|espera|haz|intenta|lee|llama|mira|observa|pon|prueba|recupera|sigue|usa) |\btus?\b/i,
};

const plain = (markdown: string) => markdown.replace(/[*`]/g, '');

/** @returns the sentences that address a learner, or lead to a command that a slide does not show */
function ordersIn(markdown: string, language: Language): string[] {
  return withoutCommands(markdown)
    .split('\n\n')
    .flatMap(sentencesOf)
    .map(plain)
    .filter((sentence) => ORDERS[language].test(sentence) || sentence.endsWith(':'));
}

const demos = lessons.filter(({ id }) => OPENERS.includes(id));

describe.each(demos.flatMap((written) => LANGUAGES.map((language) => ({ written, language }))))(
  '$written.id in $language',
  ({ written, language }) => {
    const { beats, lesson } = scriptOf(written, language);
    const { before = {}, notes, steps, summary } = lesson.texts[language];
    const shown = [summary, ...Object.values(before), ...Object.values(steps)];

    test('gives its orders to a learner, and none to a room', () => {
      expect(ordersIn(Object.values(written.texts[language].steps).join('\n\n'), language)).not.toEqual([]);
      expect(shown.flatMap((text) => ordersIn(text, language))).toEqual([]);
    });

    test('has headlines and captions that fit beside the picture', () => {
      const [, ...introduction] = debriefParts(summary);
      const paragraphs = [...introduction, ...shown.slice(1)].flatMap((text) => withoutCommands(text).split('\n\n'));
      const tooLong = paragraphs
        .map((paragraph) => slideOf(paragraph, false))
        .filter(
          ({ headline, pages }) =>
            plain(headline).length > MAX_LENGTH.headline || plain(pages[0]?.text ?? '').length > MAX_LENGTH.caption,
        );
      expect(introduction).not.toEqual([]);
      expect(tooLong).toEqual([]);
    });

    test('announces each experiment, and names its result only when it is there', () => {
      for (const [step, { id, ask }] of lesson.steps.entries()) {
        const own = beats.filter((beat) => beat.step === step);
        if (ask || !own.some(acts)) continue;
        expect(before[id], id).toBeDefined();
        expect(own.map(({ result }) => result)).toEqual([...own.slice(1).map(() => 'ahead'), 'arrives']);
      }
    });

    test('asks only one question at a vote, because any question would become the headline', () => {
      for (const { id } of lesson.steps.filter(({ ask }) => ask)) expect(steps[id], id).toMatch(/^[^?]*\?$/);
    });

    test('answers each vote once, with the command that decides it', () => {
      const votes = lesson.steps.flatMap(({ ask }, step) => (ask ? [step] : []));
      const verdicts = beats.filter(({ question }) => question !== undefined);
      expect(verdicts).toMatchObject(votes.map((question) => ({ kind: 'command', question, step: question + 1 })));
    });

    test('has notes for every step, and for ten minutes', () => {
      expect(Object.keys(notes)).toEqual(lesson.steps.map(({ id }) => id));
      expect(Object.values(notes).join(' ').split(/\s+/).length).toBeGreaterThanOrEqual(MIN_NOTE_WORDS);
    });
  },
);

test('a vote is answered by the command that fails, and not by the repair after it', () => {
  const { beats } = scriptOf(demos.find(({ id }) => id === 'api-server')!, 'en');
  const at = beats.findIndex((beat) => beat.kind === 'command' && beat.line.startsWith('kubectl replace'));
  expect(beats[at]).toMatchObject({ result: 'ahead', question: expect.any(Number) });
  expect(beats[at + 1]).not.toHaveProperty('question');
});

test('a slide keeps the commands of its step, and a lesson without slides stays as it is', () => {
  for (const lesson of demos) {
    const shown = bigScreenVersionOf(lesson);
    const commandsOf = ({ texts }: typeof lesson) => Object.values(texts.es.steps).map(commandsIn);
    expect(commandsOf(shown)).toEqual(commandsOf(lesson));
    expect(bigScreenVersionOf(shown)).toBe(shown);
  }
});

test('a slide needs a step and has no commands, and a step may still be called opening', () => {
  const complaints: SchemaError[] = [];
  const data = { goals: {}, hints: [], steps: [{ id: 'opening', show: [], goals: [], creates: [] }] };
  const markdown = '# T\n## opening\nRead.\n## slide opening\n```sh\n$ ls\n```\n## slide other\nText.';
  const text = readLessonText('en.md', markdown, data, complaints);
  expect([text.steps, text.opening]).toEqual([{ opening: 'Read.' }, undefined]);
  expect(complaints).toMatchObject([
    { line: 4, message: 'has commands; move them to ## opening or ## notes opening' },
    { line: 8, message: 'is no step; steps: opening' },
  ]);
});
