/** State of a shell session that is not part of the simulated world. */

import type { Edit } from '../../../platform/edit.ts';
import type { Brotli, Platform } from '../../../platform/platform.ts';
import { type ActiveFault, activeFaults, type World } from '../../../sim/cluster/world.ts';
import type { KubectlFailure } from '../../../sim/k8s/kubectl/client.ts';
import type { CallResult } from '../../../sim/k8s/kubectl/connection.ts';
import type { Language } from '../../../sim/lib/language.ts';
import type { Task } from '../../../sim/sh/task.ts';
import type { Gateway } from '../gateway/gateway.ts';
import type { LaptopHome } from '../home/laptop-home.ts';
import type { PodTerminal } from '../terminals/pod-terminal.ts';
import type { SecondTerminal } from '../terminals/second/second-terminal.ts';
import type { ShellCommand } from './command.ts';
import type { MachineShell } from './machine-shell.ts';

/** A command that has ended, with the range of the world's inputs during its run. */
export interface EndedCommand {
  readonly text: string;
  readonly exitCode: number;
  /** kubectl has rejected its arguments or flags. */
  readonly isMistyped: boolean;
  readonly firstInput: number;
  readonly endInput: number;
}

export interface SessionMemory {
  readonly history: string[];
  /** The learner's language, which may change at any time. */
  readonly language: () => Language;
  /** Number of inputs before the learner took over. Faults among them are hidden, because the learner has to find them. */
  inputsBefore: number;
  /** Also hides faults from before the world was saved and reopened. */
  isNewcomer: boolean;
  /** Shells whose script has ended, but not their background jobs. */
  readonly unattended: MachineShell[];
  /** Only a demo has one. */
  second?: SecondTerminal | undefined;
  nextPid: number;
  /** The last failure of kubectl in the latest typed line. */
  kubectlFailure?: KubectlFailure | undefined;
  /** The calls of kubectl, ssh and the other asynchronous commands in the latest typed line. */
  ended: readonly EndedCommand[];
  /** The first origin that `why` has named in the latest typed line. */
  whyOrigin?: string | undefined;
  /** The limits of the simulator that the machines' shells have met since the last notice. These shells run outside the world. */
  readonly limits: { readonly host: string; readonly text: string }[];
  /** Prints a job's output: immediately, or before the next line if no command runs. */
  show(text: string): void;
  clearScreen(): void;
  /** Compresses the output of `share`. */
  readonly brotli: Brotli | undefined;
  /** Where the example files of kubernetes.io are read. */
  readonly examples: Platform['examples'];
  readonly edit: Edit | undefined;
  readonly home: LaptopHome;
  /**
   * Switches the terminal to another place until `exit`, for `ssh NODE`, `sudo -i`, `kubectl exec -it POD -- sh` and `read`. Resolves with the exit status there.
   * Undefined without a terminal, as in scripts.
   */
  enter: ((place: ShellLocation) => Promise<number>) | undefined;
  /** The machine that the running line has rebooted or switched off; a login there ends with the line. */
  shutDown?: string | undefined;
  /** Opens a new shell on a machine. @param replacements  take the place of the commands of the same names, in this shell only */
  open(
    host: string,
    user: string,
    gateway?: Gateway,
    replacements?: readonly ShellCommand[],
    podIp?: string,
  ): MachineShell;
}

/** A shell that another one has started on the same machine. */
interface NestedShell {
  readonly isLogin: boolean;
  readonly cwd: string;
  /** The pod in whose network it runs. */
  readonly podIp: string | undefined;
  /** The variables and functions that it inherits; absent for a fresh environment. */
  readonly env?: ReadonlyMap<string, string>;
  readonly functions?: Task['functions'] | undefined;
}

export type ShellLocation =
  | { readonly kind: 'host'; readonly host: string; readonly user: string; readonly nested?: NestedShell }
  | {
      readonly kind: 'pod';
      readonly terminal: PodTerminal;
      /** Called when the command in the pod exits; the terminal then returns. */
      ended(result: CallResult): void;
    }
  /** A command that reads the next typed line. */
  | { readonly kind: 'question'; readonly question: string; answered(line: string | undefined): void };

/** Active faults that the learner may see. */
export function brokenByHand(
  { inputsBefore, isNewcomer }: SessionMemory,
  { inputsSince, origin }: World,
): readonly ActiveFault[] {
  return activeFaults(inputsSince(inputsBefore), isNewcomer ? [] : origin?.faults);
}
