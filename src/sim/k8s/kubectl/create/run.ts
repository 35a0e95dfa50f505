/**
 * `kubectl run`.
 * @source staging/src/k8s.io/kubectl/pkg/cmd/run/run.go
 */

import { nameOf, objects, record, text, withField } from '../../../lib/fields.ts';
import { isRecord, type JsonObject } from '../../../lib/is-record.ts';
import { steadyRegex } from '../../../lib/regex/steady-regex.ts';
import { parseYaml } from '../../../lib/yaml/values.ts';
import { applyMergePatch } from '../../api/patch/patch.ts';
import { dryRunOf, resultPrinter, withCause, withLastAppliedOfGenerated, writeQuery } from '../change/changes.ts';
import { requestDeletion } from '../change/delete.ts';
import { badLocalPatch } from '../change/patch.ts';
import { applyLocally } from '../change/strategic.ts';
import { builtinResource, kindName, pathOf } from '../discovery.ts';
import { KubectlError, RawExit, throwAll, UsageError } from '../errors.ts';
import type { Flags } from '../flags.ts';
import { deadlineAfter, waitFor } from '../read/waiting.ts';
import { collect } from '../resources.ts';
import type { Session } from '../session.ts';
import { PRINT_FLAGS, type Subcommand } from '../subcommand.ts';
import type { Task } from '../task.ts';
import { attachOrLog, printLog } from '../troubleshoot/exec.ts';
import { isFinished, isReady } from '../troubleshoot/target-pod.ts';
import { labelsIn } from './generated-parts.ts';

function* run(session: Session): Task<number> {
  const { flags } = session;
  if (!flags.changed('image')) throw new KubectlError('required flag(s) "image" not set');
  const [name = '', ...args] = flags.args;
  // Values that cannot be parsed are reported before those that do not fit together.
  const generated = podOf(session, name, args);
  const dryRun = dryRunOf(session);
  const print = yield* resultPrinter(session, true);
  checkFlags(session);
  const create = function* (object: JsonObject): Task<JsonObject> {
    return dryRun === 'client' ? withNamespace(session, object) : yield* createObject(session, object);
  };
  const pod = yield* create(overridden(session, generated));
  const created = [pod];
  const failures: KubectlError[] = [];
  if (flags.is('expose')) {
    yield* collect(failures, function* () {
      created.push(yield* create(serviceOf(flags, name)));
    });
  }
  if (!isAttaching(flags)) {
    for (const object of created) print(object, 'created');
    throwAll(failures);
    return 0;
  }
  try {
    return yield* attachAndWait(session, pod);
  } finally {
    if (flags.is('rm')) for (const object of created) yield* remove(session, object);
  }
}

function isAttaching(flags: Flags): boolean {
  return flags.changed('attach') ? flags.is('attach') : flags.is('stdin');
}

const IMAGE_NAME = steadyRegex(/^[a-z0-9]+([._-]*[a-z0-9]+|[:/.][a-zA-Z0-9._-]+|@sha256:[a-f0-9]{64})*$/i);

export function isImageName(name: string): boolean {
  // Only the registry and the tag may have capitals.
  const repository = name.replace(/^[^/]*\//, '').split(/[:@]/)[0] ?? '';
  return IMAGE_NAME.test(name) && repository === repository.toLowerCase();
}

function checkFlags(session: Session): void {
  const { flags } = session;
  const image = flags.text('image');
  const port = flags.text('port');
  if (flags.args.length === 0 || flags.argsBeforeDash === 0) throw new UsageError('NAME is required for run');
  if (image === '') throw new KubectlError('--image is required');
  if (!isImageName(image))
    throw new KubectlError(`invalid image name ${JSON.stringify(image)}: invalid reference format`);
  if (flags.is('tty') && !flags.is('stdin'))
    throw new UsageError('-i/--stdin is required for containers with -t/--tty=true');
  if (flags.is('expose') && port === '') throw new UsageError('--port must be set when exposing a service');
  if (!/^([+-]?\d+)?$/.test(port)) throw new UsageError('--port must be a number');
  if (flags.is('rm') && !isAttaching(flags)) throw new UsageError('--rm should only be used for attached containers');
  if (isAttaching(flags) && dryRunOf(session) !== 'none') {
    throw new UsageError(
      "--dry-run=[server|client] can't be used with attached containers options (--attach, --stdin, or --tty)",
    );
  }
}

const RESTART_POLICIES = ['Always', 'OnFailure', 'Never'];
const PULL_POLICIES = ['Always', 'IfNotPresent', 'Never'];

function restartPolicyOf(flags: Flags): string {
  const policy = checkedPolicy('restart', flags.text('restart'), RESTART_POLICIES);
  return policy || (flags.is('stdin') ? 'OnFailure' : 'Always');
}

function checkedPolicy(what: string, given: string, valid: readonly string[]): string {
  if (given === '' || valid.includes(given)) return given;
  throw new UsageError(`invalid ${what} policy: ${given}, valid values are: ${valid.join(', ')}`);
}

function annotationsOf(flags: Flags): Record<string, string> {
  const pairs = flags.list('annotations');
  const invalid = pairs.filter((each) => each.indexOf('=') < 1);
  if (invalid.length > 0) throw new KubectlError(`invalid annotations format: ${invalid.join(', ')}`);
  return Object.fromEntries(pairs.map((each) => [each.slice(0, each.indexOf('=')), each.slice(each.indexOf('=') + 1)]));
}

function variableIn(pair: string): JsonObject {
  const equals = pair.indexOf('=');
  const name = pair.slice(0, Math.max(equals, 0));
  const value = pair.slice(equals + 1);
  if (!/^[-._a-zA-Z][-._a-zA-Z0-9]*$/.test(name) || name === '.' || name.startsWith('..'))
    throw new KubectlError(`invalid env: ${pair}`);
  return { name, ...(value === '' ? {} : { value }) };
}

function labelsOf(flags: Flags, name: string): Record<string, string> {
  return flags.text('labels') === '' ? { run: name } : labelsIn(flags.text('labels'));
}

/** The pod, with fields in the order of the API's structs. */
function podOf(session: Session, name: string, args: readonly string[]): JsonObject {
  const { flags } = session;
  const annotations = annotationsOf(flags);
  const labels = labelsOf(flags, name);
  const env = flags.list('env').map(variableIn);
  const restartPolicy = restartPolicyOf(flags);
  const policy = checkedPolicy('image pull', flags.text('image-pull-policy'), PULL_POLICIES);
  const port = flags.text('port');
  const interactive = flags.is('stdin');
  const container: JsonObject = {
    name,
    image: flags.text('image'),
    ...(args.length === 0 ? {} : flags.is('command') ? { command: args } : { args }),
    ...(port === '' ? {} : { ports: [{ containerPort: Number(port) }] }),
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
    spec: { containers: [container], restartPolicy, dnsPolicy: 'ClusterFirst' },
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
  if (!session.explicitNamespace) return object;
  // In the API's struct, the namespace follows the name.
  const metadata = { name: nameOf(object), namespace: '', ...record(object, 'metadata') };
  return withField(object, ['metadata'], { ...metadata, namespace: session.namespace });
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

function serviceOf(flags: Flags, name: string): JsonObject {
  const port = Number(flags.text('port'));
  const labels = labelsOf(flags, name);
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name, ...(flags.text('labels') === '' ? {} : { labels }) },
    spec: { ports: [{ protocol: 'TCP', port, targetPort: port }], selector: labels },
    status: { loadBalancer: {} },
  };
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
  const policy = restartPolicyOf(session.flags);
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

function* remove(session: Session, created: JsonObject): Task<void> {
  const resource = builtinResource(created);
  const namespace = text(created, 'metadata', 'namespace') || session.namespace;
  const name = nameOf(created);
  try {
    yield* requestDeletion(
      session,
      { resource, namespace, name },
      { gracePeriod: -1, force: false, cascade: 'Background', dryRun: 'none' },
    );
    if (!session.flags.is('quiet'))
      session.out(`${kindName(resource)} "${name}" deleted from ${namespace} namespace\n`);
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
    'f !filename=[]',
    "k kustomize=''",
    'R recursive=false',
    'annotations=[]',
    'attach=false',
    "cascade='background'",
    'command=false',
    "detach-keys='ctrl-p,ctrl-q'",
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
