/** etcdctl's flags and the equivalent ETCDCTL_* variables. @source etcd:etcdctl/ctlv3/ctl.go */

import { ETCDCTL_VARIABLES } from '../../../../sim/k8s/api/protocols/etcdctl-variables.ts';
import { invalidFlagValue } from '../../../../sim/lib/flags/go-values.ts';
import { type IdleFlags, noticesOfUse } from '../../../../sim/lib/flags/idle-flags.ts';
import { flagErrorText, scanFlags } from '../../../../sim/lib/flags/scan.ts';
import { EtcdctlError } from './errors.ts';

export type OutputFormat = 'simple' | 'json' | 'fields' | 'table' | 'protobuf';

export interface FlagSpec {
  readonly name: string;
  readonly short?: string;
  readonly kind: 'switch' | 'text' | 'number';
  readonly fallback: string;
  readonly about: string;
}

export const flag = (
  name: string,
  kind: FlagSpec['kind'],
  fallback: string,
  about: string,
  short?: string,
): FlagSpec => ({
  name,
  kind,
  fallback,
  about,
  ...(short === undefined ? {} : { short }),
});

export const GLOBAL_FLAGS: readonly FlagSpec[] = [
  flag('auth-jwt-token', 'text', '', 'JWT token used for authentication'),
  flag('cacert', 'text', '', 'verify certificates of TLS-enabled secure servers using this CA bundle'),
  flag('cert', 'text', '', 'identify secure client using this TLS certificate file'),
  flag('command-timeout', 'text', '5s', 'timeout for short running command (excluding dial timeout)'),
  flag('debug', 'switch', 'false', 'enable client-side debug logging'),
  flag('dial-timeout', 'text', '2s', 'dial timeout for client connections'),
  flag('discovery-srv', 'text', '', 'domain name to query for SRV records describing cluster endpoints', 'd'),
  flag('discovery-srv-name', 'text', '', 'service name to query when using DNS discovery'),
  flag('endpoints', 'text', '127.0.0.1:2379', 'gRPC endpoints'),
  flag('hex', 'switch', 'false', 'print byte strings as hex encoded strings'),
  flag('insecure-discovery', 'switch', 'true', 'accept insecure SRV records describing cluster endpoints'),
  flag(
    'insecure-skip-tls-verify',
    'switch',
    'false',
    'skip server certificate verification (CAUTION: this option should be enabled only for testing purposes)',
  ),
  flag('insecure-transport', 'switch', 'true', 'disable transport security for client connections'),
  flag('keepalive-time', 'text', '2s', 'keepalive time for client connections'),
  flag('keepalive-timeout', 'text', '6s', 'keepalive timeout for client connections'),
  flag('key', 'text', '', 'identify secure client using this TLS key file'),
  flag(
    'max-recv-bytes',
    'number',
    '0',
    'client-side response receive limit in bytes (if 0, it defaults to "math.MaxInt32")',
  ),
  flag(
    'max-request-bytes',
    'number',
    '0',
    'client-side request send limit in bytes (if 0, it defaults to 2.0 MiB (2 * 1024 * 1024).)',
  ),
  flag(
    'password',
    'text',
    '',
    "password for authentication (if this option is used, --user option shouldn't include password)",
  ),
  flag('user', 'text', '', 'username[:password] for authentication (prompt if password is not supplied)'),
  flag('write-out', 'text', 'simple', 'set the output format (fields, json, protobuf, simple, table)', 'w'),
  flag('help', 'switch', 'false', 'help for etcdctl', 'h'),
];

export const ETCDCTL_IDLE_FLAGS: IdleFlags = {
  '': {
    harmless: {
      'they only matter with discovery by DNS': '--discovery-srv-name --insecure-discovery',
      'a request waits for its connection until the command times out, and no connection needs pings':
        '--dial-timeout --keepalive-time --keepalive-timeout',
    },
    ignored: '--debug --discovery-srv --insecure-transport --max-recv-bytes --max-request-bytes',
    notSimulated: '--auth-jwt-token',
  },
  get: { notSimulated: '--stream' },
  del: { harmless: { 'it only turns off a warning': '--range' } },
  'make-mirror': { ignored: '--dest-insecure-transport' },
};

export const ETCDUTL_IDLE_FLAGS: IdleFlags = {
  '': { harmless: { 'no file is ever locked': '--timeout' } },
  'snapshot restore': {
    ignored: '--wal-dir',
  },
};

/** etcdutl talks to no server. */
export const ETCDUTL_FLAGS = [
  ...GLOBAL_FLAGS.filter(({ name }) => name === 'write-out' || name === 'help'),
  flag('timeout', 'text', '10s', 'time to wait to obtain a file lock on db file, 0 to block indefinitely'),
];

const variableOf = (name: string) => `ETCDCTL_${name.toUpperCase().replaceAll('-', '_')}`;

export class EtcdctlOptions {
  readonly args: readonly string[];
  private readonly given: ReadonlyMap<string, string>;
  private readonly specs: readonly FlagSpec[];
  private readonly env: ReadonlyMap<string, string>;

  constructor(
    args: readonly string[],
    given: ReadonlyMap<string, string>,
    specs: readonly FlagSpec[],
    env: ReadonlyMap<string, string>,
  ) {
    this.args = args;
    this.given = given;
    this.specs = specs;
    this.env = env;
  }

  text(name: string): string {
    const spec = this.specs.find((each) => each.name === name) ?? GLOBAL_FLAGS.find((each) => each.name === name);
    const fromEnv = this.env.get(variableOf(name));
    return this.given.get(name) ?? fromEnv ?? spec?.fallback ?? '';
  }

  is(name: string): boolean {
    return this.text(name) === 'true';
  }

  has(name: string): boolean {
    return this.given.has(name);
  }

  /** The variable of a global flag that is also given. The values that our `.bashrc` sets give way to the flags, because a real node lacks them. */
  get conflictingVariable(): string | undefined {
    const variables = GLOBAL_FLAGS.filter(({ name }) => this.has(name)).map(({ name }) => variableOf(name));
    return variables.find((name) => this.env.has(name) && this.env.get(name) !== ETCDCTL_VARIABLES[name]);
  }

  /** The flags that have another value than their default. */
  get used(): string[] {
    return this.specs.filter(({ name, fallback }) => this.text(name) !== fallback).map(({ name }) => name);
  }

  /** Names those of them that are ignored. */
  notices(tool: string, command: string, table: IdleFlags): string {
    return noticesOfUse(table, tool, command, this.used);
  }

  number(name: string): number {
    return Number(this.text(name) || 0);
  }

  get output(): OutputFormat {
    const written = this.text('write-out');
    const known: readonly OutputFormat[] = ['simple', 'json', 'fields', 'table', 'protobuf'];
    const found = known.find((each) => each === written);
    if (found === undefined) throw new EtcdctlError('unsupported output format', 4);
    return found;
  }
}

/** @throws EtcdctlError for an unknown flag, with cobra's message */
export function parseOptions(
  specs: readonly FlagSpec[],
  words: readonly string[],
  io: { readonly env: ReadonlyMap<string, string> },
  globals = GLOBAL_FLAGS,
): EtcdctlOptions {
  const all = [...specs, ...globals];
  const specOf = (name: string, isShort: boolean) => all.find((spec) => name === (isShort ? spec.short : spec.name));
  const given = new Map<string, string>();
  const args: string[] = [];
  const tokens = scanFlags('pflag', words, (name, isShort) => {
    const spec = specOf(name, isShort);
    return spec && (spec.kind === 'switch' ? 'none' : 'required');
  });
  for (const token of tokens) {
    if (token.kind === 'error') throw new EtcdctlError(flagErrorText('pflag', token), 1, true);
    if (token.kind === 'operand') args.push(token.value);
    else if (token.kind === 'terminator') {
      // `watch` finds the command to run after it.
      if (specs.some(({ name }) => name === 'interactive')) args.push('--');
    } else {
      const { name, short, kind } = specOf(token.name, token.isShort)!;
      const value = token.value ?? 'true';
      const error = kind === 'number' ? invalidFlagValue({ type: 'int', name, short }, value) : undefined;
      if (error !== undefined) throw new EtcdctlError(error, 1, true);
      given.set(name, value);
    }
  }
  return new EtcdctlOptions(args, given, all, io.env);
}
