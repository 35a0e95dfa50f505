/** What the screen shows, as statements for a screen reader. The plain tutor says the new statements. */

import { remarksOf } from '../../lessons/run/step-remarks.ts';
import { describeCluster } from '../cluster/describe/describe-cluster.ts';
import { describeRequests, describeScene } from '../pictures/scene/describe-scene.ts';
import { headerOf } from '../tutor/app/views/header.ts';
import { nextActionOf } from '../tutor/app/views/next-action.ts';
import { referenceOf } from '../tutor/app/views/reference.ts';
import type { ViewModel } from '../tutor/app/views/view-model.ts';
import { nameOf } from '../tutor/core/tutor-words.ts';
import type { TextPageView } from '../tutor/modes/course/text-page.ts';
import { listViewOf, rowsInSight } from '../tutor/modes/home/lists/list.ts';
import { skillMapOn } from '../tutor/modes/home/skills/skill-map.ts';
import { skillsViewOf } from '../tutor/modes/home/skills/view.ts';
import { decliningWordOf, shortCutAdvice, successOf } from '../tutor/modes/lesson/to-do.ts';
import { splitQuestion } from '../tutor/modes/lesson/view/sentences.ts';
import type { LessonView } from '../tutor/modes/lesson/view/step-view.ts';
import type { GoalView } from '../tutor/modes/lesson/view/task-view.ts';
import { websiteKeyOf } from '../tutor/modes/website/website-key.ts';
import { firstLineOf } from '../tutor/prompt/shell/long-commands.ts';
import type { Note } from '../tutor/prompt/shell/scrollback.ts';
import { literal } from '../words/markdown.ts';
import { composeMarkdown } from '../words/markdown-lines.ts';
import { reviewLines } from './plain-review.ts';
import { plainTexts } from './words.ts';

export interface Statement {
  /** `scene` and `detail` change often, so they are said only after input or together with other news. */
  readonly kind: 'action' | 'detail' | 'goal' | 'scene' | 'text';
  /** The same for statements that differ only in a countdown. */
  readonly key: string;
  readonly line: string;
}

/** Lines are not wrapped here; the screen reader or terminal does it. */
const unwrapped = 10_000;
const nameCells = 22;

/** @returns the lines of a text, without Markdown syntax, empty lines and the signs that stand for a colour */
export function spoken(markdown: string): string[] {
  return composeMarkdown(markdown, unwrapped, { paint: (_style, text) => text })
    .map((line) => line.replace(/^[✓✗▌] /, '').trimEnd())
    .filter((line) => line !== '');
}

export function noteLines(note: Note): string[] {
  return [...spoken(note.spoken ?? note.markdown), ...(note.output ?? [])];
}

/** @returns the remarks that stand on the screen until their cause is gone, Markdown */
export function remarksOn({ lesson }: ViewModel): string[] {
  return lesson ? [...remarksOf(lesson, 'aside'), ...reasonsOf(lesson)] : [];
}

/** @returns what stands above the shell's output, and what is pinned below it */
export function statementsOn(model: ViewModel): readonly [above: Statement[], pinned: Statement[]] {
  const { lesson, screen, state, terminal, text, textPage } = model;
  const place = `${state.language} ${screen} ${lesson?.id} ${lesson?.stepIndex}`;
  const statements = (kind: Statement['kind'], lines: readonly string[], scope = place) =>
    lines.map((line) => ({ kind, line, key: `${scope} ${line.replace(/\d+ s\b/g, '')}` }));
  const words = plainTexts[state.language];
  if (screen === 'examResult') return [statements('text', reviewLines(model)), []];
  if (!terminal) {
    const start = statements('text', [text.home.motto, words.intro], '');
    return [start, [...statements('action', listLines(model)), ...websiteStatements(model)]];
  }

  const action = actionLines(model);
  const greeting = statements('text', [words.atPrompt], '');
  if (textPage) {
    const lines = [headerLine(model), ...spoken(textPage.text), ...pageChoiceLines(textPage)];
    return [[...greeting, ...statements('text', lines)], statements('action', action)];
  }
  const scene = state.isSlowly ? [] : describeScene(model.cluster.scene(state.language));
  if (!lesson) {
    // Changes of the cluster are reported one by one.
    const cluster: Statement = {
      kind: 'text',
      key: place,
      line: describeCluster(model.cluster.cluster(), text.language, false).join(' '),
    };
    return [
      [
        ...statements('text', [headerLine(model), ...spoken(text.home.sandboxAbout)]),
        ...greeting,
        cluster,
        ...statements('scene', scene),
      ],
      statements('action', action),
    ];
  }
  const success = successOf(model);
  return [
    [
      ...greeting,
      ...statements('text', stepLines(lesson, model)),
      ...statements('scene', scene, `${state.language} ${lesson.id}`),
    ],
    [
      ...lesson.goals.flatMap((goal) => [
        ...statements('goal', goalLines(goal, model)),
        ...(progressStatements(goal, place) ?? statements('detail', detailLines(goal, model), `${place} ${goal.text}`)),
      ]),
      ...statements('goal', reasonsOf(lesson, shortCutAdvice(model)).flatMap(spoken)),
      ...statements('goal', remarksOf(lesson, 'setback').flatMap(spoken)),
      ...statements('goal', remarksOf(lesson, 'experiment').flatMap(spoken)),
      ...statements(
        'text',
        success ? spoken(`${success}.`) : [],
        `${state.language} ${lesson.id} ${lesson.isSolved || place}`,
      ),
      ...statements('text', taskLines(lesson, model)),
      ...statements('action', action),
    ],
  ];
}

/** The cluster of the first screen is described only after the user has broken it. */
function websiteStatements(model: ViewModel): Statement[] {
  const { cluster, screen, state, text } = model;
  const { done, offer } = websiteKeyOf(model.lastFlip?.(), text.website);
  if (screen !== 'welcome' || !done) return [];
  const stage = cluster.stage(state.language);
  const requests = stage.visitors.flatMap((visitor) => describeRequests(visitor, state.language));
  const others = describeScene(stage).filter((line) => !requests.includes(line));
  const statement = (kind: Statement['kind'], line: string): Statement => ({ kind, line, key: line });
  return [
    statement('goal', `$ ${done.line}`),
    statement('goal', done.sentence),
    statement('goal', plainTexts[state.language].websiteKey(offer)),
    ...requests.map((line) => statement('goal', line)),
    ...others.map((line) => statement('scene', line)),
  ];
}

/** @returns the map of skills in sentences: the route, and then the weakest first */
export function skillLines(model: ViewModel): string[] {
  const { areas, exams, progress, scores, weakest } = skillsViewOf(skillMapOn(model), model.state.language);
  return [
    sentence(progress.replace(' · ', ', ')),
    ...weakest.skills.map(
      ({ next, remark, title }) => `${title}, ${remark}. ${weakest.title}: ${sentence(next.label)}`,
    ),
    ...exams.map(({ name, remark }) => `${name}: ${remark}.`),
    ...scores.flatMap(({ domains, summary, title }) => [
      sentence(summary.replaceAll(' · ', ', ')),
      sentence(title),
      ...domains
        .filter((domain) => domain.scores.length > 0)
        .map((domain) => `${domain.name}: ${domain.scores.map(({ percent }) => `${percent} %`).join(', ')}.`),
    ]),
    ...areas.map(
      ({ name, skills }) => `${name}: ${skills.map(({ stateName, title }) => `${title}, ${stateName}`).join('; ')}.`,
    ),
  ];
}

/** @returns the glossary, with the explanations in a column */
export function referenceLines(model: ViewModel): string[] {
  const { none, sections } = referenceOf(model);
  const lines = sections.flatMap(([title, entries]) => [
    title,
    ...entries.map(([name, about]) => `${name.padEnd(nameCells)}  ${about}`),
    '',
  ]);
  return lines.length > 0 ? lines : [none];
}

function pageChoiceLines({ choices }: TextPageView): string[] {
  return choices ? [choices.question, ...choices.options.map(({ title }, at) => `${at + 1}. ${sentence(title)}`)] : [];
}

function listLines(model: ViewModel): string[] {
  const { about, figure, title } = listViewOf(model);
  const { group } = plainTexts[model.state.language];
  const sentences = (...parts: readonly (string | undefined)[]) =>
    parts.flatMap((part) => (part ? sentence(part) : [])).join(' ');
  const rows = rowsInSight(model).map(({ isUnfolded, row }, index) => {
    const standing = row.kind === 'choice' && row.lesson && model.text.learning.standing[row.lesson.standing];
    const facts = [row.note, row.figure, row.advice || standing].filter(Boolean).join(', ');
    const folding = row.kind === 'group' ? group[isUnfolded ? 'unfolded' : 'folded'] : '';
    return `${index + 1}. ${sentences(row.name, facts, folding)}`;
  });
  return [...spoken(sentences(title, figure, about)), ...rows];
}

/** The title and the facts make one sentence. The subject follows, unless an earlier step has said it. */
function headerLine(model: ViewModel): string {
  const { items } = headerOf(model);
  const facts = items.filter(({ role }) => role !== 'subject' && role !== 'clock').map(({ text }) => text);
  const subjects = model.lesson?.stepIndex ? [] : items.filter(({ role }) => role === 'subject');
  return [`${facts.join(', ')}.`, ...subjects.map(({ text }) => sentence(text))].join(' ');
}

/** What Enter does now, or what the learner is to do instead. */
function actionLines(model: ViewModel): string[] {
  const action = nextActionOf(model);
  const { enter } = model.text.prompt;
  if (!action) return [];
  if (action.kind === 'command') return [`${enter}: ${firstLineOf(action.line)}`];
  if (action.kind === 'enter' && action.onEsc) return [`${enter}: ${action.label}. Esc: ${action.onEsc}.`];
  const word = decliningWordOf(model);
  const instead = word ? [`${nameOf(word, model.state.language)}: ${model.text.project.instead[word]}`] : [];
  return [
    ...spoken(action.kind === 'enter' ? literal(`${enter}: ${action.label}`) : action.markdown).slice(-1),
    ...instead,
  ];
}

function stepLines(lesson: LessonView, model: ViewModel): string[] {
  const { glossary } = model.text;
  const { endPage, newTerms = [], question, showsMore } = lesson;
  // The ending begins with the sentence to keep, which the screen prints in bold.
  const text = endPage === 'ending' && !showsMore ? plainTexts[model.state.language].keep(lesson.text) : lesson.text;
  return [
    headerLine(model),
    ...spoken(question ? splitQuestion(text)[0] : text),
    ...newTerms.map((term) => `${glossary.nameOf(term)}: ${glossary.explanations[term]}`),
  ];
}

function goalLines({ comesInSeconds, state, text: goal }: GoalView, model: ViewModel): string[] {
  const { lesson } = model.text;
  const status = comesInSeconds === undefined ? lesson.goal[state] : lesson.comes(comesInSeconds);
  return spoken(plainTexts[model.state.language].goal(status, goal));
}

/** A long check is reported once in each quarter. @returns undefined if none is under way */
function progressStatements({ checkedPercent, detail, text }: GoalView, place: string): Statement[] | undefined {
  if (checkedPercent === undefined) return undefined;
  const quarter = Math.min(3, Math.floor(checkedPercent / 25));
  return [{ kind: 'goal', key: `${place} ${text} ${quarter}`, line: detail }];
}

function detailLines({ comesInSeconds, detail, reason, state }: GoalView, { text }: ViewModel): string[] {
  const isShown = state === 'open' && comesInSeconds === undefined && reason === undefined && detail !== '';
  return isShown ? [`${text.lesson.now} ${sentence(detail)}`] : [];
}

/** Why the learner's fix does not count. */
function reasonsOf(lesson: LessonView, advice = ''): string[] {
  const reasons = new Set(lesson.goals.flatMap(({ reason }) => reason ?? []));
  return [...reasons, ...remarksOf(lesson, 'shortCut').map((shortCut) => `${shortCut} ${advice}`)];
}

/** The question, or the offer to read more. */
function taskLines(lesson: LessonView, { state, text: { learning } }: ViewModel): string[] {
  const words = plainTexts[state.language];
  const { hasMore, isFinished, question, stepAfterRepair } = lesson;
  if (isFinished) return hasMore ? [words.hasMore] : [];
  if (!question || stepAfterRepair !== undefined) return [];
  const chosen = question.options.findIndex(({ id }) => id === question.chosen);
  return [
    ...spoken(splitQuestion(lesson.text)[1] || (question.seen === undefined ? learning.expect : learning.suspect)),
    ...question.options.map(({ text }, index) => `${index + 1}. ${spoken(text).join(' ')}`),
    // A verdict names the answer itself.
    ...(chosen >= 0 && question.answer === undefined ? [words.chosen(chosen + 1)] : []),
  ];
}

function sentence(words: string): string {
  return /[.!?…][”»]?$/.test(words) ? words : `${words}.`;
}
