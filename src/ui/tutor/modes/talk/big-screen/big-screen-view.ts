/** The content of the big screen at this moment of a talk. The terminal and the page only draw it. */
import { debriefParts } from '../../../../../lessons/format/lesson/debrief.ts';
import type { RunningCommand } from '../../../../../shell/laptop/terminals/second/second-terminal.ts';
import { memoizeLast } from '../../../../../sim/lib/memoize-last.ts';
import { splitQuestion } from '../../lesson/view/sentences.ts';
import { lessonWords } from '../../lesson/words/lesson-words.ts';
import { type Slide, type SlidePage, slideOf } from '../script/slide.ts';
import { talkWords } from '../words.ts';
import type { LinkSlide, TalkModel, VoteOption } from './big-screen-state.ts';
import { sceneryOf } from './scenery.ts';
import { votesOn } from './votes.ts';

/** Each `text` is Markdown, without the headline and the commands. */
export type BigScreenBody =
  /** Big letters; the scene stays, smaller, unless the title is alone. `speaker` is plain text. */
  | { readonly layout: 'title'; readonly text: string; readonly speaker: string | undefined; readonly isAlone?: true }
  /** A demo's text has the screen. Of the scene, only the visitor's strip stays. */
  | { readonly layout: 'slide'; readonly text: string }
  /** The scene has most of the screen. */
  | { readonly layout: 'scene'; readonly text: string }
  /** A table, a list or a long text needs the room; the scene folds. */
  | { readonly layout: 'table'; readonly text: string }
  /** The prompt and this step's output; the text stays while it fits. */
  | { readonly layout: 'command'; readonly text: string }
  /** The headline is the question. */
  | { readonly layout: 'vote'; readonly text: string; readonly options: readonly VoteOption[] }
  /** The question again. `verdict` is empty if nobody voted. */
  | { readonly layout: 'answer'; readonly options: readonly VoteOption[]; readonly verdict: string }
  /** Output takes all the room that it needs. */
  | { readonly layout: 'improvise' }
  | { readonly layout: 'parts'; readonly parts: readonly string[]; readonly marked: number; readonly current: number }
  /** `speaker` is plain text; `encore` is inline Markdown. */
  | {
      readonly layout: 'link';
      readonly slide: LinkSlide;
      readonly speaker: string | undefined;
      readonly encore: string | undefined;
    }
  | { readonly layout: 'black' };

/** The answer to an earlier vote, on the screen whose picture or output shows it. */
export interface VoteVerdict {
  /** The right option, inline Markdown. */
  readonly answer: string;
  /** How many were right; empty if nobody voted. */
  readonly count: string;
  readonly options: readonly VoteOption[];
}

export interface BigScreenView {
  /** `index` counts from 0. */
  readonly part: { readonly title: string; readonly index: number; readonly count: number } | undefined;
  /** 0…1 */
  readonly progress: number;
  /** Inline Markdown. */
  readonly headline: string;
  /** The requests have stopped, because nobody has pressed a key for long. */
  readonly isPaused: boolean;
  /** Time runs until the step's state is reached. */
  readonly isWaiting: boolean;
  readonly body: BigScreenBody;
  readonly verdict: VoteVerdict | undefined;
  /** The commands in a demo's second terminal, the newest last. */
  readonly running: readonly RunningCommand[];
}

export function bigScreenViewOf(model: TalkModel): BigScreenView {
  const { isPaused = false, isWaiting = false, parts, progress = 0 } = model.state.bigScreen;
  const title = parts?.titles[parts.current];
  const part = parts && title !== undefined ? { title, index: parts.current, count: parts.titles.length } : undefined;
  const [headline, body] = contentOf(model);
  const verdict = 'text' in body && !model.cluster.slowly?.isBeforeOutcome ? verdictOf(model) : undefined;
  const running = model.cluster.shell().second?.()?.shown() ?? [];
  return { part, progress, headline, isPaused: isPaused && !model.isImprovising, isWaiting, running, body, verdict };
}

/** A replay has its sentences in the picture. That of a step leaves the command's output on the big screen. */
export function replayFillsBigScreen({ cluster, state }: TalkModel): boolean {
  return state.isSlowly && !cluster.slowly?.isOfStep;
}

function verdictOf(model: TalkModel): VoteVerdict | undefined {
  const { isWithResult, options = [] } = model.state.bigScreen.reveal ?? {};
  const answer = options.find(({ isRight }) => isRight)?.text ?? '';
  return isWithResult ? { answer, count: countOf(options, model), options } : undefined;
}

function countOf(options: readonly VoteOption[], { state }: TalkModel): string {
  const { howManyRight, roomWasRight } = talkWords[state.language];
  const sum = (some: readonly VoteOption[]) => some.reduce((all, { votes }) => all + votes, 0);
  const [right, all] = [sum(options.filter(({ isRight }) => isRight)), sum(options)];
  if (all === 0) return '';
  return right === all ? roomWasRight : howManyRight(right, all);
}

interface PageWithHeadline extends SlidePage, Pick<Slide, 'headline' | 'isTitle'> {}

const lastPages = memoizeLast<readonly PageWithHeadline[]>();

/**
 * A lesson without a title slide gets a slide with its title and summary. Each part of a summary or a debrief has its own headline.
 * @param before  stands in for the step's text
 */
export function pagesOfStep({ lesson, state }: TalkModel, before?: string): readonly PageWithHeadline[] {
  const { changeLog = [], kind, question, stepIndex, summary = '', title = '' } = lesson ?? {};
  const isVoteAlone = before === undefined && lesson?.hasExplanation === true;
  const text = isVoteAlone ? splitQuestion(lesson.text)[1] : (before ?? lesson?.text ?? '');
  const changes = changeLog.map((change) => `- ${change}`).join('\n');
  return lastPages([text, changes, kind, stepIndex, summary, title], () => {
    const sections = kind === 'debrief' ? debriefParts(text) : [text];
    const slides = sections.map((section) => slideOf(section, question !== undefined));
    const [first] = slides;
    const opening = [
      ...(first?.isTitle ? [] : debriefParts(`# ${title}\n\n${summary}`)),
      ...(changes === '' ? [] : [`**${lessonWords[state.language].changeLog}**\n\n${changes}`]),
    ].map((markdown) => slideOf(markdown, false));
    const withOpening = first?.isTitle && !question ? [...slides, ...opening] : [...opening, ...slides];
    const all = stepIndex === 0 && !isVoteAlone ? withOpening : slides;
    // A step of a script may have neither a heading nor a comment.
    const untitled = lesson?.mode.policy.titlesSlides ? title : '';
    return all.flatMap(({ headline, isTitle, pages }) =>
      pages.map((page, index) => ({ ...page, headline: headline || untitled, isTitle: isTitle && index === 0 })),
    );
  });
}

function contentOf(model: TalkModel): [string, BigScreenBody] {
  const { isImprovising, lesson } = model;
  const { bigScreen, language } = model.state;
  const words = talkWords[language];
  const { cover, encore, markedPart, pane, parts, reveal, speaker } = bigScreen;
  if (parts && markedPart !== undefined)
    return [words.parts, { layout: 'parts', parts: parts.titles, marked: markedPart, current: parts.current }];
  if (typeof cover === 'object')
    return cover.followers === undefined
      ? [words.tryIt, { layout: 'link', slide: cover, speaker, encore }]
      : [words.join, { layout: 'link', slide: cover, speaker, encore: undefined }];
  if (cover || !lesson) return ['', { layout: 'black' }];
  const pages = pagesOfStep(
    model,
    bigScreen.before ?? (model.cluster.slowly?.isBeforeOutcome ? lesson.textBefore : undefined),
  );
  const page = Math.min(bigScreen.page ?? 0, pages.length - 1);
  const { headline = '', isTitle, needsRoom, text = '' } = pages[page] ?? {};
  if (isImprovising) return [headline, { layout: 'improvise' }];
  if (pane === 'cluster' || pane === 'trace' || replayFillsBigScreen(model))
    return [headline, { layout: 'scene', text: '' }];
  if (reveal && !reveal.isWithResult)
    return [reveal.question, { layout: 'answer', options: reveal.options, verdict: countOf(reveal.options, model) }];
  // A text that has had the screen would be unreadable beside a command.
  if (pane === 'shell') return [headline, { layout: 'command', text: lesson.plainSlide && needsRoom ? '' : text }];
  if (lesson.question && bigScreen.before === undefined && page === pages.length - 1) {
    const votes = votesOn(lesson.question, bigScreen);
    const options = lesson.question.options.map(({ id, text }) => ({
      id,
      text,
      votes: votes[id] ?? 0,
      isRight: undefined,
    }));
    return [headline, { layout: 'vote', text, options }];
  }
  const isAlone = isTextAlone(model, needsRoom === true);
  if (isAlone && (needsRoom || (!isTitle && text !== ''))) return [headline, { layout: 'slide', text }];
  if (isTitle || isAlone)
    return [headline, { layout: 'title', text, speaker: isTitle ? speaker : undefined, ...(isAlone && { isAlone }) }];
  return [headline, { layout: needsRoom ? 'table' : 'scene', text }];
}

/** A short text is the caption of a stage on which something stands, or on which its commands are about to act. */
function isTextAlone(model: TalkModel, needsRoom: boolean): boolean {
  const { plainSlide } = model.lesson ?? {};
  if (!plainSlide || model.state.bigScreen.reveal) return false;
  return needsRoom || (!plainSlide.hasCommands && sceneryOf(model).stage?.attention.solid?.length === 0);
}
