/**
 * `kubectl create -f` and the generators of `kubectl create KIND`.
 * @source staging/src/k8s.io/kubectl/pkg/cmd/create
 */

import { namespaceOf, text, withField } from '../../../lib/fields.ts';
import type { JsonObject } from '../../../lib/is-record.ts';
import {
  dryRunOf,
  resultPrinter,
  validationOf,
  withCause,
  withLastApplied,
  withLastAppliedOfGenerated,
  withoutResourceVersion,
  writeQuery,
} from '../change/changes.ts';
import { builtinResource, pathOf } from '../discovery.ts';
import { asOne, KubectlError, throwAll, usageError, withSource } from '../errors.ts';
import { parseManifests } from '../manifest.ts';
import { outputPrinter } from '../output/printers.ts';
import { toYaml } from '../output/yaml.ts';
import { sendRaw } from '../read/raw.ts';
import { collect, queryOf, select } from '../resources.ts';
import type { Session } from '../session.ts';
import { CREATE_FLAGS, FILE_FLAGS, type ObjectGenerator, PRINT_FLAGS, type Subcommand } from '../subcommand.ts';
import { settled, type Task } from '../task.ts';
import {
  configmapGenerator,
  secretDockerRegistryGenerator,
  secretGenericGenerator,
  secretTlsGenerator,
  withContentHash,
} from './create-data.ts';
import {
  namespaceGenerator,
  poddisruptionbudgetGenerator,
  priorityclassGenerator,
  quotaGenerator,
  serviceaccountGenerator,
  serviceClusteripGenerator,
  serviceExternalnameGenerator,
  serviceLoadbalancerGenerator,
  serviceNodeportGenerator,
} from './create-generators.ts';
import { ingressGenerator } from './create-ingress.ts';
import {
  clusterrolebindingGenerator,
  clusterroleGenerator,
  rolebindingGenerator,
  roleGenerator,
} from './create-rbac.ts';
import { cronjobGenerator, deploymentGenerator, jobGenerator } from './create-workloads.ts';

export function* create(session: Session): Task<undefined> {
  const { flags } = session;
  if (flags.args.length > 0) throw usageError(session.command, `Unexpected args: [${flags.args.join(' ')}]`);
  if (flags.list('filename').length === 0) throw new KubectlError('must specify one of -f and -k');
  if (flags.text('raw') !== '') return yield* sendRaw(session, 'POST');
  const dryRun = dryRunOf(session);
  const print = yield* resultPrinter(session);
  const { infos, errors } = yield* select(session, queryOf(session, []));
  const failures: KubectlError[] = [];
  for (const info of infos) {
    yield* collect(failures, function* () {
      let object = flags.is('edit') ? yield* edited(session, info.object) : info.object;
      if (object === undefined) return;
      if (flags.is('save-config')) object = withLastApplied(object);
      object = withCause(session, object);
      if (dryRun !== 'client') object = yield* post(session, object, info.namespace, info.source);
      print(object, 'created', info.resource);
    });
  }
  if (infos.length === 0 && errors.length === 0) throw new KubectlError('no objects passed to create');
  throwAll(failures.length === 0 ? errors : [...failures, ...asOne(errors)]);
  return undefined;
}

/** @returns undefined if the user has cancelled the edit */
function* edited(session: Session, object: JsonObject): Task<JsonObject | undefined> {
  const original = toYaml(object);
  const written = (yield* settled(session.context.edit?.(original, '/tmp/kubectl-edit.yaml'))) ?? original;
  const result = written === original ? undefined : parseManifests(written, 'edited file')[0]?.object;
  if (result === undefined)
    session.err(`Edit cancelled, ${written === original ? 'no changes made' : 'saved file was empty'}.\n`);
  return result;
}

/** Creates an object. The error names the file that it came from. */
export function* post(
  session: Session,
  object: JsonObject,
  namespace: string,
  source: string,
  manager = 'kubectl-create',
): Task<JsonObject> {
  const resource = yield* session.mappingForObject(object, source);
  try {
    return yield* session.object({
      method: 'POST',
      path: pathOf(resource, namespace),
      query: writeQuery(session, { manager, validate: true }),
      body: withoutResourceVersion(object),
    });
  } catch (error) {
    throw withSource(error, 'creating', source);
  }
}

/** Turns a generator into a subcommand of `kubectl create`. */
function generated(generator: ObjectGenerator): Subcommand {
  return { ...generator, run: (session) => createGenerated(session, generator) };
}

function* createGenerated(session: Session, generator: ObjectGenerator): Task<undefined> {
  const { flags } = session;
  for (const required of generator.requiredFlags ?? []) {
    if (!flags.changed(required)) throw new KubectlError(`required flag(s) "${required}" not set`);
  }
  const before = flags.argsBeforeDash === -1 ? flags.args.length : flags.argsBeforeDash;
  if (before !== 1 && !(before === 0 && flags.args.length === 1)) {
    throw usageError(session.command, `exactly one NAME is required, got ${flags.args.slice(0, before).length}`);
  }
  validationOf(session);
  const made = yield* settled(generator.generate(session, flags.args[0] ?? '', flags.args.slice(1)));
  const named = flags.find('append-hash') !== undefined && flags.is('append-hash') ? withContentHash(made) : made;
  const clusterWide = generator.isClusterWide === true;
  const dryRun = dryRunOf(session);
  let object = !clusterWide && session.explicitNamespace ? inNamespace(named, session.namespace) : named;
  if (flags.is('save-config')) object = withLastAppliedOfGenerated(object);
  const print = yield* resultPrinter(session, true);
  if (dryRun !== 'client') {
    const target = clusterWide ? '' : namespaceOf(object) || session.namespace;
    object = yield* posted(session, object, target, generator.failureName ?? '');
  }
  print(object, 'created');
  return undefined;
}

/** Puts the namespace right after the name, in the order of the API's struct. */
function inNamespace(object: JsonObject, namespace: string): JsonObject {
  const { name, ...rest } = typeof object['metadata'] === 'object' ? (object['metadata'] as JsonObject) : {};
  return withField(object, ['metadata'], { name, namespace, ...rest });
}

function* posted(session: Session, object: JsonObject, namespace: string, failureName: string): Task<JsonObject> {
  try {
    return yield* session.object({
      method: 'POST',
      path: pathOf(builtinResource(object), namespace),
      query: writeQuery(session, { manager: 'kubectl-create', validate: true }),
      body: object,
    });
  } catch (error) {
    if (!(error instanceof KubectlError) || failureName === '') throw error;
    throw new KubectlError(`failed to create ${failureName} ${error.message}`);
  }
}

const BOUND_KINDS = ['Node', 'Pod', 'Secret'];

function checkTokenFlags({ flags }: Session, seconds: number, kind: string): void {
  if (seconds < 0) throw new KubectlError('--duration must be greater than or equal to 0');
  if (!Number.isInteger(seconds)) throw new KubectlError('--duration cannot be expressed in units less than seconds');
  for (const flag of ['bound-object-name', 'bound-object-uid']) {
    if (kind === '' && flags.text(flag) !== '') {
      throw new KubectlError(`--${flag} can only be set if --bound-object-kind is provided`);
    }
  }
  if (kind === '') return;
  if (!BOUND_KINDS.includes(kind)) {
    throw new KubectlError(`supported --bound-object-kind values are ${BOUND_KINDS.join(', ')}`);
  }
  if (flags.text('bound-object-name') === '') {
    throw new KubectlError('--bound-object-name is required if --bound-object-kind is provided');
  }
}

/** `kubectl create token`: prints the token itself. */
function* createToken(session: Session): Task<undefined> {
  const { flags } = session;
  if (flags.args.length !== 1)
    throw usageError(session.command, `exactly one NAME is required, got ${flags.args.length}`);
  const seconds = flags.durationMs('duration') / 1000;
  const audiences = flags.list('audience');
  const kind = flags.text('bound-object-kind');
  checkTokenFlags(session, seconds, kind);
  const bound =
    kind === ''
      ? {}
      : {
          boundObjectRef: {
            kind,
            apiVersion: 'v1',
            name: flags.text('bound-object-name'),
            uid: flags.text('bound-object-uid'),
          },
        };
  const spec = {
    ...(audiences.length === 0 ? { audiences: null } : { audiences }),
    ...(seconds === 0 ? {} : { expirationSeconds: seconds }),
    ...bound,
  };
  const printer = yield* outputPrinter(session, { typed: true });
  const resource = yield* session.mapping('serviceaccounts');
  const body = { kind: 'TokenRequest', apiVersion: 'authentication.k8s.io/v1', metadata: {}, spec };
  try {
    const path = pathOf(resource, session.namespace, flags.args[0], 'token');
    const answer = yield* session.object({ method: 'POST', path, body });
    session.out(printer?.(answer) ?? `${text(answer, 'status', 'token')}\n`);
  } catch (error) {
    if (!(error instanceof KubectlError)) throw error;
    throw new KubectlError(`failed to create token: ${error.message}`);
  }
  return undefined;
}

const createSecretCommand: Subcommand = {
  name: 'secret',
  short: 'Create a secret using a specified subcommand',
  usage: 'kubectl create secret (docker-registry | generic | tls) [options]',
  examples: [
    ['Store a password', 'kubectl create secret generic db --from-literal=password=change-me'],
    ['Store a certificate with its key', 'kubectl create secret tls shop-tls --cert=shop.crt --key=shop.key'],
  ],
  subcommands: [
    generated(secretDockerRegistryGenerator),
    generated(secretGenericGenerator),
    generated(secretTlsGenerator),
  ],
};

const createServiceCommand: Subcommand = {
  name: 'service',
  aliases: ['svc'],
  short: 'Create a service using a specified subcommand',
  usage: 'kubectl create service [flags] [options]',
  examples: [
    [
      'Reach the pods with the label app=shop from inside the cluster',
      'kubectl create service clusterip shop --tcp=80:8080',
    ],
    ['Reach them through a port of every node', 'kubectl create service nodeport shop --tcp=80:8080'],
  ],
  subcommands: [
    generated(serviceClusteripGenerator),
    generated(serviceExternalnameGenerator),
    generated(serviceLoadbalancerGenerator),
    generated(serviceNodeportGenerator),
  ],
};

const createTokenCommand: Subcommand = {
  name: 'token',
  short: 'Request a service account token',
  usage: 'kubectl create token SERVICE_ACCOUNT_NAME [options]',
  examples: [
    ['Print a token of the service account robot', 'kubectl create token robot'],
    [
      'Print one that lasts two hours and is meant for another service',
      'kubectl create token robot --duration=2h --audience=vault',
    ],
    [
      'Print one that is valid only while a Secret exists',
      'kubectl create token robot --bound-object-kind=Secret --bound-object-name=login',
    ],
  ],
  flags: [
    ...PRINT_FLAGS,
    'audience=[]',
    "bound-object-kind=''",
    "bound-object-name=''",
    "bound-object-uid=''",
    'duration=0s',
  ],
  run: createToken,
};

export const createCommand: Subcommand = {
  name: 'create',
  short: 'Create a resource from a file or from stdin',
  usage: 'kubectl create -f FILENAME [options]',
  examples: [
    ['Create the objects of a manifest', 'kubectl create -f cache.yaml'],
    [
      'Write a manifest to edit, and create nothing',
      'kubectl create deployment shop --image=nginx --dry-run=client -o yaml > shop.yaml',
    ],
  ],
  flags: [
    ...PRINT_FLAGS,
    ...FILE_FLAGS,
    ...CREATE_FLAGS,
    'edit=false',
    "raw=''",
    "l selector=''",
    'windows-line-endings=false',
    '!record=false',
  ],
  run: create,
  subcommands: [
    generated(clusterroleGenerator),
    generated(clusterrolebindingGenerator),
    generated(configmapGenerator),
    generated(cronjobGenerator),
    generated(deploymentGenerator),
    generated(ingressGenerator),
    generated(jobGenerator),
    generated(namespaceGenerator),
    generated(poddisruptionbudgetGenerator),
    generated(priorityclassGenerator),
    generated(quotaGenerator),
    generated(roleGenerator),
    generated(rolebindingGenerator),
    createSecretCommand,
    createServiceCommand,
    generated(serviceaccountGenerator),
    createTokenCommand,
  ],
};
