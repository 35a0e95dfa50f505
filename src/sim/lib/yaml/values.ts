/**
 * Parses YAML to plain values with the types of YAML 1.1: `yes` is a boolean, `0777` is 511, and dates stay text.
 * @source vendor/go.yaml.in/yaml/v2/resolve.go, decode.go
 */
import { decodeBase64 } from '../base64.ts';
import { YamlError } from './cursor.ts';
import { readYaml, type YamlEntry, type YamlNode } from './nodes.ts';

/**
 * The value of the first document.
 * @throws YamlError
 */
export function parseYaml(text: string): unknown {
  return toValue(readYaml(text));
}

/** @throws YamlError */
export function toValue(node: YamlNode): unknown {
  switch (node.kind) {
    case 'scalar':
      return scalarValue(node.text, node.plain, node.tag);
    case 'sequence':
      return node.items.map(toValue);
    case 'mapping':
      return Object.fromEntries(mergedEntries(node.entries).map(([key, value]) => [keyOf(key), toValue(value)]));
  }
}

function keyOf(key: YamlNode): string {
  if (key.kind !== 'scalar') throw new YamlError(`invalid map key: ${goSyntaxOf(key)}`, 0);
  return String(toValue(key));
}

export const isMerge = (key: YamlNode): boolean => key.kind === 'scalar' && key.plain && key.text === '<<';

/** Replaces each `<<` by the entries that it merges, in an order in which the last of equal keys wins. @throws YamlError */
export function mergedEntries(entries: readonly YamlEntry[]): readonly YamlEntry[] {
  if (!entries.some(([key]) => isMerge(key))) return entries;
  return entries.flatMap((entry) => {
    const [key, value] = entry;
    if (!isMerge(key)) return [entry];
    return (value.kind === 'sequence' ? [...value.items].reverse() : [value]).flatMap((merged) => {
      if (merged.kind !== 'mapping') throw new YamlError('map merge requires map or sequence of maps as the value', 0);
      return mergedEntries(merged.entries);
    });
  });
}

const tagTypes: Readonly<Record<string, string>> = {
  '!!str': 'str',
  '!!bool': 'bool',
  '!!int': 'int',
  '!!float': 'float',
  '!!null': 'null',
};

function scalarValue(text: string, plain: boolean, tag: string): unknown {
  if (tag === '!!binary') return decodeBase64(text);
  const wanted = tagTypes[tag];
  if (wanted === 'str' || (wanted === undefined && (tag !== '' || !plain))) return text;
  const value = bareValue(text);
  const type = typeOf(value, text);
  if (wanted !== undefined && wanted !== type && !(wanted === 'float' && type === 'int')) {
    throw new YamlError(`cannot decode !!${type} \`${text}\` as a ${tag}`, 0);
  }
  return value;
}

/** The tag of a scalar, without `!!`. */
export function typeOf(value: unknown, text: string): string {
  if (value === null) return 'null';
  if (typeof value === 'boolean') return 'bool';
  if (typeof value !== 'number') return 'str';
  return /^[-+]?(0[xob])?[\d_a-f]+$/i.test(text) ? 'int' : 'float';
}

function bareValue(text: string): unknown {
  // Most scalars are words that are longer than any keyword.
  if (text.length > 'false'.length && text.charAt(0) > '9') return text;
  if (/^(|~|null|Null|NULL)$/.test(text)) return null;
  if (/^(y|Y|yes|Yes|YES|true|True|TRUE|on|On|ON)$/.test(text)) return true;
  if (/^(n|N|no|No|NO|false|False|FALSE|off|Off|OFF)$/.test(text)) return false;
  if (/^\.\d+([eE][-+]?\d+)?$/.test(text)) return Number(text);
  if (!/^[-+\d]/.test(text)) return text;
  const bare = text.replaceAll('_', '');
  const [, sign = '', digits = ''] = /^([-+]?)(.*)$/s.exec(bare) ?? [];
  const whole = wholeNumber(digits);
  if (whole !== undefined) return sign === '-' && whole !== 0 ? -whole : whole;
  return /^[-+]?(\.\d+|\d+(\.\d*)?)([eE][-+]?\d+)?$/.test(bare) ? Number(bare) : text;
}

function wholeNumber(digits: string): number | undefined {
  if (/^0[xX][\da-fA-F]+$|^0[oO][0-7]+$|^0[bB][01]+$/.test(digits)) return Number(digits);
  if (/^0[0-7]+$/.test(digits)) return Number.parseInt(digits, 8);
  return /^(0|[1-9]\d*)$/.test(digits) ? Number(digits) : undefined;
}

/** A key as Go prints it. An unquoted `{{ .Values.name }}` in a manifest is parsed as a key that is a mapping. */
export function goSyntaxOf(node: YamlNode): string {
  switch (node.kind) {
    case 'sequence':
      return `[]interface {}{${node.items.map(goSyntaxOf).join(', ')}}`;
    case 'mapping':
      return `map[interface {}]interface {}{${[
        ...new Map(node.entries.map(([key, value]) => [goSyntaxOf(key), goSyntaxOf(value)])),
      ]
        .map(([key, value]) => `${key}:${value}`)
        .sort()
        .join(', ')}}`;
    case 'scalar': {
      const value = scalarValue(node.text, node.plain, node.tag);
      return value === null ? 'interface {}(nil)' : JSON.stringify(value);
    }
  }
}
