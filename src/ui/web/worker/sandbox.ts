/** The link that opens the sandbox's cluster again. */
import type { SandboxPlace } from '../../tutor/modes/sandbox/sandbox.ts';
import { momentName } from '../../tutor/saving/clusters/sandbox-files.ts';
import type { Link } from '../site/link.ts';

/** @param first  the link of the sandbox's first cluster */
export function linkToSandbox({ newCluster, path }: SandboxPlace, first: Link): Link {
  if (path !== undefined) return { saved: momentName(path) };
  return newCluster === undefined ? first : { view: 'sandbox', path: newCluster };
}
