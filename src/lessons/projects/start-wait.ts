/** A trial waits for the first request of a real program, which may have to be downloaded and compiled first. The cluster's time stands still meanwhile. */
import { excerpt } from '../goals/lack.ts';
import type { LocalizedText } from '../texts/localized-text.ts';
import { MAX_QUOTED, said } from './words.ts';

/** Real seconds from a start of the program. */
export interface StartSeconds {
  /** The screen says what the trial waits for. */
  readonly shown: number;
  /** A note says why that may take long, and what else may be wrong. */
  readonly explained: number;
  /** The trial fails. Two slow cores compile controller-runtime in about five minutes. */
  readonly first: number;
  /** The same for a program that has connected before. `go run` may have to link it again. */
  readonly again: number;
}

export const START_SECONDS: StartSeconds = { shown: 3, explained: 30, first: 1_200, again: 120 };

export interface StartWait {
  readonly command: string;
  readonly seconds: number;
  readonly limitSeconds: number;
  /** Of this start. */
  readonly lastLine: string | undefined;
}

export type WaitNews = { readonly kind: 'began' | 'ended' } | { readonly kind: 'long'; readonly wait: StartWait };
export type WaitListener = (news: WaitNews) => void;

/** Takes the place of what the trial is doing. */
export const WAITING = said((words) => words.waitingForProgram);

export function longWaitText({ command, lastLine, limitSeconds, seconds }: StartWait): LocalizedText {
  return said((words) =>
    [
      words.longWait(command, seconds, Math.ceil(limitSeconds / 60)),
      words.notCompiling,
      ...(lastLine === undefined ? [] : [words.lastOutput(command, excerpt(lastLine, MAX_QUOTED))]),
    ].join('\n'),
  );
}
