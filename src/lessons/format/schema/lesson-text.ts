/**
 * Parses the texts of a lesson in one language. `en.md` and `es.md` have the same structure:
 *
 *     # Title
 *     One paragraph with the summary.
 *     ## subject              one line: what the lesson teaches (default: its first concepts)
 *     ## success              one sentence to keep, and the command that failed before
 *     ## <step id>            text of the step; `=> ` begins its task, and a list item `- **option**: text` describes an option of its question
 *     ## replies <step id>    a list item `- **option**: text` says why that option is wrong
 *     ## hint <key>           text of a hint
 *     ## goal <id>            one line: the condition to meet
 *     ## premise <name>       one line: what a step assumes
 *     ## weak <key>           remark on a fix that works but is not a good one
 *     ## notes <step id>      speaker notes
 *     ## part <step id>       one line: the name of the talk's part that begins with this step
 *     ## opening              what a presenter shows in the place of the summary
 *     ## slide <step id>      what a presenter shows in the place of the step's text
 *     ## before <step id>     what a presenter shows until the result of the step is there
 *     ## bash <step id>       the end of a project's step, which is left out if the program is not the bash script
 */

import type { SchemaError } from '../../../sim/lib/schema/yaml-position.ts';
import { commandsIn } from '../../texts/commands-in.ts';
import { withoutComments } from '../demo/notes/comments.ts';
import type { Step, WrittenText } from '../lesson/lesson.ts';
import { partStepsOf } from '../lesson/parts.ts';
import type { LessonData } from './lesson-yaml.ts';
import { MAX_NESTING, tooDeepLine } from './markdown-tokens.ts';
import { withoutTaskMarks } from './task-mark.ts';

const MAX_BYTES = 256 * 1024;
const SUBJECT_CONCEPTS = 3;
const OPTION = /^- \*\*([\w-]+)\*\*: *(.+)$/;

/** The parts of `lesson.yaml` that need texts. */
type TextKeys = Pick<LessonData, 'goals' | 'hints' | 'steps'> &
  Partial<Pick<LessonData, 'concepts' | 'weak' | 'project' | 'premises' | 'presenter'>>;

export function readLessonText(file: string, markdown: string, data: TextKeys, complaints: SchemaError[]): WrittenText {
  const complain = (line: number, field: string, message: string) => complaints.push({ file, line, field, message });
  if (markdown.length > MAX_BYTES) complain(1, '', 'is larger than 256 kB');
  const sections = sectionsOf(markdown.slice(0, MAX_BYTES));
  const deep = tooDeepLine(markdown.slice(0, MAX_BYTES));
  if (deep !== undefined)
    complain(deep, '', `nests quotes, lists or emphasis more than ${MAX_NESTING} levels deep; flatten it`);
  const head = sections[0];
  const title = /^# +(.+)$/m.exec(head?.text ?? '')?.[1]?.trim() ?? '';
  if (title === '') complain(1, 'title', 'must begin with a line # Title');
  const summary = (head?.text ?? '').replace(/^# .*$/m, '').trim();
  const steps: Record<string, string> = {};
  const tasks: Record<string, string> = {};
  const options: Record<string, string> = {};
  const hints: Record<string, string> = {};
  const goals: Record<string, string> = {};
  const premises: Record<string, string> = {};
  const weak: Record<string, string> = {};
  const notes: Record<string, string> = {};
  const before: Record<string, string> = {};
  const slides: Record<string, string> = {};
  const bash: Record<string, string> = {};
  const parts: Record<string, string> = {};
  const replies: Record<string, string> = {};
  const single = { subject: (data.concepts ?? []).slice(0, SUBJECT_CONCEPTS).join(', '), success: '', opening: '' };
  const places = new Map(
    Object.entries({
      hint: hints,
      goal: goals,
      premise: premises,
      weak,
      notes,
      before,
      slide: slides,
      bash,
      part: parts,
    }),
  );
  const isNoStep = `is no step; steps: ${data.steps.map(({ id }) => id).join(', ')}`;
  const partSteps = partStepsOf(data.steps, data.presenter?.checkpoints ?? []);
  for (const section of sections.slice(1)) {
    const [word = '', rest = ''] = section.heading.split(/\s+(.*)/);
    if (word === 'replies' && rest !== '') {
      Object.assign(
        replies,
        repliesIn(
          section,
          data.steps.find(({ id }) => id === rest),
          complain,
        ),
      );
      continue;
    }
    const place = places.get(word);
    if (place !== undefined && rest !== '') {
      if (place[rest] !== undefined) complain(section.line, section.heading, 'stands here twice');
      if ([before, slides, bash].includes(place) && !data.steps.some(({ id }) => id === rest))
        complain(section.line, section.heading, isNoStep);
      if (place === slides && commandsIn(section.text).length > 0)
        complain(section.line, section.heading, `has commands; move them to ## ${rest} or ## notes ${rest}`);
      if (place === parts && !partSteps.includes(rest))
        complain(section.line, section.heading, `begins no part; steps that do: ${partSteps.join(', ')}`);
      place[rest] = place === parts ? section.text.replace(/\s+/g, ' ') : section.text;
      continue;
    }
    const step = data.steps.find(({ id }) => id === section.heading);
    if (
      step === undefined &&
      (section.heading === 'subject' || section.heading === 'success' || section.heading === 'opening')
    ) {
      single[section.heading] = section.text;
      continue;
    }
    if (step === undefined) {
      complain(section.line, section.heading, isNoStep);
      continue;
    }
    if (steps[step.id] !== undefined) complain(section.line, section.heading, 'stands here twice');
    const lines: string[] = [];
    for (const line of section.text.split('\n')) {
      const option = OPTION.exec(line);
      if (option !== null && step.ask?.options.includes(option[1]!) === true)
        options[`${step.id}/${option[1]}`] = option[2]!.trimEnd();
      else lines.push(line);
    }
    const marked = withoutTaskMarks(lines.join('\n').trim());
    const [task, second] = marked.tasks;
    if (second !== undefined)
      complain(section.line, section.heading, 'has two tasks; begin only one paragraph with =>');
    if (task !== undefined) tasks[step.id] = task.trim();
    steps[step.id] = marked.text;
  }
  const subject = single.subject.replace(/\s+/g, ' ');
  const text = { title, subject, summary, success: single.success, steps, options, hints, goals, weak, notes };
  checkComplete({ ...text, premises }, data, (field, message) => complain(1, field, message));
  const withoutBash = Object.fromEntries(Object.keys(bash).map((id) => [id, steps[id] ?? '']));
  for (const [id, end] of Object.entries(bash)) steps[id] += `\n\n${end}`;
  return {
    ...text,
    ...(Object.keys(tasks).length > 0 && { tasks }),
    ...(Object.keys(bash).length > 0 && { withoutBash }),
    ...(Object.keys(before).length > 0 && { before }),
    ...(single.opening !== '' && { opening: single.opening }),
    ...(Object.keys(slides).length > 0 && { slides }),
    ...(Object.keys(replies).length > 0 && { replies }),
    ...(Object.keys(parts).length > 0 && { parts }),
    ...(Object.keys(premises).length > 0 && { premises }),
  };
}

function repliesIn(
  { heading, line, text }: Section,
  step: Step | undefined,
  complain: (line: number, field: string, message: string) => void,
): Record<string, string> {
  const replies: Record<string, string> = {};
  if (!step?.ask) {
    complain(line, heading, 'must name a step with a question');
    return replies;
  }
  const wrong = step.ask.options.filter((option) => option !== step.ask?.answer);
  for (const item of text.split(/\n+/)) {
    const [, option = '', reply = ''] = OPTION.exec(item) ?? [];
    if (wrong.includes(option)) replies[`${step.id}/${option}`] = reply.trimEnd();
    else complain(line, heading, `needs lines like - **option**: …, each for a wrong option: ${wrong.join(', ')}`);
  }
  return replies;
}

/** Complains about each step, option, hint, weak fix, goal and premise of `lesson.yaml` that has no text. */
function checkComplete(
  { steps, options, hints, weak, goals, premises }: WrittenText,
  data: TextKeys,
  complain: (field: string, message: string) => void,
): void {
  for (const step of data.steps) {
    if ((steps[step.id] ?? '') === '') complain(step.id, `has no text; add a heading ## ${step.id}`);
    for (const option of step.ask?.options ?? []) {
      if (options[`${step.id}/${option}`] === undefined)
        complain(step.id, `names no option '${option}'; add a line - **${option}**: …`);
    }
  }
  for (const { say } of [...data.hints, ...(data.project?.stages.flatMap((stage) => stage.hints) ?? [])])
    if (hints[say] === undefined) complain(say, `has no words; add a heading ## hint ${say}`);
  for (const { say } of data.weak ?? [])
    if (weak[say] === undefined) complain(say, `has no words; add a heading ## weak ${say}`);
  for (const goal of Object.keys(data.goals))
    if (goals[goal] === undefined) complain(goal, `has no words; add a heading ## goal ${goal}`);
  for (const name of Object.keys(data.premises ?? {}))
    if (premises?.[name] === undefined) complain(name, `has no words; add a heading ## premise ${name}`);
}

interface Section {
  readonly heading: string;
  readonly line: number;
  readonly text: string;
}

/** Splits at `## ` headings outside code fences; the first section has no heading. */
function sectionsOf(markdown: string): Section[] {
  const sections: { heading: string; line: number; lines: string[] }[] = [{ heading: '', line: 1, lines: [] }];
  let opening: string | undefined;
  markdown.split(/\r?\n/).forEach((written, index) => {
    const fence = /^(`{3,}(?!.*`)|~{3,})/.exec(written)?.[1];
    const isFence = fence?.startsWith(opening ?? '') === true;
    if (isFence) opening = opening === undefined ? fence : undefined;
    const fenced = opening !== undefined;
    // Text pasted from a web page has no-break spaces.
    const trimmed = written.trimEnd().replace(/^(#+|[$-])\u00a0/, '$1 ');
    // Spaces at the end of a line mean nothing, except that two of them break a line of prose.
    const line = written.endsWith('  ') && trimmed !== '' && !fenced && !isFence ? `${trimmed}  ` : trimmed;
    if (!fenced && line.startsWith('## ')) sections.push({ heading: line.slice(3).trim(), line: index + 1, lines: [] });
    else sections.at(-1)!.lines.push(line);
  });
  return sections.map(({ heading, line, lines }) => ({ heading, line, text: publicTextOf(lines.join('\n').trim()) }));
}

/** A section with nothing but a comment still counts as written. */
function publicTextOf(markdown: string): string {
  return /<!--|\]:\s*(?:#|<>)/.test(markdown) ? withoutComments(markdown).text || '<!-- -->' : markdown;
}
