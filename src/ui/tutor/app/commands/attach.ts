/** Gives the user's own kubectl access to the cluster on screen. */

import type { Attached, ClusterProvider } from '../../live-cluster/cluster-provider.ts';
import type { LongOutput } from '../../prompt/shell/long-output.ts';
import type { AppChannel } from '../views/view-model.ts';

/** @param directory  for the kubeconfig and its certificates */
export function attachCommands(tutor: AppChannel, longOutput: LongOutput, directory: string, onAttached: () => void) {
  let open: { readonly to: ClusterProvider; readonly attached: Attached } | undefined;

  async function attach(): Promise<void> {
    const { cluster } = tutor;
    const { attach: text } = tutor.model().text;
    if (!cluster.attach) return tutor.say(text.notHere);
    if (open?.to !== cluster) {
      open?.attached.close();
      open = undefined;
      const attached = await cluster.attach(directory, () => tutor.cluster === cluster);
      if (attached === undefined) return tutor.say(text.needsNode);
      if (typeof attached === 'string') return tutor.say(text.failed(attached));
      open = { to: cluster, attached };
    }
    const { setUp, example } = open.attached;
    const lines = setUp.flatMap(({ shell, commands }, index) => [text.inTerminal(shell, index === 0), ...commands]);
    const [heading = '', ...rest] = [...lines, text.next, example];
    // Markdown would join the lines, and break a command that has to be copied.
    const { policy, terminal } = tutor.model();
    if (terminal && policy.hasNotes) longOutput.reply({ tone: 'info', markdown: heading, output: rest });
    else tutor.say([heading, ...rest].join('\n'));
    onAttached();
  }

  return { attach: () => void attach() };
}
