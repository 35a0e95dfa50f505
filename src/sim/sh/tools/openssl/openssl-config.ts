/** Reads openssl's configuration files and the subjects and X.509 extensions in them. */

import type { DistinguishedName, KeyUsage } from '../../../lib/certificates/certificate.ts';
import { nameText } from '../../../lib/certificates/certificate-text.ts';
import { steadyRegex } from '../../../lib/regex/steady-regex.ts';

/** Settings of a section, in order. */
export type Section = readonly (readonly [name: string, value: string])[];

/** Section name → settings; '' is what precedes the first section. */
export type OpensslConfig = ReadonlyMap<string, Section>;

const SECTION_TITLE = steadyRegex(/^\[\s*(.*?)\s*\]$/);
const SETTING = steadyRegex(/^([^=]+?)\s*=\s*(.*)$/);

export function readOpensslConfig(text: string): OpensslConfig {
  const sections = new Map<string, [string, string][]>([['', []]]);
  let current = '';
  for (const line of text.split('\n')) {
    const content = line.replace(/#.*/, '').trim();
    const title = SECTION_TITLE.exec(content)?.[1];
    const [, name, value] = SETTING.exec(content) ?? [];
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

const SHORT_NAMES: ReadonlyMap<string, string> = new Map([
  ['commonName', 'CN'],
  ['countryName', 'C'],
  ['localityName', 'L'],
  ['organizationName', 'O'],
  ['organizationalUnitName', 'OU'],
  ['stateOrProvinceName', 'ST'],
]);

/** `/O=devs/CN=jane` */
export function partsOfSubject(text: string): Section {
  const parts = text.split('/').map((part) => part.split('='));
  return parts.map(([name = '', ...value]) => [name, value.join('=')]);
}

/** A configuration file numbers the parts that repeat: `0.O`, `1.O`. */
export function subjectOf(section: Section): DistinguishedName {
  const parts = section
    .filter(([, value]) => value !== '')
    .map(([name, value]) => [name.replace(/^\d+\./, ''), value] as const)
    .map(([name, value]) => [SHORT_NAMES.get(name) ?? name, value] as const);
  const all = (wanted: string) => parts.filter(([name]) => name === wanted).map(([, value]) => value);
  const subject = { cn: all('CN').at(-1) ?? '', o: all('O') };
  const text = parts.map((part) => part.join('=')).join(', ');
  return text === nameText(subject) ? subject : { ...subject, text };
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

/** They work, or decide nothing in Go's TLS. */
const KNOWN_EXTENSIONS =
  /^(subjectAltName|extendedKeyUsage|basicConstraints|keyUsage|(subject|authority)KeyIdentifier|ns(CertType|Comment)|extensions)$/;

/** What a certificate that is made here lacks. */
export function ignoredExtensions(section: Section): string[] {
  return section.flatMap(([name, value]) => {
    if (name === 'basicConstraints' && value.includes('pathlen')) return 'pathlen';
    return KNOWN_EXTENSIONS.test(name) ? [] : name;
  });
}
