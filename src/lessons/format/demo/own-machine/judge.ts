/** Decides for each pipeline of a demo, in their order, whether it is meant for the author's own machine. */
import type { Command } from 'unbash';
import { quote } from '../../../../shell/laptop/text/bash-text.ts';
import { nameOf } from '../../../texts/quoted.ts';
import type { Warn } from '../pieces.ts';
import { type Call, callOf, flagValue, flagValues } from './calls.ts';
import { Contexts } from './contexts.ts';
import { Folders, namesIn, type OwnFolder } from './folders.ts';
import { downloadsProgram, isAside, movesFiles, reasonOf } from './programs.ts';
import { RemoteShells } from './remote-shells.ts';
import { inBoth, type Reason } from './words.ts';

export type Verdict = { readonly kind: 'played'; readonly isAside: boolean } | Change;

export type Change =
  | { readonly kind: 'skipped'; readonly reason: Reason }
  /** `text` takes the place of the pipeline. */
  | { readonly kind: 'changed' | 'offstage'; readonly reason: Reason; readonly text: string };

/** It chooses one of several clusters of minikube. What follows `--` belongs to another program. */
const PROFILE = /\s(?:-p|--profile)(?<!\s--\s.*)(?:=|\s+)\S+/s;
const CREATES = /^(?:kind|eksctl) create cluster|^k3d cluster create|^minikube start/;
const DELETES = /^(?:kind|eksctl) delete cluster|^k3d cluster delete|^minikube delete/;
/** Its group is what follows the flags that only choose the look. */
const VIEWER = /^(?:bat|batcat|ccat|pygmentize)(?: +(?:-l +\w+|-[pPgn]+|--(?:plain|[a-z-]+=\S+)))* +([^\s-].*)$/s;
/** As kubeadm names it. */
const SIMULATED_CLUSTER = 'kubernetes';

export class Judge {
  readonly contexts = new Contexts();
  readonly folders: Folders;
  readonly #shells = new RemoteShells();
  readonly #variables = new Map<string, string>();
  /** The words of the skipped downloads, among which are the names of their files. */
  readonly #downloads = new Set<string>();
  /** Why the pipeline before was not played. */
  #lastReason: Reason | undefined;
  /** The own context that the demo has last changed to. */
  #context: string | undefined;
  #cluster: 'new' | 'used' | 'deleted' = 'new';
  readonly #lastUse: number;
  readonly #warn: Warn;

  /** @param lastUse  the line of the demo's last kubectl */
  constructor(folder: OwnFolder, lastUse: number, warn: Warn) {
    this.folders = new Folders(folder);
    this.#lastUse = lastUse;
    this.#warn = warn;
  }

  /** @param commands  those of one pipeline @param source  that pipeline as it is written */
  verdictOn(commands: readonly Command[], source: string, line: number): Verdict {
    const calls = commands.map((command) => withoutProfile(callOf(command, this.#variables), this.contexts));
    const played = {
      kind: 'played',
      isAside: calls.every(({ text, writesFile }) => isAside(text) && !writesFile),
    } as const;
    const [first] = calls;
    if (!first || this.#shells.follow(calls.length > 1 ? { ...first, hasInput: true } : first)) return played;
    if (first.words.length === 0 || first.words[0] === 'export')
      for (const [name, value] of first.assigned) this.#variables.set(name, value.slice(0, 200));
    // In the middle of a demo, the stopped cluster is what it shows.
    if (first.text === 'minikube stop' && this.#cluster === 'used' && line < this.#lastUse) return played;
    for (const call of calls) this.folders.remember(call);
    const verdict =
      this.#onMinikube(first, source) ??
      this.#onProgram(calls, source) ??
      onViewer(first, source) ??
      this.#onFolder(first) ??
      this.#onContext(calls, source, line);
    this.#followCluster(calls, verdict, source, line);
    if (verdict || !played.isAside) this.#lastReason = verdict?.reason;
    return verdict ?? played;
  }

  /** The simulated minikube installs add-ons, and `start` adds the default StorageClass that its users count on. */
  #onMinikube({ text, words }: Call, source: string): Change | undefined {
    const enable = (addon: string) => `minikube addons enable ${quote(addon)}`;
    if (/^minikube tunnel\b/.test(text)) return { kind: 'offstage', reason: 'cluster', text: enable('metallb') };
    if (/^minikube start\b/.test(text)) {
      const addons = flagValues(words, '--addons').flatMap((list) => list.split(','));
      return { kind: 'offstage', reason: 'cluster', text: ['minikube start', ...addons.map(enable)].join('; ') };
    }
    if (words[0] !== 'minikube' || reasonOf(text) || !PROFILE.test(source)) return undefined;
    return { kind: 'changed', reason: 'cluster', text: source.replace(PROFILE, '') };
  }

  #onProgram(calls: readonly Call[], source: string): Change | undefined {
    const texts = calls.map(({ text }) => text);
    const reason = texts.map(reasonOf).find(Boolean) ?? this.#reasonOfSetting(calls[0]);
    if (reason === 'load') return { kind: 'offstage', reason, text: source.replace(PROFILE, '') };
    if (reason) return { kind: 'skipped', reason };
    const names = calls.flatMap(({ words }) => words.flatMap((word) => namesIn(word).at(-1) ?? []));
    const isDownload = downloadsProgram(texts);
    if (isDownload) for (const name of names.filter((each) => !each.startsWith('-'))) this.#downloads.add(name);
    const isRest =
      (this.#lastReason === 'install' && this.#downloads.size > 0 && texts.some(movesFiles)) ||
      (/^(?:\.\/|(?:ba)?sh |rm )/.test(texts[0] ?? '') &&
        names.some((name) => name.includes('.') && this.#downloads.has(name)));
    return isDownload || isRest ? { kind: 'skipped', reason: 'install' } : undefined;
  }

  /** `eval $(minikube docker-env)`, or a KUBECONFIG that a skipped command would have written. */
  #reasonOfSetting(call: Call | undefined): Reason | undefined {
    if (!call || !/^(?:$|export |eval |source |\. )/.test(call.text)) return undefined;
    const text = [call.text, ...call.assigned.map(([, value]) => value)].join(' ');
    const inner = /(?:[$<]\(|`)\s*([^()`]*)/.exec(text)?.[1]?.replace(PROFILE, '');
    if (reasonOf(inner ?? '') === 'cluster') return 'cluster';
    const setsConfig = call.assigned.some(([name]) => name === 'KUBECONFIG');
    return setsConfig && this.#lastReason === 'cluster' ? 'context' : undefined;
  }

  #onFolder({ words: [program, target = '~'] }: Call): Change | undefined {
    if (program === 'popd') this.folders.current = undefined;
    if (program !== 'cd' && program !== 'pushd') return undefined;
    const other = this.folders.change(target);
    if (other === undefined) return undefined;
    if (other === '' && program === 'cd') return { kind: 'skipped', reason: 'folder' };
    const path = other.replace(/[^\p{L}\d_./~-]/gu, '\\$&') || '.';
    return { kind: 'changed', reason: 'folder', text: `${program} ${path}` };
  }

  #onContext(calls: readonly Call[], source: string, line: number): Change | undefined {
    for (const call of calls) {
      const own = this.contexts.follow(call, line);
      if (own !== undefined) {
        if (!call.text.includes(' delete-')) this.#changeTo(own, source, line);
        return { kind: 'skipped', reason: 'context' };
      }
      const cluster = call.words.includes('set-context') ? flagValue(call.words, '--cluster') : undefined;
      if (cluster !== undefined && this.contexts.isOwn(cluster))
        return {
          kind: 'changed',
          reason: 'context',
          text: source.replace(/--cluster[= ]\S+/, `--cluster=${SIMULATED_CLUSTER}`),
        };
    }
    return undefined;
  }

  #changeTo(context: string, source: string, line: number): void {
    if (this.#cluster === 'used' && (this.#context ?? context) !== context) this.#onSecondCluster(source, line);
    this.#context = context;
  }

  /** After this command, the demo expects a cluster without the earlier objects. */
  #onSecondCluster(source: string, line: number): void {
    if (line < this.#lastUse)
      this.#warn(
        line,
        inBoth((words) => words.secondCluster(nameOf(source))),
      );
  }

  #followCluster(calls: readonly Call[], verdict: Change | undefined, source: string, line: number): void {
    for (const call of calls) {
      const { text } = call;
      if (verdict?.reason === 'cluster') this.contexts.rememberCluster(call);
      if (!verdict && /^(?:kubectl|k|helm) (?:.* )?(?:apply|create|run|install|upgrade) /.test(text))
        this.#cluster = 'used';
      else if (DELETES.test(text) && this.#cluster === 'used') this.#cluster = 'deleted';
      else if (
        CREATES.test(text) &&
        this.#cluster !== 'new' &&
        (this.#cluster === 'deleted' || !text.startsWith('minikube'))
      ) {
        this.#onSecondCluster(source, line);
        this.#cluster = 'new';
      }
    }
  }
}

/** Speakers show their files with programs that add colours. */
function onViewer({ text }: Call, source: string): Change | undefined {
  const files = VIEWER.exec(source)?.[1];
  return files !== undefined && VIEWER.test(text)
    ? { kind: 'changed', reason: 'viewer', text: `cat ${files}` }
    : undefined;
}

/** Takes `-p NAME` out of a command of minikube, where it may stand before the subcommand. */
function withoutProfile(call: Call, contexts: Contexts): Call {
  if (call.words[0] !== 'minikube' || !PROFILE.test(call.text)) return call;
  contexts.rememberCluster(call);
  return { ...call, text: call.text.replace(PROFILE, '') };
}
