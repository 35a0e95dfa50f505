/** Reads openssl's configuration files and the X.509 extensions in them. */

import type { KeyUsage } from '../../api/certificate.ts';
import { steadyRegex } from '../../api/regex/steady-regex.ts';

/** Settings of a section, in order. */
export type Section = readonly (readonly [name: string, value: string])[];

/** Section name → settings; '' is what precedes the first section. */
export type OpensslConfig = ReadonlyMap<string, Section>;

export function readOpensslConfig(text: string): OpensslConfig {
  const sections = new Map<string, [string, string][]>([['', []]]);
  let current = '';
  for (const line of text.split('\n')) {
    const content = line.replace(/#.*/, '').trim();
    const title = steadyRegex(/^\[\s*(.*?)\s*\]$/).exec(content)?.[1];
    const [, name, value] = steadyRegex(/^([^=]+?)\s*=\s*(.*)$/).exec(content) ?? [];
    if (title !== undefined) current = title;
    if (title !== undefined && !sections.has(title)) sections.set(title, []);
    if (name !== undefined && value !== undefined) sections.get(current)?.push([name, value]);
  }
  return sections;
}

/** The last setting wins, as in openssl. */
export function settingOf(section: Section | undefined, name: string): string | undefined {
  return section?.findLast(([key]) => key === name)?.[1];
}

export interface Extensions {
  readonly sans: readonly string[];
  readonly usages: readonly KeyUsage[];
  /** Undefined if not specified. */
  readonly isCa: boolean | undefined;
}

/** Extensions such as `subjectAltName=DNS:a,IP:1.2.3.4`; `@names` stands for the values of another section. */
export function extensionsOf(section: Section, config: OpensslConfig = new Map()): Extensions {
  const names = settingOf(section, 'subjectAltName') ?? '';
  const listed = names.startsWith('@')
    ? (config.get(names.slice(1).trim()) ?? []).map(([, value]) => value)
    : names.split(',').map((name) => name.trim().replace(/^(DNS|IP)(\.\d+)?:/, ''));
  const purpose = settingOf(section, 'extendedKeyUsage') ?? '';
  const constraints = settingOf(section, 'basicConstraints');
  return {
    sans: listed.filter((name) => name !== ''),
    usages: [
      ...(purpose.includes('clientAuth') ? (['client auth'] as const) : []),
      ...(purpose.includes('serverAuth') ? (['server auth'] as const) : []),
    ],
    isCa: constraints === undefined ? undefined : /CA:TRUE/i.test(constraints),
  };
}
