/** Context of one run of helm: flags, output, and the cluster connection, which is opened on first use. */

import { loadKubeconfig } from '../../../../sim/k8s/kubectl/access/kubeconfig.ts';
import { choose } from '../../../../sim/k8s/kubectl/access/kubeconfig-choice.ts';
import type { CommandContext } from '../../../../sim/k8s/kubectl/client.ts';
import { type Flags, globalFlags, parseFlags, parseSpecs } from '../../../../sim/k8s/kubectl/flags.ts';
import { Session } from '../../../../sim/k8s/kubectl/session.ts';
import { errorMessage } from '../../../../sim/lib/engine/error-message.ts';
import { goQuote } from '../../../../sim/lib/go-quote.ts';
import { perform } from '../../gateway/perform.ts';
import { HelmError } from './errors.ts';
import type { TemplateEnvironment } from './templates/format-functions.ts';
import type { Warn } from './values.ts';

/** kubectl's context, with what helm needs in addition. */
export interface HelmContext extends CommandContext {
  /** The laptop's clock in milliseconds since 1970. */
  now(): number;
  /** Downloads a file. @throws HelmError with Go's message */
  fetch(url: string): Promise<string>;
  /** Removes a file, if there is one. */
  remove(path: string): Promise<void>;
  /** Creates a generator of random numbers, 0…1; each call returns the same sequence. */
  newRandom(): () => number;
  /** After Ctrl-C or SIGTERM, a context whose requests are still sent. */
  afterInterrupt?(): HelmContext | undefined;
}

/** kubectl's flags by the equivalent flags of helm. */
const SAME: Readonly<Record<string, string>> = {
  namespace: 'namespace',
  kubeconfig: 'kubeconfig',
  'kube-context': 'context',
  'kube-apiserver': 'server',
  'kube-as-user': 'as',
  'kube-as-group': 'as-group',
  'kube-ca-file': 'certificate-authority',
  'kube-insecure-skip-tls-verify': 'insecure-skip-tls-verify',
  'kube-tls-server-name': 'tls-server-name',
  'kube-token': 'token',
};

export class HelmRun {
  readonly context: HelmContext;
  readonly flags: Flags;
  readonly command: string;
  /** Namespace of the releases. */
  readonly namespace: string;
  private opened: Session | undefined;
  private readonly clusterFlags: Flags;

  private constructor(context: HelmContext, flags: Flags, command: string, clusterFlags: Flags, namespace: string) {
    this.context = context;
    this.flags = flags;
    this.command = command;
    this.clusterFlags = clusterFlags;
    this.namespace = namespace;
  }

  static async open(context: HelmContext, flags: Flags, command: string): Promise<HelmRun> {
    const words = flags.written.flatMap((word) => {
      const [, name = '', value = ''] = /^--([^=]*)=(.*)$/s.exec(word) ?? [];
      const same = SAME[name];
      return same === undefined ? [] : [`--${same}=${value}`];
    });
    const given = context.env['HELM_NAMESPACE'];
    if (given !== undefined && given !== '') words.unshift(`--namespace=${given}`);
    const clusterFlags = parseFlags(parseSpecs(globalFlags), words);
    const namespace = clusterFlags.text('namespace') || (await namespaceOf(context, clusterFlags));
    return new HelmRun(context, flags, command, clusterFlags, namespace);
  }

  out(text: string): void {
    this.context.stdout(text);
  }

  /** Prints a log line in the format of Go's slog. */
  log(level: 'INFO' | 'WARN' | 'ERROR', message: string, details: Readonly<Record<string, string>> = {}): void {
    const quoted = (value: string) => (/^[^\s"=\\]+$/.test(value) ? value : goQuote(value));
    const fields = Object.entries({ level, msg: message, ...details }).map(
      ([name, value]) => `${name}=${quoted(value)}`,
    );
    this.context.stderr(`${fields.join(' ')}\n`);
  }

  readonly warn: Warn = (message, details = {}, level = 'INFO') => this.log(level, message, details);

  /** @throws HelmError if the cluster is unreachable */
  async session(): Promise<Session> {
    if (this.opened !== undefined) return this.opened;
    try {
      this.opened = await perform(Session.open(this.context, this.clusterFlags, `helm ${this.command}`));
      await perform(this.opened.request({ method: 'GET', path: '/version' }));
    } catch (error) {
      this.opened = undefined;
      const problem = errorMessage(error).replace(
        /^.*context was not found for specified context: (.*)$/,
        'context "$1" does not exist',
      );
      throw new HelmError(`kubernetes cluster unreachable: ${problem}`);
    }
    return this.opened;
  }

  /** helm catches Ctrl-C and SIGTERM, to record that the release has failed. @returns undefined if it has got neither */
  async sessionAfterInterrupt(): Promise<Session | undefined> {
    const context = this.context.afterInterrupt?.();
    return context && perform(Session.open(context, this.clusterFlags, `helm ${this.command}`));
  }

  environment(): TemplateEnvironment {
    return { nowMs: this.context.now(), random: this.context.newRandom() };
  }

  /** Current time as in Go's JSON. */
  timestamp(): string {
    return new Date(this.context.now()).toISOString().replace(/\.?0*Z$/, 'Z');
  }

  get timeoutMs(): number {
    return this.flags.durationMs('timeout');
  }
}

async function namespaceOf(context: CommandContext, flags: Flags): Promise<string> {
  try {
    return (await perform(choose(context, await perform(loadKubeconfig(context, flags, false)), flags))).namespace;
  } catch {
    return 'default';
  }
}
