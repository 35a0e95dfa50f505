/**
 * A demo's second terminal: the commands that go on while the next ones are typed. Those are the lines that never end by themselves, and the jobs (`&`).
 * They never make time pass. They live in the time of a typed line, of `pass` and of the tutor's clock, so a demo plays alike at any speed.
 */
import { objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import { isCacheWrite, isChange } from '../../../../sim/cluster/world.ts';
import type { Outlook } from '../../../../sim/lib/linux/outlook.ts';
import { SECOND } from '../../../../sim/lib/units.ts';
import type { Gateway } from '../../gateway/gateway.ts';
import type { Write } from '../../text/clean-text.ts';
import { CTRL_C, INTERRUPTED } from '../ctrl-c.ts';
import { conflicts, podsCreatedBy } from './conflicts.ts';
import { Tail } from './tail.ts';

export interface RunningCommand {
  readonly command: string;
  /** Its last lines. */
  readonly lines: readonly string[];
  /** Set once it has ended by itself. */
  readonly exitCode?: number | undefined;
}

/** A command that has ended by itself with an error. */
export interface FailedCommand {
  readonly command: string;
  readonly exitCode: number;
}

/** What the shell hands over. */
interface Work {
  readonly command: string;
  /** `pod`: a line that was typed in a pod's shell. */
  readonly kind: 'line' | 'pod' | 'job';
  /** Resolves with the exit status. */
  readonly ended: Promise<number>;
  /** Of a job. A line is always endless. */
  outlook?(): Outlook;
  /** Asks it to end, which may take time. */
  interrupt(): void;
}

interface Entry extends Work {
  readonly tail: Tail;
  /** False for a job that will end by itself. It prints in the first terminal, as in bash. */
  isEndless: boolean;
  isOffstage?: boolean;
  readonly start: LineStart;
  state: 'running' | 'interrupted' | 'over';
  exitCode?: number;
}

/** Where a line was typed, and the range of the world's inputs from then to the next line. */
interface LineStart {
  readonly isOutermost: boolean;
  readonly firstInput: number;
  endInput?: number;
}

/** The first terminal. */
interface FirstTerminal {
  /** Hands its running line to `add`. @returns false if there is none that can go on without a person */
  handOver(): boolean;
  /** Lets a line that was typed in a pod take that pod's shell along, if the next line is not for it. @returns whether the line must end instead */
  leavePodFor(line: string): boolean;
  isOutermost(): boolean;
  show(text: string): void;
}

/** More than the usual grace period of a pod. */
const MAX_ENDING_US = 60 * SECOND;
const ENDING_STEP_US = SECOND / 4;
/** A command that prints this much in one simulated second, like `yes`, would take all the real time. */
const MAX_CHARACTERS = 1_000_000;
/** More would push the output of the typed command off the screen. */
const NEWS_LINES = 6;

export class SecondTerminal {
  readonly #gateway: Gateway;
  readonly #first: FirstTerminal;
  /** Oldest first. One that has ended stays until the next line, so that its last words can be read. */
  #entries: Entry[] = [];
  #failures: FailedCommand[] = [];
  #typedLines = 0;
  #lastStart: LineStart = { isOutermost: true, firstInput: 0 };
  /** Ctrl-C has ended the last line, so a `^C` after it has been done. */
  #wasInterrupted = false;

  constructor(gateway: Gateway, first: FirstTerminal) {
    this.#gateway = gateway;
    this.#first = first;
  }

  /** Whether a line of the first terminal runs, which makes time pass for all. */
  get isTyping(): boolean {
    return this.#typedLines > 0;
  }

  /** The lines of all that run, oldest first. */
  commands(): readonly string[] {
    return this.#alive.map(({ command }) => command);
  }

  /** Whether typing those lines again would do no harm: they only look or serve, and have changed nothing. */
  canRestart(): boolean {
    const isHarmless = ({ firstInput, endInput, isOutermost }: LineStart) =>
      isOutermost &&
      this.#gateway.world
        .inputsSince(firstInput, endInput)
        .every(({ input }) => !isChange(input) || isCacheWrite(input));
    return this.#first.isOutermost() && this.#alive.every((entry) => isEndless(entry) && isHarmless(entry.start));
  }

  /** What a pane shows, oldest first. */
  shown(): readonly RunningCommand[] {
    return this.#entries
      .filter(isShown)
      .map(({ command, exitCode, tail }) => ({ command, lines: tail.lines, exitCode }));
  }

  /** Moves the running line here, if only Ctrl-C would end it. Its `run` then returns. @returns whether it has moved */
  takeLine(): boolean {
    const hasMoved = this.#first.handOver();
    // Time must stop here, although `run` returns a little later.
    if (hasMoved) this.#gateway.holdTime();
    return hasMoved;
  }

  /** Keeps what this line has left running off the screen. */
  hide(line: string): void {
    for (const entry of this.#entries) if (entry.command === line) entry.isOffstage = true;
  }

  /** For the shell. @param tail  has the earlier output @returns where the output goes from now on */
  add(work: Work, tail = new Tail()): Write {
    const entry: Entry = { ...work, tail, start: this.#lastStart, isEndless: work.kind !== 'job', state: 'running' };
    this.#entries.push(entry);
    tail.takeNew();
    void work.ended.then((exitCode) => this.#noteEnd(entry, exitCode));
    let printed = { second: 0, characters: 0 };
    return (text, how) => {
      const second = Math.floor(this.#gateway.world.now / SECOND);
      printed = { second, characters: text.length + (second === printed.second ? printed.characters : 0) };
      if (printed.characters > MAX_CHARACTERS) work.interrupt();
      tail.write(text, how);
      if (!isEndless(entry) && !entry.isOffstage && text !== '') this.#first.show(text);
    };
  }

  /** For the shell: runs something that makes time pass. */
  async lead<Result>(work: () => Promise<Result>): Promise<Result> {
    this.#typedLines++;
    this.#gateway.wakeBackground();
    try {
      return await work();
    } finally {
      this.#typedLines--;
    }
  }

  /** For the shell: runs a typed line, or does what `^C` says. */
  async type(line: string, signal: AbortSignal, run: () => Promise<number>): Promise<number> {
    this.#entries = this.#alive;
    const isCtrlC = line.trim() === CTRL_C;
    if (!isCtrlC) await this.makeWayFor(line);
    else if (!this.#wasInterrupted) await this.#end(this.#alive.filter(({ kind }) => kind !== 'job').slice(-1));
    const firstInput = this.#gateway.world.inputCount;
    this.#lastStart.endInput = firstInput;
    this.#lastStart = { isOutermost: this.#first.isOutermost(), firstInput };
    const exitCode = isCtrlC ? 0 : await this.lead(run);
    this.#wasInterrupted = signal.aborted;
    return exitCode;
  }

  /** Ends what the author must have stopped before this line. */
  async makeWayFor(line: string): Promise<void> {
    if (line.trim() === CTRL_C) return;
    const leavesPod = this.#first.leavePodFor(line) || (line.trim() === 'exit' && this.#first.isOutermost());
    const inPod = leavesPod ? this.#alive.findLast(({ kind }) => kind === 'pod') : undefined;
    const isInWay = (entry: Entry) =>
      entry === inPod || (entry.kind === 'line' && entry.command === line) || conflicts(entry.command, line);
    const inWay = this.#alive.filter(isInWay);
    await this.#end(inWay);
    if (inWay.length > 0) await this.#passWhile(() => podsCreatedBy(line).some((name) => this.#isTerminating(name)));
  }

  /** Ctrl-C. */
  endNewest(): Promise<void> {
    return this.#end(this.#alive.slice(-1));
  }

  /** Ends all but these commands. */
  async endAll(kept: readonly string[] = []): Promise<void> {
    await this.#end(this.#alive.filter(({ command }) => !kept.includes(command)));
    if (kept.length === 0) this.#entries = [];
  }

  /** Lets time pass at once, and the commands work in it. */
  async pass(us: number): Promise<void> {
    await this.#gateway.skip(us / 1_000);
    await this.#gateway.settle();
  }

  /** @returns for a text without a pane: the last lines that each command has printed since the last call, below its name */
  takeNews(): string {
    const news = this.#entries.filter(isShown).flatMap(({ command, tail }) => {
      const lines = tail
        .takeNew()
        .filter((line, at, all) => line !== all[at - 1])
        .slice(-NEWS_LINES);
      return lines.length === 0 ? [] : [`┌ ${command.replace(/\n.*/s, ' …')}`, ...lines.map((line) => `│ ${line}`)];
    });
    return news.map((line) => `${line.trimEnd()}\n`).join('');
  }

  /** @returns the failures since the last call */
  takeFailures(): readonly FailedCommand[] {
    return this.#failures.splice(0);
  }

  get #alive(): Entry[] {
    return this.#entries.filter(({ state }) => state !== 'over');
  }

  async #end(entries: readonly Entry[]): Promise<void> {
    if (entries.length === 0) return;
    for (const entry of entries) {
      entry.state = 'interrupted';
      entry.interrupt();
    }
    await this.#passWhile(() => entries.some(({ state }) => state !== 'over'));
    this.#entries = this.#entries.filter((entry) => !entries.includes(entry));
  }

  async #passWhile(holds: () => boolean): Promise<void> {
    for (let waitedUs = 0; waitedUs < MAX_ENDING_US && holds(); waitedUs += ENDING_STEP_US)
      await this.pass(ENDING_STEP_US);
  }

  #isTerminating(name: string): boolean {
    const pods = objectsOf(this.#gateway.world.kernel.state, 'pods');
    return pods.some(({ metadata }) => metadata.name === name && metadata.deletionTimestamp !== undefined);
  }

  #noteEnd(entry: Entry, exitCode: number): void {
    const { command, state, tail } = entry;
    entry.state = 'over';
    entry.exitCode = exitCode;
    // A higher status means that a signal has ended it, as `kill %1` does.
    if (state === 'interrupted' || exitCode >= INTERRUPTED) this.#entries = this.#alive;
    else if (exitCode !== 0) this.#failures.push({ command, exitCode });
    tail.write(exitCode === 0 ? '[Done]\n' : `[Exit ${exitCode}]\n`);
  }
}

/** Whether a job is endless shows only while it runs. */
function isEndless(entry: Entry): boolean {
  entry.isEndless ||= entry.state === 'running' && entry.outlook?.() === 'endless';
  return entry.isEndless;
}

function isShown(entry: Entry): boolean {
  return !entry.isOffstage && isEndless(entry);
}
