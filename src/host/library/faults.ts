/** Checks, injects and heals the faults of a test. */

import { readFault } from '../../lessons/format/schema/fault-shapes.ts';
import { isLasting } from '../../sim/cluster/faults/faults.ts';
import { describeFault, type Fault, type World } from '../../sim/cluster/world.ts';
import { isRecord } from '../../sim/lib/is-record.ts';
import { type SchemaError, YamlPosition } from '../../sim/lib/schema/yaml-position.ts';
import { shown } from './arguments.ts';

/** @returns the fault, or a sentence that says what is wrong with it */
export function parseFault(given: unknown): Fault | string {
  if (!isRecord(given)) return `a fault is an object such as { kind: 'power', host: 'node-1' }, not ${shown(given)}.`;
  const complaints: SchemaError[] = [];
  const fault = readFault(new YamlPosition(given, { complaints }));
  if (fault !== undefined && complaints.length === 0) return fault;
  const text = complaints.map(({ field, message }) => `${field}: ${message}`).join('; ');
  return text.endsWith('?') ? text : `${text}.`;
}

export function injectFault(world: World, given: unknown): Fault {
  const fault = checked('fault', given);
  const result = world.inject({ type: 'fault', fault, heal: false });
  if (!result.ok) throw new Error(`fault: cannot inject ${describeFault(fault)}: ${result.error}.`);
  return fault;
}

/** @param given  undefined for all faults, newest first */
export function healFaults(world: World, given: unknown): void {
  const active = world.broken().map(({ fault }) => fault);
  const faults = given === undefined ? active.toReversed() : [checked('heal', given)];
  for (const fault of faults.filter(isLasting)) {
    const [name, names] = [describeFault(fault), active.map(describeFault)];
    if (!names.includes(name))
      throw new Error(`heal: ${name} is not an active fault; active are: ${names.join(', ') || 'none'}.`);
    const result = world.inject({ type: 'fault', fault, heal: true });
    // A paused process may have been killed since, so that nothing is left to heal.
    if (!result.ok && given !== undefined) throw new Error(`heal: cannot heal ${name}: ${result.error}.`);
  }
}

function checked(method: string, given: unknown): Fault {
  const fault = parseFault(given);
  if (typeof fault === 'string') throw new Error(`${method}: ${fault}`);
  return fault;
}
