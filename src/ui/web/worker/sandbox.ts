/** Saves the sandbox's cluster in the page, and knows the link that opens it again. */
import type { Remote } from '../../tutor/modes/workspaces/remote.ts';
import { isLastMoment } from '../../tutor/saving/clusters/sandbox-files.ts';
import { type Link, websiteLink } from '../site/link.ts';

const keepEveryMs = 1_000;

/**
 * A tab can be reloaded or closed at any time, so the sandbox is saved after each command. It is also saved when another tab has replaced
 * the file that this tab's address names.
 */
export function watchSandbox(remote: Remote, opened: Link) {
  let link = opened;
  let seen = { cluster: remote.cluster(), inputs: remote.cluster().moment().inputs };
  let isChanged = false;
  const save = () => {
    link = { saved: remote.keepSandbox() };
    // The next frame has the new address.
    remote.redraw();
  };
  setInterval(() => {
    if (remote.hasUnchangedWebsite()) return;
    const cluster = remote.cluster();
    const { inputs } = cluster.moment();
    const hasNewInput = remote.isInSandbox() && (inputs !== seen.inputs || (cluster !== seen.cluster && inputs > 0));
    seen = { cluster, inputs };
    isChanged ||= hasNewInput;
    if (hasNewInput || (isLastMoment(link.saved) && remote.isSandboxReplaced())) save();
  }, keepEveryMs);
  return {
    keep() {
      if (remote.isInSandbox() && isChanged && !remote.hasUnchangedWebsite()) save();
    },
    link: () => (remote.hasUnchangedWebsite() ? websiteLink : link),
  };
}
