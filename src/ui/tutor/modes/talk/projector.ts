/** Opens the step of a beat in the tutor's lesson, and turns the pages of its text and its output. */
import type { Language } from '../../../../sim/lib/language.ts';
import { isLastPage } from '../lesson/step.ts';
import { textBefore } from '../lesson/view/text-before.ts';
import { isLiveOutput } from './big-screen/big-screen-output.ts';
import { pagesOfStep } from './big-screen/big-screen-view.ts';
import { type Ballots, createBallots, type VoteCounts } from './big-screen/votes.ts';
import { everyTick } from './player/take.ts';
import { opensStep, partOf, partTitles, type Script } from './script/beats.ts';
import type { Talk, TalkParts } from './talk.ts';
import type { ProjectorPort, Report, ShownBeat, Stop, TalkChannel, TalkEvent } from './talk-state.ts';
import { talkWords } from './words.ts';

/** Time to read a text, in ticks per character, with a minimum and a maximum. */
const readingTicks = { perCharacter: 0.3, fewest: 30, most: 400 };
/** Pause after a command's output, in ticks. */
const lookingTicks = 50;
/** Time to watch a command that keeps running, in ticks. */
const watchingTicks = 120;

type Turn = () => void;

export class Projector implements ProjectorPort {
  readonly #tutor: TalkChannel;
  readonly #parts: TalkParts;
  readonly #talk: Talk;
  readonly #script: Script;
  readonly #ballots: Ballots;
  #shown: { readonly beat: number; readonly firstLine: number } | undefined;

  constructor(tutor: TalkChannel, parts: TalkParts, talk: Talk, script: Script, savedVotes: VoteCounts | undefined) {
    this.#tutor = tutor;
    this.#parts = parts;
    this.#talk = talk;
    this.#script = script;
    this.#ballots = createBallots(script.lesson, savedVotes);
  }

  /** @param firstLine  of the step's output. @returns the event `beat.shown` */
  show(beat: number, isAtEnd: boolean, firstLine: number): TalkEvent {
    const tutor = this.#tutor;
    const { lesson: left, bigScreen } = tutor.state;
    if (this.#shown && left?.question && bigScreen.answer === undefined)
      this.#ballots.keep(left.stepIndex, left.question, bigScreen);
    this.#shown = { beat, firstLine };
    this.#openStep();
    tutor.cluster.slowly?.stop();
    tutor.send({ type: 'zoom.changed', isZoomed: false });
    // The pages of the new step must be known before one is chosen.
    tutor.refresh();
    const shown = this.#describe(tutor.state.language);
    const page = this.#isText && !isAtEnd ? { index: 0, isAtEnd: false } : { index: shown.lastPage, isAtEnd: true };
    return { type: 'beat.shown', shown, page, hands: this.#ballots.handsAt(this.#step) };
  }

  voteCounts(): VoteCounts {
    return this.#ballots.counts();
  }

  hasNextPage(): boolean {
    return this.#nextTurn() !== undefined;
  }

  hasPreviousPage(): boolean {
    return this.#previousTurn() !== undefined;
  }

  turnOn(): void {
    this.#nextTurn()?.();
  }

  turnBack(): void {
    this.#previousTurn()?.();
  }

  scrollToStart(): void {
    const shell = this.#shell;
    shell?.scrollTo(isLiveOutput(shell.terminal) ? 0 : (this.#parts.overflow()?.above ?? 0));
  }

  watchReading(report: Report): Stop {
    let ticks = 0;
    return everyTick(() => {
      if (!this.#talk.isAuto || ticks++ < this.#ticksToRead() || this.#tutor.cluster.slowly?.isPlaying) return;
      ticks = 0;
      report({ type: 'page.read' });
      this.#tutor.onChange();
    });
  }

  watchLanguage(report: Report): Stop {
    let { language } = this.#tutor.state;
    return everyTick(() => {
      if (language === this.#tutor.state.language || !this.#shown) return;
      language = this.#tutor.state.language;
      report({ type: 'language.changed', shown: this.#describe(language) });
    });
  }

  get #beat() {
    return this.#script.beats[this.#shown?.beat ?? 0];
  }

  get #step(): number {
    return this.#beat?.step ?? 0;
  }

  get #isText(): boolean {
    return this.#beat?.kind === 'text';
  }

  get #pages() {
    const model = this.#tutor.model();
    return pagesOfStep(model, model.state.bigScreen.before);
  }

  get #page(): number {
    return Math.min(this.#tutor.state.bigScreen.page ?? 0, this.#pages.length - 1);
  }

  get #shell() {
    return this.#parts.workspaces.open?.shell;
  }

  /** The right option of the step's question, once a beat has shown it. */
  get #answer(): string | undefined {
    const played = this.#script.beats.slice(0, (this.#shown?.beat ?? 0) + 1);
    const isAnswered = played.some(({ question }) => question === this.#step);
    return isAnswered ? this.#script.lesson.steps[this.#step]?.ask?.answer : undefined;
  }

  #openStep(): void {
    const run = this.#parts.workspaces.open?.run;
    const [step, answer] = [this.#step, this.#answer];
    let index = run?.view(this.#tutor.state.language).stepIndex ?? step;
    for (; index < step; index++) run?.next();
    for (; index > step; index--) run?.back();
    if (answer !== undefined) run?.answer(answer);
  }

  #describe(language: Language): ShownBeat {
    const [tutor, script, now] = [this.#tutor, this.#script, this.#beat];
    const { beat = 0, firstLine } = this.#shown ?? {};
    const { encore, packagePage } = talkWords[language];
    const lastWords = [this.#talk.link === undefined && packagePage, script.lesson.presenter.encore && encore];
    const before = now?.result && textBefore(script.lesson, now.step, language);
    const reveal = now?.question === undefined ? undefined : this.#ballots.reveal(now.question, language);
    return {
      beat,
      firstLine,
      before,
      bringsResult: now?.result === 'arrives',
      pane: now?.kind === 'command' ? 'shell' : 'lesson',
      lastPage: pagesOfStep(tutor.model(), now?.result === 'ahead' ? before : undefined).length - 1,
      parts: { titles: partTitles(script, language), current: partOf(script, beat) },
      options: tutor.state.lesson?.question?.options.map(({ id }) => id) ?? [],
      answer: this.#answer,
      reveal: reveal && { ...reveal, isWithResult: now?.kind !== 'answer' },
      encore: lastWords.filter(Boolean).join(' ') || undefined,
    };
  }

  /** The rest of a long output comes first, then the rest of a divided page, the next page, and the rest of a debrief. */
  #nextTurn(): Turn | undefined {
    const [shell, { state }] = [this.#shell, this.#tutor];
    const below = shell?.terminal.scrollback.offset ?? 0;
    if (below > 0 && state.bigScreen.pane === 'shell')
      return () => shell?.scrollTo(Math.max(0, below - Math.max(1, this.#parts.overflow()?.height ?? below)));
    if (!this.#isText) return undefined;
    if (!isLastPage(state)) return () => this.#turnWithinPage(1);
    if (this.#page < this.#pages.length - 1) return () => this.#turnTo(this.#page + 1, false);
    return state.lesson?.hasMore ? () => this.#showMore(true) : undefined;
  }

  #previousTurn(): Turn | undefined {
    const { lesson, reading } = this.#tutor.state;
    if (!this.#isText) return undefined;
    if (reading.page > 0) return () => this.#turnWithinPage(-1);
    if (this.#page > 0) return () => this.#turnTo(this.#page - 1, true);
    return lesson?.showsMore ? () => this.#showMore(false) : undefined;
  }

  #turnWithinPage(by: number): void {
    this.#tutor.send({ type: 'page.turned', page: this.#tutor.state.reading.page + by });
  }

  #turnTo(index: number, isAtEnd: boolean): void {
    this.#parts.actor()?.send({ type: 'page.turned', page: { index, isAtEnd } });
  }

  /** After the pages of a debrief come the pages that a learner opens with `more`. */
  #showMore(isShown: boolean): void {
    this.#parts.workspaces.open?.run?.showMore(isShown);
    this.#tutor.refresh();
    this.#turnTo(isShown ? 0 : this.#pages.length - 1, !isShown);
  }

  #ticksToRead(): number {
    if (this.#shell?.terminal.isBusy) return watchingTicks;
    const isRead = this.#beat?.result !== 'arrives' && !opensStep(this.#script.beats, this.#shown?.beat ?? 0);
    if (!this.#isText && isRead) return lookingTicks;
    const { headline = '', text = '' } = this.#pages[this.#page] ?? {};
    const options = this.#tutor.state.lesson?.question?.options.map((option) => option.text) ?? [];
    const { fewest, most, perCharacter } = readingTicks;
    return Math.max(fewest, Math.min(most, [headline, text, ...options].join('').length * perCharacter));
  }
}
