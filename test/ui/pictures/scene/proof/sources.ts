/** What a user's own commands say about the cluster. None of it comes from the code of the pictures. */
import type { KubeObject, Pod } from '../../../../../src/sim/k8s/api/types.ts';

/** @returns the output; undefined if the command fails */
export type Run = (line: string) => Promise<string | undefined>;

export interface Sources {
  /** The nodes, the volumes and the objects of `default`, by their keys in a scene. */
  readonly objects: ReadonlyMap<string, KubeObject>;
  readonly pods: readonly Pod[];
  /** By the keys of pods, the last address that each has had. */
  readonly addresses: ReadonlyMap<string, string>;
  /** Only those that answer to ssh. */
  readonly machines: ReadonlyMap<string, Machine>;
}

export interface Machine {
  /** As `iptables-save` prints them. */
  readonly rules: string;
  /** Those of `default` that run. */
  readonly containers: readonly Container[];
}

export interface Container {
  readonly pod: string;
  readonly name: string;
  readonly env: ReadonlyMap<string, string>;
  /** The content of the files that the commands write, by their paths. */
  readonly files: ReadonlyMap<string, string>;
  readonly lastLines: readonly string[];
}

interface Listed {
  readonly containers: readonly { readonly id: string; readonly labels: Readonly<Record<string, string>> }[];
}

const kinds = 'pods,services,endpointslices,deployments,replicasets,jobs,configmaps,secrets,pvc,pv,nodes';
export const writtenFiles = ['/data/order', '/tmp/order'];

const keyOf = ({ kind, metadata }: KubeObject) => `${kind.toLowerCase()}/default/${metadata.name}`;

/** @param nodes  those with power. ssh would wait long for the others, and the cluster would change meanwhile */
export async function readSources(run: Run, nodes: readonly string[], known?: Sources): Promise<Sources> {
  const { items }: { items: KubeObject[] } = JSON.parse((await run(`kubectl get ${kinds} -o json`)) ?? '');
  const machines = new Map<string, Machine>();
  for (const node of nodes) {
    const rules = await run(`ssh ${node} iptables-save`);
    if (rules !== undefined) machines.set(node, { rules, containers: await readContainers(run, node) });
  }
  const pods = items.filter((item): item is Pod => item.kind === 'Pod');
  const addresses = new Map(known?.addresses);
  for (const pod of pods) if (pod.status?.podIP) addresses.set(keyOf(pod), pod.status.podIP);
  return { objects: new Map(items.map((item) => [keyOf(item), item])), pods, addresses, machines };
}

async function readContainers(run: Run, node: string): Promise<Container[]> {
  const crictl = async (words: string) => (await run(`ssh ${node} crictl ${words}`)) ?? '';
  const { containers }: Listed = JSON.parse((await crictl('ps -o json')) || '{ "containers": [] }');
  const found: Container[] = [];
  for (const { id, labels } of containers) {
    if (labels['io.kubernetes.pod.namespace'] !== 'default') continue;
    const [pod = '', name = ''] = [labels['io.kubernetes.pod.name'], labels['io.kubernetes.container.name']];
    const variables = (await crictl(`exec ${id} env`)).split('\n');
    const env = new Map(variables.map((line) => [line.split('=')[0] ?? '', line.slice(line.indexOf('=') + 1)]));
    const files = new Map<string, string>();
    for (const path of pod.startsWith('blog') ? writtenFiles : [])
      files.set(path, (await crictl(`exec ${id} cat ${path}`)).trim());
    const lastLines = pod === 'visitor' ? (await crictl(`logs --tail=3 ${id}`)).trim().split('\n') : [];
    found.push({ pod, name, env, files, lastLines });
  }
  return found;
}

/** The addresses to which the rules lead a connection to this address, through KUBE-SERVICES, KUBE-SVC and KUBE-SEP. */
export function destinationsIn(rules: string, ip: string): string[] {
  const lines = rules.split('\n');
  const from = (chain: string): string[] =>
    lines
      .filter((line) => line.startsWith(`-A ${chain} `) && (chain !== 'KUBE-SERVICES' || line.includes(`-d ${ip}/32`)))
      .flatMap((line) => {
        const [, next] = /-j (KUBE-(?:SVC|SEP)-\w+)/.exec(line) ?? [];
        return next ? from(next) : (/--to-destination ([\d.]+)/.exec(line)?.[1] ?? []);
      });
  return from('KUBE-SERVICES');
}
