/** The shell of a cluster, as the prompt uses it. */

import type { ShellPlace } from '../../shell/laptop/terminals/place.ts';
import type { SecondTerminal } from '../../shell/laptop/terminals/second/second-terminal.ts';
import type { Write } from '../../shell/laptop/text/clean-text.ts';
import type { KubectlFailure } from '../../sim/k8s/kubectl/client.ts';
import type { Outlook } from '../../sim/lib/linux/outlook.ts';

/** The laptop's shell. Output arrives in pieces, and simulated time passes while a command runs. */
export interface TutorShell {
  /** A command to begin with, other than `kubectl get nodes`. */
  readonly firstCommand?: string;
  /** The things that could not be carried over from the saved cluster. The status line has no room for a long list. */
  readonly lost?: readonly string[] | undefined;
  /** Resolves when a continued lesson's shell is back on its machine, and so has another prompt. */
  readonly returning?: Promise<void> | undefined;
  prompt(): string;
  place(): ShellPlace;
  /** Whether the running line will end by itself. */
  outlook?(): Outlook;
  /** Only a demo has a second terminal. */
  second?(): SecondTerminal | undefined;
  /** In a demo: the next command finds the files that the text has given up to this step. */
  offerFilesOf?(step: number): void;
  /** The last failure of kubectl in the latest typed line. */
  kubectlFailure?(): KubectlFailure | undefined;
  /** The first origin that `why` has named in the latest typed line. */
  whyOrigin?(): string | undefined;
  /** @returns the exit status; never rejects */
  run(line: string, write: Write, signal: AbortSignal): Promise<number>;
  /** @returns the start of the completed word in the line, and its candidates */
  complete(line: string, cursor: number): Promise<{ readonly from: number; readonly candidates: readonly string[] }>;
}
