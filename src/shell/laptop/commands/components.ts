/** Cluster components started at a node's prompt instead of by systemd: each runs in the foreground until it ends or Ctrl-C stops it. */
import { helpFor } from '../../../sim/kernel/processes.ts';
import { type CommandIo, fail, type ShellCommand } from '../context/command.ts';
import { machineOf, stateOf } from '../context/machine-state.ts';
import { versionOf } from './kubeadm/installed.ts';

const NAMES = ['kubelet', 'kube-proxy', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'etcd'];

export const componentCommands: readonly ShellCommand[] = NAMES.map((name) => ({
  name,
  on: 'nodes',
  run(args, io) {
    const { programs } = io.gateway.world.kernel;
    const subcommand = `${name} ${args[0]}`;
    const program = programs.get(programs.has(subcommand) ? subcommand : name);
    const help = program && helpFor(program, args);
    if (help === undefined && (name === 'etcd' || !args.includes('--version'))) return runComponent(name, args, io);
    io.stdout(help ?? `Kubernetes ${versionOf(io, 'kubelet')}\n`);
    return 0;
  },
}));

async function runComponent(program: string, args: readonly string[], io: CommandIo): Promise<number> {
  const { host, cwd: directory } = io;
  // Only etcd reads variables.
  const variables = [...io.env].filter(([name]) => name.startsWith('ETCD_'));
  const env = variables.length === 0 ? {} : { env: Object.fromEntries(variables) };
  const started = io.gateway.inject({ type: 'start', host, program, args, config: undefined, directory, ...env });
  if (!started.ok) return fail(io, started.error);
  const { process: id = '' } = started;
  const log = id.slice(io.host.length + 1);
  const lines = () => machineOf(io).logs.get(log) ?? [];
  let known = stateOf(io).processes.get(id);
  let printed = 0;
  io.follow();
  for (;;) {
    const isOver = () => (stateOf(io).processes.get(id) ?? known)?.hasEnded !== false;
    const isOn = await io.gateway.wait(() => lines().length > printed || isOver(), io.signal);
    for (const { text } of lines().slice(printed)) io.stderr(`${text}\n`);
    printed = lines().length;
    known = stateOf(io).processes.get(id) ?? known;
    if (!isOn) {
      io.gateway.inject({ type: 'signal', process: id, signal: 'SIGTERM' });
      return 130;
    }
    if (isOver() && lines().length === printed) return known?.exitCode ?? 0;
  }
}
