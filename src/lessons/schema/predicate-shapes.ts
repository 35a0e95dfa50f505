/** Schemas for predicates: goals, conditional hints, forbidden shortcuts. */

import { OPERATORS } from '../goals/object-pattern.ts';
import {
  type Forbidden,
  type Goal,
  type Hint,
  type HintCondition,
  isPassive,
  PASSIVE,
  type Predicate,
  type WeakCondition,
  type WeakFix,
} from '../lesson.ts';
import { fields, flag, list, number, optional, type ReadAll, type Shape, seconds, text, turned } from './shape.ts';
import type { Place } from './yaml-place.ts';

const access = {
  as: text('Who: system:serviceaccount:shop:robot'),
  verb: text('get, list, create, …'),
  resource: text('pods, pods/log, deployments.apps, …'),
  namespace: text('Where', 'default'),
};
const target = text('deployment/web, pod/shop/client');

/** A part of a manifest. */
function pattern(description: string): Shape<unknown> {
  const checkOperators = (place: Place) => {
    if (Array.isArray(place.value)) for (const index of place.value.keys()) checkOperators(place.item(index));
    for (const name of Object.keys(place.fields)) {
      if (name.startsWith('$') && !OPERATORS.includes(name))
        place.at(name).complain(`must be one of ${OPERATORS.join(', ')}`);
      checkOperators(place.at(name));
    }
  };
  return {
    schema: { type: 'object', description },
    isOptional: true,
    read(place) {
      checkOperators(place);
      return place.value ?? {};
    },
  };
}

const looking = {
  podsReady: optional(
    fields('So many pods are Ready', {
      namespace: text('Where', 'default'),
      selector: text('By labels: app=web'),
      count: number('How many', 0, 100_000),
      nodes: optional(number('On at least so many nodes', 1, 5_000)),
      owned: optional(flag('Only pods that belong to a controller count', false)),
      runs: optional(text('Only pods count whose command, or without one whose image, contains this text')),
      probe: optional(text('Only pods count whose readiness probe contains this text')),
    }),
  ),
  nodesReady: optional(number('So many nodes are Ready', 0, 5_000)),
  object: optional(
    turned(
      fields('A field of an object has this value', {
        target,
        path: text('spec.replicas, spec.ports[0].port, status.conditions[type=Ready].status'),
        equals: optional(text('The value, as text; <none> if there is none')),
        has: optional(text('Or a part of the value; lists and maps are compared as JSON')),
      }),
      ({ equals, has, ...field }, place) => {
        if ((equals === undefined) === (has === undefined)) place.complain('needs either equals or has');
        return has === undefined ? { ...field, equals: equals ?? '' } : { ...field, equals: has, isPart: true };
      },
    ),
  ),
  exists: optional(text('This object is there: deployment/web')),
  like: optional(
    fields('An object matches a part of a manifest', {
      target,
      has: pattern(
        'The part: { spec: { ports: [{ port: 80 }] } }. Lists match in any order, quantities in any unit; null is absent; $any: [A, B], $not: A, $only: [ITEMS], $has: TEXT',
      ),
      ready: flag('It is also Ready; for a workload, all of its pods are up to date and Ready', false),
    }),
  ),
  answer: optional(
    turned(
      fields('A file holds this answer and nothing else; white space does not matter', {
        host: text('Whose', 'laptop'),
        path: text('The file', '/opt/answer'),
        is: optional(text('The text')),
        names: optional(list('Or names of objects, in any order; pod/web counts as web', text('A name'), 1)),
      }),
      ({ is, names, ...file }, place) => {
        if ((is === undefined) === (names === undefined)) place.complain('needs either is or names');
        return { ...file, words: names ?? is?.match(/\S+/g) ?? [], areNames: names !== undefined };
      },
    ),
  ),
  release: optional(
    fields('The newest revision of a Helm release has this status', {
      name: text('The release: shop'),
      namespace: text('Where', 'default'),
      status: text('deployed, failed, pending-upgrade, …', 'deployed'),
    }),
  ),
  etcdHealthy: optional(number('So many members of etcd run, with one leader', 1, 7)),
  etcdLeader: optional(fields('Who leads etcd', { machine: text('cp-1'), leads: flag('Or does not: false', true) })),
  etcdUnit: optional(
    fields('Members of an etcd that the learner has set up', {
      unit: text('The systemd unit that they run as, on any machine'),
      members: number('So many, in one cluster, with a leader', 1, 7),
    }),
  ),
  etcdKey: optional(
    fields('A key in the store of an etcd member', {
      machine: text('Whose: cp-1'),
      key: text('/deploy/lock'),
      equals: text('The value; empty: there is no such key', ''),
    }),
  ),
  encrypted: optional(
    fields('Objects are encrypted at rest with this key', {
      keys: text('How their keys in etcd begin: /registry/secrets/'),
      prefix: text('How their values begin: k8s:enc:aescbc:v1:key2:', 'k8s:enc:'),
    }),
  ),
  reservations: optional(text('On this node, host-local has reserved the address of each pod, and no other: node-1')),
  containers: optional(
    fields('So many containers run on the nodes, whatever the API says', {
      pods: text('How the names of their pods begin: default/web-'),
      host: optional(text('Only on this node: node-2')),
      count: number('Exactly so many', 0, 100_000),
    }),
  ),
  file: optional(
    fields('A file of a machine contains this text', {
      host: text('Whose: cp-1'),
      path: text('/etc/kubernetes/manifests/kube-apiserver.yaml'),
      has: text('The text'),
    }),
  ),
  log: optional(
    turned(
      fields('The log of a container contains this text', {
        pods: text('How the names of its pods begin: default/web-'),
        has: text('The text'),
        within: optional(seconds('A running container writes it at least this often', 0)),
      }),
      ({ within, ...log }) => ({ ...log, withinSeconds: within }),
    ),
  ),
  room: optional(
    fields('So much room is left on a disk', {
      host: text('Whose: cp-1'),
      path: text('Where the disk is mounted: /var/log/kubernetes'),
      kilobytes: number('How much', 1, 1_000_000_000),
    }),
  ),
  process: optional(
    fields('This process runs', {
      process: text('cp-1/kubelet'),
      state: optional(text('The state of its machine: leader')),
    }),
  ),
};

const trying = {
  reach: optional(
    fields('A request is answered, or is not', {
      from: text('pod/client, or a machine'),
      to: text('http://web/'),
      status: number('HTTP status; 0: no answer', 0, 599, 200),
      says: optional(text('A part of the page')),
    }),
  ),
  share: optional(
    fields('About this share of the requests is answered with this text', {
      from: text('pod/client, or a machine'),
      to: text('http://web/'),
      says: text('A part of the page'),
      percent: number('How many per cent of the requests', 0, 100),
    }),
  ),
  canI: optional(fields('RBAC allows this', { ...access, allowed: flag('Or refuses it: false', true) })),
  succeeds: optional(
    text('This command succeeds on the laptop, in a copy of the cluster: kubectl exec web -- test -f /data/a'),
  ),
  apiWritable: optional(flag('A write through the API server succeeds', true)),
  answers: optional(text('The API server answers a GET request for this path: /api/v1/nodes/node-1/proxy/healthz')),
};

/** Collects the predicates from the parsed fields. */
function predicatesOf(read: Partial<ReadAll<typeof looking & typeof trying>>): Predicate[] {
  const {
    podsReady,
    nodesReady,
    object,
    exists,
    like,
    answer,
    succeeds,
    release,
    etcdHealthy,
    etcdLeader,
    etcdUnit,
    etcdKey,
    encrypted,
    reservations,
    containers,
    process,
    file,
    log,
    room,
    reach,
    share,
    canI,
    apiWritable,
    answers,
  } = read;
  const found: (Predicate | undefined)[] = [
    podsReady && { kind: 'podsReady', ...podsReady },
    nodesReady === undefined ? undefined : { kind: 'nodesReady', count: nodesReady },
    object && { kind: 'object', ...object },
    exists === undefined ? undefined : { kind: 'exists', target: exists },
    like && { kind: 'like', target: like.target, pattern: like.has, ready: like.ready },
    answer && { kind: 'answer', ...answer },
    succeeds === undefined ? undefined : { kind: 'succeeds', script: succeeds },
    release && { kind: 'release', ...release },
    etcdHealthy === undefined ? undefined : { kind: 'etcdHealthy', members: etcdHealthy },
    etcdLeader && { kind: 'etcdLeader', ...etcdLeader },
    etcdUnit && { kind: 'etcdUnit', ...etcdUnit },
    etcdKey && { kind: 'etcdKey', ...etcdKey },
    encrypted && { kind: 'encrypted', ...encrypted },
    reservations === undefined ? undefined : { kind: 'reservations', host: reservations },
    containers && { kind: 'containers', ...containers },
    process && { kind: 'process', ...process },
    file && { kind: 'file', ...file },
    log && { kind: 'log', ...log },
    room && { kind: 'room', ...room },
    reach && { kind: 'reach', ...reach },
    share && { kind: 'share', ...share },
    canI && { kind: 'canI', ...canI },
    apiWritable ? { kind: 'apiWritable' } : undefined,
    answers === undefined ? undefined : { kind: 'answers', path: answers },
  ];
  return found.filter((predicate) => predicate !== undefined);
}

function onlyPredicate(read: Parameters<typeof predicatesOf>[0], place: Place): Predicate | undefined {
  const [predicate, another] = predicatesOf(read);
  if (predicate && !another) return predicate;
  place.complain(`needs exactly one of ${Object.keys({ ...looking, ...trying }).join(', ')}`);
  return undefined;
}

export const goal: Shape<Goal | undefined> = turned(
  fields('What must be true; exactly one of these', {
    ...looking,
    ...trying,
    and: list(
      'What else must hold for the sentence of the goal to be true',
      turned(fields('Exactly one of these', { ...looking, ...trying }), onlyPredicate),
    ),
    stableFor: seconds('For how long it must hold', 5),
  }),
  (read, place) => {
    const predicate = onlyPredicate(read, place);
    const and = read.and.filter((other) => other !== undefined);
    return predicate && { predicate, ...(and.length > 0 && { and }), stableForSeconds: read.stableFor };
  },
);

const situation = {
  run: optional(text('The learner has run a command with this text; … stands for anything between')),
  notRun: optional(text('The learner has not yet run a command with this text')),
  goal: optional(text('A goal is met')),
  ...looking,
  met: flag('Or is not, with false: for the goal and what is seen in the cluster', true),
};

function conditionsOf(
  { run, notRun, goal: id, met, ...seen }: ReadAll<typeof situation>,
  place: Place,
): HintCondition[] {
  const all: HintCondition[] = [];
  if (run !== undefined) all.push({ kind: 'run', text: run });
  if (notRun !== undefined) all.push({ kind: 'notRun', text: notRun });
  if (id !== undefined) all.push({ kind: 'goal', goal: id, met });
  for (const predicate of predicatesOf(seen)) if (isPassive(predicate)) all.push({ kind: 'world', predicate, met });
  if (all.length === 0) place.complain(`needs run, notRun, goal or one of ${PASSIVE.join(', ')}`);
  return all;
}

export const conditions = (description: string): Shape<HintCondition[]> =>
  turned(fields(description, situation), conditionsOf);

export const hint: Shape<Hint> = turned(
  fields('A hint, from where to look to the command', {
    say: text('Its words stand under the heading: ## hint <say>'),
    when: optional(conditions('The hint comes first while all of this is so, and never else')),
    goals: optional(list('The goals that it is about; it is not given while all of them hold', text('A goal'), 1)),
    until: optional(conditions('It is not given once all of this is so')),
    unasked: flag('It is said as soon as all of that is so, without being asked for', false),
  }),
  ({ when = [], ...rest }, place) => {
    if (rest.unasked && when.length === 0) place.complain('needs when: it would be said at once');
    return { ...rest, when };
  },
);

const weakWhen = turned(
  fields('Is so once it was fixed this way', {
    ...situation,
    canI: optional(fields('Somebody may do this; with met: false, may not', access)),
  }),
  ({ canI, ...rest }, place): WeakCondition[] =>
    canI ? [{ kind: 'tried', predicate: { kind: 'canI', ...canI, allowed: rest.met } }] : conditionsOf(rest, place),
);

export const weakFix: Shape<WeakFix> = turned(
  fields('A fix that works, and that an engineer would not leave so; a remark says why', {
    say: text('The words of the remark stand under the heading: ## weak <say>'),
    when: list('By what it is known; all of this is so', weakWhen, 1),
    keepsOpen: optional(text('The goal whose sentence stays false after this fix; without it, the fix counts')),
    run: list(
      'Commands that lead there, as a learner types them; it is proved that they bring the remark',
      text('A command'),
      1,
    ),
  }),
  (read, place) => {
    const when = read.when.flat();
    if (read.keepsOpen !== undefined && !when.every((condition) => 'predicate' in condition))
      place.at('when').complain('must read the cluster if the fix keeps a goal open: leave out run, notRun and goal');
    return { ...read, when };
  },
);

export const forbidden: Shape<Forbidden | undefined> = turned(
  fields('A short cut that dodges the point', {
    deleted: optional(text('This object is gone: service/web')),
    orphans: optional(text('Pods of this namespace do not belong to the controller any more that made them')),
    canI: optional(fields('Somebody may do this now', access)),
  }),
  ({ deleted, orphans, canI }, place): Forbidden | undefined => {
    if (canI) return { kind: 'canI', ...canI };
    if (orphans !== undefined) return { kind: 'orphans', namespace: orphans };
    if (deleted === undefined) place.complain('needs deleted, orphans or canI');
    return deleted === undefined ? undefined : { kind: 'deleted', target: deleted };
  },
);
