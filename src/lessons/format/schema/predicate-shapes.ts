/** Schemas for predicates: goals, conditional hints, forbidden shortcuts. */

import { partsOfTarget } from '../../../sim/cluster/observe/objects.ts';
import { findKind } from '../../../sim/k8s/api/kinds.ts';
import {
  fields,
  flag,
  list,
  mapped,
  number,
  optional,
  type ReadAll,
  type Shape,
  seconds,
  text,
} from '../../../sim/lib/schema/shape.ts';
import type { YamlPosition } from '../../../sim/lib/schema/yaml-position.ts';
import {
  type Forbidden,
  type Goal,
  type Hint,
  type HintCondition,
  isPassive,
  OPERATORS,
  PASSIVE,
  type Predicate,
  type Premise,
  type WeakCondition,
  type WeakFix,
} from '../task/goal.ts';
import { explained } from './clear-complaints.ts';

const access = {
  as: text('The user: system:serviceaccount:shop:robot'),
  verb: text('The verb: get, list, create, …'),
  resource: text('The resource: pods, pods/log, deployments.apps, …'),
  namespace: text('The namespace', 'default'),
};
const target = text('The object, as KIND/NAME or KIND/NAMESPACE/NAME: deployment/web, pod/shop/client');

/** A part of a manifest. */
function pattern(description: string): Shape<unknown> {
  const checkOperators = (place: YamlPosition) => {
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

const grant = fields('Each of these verbs on each of these resources', {
  namespace: text('The namespace; "" is the whole cluster', 'default'),
  verbs: list('The verbs', text('A verb: get'), 1),
  resources: list('The resources', text('A resource: pods, pods/log, deployments.apps'), 1),
  names: list('Only the objects with these names', text('A name')),
});
const lacks = optional(text('A text that is nowhere in the file, not even in a comment or in base64'));

const passiveShapes = {
  podsReady: optional(
    fields('At least this many pods are Ready', {
      namespace: text('The namespace', 'default'),
      selector: text('A label selector: app=web'),
      count: number('The number of pods', 0, 100_000),
      nodes: optional(number('The pods must run on at least this many nodes', 1, 5_000)),
      owned: optional(flag('Count only pods that belong to a controller', false)),
      of: optional(text('Count only pods of this controller: deployment/web')),
      runs: optional(text('Count only pods whose command (or image, if they have no command) contains this text')),
      probe: optional(text('Count only pods whose readiness probe contains this text')),
    }),
  ),
  nodesReady: optional(number('At least this many nodes are Ready', 0, 5_000)),
  object: optional(
    mapped(
      fields('A field of an object has this value', {
        target,
        path: text('The path of the field: spec.replicas, spec.ports[0].port, status.conditions[type=Ready].status'),
        equals: optional(text('The value, as text; <none> if the field must be absent')),
        has: optional(text('Instead of equals: a text that the value contains; lists and maps are compared as JSON')),
      }),
      ({ equals, has, ...field }, place) => {
        if ((equals === undefined) === (has === undefined)) place.complain('needs either equals or has');
        return has === undefined ? { ...field, equals: equals ?? '' } : { ...field, equals: has, isPart: true };
      },
    ),
  ),
  exists: optional(text('This object exists: deployment/web')),
  like: optional(
    fields('An object matches a part of a manifest', {
      target,
      has: pattern(
        'The part: { spec: { ports: [{ port: 80 }] } }. Lists match in any order, quantities in any unit; null is absent; $any: [A, B], $not: A, $only: [ITEMS], $has: TEXT, $atLeast: QUANTITY',
      ),
      ready: flag('The object must also be Ready; for a workload, all of its pods must be up to date and Ready', false),
    }),
  ),
  objects: optional(
    mapped(
      fields('Exactly these objects of a kind exist, and no other', {
        kind: text('The kind: pods'),
        namespace: text('The namespace; "" is all', 'default'),
        selector: text('Count only objects with these labels: app=web', ''),
        where: pattern('Count only objects that match this part of a manifest, as in like'),
        names: optional(list('Their names', text('A name'))),
        count: optional(number('Instead of names: their number', 0, 100_000)),
      }),
      ({ kind, ...set }, place) => {
        if ((set.names === undefined) === (set.count === undefined)) place.complain('needs either names or count');
        return { ...set, type: kind };
      },
    ),
  ),
  endpoints: optional(
    fields('A Service has ready endpoints, and all are pods of these controllers', {
      target: text('The Service: service/web, service/shop/web'),
      of: list('The controllers, or single pods', target, 1),
    }),
  ),
  rights: optional(
    mapped(
      fields('RBAC allows a user nothing else, in any namespace or through any group, than what everyone may do', {
        as: access.as,
        groups: list('Groups of the user, besides those that Kubernetes adds', text('A group')),
        only: optional(
          list('The most that it may do: [{ namespace: shop, verbs: [get], resources: [pods], names: [web] }]', grant),
        ),
        exactly: optional(list('Instead of only: it also has each of these rights', grant)),
        about: list('Compare only the rights to these resources', text('A resource: nodes')),
      }),
      ({ only, exactly, ...user }, place) => {
        if ((only === undefined) === (exactly === undefined)) place.complain('needs either only or exactly');
        return { ...user, grants: exactly ?? only ?? [], isExact: exactly !== undefined };
      },
    ),
  ),
  manifest: optional(
    mapped(
      fields('A file that kubectl apply would accept describes this object', {
        host: text('The machine', 'laptop'),
        path: text('The file: /root/web.yaml'),
        target,
        has: pattern('A part of a manifest that the object in the file matches, as in like'),
        applied: flag('The live object must also agree with the file', false),
        lacks,
      }),
      ({ has, ...file }) => ({ ...file, pattern: has }),
    ),
  ),
  answer: optional(
    mapped(
      fields('A file holds this answer and nothing else; white space does not matter', {
        host: text('The machine', 'laptop'),
        path: text('The file', '/opt/answer'),
        is: optional(text('The text')),
        names: optional(
          list('Instead of is: names of objects, in any order; pod/web counts as web', text('A name'), 1),
        ),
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
      namespace: text('The namespace', 'default'),
      status: text('The status: deployed, failed, pending-upgrade, …', 'deployed'),
    }),
  ),
  etcdHealthy: optional(number('At least this many etcd members run, with one leader', 1, 7)),
  etcdLeader: optional(
    fields('The etcd member on this machine is the leader', {
      machine: text('The machine: cp-1'),
      leads: flag('With false, it must not be the leader', true),
    }),
  ),
  etcdUnit: optional(
    fields('An etcd cluster that the learner has set up has this many members, and a leader', {
      unit: text('The systemd unit that they run as, on any machine'),
      members: number('The number of members', 1, 7),
    }),
  ),
  etcdKey: optional(
    fields('A key has this value in the store of an etcd member', {
      machine: text('The machine: cp-1; by default, the member that has applied the most', ''),
      key: text('The key: /deploy/lock'),
      equals: text('The value; if it is empty, the key must not exist', ''),
      sameAs: optional(
        text(
          'Instead of equals: another key with the same value. If both end with /, all keys below them are compared',
        ),
      ),
    }),
  ),
  encrypted: optional(
    fields('Objects are encrypted at rest with this key', {
      keys: text('The prefix of their keys in etcd: /registry/secrets/'),
      prefix: text('The prefix of their values: k8s:enc:aescbc:v1:key2:', 'k8s:enc:'),
    }),
  ),
  reservations: optional(text('On this node, host-local has reserved the address of each pod, and no other: node-1')),
  containers: optional(
    fields('This many containers run on the nodes, whatever the API says', {
      pods: text('The prefix of the pod names: default/web-'),
      host: optional(text('Count only containers on this node: node-2')),
      count: number('The exact number', 0, 100_000),
    }),
  ),
  file: optional(
    fields('A file on a machine exists and contains this text', {
      host: text('The machine: cp-1'),
      path: text('The file: /etc/kubernetes/manifests/kube-apiserver.yaml'),
      has: text('The text; comments, quotes and extra spaces do not count', ''),
      lacks,
    }),
  ),
  log: optional(
    mapped(
      fields('The log of a container contains this text', {
        pods: text('The prefix of the pod names: default/web-'),
        has: text('The text'),
        within: optional(seconds('A running container must have written the text within this time: 30s', 0)),
      }),
      ({ within, ...log }) => ({ ...log, withinSeconds: within }),
    ),
  ),
  room: optional(
    fields('A disk has at least this much free space', {
      host: text('The machine: cp-1'),
      path: text('Where the disk is mounted: /var/log/kubernetes'),
      kilobytes: number('The free space, in kilobytes', 1, 1_000_000_000),
    }),
  ),
  process: optional(
    fields('This process runs', {
      process: text('The process, as MACHINE/PROGRAM: cp-1/kubelet'),
      state: optional(text('The state of its statechart: leader')),
    }),
  ),
  setting: optional(
    mapped(
      fields('A running program uses this setting, wherever it came from; a kubelet also after a restart', {
        of: text('The process, as MACHINE/PROGRAM or MACHINE/UNIT: node-1/kubelet'),
        name: text('The flag or field: --cluster-cidr, authorization.mode'),
        equals: optional(text('The value, as text; <none> if it must be absent or empty')),
        not: optional(text('A value that it must not have; <none> if it must be set')),
        has: optional(text('A text that the value contains; the items of a list are joined by commas')),
        lacks: optional(text('A text that the value does not contain')),
        atLeast: optional(text('The value is this number or duration, or a larger one: 30000, 5m')),
        sameAs: optional(text('Another process that must use the same value: cp-2/etcd')),
      }),
      (setting, place) => {
        const { equals, not, has, lacks, atLeast, sameAs } = setting;
        if ((equals ?? not ?? has ?? lacks ?? atLeast ?? sameAs) === undefined)
          place.complain('needs one of equals, not, has, lacks, atLeast, sameAs');
        return setting;
      },
    ),
  ),
};

const requestShapes = {
  reach: optional(
    fields('An HTTP request gets this response, or none', {
      from: text('The pod or machine that sends the request: pod/client, node-1'),
      to: text('The URL: http://web/'),
      status: number('The HTTP status; 0 means that there must be no response', 0, 599, 200),
      says: optional(text('A text that the response contains')),
    }),
  ),
  share: optional(
    fields('About this share of the requests is answered with this text', {
      from: text('The pod or machine that sends the request: pod/client, node-1'),
      to: text('The URL: http://web/'),
      says: text('A text that the response contains'),
      percent: number('The percentage of requests', 0, 100),
    }),
  ),
  canI: optional(
    fields('RBAC allows this request', { ...access, allowed: flag('With false, RBAC must deny it', true) }),
  ),
  succeeds: optional(
    text('This command succeeds on the laptop, in a copy of the cluster: kubectl exec web -- test -f /data/a'),
  ),
  experiment: optional(
    explained(
      fields('Once all pods of a workload are Ready, this script succeeds in a copy of the cluster', {
        on: mapped(text('The workload: deployment/web'), checkWorkload),
        run: explained(
          text('It may take ten minutes, and use $POD, hang and restarts_within SECONDS'),
          'one script; for several lines, write run: |',
        ),
      }),
      'a map with on and run, such as { on: deployment/web, run: hang; restarts_within 60 }',
    ),
  ),
  apiWritable: optional(flag('A write through the API server succeeds', true)),
  answers: optional(text('The API server answers a GET request for this path: /api/v1/nodes/node-1/proxy/healthz')),
};

/** An experiment on something without pods would wait for ever. */
function checkWorkload(target: string, place: YamlPosition): string {
  const { kind, name } = partsOfTarget(target);
  const hasPods = /^(Deployment|StatefulSet|DaemonSet|ReplicaSet|Job|Pod)$/.test(findKind(kind)?.kind ?? '');
  if (target !== '' && !(hasPods && name))
    place.complain('must name a workload, such as deployment/web or statefulset/shop/db');
  return target;
}

/** Collects the predicates from the parsed fields. */
function predicatesOf(read: Partial<ReadAll<typeof passiveShapes & typeof requestShapes>>): Predicate[] {
  const found: (Predicate | undefined)[] = [
    read.podsReady && { kind: 'podsReady', ...read.podsReady },
    read.nodesReady === undefined ? undefined : { kind: 'nodesReady', count: read.nodesReady },
    read.object && { kind: 'object', ...read.object },
    read.exists === undefined ? undefined : { kind: 'exists', target: read.exists },
    read.like && { kind: 'like', target: read.like.target, pattern: read.like.has, ready: read.like.ready },
    read.objects && { kind: 'objects', ...read.objects },
    read.endpoints && { kind: 'endpoints', ...read.endpoints },
    read.rights && { kind: 'rights', ...read.rights },
    read.manifest && { kind: 'manifest', ...read.manifest },
    read.answer && { kind: 'answer', ...read.answer },
    read.succeeds === undefined ? undefined : { kind: 'succeeds', script: read.succeeds },
    read.experiment && { kind: 'experiment', on: read.experiment.on, script: read.experiment.run },
    read.release && { kind: 'release', ...read.release },
    read.etcdHealthy === undefined ? undefined : { kind: 'etcdHealthy', members: read.etcdHealthy },
    read.etcdLeader && { kind: 'etcdLeader', ...read.etcdLeader },
    read.etcdUnit && { kind: 'etcdUnit', ...read.etcdUnit },
    read.etcdKey && { kind: 'etcdKey', ...read.etcdKey },
    read.encrypted && { kind: 'encrypted', ...read.encrypted },
    read.reservations === undefined ? undefined : { kind: 'reservations', host: read.reservations },
    read.containers && { kind: 'containers', ...read.containers },
    read.process && { kind: 'process', ...read.process },
    read.setting && { kind: 'setting', ...read.setting },
    read.file && { kind: 'file', ...read.file },
    read.log && { kind: 'log', ...read.log },
    read.room && { kind: 'room', ...read.room },
    read.reach && { kind: 'reach', ...read.reach },
    read.share && { kind: 'share', ...read.share },
    read.canI && { kind: 'canI', ...read.canI },
    read.apiWritable ? { kind: 'apiWritable' } : undefined,
    read.answers === undefined ? undefined : { kind: 'answers', path: read.answers },
  ];
  return found.filter((predicate) => predicate !== undefined);
}

function onlyPredicate(read: Parameters<typeof predicatesOf>[0], place: YamlPosition): Predicate | undefined {
  const [predicate, another] = predicatesOf(read);
  if (predicate && !another) return predicate;
  place.complain(`needs exactly one of ${Object.keys({ ...passiveShapes, ...requestShapes }).join(', ')}`);
  return undefined;
}

const predicateList = (description: string): Shape<Predicate[]> =>
  mapped(
    list(
      description,
      mapped(fields('Exactly one kind of condition', { ...passiveShapes, ...requestShapes }), onlyPredicate),
    ),
    (predicates) => predicates.filter((predicate) => predicate !== undefined),
  );

function goalShape(description: string, stableForSeconds: number): Shape<Goal | undefined> {
  return mapped(
    fields(description, {
      ...passiveShapes,
      ...requestShapes,
      and: predicateList('These further conditions hold too'),
      stableFor: seconds('The goal has held for this long', stableForSeconds),
    }),
    (read, place) => {
      const predicate = onlyPredicate(read, place);
      const { and } = read;
      return predicate && { predicate, ...(and.length > 0 && { and }), stableForSeconds: read.stableFor };
    },
  );
}

export const goal = goalShape('A goal, with exactly one kind of condition', 5);
export const awaited = goalShape('After the commands of this step, a presenter lets time run until this holds', 0);
export const expected = goalShape('A goal that must come to hold; it is checked each second', 0);

export const premise: Shape<Premise> = mapped(
  fields('What a step assumes, written like a goal', {
    ...passiveShapes,
    ...requestShapes,
    and: predicateList('These further conditions hold too'),
    not: predicateList('None of these conditions holds'),
  }),
  (read, place) => {
    const holds = [...predicatesOf(read), ...read.and];
    if (holds.length + read.not.length === 0) place.complain('needs a condition, as a goal does, or a list under not');
    return { holds, not: read.not };
  },
);

const situation = {
  run: optional(
    text(
      'The learner has run a command with this text in this task, and it has not failed; … stands for anything between',
    ),
  ),
  notRun: optional(text('The learner has not yet run a command with this text')),
  failed: optional(
    explained(
      text('A command with this text has ended with an error and changed nothing'),
      'a part of one command, such as kubectl apply',
    ),
  ),
  goal: optional(text('This goal is met')),
  ...passiveShapes,
  met: flag('With false, the goal or the condition on the cluster must not hold', true),
};

function conditionsOf(
  { run, notRun, failed, goal: id, met, ...seen }: ReadAll<typeof situation>,
  place: YamlPosition,
): HintCondition[] {
  const all: HintCondition[] = [];
  if (run !== undefined) all.push({ kind: 'run', text: run });
  if (notRun !== undefined) all.push({ kind: 'notRun', text: notRun });
  if (failed !== undefined) all.push({ kind: 'failed', text: failed });
  if (id !== undefined) all.push({ kind: 'goal', goal: id, met });
  for (const predicate of predicatesOf(seen)) if (isPassive(predicate)) all.push({ kind: 'world', predicate, met });
  if (all.length === 0) place.complain(`needs run, notRun, failed, goal or one of ${PASSIVE.join(', ')}`);
  return all;
}

export const conditions = (description: string): Shape<HintCondition[]> =>
  mapped(fields(description, situation), conditionsOf);

export const hint: Shape<Hint> = mapped(
  fields('A hint', {
    say: text('Its text is under the heading ## hint <say>'),
    when: optional(conditions('The hint is given only while all these conditions hold, and then before the others')),
    goals: optional(list('The goals that it is about; it is not given while all of them hold', text('A goal'), 1)),
    until: optional(conditions('The hint is no longer given once all these conditions hold')),
    unasked: flag('Show the hint as soon as the conditions of when hold, without a request', false),
  }),
  ({ when = [], ...rest }, place) => {
    if (rest.unasked && when.length === 0) place.complain('needs when: it would be said at once');
    return { ...rest, when };
  },
);

const weakWhen = mapped(
  fields('A condition that holds after this fix', {
    ...situation,
    canI: optional(fields('RBAC allows this request; with met: false, RBAC denies it', access)),
    succeeds: requestShapes.succeeds,
  }),
  ({ canI, succeeds, ...rest }, place): WeakCondition[] => {
    if (canI) return [{ kind: 'tried', predicate: { kind: 'canI', ...canI, allowed: rest.met } }];
    if (succeeds === undefined) return conditionsOf(rest, place);
    if (!rest.met) place.at('met').complain('cannot be false with succeeds: begin the command with ! instead');
    return [{ kind: 'tried', predicate: { kind: 'succeeds', script: succeeds } }];
  },
);

export const weakFix: Shape<WeakFix> = mapped(
  fields('A fix that works, but is poor practice; a remark says why', {
    say: text('The text of the remark is under the heading ## weak <say>'),
    when: list('The conditions that identify this fix; all must hold', weakWhen, 1),
    keepsOpen: optional(
      text('The goal that stays unmet after this fix; without this field, the fix solves the lesson'),
    ),
    run: list(
      'Commands that make this fix, as a learner types them; verify checks that they trigger the remark',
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

export const forbidden: Shape<Forbidden | undefined> = mapped(
  fields('A short cut that avoids the problem instead of fixing it', {
    deleted: optional(text('This object was deleted: service/web')),
    orphans: optional(text('Pods in this namespace are no longer owned by the controller that created them')),
    canI: optional(fields('RBAC now allows this request', access)),
  }),
  ({ deleted, orphans, canI }, place): Forbidden | undefined => {
    if (canI) return { kind: 'canI', ...canI };
    if (orphans !== undefined) return { kind: 'orphans', namespace: orphans };
    if (deleted === undefined) place.complain('needs deleted, orphans or canI');
    return deleted === undefined ? undefined : { kind: 'deleted', target: deleted };
  },
);
