/** The controls that a lesson lists for its picture, and those of a step. */

import type { LocalizedText } from '../../texts/localized-text.ts';

export interface ListedControl {
  /** A thing of the scene, as in `picture`: `deployment/web`, `pods/app=web`, `node/node-1`. */
  readonly at: string;
  /** Without it, the thing has its own controls, such as − and +. */
  readonly button?: { readonly label: LocalizedText; readonly run: string } | undefined;
}

interface Controlled {
  readonly controls?: readonly ListedControl[] | undefined;
  readonly steps: readonly { readonly controls?: readonly ListedControl[] | undefined }[];
}

const POD = /\$POD\b|\$\{POD\}/g;

export function listsControls(lesson: Controlled): boolean {
  return [lesson, ...lesson.steps].some(({ controls }) => controls !== undefined);
}

/** @returns the latest list of a step, or else the lesson's; undefined if the lesson has no list anywhere */
export function controlsOfStep(lesson: Controlled, stepIndex: number): readonly ListedControl[] | undefined {
  const latest = [lesson, ...lesson.steps.slice(0, stepIndex + 1)].findLast(({ controls }) => controls !== undefined);
  return latest?.controls ?? (listsControls(lesson) ? [] : undefined);
}

/** Puts the name of a pod in the place of `$POD`. */
export function commandForPod(run: string, name: string): string {
  return run.replace(POD, () => name);
}
