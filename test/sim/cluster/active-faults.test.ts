import { describe, expect, it } from 'vitest';
import { activeFaults, numberOf, type RecordedFault } from '../../../src/sim/cluster/faults/active-faults.ts';
import { describeFault, type Fault, type LoggedInput } from '../../../src/sim/cluster/world.ts';

const power = (host: string): Fault => ({ kind: 'power', host });
const logged = (host: string, heal: boolean, number?: number): LoggedInput => ({
  at: 0,
  step: 0,
  input: { type: 'fault', fault: power(host), heal, ...(number !== undefined && { number }) },
});
const inject = (host: string, number?: number) => logged(host, false, number);
const heal = (host: string) => logged(host, true);
const saved = (host: string, number?: number): RecordedFault => ({ fault: power(host), atUs: 0, number });

describe('the number of a fault', () => {
  it.each<[string, RecordedFault[], LoggedInput[], string[]]>([
    ['stays when an older one is healed', [], [inject('a'), inject('b'), heal('a')], ['2 power b']],
    ['follows the highest in use', [saved('b', 2)], [inject('c')], ['2 power b', '3 power c']],
    ['is 1 again when all are healed', [saved('b', 2)], [heal('b'), inject('c')], ['1 power c']],
    ['stays when it is injected again', [], [inject('a'), inject('b'), inject('a')], ['1 power a', '2 power b']],
    ['stays when older inputs are forgotten', [], [inject('b', 2), heal('a')], ['2 power b']],
    ['is its position in the state of an old release', [saved('a'), saved('b')], [heal('a')], ['2 power b']],
    ['stays when a hidden fault is shown too', [], [inject('hidden'), inject('a', 1)], ['2 power hidden', '1 power a']],
  ])('%s', (_, before, inputs, expected) => {
    const active = activeFaults(inputs, before);
    expect(active.map(({ number, fault }) => `${number} ${describeFault(fault)}`)).toEqual(expected);
    for (const { number, fault } of active) expect(numberOf(fault, active)).toBe(number);
  });
});
