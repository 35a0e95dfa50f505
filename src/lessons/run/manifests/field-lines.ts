/** Finds the line of a field in a document, in block or flow style. */
import { YamlError } from '../../../sim/lib/yaml/cursor.ts';
import type { YamlNode } from '../../../sim/lib/yaml/nodes.ts';
import { parsed } from './review.ts';

interface Reached {
  /** Of the line, from 0. */
  readonly index: number;
  /** How many parts of the path were found. */
  readonly depth: number;
}

/** @returns the index of the line that `reachField` finds; if it finds none, that of `kind` */
export function lineOfField(text: string, path: string): number {
  const found = reachField(text, path);
  return (found.depth > 0 ? found : reachField(text, 'kind')).index;
}

/**
 * @param path    as in the API server's messages: `spec.containers[0].image`. Where a list has no index, any of its items may be meant
 * @param quoted  the key or the value that an error about a map, such as the labels, quotes
 * @returns       the field's line, or that of the last field on the way that exists
 */
export function reachField(text: string, path: string, quoted?: string): Reached {
  const firstWritten = text.split('\n').findIndex((line) => /^\s*[^\s#]/.test(line));
  const start = { index: Math.max(0, firstWritten), depth: 0 };
  const read = parsed([text]);
  return read instanceof YamlError ? start : follow(read.node, path.replace(/\[([^\]]*)\]/g, '.$1'), start, quoted);
}

function follow(node: YamlNode, path: string, reached: Reached, quoted: string | undefined): Reached {
  const onto = ({ line = reached.index }: YamlNode) => ({ index: line, depth: reached.depth + 1 });
  if (node.kind === 'mapping' && path === '') {
    const named = node.entries.flat().find((each) => each.kind === 'scalar' && each.text === quoted);
    return named ? onto(named) : reached;
  }
  if (node.kind === 'scalar' || path === '') return reached;
  if (node.kind === 'sequence') {
    const [, number, rest = path] = /^(\d+)(?:\.|$)(.*)/s.exec(path) ?? [];
    const items = number === undefined ? node.items : node.items.slice(Number(number), Number(number) + 1);
    const ends = items.map((item) => follow(item, rest, onto(item), quoted));
    return ends.reduce((best, end) => (end.depth > best.depth ? end : best), reached);
  }
  // Of a repeated key, the last one counts.
  for (const [key, value] of node.entries.toReversed())
    if (key.kind === 'scalar' && `${path}.`.startsWith(`${key.text}.`))
      return follow(value, path.slice(key.text.length + 1), onto(key), quoted);
  return reached;
}
