/**
 * `kubectl config`: reads and writes the kubeconfig file without contacting a server.
 * @source staging/src/k8s.io/kubectl/pkg/cmd/config
 */
import { encodeBase64 } from '../../../lib/base64.ts';
import { compareText, objects, record, text, withField } from '../../../lib/fields.ts';
import { isRecord, type JsonObject } from '../../../lib/is-record.ts';
import { alignTabs } from '../../../lib/tabwriter.ts';
import { ErrorWithHelp, KubectlError, throwAll, UsageError, usageError } from '../errors.ts';
import { outputPrinter } from '../output/printers.ts';
import { toYaml } from '../output/yaml.ts';
import { resolvePath } from '../paths.ts';
import type { Session } from '../session.ts';
import type { Subcommand } from '../subcommand.ts';
import type { Task } from '../task.ts';
import { saveKubeconfig } from './kubeconfig.ts';

type ListName = 'contexts' | 'clusters' | 'users';

const fieldOf: Readonly<Record<ListName, string>> = { contexts: 'context', clusters: 'cluster', users: 'user' };

/** Without the obsolete `preferences` field. */
function configOf({ kubeconfig }: Session): JsonObject {
  const { preferences: _none, ...config } = kubeconfig.config;
  return config;
}

function* save(session: Session, config: JsonObject): Task<void> {
  yield* saveKubeconfig(session.context, { ...session.kubeconfig, config });
}

function names(config: JsonObject, list: ListName): string[] {
  return objects(config, list)
    .map((entry) => text(entry, 'name'))
    .sort(compareText);
}

function entryOf(config: JsonObject, list: ListName, name: string): JsonObject | undefined {
  const entry = objects(config, list).find((each) => text(each, 'name') === name);
  return entry === undefined ? undefined : record(entry, fieldOf[list]);
}

function withEntry(config: JsonObject, list: ListName, name: string, value: JsonObject | undefined): JsonObject {
  const others = objects(config, list).filter((each) => text(each, 'name') !== name);
  const all = value === undefined ? others : [...others, { name, [fieldOf[list]]: value }];
  return { ...config, [list]: all.sort((a, b) => compareText(text(a, 'name'), text(b, 'name'))) };
}

function oneArgument(session: Session): string {
  const [name, ...more] = session.flags.args;
  if (name === undefined || more.length > 0) throw wrongArguments(session);
  return name;
}

function wrongArguments(session: Session): KubectlError {
  return new ErrorWithHelp(`Unexpected args: [${session.flags.args.join(' ')}]`);
}

function currentContext(session: Session): undefined {
  const name = text(configOf(session), 'current-context');
  if (name === '') throw new KubectlError('current-context is not set');
  session.out(`${name}\n`);
  return undefined;
}

function* useContext(session: Session): Task<undefined> {
  const name = oneArgument(session);
  if (entryOf(configOf(session), 'contexts', name) === undefined)
    throw new KubectlError(`no context exists with the name: "${name}"`);
  yield* save(session, { ...configOf(session), 'current-context': name });
  session.out(`Switched to context "${name}".\n`);
  return undefined;
}

function getContexts(session: Session): undefined {
  const { flags } = session;
  const config = configOf(session);
  const wanted = flags.args.length === 0 ? names(config, 'contexts') : flags.args;
  const current = text(config, 'current-context');
  const rows: string[] = [];
  const failures: KubectlError[] = [];
  const output = flags.text('output');
  const onlyNames = output === 'name';
  if (!onlyNames && output !== '') {
    const reset = 'resetting to default output format';
    throw new UsageError(`--output ${output} is not available in kubectl config get-contexts; ${reset}`);
  }
  if (!onlyNames && !flags.is('no-headers')) rows.push('CURRENT\tNAME\tCLUSTER\tAUTHINFO\tNAMESPACE');
  for (const name of wanted) {
    const entry = entryOf(config, 'contexts', name);
    if (entry === undefined) failures.push(new KubectlError(`context ${name} not found`));
    else if (onlyNames) rows.push(name);
    else
      rows.push(
        [name === current ? '*' : '', name, text(entry, 'cluster'), text(entry, 'user'), text(entry, 'namespace')].join(
          '\t',
        ),
      );
  }
  if (rows.length > 0) session.out(`${alignTabs(rows.join('\n'))}\n`);
  throwAll(failures);
  return undefined;
}

function listNames(session: Session, list: ListName): undefined {
  session.out(`${['NAME', ...names(configOf(session), list)].join('\n')}\n`);
  return undefined;
}

const getClusters = (session: Session): undefined => listNames(session, 'clusters');
const getUsers = (session: Session): undefined => listNames(session, 'users');

function* setContext(session: Session): Task<undefined> {
  const { flags } = session;
  const config = configOf(session);
  const name = flags.is('current') ? text(config, 'current-context') : (flags.args[0] ?? '');
  if (flags.is('current') && flags.args.length > 0)
    throw new UsageError('you cannot specify both a context name and --current');
  if (flags.is('current') && name === '') throw new KubectlError('no current context is set');
  if (name === '') throw new UsageError('you must specify a non-empty context name or --current');
  const existing = entryOf(config, 'contexts', name);
  const complete = { cluster: '', user: '', ...existing, ...given(session, ['cluster', 'user', 'namespace']) };
  yield* save(session, withEntry(config, 'contexts', name, complete));
  session.out(`Context "${name}" ${existing === undefined ? 'created' : 'modified'}.\n`);
  return undefined;
}

/** Values of the flags that have the same name as a field. */
function given({ flags }: Session, fields: readonly string[]): JsonObject {
  return Object.fromEntries(fields.filter((each) => flags.changed(each)).map((each) => [each, flags.text(each)]));
}

/** The file's path or its embedded content; the other field is removed. Undefined fields are not written. */
function* embedded(session: Session, flag: string): Task<JsonObject> {
  const { flags } = session;
  if (!flags.changed(flag)) return {};
  const path = flags.text(flag);
  const resolved = resolvePath(session.context, path);
  if (!flags.is('embed-certs')) return { [flag]: resolved, [`${flag}-data`]: undefined };
  if (!(yield* session.context.fs.exists(resolved))) {
    throw new KubectlError(`could not stat ${flag} file ${path}: stat ${path}: no such file or directory`);
  }
  return { [`${flag}-data`]: encodeBase64(yield* session.context.fs.readFile(resolved)), [flag]: undefined };
}

function* setCluster(session: Session): Task<undefined> {
  const { flags } = session;
  const name = oneArgument(session);
  const config = configOf(session);
  const insecure = 'insecure-skip-tls-verify';
  const authority = 'certificate-authority';
  if (flags.is(insecure) && flags.text(authority) !== '')
    throw new UsageError('you cannot specify a certificate authority and insecure mode at the same time');
  if (flags.is('embed-certs') && flags.text(authority) === '')
    throw new UsageError(`you must specify a --${authority} to embed`);
  const value: JsonObject = {
    server: '',
    ...entryOf(config, 'clusters', name),
    ...(flags.changed('server') && { 'tls-server-name': undefined }),
    ...given(session, ['server', 'tls-server-name', 'proxy-url']),
    ...(flags.changed(insecure) && { [insecure]: flags.is(insecure) || undefined }),
    ...(flags.is(insecure) && { [authority]: undefined, [`${authority}-data`]: undefined }),
    ...(flags.changed(authority) && { [insecure]: undefined }),
    ...(yield* embedded(session, authority)),
  };
  yield* save(session, withEntry(config, 'clusters', name, serializable(value)));
  session.out(`Cluster "${name}" set.\n`);
  return undefined;
}

function serializable(value: JsonObject): JsonObject {
  return Object.fromEntries(Object.entries(value).filter(([, each]) => each !== undefined));
}

function* setCredentials(session: Session): Task<undefined> {
  const { flags } = session;
  const name = oneArgument(session);
  const config = configOf(session);
  const hasToken = flags.text('token') !== '';
  const hasPassword = flags.text('username') !== '' || flags.text('password') !== '';
  if (hasToken && hasPassword) {
    const conflicting = '--token, --username/--password';
    throw new UsageError(`you cannot specify more than one authentication method at the same time: ${conflicting}`);
  }
  const user = entryOf(config, 'users', name) ?? {};
  const value: JsonObject = {
    ...user,
    ...(yield* embedded(session, 'client-certificate')),
    ...(yield* embedded(session, 'client-key')),
    ...(hasToken && { username: undefined, password: undefined }),
    ...(hasPassword && { token: undefined }),
    ...given(session, ['token', 'username', 'password']),
    'auth-provider': authProvider(session, user['auth-provider']),
    exec: execPlugin(session, user['exec']),
  };
  yield* save(session, withEntry(config, 'users', name, serializable(value)));
  session.out(`User "${name}" set.\n`);
  return undefined;
}

function authProvider(session: Session, known: unknown): JsonObject | undefined {
  const { flags } = session;
  const { set, removed } = pairsOf(session, 'auth-provider-arg');
  const name = flags.text('auth-provider') || text(known, 'name');
  if (name === '') return undefined;
  const before = name === text(known, 'name') ? record(known, 'config') : {};
  const config = Object.entries({ ...before, ...set }).filter(([key]) => !removed.includes(key));
  return { config: config.length === 0 ? null : Object.fromEntries(config), name };
}

const interactiveModes = ['IfAvailable', 'Never', 'Always'];

/** Undefined without a command; the other --exec flags then have no effect. */
function execPlugin(session: Session, known: unknown): JsonObject | undefined {
  const { flags } = session;
  const { set, removed } = pairsOf(session, 'exec-env');
  const mode = flags.text('exec-interactive-mode');
  if (mode !== '' && !interactiveModes.includes(mode))
    throw new UsageError(`invalid interactive mode type, can be only ${interactiveModes.join(', ')}`);
  const command = flags.text('exec-command') || text(known, 'command');
  if (command === '') return undefined;
  const exec = isRecord(known) ? known : {};
  const args = flags.changed('exec-command') ? null : (exec['args'] ?? null);
  const kept = objects(exec, 'env').filter(({ name }) => !removed.includes(String(name)) && !(String(name) in set));
  const env = [...kept, ...Object.entries(set).map(([name, value]) => ({ name, value }))];
  const provides = 'exec-provide-cluster-info';
  return serializable({
    ...exec,
    apiVersion: flags.text('exec-api-version') || exec['apiVersion'],
    args: flags.changed('exec-arg') ? flags.list('exec-arg') : args,
    command,
    env: env.length === 0 ? null : env,
    interactiveMode: mode || exec['interactiveMode'],
    provideClusterInfo: flags.changed(provides) ? flags.is(provides) : exec['provideClusterInfo'] === true,
  });
}

/** `KEY=VALUE` sets, `KEY-` removes. */
function pairsOf(session: Session, flag: string): { set: Record<string, string>; removed: string[] } {
  const set: Record<string, string> = {};
  const removed: string[] = [];
  for (const pair of session.flags.list(flag)) {
    const equals = pair.indexOf('=');
    if (equals > 0) set[pair.slice(0, equals)] = pair.slice(equals + 1);
    else if (equals < 0 && pair.length > 1 && pair.endsWith('-')) removed.push(pair.slice(0, -1));
    else throw new ErrorWithHelp(`invalid ${flag} format: ${pair}`);
  }
  return { set, removed };
}

function* deleteContext(session: Session): Task<undefined> {
  if (session.flags.args[0] === text(configOf(session), 'current-context')) {
    session.err(
      'warning: this removed your active context, use "kubectl config use-context" to select a different one\n',
    );
  }
  return yield* remove(session, 'contexts', 'context');
}

function* deleteCluster(session: Session): Task<undefined> {
  return yield* remove(session, 'clusters', 'cluster');
}

function* deleteUser(session: Session): Task<undefined> {
  if (session.flags.args.length === 0) throw usageError(session.command, 'user to delete is required');
  return yield* remove(session, 'users', 'user');
}

function* remove(session: Session, list: ListName, word: string): Task<undefined> {
  const name = oneArgument(session);
  const config = configOf(session);
  const { path } = session.kubeconfig;
  if (entryOf(config, list, name) === undefined)
    throw new KubectlError(`cannot delete ${word} ${name}, not in ${path}`);
  yield* save(session, withEntry(config, list, name, undefined));
  session.out(`deleted ${word} ${name} from ${path}\n`);
  return undefined;
}

function* renameContext(session: Session): Task<undefined> {
  const [from, to, ...more] = session.flags.args;
  if (from === undefined || to === undefined || more.length > 0) throw wrongArguments(session);
  const config = configOf(session);
  const { path } = session.kubeconfig;
  const entry = entryOf(config, 'contexts', from);
  if (entry === undefined) throw new KubectlError(`cannot rename the context "${from}", it's not in ${path}`);
  if (entryOf(config, 'contexts', to) !== undefined) {
    throw new KubectlError(`cannot rename the context "${from}", the context "${to}" already exists in ${path}`);
  }
  const renamed = withEntry(withEntry(config, 'contexts', from, undefined), 'contexts', to, entry);
  const current = text(config, 'current-context') === from ? to : text(config, 'current-context');
  yield* save(session, { ...renamed, 'current-context': current });
  session.out(`Context "${from}" renamed to "${to}".\n`);
  return undefined;
}

/** `contexts.NAME.namespace`, `clusters.NAME.server`, `current-context`. */
function* setProperty(session: Session): Task<undefined> {
  const [property, value, ...more] = session.flags.args;
  if (property === undefined || value === undefined || more.length > 0) throw wrongArguments(session);
  yield* save(session, changedProperty(session, property, value));
  session.out(`Property "${property}" set.\n`);
  return undefined;
}

function* unsetProperty(session: Session): Task<undefined> {
  const property = oneArgument(session);
  yield* save(session, changedProperty(session, property, undefined));
  session.out(`Property "${property}" unset.\n`);
  return undefined;
}

const properties = [
  'apiVersion',
  'kind',
  'preferences',
  'clusters',
  'users',
  'contexts',
  'current-context',
  'extensions',
];

function changedProperty(session: Session, property: string, value: string | undefined): JsonObject {
  const config = configOf(session);
  const [first = '', ...rest] = property.split('.');
  if (!properties.includes(first)) throw new KubectlError(`unable to parse ${property} after [] at api.Config`);
  if (first !== 'contexts' && first !== 'clusters' && first !== 'users') return { ...config, [first]: value ?? '' };
  if (rest.length === 0 && value === undefined) return { ...config, [first]: null };
  const entries = names(config, first);
  const joined = rest.join('.');
  const name = entries.find((each) => joined === each || joined.startsWith(`${each}.`)) ?? rest[0] ?? '';
  const field = joined.slice(name.length + 1);
  if (field === '')
    return withEntry(config, first, name, value === undefined ? undefined : (entryOf(config, first, name) ?? {}));
  const entry = entryOf(config, first, name) ?? {};
  if (value === undefined && entryOf(config, first, name) === undefined) return config;
  return withEntry(config, first, name, withField(entry, [field], value && valueFor(session, field, value)));
}

/** Values are strings, except for two booleans and base64 data. */
function valueFor({ flags }: Session, field: string, serializable: string): string | boolean {
  if (field.endsWith('-data') && flags.is('set-raw-bytes')) return encodeBase64(serializable);
  if (field !== 'insecure-skip-tls-verify' && field !== 'disable-compression') return serializable;
  if (/^(0|1|[tf]|true|false)$/i.test(serializable)) return /^[1t]/i.test(serializable);
  throw new KubectlError(`strconv.ParseBool: parsing ${JSON.stringify(serializable)}: invalid syntax`);
}

function* view(session: Session): Task<undefined> {
  const { flags } = session;
  if (flags.args.length > 0) throw usageError(session.command, `unexpected arguments: [${flags.args.join(' ')}]`);
  if (!flags.is('merge') && flags.text('kubeconfig') === '')
    throw new UsageError('if merge==false a precise file must be specified');
  const chosen = flags.is('minify') ? minified(session) : configOf(session);
  const whole = flags.is('flatten') ? yield* flattened(session, chosen) : chosen;
  const shown = flags.is('raw') || flags.is('flatten') ? whole : redacted(whole);
  const output = flags.text('output');
  const printer = output === 'yaml' ? undefined : yield* outputPrinter(session);
  session.out(printer === undefined ? toYaml(shown) : printer(shown));
  return undefined;
}

/** Replaces file paths by the content of the files. */
function* flattened({ context }: Session, config: JsonObject): Task<JsonObject> {
  const withContent = function* (entry: JsonObject, names: readonly string[]): Task<JsonObject> {
    const whole: JsonObject = { ...entry };
    for (const name of names) {
      const path = text(entry, name);
      if (path === '') continue;
      const resolved = resolvePath(context, path);
      if (!(yield* context.fs.exists(resolved))) throw new KubectlError(`open ${resolved}: no such file or directory`);
      delete whole[name];
      whole[`${name}-data`] = encodeBase64(yield* context.fs.readFile(resolved));
    }
    return whole;
  };
  let whole = config;
  for (const [list, files] of [
    ['clusters', ['certificate-authority']],
    ['users', ['client-certificate', 'client-key']],
  ] as const)
    for (const name of names(config, list))
      whole = withEntry(whole, list, name, yield* withContent(entryOf(config, list, name) ?? {}, files));
  return whole;
}

function minified(session: Session): JsonObject {
  const config = configOf(session);
  const name = session.choice.contextName;
  const entry = entryOf(config, 'contexts', name);
  if (name === '') throw new KubectlError('current-context must exist in order to minify');
  if (entry === undefined) throw new KubectlError(`cannot locate context ${name}`);
  const only = (list: ListName, wanted: string): JsonObject[] =>
    objects(config, list).filter((each) => text(each, 'name') === wanted);
  return {
    ...config,
    'current-context': name,
    contexts: only('contexts', name),
    clusters: orNull(only('clusters', text(entry, 'cluster'))),
    users: orNull(only('users', text(entry, 'user'))),
  };
}

const orNull = (list: readonly JsonObject[]): readonly JsonObject[] | null => (list.length === 0 ? null : list);

/** Hides certificates and secrets. */
function redacted(value: JsonObject): JsonObject {
  const hidden: JsonObject = {};
  for (const [key, each] of Object.entries(value)) {
    if (key === 'certificate-authority-data' || key === 'client-certificate-data' || key === 'client-key-data')
      hidden[key] = 'DATA+OMITTED';
    else if (key === 'token' || key === 'password') hidden[key] = 'REDACTED';
    else if (Array.isArray(each)) hidden[key] = each.map((item) => (isRecord(item) ? redacted(item) : item));
    else hidden[key] = isRecord(each) ? redacted(each) : each;
  }
  return hidden;
}

const configCurrentContextCommand: Subcommand = {
  name: 'current-context',
  short: 'Display the current-context',
  usage: 'kubectl config current-context [flags] [options]',
  examples: [['Print the name of the context in use', 'kubectl config current-context']],
  run: currentContext,
};

const configDeleteClusterCommand: Subcommand = {
  name: 'delete-cluster',
  short: 'Delete the specified cluster from the kubeconfig',
  usage: 'kubectl config delete-cluster NAME [options]',
  examples: [
    ['Remove the entry lab from the kubeconfig; the cluster keeps running', 'kubectl config delete-cluster lab'],
  ],
  run: deleteCluster,
};

const configDeleteContextCommand: Subcommand = {
  name: 'delete-context',
  short: 'Delete the specified context from the kubeconfig',
  usage: 'kubectl config delete-context NAME [options]',
  examples: [['Remove a context, and keep its cluster and user', 'kubectl config delete-context lab']],
  completes: 'context',
  run: deleteContext,
};

const configDeleteUserCommand: Subcommand = {
  name: 'delete-user',
  short: 'Delete the specified user from the kubeconfig',
  usage: 'kubectl config delete-user NAME [options]',
  examples: [['Remove the credentials of ana from the kubeconfig', 'kubectl config delete-user ana']],
  run: deleteUser,
};

const configGetClustersCommand: Subcommand = {
  name: 'get-clusters',
  short: 'Display clusters defined in the kubeconfig',
  usage: 'kubectl config get-clusters [flags] [options]',
  examples: [['Print the name of each cluster entry', 'kubectl config get-clusters']],
  run: getClusters,
};

const configGetContextsCommand: Subcommand = {
  name: 'get-contexts',
  short: 'Describe one or many contexts',
  usage: 'kubectl config get-contexts [(-o|--output=)name)] [options]',
  examples: [
    ['List the contexts; * marks the one in use', 'kubectl config get-contexts'],
    ['Print only their names', 'kubectl config get-contexts -o name'],
  ],
  flags: ['no-headers=false', "o output=''"],
  run: getContexts,
};

const configGetUsersCommand: Subcommand = {
  name: 'get-users',
  short: 'Display users defined in the kubeconfig',
  usage: 'kubectl config get-users [flags] [options]',
  examples: [['Print the name of each user entry', 'kubectl config get-users']],
  run: getUsers,
};

const configRenameContextCommand: Subcommand = {
  name: 'rename-context',
  short: 'Rename a context from the kubeconfig file',
  usage: 'kubectl config rename-context CONTEXT_NAME NEW_NAME [options]',
  examples: [['Give the context lab the name training', 'kubectl config rename-context lab training']],
  run: renameContext,
};

const configSetCommand: Subcommand = {
  name: 'set',
  short: 'Set an individual value in a kubeconfig file',
  usage: 'kubectl config set PROPERTY_NAME PROPERTY_VALUE [options]',
  examples: [['Change one field of the kubeconfig by its path', 'kubectl config set contexts.lab.namespace staging']],
  flags: ['set-raw-bytes=false'],
  run: setProperty,
};

const configSetClusterCommand: Subcommand = {
  name: 'set-cluster',
  short: 'Set a cluster entry in kubeconfig',
  usage:
    'kubectl config set-cluster NAME [--server=server] [--certificate-authority=path/to/certificate/authority] [--insecure-skip-tls-verify=true] [--tls-server-name=example.com] [options]',
  examples: [
    ['Add a cluster, or change its address', 'kubectl config set-cluster lab --server=https://lab.example.com:6443'],
    [
      'Copy the certificate of its authority into the kubeconfig',
      'kubectl config set-cluster lab --certificate-authority=ca.crt --embed-certs',
    ],
  ],
  flags: [
    "certificate-authority=''",
    'embed-certs=false',
    'insecure-skip-tls-verify=false',
    "proxy-url=''",
    "server=''",
    "tls-server-name=''",
  ],
  run: setCluster,
};

const configSetContextCommand: Subcommand = {
  name: 'set-context',
  short: 'Set a context entry in kubeconfig',
  usage:
    'kubectl config set-context [NAME | --current] [--cluster=cluster_nickname] [--user=user_nickname] [--namespace=namespace] [options]',
  examples: [
    ['Choose the namespace for the commands that follow', 'kubectl config set-context --current --namespace=staging'],
    ['Combine a cluster and a user under one name', 'kubectl config set-context ana@lab --cluster=lab --user=ana'],
  ],
  flags: ["cluster=''", 'current=false', "n namespace=''", "user=''"],
  run: setContext,
};

const configSetCredentialsCommand: Subcommand = {
  name: 'set-credentials',
  short: 'Set a user entry in kubeconfig',
  usage:
    'kubectl config set-credentials NAME [--client-certificate=path/to/certfile] [--client-key=path/to/keyfile] [--token=bearer_token] [--username=basic_user] [--password=basic_password] [--auth-provider=provider_name] [--auth-provider-arg=key=value] [--exec-command=exec_command] [--exec-api-version=exec_api_version] [--exec-arg=arg] [--exec-env=key=value] [options]',
  examples: [
    [
      'Copy the certificate and key of a user into the kubeconfig',
      'kubectl config set-credentials ana --client-certificate=ana.crt --client-key=ana.key --embed-certs',
    ],
    [
      'Add a user with the token of a service account',
      'kubectl config set-credentials robot --token="$(kubectl create token robot)"',
    ],
  ],
  flags: [
    "auth-provider=''",
    'auth-provider-arg=[]',
    "client-certificate=''",
    "client-key=''",
    'embed-certs=false',
    "exec-api-version=''",
    'exec-arg=[]',
    "exec-command=''",
    'exec-env=[]',
    "exec-interactive-mode=''",
    'exec-provide-cluster-info=false',
    "password=''",
    "token=''",
    "username=''",
  ],
  run: setCredentials,
};

const configUnsetCommand: Subcommand = {
  name: 'unset',
  short: 'Unset an individual value in a kubeconfig file',
  usage: 'kubectl config unset PROPERTY_NAME [options]',
  examples: [['Remove one field of the kubeconfig by its path', 'kubectl config unset contexts.lab.namespace']],
  run: unsetProperty,
};

const configUseContextCommand: Subcommand = {
  name: 'use-context',
  aliases: ['use'],
  short: 'Set the current-context in a kubeconfig file',
  usage: 'kubectl config use-context CONTEXT_NAME [options]',
  examples: [['Send the commands that follow to the cluster of the context lab', 'kubectl config use-context lab']],
  completes: 'context',
  run: useContext,
};

const configViewCommand: Subcommand = {
  name: 'view',
  short: 'Display merged kubeconfig settings or a specified kubeconfig file',
  usage: 'kubectl config view [flags] [options]',
  examples: [
    ['Print the kubeconfig with keys and tokens hidden', 'kubectl config view'],
    ['Print only the context in use, with its certificates and keys', 'kubectl config view --minify --raw'],
    ['Print the address of its API server', "kubectl config view --minify -o jsonpath='{.clusters[0].cluster.server}'"],
  ],
  flags: [
    'allow-missing-template-keys=true',
    'flatten=false',
    'merge=true',
    'minify=false',
    "o output='yaml'",
    'raw=false',
    'show-managed-fields=false',
    "template=''",
  ],
  flagHelp: { minify: 'Only what the current context uses.' },
  run: view,
};

export const configCommand: Subcommand = {
  name: 'config',
  short: 'Modify kubeconfig files',
  usage: 'kubectl config SUBCOMMAND [options]',
  examples: [
    ['List the contexts; * marks the one in use', 'kubectl config get-contexts'],
    ['Choose the namespace for the commands that follow', 'kubectl config set-context --current --namespace=staging'],
  ],
  subcommands: [
    configCurrentContextCommand,
    configDeleteClusterCommand,
    configDeleteContextCommand,
    configDeleteUserCommand,
    configGetClustersCommand,
    configGetContextsCommand,
    configGetUsersCommand,
    configRenameContextCommand,
    configSetCommand,
    configSetClusterCommand,
    configSetContextCommand,
    configSetCredentialsCommand,
    configUnsetCommand,
    configUseContextCommand,
    configViewCommand,
  ],
};
