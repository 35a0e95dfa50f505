/** Tokens and statecharts as plain data. */
import { statecharts } from '../../../../src/sim/cluster/observe/statecharts.ts';
import type { Token } from '../../../../src/ui/pictures/charts/chart.ts';
import { type Machine, machineOf } from '../../../../src/ui/pictures/charts/graph.ts';

export function realMachine(id: string): Machine {
  return machineOf(statecharts().find(({ machine }) => machine.id === id)!.machine);
}

/** @param path  states, separated by spaces */
export function tokenOf(name: string, path: string, more: Partial<Token> = {}): Token {
  return { id: name, name, path: path.split(' ').filter(Boolean), condition: 'running', ...more };
}

/** A member of an etcd of three in term 3. Its id is its name. */
export function memberOf(name: string, path: string, ballot: object = {}, more: Partial<Token> = {}): Token {
  const usual = { id: name, lead: '', vote: '', term: 3, timeoutUs: 1.5e6, leastTimeoutUs: 1e6, voters: 3, quorum: 2 };
  return tokenOf(name, path, { host: name, ballot: { ...usual, ...ballot }, ...more });
}
