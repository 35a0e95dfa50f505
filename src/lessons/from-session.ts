/**
 * Creates a lesson skeleton from a sandbox session: objects from before the first fault become manifests, faults become the backstory, later
 * commands the first solution. The author writes the texts.
 */
import { dump } from 'js-yaml';
import { isFolderCopy } from '../shell/laptop/home/real-files.ts';
import { objectsOf } from '../sim/cluster/observe/objects.ts';
import { type Fault, isCacheWrite, isChange, NAMED_CLUSTERS, type World } from '../sim/cluster/world.ts';
import type { KubeObject } from '../sim/k8s/api/types.ts';

/** A typed command, and the number of inputs before it. */
export interface TypedLine {
  readonly line: string;
  readonly atUs: number;
  readonly inputs: number;
}

const SECOND = 1_000_000;
const BEFORE_FIRST_SECONDS = 5;
const kinds = [
  'namespaces',
  'serviceaccounts',
  'configmaps',
  'secrets',
  'roles',
  'rolebindings',
  'persistentvolumeclaims',
  'services',
  'deployments',
  'statefulsets',
  'daemonsets',
  'jobs',
  'cronjobs',
  'pods',
];
/** Objects that exist in every cluster. */
const ownNamespaces = /^kube-/;
const ownNames = /^(kubernetes|kube-root-ca\.crt|default|kube-.*)$/;

/** @returns the files of the lesson: name → text */
export function lessonFromSession(id: string, world: World, typed: readonly TypedLine[]): Record<string, string> {
  const actions = actionsOf(world, typed);
  const lastFault = actions.findLastIndex(({ fault }) => fault !== undefined);
  // Without a fault, the last change counts as the mistake.
  const breaks =
    lastFault < 0
      ? actions.slice(-1)
      : actions.slice(
          actions.findIndex(({ fault }) => fault !== undefined),
          lastFault + 1,
        );
  const solution = lastFault < 0 ? [] : actions.slice(lastFault + 1).flatMap(({ run }) => run ?? []);
  const [first] = breaks;
  const before = first === undefined ? world : world.fork(first.atUs);
  const objects = userObjects(before);
  const goal = goalFor(objects, before);
  const backstory = breaks.map(({ atUs, fault, run }) => ({
    at: `${Math.round((atUs - (first?.atUs ?? 0)) / SECOND) + BEFORE_FIRST_SECONDS}s`,
    ...(fault === undefined ? { run } : faultFields(fault)),
  }));
  const { name } = world.spec;
  const lesson = {
    id,
    track: 'incidents',
    level: 1,
    minutes: 8,
    mode: 'fix',
    world: {
      cluster: name in NAMED_CLUSTERS ? name : dump(world.spec),
      seed: world.seed,
      manifests: objects.length === 0 ? [] : ['world.yaml'],
      breaks: backstory,
    },
    steps: [{ id: 'look', show: ['cluster', 'shell'] }, { id: 'fix', goals: ['mended'] }, { id: 'debrief' }],
    goals: { mended: { ...goal, stableFor: '5s' } },
    hints: [{ say: 'where' }],
    solutions: [solution.length === 0 ? ['true # what fixes it'] : solution],
  };
  return {
    'lesson.yaml': dump(lesson, { lineWidth: 130, flowLevel: 4 }),
    ...(objects.length === 0 ? {} : { 'world.yaml': objects.map((object) => dump(object)).join('---\n') }),
    ...SKELETON_TEXTS,
  };
}

const SKELETON_TEXTS = {
  'en.md': wordsOf('What went wrong here?', [
    'One sentence that says what the learner will find out.',
    'What can be seen, and where to look first.',
    'Mend it.',
    'Why it happened, and the model to keep.',
    'Where to look.',
    'It works again.',
  ]),
  'es.md': wordsOf('¿Qué ha pasado aquí?', [
    'Una frase que diga qué va a descubrir quien aprende.',
    'Qué se ve y dónde mirar primero.',
    'Arréglalo.',
    'Por qué pasó y el modelo mental que queda.',
    'Dónde mirar.',
    'Vuelve a funcionar.',
  ]),
};

function wordsOf(title: string, [summary, look, fix, debrief, where, repaired]: readonly string[]): string {
  return `# ${title}\n${summary}\n\n## look\n${look}\n\n## fix\n${fix}\n\n## debrief\n${debrief}\n\n## hint where\n${where}\n\n## goal mended\n${repaired}\n`;
}

interface SessionAction {
  readonly atUs: number;
  readonly fault?: Fault;
  readonly run?: string;
}

/** Faults, and typed commands that changed something, in order. */
function actionsOf({ inputs, inputsSince }: World, typed: readonly TypedLine[]): SessionAction[] {
  const faults = inputs.flatMap(({ at, input, refused }) =>
    input.type !== 'fault' || refused === true
      ? []
      : [{ atUs: at, ...(input.heal ? { run: healLine(input.fault) } : { fault: input.fault }) }],
  );
  const lines = typed
    .filter(({ inputs: from }, index) =>
      inputsSince(from, typed[index + 1]?.inputs).some(
        (logged) =>
          logged.input.type !== 'fault' &&
          isChange(logged.input) &&
          !isCacheWrite(logged.input) &&
          !isFolderCopy(logged),
      ),
    )
    .map(({ atUs, line }) => ({ atUs, run: line }));
  return [...faults, ...lines].sort((a, b) => a.atUs - b.atUs);
}

/** Heals the fault by name, because the numbers of `fault list` are valid only in the sandbox. */
function healLine({ kind, ...fields }: Fault): string {
  const words = Object.entries(fields).flatMap(([name, value]) =>
    name === 'oneWay' ? ['--one-way'] : [value].flat().map((word) => quoted(String(word))),
  );
  return ['fault heal', kind, ...words].join(' ');
}

function quoted(word: string): string {
  return /^[\w./:%+-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}

function faultFields({ kind, ...fields }: Fault): object {
  return { fault: kind, ...JSON.parse(JSON.stringify(fields)) };
}

/** Objects created by the user, as manifests. */
function userObjects({ kernel }: World): KubeObject[] {
  return kinds.flatMap((kind) =>
    objectsOf(kernel.state, kind)
      .filter(
        ({ metadata: { name, namespace = '', ownerReferences = [] } }) =>
          ownerReferences.length === 0 && !ownNames.test(name) && !ownNamespaces.test(namespace),
      )
      .map(asWritten),
  );
}

function asWritten(object: KubeObject): KubeObject {
  const { name, namespace, labels } = object.metadata;
  const { apiVersion, kind, metadata: _, status: __, ...fields } = object as KubeObject & { status?: unknown };
  const isInDefault = namespace === undefined || namespace === 'default';
  const metadata = { name, ...(isInDefault ? {} : { namespace }), ...(labels === undefined ? {} : { labels }) };
  return { apiVersion, kind, metadata, ...withoutAllocated(fields) } as KubeObject;
}

/** Removes fields assigned by the cluster, which would conflict in another one. */
function withoutAllocated(fields: object): object {
  return JSON.parse(
    JSON.stringify(fields, (key, value: unknown) =>
      /^(clusterIPs?|nodeName|nodePort|finalizers|creationTimestamp|resourceVersion|uid|terminationMessage.*)$/.test(
        key,
      )
        ? undefined
        : value,
    ),
  );
}

/** A goal that was met before the fault. */
function goalFor(objects: readonly KubeObject[], { kernel }: World): object {
  const workload = objects.find(({ kind }) => kind === 'Deployment' || kind === 'StatefulSet') as
    | (KubeObject & { spec: { replicas?: number; selector: { matchLabels?: Record<string, string> } } })
    | undefined;
  const labels = Object.entries(workload?.spec.selector.matchLabels ?? {});
  if (workload === undefined || labels.length === 0) return { nodesReady: objectsOf(kernel.state, 'nodes').length };
  const selector = labels.map(([key, value]) => `${key}=${value}`).join(',');
  return {
    podsReady: { selector, count: workload.spec.replicas ?? 1, namespace: workload.metadata.namespace ?? 'default' },
  };
}
