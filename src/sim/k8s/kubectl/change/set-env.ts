/**
 * `kubectl set env`.
 * @source staging/src/k8s.io/kubectl/pkg/cmd/set/set_env.go
 */
import { decodeBase64 } from '../../../lib/base64.ts';
import { at, has, objects, record, sortedEntries, text, withField } from '../../../lib/fields.ts';
import type { JsonObject } from '../../../lib/is-record.ts';
import { matchesGlob } from '../../../lib/regex/glob.ts';
import { checkVariable } from '../create/create-data.ts';
import { KubectlError } from '../errors.ts';
import { queryOf, type ResourceInfo, selectAll } from '../resources.ts';
import type { Session } from '../session.ts';
import { FILE_FLAGS, PRINT_FLAGS, type Subcommand } from '../subcommand.ts';
import type { Task } from '../task.ts';
import { changeEach, podSpecPath, withContainers } from './set.ts';

interface Changes {
  readonly set: readonly JsonObject[];
  readonly remove: readonly string[];
}

function* setEnv(session: Session): Task<undefined> {
  const { flags } = session;
  const resources: string[] = [];
  const pairs: string[] = [];
  for (const arg of flags.args) {
    if (arg.includes('=', 1) || arg.endsWith('-')) pairs.push(arg);
    else if (pairs.length > 0) {
      throw new KubectlError(`all resources must be specified before environment changes: ${flags.args.join(' ')}`);
    } else resources.push(arg);
  }
  if (flags.list('filename').length === 0 && resources.length === 0) {
    throw new KubectlError('one or more resources must be specified as <resource> <name> or <resource>/<name>');
  }
  if (flags.is('list') && flags.text('output') !== '') {
    throw new KubectlError('--list and --output may not be specified together');
  }
  if (flags.list('keys').length > 0 && flags.text('from') === '') {
    throw new KubectlError('when specifying --keys, a configmap or secret must be provided with --from');
  }
  const changes = yield* changesOf(session, pairs);
  if (flags.is('list')) return yield* listing(session, resources);
  return yield* changeEach(
    session,
    resources,
    'env updated',
    (info) => changed(session, info, changes),
    'failed to patch env update to pod template: ',
  );
}

function* changesOf(session: Session, pairs: readonly string[]): Task<Changes> {
  const { flags } = session;
  const set: JsonObject[] = [];
  const remove: string[] = [];
  for (const pair of [...flags.list('env'), ...pairs]) {
    const equals = pair.indexOf('=');
    if (pair === '-') set.push(...variablesIn(yield* session.context.readStdin()));
    else if (equals !== -1) {
      checkVariable(pair.slice(0, equals));
      set.push({ name: pair.slice(0, equals), value: pair.slice(equals + 1) });
    } else if (pair.endsWith('-')) remove.push(pair.slice(0, -1));
    else throw new KubectlError(`unknown environment variable: ${pair}`);
  }
  if (remove.some((name) => set.some((each) => text(each, 'name') === name))) {
    throw new KubectlError('can not both modify and remove the same environment variable in the same command');
  }
  const prefix = flags.text('prefix');
  const from = flags.text('from') === '' ? [] : yield* fromSource(session, flags.text('from'));
  const named = [...set, ...from].map((each) =>
    prefix === '' ? each : { ...each, name: prefix + text(each, 'name') },
  );
  return { set: named, remove };
}

/** Parses `A=1` lines; a `#` starts a comment. */
function variablesIn(written: string): JsonObject[] {
  return written.split('\n').flatMap((line) => {
    const [, name, value] = /^([^#=]*)=([^#]*)/.exec(line) ?? [];
    return name === undefined ? [] : [{ name, value: value ?? '' }];
  });
}

/** Variables that refer to every key of a ConfigMap or Secret. */
function* fromSource(session: Session, source: string): Task<JsonObject[]> {
  const [info] = yield* selectAll(session, { args: [source] });
  if (info === undefined || !['Secret', 'ConfigMap'].includes(info.resource.kind))
    throw new KubectlError('unsupported resource specified in --from');
  const reference = info.resource.kind === 'Secret' ? 'secretKeyRef' : 'configMapKeyRef';
  const wanted = session.flags.list('keys');
  return sortedEntries(record(info.object, 'data'))
    .filter(([key]) => wanted.length === 0 || wanted.includes(key))
    .map(([key]) => {
      const name = key.replace(/[^a-zA-Z0-9_]/g, '_').toUpperCase();
      if (name !== key) session.warn(`key ${key} transferred to ${name}`);
      return { name, valueFrom: { [reference]: { name: info.name, key } } };
    });
}

function changed(session: Session, info: ResourceInfo, changes: Changes): JsonObject {
  const pattern = session.flags.text('containers');
  let matched = false;
  const after = withContainers(info.object, (container) => {
    if (!matchesGlob(pattern, text(container, 'name'))) return container;
    matched = true;
    return withEnv(session, container, changes);
  });
  if (!matched) session.warn(`${info.resource.kind}/${info.name} does not have any containers matching "${pattern}"`);
  return after;
}

function withEnv(session: Session, container: JsonObject, { set, remove }: Changes): JsonObject {
  const existing = objects(container, 'env');
  if (!session.flags.is('overwrite')) {
    const clash = set.find((each) =>
      existing.some(
        (other) => text(other, 'name') === text(each, 'name') && text(other, 'value') !== text(each, 'value'),
      ),
    );
    if (clash !== undefined) {
      const held = existing.find((other) => text(other, 'name') === text(clash, 'name'));
      throw new KubectlError(
        `'${text(clash, 'name')}' already has a value (${text(held, 'value')}), and --overwrite is false`,
      );
    }
  }
  const kept = existing.filter((each) => !remove.includes(text(each, 'name')));
  const replaced = kept.map((each) => set.find((other) => text(other, 'name') === text(each, 'name')) ?? each);
  const fresh = set.filter((each) => !kept.some((other) => text(other, 'name') === text(each, 'name')));
  const env = [...replaced, ...fresh];
  return withField(container, ['env'], env.length === 0 ? undefined : env);
}

function* listing(session: Session, resources: readonly string[]): Task<undefined> {
  const infos = yield* selectAll(session, { ...queryOf(session, resources), latest: !session.flags.is('local') });
  for (const info of infos) {
    const spec = at(info.object, ...podSpecPath(info.object));
    for (const container of [...objects(spec, 'containers'), ...objects(spec, 'initContainers')]) {
      if (!matchesGlob(session.flags.text('containers'), text(container, 'name'))) continue;
      session.out(`# ${info.resource.kind} ${info.name}, container ${text(container, 'name')}\n`);
      for (const variable of objects(container, 'env')) session.out(yield* variableLine(session, info, variable));
    }
  }
  return undefined;
}

function* variableLine(session: Session, info: ResourceInfo, variable: JsonObject): Task<string> {
  const name = text(variable, 'name');
  const from = record(variable, 'valueFrom');
  if (!has(variable, 'valueFrom')) return `${name}=${text(variable, 'value')}\n`;
  for (const [field, type] of [
    ['secretKeyRef', 'secret'],
    ['configMapKeyRef', 'configmap'],
  ] as const) {
    if (!has(from, field)) continue;
    const holder = text(from, field, 'name');
    const key = text(from, field, 'key');
    if (!session.flags.is('resolve')) return `# ${name} from ${type} ${holder}, key ${key}\n`;
    const found = yield* session.get(yield* session.mapping(`${type}s`), info.namespace, holder);
    const value = text(found, 'data', key);
    return `${name}=${type === 'secret' ? (decodeBase64(value) ?? '') : value}\n`;
  }
  if (has(from, 'fieldRef')) return `# ${name} from field path ${text(from, 'fieldRef', 'fieldPath')}\n`;
  const { containerName, resource } = record(from, 'resourceFieldRef');
  return `# ${name} from resource field ${containerName === undefined ? '' : `${containerName}/`}${resource}\n`;
}

export const setEnvCommand: Subcommand = {
  name: 'env',
  short: 'Update environment variables on a pod template',
  usage: 'kubectl set env RESOURCE/NAME KEY_1=VAL_1 ... KEY_N=VAL_N [options]',
  examples: [
    ['Add or change a variable', 'kubectl set env deployment/web MODE=live'],
    ['Take all keys of a ConfigMap as variables', 'kubectl set env deployment/web --from=configmap/settings'],
    [
      'Take one key of a Secret, as DB_PASSWORD',
      'kubectl set env deployment/web --from=secret/login --keys=PASSWORD --prefix=DB_',
    ],
    ['Remove a variable', 'kubectl set env deployment/web MODE-'],
    ['Show the variables', 'kubectl set env deployment/web --list'],
  ],
  flags: [
    ...PRINT_FLAGS,
    ...FILE_FLAGS,
    'all=false',
    "c containers='*'",
    "dry-run='none'",
    'e env=[]',
    "field-manager='kubectl-set'",
    "from=''",
    'keys=[]',
    'list=false',
    'local=false',
    'overwrite=true',
    "prefix=''",
    'resolve=false',
    "l selector=''",
    '!record=false',
  ],
  completes: 'resource',
  run: setEnv,
};
