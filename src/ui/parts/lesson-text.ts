/** Draws the lesson pane: text of the step, question, goals, hints, and what to do next. */

import { cells, neutralise, toWidth, wrap } from '../../tutor/line.ts';
import type { LessonPart, StageState } from '../../tutor/state.ts';
import type { GoalView, QuestionView, VerdictView } from '../../tutor/task-view.ts';
import type { Text } from '../../tutor/text/en.ts';
import type { DifferenceView, LessonView, UndoneCommand } from '../../tutor/view.ts';
import { type Place, shownKey } from '../input/keymap.ts';
import { glyphs, type Theme } from '../theme.ts';
import { composeDebrief } from './debrief.ts';
import { composeMarkdown } from './markdown.ts';
import { roomQuestionLines } from './room-question.ts';

export interface LessonText {
  /** The visible lines, with what to do next at the bottom. */
  readonly lines: readonly string[];
  /** Number of lines scrolled out above. */
  readonly first: number;
  /** For example `↓ 12` if there are more lines below. */
  readonly remark: string;
}

/**
 * @param scroll  rows scrolled down, or the part to scroll to
 * @param place   the current place, to name the keys that work there
 * @param stage   in a presentation: the audience's votes and what the presenter can do next
 */
export function composeLessonText(
  lesson: LessonView,
  scroll: number | LessonPart,
  width: number,
  height: number,
  theme: Theme,
  text: Text,
  place: Place = 'reading',
  stage?: StageState & { readonly next: string },
): LessonText {
  const { lines, parts } = requiredText(lesson, width, theme, text, place, stage);
  // The explanations may be skipped, so the learner is not asked to scroll to them.
  const mustRead = lines.length;
  const words = newWordLines(lesson.newTerms ?? [], width, theme, text);
  const sentences = stage ? [stage.next] : nextSentences(lesson, text, place);
  const next = inAccent(sentences, width, theme);
  if (lines.length + 1 + next.length + words.length <= height)
    return { lines: [...lines, '', ...next, ...words], first: 0, remark: '' };
  lines.push(...words);
  // Always show what to do next, however long the text is.
  const pinned = (hasMore: boolean) =>
    inAccent(hasMore ? [readOn(text, place), ...sentences] : sentences, width, theme);
  const room = Math.max(1, height - pinned(mustRead + next.length > height).length);
  // A part ends at the bottom of the pane, unless its start would then be hidden.
  const wanted = typeof scroll === 'number' ? scroll : Math.min(parts[scroll].start, parts[scroll].end - room);
  const first = Math.max(0, Math.min(wanted, lines.length - room));
  const below = lines.length - first - room;
  const seen = Array.from({ length: room }, (_, row) => lines[first + row] ?? '');
  return { lines: [...seen, ...pinned(mustRead > first + room)], first, remark: below > 0 ? `↓ ${below}` : '' };
}

/** Rows of the text, without the end. */
interface Rows {
  readonly start: number;
  readonly end: number;
}

/** Everything that the learner should read, and where its parts are. */
function requiredText(
  lesson: LessonView,
  width: number,
  theme: Theme,
  text: Text,
  place: Place,
  stage: StageState | undefined,
): { readonly lines: string[]; readonly parts: Readonly<Record<LessonPart, Rows>> } {
  const lines: string[] = [];
  const add = (more: readonly string[]): Rows => ({ start: lines.length, end: lines.push(...more) });
  const addBlock = (more: readonly string[]): Rows => {
    if (more.length > 0 && lines.length > 0) lines.push('');
    return add(more);
  };
  const titled = (title: string, markdown: string) => [
    theme.paint('warn', `▪ ${title}`),
    ...composeMarkdown(markdown, width, theme),
  ];
  const quote = (seen: string) => quoteLines(seen, lesson.cutQuotes?.includes(seen) === true, width, theme, text);
  const { question, kind } = lesson;
  const earlier = lesson.verdicts
    .flatMap((verdict) => ['', ...earlierLines(verdict, quote(verdict.seen), width, theme, text)])
    .slice(1);
  const remarks = lesson.remarks.flatMap((remark) => ['', ...titled(text.learning.remark, remark)]).slice(1);
  // Verdicts on earlier answers come above the text of a question, or they would read as its answer. Otherwise they come below the goals, so that those do not move.
  const above = question && add(earlier);
  // The debrief is long, so remarks about the learner's own fix come first.
  if (kind === 'debrief') addBlock(remarks);
  addBlock((kind === 'debrief' ? composeDebrief : composeMarkdown)(lesson.text, width, theme));
  if (question)
    addBlock(
      stage ? roomQuestionLines(question, stage, width, theme, text) : optionLines(question, width, theme, text),
    );
  const reply = addBlock(
    question && !stage ? replyLines(question, quote(question.seen ?? ''), width, theme, text, place) : [],
  );
  addBlock(taskLines(lesson, width, theme, text));
  const { end } = addBlock(kind === 'debrief' ? [] : remarks);
  const verdicts = above ?? addBlock(earlier);
  let help = addBlock(changeLogLines(lesson.changeLog, width, theme, text));
  for (const hint of lesson.hints) help = addBlock(titled(text.lesson.hint, hint));
  const commands = lesson.solution.map((command) => `$ ${command}`).join('\n');
  if (commands !== '') help = addBlock(titled(text.learning.solution, `\`\`\`sh\n${commands}\n\`\`\``));
  return { lines, parts: { goals: { start: end, end }, reply, verdicts, help } };
}

/** The goals, and the forbidden short cut if the learner took one. */
function taskLines({ goals, shortCut }: LessonView, width: number, theme: Theme, text: Text): string[] {
  const lines = goals.flatMap((goal) => goalLines(goal, width, theme, text));
  if (lines.length > 0) lines.unshift(theme.paint('bold', text.lesson.goals));
  if (shortCut === '') return lines;
  const sentence = `✗ ${neutralise(shortCut)} ${text.lesson.shortCut(shownKey('undo', 'lesson'))}`;
  return [
    ...lines,
    ...(lines.length > 0 ? [''] : []),
    ...wrap(sentence, width).map((line) => theme.paint('bad', line)),
  ];
}

function changeLogLines(entries: readonly string[], width: number, theme: Theme, text: Text): string[] {
  return entries.length === 0
    ? []
    : [
        theme.paint('bold', text.lesson.changeLog),
        ...bullets(
          entries.map((entry) => neutralise(entry)),
          width,
        ),
      ];
}

function bullets(entries: readonly string[], width: number): string[] {
  return entries.flatMap((entry) => wrap(entry, width - 2).map((line, row) => `${row === 0 ? '·' : ' '} ${line}`));
}

function newWordLines(terms: readonly string[], width: number, theme: Theme, { glossary }: Text): string[] {
  if (terms.length === 0) return [];
  const entries = terms.map((term) => `${glossary.nameOf(term)}: ${glossary.explanations[term]}`);
  return ['', ...[glossary.newWords, ...bullets(entries, width)].map((line) => theme.paint('dim', line))];
}

function inAccent(sentences: readonly string[], width: number, theme: Theme): string[] {
  return sentences.length === 0 ? [] : wrap(sentences.join(' '), width).map((line) => theme.paint('accent', line));
}

function optionLines(question: QuestionView, width: number, theme: Theme, text: Text): string[] {
  const lines: string[] = [];
  for (const [index, option] of question.options.entries()) {
    const isChosen = option.id === question.chosen;
    const isAnswer = option.id === question.answer;
    const sign = isAnswer
      ? theme.paint('good', '✓')
      : isChosen && question.answer !== undefined
        ? theme.paint('bad', '✗')
        : ' ';
    const [head = '', ...rest] = composeMarkdown(option.text, width - 6, theme);
    const rows = [isChosen ? theme.paint('bold', head) : head, ...rest];
    if (isChosen) {
      const remark = theme.paint('dim', `(${text.lesson.chosen})`);
      const last = rows.pop() ?? '';
      if (cells(last) + 1 + cells(remark) > width - 5) rows.push(last, remark);
      else rows.push(`${last} ${remark}`);
    }
    const number = `${sign} ${theme.paint('key', `${index + 1}`)}  `;
    lines.push(...rows.map((row, at) => toWidth(`${at === 0 ? number : '     '}${row}`, width)));
  }
  return lines;
}

/** What the tutor says below the options. @param quote  the evidence for the answer */
function replyLines(
  question: QuestionView,
  quote: readonly string[],
  width: number,
  theme: Theme,
  text: Text,
  place: Place,
): string[] {
  return question.seen === undefined
    ? verdictLines(question, width, theme, text, place)
    : hypothesisLines(question, quote, width, theme, text, place);
}

/** @returns the earlier answer, whether it was right, and the output that shows it */
function earlierLines(
  verdict: VerdictView,
  quote: readonly string[],
  width: number,
  theme: Theme,
  text: Text,
): string[] {
  const { isPrediction, chosen, answer, isRight, seen } = verdict;
  const { learning, lesson } = text;
  const [right, wrong] = isPrediction ? [lesson.wasRight, lesson.wasWrong] : [learning.right, learning.wrong];
  const words = isRight ? `✓ ${right}` : `✗ ${wrong}`;
  return [
    ...composeMarkdown(`${isPrediction ? learning.expected : learning.suspected} ${chosen}`, width, theme),
    ...wrap(words, width).map((line) => theme.paint(isRight ? 'good' : 'warn', line)),
    ...(isRight ? [] : composeMarkdown(`✓ ${answer}`, width, theme)),
    ...(seen === '' ? [] : [learning.inOutput, ...quote]),
  ];
}

/** A line of output from the learner's shell. @param isCut  the shell pane is too narrow to show it */
function quoteLines(seen: string, isCut: boolean, width: number, theme: Theme, { learning }: Text): string[] {
  const note = isCut ? wrap(learning.cutOff(shownKey('sideways', 'shell')), width) : [];
  return [
    ...wrap(neutralise(seen).replace(/\s+/g, ' '), width - 2).map((line) => `  ${theme.paint('code', line)}`),
    ...note.map((line) => theme.paint('dim', line)),
  ];
}

function verdictLines(question: QuestionView, width: number, theme: Theme, text: Text, place: Place): string[] {
  if (question.chosen === undefined)
    return wrap(text.lesson.choose(numberKeys(question, place)), width).map((line) => theme.paint('accent', line));
  if (question.answer === undefined) return [];
  const isRight = question.chosen === question.answer;
  return [
    theme.paint(isRight ? 'good' : 'warn', isRight ? text.lesson.wasRight : text.lesson.wasWrong),
    ...composeMarkdown(question.explanation, width, theme),
  ];
}

/** Shows the evidence for the answer; if there is none yet, asks the learner to look first. */
function hypothesisLines(
  question: QuestionView,
  quote: readonly string[],
  width: number,
  theme: Theme,
  text: Text,
  place: Place,
): string[] {
  const { chosen, answer, seen = '' } = question;
  const { learning } = text;
  const accent = (sentence: string) => wrap(sentence, width).map((line) => theme.paint('accent', line));
  if (chosen === undefined)
    return accent(
      `${learning.choose(numberKeys(question, place))}${question.isTest || place !== 'question' ? '' : ` ${learning.mayLook}`}`,
    );
  if (answer === undefined && seen === '')
    return accent(`${learning.noWitness} ${learning.lookFirst('⏎', shownKey('nextStep', place))}`);
  if (answer === undefined) return [...accent(learning.doubt), ...quote];
  const isRight = chosen === answer;
  return [
    theme.paint(isRight ? 'good' : 'warn', isRight ? learning.right : learning.wrong),
    ...composeMarkdown(question.explanation, width, theme),
    ...(seen === '' ? [] : [learning.inOutput, ...quote]),
  ];
}

function goalLines(goal: GoalView, width: number, theme: Theme, text: Text): string[] {
  const health = ({ met: 'good', holding: 'working', kept: 'untold', open: 'off' } as const)[goal.state];
  const [head = '', ...rest] = composeMarkdown(goal.text, width - 4, theme);
  const word = text.lesson.goal[goal.state];
  const detail =
    goal.detail === '' ? '' : goal.state === 'open' ? `: ${neutralise(goal.detail)}` : ` · ${neutralise(goal.detail)}`;
  const [state = '', ...more] = wrap(`${glyphs[health]} ${word}${detail}`, width - 4);
  const painted = `${theme.state(health, word)}${theme.paint('dim', state.slice(word.length + 2))}`;
  return [
    ...[head, ...rest].map((line, row) => toWidth(row === 0 ? ` ${theme.glyph(health)} ${line}` : `   ${line}`, width)),
    ...[painted, ...more.map((line) => theme.paint('dim', line))].map((line) => toWidth(`   ${line}`, width)),
    ...(goal.comesInSeconds === undefined
      ? []
      : wrap(text.lesson.comes(goal.comesInSeconds), width - 3).map((line) => theme.paint('accent', `   ${line}`))),
  ];
}

/** @returns whether the goal is met, or will be met without further action */
export function isOnItsWay({ comesInSeconds, state }: GoalView): boolean {
  return state === 'holding' || state === 'met' || comesInSeconds !== undefined;
}

/** In the shell, the tutor's keys need Esc first. */
function afterEsc(key: string, place: Place): string {
  return place === 'shell' ? `Esc ${key}` : key;
}

function numberKeys({ options }: QuestionView, place: Place): string {
  return afterEsc(`1–${options.length}`, place);
}

function readOn(text: Text, place: Place): string {
  return text.lesson.readOn(afterEsc('↓', place));
}

function nextSentences(lesson: LessonView, text: Text, place: Place): readonly string[] {
  const { backToTask, doneNext, endsByItself, finished, goThere, hintKey, hintPause, readNext, typeCommand, typeHere } =
    text.lesson;
  const next = shownKey('nextStep', place);
  if (lesson.isFinished) return [finished(shownKey('back', place) || `Esc ${shownKey('back', 'lesson')}`)];
  if (lesson.question?.isOpen) return [];
  if (lesson.kind === 'debrief') {
    const back = shownKey('previousStep', place) || `Esc ${shownKey('previousStep', 'lesson')}`;
    if (!lesson.goals.every(isOnItsWay)) return [backToTask(back)];
    return [endsByItself, goThere(shownKey('clockSeek', place))];
  }
  if (lesson.kind !== 'do') return [readNext(next)];
  if (lesson.isStepDone) return [doneNext(next)];
  const { canHint, hintInSeconds } = lesson;
  const hint = canHint
    ? [hintKey(shownKey('hint', place))]
    : hintInSeconds === undefined
      ? []
      : [hintPause(hintInSeconds)];
  // The learner only has to wait.
  if (lesson.goals.every(isOnItsWay)) return [goThere(shownKey('clockSeek', place))];
  if (place === 'shell') return hint;
  return [place === 'lesson' ? typeHere('⏎') : typeCommand, ...hint];
}

/** @returns the undone command and its most important reverted change */
export function describeUndone({ line, changes }: UndoneCommand, text: Text): string {
  return `${text.learning.undone(line)} ${changes.slice(0, 1).map(describeChange).join()}`.trim();
}

/** @returns for example `deployment default/web spec.replicas 0 → 3` */
function describeChange({ subject, change, fields }: DifferenceView): string {
  const [field] = fields;
  const sign = { added: '+', removed: '−', changed: '' }[change];
  return field ? `${subject} ${field.path} ${field.before} → ${field.after}` : `${sign}${subject}`;
}
