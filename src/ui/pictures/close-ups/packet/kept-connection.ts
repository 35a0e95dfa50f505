/** Finds a client that sends its requests over one open connection, which no longer passes the rules. */
import { type SentPacket, sentPacketsOf } from '../../../../sim/cluster/observe/packets/connections.ts';
import type { Forwarding } from '../../../../sim/cluster/observe/packets/forwarding.ts';
import type { KernelState } from '../../../../sim/cluster/world.ts';
import { isFailure } from './branches.ts';
import type { Branch, KeptConnection } from './data.ts';
import { shortName } from './diagnosis.ts';
import type { PacketWords } from './words.ts';

/** A client that has been silent for this long may have hung up. */
const silenceUs = 10_000_000;

/** No rule has translated it, because conntrack knew its connection. */
export function skipsRules({ packet }: SentPacket): boolean {
  return packet.translation?.chain === '';
}

/** The client may be on any node. Of several, the first by name is taken, so that the picture does not flicker. */
export function keptConnectionOf(
  state: KernelState,
  { attempt: { ip, port, protocol } }: Forwarding,
  branches: readonly Branch[],
  words: PacketWords,
): Omit<KeptConnection, 'isFinding'> | undefined {
  if (protocol !== 'tcp' || branches.length < 2) return undefined;
  const recent = sentPacketsOf(state).filter(
    ({ attempt, atUs }) => attempt.ip === ip && attempt.port === port && state.now - atUs < silenceUs,
  );
  const latestByCaller = new Map(recent.map((sent) => [sent.caller, sent]));
  const [kept] = [...latestByCaller.values()]
    .filter((sent) => skipsRules(sent) && !isFailure(sent))
    .sort((a, b) => (a.caller < b.caller ? -1 : 1));
  const branch = kept && branches.find(({ pod, target }) => target === kept.target && !pod.isMissing);
  if (!branch) return undefined;
  const caller = shortName(kept.caller);
  return { caller, target: branch.target, text: words.findings.kept(caller, branch.pod.label) };
}
