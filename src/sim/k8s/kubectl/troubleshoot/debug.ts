/**
 * `kubectl debug`: adds an ephemeral container to a pod, copies the pod, or creates a pod on a node, and attaches to it.
 * @source staging/src/k8s.io/kubectl/pkg/cmd/debug/debug.go
 */

import { nameOf, namespaceOf, objects, record, text, withField } from '../../../lib/fields.ts';
import type { JsonObject } from '../../../lib/is-record.ts';
import { patchObject, writeQuery } from '../change/changes.ts';
import { twoWayPatch } from '../change/strategic.ts';
import { generatedSuffix } from '../create/generated-suffix.ts';
import { isImageName } from '../create/run.ts';
import { pathOf } from '../discovery.ts';
import { KubectlError, throwAll } from '../errors.ts';
import { deadlineAfter, waitFor } from '../read/waiting.ts';
import { type ResourceInfo, select } from '../resources.ts';
import type { Session } from '../session.ts';
import type { Subcommand } from '../subcommand.ts';
import type { Task } from '../task.ts';
import {
  copyForDebugging,
  type DebugStyle,
  debugProfiles,
  onNode,
  readCustomProfile,
  withCustomProfile,
  withProfile,
} from './debug-profiles.ts';
import { attachOrLog, stateOf } from './exec.ts';
import { containersOf } from './target-pod.ts';

/** The changed or created pod, and the container to attach to; '' for none. */
interface DebugResult {
  readonly pod: JsonObject;
  readonly container: string;
}

/** What the debugging container runs, and the fields of `--custom` for it. */
interface Wanted {
  readonly command: readonly string[];
  readonly custom: JsonObject;
}

function* debug(session: Session): Task<number> {
  const { flags } = session;
  const before = flags.argsBeforeDash === -1 ? flags.args.length : flags.argsBeforeDash;
  const targets = flags.args.slice(0, before);
  const command = flags.args.slice(before);
  const files = flags.list('filename');
  const custom = yield* readCustomProfile(session);
  checkFlags(session, targets.length + files.length, command);
  let exitCode = 0;
  // Process the targets one at a time, because the first one that does not exist ends the command.
  for (const args of files.length > 0 ? [[]] : targets.map((target) => [target])) {
    const { infos, errors } = yield* select(session, { args, files, defaultType: 'pods', latest: true });
    for (const info of infos) {
      const { pod, container } = yield* debugOne(session, info, { command, custom });
      const attaching = flags.changed('attach') ? flags.is('attach') : flags.is('stdin');
      if (attaching && container !== '') exitCode = yield* attachWhenRunning(session, pod, container);
    }
    throwAll(errors);
  }
  return exitCode;
}

function checkFlags(session: Session, targets: number, command: readonly string[]): void {
  const { flags } = session;
  const profile = flags.text('profile');
  if (!debugProfiles.includes(profile)) throw new KubectlError(`unknown profile: ${profile}`);
  const problem =
    wrongFlags(session, command) ?? (targets === 0 ? 'NAME or filename is required for debug' : undefined);
  if (problem !== undefined) throw new KubectlError(problem);
  const policy = flags.text('image-pull-policy');
  if (!['', 'Always', 'IfNotPresent', 'Never'].includes(policy))
    throw new KubectlError(`invalid image pull policy: ${policy}`);
  for (const [name, image] of pairs(flags.list('set-image'))) {
    if (!isImageName(image))
      throw new KubectlError(`invalid image name "${image}" for container "${name}": invalid reference format`);
  }
  const targetContainer = flags.text('target');
  if (targetContainer !== '' && flags.text('copy-to') !== '')
    throw new KubectlError('--target is incompatible with --copy-to. Use --share-processes instead.');
  if (targetContainer !== '' && !flags.is('quiet')) {
    session.out(
      `Targeting container ${JSON.stringify(targetContainer)}. If you don't see processes from this container it may be because the container runtime doesn't support this feature.\n`,
    );
  }
  if (flags.is('tty') && !flags.is('stdin'))
    throw new KubectlError('-i/--stdin is required for containers with -t/--tty=true');
  if (profile === 'legacy') {
    session.err(
      '--profile=legacy is deprecated and planned to be removed in v1.39. It is recommended to specify other profile, for example "--profile=general".\n',
    );
  }
}

/** Checks for flags that require or exclude others. */
function wrongFlags({ flags }: Session, command: readonly string[]): string | undefined {
  const image = flags.text('image');
  const container = flags.text('container');
  const setsImages = flags.list('set-image').length > 0;
  if (flags.changed('attach') && flags.is('attach') && image === '' && container === '')
    return 'you must specify --container or create a new container using --image in order to attach.';
  if (flags.text('copy-to') !== '') {
    if (image === '' && !setsImages && command.length === 0)
      return 'you must specify --image, --set-image or command arguments.';
    if (command.length > 0 && container === '' && image === '')
      return 'you must specify an existing container or a new image when specifying args.';
  } else {
    if (flags.is('replace')) return '--replace may only be used with --copy-to.';
    if (flags.is('same-node')) return '--same-node may only be used with --copy-to.';
    if (setsImages) return '--set-image may only be used with --copy-to.';
    if (image === '') return 'you must specify --image when not using --copy-to.';
  }
  return image === '' || isImageName(image) ? undefined : `invalid image name "${image}": invalid reference format`;
}

function debugOne(session: Session, info: ResourceInfo, wanted: Wanted): Task<DebugResult> {
  const { kind, group, version } = info.resource;
  if (kind === 'Node') return debugNode(session, info, wanted);
  if (kind !== 'Pod')
    throw new KubectlError(`"${group === '' ? '' : `${group}/`}${version}, Kind=${kind}" not supported by debug`);
  return session.flags.text('copy-to') === '' ? debugWithin(session, info, wanted) : debugCopy(session, info, wanted);
}

function* debugWithin(session: Session, info: ResourceInfo, wanted: Wanted): Task<DebugResult> {
  const { flags } = session;
  const name = containerName(session, info.object);
  const targetContainer = flags.text('target');
  const container = {
    ...profiledContainer(session, name, wanted, 'ephemeral'),
    ...(targetContainer === '' ? {} : { targetContainerName: targetContainer }),
  };
  const present = objects(info.object, 'spec', 'ephemeralContainers');
  const after = withField(info.object, ['spec', 'ephemeralContainers'], [...present, container]);
  const patch = twoWayPatch(info.resource, info.object, after);
  const query = writeQuery(session);
  const pod = yield* patchObject(session, info.resource, info, { ...patch, query, subresource: 'ephemeralcontainers' });
  return { pod, container: name };
}

function* debugCopy(session: Session, info: ResourceInfo, wanted: Wanted): Task<DebugResult> {
  const { flags } = session;
  const { ephemeralContainers: _left, nodeName, ...spec } = record(info.object, 'spec');
  const images = new Map(pairs(flags.list('set-image')));
  const containers = objects(spec, 'containers').map((container) => {
    const image = images.get(text(container, 'name')) ?? images.get('*');
    return image === undefined ? container : { ...container, image };
  });
  const kept = Object.entries(record(info.object, 'metadata')).filter(([field]) =>
    /^(labels|annotations)$/.test(field),
  );
  const copy = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: flags.text('copy-to'), namespace: info.namespace, ...Object.fromEntries(kept) },
    spec: {
      ...spec,
      ...(flags.is('same-node') ? { nodeName } : {}),
      ...(flags.changed('share-processes') ? { shareProcessNamespace: flags.is('share-processes') } : {}),
      containers,
    },
  };
  const given = flags.text('container');
  const existing = containers.find((container) => given !== '' && text(container, 'name') === given);
  const onlyImages = existing === undefined && flags.text('image') === '';
  if (onlyImages && images.size === 0) throw new KubectlError('you must specify image when creating new container');
  const name = onlyImages ? '' : (existing && given) || containerName(session, copy);
  const profile = flags.text('profile');
  const added = profiledContainer(session, name, wanted, 'copy', existing);
  const others = containers.map((container) => (container === existing ? added : container));
  const all = onlyImages || existing !== undefined ? others : [...others, added];
  const changed = { ...copy, spec: { ...copy.spec, containers: all } };
  const pod = yield* created(session, onlyImages ? changed : copyForDebugging(changed, profile, flags));
  if (flags.is('replace')) {
    const path = pathOf(info.resource, info.namespace, info.name);
    yield* session.request({ method: 'DELETE', path, body: { gracePeriodSeconds: 0 } });
  }
  return { pod, container: name };
}

function* debugNode(session: Session, { name: node }: ResourceInfo, wanted: Wanted): Task<DebugResult> {
  const { flags } = session;
  const container = flags.text('container') || 'debugger';
  const profile = flags.text('profile');
  const name = `node-debugger-${node}-${generatedSuffix(`${node}${session.connection.now()}`)}`;
  if (!flags.is('quiet')) session.out(`Creating debugging pod ${name} with container ${container} on node ${node}.\n`);
  const pod = yield* created(session, {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, labels: { 'app.kubernetes.io/managed-by': 'kubectl-debug' } },
    spec: {
      ...onNode(profiledContainer(session, container, wanted, 'node'), profile),
      nodeName: node,
      restartPolicy: 'Never',
      tolerations: [{ operator: 'Exists' }],
    },
  });
  return { pod, container };
}

function* created(session: Session, pod: JsonObject): Task<JsonObject> {
  const path = pathOf(yield* session.mapping('pods'), namespaceOf(pod) || session.namespace);
  return yield* session.object({ method: 'POST', path, body: pod });
}

function* attachWhenRunning(session: Session, pod: JsonObject, container: string): Task<number> {
  const place = { resource: yield* session.mapping('pods'), namespace: namespaceOf(pod), name: nameOf(pod) };
  session.context.onAttach?.(`${place.namespace}/${place.name}`);
  const running = yield* waitFor(session, { ...place, deadlineMs: deadlineAfter(session, 60_000) }, (now) =>
    ['running', 'terminated'].includes(stateOf(now, container)) ? 'done' : 'keep waiting',
  );
  if (running === 'timeout' || running === undefined) throw new KubectlError('timed out waiting for the condition');
  return yield* attachOrLog(session, running, container);
}

/** The name from --container, or a generated one such as `debugger-x7k2p`. */
function containerName(session: Session, pod: JsonObject): string {
  const { flags } = session;
  if (flags.text('container') !== '') return flags.text('container');
  const taken = new Set(containersOf(pod).map((place) => place.name));
  for (let round = 0; ; round++) {
    const name = `debugger-${generatedSuffix(`${text(pod, 'metadata', 'uid')}${nameOf(pod)}${taken.size}`, round)}`;
    if (taken.has(name)) continue;
    if (!flags.is('quiet')) session.out(`Defaulting debug container name to ${name}.\n`);
    return name;
  }
}

function profiledContainer(
  session: Session,
  name: string,
  { command, custom }: Wanted,
  style: DebugStyle,
  existing?: JsonObject,
): JsonObject {
  const container = debugContainer(session, name, command, existing);
  return withCustomProfile(withProfile(container, session.flags.text('profile'), style), custom);
}

/** The container with the fields that the flags set. In a copied pod, an existing container keeps its other fields. */
function debugContainer(
  { flags }: Session,
  name: string,
  command: readonly string[],
  existing: JsonObject = { terminationMessagePolicy: 'File' },
): JsonObject {
  const { args, stdin: _stdin, tty: _tty, ...kept } = existing;
  const env = pairs(flags.list('env')).map(([variable, value]) => ({ name: variable, value }));
  const image = flags.text('image');
  const policy = flags.text('image-pull-policy');
  return {
    ...kept,
    name,
    ...(image === '' ? {} : { image }),
    ...(command.length === 0 && args !== undefined ? { args } : {}),
    ...(command.length === 0 ? {} : flags.is('arguments-only') ? { args: command } : { command }),
    ...(env.length === 0 ? {} : { env }),
    ...(policy === '' ? {} : { imagePullPolicy: policy }),
    ...(flags.is('stdin') ? { stdin: true } : {}),
    ...(flags.is('tty') ? { tty: true } : {}),
  };
}

function pairs(written: readonly string[]): [string, string][] {
  return written.map((each) => [each.slice(0, each.indexOf('=')), each.slice(each.indexOf('=') + 1)]);
}

export const debugCommand: Subcommand = {
  name: 'debug',
  short: 'Create debugging sessions for troubleshooting workloads and nodes',
  usage: 'kubectl debug (POD | TYPE[[.VERSION].GROUP]/NAME) [ -- COMMAND [args...] ] [options]',
  examples: [
    [
      'Add a container with a shell, which sees the processes of the container menu',
      'kubectl debug menu -it --image=busybox --target=menu --profile=general',
    ],
    [
      'Try another image in a copy of a pod',
      'kubectl debug menu --copy-to=menu-test --set-image=menu=nginx:1.29 --profile=general',
    ],
    [
      'Open a shell on a node, with its files in /host',
      'kubectl debug node/node-1 -it --image=busybox --profile=sysadmin',
    ],
  ],
  flags: [
    'arguments-only=false',
    'attach=false',
    "c container=''",
    "copy-to=''",
    "custom=''",
    'env=[]',
    'f filename=[]',
    "image=''",
    "image-pull-policy=''",
    'keep-annotations=false',
    'keep-init-containers=true',
    'keep-labels=false',
    'keep-liveness=false',
    'keep-readiness=false',
    'keep-startup=false',
    "profile='general'",
    'q quiet=false',
    'replace=false',
    'same-node=false',
    'set-image=[]',
    'share-processes=true',
    'i stdin=false',
    "target=''",
    't tty=false',
  ],
  flagHelp: { target: 'Container whose process namespace the debugging container joins.' },
  completes: 'pod',
  run: debug,
};
