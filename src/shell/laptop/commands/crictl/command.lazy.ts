/** `crictl`: queries containerd on the same machine. @source sigs.k8s.io/cri-tools cmd/crictl */

import { KubectlError } from '../../../../sim/k8s/kubectl/errors.ts';
import { type GivenFlags, readFlags, simulatedFlagsText } from '../../../../sim/lib/flags/read-flags.ts';
import { flagErrorText } from '../../../../sim/lib/flags/scan.ts';
import { findEntry, ignoredNotices, type Support } from '../../../../sim/lib/flags/support.ts';
import { resolvePath } from '../../../../sim/lib/paths.ts';
import { type CommandIo, fail, notSimulated } from '../../context/command.ts';
import { machineOf } from '../../context/machine-state.ts';
import { versionOf } from '../kubeadm/installed.ts';
import { exec, pull, removeContainers, removeImages, removePods, stopContainers, stopPods } from './change.ts';
import { CrictlError, callRuntime, short } from './client.ts';
import { createContainer, runPod, startContainers } from './create.ts';
import { COMMAND_FLAGS, CRICTL_FLAGS, OTHER_COMMANDS } from './flags.ts';
import { info, inspect, inspectImage, inspectPod, showLogs } from './inspect.ts';
import { listContainers, listImages, listPods, stats } from './lists.ts';

type Verb = keyof typeof COMMAND_FLAGS;

const HANDLERS: Readonly<Record<Verb, (flags: GivenFlags, io: CommandIo) => Promise<number>>> = {
  create: createContainer,
  exec,
  images: listImages,
  info,
  inspect,
  inspecti: inspectImage,
  inspectp: inspectPod,
  logs: showLogs,
  pods: listPods,
  ps: listContainers,
  pull,
  rm: removeContainers,
  rmi: removeImages,
  rmp: removePods,
  runp: runPod,
  start: startContainers,
  stats,
  stop: stopContainers,
  stopp: stopPods,
  version,
};

const VERBS = Object.keys(HANDLERS);
/** With more operands, crictl prints its help. So it does for a flag after an operand. */
const MAX_OPERANDS: Readonly<Partial<Record<Verb, number>>> = { images: 1, logs: 1, ps: 0, pull: 1, stats: 1 };
/** These commands print their help unless they get exactly these operands. */
const OPERANDS: Readonly<Partial<Record<Verb, readonly string[]>>> = {
  create: ['POD', 'container-config.[json|yaml]', 'pod-config.[json|yaml]'],
  runp: ['pod-config.[json|yaml]'],
};

const isVerb = (word: string): word is Verb => Object.hasOwn(HANDLERS, word);

export async function runCrictl(args: readonly string[], io: CommandIo): Promise<number> {
  try {
    return await dispatch(args, io);
  } catch (error) {
    if (error instanceof CrictlError && error.status === 64) return notSimulated(io, error.message);
    if (!(error instanceof CrictlError || error instanceof KubectlError)) throw error;
    return fail(io, `FATA[0000] ${error.message}`);
  }
}

export async function completeCrictl(words: readonly string[], io: CommandIo): Promise<readonly string[]> {
  const word = words.at(-1) ?? '';
  if (words.length <= 2) return VERBS.filter((verb) => verb.startsWith(word));
  const containers = await callRuntime(io, 'ListContainers', { method: 'ListContainers' }).catch(() => undefined);
  return (containers?.containers ?? []).map(({ id }) => short(id)).filter((id) => id.startsWith(word));
}

async function dispatch(args: readonly string[], io: CommandIo): Promise<number> {
  const globals = flagsOf('crictl', CRICTL_FLAGS, args, io);
  const [word = 'help', ...rest] = globals.operands;
  const verb = word === 'image' || word === 'img' ? 'images' : word;
  if (globals.has('--version')) return print(io, `crictl version ${versionOf(io, 'cri-tools')}\n`);
  if (globals.has('--help') || verb === 'help' || verb === 'h')
    return print(
      io,
      `NAME:\n   crictl - client for CRI\n\nUSAGE:\n   crictl [global options] command [command options]\n\nCOMMANDS:\n${VERBS.map((name) => `   ${name}\n`).join('')}`,
    );
  if (OTHER_COMMANDS.split(' ').includes(verb)) return notSimulated(io, `crictl ${verb}`);
  if (!isVerb(verb)) return fail(io, `No help topic for '${verb}'`, 3);
  const flags = flagsOf(`crictl ${verb}`, COMMAND_FLAGS[verb], rest, io);
  const count = flags.operands.length;
  if (flags.has('--help') || count > (MAX_OPERANDS[verb] ?? count) || count !== (OPERANDS[verb]?.length ?? count)) {
    const usage = `crictl ${verb} [command options] ${OPERANDS[verb]?.join(' ') ?? '[ID]'}`;
    return print(io, `USAGE:\n   ${usage}\n\n${simulatedFlagsText(COMMAND_FLAGS[verb])}`);
  }
  checkEndpoints(globals, io);
  return HANDLERS[verb](flags, io);
}

function print(io: CommandIo, text: string): number {
  io.stdout(text);
  return 0;
}

/** Flags end at the first operand. Letters may be joined, as in `-aq`. @source github.com/urfave/cli/v2 parse.go */
function flagsOf(command: string, support: Support, args: readonly string[], io: CommandIo): GivenFlags {
  const result = readFlags(support, args, { dialect: 'go', stops: true });
  if (result.kind === 'notSimulated') throw new CrictlError(`${command} ${result.flag}`, 64);
  if (result.kind === 'flags') {
    const wrong = result.flags.inOrder.find(
      ([name, value]) => findEntry(support, name)?.type === 'int' && !/^[+-]?\d+$/.test(value),
    );
    io.stderr(ignoredNotices(command, result.flags.ignored));
    if (wrong === undefined) return result.flags;
    throw new CrictlError(`invalid value "${wrong[1]}" for flag ${wrong[0].replace('--', '-')}: parse error`);
  }
  const letters = [...result.arg.slice(1)].map((letter) => `-${letter}`);
  if (letters.length > 1 && letters.every((letter) => findEntry(support, letter) !== undefined))
    return flagsOf(command, support, args.toSpliced(args.indexOf(result.arg), 1, ...letters), io);
  io.stdout(`Incorrect Usage: ${flagErrorText('go', result)}\n\n`);
  throw new CrictlError(flagErrorText('go', result));
}

/** Only containerd's socket exists. An endpoint comes from a flag, a variable or the configuration file. */
function checkEndpoints(globals: GivenFlags, io: CommandIo): void {
  const file =
    machineOf(io).files.get(resolvePath(io.cwd, globals.get('--config') ?? '/etc/crictl.yaml'))?.content ?? '';
  const runtime =
    globals.get('--runtime-endpoint') ??
    io.env.get('CONTAINER_RUNTIME_ENDPOINT') ??
    /^runtime-endpoint: *["']?([^\s"']+)/m.exec(file)?.[1];
  for (const [api, endpoint] of Object.entries({ runtime, image: globals.get('--image-endpoint') })) {
    const path = endpoint?.replace(/^unix:\/\//, '');
    if (path && !/^(\/var)?\/run\/containerd\/containerd\.sock$/.test(path))
      throw new CrictlError(
        `validate service connection: validate CRI v1 ${api} API for endpoint "${endpoint}": rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial unix ${path}: connect: no such file or directory"`,
      );
  }
}

async function version(_flags: GivenFlags, io: CommandIo): Promise<number> {
  const { runtimeName, runtimeVersion } = await callRuntime(io, 'Version', { method: 'Version' });
  return print(
    io,
    `Version:  0.1.0\nRuntimeName:  ${runtimeName}\nRuntimeVersion:  ${runtimeVersion}\nRuntimeApiVersion:  v1\n`,
  );
}
