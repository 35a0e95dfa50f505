/** A small cluster and a laptop for the coach, without a simulation. */

import { viewOfObjects } from '../../../../../src/lessons/goals/cluster-view.ts';
import { findKind } from '../../../../../src/sim/k8s/api/kinds.ts';
import type { KubeObject } from '../../../../../src/sim/k8s/api/types.ts';
import type { ClusterFacts } from '../../../../../src/ui/cluster/cluster-facts.ts';
import { POLICIES } from '../../../../../src/ui/tutor/core/policy.ts';
import { adviceOf } from '../../../../../src/ui/tutor/prompt/coach/advice.ts';
import { namesIn, type Task } from '../../../../../src/ui/tutor/prompt/coach/evidence.ts';
import { remarkOn } from '../../../../../src/ui/tutor/prompt/coach/mistakes.ts';
import type { Situation } from '../../../../../src/ui/tutor/prompt/coach/situation.ts';
import { corrections } from '../../../../../src/ui/tutor/prompt/coach/words.ts';
import { placeAt } from '../../../../support/shell-place.ts';

const machines = ['laptop', 'cp-1', 'node-1'];

export function object(type: string, name: string, namespace?: string, spec?: object): KubeObject {
  const { apiVersion = '', kind = '' } = findKind(type) ?? {};
  return { apiVersion, kind, metadata: { name, ...(namespace && { namespace }) }, spec };
}

/** An object whose name its owner has generated. */
export function ownedBy({ apiVersion = '', kind, metadata }: KubeObject, type: string, suffix: string): KubeObject {
  const { name, namespace } = metadata;
  const owned = object(type, `${name}-${suffix}`, namespace);
  const ownerReferences = [{ apiVersion, kind, name, uid: name, controller: true }];
  return { ...owned, metadata: { ...owned.metadata, generateName: `${name}-`, ownerReferences } };
}

const objects = [
  object('ns', 'default'),
  object('ns', 'staging'),
  object('pod', 'menu', 'default', { containers: [{ name: 'menu', image: 'htpd' }] }),
  ownedBy(object('rs', 'web-5df', 'default'), 'pod', 'qs8sz'),
  object('pod', 'db', 'staging'),
  object('deploy', 'till', 'default', { template: { spec: { containers: [{ name: 'nginx' }] } } }),
  object('deploy', 'shop', 'staging'),
  object('service', 'api', 'default', { ports: [{ port: 80 }] }),
  object('configmap', 'hours', 'default'),
];

/** @param more  files by `HOST PATH` */
export function clusterWith(more: Readonly<Record<string, string>> = {}): ClusterFacts {
  const files = (): Record<string, string> => ({
    'laptop /root/web.yaml': 'kind: Pod',
    'cp-1 /etc/kubernetes/admin.conf': 'kind: Config',
    'cp-1 /root/.bashrc': 'export ETCDCTL_CACERT=ca.crt',
    ...more,
  });
  return {
    ...viewOfObjects(objects),
    machines: () => machines,
    commandsEqualTo: () => [],
    file: (host, path) => files()[`${host} ${path}`],
    paths: (host, directory) =>
      Object.keys(files()).flatMap((key) =>
        `${key}/`.startsWith(`${host} ${directory}/`) ? key.slice(host.length + 1) : [],
      ),
  };
}

export const at = (prompt: string) => ({ place: placeAt(prompt) });

export function task(text: string, more: Partial<Task> = {}): Task {
  return { words: new Set(namesIn(text)), offered: [], solution: [], isSearch: false, ...more };
}

export function situation(line: string, output?: string, more: Partial<Situation> = {}): Situation {
  return {
    line,
    output: output ?? `bash: ${line.split(' ')[0]}: command not found\n`,
    hasFailed: true,
    ...at('kubernetes-admin@laptop:~$ '),
    policy: POLICIES.lesson,
    language: 'en',
    corrections: corrections[more.language ?? 'en'],
    cluster: clusterWith(),
    isSecret: false,
    task: task('', { isSearch: more.isSecret === true }),
    past: { seen: new Set(), givenFiles: new Map(), unapplied: [] },
    hasHints: true,
    options: [],
    ...more,
  };
}

export const notFound = (kind: string, name: string) => `Error from server (NotFound): ${kind} "${name}" not found\n`;

/** @returns the words of the remark before any trial */
export function saidOn(asked: Situation): string | undefined {
  const remark = remarkOn(asked);
  return remark && adviceOf(remark).markdown;
}
