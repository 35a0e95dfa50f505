/** Finds the keys that strict decoding refuses. @source vendor/go.yaml.in/yaml/v2/decode.go setMapIndex */
import type { YamlNode } from './nodes.ts';
import { goSyntaxOf, mergedEntries } from './values.ts';

/** A key that `<<` has merged counts too. @returns messages such as `line 5: key "x" already set in map` */
export function repeatedKeys(node: YamlNode): string[] {
  if (node.kind !== 'mapping') return node.kind === 'sequence' ? node.items.flatMap(repeatedKeys) : [];
  const seen = new Set<string>();
  return mergedEntries(node.entries).flatMap(([key, value]) => {
    const name = goSyntaxOf(key);
    const own = seen.has(name) ? [alreadySet(name, key, value)] : [];
    seen.add(name);
    return [...repeatedKeys(value), ...own];
  });
}

/** Go names the line of the value. */
export function alreadySet(name: string, key: YamlNode, value: YamlNode): string {
  return `line ${(value.line ?? key.line ?? 0) + 1}: key ${name} already set in map`;
}

export const unmarshalErrors = (errors: readonly string[]): string => ['unmarshal errors:', ...errors].join('\n  ');
