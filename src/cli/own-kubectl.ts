/** Serves the tutor's cluster to the user's own kubectl. */
import { homedir } from 'node:os';
import { attach } from '../serve/attach.ts';
import { quote } from '../terminal/bash-text.ts';
import type { Attach } from '../tutor/cluster/provider.ts';

export const attachOwnKubectl: Attach = async (gateway, directory, isShown) => {
  const served = await attach(gateway, directory, isShown);
  return typeof served === 'string' ? served : { kubeconfig: shellPath(served.kubeconfig), close: served.close };
};

/** @returns the path quoted for a shell, with `~` for the home directory */
function shellPath(path: string): string {
  const home = `${homedir()}/`;
  return path.startsWith(home) ? `~/${quote(path.slice(home.length))}` : quote(path);
}
