/**
 * What Kubernetes, etcd and the projects around them have retired or renamed, and what to use today. `why`, the X-ray and `explain` read the tables in
 * this folder, which all have rows of this shape.
 * @source the changelogs of kubernetes/kubernetes, the deprecated API migration guide and the command-line reference of each release
 */

import type { Bilingual } from '../../../sim/lib/language.ts';

/**
 * - `removed`: no longer accepted
 * - `deprecated`: still works
 * - `ignored`: accepted, but has no effect
 * - `replaced`: another name or another project has taken its place
 * - `retired`: a project that is no longer maintained
 * - `abandoned`: an idea that never became stable
 * - `misspelt`: never existed; a common mistake for another name
 */
export type Fate = 'removed' | 'deprecated' | 'ignored' | 'replaced' | 'retired' | 'abandoned' | 'misspelt';

export interface RetiredRow {
  readonly name: string;
  readonly fate: Fate;
  /** `v1.24`, `etcd 3.6`, a year, a month such as `2026-03`, or '' if there is no such moment. */
  readonly since: string;
  /** What to use today. It finishes a sentence after a colon. */
  readonly advice: Bilingual<string>;
  /** The label or the CSI driver that has taken its place. */
  readonly successor?: string;
}
