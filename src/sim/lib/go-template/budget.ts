/** A template runs in one piece and cannot be interrupted, so its work is limited. */
import { checkLimit } from '../limit.ts';
import { entriesOf, GoBytes, kindOf } from './values.ts';

const MAX_TEMPLATE_STEPS = 3_000_000;
const MAX_TEMPLATE_ITEMS = 1_000_000;
const MAX_TEMPLATE_CHARACTERS = 16_000_000;

/** One step takes about as long as copying this much. */
const CHARACTERS_PER_STEP = 64;
const ITEMS_PER_STEP = 32;
const VISITS_PER_STEP = 2;
const STEPS_PER_KEY = 1_000;

/** Functions that go through all levels of their arguments. */
const DEEP = /^(must)?(to[A-Z]|print|deep|merge|s?quote|cat$|join|uniq|has$|without|html|js$|urlquery)/i;

/** @returns the count, if a list may have so many items */
export function checkedItems(count: bigint): number {
  checkLimit(count, MAX_TEMPLATE_ITEMS, 'items in a list of a template');
  return Number(count);
}

/** @returns the length, if a text may be so long */
export function checkedLength(length: number | bigint): number {
  checkLimit(length, MAX_TEMPLATE_CHARACTERS, 'characters in a text of a template');
  return Number(length);
}

/** The work of one rendering, with all templates that it includes. Its methods throw LimitError. */
export class Budget {
  private steps = 0;

  spend(steps: number): void {
    this.steps += steps;
    checkLimit(this.steps, MAX_TEMPLATE_STEPS, 'steps in a template');
  }

  spendOnCall(name: string, args: readonly unknown[]): void {
    const [first] = args;
    if (/uniq$/i.test(name) && Array.isArray(first)) this.spend(first.length ** 2 / ITEMS_PER_STEP);
    if (name.startsWith('gen')) this.spend(STEPS_PER_KEY);
    if (/^(len|keys|values|omit)$/.test(name) && kindOf(first) === 'map')
      this.spend(Object.keys(entriesOf(first)).length / VISITS_PER_STEP);
    if (DEEP.test(name)) this.spendOnVisit(args);
    else for (const arg of args) if (typeof arg === 'string' || arg instanceof GoBytes) this.spendOnResult(arg);
  }

  spendOnResult(value: unknown): void {
    if (typeof value === 'string') this.spend(checkedLength(value.length) / CHARACTERS_PER_STEP);
    else if (value instanceof GoBytes) this.spendOnResult(value.text);
    else if (Array.isArray(value)) this.spend(checkedItems(BigInt(value.length)) / ITEMS_PER_STEP);
  }

  /** A value may contain another one many times, or itself. */
  spendOnVisit(values: readonly unknown[]): void {
    const pending = [...values];
    while (pending.length > 0) {
      const value = pending.pop();
      if (typeof value === 'string' || value instanceof GoBytes) this.spendOnResult(value);
      const parts = Array.isArray(value) ? value : kindOf(value) === 'map' ? Object.values(entriesOf(value)) : [];
      this.spend(parts.length / VISITS_PER_STEP);
      for (const part of parts) pending.push(part);
    }
  }
}
