/**
 * `kubeadm token create|delete|generate|list`: bootstrap tokens, with which a joining machine and the cluster authenticate each other.
 * @source cmd/kubeadm/app/cmd/token.go, app/apis/bootstraptoken/v1/utils.go
 */

import { aggregateText, type FieldError, fieldErrorText, invalid } from '../../../../sim/k8s/api/field-error.ts';
import type { KubeObject } from '../../../../sim/k8s/api/types.ts';
import { KubectlError } from '../../../../sim/k8s/kubectl/errors.ts';
import type { Flags } from '../../../../sim/k8s/kubectl/flags.ts';
import { outputPrinter } from '../../../../sim/k8s/kubectl/output/printers.ts';
import { resolvePath } from '../../../../sim/k8s/kubectl/paths.ts';
import { Session } from '../../../../sim/k8s/kubectl/session.ts';
import { decodeBase64, encodeBase64 } from '../../../../sim/lib/base64.ts';
import { parseCertificates, publicKeyHash, sha256Hex } from '../../../../sim/lib/certificates/certificate.ts';
import { nameOf, objects, record, sortedEntries, text, texts } from '../../../../sim/lib/fields.ts';
import { goQuote } from '../../../../sim/lib/go-quote.ts';
import type { JsonObject } from '../../../../sim/lib/is-record.ts';
import { alignTabs } from '../../../../sim/lib/tabwriter.ts';
import { formatTime, parseTime, shortHumanDuration } from '../../../../sim/lib/time/time.ts';
import { KUBERNETES_VERSION } from '../../../../sim/lib/versions/releases.ts';
import type { CommandIo } from '../../context/command.ts';
import { perform } from '../../gateway/perform.ts';
import { contextOf } from '../kubectl.ts';
import { kubeadmFlags } from './flags.ts';
import { wrapError } from './workflow.ts';

export const COMMON_TOKEN_FLAGS = "kubeconfig='' dry-run=false";
export const TOKEN_FLAGS: Readonly<Record<string, string>> = {
  create:
    "config='' print-join-command=false certificate-key='' ttl=24h0m0s usages=[signing,authentication] " +
    "groups=[system:bootstrappers:kubeadm:default-node-token] description=''",
  delete: '',
  generate: '',
  list: "o output='text' allow-missing-template-keys=true show-managed-fields=false",
};
const ADMIN = '/etc/kubernetes/admin.conf';
const TYPE = 'bootstrap.kubernetes.io/token';
const TOKEN = /^([a-z0-9]{6})\.([a-z0-9]{16})$/;
const TOKEN_PATTERN = String.raw`"\\A([a-z0-9]{6})\\.([a-z0-9]{16})\\z"`;
const ID_PATTERN = String.raw`"\\A([a-z0-9]{6})\\z"`;
const KNOWN_USAGES = ['signing', 'authentication'];
const DEFAULT_GROUP = 'system:bootstrappers:kubeadm:default-node-token';
const RETRY_MS = 500;
const TIMEOUT_MS = 60_000;

interface Token {
  readonly id: string;
  readonly secret: string;
  readonly description: string;
  /** RFC 3339; '' if it never expires. */
  readonly expires: string;
  readonly usages: readonly string[];
  readonly groups: readonly string[];
}

/** @throws KubectlError with the message that kubeadm prints after `error: ` */
export async function tokenCommand(words: readonly string[], io: CommandIo): Promise<number> {
  const sub =
    words.find((word) => TOKEN_FLAGS[word] !== undefined) ?? words.find((word) => !word.startsWith('-')) ?? '';
  const table = TOKEN_FLAGS[sub];
  if (table === undefined) {
    throw new KubectlError(
      sub === '' ? '\nerror: subcommand is required' : `unknown command "${sub}" for "kubeadm token"`,
    );
  }
  const flags = kubeadmFlags(io, 'token', `${COMMON_TOKEN_FLAGS} ${table}`, words.toSpliced(words.indexOf(sub), 1));
  if ((sub === 'generate' || sub === 'list') && flags.args.length > 0)
    throw new KubectlError(`unknown command "${flags.args[0]}" for "kubeadm token ${sub}"`);
  if (sub === 'generate') io.stdout(`${await newToken(io)}\n`);
  else if (sub === 'create') await create(flags, io);
  else if (sub === 'delete') await remove(flags, io);
  else await list(await open(flags, io), io);
  return 0;
}

async function create(flags: Flags, io: CommandIo): Promise<void> {
  const [given] = flags.args;
  if (given !== undefined && !TOKEN.test(given)) throw new KubectlError(malformedToken(given));
  const session = await open(flags, io);
  const value = given ?? (await newToken(io));
  const [id = '', secret = ''] = value.split('.');
  const ttlMs = flags.durationMs('ttl');
  const token: Token = {
    id,
    secret,
    description: flags.text('description'),
    expires: ttlMs > 0 ? formatTime(session.connection.now() + ttlMs) : '',
    usages: listOf(flags, 'usages'),
    groups: listOf(flags, 'groups'),
  };
  const problems = problemsOf(token).map(fieldErrorText);
  if (problems.length > 0) throw new KubectlError(aggregateText(problems));
  await store(token, session);
  const key = flags.text('certificate-key');
  if (flags.is('print-join-command')) io.stdout(`${joinCommand(session, value, key)}\n`);
  else if (key !== '') throw new KubectlError('cannot use --certificate-key without --print-join-command');
  else io.stdout(`${value}\n`);
}

/** The flag's values, or its default if it is absent or empty. */
function listOf(flags: Flags, name: string): readonly string[] {
  const given = flags.list(name);
  return given.length > 0 ? given : (flags.find(name)?.initial.slice(1, -1).split(',') ?? []);
}

/** @source cmd/kubeadm/app/apis/kubeadm/validation/validation.go */
function problemsOf({ usages, groups }: Token): FieldError[] {
  const errors: FieldError[] = [];
  const unknown = [...new Set(usages)].filter((usage) => !KNOWN_USAGES.includes(usage)).sort();
  if (unknown.length > 0) {
    const detail = `invalid bootstrap token usage string: ${unknown.join(',')}, valid usage options: ${KNOWN_USAGES.join(',')}`;
    errors.push(invalid('bootstrapTokens.0.usages', usages, detail));
  }
  const refuse = (detail: string) => errors.push(invalid('bootstrapTokens.0.groups', groups, detail));
  if (!usages.includes('authentication'))
    refuse('token groups cannot be specified unless --usages includes "authentication"');
  for (const group of groups)
    if (!/^system:bootstrappers:[a-z0-9:-]{0,255}[a-z0-9]$/.test(group))
      refuse(
        String.raw`bootstrap group ${goQuote(group)} is invalid (must match \Asystem:bootstrappers:[a-z0-9:-]{0,255}[a-z0-9]\z)`,
      );
  return errors;
}

/** Retries for a minute after any error, because kubeadm expects an API server that is still starting. */
async function store(token: Token, session: Session): Promise<void> {
  const name = `bootstrap-token-${token.id}`;
  const known = await perform(session.raw(secretRequest('GET', `/${name}`))).catch(() => undefined);
  if (known?.status === 200) throw new KubectlError(`a token with id "${token.id}" already exists`);
  const body = { apiVersion: 'v1', kind: 'Secret', metadata: { name }, type: TYPE, data: dataOf(token) };
  const end = session.connection.now() + TIMEOUT_MS;
  for (;;) {
    try {
      await perform(session.request({ ...secretRequest('POST'), body }));
      return;
    } catch (error) {
      if (!(error instanceof KubectlError)) throw error;
      if (session.connection.now() + RETRY_MS >= end || session.context.signal?.aborted === true)
        throw new KubectlError(
          `failed to create or update bootstrap token with name ${name}: unable to create *v1.Secret: ${error.message}`,
        );
      await perform(session.connection.sleep(RETRY_MS));
    }
  }
}

/** The Secret of a token with which machines join. */
export function tokenSecret(value: string, description: string, ttlMs: number, nowMs: number): KubeObject {
  const [id = '', secret = ''] = value.split('.');
  const expires = ttlMs > 0 ? formatTime(nowMs + ttlMs) : '';
  const token: Token = { id, secret, description, expires, usages: KNOWN_USAGES, groups: [DEFAULT_GROUP] };
  return {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: `bootstrap-token-${id}`, namespace: 'kube-system' },
    type: TYPE,
    data: dataOf(token),
  };
}

function dataOf({ id, secret, description, expires, usages, groups }: Token): Record<string, string> {
  const data: Record<string, string> = { 'token-id': id, 'token-secret': secret };
  if (description !== '') data['description'] = description;
  if (expires !== '') data['expiration'] = expires;
  for (const usage of usages) data[`usage-bootstrap-${usage}`] = 'true';
  if (groups.length > 0) data['auth-extra-groups'] = groups.join(',');
  return Object.fromEntries(Object.entries(data).map(([key, value]) => [key, encodeBase64(value)]));
}

function joinCommand({ choice: { target } }: Session, token: string, certificateKey: string): string {
  const authorities = parseCertificates(target.certificateAuthority ?? '');
  if (authorities.length === 0)
    throw new KubectlError('failed to get join command: no CA certificates found in kubeconfig');
  const pins = authorities
    .map(({ keyId }) => `--discovery-token-ca-cert-hash sha256:${publicKeyHash(keyId)} `)
    .join('');
  const controlPlane = certificateKey === '' ? '' : `--control-plane --certificate-key ${certificateKey}`;
  return `kubeadm join ${target.server.replace('https://', '')} --token ${token} ${pins}${controlPlane}`;
}

async function remove(flags: Flags, io: CommandIo): Promise<void> {
  if (flags.args.length === 0) {
    throw new KubectlError(
      `missing argument; 'token delete' is missing token of form ${TOKEN_PATTERN} or ${ID_PATTERN}`,
    );
  }
  const session = await open(flags, io);
  for (const word of flags.args) {
    const id = /^[a-z0-9]{6}$/.test(word) ? word : TOKEN.exec(word)?.[1];
    if (id === undefined) throw new KubectlError(`given token didn't match pattern ${TOKEN_PATTERN} or ${ID_PATTERN}`);
    await perform(session.request(secretRequest('DELETE', `/bootstrap-token-${id}`))).catch(
      wrapError(`failed to delete bootstrap token "${id}"`),
    );
    io.stdout(`bootstrap token "${id}" deleted\n`);
  }
}

async function list(session: Session, io: CommandIo): Promise<void> {
  const print = session.flags.text('output') === 'text' ? textPrinter() : await perform(outputPrinter(session));
  const secrets = await perform(session.object(secretRequest('GET', '', { fieldSelector: `type=${TYPE}` }))).catch(
    wrapError('failed to list bootstrap tokens'),
  );
  for (const secret of objects(secrets, 'items')) {
    const token = readToken(secret);
    if (typeof token === 'string') io.stderr(token);
    else io.stdout(print?.(token) ?? '');
  }

  /** Prints each token as a separate table; only the first has a header. */
  function textPrinter(): (token: JsonObject) => string {
    let heading = 'TOKEN\tTTL\tEXPIRES\tUSAGES\tDESCRIPTION\tEXTRA GROUPS\n';
    return (token) => {
      const expires = text(token, 'expires');
      const cells = [
        text(token, 'token'),
        (expires === ''
          ? '<forever>'
          : shortHumanDuration((parseTime(expires) ?? 0) - session.connection.now())
        ).padEnd(9),
        expires || '<never>',
        (texts(token, 'usages').join(',') || '<none>').padEnd(22),
        (text(token, 'description') || '<none>').padEnd(56),
        texts(token, 'groups').join(',') || '<none>',
      ];
      const table = alignTabs(`${heading}${cells.join('\t')}\n`, { minWidth: 10, padding: 3 });
      heading = '';
      return table;
    };
  }
}

/** Converts a Secret to kubeadm's BootstrapToken. @returns an error message if it is invalid */
function readToken(secret: JsonObject): JsonObject | string {
  const name = nameOf(secret);
  const read = (key: string) => decodeBase64(text(secret, 'data', key)) ?? '';
  const id = read('token-id');
  if (id === '') return `bootstrap Token Secret has no token-id data: ${name}`;
  if (name !== `bootstrap-token-${id}`)
    return `bootstrap token name is not of the form 'bootstrap-token-(token-id)'. Actual: ${goQuote(name)}. Expected: "bootstrap-token-${id}"`;
  const token = `${id}.${read('token-secret')}`;
  if (read('token-secret') === '') return `bootstrap Token Secret has no token-secret data: ${name}`;
  if (!TOKEN.test(token)) return `bootstrap Token Secret is invalid and couldn't be parsed: ${malformedToken(token)}`;
  const usages = sortedEntries(record(secret, 'data'))
    .map(([key]) => /^usage-bootstrap-(.*)/.exec(key)?.[1])
    .filter((usage) => usage !== undefined && read(`usage-bootstrap-${usage}`) === 'true');
  const [description, expires, groups] = [read('description'), read('expiration'), read('auth-extra-groups')];
  return {
    apiVersion: 'output.kubeadm.k8s.io/v1alpha3',
    kind: 'BootstrapToken',
    token,
    ...(description === '' ? {} : { description }),
    ...(expires === '' ? {} : { expires }),
    ...(usages.length === 0 ? {} : { usages }),
    ...(groups === '' ? {} : { groups: groups.split(',') }),
  };
}

function malformedToken(token: string): string {
  return `the bootstrap token ${goQuote(token)} was not of the form ${TOKEN_PATTERN}`;
}

function secretRequest(method: 'GET' | 'POST' | 'DELETE', below = '', query: Readonly<Record<string, string>> = {}) {
  return {
    method,
    path: `/api/v1/namespaces/kube-system/secrets${below}`,
    query: { ...query, timeout: '10s' },
  };
}

/** Connects with the first kubeconfig in the usual places, admin.conf last. */
async function open(flags: Flags, io: CommandIo): Promise<Session> {
  const context = contextOf(io, `kubeadm/${KUBERNETES_VERSION}`);
  const exists = (path: string) => perform(context.fs.exists(resolvePath(context, path)));
  let path = flags.text('kubeconfig');
  if (path === '') {
    const listed = (context.env['KUBECONFIG'] ?? '').split(':').filter((each) => each !== '');
    const places = [...(listed.length > 0 ? listed : [resolvePath(context, '~/.kube/config')]), ADMIN];
    for (const place of places) if (path === '' && (await exists(place))) path = place;
    path ||= places[0] ?? ADMIN;
  }
  if (!(await exists(path)))
    throw new KubectlError(`failed to load admin kubeconfig: open ${path}: no such file or directory`);
  const spec = flags.find('kubeconfig');
  if (spec !== undefined) flags.set(spec, path);
  return perform(Session.open(context, flags, 'kubeadm')).catch(
    wrapError('failed to create API client configuration from kubeconfig'),
  );
}

/** Generates a token from the virtual time; sleeping 1 ms first makes each one unique. */
export async function newToken({ gateway, host }: CommandIo): Promise<string> {
  await gateway.sleep(1);
  const bytes = sha256Hex(`${gateway.world.now}/${host}`).match(/../g) ?? [];
  const letters = bytes.map((byte) => (Number.parseInt(byte, 16) % 36).toString(36)).join('');
  return `${letters.slice(0, 6)}.${letters.slice(6, 22)}`;
}
