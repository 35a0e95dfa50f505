/** `etcdctl` in a container. The real work is a command of the machines' shell, whose `kubectl exec` runs it for a container of etcd. */

import type { SystemEvent } from '../../../kernel/events.ts';
import type { Program } from '../../../kernel/kernel.ts';
import { plainServer } from '../../../kernel/statechart.ts';
import { versionLines } from '../../api/protocols/etcd-version.ts';
import { imageTagOf } from '../../client/settings/program-version.ts';

export const etcdctlProgram: Program = {
  name: 'etcdctl',
  machine: plainServer<{ readonly args: readonly string[]; readonly imageTag?: string }, SystemEvent>({
    id: 'etcdctl',
    description: 'Prints its version, or says where etcdctl is simulated, and exits.',
    state: 'running',
    start: ({ context: { me, io } }) => {
      if (me.args[0] === 'version') {
        for (const line of versionLines('etcdctl', me.imageTag)) io.log(line);
        return io.exit(0);
      }
      io.log('not simulated: etcdctl here: use kubectl exec -n kube-system etcd-NODE -- etcdctl, or ssh NODE etcdctl');
      io.exit(64);
    },
  }),
  init: ({ args, config }) => ({ args, imageTag: imageTagOf(config) }),
};
