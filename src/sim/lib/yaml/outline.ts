/** Finds the lines of the keys and list items of a YAML text. */
import { EVENT_ID, type Event, getScalarValue, parseEvents } from 'js-yaml';

export interface Outline {
  /** From 1. For a field, the line of its key. */
  readonly line: number;
  /** By key or index. An alias has none. */
  readonly parts: ReadonlyMap<string | number, Outline>;
}

/** @param text  valid YAML, in which at most one document has content */
export function outlineOf(text: string): Outline {
  const events = parseEvents(text, {});
  let next = 0;
  let offset = 0;
  let line = 1;
  const read = (): Outline => {
    const event = events[next++]!;
    for (const start = startOf(event); offset < start; offset++) if (text[offset] === '\n') line++;
    const parts = new Map<string | number, Outline>();
    const outline = { line, parts };
    if (event.type === EVENT_ID.SCALAR || event.type === EVENT_ID.ALIAS) return outline;
    while (events[next]!.type !== EVENT_ID.POP) {
      const first = events[next]!;
      const part = read();
      if (event.type !== EVENT_ID.MAPPING) parts.set(parts.size, part);
      else parts.set(first.type === EVENT_ID.SCALAR ? getScalarValue(text, first) : '', { ...read(), line: part.line });
    }
    next++;
    return outline;
  };
  while (next < events.length) {
    const root = read().parts.get(0);
    if (root !== undefined && root.parts.size > 0) return { line: 1, parts: root.parts };
  }
  return { line: 1, parts: new Map() };
}

/** The line of a path, as far as the text has its keys. */
export function lineOf(outline: Outline, [key, ...rest]: readonly (string | number)[]): number {
  const part = key === undefined ? undefined : outline.parts.get(key);
  return part === undefined ? outline.line : lineOf(part, rest);
}

function startOf(event: Event): number {
  if (event.type === EVENT_ID.SCALAR) return event.valueStart;
  if (event.type === EVENT_ID.ALIAS) return event.anchorStart;
  return 'start' in event ? event.start : -1;
}
