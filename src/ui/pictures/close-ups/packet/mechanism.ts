import { type Input, isChange, type World } from '../../../../sim/cluster/world.ts';
import { text } from '../../../../sim/lib/fields.ts';
import type { Mechanism } from '../../mechanism/mechanism.ts';
import { namesOfEntries, targetsOfEntries } from '../../subject/entries.ts';
import { standInOn, statusOfProgram } from '../../subject/programs.ts';
import type { Subject } from '../../subject/subject.ts';
import { choose, type PacketWish } from './choice.ts';
import { controlsOfChoice } from './controls.ts';
import type { PacketCloseUp } from './data.ts';
import { narrateRequests } from './narrate-requests.ts';
import { narrateRules } from './narrate-rules.ts';
import { closeUpOfChoice } from './packet.ts';
import { packetWithout } from './without.ts';
import { packetWords } from './words.ts';

const inputsSearched = 200;

export const packetMechanism: Mechanism<PacketCloseUp> = {
  followsReads: true,
  pictureOf(subject) {
    const { state } = subject.world.kernel;
    const choice = choose(state, wishOf(subject));
    const program = standInOn(choice.host, 'kube-proxy', subject);
    const standIn = program && statusOfProgram(program, subject.language);
    return closeUpOfChoice(state, choice, packetWords[subject.language], standIn);
  },
  controlsOf(subject) {
    const { language, world } = subject;
    const choice = choose(world.kernel.state, wishOf(subject));
    return controlsOfChoice(subject, choice, packetWords[language]);
  },
  narrate(subject, change) {
    const { state } = subject.world.kernel;
    const words = packetWords[subject.language];
    const wish = wishOf(subject, [...subject.world.inputs.slice(-inputsSearched), ...change.inputs]);
    const narrators = [narrateRequests(subject, wish, change), narrateRules(state, wish, change, words)];
    return {
      after: (event) => narrators.flatMap((narrator) => narrator.after(event)),
      patienceUs: () => Math.max(...narrators.map((narrator) => narrator.patienceUs())),
      end: () => narrators.flatMap((narrator) => narrator.end?.() ?? []),
    };
  },
  without: packetWithout,
};

function wishOf(
  { entries, focus, world }: Subject,
  inputs: World['inputs'] = world.inputs.slice(-inputsSearched),
): PacketWish {
  const named = (kind: string) => targetsOfEntries(entries).find((target) => target.startsWith(`${kind}/`));
  const last = inputs.findLast(({ input }) => hostTouchedBy(input) !== '');
  const ping = inputs.findLast(({ input }) => isChange(input) || text(input, 'protocol') === 'icmp');
  return {
    service: named('service')?.slice('service/'.length),
    host: namesOfEntries(entries, 'node')[0] ?? namesOfEntries(entries, 'machine')[0],
    caller: named('pod') ?? namesOfEntries(entries, 'client').find((name) => name === 'laptop'),
    // A replay's world stands before its command, which may be from an earlier step.
    sinceUs: Math.min(world.now, focus?.stepBeganAtUs ?? 0),
    touched: last && { host: hostTouchedBy(last.input), atUs: last.at },
    ping: ping?.input.type === 'packet' ? { host: ping.input.host, ip: ping.input.to, atUs: ping.at } : undefined,
  };
}

/** @returns the machine whose rules the input reads or writes, or whose kube-proxy it stops; else '' */
function hostTouchedBy(input: Input): string {
  if (input.type === 'run') return /^(iptables|nft|conntrack)/.test(input.program) ? input.host : '';
  const process = text(input.type === 'fault' ? input.fault : input, 'process');
  return process.includes('/kube-proxy') ? process.slice(0, process.indexOf('/')) : '';
}
