/**
 * Interesting events: the timeline marks them, and "to the next interesting event" stops at them. All other rows of the trace only show how
 * they came about.
 */

import { summarizePod } from '../../k8s/api/pods/pod-row.ts';
import type { KubeEvent, KubeObject, Node, Pod } from '../../k8s/api/types.ts';
import { valueAt } from '../../k8s/etcd/store/mvcc.ts';
import { isEvent } from '../../kernel/events.ts';
import { isNote, type Note } from '../../kernel/note.ts';
import type { KernelState } from '../../kernel/state.ts';
import type { TraceRow } from '../../kernel/trace.ts';
import { clusterStore } from './etcd.ts';
import { noteText } from './note-words.ts';

export type MilestoneKind =
  /** A new leader: an etcd member, a scheduler or a controller manager. */
  | 'leader'
  /** A container or a systemd unit has ended. */
  | 'ended'
  /** A node became Ready or NotReady, or was cordoned or uncordoned. */
  | 'node'
  /** The STATUS that kubectl shows for a pod has changed. */
  | 'pod'
  /** A new Warning event. */
  | 'warning';

export interface Milestone {
  readonly atUs: number;
  readonly kind: MilestoneKind;
  /** `node-1`, `pod default/web`, `cp-1/etcd` */
  readonly subject: string;
  /** The message of the component that reported it. */
  readonly what: string;
}

/** @returns an empty list for most rows */
export function milestonesOf({ row, notes }: TraceRow, state: KernelState): readonly Milestone[] {
  const found: Milestone[] = [];
  const add = (kind: MilestoneKind, subject: string, what: string) => found.push({ atUs: row.at, kind, subject, what });
  for (const note of notes) {
    if (typeof note === 'string' && note.startsWith('Revision ')) {
      const change = changeOf(note, state);
      if (change !== undefined) add(...change);
    } else if (isAboutNewLeader(note)) {
      add('leader', row.to, noteText(note));
    } else if (isNote(note, 'containerEnded')) {
      add('ended', `pod ${note.pod}`, `${note.container}: ${note.how}`);
    }
  }
  const { event, to } = row;
  if (isEvent(event, 'EXITED') && to.endsWith('/systemd'))
    add('ended', event.process, String(event.signal ?? event.exitCode));
  return found;
}

/** Whether a member of etcd, or a program that holds a lease, has become the leader. */
export function isAboutNewLeader(note: Note): boolean {
  return typeof note === 'string' ? note.includes(' became leader of ') : note.kind === 'etcdBecameLeader';
}

/** Compares the object that etcd has just stored with its previous version. */
function changeOf(note: string, state: KernelState): [MilestoneKind, string, string] | undefined {
  const stored = /^Revision (\d+): (put|delete) \/registry\/(pods|minions|events)\/(\S+)/.exec(note);
  const store = stored === null ? undefined : clusterStore(state);
  if (stored === null || store === undefined) return undefined;
  const [, revision, verb, kind, name = ''] = stored;
  const history = store.keys.get(`/registry/${kind}/${name}`);
  if (history === undefined) return undefined;
  const after = valueAt(history, Number(revision))?.value as KubeObject | undefined;
  const before = valueAt(history, Number(revision) - 1)?.value as KubeObject | undefined;
  if (kind === 'events') {
    const event = after as KubeEvent | undefined;
    if (verb === 'delete' || before !== undefined || event?.type !== 'Warning') return undefined;
    const { kind: about = '', namespace, name: which } = event.involvedObject;
    const subject = about === 'Node' ? String(which) : `${about.toLowerCase()} ${namespace}/${which}`;
    return ['warning', subject, `${event.reason}: ${event.message}`];
  }
  const word = kind === 'pods' ? podStatusText : nodeStatusText;
  const [was, is] = [word(before), word(after)];
  if (was === is) return undefined;
  return kind === 'pods' ? ['pod', `pod ${name}`, `${was} → ${is}`] : ['node', name, `${was} → ${is}`];
}

/** Shown for an object that does not exist. */
export const GONE = '∅';

/** The text of kubectl's STATUS column. */
export function podStatusText(object: KubeObject | undefined): string {
  if (object === undefined) return GONE;
  const pod = object as Pod;
  if (pod.metadata.deletionTimestamp !== undefined) return 'Terminating';
  const { status } = summarizePod(pod);
  // ErrImagePull and ImagePullBackOff alternate until the pull succeeds; report them as one.
  return status === 'ErrImagePull' ? 'ImagePullBackOff' : status;
}

export function nodeStatusText(object: KubeObject | undefined): string {
  if (object === undefined) return GONE;
  const { status, spec } = object as Node;
  const isReady = status?.conditions?.some(({ type, status: is }) => type === 'Ready' && is === 'True') === true;
  return `${isReady ? 'Ready' : 'NotReady'}${spec?.unschedulable === true ? ',SchedulingDisabled' : ''}`;
}
