/**
 * `kubectl set image|resources|selector|serviceaccount|subject`; `env` is in set-env.ts.
 * @source staging/src/k8s.io/kubectl/pkg/cmd/set
 */

import { at, objects, record, sameValue, text, withField } from '../../../lib/fields.ts';
import type { JsonObject } from '../../../lib/is-record.ts';
import { matchesGlob } from '../../../lib/regex/glob.ts';
import { expressionsText, labelSelectorOf, resourceList } from '../create/create-generators.ts';
import { serviceAccount } from '../create/create-rbac.ts';
import { KubectlError, throwAll } from '../errors.ts';
import { withEmptyStructures } from '../output/typed-fields.ts';
import { collect, queryOf, type ResourceInfo, select } from '../resources.ts';
import type { Session } from '../session.ts';
import { FILE_FLAGS, PRINT_FLAGS, type Subcommand } from '../subcommand.ts';
import { settled, type Task } from '../task.ts';
import { dryRunOf, patchObject, resultPrinter, withCause, writeQuery } from './changes.ts';
import { twoWayPatch } from './strategic.ts';

/** Changes each object and sends the differences; unchanged objects are skipped silently. */
export function* changeEach(
  session: Session,
  args: readonly string[],
  operation: string,
  change: (info: ResourceInfo) => JsonObject | Task<JsonObject>,
  failure: string,
  /** Errors that `change` reported without rejecting the object. */
  reported: readonly KubectlError[] = [],
): Task<undefined> {
  const { flags } = session;
  const local = flags.is('local');
  const print = yield* resultPrinter(session);
  const query = queryOf(session, args);
  const { infos, errors } = yield* select(session, {
    ...query,
    latest: !local,
    ...(flags.is('all') ? { bareTypes: true } : {}),
  });
  const failures = [...errors];
  for (const info of infos) {
    yield* collect(failures, function* () {
      const changed = yield* settled(failure === '' ? change(info) : changedBy(change, info));
      // `set serviceaccount` sends the patch even if nothing changes.
      if (sameValue(changed, info.object) && !operation.startsWith('serviceaccount')) return;
      const after = withCause(session, changed);
      if (local || dryRunOf(session) === 'client') {
        print(local ? withEmptyStructures(after) : after, operation, info.resource);
        return;
      }
      const { kind, body } = twoWayPatch(info.resource, info.object, after);
      try {
        print(
          yield* patchObject(session, info.resource, info, { kind, body, query: writeQuery(session) }),
          operation,
          info.resource,
        );
      } catch (error) {
        if (!(error instanceof KubectlError)) throw error;
        throw new KubectlError(`${failure}${error.message}`);
      }
    });
  }
  throwAll([...reported, ...failures]);
  return undefined;
}

/** Adds the object's name to an error of `change`. */
function* changedBy(
  change: (info: ResourceInfo) => JsonObject | Task<JsonObject>,
  info: ResourceInfo,
): Task<JsonObject> {
  try {
    return yield* settled(change(info));
  } catch (error) {
    if (!(error instanceof KubectlError)) throw error;
    throw new KubectlError(`error: ${info.resource.name}/${info.name} ${error.message}`);
  }
}

/** Path of the pod spec in an object. */
export function podSpecPath(object: JsonObject): readonly string[] {
  switch (text(object, 'kind')) {
    case 'Pod':
      return ['spec'];
    case 'CronJob':
      return ['spec', 'jobTemplate', 'spec', 'template', 'spec'];
    default:
      if (at(object, 'spec', 'template', 'spec') !== undefined) return ['spec', 'template', 'spec'];
      throw new KubectlError(`the object is not a pod or does not have a pod template: ${objectGoType(object)}`);
  }
}

/** Changes all containers of an object, including init containers. */
export function withContainers(object: JsonObject, change: (container: JsonObject) => JsonObject): JsonObject {
  const path = podSpecPath(object);
  let after = object;
  for (const list of ['containers', 'initContainers']) {
    const containers = objects(at(object, ...path), list).map(change);
    if (containers.length > 0) after = withField(after, [...path, list], containers);
  }
  return after;
}

/** Go type of an object: `*v1.Service`. */
export function objectGoType(object: JsonObject): string {
  return `*${text(object, 'apiVersion').replace(/^.*\//, '')}.${text(object, 'kind')}`;
}

/** Splits arguments such as `deploy/web nginx=nginx:1.28` into resources and pairs. */
function splitPairs(args: readonly string[], pair: string): { resources: string[]; pairs: string[] } {
  const resources: string[] = [];
  const pairs: string[] = [];
  for (const arg of args) {
    if (arg.includes('=')) pairs.push(arg);
    else if (pairs.length > 0) throw new KubectlError(`all resources must be specified before ${pair} changes: ${arg}`);
    else resources.push(arg);
  }
  return { resources, pairs };
}

function* setImage(session: Session): Task<undefined> {
  const { resources, pairs } = splitPairs(session.flags.args, 'image');
  const images = new Map(pairs.map((pair) => [pair.slice(0, pair.indexOf('=')), pair.slice(pair.indexOf('=') + 1)]));
  if (resources.length > 0 || session.flags.list('filename').length > 0) {
    if (images.size === 0) {
      const { errors } = yield* select(session, { ...queryOf(session, resources), latest: true });
      throwAll(errors);
      throw new KubectlError('at least one image update is required');
    }
    if (images.size > 1 && images.has('*')) {
      throw new KubectlError(
        'all containers are already specified by *, but saw more than one container_name=container_image pairs',
      );
    }
  }
  const reported: KubectlError[] = [];
  const change = ({ object }: ResourceInfo): JsonObject => {
    let after = object;
    for (const [name, image] of images) {
      let found = false;
      after = withContainers(after, (container) => {
        if (name !== '*' && text(container, 'name') !== name) return container;
        found = true;
        return { ...container, image };
      });
      if (!found) reported.push(new KubectlError(`error: unable to find container named "${name}"`));
    }
    return after;
  };
  const failure = 'failed to patch image update to pod template: ';
  return yield* changeEach(session, resources, 'image updated', change, failure, reported);
}

function* setResources(session: Session): Task<undefined> {
  const { flags } = session;
  const limits = resourceList(flags.text('limits'));
  const requests = resourceList(flags.text('requests'));
  if (limits === undefined && requests === undefined) {
    throw new KubectlError('you must specify an update to requests or limits (in the form of --requests/--limits)');
  }
  const reported: KubectlError[] = [];
  const change = ({ object }: ResourceInfo): JsonObject => {
    let found = false;
    const after = withContainers(object, (container) => {
      if (!matchesGlob(flags.text('containers'), text(container, 'name'))) return container;
      found = true;
      const resources = { ...record(container, 'resources') };
      if (limits !== undefined) resources['limits'] = { ...record(resources, 'limits'), ...limits };
      if (requests !== undefined) resources['requests'] = { ...record(resources, 'requests'), ...requests };
      return { ...container, resources };
    });
    if (!found) reported.push(new KubectlError(`error: unable to find container named ${flags.text('containers')}`));
    return after;
  };
  const failure = 'failed to patch resources update to pod template ';
  return yield* changeEach(session, flags.args, 'resource requirements updated', change, failure, reported);
}

function* setServiceAccount(session: Session): Task<undefined> {
  const { args } = session.flags;
  const name = args.at(-1);
  if (name === undefined) throw new KubectlError('serviceaccount is required');
  const change = ({ object }: ResourceInfo): JsonObject => {
    const path = podSpecPath(object);
    const named = withField(object, [...path, 'serviceAccountName'], name);
    return text(at(object, ...path), 'serviceAccount') === ''
      ? named
      : withField(named, [...path, 'serviceAccount'], name);
  };
  return yield* changeEach(
    session,
    args.slice(0, -1),
    'serviceaccount updated',
    change,
    'failed to patch ServiceAccountName ',
  );
}

/** The last argument is always the selector. */
function* setSelector(session: Session): Task<undefined> {
  const { args } = session.flags;
  const written = args.at(-1);
  if (written === undefined) throw new KubectlError('one selector is required');
  const { matchLabels, matchExpressions } = labelSelectorOf(written);
  const change = ({ object, resource }: ResourceInfo): JsonObject => {
    if (resource.kind !== 'Service') throw new KubectlError(`setting a selector is only supported for Services`);
    if (matchExpressions !== undefined) {
      const listed = expressionsText(matchExpressions, false);
      throw new KubectlError(`match expression ${listed} not supported on this object`);
    }
    const changed = withField(object, ['spec', 'selector'], matchLabels);
    const version = session.flags.text('resource-version');
    return version === '' ? changed : withField(changed, ['metadata', 'resourceVersion'], version);
  };
  return yield* changeEach(session, args.slice(0, -1), 'selector updated', change, '');
}

function* setSubject(session: Session): Task<undefined> {
  const { flags } = session;
  const group = 'rbac.authorization.k8s.io';
  const wanted: JsonObject[] = [
    ...flags.list('user').map((name) => ({ apiGroup: group, kind: 'User', name })),
    ...flags.list('group').map((name) => ({ apiGroup: group, kind: 'Group', name })),
    ...flags.list('serviceaccount').map(serviceAccount),
  ];
  if (wanted.length === 0) {
    const { errors } = yield* select(session, { ...queryOf(session, flags.args), latest: true });
    throwAll(errors);
    throw new KubectlError('you must specify at least one value of user, group or serviceaccount');
  }
  const change = ({ object, resource }: ResourceInfo): JsonObject => {
    if (!/^(Cluster)?RoleBinding$/.test(resource.kind)) {
      throw new KubectlError('setting subjects is only supported for RoleBinding/ClusterRoleBinding');
    }
    const existing = objects(object, 'subjects');
    const added = wanted.filter((each) => !existing.some((other) => sameSubject(each, other)));
    return added.length === 0 ? object : { ...object, subjects: [...existing, ...added] };
  };
  return yield* changeEach(
    session,
    flags.args,
    'subjects updated',
    change,
    'failed to patch subjects to rolebinding: ',
  );
}

function sameSubject(a: JsonObject, b: JsonObject): boolean {
  return ['kind', 'name', 'namespace'].every((field) => text(a, field) === text(b, field));
}

export const setImageCommand: Subcommand = {
  name: 'image',
  short: 'Update the image of a pod template',
  usage:
    'kubectl set image (-f FILENAME | TYPE NAME) CONTAINER_NAME_1=CONTAINER_IMAGE_1 ... CONTAINER_NAME_N=CONTAINER_IMAGE_N [options]',
  examples: [
    ['Roll out another image, written as CONTAINER=IMAGE', 'kubectl set image deployment/web nginx=nginx:1.29'],
    ['Use one image for every container', "kubectl set image deployment/web '*=nginx:1.29'"],
    [
      'Print a manifest with another image, and change nothing',
      'kubectl set image -f web.yaml nginx=nginx:1.29 --local -o yaml',
    ],
  ],
  flags: [
    ...PRINT_FLAGS,
    ...FILE_FLAGS,
    'all=false',
    "dry-run='none'",
    "field-manager='kubectl-set'",
    'local=false',
    "l selector=''",
    '!record=false',
  ],
  completes: 'resource',
  run: setImage,
};

export const setResourcesCommand: Subcommand = {
  name: 'resources',
  short: 'Update resource requests/limits on objects with pod templates',
  usage: 'kubectl set resources (-f FILENAME | TYPE NAME)  ([--limits=LIMITS & --requests=REQUESTS] [options]',
  examples: [
    [
      'Give every container requests and limits',
      'kubectl set resources deployment/web --requests=cpu=50m,memory=64Mi --limits=cpu=250m,memory=128Mi',
    ],
    ['Change one limit of one container', 'kubectl set resources deployment/web -c nginx --limits=memory=192Mi'],
  ],
  flags: [
    ...PRINT_FLAGS,
    ...FILE_FLAGS,
    'all=false',
    "c containers='*'",
    "dry-run='none'",
    "field-manager='kubectl-set'",
    "limits=''",
    'local=false',
    "requests=''",
    "l selector=''",
    '!record=false',
  ],
  flagHelp: {
    limits: 'Resource limits for the container (cpu=100m,memory=256Mi).',
    requests: 'Resource requests for the container (cpu=100m,memory=256Mi).',
  },
  completes: 'resource',
  run: setResources,
};

export const setSelectorCommand: Subcommand = {
  name: 'selector',
  short: 'Set the selector on a resource',
  usage: 'kubectl set selector (-f FILENAME | TYPE NAME) EXPRESSIONS [--resource-version=version] [options]',
  examples: [['Point a Service at the pods with these labels', 'kubectl set selector service web app=web,track=green']],
  flags: [
    ...PRINT_FLAGS,
    'all=false',
    "dry-run='none'",
    "field-manager='kubectl-set'",
    'f filename=[]',
    'local=false',
    'R recursive=true',
    "resource-version=''",
    '!record=false',
  ],
  completes: 'resource',
  run: setSelector,
};

export const setServiceaccountCommand: Subcommand = {
  name: 'serviceaccount',
  aliases: ['sa'],
  short: 'Update the service account of a resource',
  usage: 'kubectl set serviceaccount (-f FILENAME | TYPE NAME) SERVICE_ACCOUNT [options]',
  examples: [['Run the pods of web as the service account robot', 'kubectl set serviceaccount deployment/web robot']],
  flags: [
    ...PRINT_FLAGS,
    ...FILE_FLAGS,
    'all=false',
    "dry-run='none'",
    "field-manager='kubectl-set'",
    'local=false',
    '!record=false',
  ],
  completes: 'resource',
  run: setServiceAccount,
};

export const setSubjectCommand: Subcommand = {
  name: 'subject',
  short: 'Update the user, group, or service account in a role binding or cluster role binding',
  usage:
    'kubectl set subject (-f FILENAME | TYPE NAME) [--user=username] [--group=groupname] [--serviceaccount=namespace:serviceaccountname] [--dry-run=server|client|none] [options]',
  examples: [
    ['Add a user and a group to a binding', 'kubectl set subject rolebinding readers --user=luis --group=support'],
    [
      'Add a service account, written as NAMESPACE:NAME',
      'kubectl set subject rolebinding readers --serviceaccount=default:robot',
    ],
  ],
  flags: [
    ...PRINT_FLAGS,
    ...FILE_FLAGS,
    'all=false',
    "dry-run='none'",
    "field-manager='kubectl-set'",
    'group=[]',
    'local=false',
    "l selector=''",
    'serviceaccount=[]',
    'user=[]',
  ],
  run: setSubject,
};
