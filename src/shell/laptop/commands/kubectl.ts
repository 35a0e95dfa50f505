/** The `kubectl` command. The program itself is in src/sim/k8s/kubectl; this file connects it to a machine's files, terminal and network. */

import type { CommandContext, KubectlFailure } from '../../../sim/k8s/kubectl/client.ts';
import { complete } from '../../../sim/k8s/kubectl/complete.ts';
import type { CallResult } from '../../../sim/k8s/kubectl/connection.ts';
import { Interrupted, KubectlError, RawExit } from '../../../sim/k8s/kubectl/errors.ts';
import { runKubectl, unknownCommandIn } from '../../../sim/k8s/kubectl/kubectl.ts';
import { textOf } from '../../../sim/lib/bytes.ts';
import { resolvePath } from '../../../sim/lib/paths.ts';
import type { CommandIo, ShellCommand } from '../context/command.ts';
import { asTask, perform } from '../gateway/perform.ts';
import { connectToApi } from '../network/api-connection.ts';
import { absentDownload, knownUrl } from '../network/urls/known-urls.ts';
import type { PodTerminal } from '../terminals/pod-terminal.ts';
import { quote } from '../text/bash-text.ts';
import { withEtcdTools } from './etcdctl/in-container.ts';
import { versionOf } from './kubeadm/installed.ts';
import { withNodeCommands } from './node-commands.ts';
import { editorOf, runEditor } from './shared/run-editor.ts';

export const kubectl: ShellCommand = {
  name: 'kubectl',
  run: async (args, io) => (await runPlugin(args, io)) ?? run(args, io),
  complete: (words, io) => perform(complete(words.slice(1), contextOf(io))),
};

/** kubectl for a caller that needs the API server's refusals as data, and not only as text. */
export function kubectlReporting(onRefusal: NonNullable<CommandContext['onRefusal']>): ShellCommand {
  return { ...kubectl, run: (args, io) => run(args, io, { onRefusal }) };
}

function run(args: readonly string[], io: CommandIo, hooks?: Pick<CommandContext, 'onRefusal'>): Promise<number> {
  const onFailure = (failure: KubectlFailure) => {
    if (io.isInteractive) io.memory.kubectlFailure = failure;
  };
  return withNodeCommands(io, (onAttach) =>
    perform(runKubectl(args, { ...contextOf(io), ...hooks, onAttach, onFailure }), io.gateway),
  );
}

/** Plugins: `kubectl a b -c` runs `kubectl-a-b -c`, or `kubectl-a b -c`, if such a program exists. */
async function runPlugin(args: readonly string[], io: CommandIo): Promise<number | undefined> {
  if (unknownCommandIn(args) === undefined) return undefined;
  const flag = args.findIndex((arg) => arg.startsWith('-'));
  for (let count = flag === -1 ? args.length : flag; count > 0; count--) {
    const words = args.slice(0, count).map((word) => word.replaceAll('-', '_'));
    for (const directory of (io.env.get('PATH') ?? '').split(':')) {
      const path = `${directory}/kubectl-${words.join('-')}`;
      if (!(await isExecutable(io, path))) continue;
      return io.runInPlace(`KUBECTL_PATH=$(type -P kubectl) ${[path, ...args.slice(count)].map(quote).join(' ')}`);
    }
  }
  return undefined;
}

async function isExecutable({ fs }: CommandIo, path: string): Promise<boolean> {
  return (await fs.exists(path)) && ((await fs.stat(path)).mode & 0o111) !== 0;
}

async function writePrivateFile({ fs }: CommandIo, path: string, text: string): Promise<void> {
  const missing: string[] = [];
  for (let each = path; !(await fs.exists(each)); each = resolvePath(each, '..')) missing.push(each);
  await fs.mkdir(resolvePath(path, '..'), { recursive: true });
  await fs.writeFile(path, text);
  for (const each of missing) await fs.chmod(each, each === path ? 0o600 : 0o700);
}

/** Context in which kubectl and helm run. */
export function contextOf(io: CommandIo, userAgent?: string): CommandContext {
  const { gateway, host, fs, signal } = io;
  const absolute = (path: string) => resolvePath(io.cwd, path);
  const hasKeyboard = io.isInteractive && io.stdin === '' && !io.isPiped;
  const isTerminal = io.isTerminal && hasKeyboard;
  return {
    fs: {
      readFile: asTask(async (path) => {
        // Kustomizations can refer to each other so often that reading them never ends.
        await gateway.takeTurn();
        if (signal.aborted) throw new Interrupted();
        return fs.readFile(absolute(path));
      }),
      writeFile: asTask(async (path, text) => {
        const target = absolute(path);
        await fs.mkdir(target.slice(0, target.lastIndexOf('/')) || '/', { recursive: true });
        await fs.writeFile(target, text);
      }),
      writePrivateFile: asTask((path, text) => writePrivateFile(io, absolute(path), text)),
      exists: asTask((path) => fs.exists(absolute(path))),
      isDirectory: asTask(
        async (path) => (await fs.exists(absolute(path))) && (await fs.stat(absolute(path))).isDirectory,
      ),
      list: asTask(async (path) => [...(await fs.readdir(absolute(path)))].sort()),
      readContent: asTask(async (path) => textOf(await fs.readFileBuffer(absolute(path)))),
      isExecutable: asTask((path) => isExecutable(io, path)),
    },
    env: Object.fromEntries(io.env),
    cwd: io.cwd,
    readStdin: asTask(() => io.readStdin()),
    stdinIsTerminal: isTerminal,
    hasOnlyKeyboard: hasKeyboard && !isTerminal,
    stdout: (text) => io.stdout(text),
    stderr: (text) => io.stderr(text),
    follow: () => io.follow(),
    expect: (outlook) => io.expect(() => outlook),
    connect: (target) =>
      withEtcdTools(
        connectToApi(target, {
          gateway,
          host,
          signal,
          userAgent,
          expect: io.expect,
          ...(isTerminal && io.memory.enter !== undefined
            ? { enterPod: (terminal: PodTerminal) => enterPod(io, terminal) }
            : {}),
        }),
        io,
      ),
    edit: asTask((text, path) => edited(io, text, path)),
    run: asTask(async (words, env) => {
      const settings = Object.entries(env).map(([name, value]) => `${name}=${value}`);
      const output = await io.run(['env', ...settings, ...words].map(quote).join(' '));
      io.stderr(output.stderr);
      return output;
    }),
    download: (url) => download(io, url),
    version: versionOf(io, 'kubectl'),
    signal,
  };
}

/** @source staging/src/k8s.io/kubectl/pkg/cmd/util/editor/editor.go */
async function edited(io: CommandIo, text: string, path: string): Promise<string> {
  const editor = editorOf(io, 'KUBE_EDITOR');
  const saved = await runEditor(io, editor, text, path);
  if (saved === undefined) throw new KubectlError(`there was a problem with the editor ${JSON.stringify(editor)}`);
  return saved;
}

/** Attaches the terminal to a pod until the command there exits. */
function enterPod(io: CommandIo, terminal: PodTerminal): Promise<CallResult> {
  return io.gateway.waitOutside(
    new Promise((resolve) => void io.memory.enter?.({ kind: 'pod', terminal, ended: resolve })),
  );
}

function download({ memory }: CommandIo, url: string): string | undefined {
  const file = knownUrl(url, memory.examples);
  const absent = file === undefined ? absentDownload(url, memory) : undefined;
  if (absent !== undefined) throw new RawExit(`not simulated: ${absent}`, 64);
  return file;
}
