/** `containerd config`: prints the default configuration, or the one in use. systemd runs the daemon. */
import { containerdConfig } from '../../../../sim/cluster/bootstrap/node-files.ts';
import { notSimulated, type ShellCommand } from '../../context/command.ts';
import { machineOf } from '../../context/machine-state.ts';

const CONFIG = '/etc/containerd/config.toml';

export const containerd: ShellCommand = {
  name: 'containerd',
  on: 'nodes',
  run(args, io) {
    const usual = containerdConfig(io.gateway.world.spec, true);
    switch (args.join(' ')) {
      case '--version':
      case '-v':
        io.stdout('containerd github.com/containerd/containerd/v2 v2.2.1 dea7da592f5d1d2b7755e3a161be07f43fad8f75\n');
        return 0;
      case 'config default':
        io.stdout(usual);
        return 0;
      case 'config dump':
        io.stdout(machineOf(io).files.get(CONFIG)?.content ?? usual);
        return 0;
      default:
        return notSimulated(io, `containerd ${args.join(' ')}`.trim());
    }
  },
};
