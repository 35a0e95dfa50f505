/** The scene as plain data: the things of a cluster, or a mechanism. `ink/scene` draws it in characters, `web/drawing` in SVG, and `describe-scene.ts` says it in sentences. */

import type { Visit } from '../../../lessons/texts/strip-block.ts';
import type { Language } from '../../../sim/lib/language.ts';
import type { Chart } from '../charts/chart.ts';
import type { CloseUp } from '../close-ups/close-up.ts';
import type { Statement } from '../close-ups/frame.ts';
import type { ClusterScene, Note } from './cluster-scene.ts';

export type Scene = ClusterScene | CloseUpScene | ChartScene | EmptyScene;

interface WithNotes {
  readonly language: Language;
  /** The most important note comes first. A medium drops the notes that do not fit, and never cuts one. */
  readonly notes: readonly Note[];
}

export type MechanismScene = ChartScene | CloseUpScene;

/** What stands below a close-up or a statechart. */
export interface Caption extends WithNotes {
  /** The latest requests of the lesson's visitor, oldest first. Empty if it sends none now. */
  readonly visits: readonly Visit[];
  /** Set if the picture is a step of `slowly`, and not the present. `index` counts from 0. */
  readonly replayed?: { readonly index: number; readonly count: number; readonly sentence: string } | undefined;
  /** Set if the picture is a step of a touch's motion, which stays for `ms`. */
  readonly moving?: { readonly index: number; readonly ms: number } | undefined;
}

export interface CloseUpScene extends Caption {
  readonly kind: 'closeUp';
  readonly closeUp: CloseUp;
}

export interface ChartScene extends Caption {
  readonly kind: 'chart';
  readonly chart: Chart;
}

/** Nothing is drawn. Its notes, if it has any, take one row. */
export interface EmptyScene extends WithNotes {
  readonly kind: 'empty';
}

export function emptyScene(language: Language): EmptyScene {
  return { kind: 'empty', language, notes: [] };
}

export function isMechanism(scene: Scene): scene is MechanismScene {
  return scene.kind === 'closeUp' || scene.kind === 'chart';
}

export function headlineOf(scene: MechanismScene): Statement {
  return scene.kind === 'chart' ? scene.chart.headline : scene.closeUp.headline;
}

export function isOfCluster(scene: Scene): scene is ClusterScene {
  return scene.kind === 'byOwner' || scene.kind === 'byNode';
}
