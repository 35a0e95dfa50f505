/** Names the things at which a cause or a repair can be, each in one spelling. */
import { partsOfTarget } from '../../../sim/cluster/observe/objects.ts';
import { findKind } from '../../../sim/k8s/api/kinds.ts';
import { PROGRAMS } from '../../format/task/mark.ts';

const MIRROR_POD = /^pod\/kube-system\/(etcd|kube-apiserver|kube-scheduler|kube-controller-manager)-(.+)$/;

/** `host` is empty if all copies of the program are meant. */
export interface ProgramTarget {
  readonly host: string;
  readonly program: string;
}

/** @returns undefined for anything but `HOST/PROGRAM` and `PROGRAM` */
export function programOf(target: string): ProgramTarget | undefined {
  const [program = '', host = '', ...more] = target.split('/').reverse();
  return PROGRAMS.includes(program) && more.length === 0 && !findKind(host) ? { host, program } : undefined;
}

/** `deploy/web` → `deployment/default/web`, the same for every way to name an object. An object without a namespace has `default`. */
export function fullTarget(target: string): string {
  const { kind, namespace, name } = partsOfTarget(target);
  return `${findKind(kind)?.singular ?? kind.toLowerCase()}/${namespace}/${name}`;
}

/** Like `fullTarget`, but a program keeps its name, and the mirror of a static pod becomes its program: `cp-1/etcd`. */
export function spelledOut(target: string): string {
  if (!target.includes('/') || programOf(target)) return target;
  const full = fullTarget(target);
  const [, program, host] = MIRROR_POD.exec(full) ?? [];
  return program === undefined ? full : `${host}/${program}`;
}

/** The last part of a target, by which a sentence can call it. */
export function shortName(target: string): string {
  return target.slice(target.lastIndexOf('/') + 1).replace(/^kube-(?=apiserver|scheduler|controller)/, '');
}

export function isOfDns(target: string): boolean {
  return target === 'dns' || /\/(system:)?(coredns|kube-dns)$/.test(target);
}

/** Whether a thing is `whole`, or a part or a copy of it. Both are spelled out. */
export function isPartOf(target: string, whole: string): boolean {
  const { host, program } = programOf(target) ?? {};
  return [target, program, `node/default/${host}`].includes(whole) || (whole === 'dns' && isOfDns(target));
}

const programsByPath: readonly (readonly [RegExp, string])[] = [
  [/api-?server/, 'kube-apiserver'],
  [/controller-manager/, 'kube-controller-manager'],
  [/scheduler/, 'kube-scheduler'],
  [/kube-proxy/, 'kube-proxy'],
  [/kubelet/, 'kubelet'],
  [/containerd/, 'containerd'],
  [/etcd/, 'etcd'],
];

/** @param words  a path, a unit or a command. @returns the program that they name, or else the machine */
export function targetOnHost(host: string, words: string): string {
  const program = programsByPath.find(([pattern]) => pattern.test(words))?.[1];
  if (host === 'laptop') return program ?? (/\bdns\b/.test(words) ? 'dns' : 'kubectl');
  return program === undefined ? `node/default/${host}` : `${host}/${program}`;
}
