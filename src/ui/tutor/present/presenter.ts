/** Presents lessons to an audience: says what each key of the speaker does. `player.ts` moves the cluster, and `projector.ts` the screen. */
import type { WorldProvider } from '../cluster/provider.ts';
import type { LinkSlide, StageState } from '../state.ts';
import type { Tutor } from '../tutor.ts';
import type { ClusterProvider } from '../view.ts';
import { partOf, type Script } from './beats.ts';
import type { Progress } from './bookmarks.ts';
import { type Activity, createPlayer, type Player } from './player.ts';
import { createProjector, type Projector } from './projector.ts';

export interface PresenterOptions {
  /** @returns undefined if there is no such lesson */
  readonly scriptOf: (lessonId: string) => Script | undefined;
  /** Continue automatically, with time to read. */
  readonly isAuto: boolean;
  /** Called when a beat is shown. */
  readonly onBeat: (script: Script, beat: number) => void;
  /** Called when a beat is complete and the state can be saved. */
  readonly onRest: (script: Script, progress: Progress) => void;
  /** Called with a sentence for the speaker, which the audience must not see. */
  readonly onRemark: (sentence: string) => void;
  /** Starts what the last slide offers. */
  readonly onEncore: () => void;
  /** @returns the lesson that follows this one in the talk */
  readonly lessonAfter: (lessonId: string) => string | undefined;
  /** Shown after the last beat of the last lesson. */
  readonly lastSlide: LinkSlide;
  /** @returns what the last slide says below its link, Markdown */
  readonly lastWords: (script: Script) => string | undefined;
  readonly speaker: string | undefined;
  /** @returns the saved progress of an interrupted presentation, when its lesson is opened */
  readonly resume: (lessonId: string) => Progress | undefined;
}

export interface Presenter {
  forward(): void;
  back(): void;
  /** Goes to the beginning of the next part, or of the previous one. */
  jump(by: 1 | -1): void;
  /** Opens or closes the list of parts. */
  listParts(): void;
  /** Moves the mark in that list. */
  markPart(by: number): void;
  /** @param index  from 0; by default the marked one */
  goToPart(index?: number): void;
  /** Counts a vote of the audience for an option, numbered from 0 as shown. */
  vote(option: number): void;
  /** On the last slide, starts what it offers. */
  encore(): void;
  /** Call before the presenter types or injects a fault by hand. @returns false while scripted commands run unseen */
  interrupt(): boolean;
  /** Tells the speaker something in the notes. */
  remark(sentence: string): void;
  /** @returns undefined unless a lesson is being presented */
  activity(): Activity | undefined;
  /** Shows or hides the address of the room; absent without one. */
  invite?(): void;
  /** Call every `tickMs`. @returns whether the shell or the cluster changed */
  tick(): boolean;
}

export const tickMs = 50;
/** Time to read a text, in ticks per character, with a minimum and a maximum. */
const readingTicks = { perCharacter: 0.3, fewest: 30, most: 400 };
/** Pause after a command's output, in ticks. */
const lookingTicks = 50;

/** A lesson being presented. */
interface Play {
  readonly script: Script;
  readonly player: Player;
  readonly projector: Projector;
  /** The last slide is shown. */
  isOver: boolean;
  /** The forward key was pressed while only the time to look was passing. */
  goesOn: boolean;
  /** The speaker left the script before the beat's command ran. */
  wasTyping: boolean;
}

const hasWorld = (cluster: ClusterProvider): cluster is WorldProvider => 'world' in cluster;

export function createPresenter(tutor: Tutor, options: PresenterOptions): Presenter {
  const plays = new WeakMap<ClusterProvider, Play>();
  let open: Play | undefined;
  let { language } = tutor.state;
  let restedTicks = 0;

  const stage = (change: Partial<StageState>) => tutor.send({ type: 'stage.change', stage: change });
  const words = () => tutor.text().present;

  const begin = (script: Script, cluster: WorldProvider, shell: NonNullable<Tutor['shell']>): Play => {
    const { speed } = cluster.clock();
    const saved = options.resume(script.lesson.id);
    const projector = createProjector(tutor, script, saved?.votes);
    const player = createPlayer(script, { lesson: script.lesson, cluster, shell }, saved, {
      onShow(beat, isAtEnd, firstLine) {
        Object.assign(play, { isOver: false, goesOn: false });
        if (script.beats[beat]?.kind === 'text') cluster.setSpeed(speed);
        projector.show(beat, isAtEnd, firstLine);
        stage({ speaker: beat === 0 ? options.speaker : undefined, encore: undefined, isPaused: false });
        options.onBeat(script, beat);
      },
      onActivity(activity, before) {
        if (open !== play) return;
        if (activity === 'waiting') play.goesOn = false;
        // The warning is no longer true, and would cover the last row of the output.
        if (before === 'running' && tutor.state.message === words().busy) tutor.send({ type: 'message.dismissed' });
        if (before === 'running' && activity !== 'travelling') projector.scrollToStart();
        stage({ isWaiting: activity === 'waiting' || activity === 'unseen' });
      },
      onRest(progress, isReached) {
        restedTicks = 0;
        if (!isReached) options.onRemark(words().notMet);
        options.onRest(script, { ...progress, votes: projector.voteCounts() });
        if (play.goesOn) goOn(play);
        tutor.view.onChange();
      },
      onBlind: () => stage({ cover: 'black', markedPart: undefined }),
      onBug: tutor.options.onBug,
    });
    const play: Play = { script, player, projector, isOver: false, goesOn: false, wasTyping: false };
    open = play;
    plays.set(cluster, play);
    // Without bookmarks, an interrupted talk has a fresh cluster.
    if (saved && (saved.bookmarks.length > 0 || !script.checkpoints.includes(saved.beat))) player.revisit(saved.beat);
    else player.play(saved?.beat ?? 0);
    return play;
  };

  /** @returns the lesson on screen; a reopened lesson continues where it was */
  const playNow = (): Play | undefined => {
    const { cluster, run, shell } = tutor;
    const isTalk = tutor.model().screen === 'talk';
    const known = isTalk ? plays.get(cluster) : undefined;
    if (known && known === open) return known;
    open?.player.leave();
    open = known;
    known?.player.revisit(known.player.beat);
    const script = isTalk && !known && run ? options.scriptOf(run.id) : undefined;
    return script && shell && hasWorld(cluster) ? begin(script, cluster, shell) : known;
  };

  const showLastSlide = ({ script }: Play) =>
    stage({ cover: options.lastSlide, speaker: options.speaker, encore: options.lastWords(script), progress: 1 });
  const endLesson = (play: Play) => {
    const following = options.lessonAfter(play.script.lesson.id);
    if (following !== undefined) return tutor.begin(following);
    play.isOver = true;
    showLastSlide(play);
    if (play.script.lesson.presenter.encore) options.onRemark(words().encoreKey);
  };
  const goOn = (play: Play) => {
    const { player, projector, script } = play;
    play.goesOn = false;
    restedTicks = 0;
    if (projector.pageOn()) return player.stream();
    if (player.beat + 1 < script.beats.length) player.play(player.beat + 1);
    else endLesson(play);
  };
  const closeViews = () => {
    tutor.cluster.slowly?.stop();
    tutor.send({ type: 'overlays.closed' });
  };
  const goToPart = (play: Play, index: number) => {
    const first = play.script.checkpoints[index];
    if (first === undefined) return;
    closeViews();
    play.player.play(first);
  };

  /** @returns the lesson; undefined if the key only removed a cover or returned from improvising */
  const atScript = (): Play | undefined => {
    const play = playNow();
    const { cover, markedPart } = tutor.state.stage;
    if (play?.player.activity === 'travelling') return play;
    if (markedPart !== undefined) stage({ markedPart: undefined });
    else if (cover && cover !== options.lastSlide) stage({ cover: undefined });
    else if (play?.player.activity !== 'away') return play;
    else {
      closeViews();
      play.player[play.wasTyping ? 'play' : 'revisit'](play.player.beat);
      options.onRemark(words().cameBack);
    }
    return undefined;
  };

  const autoplay = (play: Play) => {
    const length = play.projector.lengthToRead();
    const { fewest, most, perCharacter } = readingTicks;
    const ticks = length === undefined ? lookingTicks : Math.max(fewest, Math.min(most, length * perCharacter));
    if (restedTicks++ < ticks || tutor.state.isSlowly) return false;
    restedTicks = 0;
    if (play.player.beat + 1 < play.script.beats.length) goOn(play);
    else play.projector.pageOn();
    return true;
  };

  return {
    forward() {
      const play = atScript();
      if (!play || play.isOver) return;
      const { activity } = play.player;
      if (activity === 'resting') return goOn(play);
      if (activity === 'running' && tutor.shell?.terminal.isBusy) {
        if (tutor.confirms('beatForward', words().busy)) tutor.shell.interrupt();
        return;
      }
      play.goesOn = activity === 'holding';
      play.player.hurry();
    },
    back() {
      const play = atScript();
      if (!play) return;
      const { player, projector } = play;
      if (play.isOver) player.revisit(player.beat);
      else if (player.activity !== 'travelling' && projector.pageBack()) player.stream();
      else if (player.beat > 0) player.revisit(player.beat - 1);
      else options.onRemark(words().beginning);
    },
    jump(by) {
      const play = playNow();
      if (!play) return;
      const { player, script } = play;
      const index = partOf(script, player.beat) + by;
      if (index < script.checkpoints.length) return goToPart(play, Math.max(0, index));
      const following = options.lessonAfter(script.lesson.id);
      if (following === undefined) options.onRemark(words().noCheckpoint);
      else tutor.begin(following);
    },
    listParts() {
      const play = playNow();
      const isOpen = tutor.state.stage.markedPart !== undefined;
      stage({ markedPart: play && !isOpen ? partOf(play.script, play.player.beat) : undefined });
    },
    markPart(by) {
      const { markedPart, parts } = tutor.state.stage;
      if (markedPart !== undefined && parts)
        stage({ markedPart: Math.max(0, Math.min(markedPart + by, parts.titles.length - 1)) });
    },
    goToPart(index = tutor.state.stage.markedPart) {
      const play = playNow();
      if (play && index !== undefined) goToPart(play, index);
    },
    vote: (index) => playNow()?.projector.vote(index),
    encore() {
      const play = playNow();
      if (play?.isOver && play.script.lesson.presenter.encore) options.onEncore();
    },
    interrupt() {
      const play = playNow();
      if (!play || play.player.activity === 'away') return true;
      if (play.player.isOffstage) {
        tutor.say(words().busy);
        return false;
      }
      play.wasTyping = play.player.activity === 'typing';
      play.isOver = false;
      play.player.leave();
      stage({ cover: undefined, markedPart: undefined, isPaused: false });
      // Let time run, so that the effect of the change is visible.
      tutor.cluster.setPaused(false);
      return true;
    },
    remark: options.onRemark,
    activity: () => open?.player.activity,
    tick() {
      const play = playNow();
      if (!play) return false;
      play.player.tick();
      const { activity } = play.player;
      const { cover, isPaused = false } = tutor.state.stage;
      if (language !== tutor.state.language) {
        ({ language } = tutor.state);
        play.projector.translate();
        if (cover === options.lastSlide) showLastSlide(play);
      }
      if (play.isOver && !cover) showLastSlide(play);
      const hasStream = play.script.lesson.requests !== undefined;
      const hasStopped = hasStream && activity === 'resting' && tutor.cluster.clock().isPaused;
      if (hasStopped !== isPaused) stage({ isPaused: hasStopped });
      return activity === 'typing' || (activity === 'resting' && options.isAuto && !play.isOver && autoplay(play));
    },
  };
}
