/** The command of `--run` in the learner's own cluster: whether it runs, and what the learner is told about it. */
import type { BackgroundCommand, OutsideCommand } from '../../../../../lessons/projects/outside-command.ts';
import { RequestLog } from '../../../../../shell/laptop/background/request-log.ts';
import { ScriptLog } from '../../../../../shell/laptop/background/script-log.ts';
import type { World } from '../../../../../sim/cluster/world.ts';
import type { ProgramView } from '../../../../cluster/parts-view.ts';
import { literal } from '../../../../words/markdown.ts';
import { remark, type Telling } from '../notes.ts';
import { nameOfCommand } from './program-views.ts';

type News = 'running' | 'stopped' | 'waiting';

interface OwnCommandHooks {
  /** Also called without a note, when only the picture changes. */
  readonly tell: (...notes: readonly Telling[]) => void;
  readonly onSaved: () => void;
}

export class OwnCommand {
  readonly log = new ScriptLog();
  /** After `attach`, the learner runs the program in another terminal, and a second copy would compete with it. */
  isLeftToLearner = false;
  readonly #command: OutsideCommand;
  readonly #world: World;
  readonly #hooks: OwnCommandHooks;
  #process: BackgroundCommand | undefined;
  /** Each is told once, so that neither a crash loop nor an editor that saves by itself floods the screen. */
  #lastNews: News = 'running';
  #isSaved = false;
  /** From a try until the next save. The verdict has said what is wrong with the program, and must stay on the screen. */
  #isQuiet = false;

  constructor(command: OutsideCommand, world: World, hooks: OwnCommandHooks) {
    this.#command = command;
    this.#world = world;
    this.#hooks = hooks;
  }

  get state(): ProgramView['state'] {
    return this.#process?.state ?? (this.isLeftToLearner ? 'attached' : 'unstarted');
  }

  /** @param isClusterInUse  the learner's own cluster is open, and no trial needs the program's ports and the CPU */
  follow(isClusterInUse: boolean): void {
    const mustRun = isClusterInUse && !this.isLeftToLearner;
    if (mustRun === (this.#process !== undefined)) return;
    this.#process?.stop();
    this.#process = mustRun ? this.#start() : undefined;
    this.#hooks.tell();
  }

  keepQuietUntilSaved(): void {
    this.#isQuiet = true;
  }

  #start(): BackgroundCommand {
    return this.#command.runInBackground(
      this.#world,
      nameOfCommand(this.#command.line),
      { log: this.log, requests: new RequestLog(true) },
      {
        onState: (state) => this.#hooks.tell(...this.#notesOn(state)),
        onSaved: () => {
          if (this.#isQuiet) this.#lastNews = 'running';
          [this.#isQuiet, this.#isSaved] = [false, true];
          this.#hooks.onSaved();
        },
      },
    );
  }

  #notesOn(state: BackgroundCommand['state']): Telling[] {
    if (state === 'connecting' || state === 'paused' || this.#isQuiet) return [];
    // A program that crashes runs again ten seconds later, which is no news.
    const isNews = state !== this.#lastNews && (state !== 'running' || this.#isSaved);
    this.#isSaved = false;
    if (!isNews) return [];
    this.#lastNews = state;
    return [remark((words) => words.ownCommand[state](literal(this.#command.line)))];
  }
}
