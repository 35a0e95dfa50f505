/** ConfigMaps and Secrets from literals, files and env files. */

import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { bytesToBase64, encodeBase64 } from '../../../lib/base64.ts';
import { bytesOf } from '../../../lib/bytes.ts';
import { compareText, nameOf } from '../../../lib/fields.ts';
import type { JsonObject } from '../../../lib/is-record.ts';
import { baseName } from '../../../lib/paths.ts';
import { textOfUtf8 } from '../../../lib/utf8.ts';
import { goJson } from '../../api/field-error.ts';
import { isConfigMapKey } from '../../api/names.ts';
import { keyPairProblem } from '../../api/validation/warnings.ts';
import type { CommandContext } from '../client.ts';
import { KubectlError } from '../errors.ts';
import { resolvePath } from '../paths.ts';
import type { Session } from '../session.ts';
import { CREATE_FLAGS, type ObjectGenerator, PRINT_FLAGS } from '../subcommand.ts';
import type { Task } from '../task.ts';

/** The parts of a session that a generator uses. */
type Source = Pick<Session, 'command' | 'flags'> & { readonly context: Pick<CommandContext, 'cwd' | 'env' | 'fs'> };

function* configMapOf(session: Source, name: string): Task<JsonObject> {
  const data = yield* collect(
    session,
    (key) => {
      const complaints = isConfigMapKey(key).join(',');
      if (complaints !== '')
        throw new KubectlError(`${JSON.stringify(key)} is not a valid key name for a ConfigMap: ${complaints}`);
    },
    (key) =>
      `cannot add key ${JSON.stringify(key)}, another key by that name already exists in Data for ConfigMap ${JSON.stringify(name)}`,
  );
  const binary = inBase64([...data].filter(([, value]) => textOfUtf8(bytesOf(value)) === undefined));
  for (const key of binary.keys()) data.delete(key);
  return {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name },
    ...(data.size === 0 ? {} : { data: sorted(data) }),
    ...(binary.size === 0 ? {} : { binaryData: sorted(binary) }),
  };
}

function inBase64(entries: readonly (readonly [key: string, content: string])[]): Map<string, string> {
  return new Map(entries.map(([key, content]) => [key, bytesToBase64(bytesOf(content))]));
}

function* secretOf(session: Source, name: string): Task<JsonObject> {
  const { flags } = session;
  const flavour = session.command.split(' ').at(-1);
  if (flavour === 'tls') return yield* tlsSecret(session, name);
  if (flavour === 'docker-registry' && flags.list('from-file').length === 0) return registrySecret(session, name);
  const data = yield* collect(
    session,
    (key) => {
      const complaints = isConfigMapKey(key).join(';');
      if (complaints !== '')
        throw new KubectlError(`${JSON.stringify(key)} is not valid key name for a Secret ${complaints}`);
    },
    (key) => `cannot add key ${key}, another key by that name already exists`,
  );
  const encoded = inBase64([...data]);
  const type = flavour === 'docker-registry' ? 'kubernetes.io/dockerconfigjson' : flags.text('type');
  return {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name },
    ...(encoded.size === 0 ? {} : { data: sorted(encoded) }),
    ...(type === '' ? {} : { type }),
  };
}

function registrySecret({ flags }: Source, name: string): JsonObject {
  const username = flags.text('docker-username');
  const password = flags.text('docker-password');
  const server = flags.text('docker-server');
  if (username === '' || password === '' || server === '') {
    throw new KubectlError(
      'either --from-file or the combination of --docker-username, --docker-password and --docker-server is required',
    );
  }
  const email = flags.text('docker-email');
  const entry = {
    username,
    password,
    ...(email === '' ? {} : { email }),
    auth: encodeBase64(`${username}:${password}`),
  };
  const config = JSON.stringify({ auths: { [server]: entry } });
  return {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name },
    data: { '.dockerconfigjson': encodeBase64(config) },
    type: 'kubernetes.io/dockerconfigjson',
  };
}

function* tlsSecret(session: Source, name: string): Task<JsonObject> {
  const key = session.flags.text('key');
  const certificate = session.flags.text('cert');
  if (key === '' || certificate === '') throw new KubectlError('key and cert must be specified');
  const read = function* (path: string): Task<string> {
    const resolved = resolvePath(session.context, path);
    if (!(yield* session.context.fs.exists(resolved))) {
      throw new KubectlError(`Cannot read file ${path}, open ${path}: no such file or directory`);
    }
    return encodeBase64(yield* session.context.fs.readFile(resolved));
  };
  const data = { 'tls.crt': yield* read(certificate), 'tls.key': yield* read(key) };
  const problem = keyPairProblem(data);
  if (problem !== undefined) throw new KubectlError(problem);
  return { apiVersion: 'v1', kind: 'Secret', metadata: { name }, data, type: 'kubernetes.io/tls' };
}

/** With --append-hash, appends a hash of the content to the name. @source kubectl/pkg/util/hash */
export function withContentHash(object: JsonObject): JsonObject {
  const { kind, type, data = null, binaryData, metadata } = object;
  const name = nameOf(object);
  const content = {
    ...(binaryData !== undefined && { binaryData }),
    data,
    kind,
    name,
    ...(kind === 'Secret' && { type: type ?? '' }),
  };
  const digest = bytesToHex(sha256(utf8ToBytes(goJson(content)))).slice(0, 10);
  const letters: Readonly<Record<string, string>> = { 0: 'g', 1: 'h', 3: 'k', a: 'm', e: 't' };
  const suffix = digest.replace(/[013ae]/g, (digit) => letters[digit] ?? digit);
  return { ...object, metadata: { ...(metadata as JsonObject), name: `${name}-${suffix}` } };
}

function sorted(map: Map<string, string>): Record<string, string> {
  return Object.fromEntries([...map].sort(([a], [b]) => compareText(a, b)));
}

function* collect(
  session: Source,
  check: (key: string) => void,
  repeated: (key: string) => string,
): Task<Map<string, string>> {
  const { flags } = session;
  const data = new Map<string, string>();
  const put = (key: string, value: string): void => {
    check(key);
    if (data.has(key)) throw new KubectlError(repeated(key));
    data.set(key, value);
  };
  const envFiles = flags.list('from-env-file');
  if (envFiles.length > 0 && (flags.list('from-file').length > 0 || flags.list('from-literal').length > 0)) {
    throw new KubectlError('from-env-file cannot be combined with from-file or from-literal');
  }
  for (const literal of flags.list('from-literal')) {
    const equals = literal.indexOf('=');
    if (equals <= 0) throw new KubectlError(`invalid literal source ${literal}, expected key=value`);
    const value = literal.slice(equals + 1);
    put(literal.slice(0, equals), /^(["']).*\1$/.test(value) ? value.slice(1, -1) : value);
  }
  const sources = flags.list('from-file');
  const [only = ''] = sources;
  // For a single file of a docker-registry secret, the key may be omitted.
  const bare = session.command.endsWith('docker-registry') && sources.length === 1 && !only.includes('=');
  for (const source of sources) yield* addFile(session, bare ? `.dockerconfigjson=${source}` : source, put);
  for (const file of envFiles) for (const [key, value] of yield* envFile(session, file)) put(key, value);
  return data;
}

function* addFile(session: Source, source: string, put: (key: string, value: string) => void): Task<void> {
  const { fs } = session.context;
  const equals = source.indexOf('=');
  if (source.split('=').length === 2 && equals === 0) {
    throw new KubectlError(`key name for file path ${source.slice(1)} missing`);
  }
  if (source.split('=').length === 2 && source.endsWith('=')) {
    throw new KubectlError(`file path for key name ${source.slice(0, -1)} missing`);
  }
  if (source.split('=').length > 2) throw new KubectlError("key names or file paths cannot contain '='");
  const file = equals === -1 ? source : source.slice(equals + 1);
  const path = resolvePath(session.context, file);
  if (!(yield* fs.exists(path))) throw new KubectlError(`error reading ${file}: no such file or directory`);
  if (!(yield* fs.isDirectory(path))) {
    put(equals === -1 ? baseName(file) : source.slice(0, equals), yield* fs.readFile(path));
    return;
  }
  if (equals !== -1) throw new KubectlError('cannot give a key name for a directory path');
  for (const name of yield* fs.list(path)) {
    const child = `${path}/${name}`;
    if (!(yield* fs.isDirectory(child))) put(name, yield* fs.readFile(child));
  }
}

/** kubectl allows fewer names than the server. */
export function checkVariable(name: string): void {
  if (/^[-._a-zA-Z][-._a-zA-Z0-9]*$/.test(name)) return;
  const rule =
    "a valid environment variable name must consist of alphabetic characters, digits, '_', '-', or '.', and must not start with a digit (e.g. 'my.env-name',  or 'MY_ENV.NAME',  or 'MyEnvName1', regex used for validation is '[-._a-zA-Z][-._a-zA-Z0-9]*')";
  throw new KubectlError(`${JSON.stringify(name)} is not a valid key name: ${rule}`);
}

/** Parses lines of KEY=VALUE. A bare KEY takes its value from the environment. */
export function* envFile(session: Source, file: string): Task<[string, string][]> {
  const path = resolvePath(session.context, file);
  if (!(yield* session.context.fs.exists(path)))
    throw new KubectlError(`error reading ${file}: no such file or directory`);
  const found: [string, string][] = [];
  for (const [index, raw] of (yield* session.context.fs.readFile(path)).split(/\r?\n|\r$/).entries()) {
    if (/\p{Cs}/u.test(raw))
      throw new KubectlError(
        `env file ${file} contains invalid utf8 bytes at line ${index + 1}: [${bytesOf(raw).join(' ')}]`,
      );
    const line = raw.trimStart();
    if (line === '' || line.startsWith('#')) continue;
    const equals = line.indexOf('=');
    const key = equals === -1 ? line : line.slice(0, equals);
    checkVariable(key);
    const value = equals === -1 ? (session.context.env[key] ?? '') : line.slice(equals + 1);
    found.push([key, value]);
  }
  return found;
}

export const configmapGenerator: ObjectGenerator = {
  name: 'configmap',
  aliases: ['cm'],
  short: 'Create a config map from a local file, directory or literal value',
  usage:
    'kubectl create configmap NAME [--from-file=[key=]source] [--from-literal=key1=value1] [--dry-run=server|client|none] [options]',
  examples: [
    ['Store two values', 'kubectl create configmap theme --from-literal=color=green --from-literal=font=serif'],
    ['Store a file, with its name as the key', 'kubectl create configmap site --from-file=index.html'],
    ['Store a file under another key', 'kubectl create configmap site --from-file=home.html=index.html'],
    [
      'Store each KEY=VALUE line of a file as its own key',
      'kubectl create configmap shop-env --from-env-file=shop.env',
    ],
  ],
  flags: [...PRINT_FLAGS, ...CREATE_FLAGS, 'append-hash=false', 'from-env-file=[]', 'from-file=[]', 'from-literal=[]'],
  failureName: 'configmap:',
  generate: configMapOf,
};

export const secretDockerRegistryGenerator: ObjectGenerator = {
  name: 'docker-registry',
  short: 'Create a secret for use with a Docker registry',
  usage:
    'kubectl create secret docker-registry NAME --docker-username=user --docker-password=password --docker-email=email [--docker-server=string] [--from-file=[key=]source] [--dry-run=server|client|none] [options]',
  examples: [
    [
      'Store a registry login, for the imagePullSecrets of a pod',
      'kubectl create secret docker-registry pull --docker-server=registry.example.com --docker-username=ana --docker-password=change-me',
    ],
  ],
  flags: [
    ...PRINT_FLAGS,
    ...CREATE_FLAGS,
    'append-hash=false',
    "docker-email=''",
    "docker-password=''",
    "docker-server='https://index.docker.io/v1/'",
    "docker-username=''",
    'from-file=[]',
  ],
  failureName: 'secret',
  generate: secretOf,
};

export const secretGenericGenerator: ObjectGenerator = {
  name: 'generic',
  short: 'Create a secret from a local file, directory, or literal value',
  usage:
    'kubectl create secret generic NAME [--type=string] [--from-file=[key=]source] [--from-literal=key1=value1] [--dry-run=server|client|none] [options]',
  examples: [
    [
      'Store two values; kubectl encodes them as base64',
      'kubectl create secret generic db --from-literal=user=shop --from-literal=password=change-me',
    ],
    [
      'Store a file under the key private.pem',
      'kubectl create secret generic signing --from-file=private.pem=shop.key',
    ],
    [
      'Take each KEY=VALUE line of a file, and only print the manifest',
      'kubectl create secret generic shop-env --from-env-file=shop.env --dry-run=client -o yaml',
    ],
  ],
  flags: [
    ...PRINT_FLAGS,
    ...CREATE_FLAGS,
    'append-hash=false',
    'from-env-file=[]',
    'from-file=[]',
    'from-literal=[]',
    "type=''",
  ],
  failureName: 'secret',
  generate: secretOf,
};

export const secretTlsGenerator: ObjectGenerator = {
  name: 'tls',
  short: 'Create a TLS secret',
  usage:
    'kubectl create secret tls NAME --cert=path/to/cert/file --key=path/to/key/file [--dry-run=server|client|none] [options]',
  examples: [
    [
      'Store a certificate and its key from PEM files, for an Ingress or a Gateway',
      'kubectl create secret tls shop-tls --cert=shop.crt --key=shop.key',
    ],
  ],
  flags: [...PRINT_FLAGS, ...CREATE_FLAGS, 'append-hash=false', "cert=''", "key=''"],
  failureName: 'secret',
  generate: secretOf,
};
