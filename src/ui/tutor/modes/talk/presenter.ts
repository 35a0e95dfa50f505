/** Connects the talk's machine to the tutor: puts each lesson on the big screen with a player and a projector, and saves the talk between beats. */

import { encode } from 'uqr';
import type { WrittenLesson } from '../../../../lessons/format/lesson/lesson.ts';
import { savedNamesOf } from '../../../../lessons/format/lesson/saved-name.ts';
import { soon } from '../../../../platform/next-turn.ts';
import { fileNameOf } from '../../../../platform/path.ts';
import { PACKAGE_ADDRESS } from '../../../../sim/lib/project-address.ts';
import { neutralise } from '../../../words/line.ts';
import type { ClusterProvider } from '../../live-cluster/cluster-provider.ts';
import type { WorldProvider } from '../../live-cluster/provider.ts';
import { replaceLines } from '../../prompt/shell/scrollback.ts';
import type { ShellPane } from '../../prompt/shell/shell-pane.ts';
import { saveWords } from '../../saving/save-words.ts';
import { until } from '../workspaces/remote.ts';
import { readBoard } from './notes/board.ts';
import type { Progress } from './player/bookmarks.ts';
import { hashOfLesson } from './player/edited-talk.ts';
import { Player } from './player/player.ts';
import { progressIn, stepsOfBeats } from './player/resume.ts';
import { type SavedTalk, shareTalkFile, type TalkFile } from './player/saved-talk.ts';
import { everyTick } from './player/take.ts';
import { Projector } from './projector.ts';
import { invitationTo, RoomLink } from './room/room-link.ts';
import { type Script, scriptOf } from './script/beats.ts';
import { learnCommandOf } from './script/learn-command.ts';
import { SpeakerNotes } from './speaker-notes.ts';
import type { Talk, TalkParts } from './talk.ts';
import type { PresentedLesson, PresenterPort, Remark, Report, Stop, TalkChannel, TalkEvent } from './talk-state.ts';
import { talkWords } from './words.ts';

/** Lets the tutor's machine invoke the talk. */
export function present(tutor: TalkChannel, talk: Talk, parts: TalkParts): void {
  const link = talk.link ?? PACKAGE_ADDRESS;
  const first = talk.lessonOf(talk.lessons[0] ?? '');
  // The room must not read the speaker's paths.
  const command = first && learnCommandOf({ ...first, folder: fileNameOf(first.folder) });
  const title = first?.demo && first.texts.en.title;
  tutor.send({
    type: 'talk.loaded',
    talk: {
      presenter: new Presenter(tutor, parts, talk),
      firstCover: talk.firstSlide ?? 'black',
      lastSlide: { link, command, title, code: encode(link, { border: 0 }).data },
      invitation: talk.room && invitationTo(talk.room),
      speaker: talk.speaker === undefined ? undefined : neutralise(talk.speaker.replace(/\s+/g, ' ').trim()),
    },
  });
  const actor = parts.actor();
  let page = actor?.getSnapshot().context.page;
  // The view divides the big screen's page into pieces that fit, so a piece can be chosen only after the tutor has the new big screen.
  actor?.subscribe(({ context }) => {
    tutor.refresh();
    if (context.page === page) return;
    page = context.page;
    tutor.send({ type: 'page.turned', page: page.isAtEnd ? Number.POSITIVE_INFINITY : 0 });
  });
  actor?.send({ type: 'screen.changed' });
}

interface OpenedLesson extends PresentedLesson {
  readonly id: string;
  readonly script: Script;
  readonly player: Player;
}

function beatAfterEdit(script: Script, before: OpenedLesson): number {
  return progressIn(script, {
    progress: { beat: before.player.beat, bookmarks: [] },
    steps: stepsOfBeats(before.script),
  }).beat;
}

const hasWorld = (cluster: ClusterProvider): cluster is WorldProvider => 'world' in cluster;

class Presenter implements PresenterPort {
  readonly #tutor: TalkChannel;
  readonly #parts: TalkParts;
  readonly #talk: Talk;
  readonly #notes: SpeakerNotes;
  readonly #file: TalkFile;
  /** The ids of the talk's lessons, and of others that were opened from the list. */
  readonly #program: string[];
  /** A lesson that is opened again with the same cluster continues where it was. */
  readonly #lessons = new WeakMap<ClusterProvider, OpenedLesson>();
  /** The lesson on the big screen, or the last one that was. */
  #last: OpenedLesson | undefined;
  /** The ids of the lessons whose files are watched. */
  readonly #watched = new Set<string>();
  #reloading = Promise.resolve();
  /** The lesson that is being opened again, because its files have changed. */
  #edited: OpenedLesson | undefined;
  #isOpen = false;
  #isClosed = false;

  constructor(tutor: TalkChannel, parts: TalkParts, talk: Talk) {
    const { files, program } = parts.platform;
    const words = () => saveWords[tutor.state.language].otherTutor;
    this.#tutor = tutor;
    this.#parts = parts;
    this.#talk = talk;
    this.#program = [...talk.lessons];
    this.#notes = new SpeakerNotes(tutor, talk, parts.platform);
    this.#file = shareTalkFile(files, talk.directory, (name) => tutor.say(words().otherTalk(name)));
    program.onExit(() => {
      if (this.#isClosed) return;
      // Also record the last step's time, however the program exits.
      this.#notes.keepRehearsals();
      const name = this.#file.keepIfReplaced();
      if (name !== undefined) program.complain(`${words().ownTalk(name)}\n`);
    });
  }

  followScreen(): void {
    const event = this.#lessonOnScreen();
    if (event) this.#parts.actor()?.send(event);
  }

  hasNextLesson(): boolean {
    return this.#lessonAfter(this.#last?.id) !== undefined;
  }

  openNextLesson(): void {
    this.#tutor.begin(this.#lessonAfter(this.#last?.id));
  }

  /** Starts an incident after the talk. `RoomLink` then sends it to the followers. */
  startEncore(): void {
    const tutor = this.#tutor;
    if (tutor.model().isLoading) return;
    const id = this.#parts.nextIncident();
    tutor.begin(id);
    until(() => !tutor.model().isLoading)
      // The clusters of a talk begin paused.
      .then(() => this.#parts.workspaces.open?.run?.id === id && tutor.cluster.setPaused(false))
      .catch(tutor.onBug);
  }

  forget(): void {
    if (!this.#talk.isUnsaved) this.#file.forget();
  }

  close(): void {
    this.#isClosed = true;
    this.#notes.close();
  }

  closeViews(): void {
    this.#tutor.cluster.slowly?.stop();
    this.#tutor.send({ type: 'overlays.closed' });
  }

  remark(name: Remark): void {
    this.#notes.remark(this.#words[name]);
  }

  describeRoom(): void {
    this.#notes.remark(this.#talk.room?.isPublic ? this.#words.roomIsPublic : this.#words.roomIsLocal);
  }

  say(name: 'busy' | 'noRoom'): void {
    if (name === 'busy') this.#tutor.send({ type: 'message.shown', message: this.#words.busy, key: name });
    else this.#tutor.say(this.#words[name]);
  }

  /** The message is no longer true, and would cover the last row of the output. */
  clearBusyMessage(): void {
    if (this.#tutor.state.messageKey === 'busy') this.#tutor.send({ type: 'message.dismissed' });
  }

  watchRoom(report: Report): Stop | undefined {
    const { room } = this.#talk;
    if (!room) return undefined;
    const { actor, workspaces } = this.#parts;
    const link = new RoomLink(this.#tutor, room, {
      lines: () => workspaces.open?.shell.terminal.scrollback.lines ?? [],
      isTravelling: () =>
        actor()
          ?.getSnapshot()
          .matches({ script: { open: 'travelling' } }) === true,
      showAudience: (audience) => this.#notes.showAudience(audience),
    });
    return everyTick(() => link.tick(report));
  }

  get #words() {
    return talkWords[this.#tutor.state.language];
  }

  #lessonAfter(id = ''): string | undefined {
    return this.#program[this.#program.indexOf(id) + 1];
  }

  /** @returns undefined if the lesson on the big screen is still the same */
  #lessonOnScreen(): TalkEvent | undefined {
    const { cluster } = this.#tutor;
    const { run, shell } = this.#parts.workspaces.open ?? {};
    const lesson = this.#tutor.model().screen === 'talk' && run ? this.#talk.lessonOf(run.id) : undefined;
    const wasOpen = this.#isOpen;
    this.#isOpen = lesson !== undefined;
    if (!lesson || !shell || !hasWorld(cluster)) return { type: 'lesson.closed' };
    const known = this.#lessons.get(cluster);
    if (!known) return this.#open(scriptOf(lesson, this.#tutor.state.language), cluster, shell);
    if (wasOpen && known === this.#last) return undefined;
    this.#last = known;
    return { type: 'lesson.opened', lesson: known, beat: known.player.beat, isPlayed: true };
  }

  #open(script: Script, cluster: WorldProvider, shell: ShellPane): TalkEvent {
    const tutor = this.#tutor;
    const { beats, checkpoints, lesson } = script;
    const { firstBeat = 0, resumed } = this.#talk;
    const beginning = this.#last ? 0 : firstBeat;
    // Only the first lesson that is opened continues an interrupted talk.
    const saved = !this.#last && resumed?.lesson === lesson.id ? this.#resume(script, resumed, shell) : undefined;
    const editedAt = this.#edited?.id === lesson.id ? beatAfterEdit(script, this.#edited) : undefined;
    this.#edited = undefined;
    if (!this.#watched.has(lesson.id)) this.#talk.watch?.(lesson, (read) => this.#reload(read));
    this.#watched.add(lesson.id);
    if (!this.#program.includes(lesson.id))
      this.#program.splice(this.#program.indexOf(this.#last?.id ?? '') + 1, 0, lesson.id);
    const projector = new Projector(tutor, this.#parts, this.#talk, script, saved?.votes);
    const player = new Player({
      script,
      lesson,
      cluster,
      shell,
      saved: saved?.bookmarks ?? [],
      show: (beat, isAtEnd, firstLine) => {
        const shown = projector.show(beat, isAtEnd, firstLine);
        this.#notes.showBeat(script, beat, this.#program);
        return shown;
      },
      onRest: (progress) => {
        this.#save(script, { ...progress, votes: projector.voteCounts() });
        tutor.onChange();
      },
      onChange: tutor.onChange,
      onBug: tutor.onBug,
    });
    const hasEncore = Boolean(lesson.presenter.encore);
    this.#last = { id: lesson.id, script, beatCount: beats.length, checkpoints, hasEncore, player, projector };
    this.#lessons.set(cluster, this.#last);
    if (editedAt !== undefined) return { type: 'lesson.opened', lesson: this.#last, beat: editedAt, isPlayed: true };
    // Without bookmarks, an interrupted talk has a fresh cluster.
    const isPlayed = saved !== undefined && (saved.bookmarks.length > 0 || !checkpoints.includes(saved.beat));
    return { type: 'lesson.opened', lesson: this.#last, beat: saved?.beat ?? beginning, isPlayed };
  }

  /** The beats before the speaker's place are played again in a new cluster, because their commands may have changed. */
  #reload(read: WrittenLesson | string): void {
    this.#reloading = this.#reloading.then(() => {
      if (typeof read === 'string') return this.#tutor.say(read);
      if (!this.#isOpen || this.#last?.id !== read.id) return undefined;
      this.#edited = this.#last;
      return this.#parts.workspaces.loadLesson(read.id);
    });
  }

  /** Call before the first beat, which overwrites the board of the interrupted talk. */
  #resume(script: Script, resumed: SavedTalk, shell: ShellPane): Progress {
    const board = readBoard(this.#parts.platform.files, this.#talk.directory);
    const progress = progressIn(script, resumed, board);
    if (progress.bookmarks.length > 0) replaceLines(shell.terminal.scrollback, 0, resumed.screen);
    return { ...progress, votes: resumed.progress.votes };
  }

  #save(script: Script, progress: Progress): void {
    const { directory, isUnsaved, lessonOf, lessons, now } = this.#talk;
    const { cluster } = this.#tutor;
    const { platform, workspaces } = this.#parts;
    const shell = workspaces.open?.shell;
    const { clock } = this.#notes;
    const { beats, lesson } = script;
    if (isUnsaved) return;
    if (progress.beat === beats.length - 1 && !this.hasNextLesson()) {
      this.#file.forget();
      return;
    }
    const write = () => {
      if (this.#tutor.cluster !== cluster) return;
      this.#file.save({
        version: 1,
        lessons: savedNamesOf(lessons, lessonOf),
        keptAtMs: now(),
        startedAtMs: clock.startedAtMs,
        spent: clock.spent(),
        lesson: lesson.id,
        describedAs: hashOfLesson(lesson),
        progress,
        steps: stepsOfBeats(script),
        screen: shell?.terminal.scrollback.lines.filter((line) => typeof line === 'string') ?? [''],
        // A talk with fresh parts plays its part again, and needs no exact state.
        session: cluster.save(lesson.presenter.freshParts ? undefined : { files: platform.files, directory }),
      });
    };
    // Draw the frame first, because saving the cluster takes a moment.
    soon(() => soon(write));
  }
}
