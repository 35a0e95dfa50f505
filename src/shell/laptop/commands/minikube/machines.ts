/**
 * The subcommands of minikube that are about its machines.
 * @source cmd/minikube/cmd/{ip,ssh,start,stop,status}.go
 */

import { notSimulated } from '../../context/command.ts';
import { INTERRUPTED } from '../../terminals/ctrl-c.ts';
import { quote } from '../../text/bash-text.ts';
import { enableDefaultStorage } from './addons.ts';
import { exitDueTo, type Invocation, isOn, kubectl, mainNodeOf, nodesOf, type Subcommand } from './invocation.ts';

const START_TIMEOUT_US = 360_000_000;

/** Runs `work` for the node of `--node`. */
function onNode({ io, flags }: Invocation, work: (node: ReturnType<typeof mainNodeOf>) => Promise<number> | number) {
  const name = flags.get('node');
  const node = name === undefined ? mainNodeOf(io) : nodesOf(io).find((each) => each.name === name);
  return node === undefined
    ? exitDueTo(io, 'GUEST_NODE_RETRIEVE', `retrieving node: Could not find node ${name}`)
    : work(node);
}

export const ip: Subcommand = {
  flags: ['-n --node='],
  run: (invocation) =>
    onNode(invocation, (node) => {
      invocation.io.stdout(`${node.ip}\n`);
      return 0;
    }),
};

export const ssh: Subcommand = {
  flags: ['-n --node='],
  takesOperands: true,
  run(invocation) {
    const { io, words, flags, operands } = invocation;
    const workers = nodesOf(io).filter(({ role }) => role === 'worker');
    // A page that says `minikube ssh` counts on its pods running on that machine.
    if (workers.length > 1 && !flags.has('node'))
      return notSimulated(io, `minikube ssh\n${words.severalNodes(workers.map(({ name }) => name).join(', '))}`);
    return onNode(invocation, ({ name }) => io.runInPlace(['ssh', name, ...operands].map(quote).join(' ')));
  },
};

export const stop: Subcommand = {
  run({ io }) {
    const running = nodesOf(io).filter(({ name }) => isOn(io, name));
    for (const { name } of running.toReversed()) {
      io.stdout(`* Stopping node "${name}"  ...\n`);
      io.gateway.inject({ type: 'fault', fault: { kind: 'power', host: name }, heal: false });
    }
    io.stdout(`* ${running.length} node${running.length === 1 ? '' : 's'} stopped.\n`);
    return 0;
  },
};

/** Those of all operating systems, with their other names. @source pkg/minikube/driver/driver.go */
const DRIVER =
  /^(docker|podman|kvm2?|qemu2?|virtualbox|vmware|parallels|hyperkit|hyperv|vfkit|krunkit|none|native|ssh|generic|)$/;

export const start: Subcommand = {
  // Nearly every course names a driver, which makes no difference here.
  flags: ['-d --driver=', '--vm-driver='],
  async run({ io, flags }) {
    const { gateway, signal } = io;
    const driver = flags.get('driver') ?? flags.get('vm-driver') ?? '';
    if (!DRIVER.test(driver))
      return exitDueTo(io, 'DRV_UNSUPPORTED_OS', `The driver '${driver}' is not supported on linux/amd64`);
    for (const { name } of nodesOf(io).filter(({ name }) => !isOn(io, name))) {
      io.stdout(`* Restarting existing node "${name}" ...\n`);
      gateway.inject({ type: 'fault', fault: { kind: 'power', host: name }, heal: true });
    }
    io.stdout('* Verifying Kubernetes components...\n');
    const deadline = gateway.world.now + START_TIMEOUT_US;
    for (;;) {
      const { exitCode, stderr } = await kubectl(io, 'get', '--raw', '/readyz');
      if (exitCode === 0) break;
      if (signal.aborted) return INTERRUPTED;
      if (gateway.world.now >= deadline) return exitDueTo(io, 'GUEST_START', `wait for healthy API server: ${stderr}`);
      await gateway.sleep(5_000, signal);
    }
    await enableDefaultStorage(io);
    if (signal.aborted) return INTERRUPTED;
    const { stdout } = await kubectl(io, 'config', 'current-context');
    io.stdout(
      `* Done! kubectl is now configured to use "${stdout.trim()}" cluster and "default" namespace by default\n`,
    );
    return 0;
  },
};

/** The exit status has a bit each for a stopped machine, a stopped component and a missing kubeconfig. */
export const status: Subcommand = {
  async run({ io }) {
    const state = (isRunning: boolean) => (isRunning ? 'Running' : 'Stopped');
    const isConfigured = (await kubectl(io, 'config', 'current-context')).exitCode === 0;
    let bits = isConfigured ? 0 : 4;
    for (const { name, role, ip } of nodesOf(io)) {
      const host = isOn(io, name);
      const kubelet = host && (await io.run(`ssh ${name} systemctl is-active kubelet`)).exitCode === 0;
      const isWorker = role === 'worker';
      const api = isWorker || (host && (await io.run(`curl -fsk -m 5 https://${ip}:6443/healthz`)).exitCode === 0);
      const lines = [
        name,
        `type: ${isWorker ? 'Worker' : 'Control Plane'}`,
        `host: ${state(host)}`,
        `kubelet: ${state(kubelet)}`,
      ];
      if (!isWorker)
        lines.push(`apiserver: ${state(api)}`, `kubeconfig: ${isConfigured ? 'Configured' : 'Misconfigured'}`);
      io.stdout(`${lines.join('\n')}\n\n`);
      bits |= (host ? 0 : 1) | (kubelet && api ? 0 : 2);
    }
    return bits;
  },
};
