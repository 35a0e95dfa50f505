/** Commands of the replay, which plays what the last command has set off. The word `slowly` and a step with `slowly: true` start it. A touch without a replay gets a motion. */

import { allNotes, notesAt, notesAtEnd, remarksAt } from '../../../pictures/slowly/notes.ts';
import type { ReplayRequest, Slowly } from '../../../pictures/slowly/player.ts';
import type { Note } from '../../prompt/shell/scrollback.ts';
import type { ShellPane } from '../../prompt/shell/shell-pane.ts';
import type { AppChannel } from '../views/view-model.ts';
import type { ViewPort } from '../views/view-port.ts';
import { entriesOfXRay } from './xray-entries.ts';

type Medium = Pick<ViewPort, 'echo' | 'printsWholeReplays'>;

export class Replays {
  readonly #tutor: AppChannel;
  readonly #shell: () => ShellPane | undefined;
  readonly #medium: Medium;
  readonly #isAuto: () => boolean;
  /** For each cluster, the steps in which a control has started its replay. */
  readonly #touchedSteps = new WeakMap<Slowly, ReadonlySet<number>>();
  /** The running command is a control's. */
  #isTouched = false;
  /** The player that has played last. Its cluster may have left the screen by the time that the replay must end. */
  #player: Slowly | undefined;

  readonly commands = {
    slowly: () => {
      const entries = entriesOfXRay(this.#tutor.model());
      this.#tutor.send({ type: 'overlays.closed' });
      this.#play({ entries });
    },
    nextHop: () => this.#tutor.cluster.slowly?.next(),
    stepReplay: (key: string) => this.#tutor.cluster.slowly?.step(key === 'left' ? -1 : 1),
    goToHop: (index: string) => this.#tutor.cluster.slowly?.goTo(Number(index) || 0),
    endSlowly: () => this.#player?.skip(),
  };

  constructor(tutor: AppChannel, shell: () => ShellPane | undefined, medium: Medium, isAuto: () => boolean) {
    this.#tutor = tutor;
    this.#shell = shell;
    this.#medium = medium;
    this.#isAuto = isAuto;
  }

  /** Call before a command runs. A control starts a step's replay only once, because it is pressed many times. */
  expect(isTouched: boolean): void {
    const { cluster, state } = this.#tutor;
    const { playsSlowly, stepIndex = -1 } = state.lesson ?? {};
    const { slowly } = cluster;
    if (!slowly || state.overlays.length > 0) return;
    this.#isTouched = isTouched;
    const hasPlayed = isTouched && this.#touchedSteps.get(slowly)?.has(stepIndex);
    if (playsSlowly && !hasPlayed) slowly.expect(state.language, 'replay');
    else if (isTouched) slowly.expect(state.language, 'motion');
  }

  /** Call when a command has ended. A replay below an open view, such as the pager, would take Enter unseen. */
  playIfExpected(): void {
    const { cluster, state } = this.#tutor;
    const { slowly } = cluster;
    if (!slowly?.expected) return;
    const touchedStep = this.#isTouched ? state.lesson?.stepIndex : undefined;
    if (state.overlays.length > 0) slowly.stop();
    else if (slowly.expected === 'motion') slowly.move(state.language);
    else this.#play({ isOfStep: true, leavesClock: this.#tutor.model().policy.isScripted }, touchedStep);
  }

  /** @param touchedStep  the step, if a control has started the replay */
  #play(asked: Pick<ReplayRequest, 'entries' | 'isOfStep' | 'leavesClock'>, touchedStep?: number): void {
    const tutor = this.#tutor;
    const shell = this.#shell();
    const { slowly } = tutor.cluster;
    const language = () => tutor.state.language;
    const tell = (notes: readonly string[]) =>
      shell?.tell(...notes.map((markdown): Note => ({ tone: 'info', markdown })));
    if (!slowly || this.#medium.printsWholeReplays) {
      const whole = slowly?.find({ ...asked, language });
      if (whole || !asked.isOfStep) tell(allNotes(whole, language()));
      return;
    }
    const hasPicture = !this.#medium.echo;
    if (this.#player !== slowly) this.#player?.stop();
    this.#player = slowly;
    slowly.play({
      ...asked,
      language,
      isAuto: this.#isAuto(),
      isSpoken: !hasPicture,
      onPlaying: (isPlaying) => tutor.send({ type: isPlaying ? 'slowly.began' : 'slowly.ended' }),
      onHop: (played, index) => {
        if (touchedStep !== undefined)
          this.#touchedSteps.set(slowly, new Set(this.#touchedSteps.get(slowly)).add(touchedStep));
        // A film has its sentences in the picture, and that of a step leaves the rows below to the command's output.
        if (!hasPicture || played.kind === 'story') tell(notesAt(played, index, language()));
        else if (!asked.isOfStep) tell(remarksAt(played, index, language()));
      },
      onEnd: (played) => tell(asked.isOfStep ? [] : notesAtEnd(played, language())),
    });
  }
}
