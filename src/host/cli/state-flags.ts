/** A saved session has its cluster already. A script may repeat the flags that made it, but not ask for another one. */

import { type ClusterSpec, NAMED_CLUSTERS } from '../../sim/cluster/world.ts';
import { at, text } from '../../sim/lib/fields.ts';
import { checksumOfCluster } from '../library/cluster-for.ts';
import type { Parsed } from './flags.ts';

/** `shell --state` saves it with the session. Other sessions have none. */
export interface MadeFrom {
  /** The checksum of what `--cluster` named. */
  readonly cluster: string;
  readonly withSecrets: boolean;
}

export interface IdleFlags {
  /** They ask for something that the session is not. */
  readonly contrary: readonly string[];
  /** It cannot be told whether they do. */
  readonly unchecked: readonly string[];
}

type Flags = Pick<Parsed, 'switches' | 'values'>;

export function madeFromFlags({ switches, values }: Flags): MadeFrom | undefined {
  const cluster = checksumOfCluster(values.get('cluster') ?? 'small');
  return cluster === undefined ? undefined : { cluster, withSecrets: switches.has('with-secrets') };
}

export function madeFromOf(session: object): MadeFrom | undefined {
  const made = 'madeFrom' in session ? session.madeFrom : undefined;
  const cluster = text(made, 'cluster');
  return cluster === '' ? undefined : { cluster, withSecrets: at(made, 'withSecrets') === true };
}

export function idleFlags(
  { switches, values }: Flags,
  session: { readonly seed: number; readonly spec: ClusterSpec },
  made: MadeFrom | undefined,
): IdleFlags {
  const [cluster, seed] = [values.get('cluster'), values.get('seed')];
  const agrees = new Map<string, boolean | undefined>();
  if (cluster !== undefined) agrees.set(`--cluster ${cluster}`, isSameCluster(cluster, session.spec, made));
  if (seed !== undefined) agrees.set(`--seed ${seed}`, Number(seed) === session.seed);
  if (switches.has('with-secrets') && session.spec.copy !== undefined) agrees.set('--with-secrets', made?.withSecrets);
  const flagsWith = (answer: false | undefined) => [...agrees.keys()].filter((flag) => agrees.get(flag) === answer);
  return { contrary: flagsWith(false), unchecked: flagsWith(undefined) };
}

function isSameCluster(given: string, spec: ClusterSpec, made: MadeFrom | undefined): boolean | undefined {
  if (made === undefined) return Object.hasOwn(NAMED_CLUSTERS, given) ? given === spec.name : undefined;
  const checksum = checksumOfCluster(given);
  return checksum === undefined ? undefined : checksum === made.cluster;
}
