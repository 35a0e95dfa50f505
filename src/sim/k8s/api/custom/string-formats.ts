/**
 * The `format` of a value in a schema.
 * @source k8s.io/kube-openapi/pkg/validation/strfmt, apiextensions-apiserver/pkg/apiserver/validation/formats.go
 */

import { isIpv6, parseCidr, parseIp } from '../../../lib/address.ts';
import { goUrlProblem } from '../../../lib/go-url.ts';
import { steadyRegex } from '../../../lib/regex/steady-regex.ts';
import { parseGoDuration, parseTime } from '../../../lib/time/time.ts';
import { MILLISECOND, MINUTE, SECOND } from '../../../lib/units.ts';
import { isDnsLabel, isDnsSubdomain } from '../names.ts';

const like = (pattern: RegExp) => (text: string) => pattern.test(text);
const uuid = (version: string, variant = '[0-9a-f]') =>
  like(steadyRegex(`^[0-9a-f]{8}-?[0-9a-f]{4}-?${version}[0-9a-f]{3}-?${variant}[0-9a-f]{3}-?[0-9a-f]{12}$`, 'i'));
const isDate = (text: string) => parseTime(`${text}T00:00:00Z`) !== undefined;
/** These formats allow leading zeros in an IPv4 address. */
const withoutZeros = (text: string) => text.replace(/(^|[.:])0+(?=\d{1,3}(\.|\/|$))/g, '$1');

/** By name without dashes. */
const FORMATS: Readonly<Record<string, (text: string) => boolean>> = {
  datetime: (text) =>
    isDate(text.slice(0, 10)) && /^t([01]\d|2[0-3])(:[0-5]\d){2}(.\d+)?(z|[+-]\d\d:\d\d)(t|$)/i.test(text.slice(10)),
  date: isDate,
  duration: (text) => schemaDurationUs(text) !== undefined,
  uuid: uuid('[0-9a-f]'),
  uuid3: uuid('3'),
  uuid4: uuid('4', '[89ab]'),
  uuid5: uuid('5', '[89ab]'),
  ipv4: (text) => text.includes('.') && parseIp(withoutZeros(text)) !== undefined,
  ipv6: (text) => isIpv6(text) && parseIp(text) !== undefined,
  cidr: (text) => parseCidr(withoutZeros(text)) !== undefined,
  mac: isMac,
  hostname: isHostname,
  uri: (text) => /^([a-z][a-z\d+.-]*:|\/|\*$)/i.test(text) && goUrlProblem(text) === undefined,
  email: isEmail,
  byte: (text) => text.length % 4 === 0 && /^[A-Za-z0-9+/]+={0,2}$/.test(text),
  bsonobjectid: like(/^[0-9a-f]{24}$/i),
  hexcolor: like(/^#?([0-9a-f]{3}){1,2}$/i),
  rgbcolor: (text) => {
    const channels = /^rgb\((.*)\)$/s.exec(text)?.[1]?.split(',') ?? [];
    return channels.length === 3 && channels.every((each) => /^(0|[1-9]\d*)$/.test(each.trim()) && Number(each) < 256);
  },
  isbn: (text) => isIsbn10(text) || isIsbn13(text),
  isbn10: isIsbn10,
  isbn13: isIsbn13,
  creditcard: isCreditCard,
  ssn: like(/^\d{3}[- ]\d\d[- ]\d{4}$/),
  password: () => true,
  k8sshortname: (text) => isDnsLabel(text).length === 0,
  k8slongname: (text) => isDnsSubdomain(text).length === 0,
};

function isMac(text: string): boolean {
  const [separator, width] = text.includes('.') ? ['.', 4] : [text.includes('-') ? '-' : ':', 2];
  const groups = text.split(separator);
  const isHex = groups.every((group) => group.length === width && /^[\da-f]+$/i.test(group));
  return isHex && [12, 16, 40].includes(groups.length * width);
}

/** A name without dots may have a hyphen only as its second character, and a top-level domain has only letters. */
function isHostname(text: string): boolean {
  const labels = text.replace(/[\p{L}\p{S}]/gu, 'a').split('.');
  const last = labels.pop() ?? '';
  if (text.length > 255 || last.length > 63) return false;
  if (labels.length === 0) return /^[a\d]-?[a\d]*$/.test(last);
  return /\.\p{L}{2,}$/u.test(text) && labels.every((label) => /^[a\d]([a\d-]{0,61}[a\d])?$/.test(label));
}

/** `name@domain` or `Name <name@domain>`, perhaps with a `(comment)` at the end, or alone in a `group: …;`. @source go:net/mail ParseAddress */
function isEmail(text: string): boolean {
  const bare = text
    .replace(/\([^()]*\) *$/, '')
    .replace(/^[^:@<>"]+:(.*); *$/, '$1')
    .trim();
  const address = /^[^<>@]*<([^<>]*)>$/.exec(bare)?.[1] ?? bare;
  const at = address.lastIndexOf('@');
  const [local, domain] = [address.slice(0, at), address.slice(at + 1)];
  const isAtoms = (part: string) => part.split('.').every((atom) => /^[^\s()<>[\]:;@\\,"]+$/.test(atom));
  const isLiteral = /^\[.*\]$/.test(domain) && parseIp(domain.slice(1, -1)) !== undefined;
  return at > 0 && (isAtoms(local) || /^"[^"]+"$/.test(local)) && (isAtoms(domain) || isLiteral);
}

function checksum(digits: string, weigh: (digit: number, index: number) => number): number {
  return [...digits].reduce((sum, digit, i) => sum + weigh(digit === 'X' ? 10 : Number(digit), i), 0);
}

function isIsbn10(text: string): boolean {
  const digits = text.replace(/[\s-]/g, '');
  return /^\d{9}[\dX]$/.test(digits) && checksum(digits, (digit, i) => digit * (i + 1)) % 11 === 0;
}

function isIsbn13(text: string): boolean {
  const digits = text.replace(/[\s-]/g, '');
  return /^\d{13}$/.test(digits) && checksum(digits, (digit, i) => (i % 2 === 0 ? digit : 3 * digit)) % 10 === 0;
}

/** The first digits of the card numbers of each length. */
const ISSUERS: Readonly<Record<number, RegExp>> = {
  13: /^4/,
  14: /^3(0[0-5]|[68])/,
  15: /^(3[47]|2131|1800)/,
  16: /^(4|5[1-5]|6011|65|35)/,
};

function isCreditCard(text: string): boolean {
  const digits = text.replace(/\D/g, '');
  const luhn = (digit: number, i: number) => ((digits.length - i) % 2 === 1 ? digit : 2 * digit - (digit > 4 ? 9 : 0));
  return ISSUERS[digits.length]?.test(digits) === true && checksum(digits, luhn) % 10 === 0;
}

function checkOf(format: string): ((text: string) => boolean) | undefined {
  const name = format.replaceAll('-', '');
  return Object.hasOwn(FORMATS, name) ? FORMATS[name] : undefined;
}

/** Every text has an unknown format. */
export function hasFormat(format: string, text: string): boolean {
  return checkOf(format)?.(text) ?? true;
}

export function isKnownFormat(format: string, type = ''): boolean {
  if (type === 'integer') return format === 'int32' || format === 'int64';
  if (type === 'number') return format === 'float' || format === 'double';
  return (type === '' || type === 'string') && checkOf(format) !== undefined;
}

const UNITS: readonly (readonly [spellings: RegExp, us: number])[] = [
  [/^(ns$|nano)/, 0.001],
  [/^([uµ]s$|micro)/, 1],
  [/^(ms$|milli)/, MILLISECOND],
  [/^(s$|sec)/, SECOND],
  [/^(m$|min)/, MINUTE],
  [/^(hr?$|hour)/, 60 * MINUTE],
  [/^(d$|day)/, 24 * 60 * MINUTE],
  [/^(wk?$|week)/, 7 * 24 * 60 * MINUTE],
];

/** A Go duration, or any text with a number and a unit in it: `1d`, `3 hours`. Undefined when invalid. */
export function schemaDurationUs(text: string): number | undefined {
  const inGo = parseGoDuration(text);
  if (inGo !== undefined) return inGo;
  const parts = [...text.toLowerCase().matchAll(/(\d+)\s*([a-zµ]*)/g)].flatMap(([, count, word = '']) =>
    UNITS.filter(([spellings]) => spellings.test(word)).map(([, us]) => Number(count) * us),
  );
  return parts.length === 0 ? undefined : Math.round(parts.reduce((sum, us) => sum + us));
}
