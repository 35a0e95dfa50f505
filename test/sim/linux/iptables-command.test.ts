import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { newNetfilter } from '../../../src/sim/linux/netfilter/iptables.ts';
import { iptables, iptablesSave } from '../../../src/sim/linux/netfilter/iptables-command.ts';
import { splitWords } from '../../../src/sim/linux/netfilter/iptables-parse.ts';
import { evaluateTable } from '../../../src/sim/linux/netfilter/rule-evaluation.ts';
import type { CommandResult } from '../../../src/sim/linux/netfilter/tool-flags.ts';
import { newPacket } from '../../../src/sim/linux/network/packet.ts';

/** Recorded session with the real commands: `$ command`, its output, `= exit code`. */
const recorded = readFileSync(new URL('iptables-recorded.txt', import.meta.url), 'utf8');

describe('iptables prints the same as the real command', () => {
  const netfilter = newNetfilter();
  for (const entry of recorded.split(/^\$ /m).slice(1)) {
    const command = entry.slice(0, entry.indexOf('\n'));
    const expected = entry.slice(command.length + 1);
    const [program = '', ...args] = splitWords(command);
    const { stdout, stderr, exitCode }: CommandResult =
      program === 'iptables-save' ? iptablesSave(netfilter, args, 'DATE') : iptables(netfilter, args);
    it(command, () => {
      expect(`${stdout}${stderr}= ${exitCode}\n`).toBe(expected);
    });
  }
});

it('takes --to for --to-destination', () => {
  const netfilter = newNetfilter();
  iptables(netfilter, splitWords('-t nat -A OUTPUT -j DNAT --to 10.0.0.1'));
  expect(iptables(netfilter, splitWords('-t nat -S OUTPUT')).stdout).toContain('-j DNAT --to-destination 10.0.0.1');
});

describe('-m statistic --mode nth', () => {
  /** @returns a machine with these rules in OUTPUT, and for each packet sent to it `x` if it is dropped */
  function machineWith(...rules: string[]) {
    const netfilter = newNetfilter();
    const run = (line: string) => expect(iptables(netfilter, splitWords(line)).stderr).toBe('');
    for (const rule of rules) run(`-A OUTPUT ${rule}`);
    const context = { netfilter, isLocal: () => false, nowUs: 0, random: () => 0, trace: undefined };
    const verdictAt = (port: number) =>
      evaluateTable(
        context,
        'filter',
        'OUTPUT',
        newPacket('tcp', { ip: '10.0.0.1', port: 1 }, { ip: '10.0.0.2', port }),
      );
    const send = (count: number, port = 80) =>
      Array.from({ length: count }, () => (verdictAt(port).verdict === 'DROP' ? 'x' : '.')).join('');
    return { run, send };
  }
  const nth = (every: number, packet: number) => `-m statistic --mode nth --every ${every} --packet ${packet}`;

  it('matches one packet of each round, or all the others', () => {
    expect(machineWith(`${nth(3, 1)} -j DROP`).send(7)).toBe('.x..x..');
    expect(machineWith(`${nth(3, 0).replace('--every', '! --every')} -j DROP`).send(6)).toBe('.xx.xx');
  });

  it('counts for each rule the packets that reach the match', () => {
    expect(machineWith(`${nth(2, 0)} -j ACCEPT`, `${nth(2, 0)} -j DROP`).send(8)).toBe('.x...x..');
    const others = Array.from({ length: 20 }, (_, port) => `-p tcp --dport ${port + 1} -j ACCEPT`);
    const after = machineWith(...others, `-p tcp --dport 80 ${nth(2, 0)} -j DROP`);
    const before = machineWith(...others, `-p tcp ${nth(2, 0)} --dport 80 -j DROP`);
    expect([after, before].map(({ send }) => send(1, 81) + send(2))).toEqual(['.x.', '..x']);
  });

  it('keeps the count as long as the rule exists', () => {
    const { run, send } = machineWith(`${nth(4, 0)} -j DROP`);
    expect(send(2)).toBe('x.');
    for (const line of ['-I OUTPUT -p udp', '-Z']) run(line);
    expect(send(1)).toBe('.');
    run('-D OUTPUT 1');
    expect(send(3)).toBe('.x.');
    for (const line of ['-F', `-A OUTPUT ${nth(4, 0)} -j DROP`]) run(line);
    expect(send(2)).toBe('x.');
  });
});
