/** Tells a wrong command line from other failures. The message cannot, because kubectl prints many errors of the cluster as its own. */
import type { KubectlFailure } from './client.ts';
import { type KubectlError, statusesIn, UnreachableError, UsageError } from './errors.ts';
import type { Session } from './session.ts';

/** They can fail on the files or ports of the machine. */
const LOCAL_COMMANDS = ['config', 'cp', 'kustomize', 'plugin', 'proxy'];
const FLAGS_WITH_FILES = ['cert', 'custom', 'filename', 'from-env-file', 'from-file', 'patch-file'];

/** @param session  undefined if the command failed before it had one */
export function sourceOf(error: KubectlError, session: Session | undefined): KubectlFailure['source'] {
  if (error instanceof UsageError) return 'line';
  if (error instanceof UnreachableError || statusesIn(error).length > 0 || session?.lastRequest === 'failed')
    return 'cluster';
  // A command that has read nothing but its line can only have failed on that.
  return session?.lastRequest === 'none' && !usesMachine(session) ? 'line' : 'other';
}

function usesMachine({ command, flags }: Session): boolean {
  const [, name = ''] = command.split(' ');
  return LOCAL_COMMANDS.includes(name) || FLAGS_WITH_FILES.some((flag) => flags.changed(flag));
}
