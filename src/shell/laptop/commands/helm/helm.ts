/**
 * The helm program: finds the command, reads its flags, runs it and prints helm's error messages. Releases are Secrets in the cluster, in the format of
 * the real helm.
 */

import { didYouMean } from '../../../../sim/k8s/kubectl/did-you-mean.ts';
import { KubectlError } from '../../../../sim/k8s/kubectl/errors.ts';
import { type Flags, parseFlags, parseSpecs } from '../../../../sim/k8s/kubectl/flags.ts';
import { errorMessage } from '../../../../sim/lib/engine/error-message.ts';
import { noticesOfUse, unsimulatedUse } from '../../../../sim/lib/flags/idle-flags.ts';
import { goQuote } from '../../../../sim/lib/go-quote.ts';
import {
  commandNamed,
  commands,
  commandsBelow,
  GLOBAL_FLAGS,
  HELM_IDLE_FLAGS,
  isAbsent,
  VALUES_ALONE,
} from './command-table.ts';
import { create } from './create.ts';
import { HelmError, NotSimulated } from './errors.ts';
import { helpFor, topicOf, usageOf } from './help.ts';
import { install } from './releases/install.ts';
import { releaseJson } from './releases/release.ts';
import { get, history, list, printAs, releaseText, status } from './releases/reports.ts';
import { rollback } from './releases/rollback.ts';
import { test } from './releases/test.ts';
import { uninstall } from './releases/uninstall.ts';
import { upgrade } from './releases/upgrade.ts';
import { pack, pull } from './repositories/pull.ts';
import { repo } from './repositories/repositories.ts';
import { search } from './repositories/search.ts';
import { type HelmContext, HelmRun } from './run.ts';
import { lint, show } from './show.ts';
import { template } from './template.ts';
import { BUILD_INFO, HELM_VERSION } from './templates/template-data.ts';

type Handler = (run: HelmRun) => Promise<void>;

const handlers: Readonly<Record<string, Handler>> = {
  create,
  env: environment,
  get,
  history,
  async install(run) {
    const release = await install(run).catch((error: unknown) => {
      if (error instanceof NotSimulated) throw error;
      throw new HelmError(`INSTALLATION FAILED: ${errorMessage(error)}`);
    });
    printAs(run, releaseJson(release), () => releaseText(run, release, { isWhole: run.flags.is('debug') }));
  },
  lint,
  list,
  package: pack,
  pull,
  repo,
  rollback,
  search,
  show,
  status,
  template,
  test,
  uninstall,
  async upgrade(run) {
    const { release, isNew } = await upgrade(run);
    printAs(run, releaseJson(release), () => {
      const greeting = isNew ? '' : `Release ${goQuote(release.name)} has been upgraded. Happy Helming!\n`;
      return greeting + releaseText(run, release, { isWhole: run.flags.is('debug') });
    });
  },
  version,
};

/**
 * Runs one command line (without the word `helm`).
 * @returns the exit status: 0, 1, or 64 if something is not simulated
 */
export async function runHelm(argv: readonly string[], context: HelmContext): Promise<number> {
  try {
    await dispatch(argv, context);
    return 0;
  } catch (error) {
    if (!(error instanceof HelmError || error instanceof KubectlError)) throw error;
    const isAbsentHere = error instanceof NotSimulated;
    context.stderr(`${isAbsentHere ? '' : 'Error: '}${error.message}\n`);
    return isAbsentHere ? 64 : 1;
  }
}

const globals = parseSpecs(GLOBAL_FLAGS);

const DEPRECATED: Readonly<Record<string, string>> = {
  atomic: 'use --rollback-on-failure instead',
  force: 'use --force-replace instead',
  validate: "use '--dry-run=server' instead",
};

async function dispatch(argv: readonly string[], context: HelmContext): Promise<void> {
  const { path, rest, unknown } = findCommand(argv);
  if (path === 'help') {
    const topic = topicOf(rest);
    if (topic === undefined) context.stderr(`Unknown help topic [${rest.map((word) => `\`${word}\``).join(' ')}]\n`);
    return context.stdout(helpFor(topic ?? ''));
  }
  if (unknown !== undefined && isAbsent(unknown)) throw new NotSimulated(`helm ${unknown}`);
  if (unknown !== undefined) {
    const hint = didYouMean(unknown, [...commandsBelow('')].sort());
    throw new HelmError(`unknown command "${unknown}" for "helm"${hint}\nRun 'helm --help' for usage.`);
  }
  const facts = commands.get(path);
  const flags = flagsOf(path, rest);
  if (flags.is('help') || path === '' || commandsBelow(path).length > 0) return context.stdout(helpFor(path));
  for (const [name, advice] of Object.entries(DEPRECATED))
    if (flags.changed(name)) context.stderr(`Flag --${name} has been deprecated, ${advice}\n`);
  const absent = unsimulatedUse(HELM_IDLE_FLAGS, path, flags.used());
  if (absent !== undefined) throw new NotSimulated(`helm ${absent}`);
  context.stderr(noticesOfUse(HELM_IDLE_FLAGS, 'helm', path, flags.used()));
  checkFlags(context, flags);
  const [least, most] = facts?.count ?? [0, 0];
  const count = flags.args.length;
  if (count < least || count > most) {
    const arguments_ = (n: number) => `${n} argument${n === 1 ? '' : 's'}`;
    const rule =
      most === 0
        ? 'accepts no arguments'
        : least === most
          ? `requires ${arguments_(least)}`
          : count < least
            ? `requires at least ${arguments_(least)}`
            : `accepts at most ${arguments_(most)}`;
    throw new HelmError(`"helm ${path}" ${rule}\n\nUsage:  ${usageOf(path)}`);
  }
  const handler = handlers[path] ?? handlers[path.split(' ')[0] ?? ''];
  if (handler === undefined) throw new NotSimulated(`helm ${path}`);
  await handler(await HelmRun.open(context, flags, path));
}

/** @throws KubectlError with pflag's message */
export function flagsOf(path: string, words: readonly string[]): Flags {
  return parseFlags([...(commands.get(path)?.flags ?? []), ...globals], words, VALUES_ALONE);
}

/** Validates the values that pflag checks during parsing. */
function checkFlags(context: HelmContext, flags: Flags): void {
  const refuse = (flag: string, value: string, problem: string) =>
    new HelmError(`invalid argument ${goQuote(value)} for "${flag}" flag: ${problem}`);
  const [output, wait] = [flags.text('output'), flags.text('wait')];
  if (wait === 'legacy') throw new NotSimulated('helm --wait=legacy');
  if (!['', 'table', 'json', 'yaml'].includes(output)) throw refuse('-o, --output', output, 'invalid format type');
  const strategy = { true: 'watcher', false: 'hookOnly' }[wait];
  if (strategy !== undefined)
    context.stderr(
      `level=WARN msg="--wait=${wait} is deprecated (boolean value) and can be replaced with --wait=${strategy}"\n`,
    );
  else if (!['', 'watcher', 'legacy', 'hookOnly'].includes(wait))
    throw refuse('--wait', wait, `invalid wait input ${goQuote(wait)}. Valid inputs are watcher, hookOnly, and legacy`);
}

interface FoundCommand {
  readonly path: string;
  /** Arguments and flags after the command is removed. */
  readonly rest: readonly string[];
  readonly unknown?: string;
}

/** Separates the command from its arguments; flags may stand before it. */
export function findCommand(argv: readonly string[]): FoundCommand {
  let path = '';
  const rest: string[] = [];
  for (let i = 0; i < argv.length; i++) {
    const word = argv[i] ?? '';
    if (word === '--') return { path, rest: [...rest, ...argv.slice(i)] };
    if (word.startsWith('-') && word !== '-') {
      rest.push(word);
      const next = argv[i + 1];
      if (takesNext(word, path) && next !== undefined) rest.push(argv[++i] ?? '');
      continue;
    }
    if (path === '' && word === 'help')
      return { path: 'help', rest: argv.slice(i + 1).filter((each) => !each.startsWith('-')) };
    const found = commandNamed(path, word);
    if (found === undefined)
      return path === '' ? { path, rest, unknown: word } : { path, rest: [...rest, ...argv.slice(i)] };
    path = found;
  }
  return { path, rest };
}

function takesNext(word: string, path: string): boolean {
  if (word.includes('=')) return false;
  const specs = [...(commands.get(path)?.flags ?? []), ...globals];
  const spec = specs.find(({ name, short }) => word === `--${name}` || (short !== '' && word === `-${short}`));
  return spec !== undefined && spec.kind !== 'switch' && !Object.hasOwn(VALUES_ALONE, spec.name);
}

async function version(run: HelmRun): Promise<void> {
  const fields = Object.entries(BUILD_INFO).map(([name, value]) => `${name}:"${value}"`);
  const short = `${HELM_VERSION}+g${BUILD_INFO.GitCommit.slice(0, 7)}`;
  run.out(`${run.flags.is('short') ? short : `version.BuildInfo{${fields.join(', ')}}`}\n`);
}

async function environment(run: HelmRun): Promise<void> {
  const home = run.context.env['HOME'] ?? '/root';
  const values: Readonly<Record<string, string>> = {
    HELM_BIN: 'helm',
    HELM_BURST_LIMIT: '100',
    HELM_CACHE_HOME: `${home}/.cache/helm`,
    HELM_CONFIG_HOME: `${home}/.config/helm`,
    HELM_CONTENT_CACHE: `${home}/.cache/helm/content`,
    HELM_DATA_HOME: `${home}/.local/share/helm`,
    HELM_DEBUG: String(run.flags.is('debug')),
    HELM_KUBEAPISERVER: run.flags.text('kube-apiserver'),
    HELM_KUBEASGROUPS: run.flags.given('kube-as-group').join(','),
    HELM_KUBEASUSER: run.flags.text('kube-as-user'),
    HELM_KUBECAFILE: run.flags.text('kube-ca-file'),
    HELM_KUBECONTEXT: run.flags.text('kube-context'),
    HELM_KUBEINSECURE_SKIP_TLS_VERIFY: run.flags.text('kube-insecure-skip-tls-verify'),
    HELM_KUBETLS_SERVER_NAME: run.flags.text('kube-tls-server-name'),
    HELM_KUBETOKEN: run.flags.text('kube-token'),
    HELM_MAX_HISTORY: '10',
    HELM_NAMESPACE: run.namespace,
    HELM_PLUGINS: `${home}/.local/share/helm/plugins`,
    HELM_QPS: '0.00',
    HELM_REGISTRY_CONFIG: `${home}/.config/helm/registry/config.json`,
    HELM_REPOSITORY_CACHE: `${home}/.cache/helm/repository`,
    HELM_REPOSITORY_CONFIG: `${home}/.config/helm/repositories.yaml`,
  };
  const [only] = run.flags.args;
  if (only !== undefined) run.out(`${values[only] ?? ''}\n`);
  else
    run.out(
      Object.entries(values)
        .map(([name, value]) => `${name}="${value}"\n`)
        .join(''),
    );
}
