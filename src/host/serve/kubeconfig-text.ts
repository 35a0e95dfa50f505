/**
 * Adds entries to the text of a kubeconfig and removes them, leaving the rest byte for byte. Parsing and rewriting would change it: comments
 * would be lost, and `yes` is a string in YAML 1.2 but a boolean for kubectl.
 */

import { COLLECTION_STYLE, EVENT_ID, type Event, getScalarValue, load, parseEvents } from 'js-yaml';
import { isRecord } from '../../sim/lib/is-record.ts';
import { steadyRegex } from '../../sim/lib/regex/steady-regex.ts';

/** Entries with the same name in `clusters`, `users` and `contexts`, and the current context. */
export interface Entries {
  readonly name: string;
  readonly cluster: object;
  readonly user: object;
  /** The context's fields besides cluster and user. */
  readonly context: object;
}

const LISTS = { clusters: 'cluster', contexts: 'context', users: 'user' } as const;
type ListName = keyof typeof LISTS;

/** @param current  the new current context @returns undefined if the text cannot be changed without changing more than that */
export function withEntries(text: string, entries: Entries, current = entries.name): string | undefined {
  const { name, cluster, user } = entries;
  const context = { cluster: name, user: name, ...entries.context };
  const values = { clusters: { name, cluster }, contexts: { name, context }, users: { name, user } };
  let result = withoutItems(text, name);
  for (const list of listNames) result = result && withItem(result, list, onOneLine(values[list]));
  result = result && withCurrent(result, current);
  return result !== undefined && othersOf(result, name) === othersOf(text, name) ? result : undefined;
}

/** The current context stays, even if it was the removed one. */
export function withoutEntries(text: string, name: string): string | undefined {
  const result = withoutItems(text, name);
  return result !== undefined && othersOf(result, name) === othersOf(text, name) ? result : undefined;
}

export function currentOf(text: string): string {
  const current = configOf(text)?.['current-context'];
  return typeof current === 'string' ? current : '';
}

/** One entry of a list, parsed. */
export function entryOf(text: string, list: ListName, name: string): Readonly<Record<string, unknown>> | undefined {
  return itemsOf(configOf(text)?.[list]).find((item) => item['name'] === name);
}

/** @throws js-yaml's parse errors */
export function configOf(text: string): Readonly<Record<string, unknown>> | undefined {
  const config: unknown = isBlank(text) ? undefined : load(text);
  return isRecord(config) ? config : undefined;
}

/** True for a text that is empty or has only comments. */
export function isBlank(text: string): boolean {
  return text.split('\n').every((line) => /^\s*(#|$)/.test(line));
}

const listNames = Object.keys(LISTS) as ListName[];

function itemsOf(list: unknown): Record<string, unknown>[] {
  return Array.isArray(list) ? list.filter(isRecord) : [];
}

/** All entries that are not ours, to check that an edit left them unchanged. */
function othersOf(text: string, name: string): string {
  const { 'current-context': _current, ...config } = configOf(text) ?? {};
  const lists = listNames.map((list) => [list, itemsOf(config[list]).filter((item) => item['name'] !== name)] as const);
  return JSON.stringify(Object.entries({ ...config, ...Object.fromEntries(lists) }).sort());
}

/** JSON with a space after each colon is valid YAML for every parser. */
function onOneLine(value: object): string {
  return JSON.stringify(value, undefined, 1).replace(/\n */g, ' ');
}

interface Value {
  readonly event: Event;
  /** Offset of its first character; -1 if the key has no value. */
  readonly start: number;
  /** Offset after its last character, without the closing bracket. */
  readonly end: number;
  readonly items: readonly Value[];
}

interface Layout {
  readonly start: number;
  readonly isFlow: boolean;
  readonly fields: ReadonlyMap<string, { readonly keyEnd: number; readonly value: Value }>;
}

/** Undefined if the document is not a map. */
function layoutOf(text: string): Layout | undefined {
  const events = parseEvents(text, {});
  let at = 1;
  const next = (): Value => {
    const event = events[at++]!;
    if (event.type === EVENT_ID.SCALAR) {
      const isQuoted =
        /["']/.test(text[event.valueStart - 1] ?? '') && text[event.valueStart - 1] === text[event.valueEnd];
      const [before, after] = isQuoted ? [1, 1] : [0, 0];
      return {
        event,
        start: event.valueStart < 0 ? -1 : event.valueStart - before,
        end: event.valueEnd + after,
        items: [],
      };
    }
    if (event.type !== EVENT_ID.SEQUENCE && event.type !== EVENT_ID.MAPPING)
      return { event, start: -1, end: -1, items: [] };
    const items: Value[] = [];
    while (events[at]!.type !== EVENT_ID.POP) items.push(next());
    at++;
    return { event, start: event.start, end: Math.max(event.start, ...items.map(({ end }) => end)), items };
  };
  const root = events[at]?.type === EVENT_ID.MAPPING ? next() : undefined;
  if (root?.event.type !== EVENT_ID.MAPPING) return undefined;
  const fields = new Map<string, { keyEnd: number; value: Value }>();
  for (let i = 0; i + 1 < root.items.length; i += 2) {
    const [key, value] = [root.items[i]!, root.items[i + 1]!];
    if (key.event.type === EVENT_ID.SCALAR) fields.set(getScalarValue(text, key.event), { keyEnd: key.end, value });
  }
  return { start: root.start, isFlow: root.event.style === COLLECTION_STYLE.FLOW, fields };
}

function cut(text: string, from: number, to: number, instead = ''): string {
  return text.slice(0, from) + instead + text.slice(to);
}

function columnOf(text: string, at: number): number {
  return at - (text.lastIndexOf('\n', at - 1) + 1);
}

function lineEnd(text: string): string {
  return text.includes('\r\n') ? '\r\n' : '\n';
}

/** Inserts an item before the first one of a list, with the same indentation. */
function withItem(text: string, list: ListName, item: string): string | undefined {
  const layout = layoutOf(text);
  if (layout === undefined) return undefined;
  const field = layout.fields.get(list);
  if (field === undefined) return withField(text, layout, list, `[${item}]`);
  const { event, start, end, items } = field.value;
  if (event.type !== EVENT_ID.SEQUENCE && event.type !== EVENT_ID.SCALAR) return undefined;
  if (event.type !== EVENT_ID.SEQUENCE) return withValue(text, field.keyEnd, start, end, `[${item}]`);
  if (event.style === COLLECTION_STYLE.FLOW)
    return cut(text, start + 1, start + 1, items.length > 0 ? `${item}, ` : item);
  return cut(text, start, start, `- ${item}${lineEnd(text)}${' '.repeat(columnOf(text, start))}`);
}

function withCurrent(text: string, context: string): string | undefined {
  const layout = layoutOf(text);
  if (layout === undefined) return undefined;
  const field = layout.fields.get('current-context');
  const written =
    /^[A-Za-z][\w.-]*$/.test(context) && !/^(true|false|yes|no|on|off|null|y|n)$/i.test(context) && !layout.isFlow
      ? context
      : JSON.stringify(context);
  if (field === undefined) return context === '' ? text : withField(text, layout, 'current-context', written);
  return withValue(text, field.keyEnd, field.value.start, field.value.end, written);
}

function withField(text: string, { start, isFlow, fields }: Layout, name: string, value: string): string {
  if (isFlow) return cut(text, start + 1, start + 1, `"${name}": ${value}${fields.size > 0 ? ', ' : ''}`);
  return cut(text, start, start, `${name}: ${value}${lineEnd(text)}${' '.repeat(columnOf(text, start))}`);
}

/** @param start  -1 if the key has no value yet */
function withValue(text: string, keyEnd: number, start: number, end: number, value: string): string {
  if (start >= 0) return cut(text, start, end, value);
  const colon = text.indexOf(':', keyEnd) + 1;
  return cut(text, colon, colon, ` ${value}`);
}

function withoutItems(text: string, name: string): string | undefined {
  let result = text;
  for (const list of listNames) {
    // Remove one at a time, because each edit shifts the offsets of the rest.
    while (entryOf(result, list, name) !== undefined) {
      const value = layoutOf(result)?.fields.get(list)?.value;
      const all: unknown = configOf(result)?.[list];
      const index = Array.isArray(all) ? all.findIndex((item) => isRecord(item) && item['name'] === name) : -1;
      const item = value?.items[index];
      if (value?.event.type !== EVENT_ID.SEQUENCE || item === undefined) return undefined;
      const shorter: string =
        value.event.style === COLLECTION_STYLE.FLOW
          ? withoutFlowItem(result, item, value.items[index + 1])
          : withoutBlockItem(result, item);
      if (shorter.length >= result.length) return undefined;
      result = shorter;
    }
  }
  return result;
}

/** Removes a list item, from its dash to the next line that is not indented deeper. */
function withoutBlockItem(text: string, item: Value): string {
  const dash = text.lastIndexOf('-', item.start - 1);
  const column = columnOf(text, dash);
  const isInside = steadyRegex(`^ {${column + 1},}\\S`);
  let to = text.indexOf('\n', item.end);
  while (to >= 0 && isInside.test(text.slice(to + 1))) to = text.indexOf('\n', to + 1);
  return cut(text, dash - column, to < 0 ? text.length : to + 1);
}

/** Removes the item and the comma after it. */
function withoutFlowItem(text: string, { start }: Value, next: Value | undefined): string {
  return cut(text, start, next?.start ?? closingOf(text, start));
}

/** Offset after the bracket that closes the one at `open`. */
function closingOf(text: string, open: number): number {
  let depth = 0;
  for (const { 0: found, index } of text.slice(open).matchAll(/"(?:[^"\\]|\\.)*"|'[^']*'|[[{\]}]/g)) {
    if (/^[[{]/.test(found)) depth++;
    else if (/^[\]}]/.test(found) && --depth === 0) return open + index + 1;
  }
  return text.length;
}
