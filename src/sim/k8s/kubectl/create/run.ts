/**
 * `kubectl run`.
 * @source staging/src/k8s.io/kubectl/pkg/cmd/run/run.go, pkg/generate/versioned/run.go
 */

import { nameOf, objects, record, text, withField } from '../../../lib/fields.ts';
import { isRecord, type JsonObject } from '../../../lib/is-record.ts';
import { steadyRegex } from '../../../lib/regex/steady-regex.ts';
import { parseYaml } from '../../../lib/yaml/values.ts';
import { applyMergePatch } from '../../api/patch/patch.ts';
import {
  dryRunOf,
  type ResultPrinter,
  resultPrinter,
  withCause,
  withLastAppliedOfGenerated,
  writeQuery,
} from '../change/changes.ts';
import { requestDeletion } from '../change/delete.ts';
import { badLocalPatch } from '../change/patch.ts';
import { applyLocally } from '../change/strategic.ts';
import { builtinResource, pathOf } from '../discovery.ts';
import { KubectlError, RawExit, usageError } from '../errors.ts';
import { deadlineAfter, waitDeleted, waitFor } from '../read/waiting.ts';
import type { Session } from '../session.ts';
import { FILE_FLAGS, PRINT_FLAGS, type Subcommand } from '../subcommand.ts';
import type { Task } from '../task.ts';
import { attachOrLog, printLog } from '../troubleshoot/exec.ts';
import { isFinished, isReady } from '../troubleshoot/target-pod.ts';
import { atoi } from './create-generators.ts';
import { labelsIn } from './generated-parts.ts';

function* run(session: Session): Task<number> {
  const { flags } = session;
  if (!flags.changed('image')) throw new KubectlError('required flag(s) "image" not set');
  const [name, ...args] = flags.args;
  if (name === undefined || flags.argsBeforeDash === 0) throw usageError(session.command, 'NAME is required for run');
  checkFlags(session);
  const attaching =
    flags.is('attach') ||
    (flags.is('stdin') && !flags.changed('attach')) ||
    (flags.is('tty') && !flags.changed('attach'));
  const dryRun = dryRunOf(session);
  if (flags.is('rm') && !attaching)
    throw usageError(session.command, '--rm should only be used for attached containers');
  if (attaching && dryRun !== 'none') {
    throw usageError(
      session.command,
      "--dry-run=[server|client] can't be used with attached containers options (--attach, --stdin, or --tty)",
    );
  }
  const pod = overridden(session, podOf(session, name, args));
  const print = yield* resultPrinter(session, true);
  if (flags.is('expose')) yield* exposePod(session, name, print);
  const created = dryRun === 'client' ? withNamespace(session, pod) : yield* createObject(session, pod);
  if (!attaching) {
    print(created, 'created');
    return 0;
  }
  try {
    return yield* attachAndWait(session, created);
  } finally {
    if (flags.is('rm')) yield* removePod(session, created);
  }
}

const IMAGE_NAME = steadyRegex(/^[a-z0-9]+([._-]*[a-z0-9]+|[:/.][a-zA-Z0-9._-]+|@sha256:[a-f0-9]{64})*$/i);

export function isImageName(name: string): boolean {
  return IMAGE_NAME.test(name) && !/^[^/]*[A-Z][^/:]*$/.test(name);
}

function checkFlags(session: Session): void {
  const { flags } = session;
  const wrong = (message: string): KubectlError => usageError(session.command, message);
  if (flags.text('image') === '') throw new KubectlError('--image is required');
  if (!isImageName(flags.text('image')))
    throw new KubectlError(`Invalid image name ${JSON.stringify(flags.text('image'))}: invalid reference format`);
  if (flags.is('tty') && !flags.is('stdin')) throw wrong('-i/--stdin is required for containers with -t/--tty=true');
  if (flags.is('expose') && flags.text('port') === '') throw wrong('--port must be set when exposing a service');
  if (!['Always', 'OnFailure', 'Never', ''].includes(flags.text('restart')))
    throw wrong(`invalid restart policy: ${flags.text('restart')}`);
  if (!['', 'Always', 'IfNotPresent', 'Never'].includes(flags.text('image-pull-policy'))) {
    throw wrong(`invalid image pull policy: ${flags.text('image-pull-policy')}`);
  }
}

/** The pod, with fields in the order of the API's structs. */
function podOf(session: Session, name: string, args: readonly string[]): JsonObject {
  const { flags } = session;
  const labels = flags.text('labels') === '' ? { run: name } : labelsIn(flags.text('labels'));
  const annotations = Object.fromEntries(
    flags.list('annotations').map((each) => [each.slice(0, each.indexOf('=')), each.slice(each.indexOf('=') + 1)]),
  );
  const port = flags.text('port');
  const env = flags.list('env').map((each) => {
    const equals = each.indexOf('=');
    if (equals === -1) throw new KubectlError(`invalid env: ${each}`);
    return { name: each.slice(0, equals), value: each.slice(equals + 1) };
  });
  const policy = flags.text('image-pull-policy');
  const interactive = flags.is('stdin');
  const container: JsonObject = {
    name,
    image: flags.text('image'),
    ...(args.length === 0 ? {} : flags.is('command') ? { command: args } : { args }),
    ...(port === '' ? {} : { ports: [{ containerPort: atoi(port) }] }),
    ...(env.length === 0 ? {} : { env }),
    resources: {},
    ...(policy === '' ? {} : { imagePullPolicy: policy }),
    ...(flags.is('privileged') ? { securityContext: { privileged: true } } : {}),
    ...(interactive ? { stdin: true } : {}),
    ...(interactive && !flags.is('leave-stdin-open') ? { stdinOnce: true } : {}),
    ...(flags.is('tty') ? { tty: true } : {}),
  };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, labels, ...(Object.keys(annotations).length === 0 ? {} : { annotations }) },
    spec: { containers: [container], restartPolicy: flags.text('restart') || 'Always', dnsPolicy: 'ClusterFirst' },
    status: {},
  };
}

/** Merges --overrides into an object, with the strategy of --override-type. */
export function overridden(session: Session, object: JsonObject): JsonObject {
  const written = session.flags.text('overrides');
  if (written === '') return object;
  const type = session.flags.text('override-type');
  if (type !== 'merge' && type !== 'strategic' && type !== 'json')
    throw new KubectlError(`invalid override type: ${type}`);
  let patch: unknown;
  try {
    patch = parseYaml(written);
  } catch {
    throw badLocalPatch(type, written);
  }
  if (type === 'merge') {
    const merged = applyMergePatch(object, patch);
    return isRecord(merged) ? merged : object;
  }
  return applyLocally(builtinResource(object), object, type, patch);
}

function withNamespace(session: Session, object: JsonObject): JsonObject {
  return session.explicitNamespace ? withField(object, ['metadata', 'namespace'], session.namespace) : object;
}

export function* createObject(session: Session, object: JsonObject): Task<JsonObject> {
  const body = withCause(session, session.flags.is('save-config') ? withLastAppliedOfGenerated(object) : object);
  const namespace = text(object, 'metadata', 'namespace') || session.namespace;
  return yield* session.object({
    method: 'POST',
    path: pathOf(builtinResource(object), namespace),
    query: writeQuery(session),
    body,
  });
}

function* exposePod(session: Session, name: string, print: ResultPrinter): Task<void> {
  const port = Number(session.flags.text('port'));
  const labels = session.flags.text('labels') === '' ? { run: name } : labelsIn(session.flags.text('labels'));
  const own = session.flags.text('labels') === '' ? {} : { labels };
  const service: JsonObject = {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name, ...own },
    spec: { ports: [{ protocol: 'TCP', port, targetPort: port }], selector: labels },
    status: { loadBalancer: {} },
  };
  print(
    dryRunOf(session) === 'client' ? withNamespace(session, service) : yield* createObject(session, service),
    'created',
  );
  // The real kubectl prints an additional `---` here.
  if (session.flags.text('output') === 'yaml') session.out('---\n');
}

function* attachAndWait(session: Session, created: JsonObject): Task<number> {
  const resource = yield* session.mapping('pods');
  const namespace = text(created, 'metadata', 'namespace') || session.namespace;
  const name = nameOf(created);
  session.context.onAttach?.(`${namespace}/${name}`);
  const deadlineMs = deadlineAfter(session, session.flags.durationMs('pod-running-timeout'));
  const waiter = { resource, namespace, name, deadlineMs };
  const ready = yield* waitFor(session, waiter, (pod) => {
    // The real kubectl builds this error itself, without the name.
    if (pod === undefined) throw new RawExit('Error from server (NotFound): pods "" not found');
    return isFinished(pod) || (text(pod, 'status', 'phase') === 'Running' && isReady(pod)) ? 'done' : 'keep waiting';
  });
  if (ready === 'timeout' || ready === undefined) throw new KubectlError('timed out waiting for the condition');
  const container = text(objects(ready, 'spec', 'containers')[0], 'name');
  yield* printLog(session, ready, container);
  if (!isFinished(ready)) yield* attachOrLog(session, ready, container);
  const policy = session.flags.text('restart');
  if (session.flags.is('leave-stdin-open') || (policy !== 'Never' && policy !== 'OnFailure')) return 0;
  const ended = yield* waitFor(
    session,
    { ...waiter, deadlineMs: deadlineAfter(session, session.flags.durationMs('pod-running-timeout')) },
    (pod) => {
      const phase = text(pod, 'status', 'phase');
      return pod === undefined || phase === 'Succeeded' || (policy === 'Never' && phase === 'Failed')
        ? 'done'
        : 'keep waiting';
    },
  );
  if (ended === 'timeout') throw new KubectlError('timed out waiting for the condition');
  return exitStatus(ended, namespace, name);
}

function exitStatus(pod: JsonObject | undefined, namespace: string, name: string): number {
  if (pod === undefined || text(pod, 'status', 'phase') === 'Succeeded') return 0;
  const state = record(objects(pod, 'status', 'containerStatuses')[0], 'state', 'terminated');
  const code = Number(state['exitCode'] ?? 0);
  if (code === 0) throw new KubectlError(`pod ${namespace}/${name} failed with unknown exit code`);
  throw new RawExit(`pod ${namespace}/${name} terminated (${text(state, 'reason')})\n${text(state, 'message')}`, code);
}

function* removePod(session: Session, created: JsonObject): Task<void> {
  const resource = yield* session.mapping('pods');
  const namespace = text(created, 'metadata', 'namespace') || session.namespace;
  const name = nameOf(created);
  try {
    const uid = yield* requestDeletion(
      session,
      { resource, namespace, name },
      { gracePeriod: -1, force: false, cascade: 'Background', dryRun: 'none' },
    );
    if (!session.flags.is('quiet')) session.out(`pod "${name}" deleted from ${namespace} namespace\n`);
    if (session.flags.is('wait'))
      yield* waitDeleted(session, { resource, namespace, name, deadlineMs: deadlineAfter(session, 0) }, uid);
  } catch (error) {
    if (!(error instanceof KubectlError)) throw error;
  }
}

export const runCommand: Subcommand = {
  name: 'run',
  short: 'Run a particular image on the cluster',
  usage:
    'kubectl run NAME --image=image [--env="key=value"] [--port=port] [--dry-run=server|client] [--overrides=inline-json] [--command] -- [COMMAND] [args...] [options]',
  examples: [
    [
      'Start one pod with a port, labels and a variable',
      'kubectl run shop --image=nginx --port=80 --labels=app=shop,tier=front --env=MODE=test',
    ],
    [
      'Write a manifest to edit, and create nothing',
      'kubectl run shop --image=nginx --dry-run=client -o yaml > shop.yaml',
    ],
    [
      'Replace the entrypoint; without --command, the words are its arguments',
      'kubectl run idle --image=busybox --command -- sleep 3600',
    ],
    [
      'Test a Service from a pod that is deleted afterwards',
      'kubectl run probe --image=busybox --rm -i --restart=Never -- wget -qO- -T 2 web',
    ],
    ['Open a shell in a temporary pod', 'kubectl run probe --image=busybox --rm -it --restart=Never -- sh'],
    ['Start a pod together with a Service', 'kubectl run shop --image=nginx --port=80 --expose'],
  ],
  flags: [
    ...PRINT_FLAGS,
    ...FILE_FLAGS,
    'annotations=[]',
    'attach=false',
    "cascade='background'",
    'command=false',
    "dry-run='none'",
    'env=[]',
    'expose=false',
    "field-manager='kubectl-run'",
    'force=false',
    'grace-period=-1',
    "image=''",
    "image-pull-policy=''",
    "l labels=''",
    'leave-stdin-open=false',
    "override-type='merge'",
    "overrides=''",
    'pod-running-timeout=1m0s',
    "port=''",
    'privileged=false',
    'q quiet=false',
    "restart='Always'",
    'rm=false',
    'save-config=false',
    'i stdin=false',
    'timeout=0s',
    't tty=false',
    'wait=false',
    '!record=false',
  ],
  flagHelp: {
    command: 'Take what follows -- as the command, not as its arguments.',
    expose: 'Also make a ClusterIP service for the pod. Needs --port.',
    rm: 'Delete the pod after it exits. Only with --attach or --stdin.',
  },
  flagValues: { restart: ['Always', 'Never', 'OnFailure'] },
  run,
};
