/** The signs of the scene, in every medium. A state never has a colour alone. */
import { glyphs } from '../../words/health.ts';
import { isTrouble, type Lifecycle, type Link, type Pod } from '../facts/thing.ts';
import type { Note } from './cluster-scene.ts';

export const podSigns: Readonly<Record<Lifecycle, string>> = {
  wanted: '◌',
  waiting: '○',
  starting: '◐',
  unready: '◕',
  ready: '●',
  failing: '✗',
  leaving: '◑',
  done: '⊘',
  gone: '◌',
};

/** The copy of a component that leads the others. */
export const leaderSign = '★';

/** The sign at the end of a link on which requests end, or that no command has shown yet. */
export function signOfLink({ health }: Link): string | undefined {
  return health === 'broken' || health === 'unknown' ? glyphs[health] : undefined;
}

export function signOfNote({ health, moment }: Note): string {
  if (moment === 'mended') return '✓';
  return moment === 'fact' || moment === 'beat' ? '' : glyphs[health];
}

/** `…control-plane` for the key `node-role.kubernetes.io/control-plane`. */
export function withoutPrefix(key: string): string {
  return key.replace(/^[^/=]*\//, '…');
}

/** A name that leaves out its workload is not one that kubectl knows, and shows that. @param hasGroup  only its middle is left out */
export function drawnNameOf({ group, name }: Pod, hasGroup = false): string {
  return group === '' || name === '' ? name : `${hasGroup ? `${group}-` : ''}…${name}`;
}

/** The sign of a Ready pod says all, unless something is wrong with it or its node does not report. */
export function needsWord(pod: Pod): boolean {
  return pod.lifecycle !== 'ready' || isTrouble(pod) || pod.isUnreported === true;
}
