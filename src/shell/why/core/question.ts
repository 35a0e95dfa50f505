/** What the steps of an answer pass to each other. */

import type { Way } from '../../../sim/cluster/observe/requests/ways.ts';
import type { World } from '../../../sim/cluster/world.ts';
import type { Findings } from '../../../sim/diagnosis/finding.ts';
import type { KubeObject } from '../../../sim/k8s/api/types.ts';
import type { Finding, Investigation } from './finding.ts';

/** The rules that look for the cause of one symptom. They also work in a copy of the world. */
export type Inquiry = (context: Investigation) => Findings;

export interface Question {
  readonly world: World;
  readonly context: Investigation;
  readonly inquiry: Inquiry;
  /** Set if the user has asked about one object. */
  readonly object?: KubeObject | undefined;
  /** Set if the user has asked about components. */
  readonly parts?: readonly (readonly [host: string, program: string])[] | undefined;
  /** Set if the user has asked about a request. */
  readonly way?: Way | undefined;
}

/** What is left of the rules' findings after a look ahead. */
export interface Verdict {
  /** The findings that do not end by themselves. */
  readonly faults: readonly Finding[];
  /** Remarks about those that do. */
  readonly unfinished: readonly Finding[];
  /** How far it has looked, if the budget ran out before one of the faults was certain. */
  readonly doubt?: Finding | undefined;
}

/** Work in copies of the world. It yields after each small piece, so that the caller can draw a frame or stop it. */
export type Work<Result> = Generator<undefined, Result>;

export function finish<Result>(work: Work<Result>): Result {
  for (;;) {
    const step = work.next();
    if (step.done === true) return step.value;
  }
}
