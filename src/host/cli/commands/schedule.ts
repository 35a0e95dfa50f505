/** `schedule`: explains where a pod, or each pod of a workload, would be scheduled, with the result of every filter and score plugin for every node. */

import type { Platform } from '../../../platform/platform.ts';
import { bootedWorld } from '../../../shell/boot/booted-world.ts';
import { decisionText } from '../../../shell/laptop/text/decision-text.ts';
import { objectsOf } from '../../../sim/cluster/observe/objects.ts';
import type { Explanation } from '../../../sim/cluster/observe/scheduler.ts';
import { createScheduling, type Scheduling } from '../../../sim/cluster/observe/scheduler.ts';
import { createdFor, withReplicaSet } from '../../../sim/cluster/observe/workloads.ts';
import type { ClusterSpec } from '../../../sim/cluster/world.ts';
import { decodeObject } from '../../../sim/k8s/api/encoding/decode.ts';
import { SYSTEM_CLASSES } from '../../../sim/k8s/api/kinds/cluster/priorityclasses.ts';
import { kindOf } from '../../../sim/k8s/api/kinds.ts';
import { invalidObject } from '../../../sim/k8s/api/status.ts';
import type { KubeObject, Pod, PriorityClass } from '../../../sim/k8s/api/types.ts';
import { KubectlError } from '../../../sim/k8s/kubectl/errors.ts';
import { parseManifests } from '../../../sim/k8s/kubectl/manifest.ts';
import { pasteMistakeIn } from '../../../sim/lib/yaml/paste-mistakes.ts';
import { readText } from '../../nodejs/read-text.ts';
import { clusterFromFlags } from '../cluster-flags.ts';
import { type CommandRun, complain, exitStatus } from '../command.ts';

/** The resources that the scheduler watches. */
const KINDS = [
  'nodes',
  'pods',
  'namespaces',
  'services',
  'priorityclasses',
  'replicasets',
  'statefulsets',
  'poddisruptionbudgets',
  'persistentvolumes',
  'persistentvolumeclaims',
  'storageclasses',
  'csinodes',
];

export const runSchedule: CommandRun = async (parsed, context) => {
  const files = parsed.lists.get('file') ?? [];
  if (files.length === 0 && !parsed.values.has('cluster'))
    return complain(context, 'schedule needs a pod: schedule -f pod.yaml', exitStatus.usage);
  try {
    const given = files.flatMap(objectsIn);
    const isChecked = !parsed.switches.has('no-validate');
    const objects = (isChecked ? given.map(checked) : given).map(withReplicaSet);
    const explainPod = schedulingWith(parsed.values.get('config'));
    // Without nodes in the files, use the objects of a simulated cluster.
    const isWhole = objects.some(({ kind }) => kind === 'Node');
    const around = isWhole ? [] : await clusterObjects(clusterFromFlags(parsed, context), context.platform);
    const [name] = parsed.operands;
    const pods = files.length === 0 ? [podOfCluster(around, name)] : pendingPods(objects, around, name);
    const isExplained = ({ kind, metadata }: KubeObject) =>
      kind === 'Pod' && pods.some((pod) => pod.metadata === metadata);
    const others = [...around, ...objects].filter((object) => !isExplained(object));
    const explained = pods.flatMap((object) => {
      if (object.kind !== 'Pod') others.push(object);
      if (object.kind !== 'Pod') return [];
      const pod = withPriority(object as Pod, others);
      const explanation = explainPod(pod, others);
      // The pods of a workload are scheduled one after another.
      if (explanation.node !== '') others.push({ ...pod, spec: { ...pod.spec, nodeName: explanation.node } });
      return [explanation];
    });
    const isJson = parsed.values.get('output') === 'json';
    const shown = explained.length === 1 ? explained[0] : explained;
    context.stdout.write(isJson ? `${JSON.stringify(shown, undefined, 2)}\n` : explained.map(textOf).join('\n'));
    return exitStatus.good;
  } catch (error) {
    if (!(error instanceof KubectlError)) throw error;
    return complain(context, `${error.message}.`, exitStatus.failed);
  }
};

function textIn(file: string): string {
  try {
    return readText(file === '-' ? 0 : file);
  } catch {
    throw new KubectlError(`${file} cannot be read`);
  }
}

function objectsIn(file: string): readonly KubeObject[] {
  const text = textIn(file);
  try {
    return parseManifests(text, file).map(({ object }) => object as unknown as KubeObject);
  } catch (error) {
    throw error instanceof KubectlError ? withLikelyCause(error.message, text) : error;
  }
}

function withLikelyCause(message: string, text: string): KubectlError {
  const mistake = pasteMistakeIn(text);
  return new KubectlError(mistake === undefined ? message : `${message}\nline ${mistake.line} has ${mistake.problem}`);
}

/** @returns the object as the API server would store it: validated and with defaults */
function checked(given: KubeObject): KubeObject {
  const kind = kindOf(given.apiVersion, given.kind);
  if (kind === undefined) throw new KubectlError(`there is no kind ${given.kind} in ${given.apiVersion}`);
  const decoded = decodeObject(kind.schema, given);
  if (!decoded.ok) throw new KubectlError(`${given.kind} ${given.metadata?.name}: ${decoded.error}`);
  const { metadata, ...rest } = decoded.value;
  const placed = kind.namespaced ? { ...metadata, namespace: metadata.namespace ?? 'default' } : metadata;
  const object = kind.defaults({ ...rest, metadata: placed });
  const errors = kind.validate(object);
  if (errors.length > 0) throw new KubectlError(invalidObject(kind, metadata.name ?? '', errors).message ?? '');
  return object;
}

function schedulingWith(configurationFile: string | undefined): Scheduling {
  const text = configurationFile === undefined ? undefined : textIn(configurationFile);
  const made = createScheduling(text);
  if (!made.ok) throw withLikelyCause(`${configurationFile}: ${made.error}`, text ?? '');
  return made.explain;
}

async function clusterObjects(
  spec: ClusterSpec | string,
  { files, program }: Platform,
): Promise<readonly KubeObject[]> {
  if (typeof spec === 'string') throw new KubectlError(spec.replace(/\.$/, ''));
  const world = await bootedWorld(spec, 1, files, program.onExit);
  return KINDS.flatMap((kind) => objectsOf(world.kernel.state, kind));
}

/** @returns the cluster's pod `name` or `namespace/name`, as if it had no node yet; without a name, the first one that waits for a node */
function podOfCluster(objects: readonly KubeObject[], name: string | undefined): Pod {
  const pods = objects.filter((object): object is Pod => object.kind === 'Pod');
  const found = pods.find(({ metadata, spec }) =>
    name === undefined ? !spec.nodeName : [metadata.name, `${metadata.namespace}/${metadata.name}`].includes(name),
  );
  if (found !== undefined) return { ...found, spec: { ...found.spec, nodeName: undefined } };
  throw new KubectlError(
    name === undefined
      ? 'no pod in this cluster waits for a node: name a pod, or give one with -f pod.yaml'
      : `this cluster has no pod ${name}`,
  );
}

/** @returns the named pod or the first one without a node; otherwise the pods of the workloads, with their claims */
function pendingPods(
  objects: readonly KubeObject[],
  around: readonly KubeObject[],
  name: string | undefined,
): readonly KubeObject[] {
  const pods = objects.filter((object): object is Pod => object.kind === 'Pod');
  const found = pods.find(({ metadata, spec, status }) =>
    name === undefined ? !spec.nodeName && !status?.nominatedNodeName : metadata.name === name,
  );
  if (found !== undefined) return [found];
  const created = objects.flatMap((object) => createdFor(object, [...around, ...objects]));
  const wanted = name === undefined ? created : created.filter((object) => object.metadata.name === name);
  if (wanted.length > 0) return wanted;
  throw new KubectlError(
    name === undefined ? 'no pod in these files waits for a node' : `these files have no pod ${name}`,
  );
}

/** Sets `spec.priority` from the PriorityClass, as the admission plugin Priority does. */
function withPriority(pod: Pod, others: readonly KubeObject[]): Pod {
  const { priority, priorityClassName: name = '' } = pod.spec;
  if (priority !== undefined) return pod;
  const classes = others.filter((object): object is PriorityClass => object.kind === 'PriorityClass');
  const found = classes.find(({ metadata, globalDefault }) => (name === '' ? globalDefault : metadata.name === name));
  const value = found?.value ?? SYSTEM_CLASSES[name];
  if (value === undefined && name !== '') throw new KubectlError(`there is no PriorityClass ${name}`);
  return { ...pod, spec: { ...pod.spec, priority: value ?? 0 } };
}

function textOf({ pod, node, filters, scores, totals, ...rest }: Explanation): string {
  const asked = Object.values(filters).map((answers) => Object.keys(answers));
  const shown = decisionText({
    ...rest,
    nodes: Object.entries(filters).map(([name, answers]) => {
      const refusal = Object.entries(answers).find(([, answer]) => answer !== true);
      return [name, refusal && { plugin: refusal[0], reasons: refusal[1] as readonly string[] }];
    }),
    filters: Math.max(0, ...asked.map(({ length }) => length)),
    skipped: [],
    plugins: Object.keys(Object.values(scores)[0] ?? {}),
    scores: Object.entries(scores).map(([name, own]) => ({
      node: name,
      own: Object.values(own),
      total: totals[name] ?? 0,
    })),
  });
  return `${pod}: ${node === '' ? 'nowhere' : `to ${node}`}\n\n${shown}`;
}
