/**
 * The values of `format` in drafts 4 to 7. Kubernetes has formats of its own.
 * @source github.com/santhosh-tekuri/jsonschema/v6 format.go, for the messages
 */
import { parseIp } from '../address.ts';
import { goQuote } from '../go-quote.ts';
import { goUrlProblem } from '../go-url.ts';
import { LimitError } from '../limit.ts';
import { goRegexProblem } from '../regex/go-regex.ts';
import { goTimeProblem } from '../time/go-time-errors.ts';

/** @returns why the text is invalid */
type Check = (text: string) => string | undefined;

const FORMATS: Readonly<Record<string, Check | 'not simulated'>> = {
  regex: goRegexProblem,
  ipv4,
  ipv6,
  hostname,
  email,
  date,
  time,
  'date-time': dateTime,
  duration,
  uuid,
  uri,
  iri: uri,
  'uri-reference': uriReference,
  'iri-reference': uriReference,
  'json-pointer': (text) =>
    when(/^[^/]/.test(text), 'not starting with /') ?? when(/~(?![01])/.test(text), '~ must be followed by 0 or 1'),
  'relative-json-pointer': 'not simulated',
  'uri-template': 'not simulated',
  period: 'not simulated',
  semver: 'not simulated',
};

/** An unknown format accepts every text. @throws LimitError */
export function formatProblem(format: string, text: string): string | undefined {
  const check = Object.hasOwn(FORMATS, format) ? FORMATS[format] : undefined;
  if (check === 'not simulated') throw new LimitError(`the format ${format} in a schema`);
  return check?.(text);
}

const when = (isWrong: boolean, problem: string) => (isWrong ? problem : undefined);
const within = (place: string, problem: string | undefined) => problem && `invalid ${place}: ${problem}`;

function firstProblem(parts: readonly string[], check: (part: string, index: number) => string | undefined) {
  return parts.map(check).find((problem) => problem !== undefined);
}

function stray(text: string, forbidden: RegExp, words = 'invalid character'): string | undefined {
  const character = forbidden.exec(text)?.[0];
  if (character === undefined) return undefined;
  return `${words} '${character === '"' ? '"' : goQuote(character).slice(1, -1).replace("'", "\\'")}'`;
}

function ipv4(text: string): string | undefined {
  const groups = text.split('.');
  if (groups.length !== 4) return 'expected four decimals';
  return firstProblem(
    groups,
    (group) =>
      when(/^0./.test(group), 'leading zeros') ??
      when(!/^[+-]?\d+$/.test(group), `strconv.Atoi: parsing ${goQuote(group)}: invalid syntax`) ??
      when(Number(group) < 0 || Number(group) > 255, 'decimal must be between 0 and 255'),
  );
}

function ipv6(text: string): string | undefined {
  const [address = '', zone] = text.split('%');
  return (
    when(!text.includes(':'), 'missing colon') ??
    when(parseIp(address) === undefined, `ParseAddr(${goQuote(text)}): unable to parse IP`) ??
    when(zone !== undefined, 'zone id is not a part of ipv6 address')
  );
}

function hostname(text: string): string | undefined {
  const name = text.replace(/\.$/, '');
  if (name.length > 253) return 'more than 253 characters long';
  return firstProblem(
    name.split('.'),
    (label) =>
      when(label === '' || label.length > 63, 'label must be 1 to 63 characters long') ??
      when(label.startsWith('-'), 'label starts with hyphen') ??
      when(label.endsWith('-'), 'label ends with hyphen') ??
      stray(label, /[^a-zA-Z\d-]/u),
  );
}

function email(text: string): string | undefined {
  if (text.length > 254) return 'more than 255 characters long';
  const at = text.lastIndexOf('@');
  if (at < 0) return 'missing @';
  const [local, domain] = [text.slice(0, at), text.slice(at + 1)];
  if (local.length > 64) return 'local part more than 64 characters long';
  const problem = /^".*"$/s.test(local)
    ? when(/["\\]/.test(local.slice(1, -1)), 'backslash and quote are not allowed within quoted local part')
    : (when(local.startsWith('.'), 'starts with dot') ??
      when(local.endsWith('.'), 'ends with dot') ??
      when(local.includes('..'), 'consecutive dots') ??
      stray(local, /[^\w.!#$%&'*+/=?^`{|}~-]/u));
  const [, version6, address] = /^\[(IPv6:)?(.*)\]$/s.exec(domain) ?? [];
  if (address === undefined) return problem ?? within('domain', hostname(domain));
  return problem ?? (version6 ? within('ipv6 address', ipv6(address)) : within('ipv4 address', ipv4(address)));
}

function date(text: string): string | undefined {
  return goTimeProblem(text, 'date');
}

function time(text: string): string | undefined {
  if (text.length < 9) return 'less than 9 characters long';
  if (text[2] !== ':' || text[5] !== ':') return 'missing colon in correct place';
  if (!/^\d\d:\d\d:\d\d/.test(text)) return 'invalid hour/min/sec';
  const [hour = 0, minute = 0, second = 0] = text.slice(0, 8).split(':').map(Number);
  if (hour > 23 || minute > 59 || second > 60) return 'hour/min/sec out of range';
  if (/^\.(?!\d)/.test(text.slice(8))) return 'no digits in second fraction';
  const zone = text
    .slice(8)
    .replace(/^\.\d+/, '')
    .replace(/^z$/i, '+00:00');
  const [zoneHour = 0, zoneMinute = 0] = zone.slice(1).split(':').map(Number);
  const utcMinute = hour * 60 + minute + (zone[0] === '+' ? -1 : 1) * (zoneHour * 60 + zoneMinute);
  return (
    when(zone.length !== 6, 'offset must be 6 characters long') ??
    when(!/^[+-]/.test(zone), 'offset must begin with plus/minus') ??
    when(zone[3] !== ':', 'missing colon in offset in correct place') ??
    when(!/^.\d\d:\d\d/.test(zone), 'invalid hour/min in offset') ??
    when(zoneHour > 23 || zoneMinute > 59, 'hour/min in offset out of range') ??
    when(second === 60 && utcMinute !== -1 && utcMinute !== 24 * 60 - 1, 'invalid leap second')
  );
}

function dateTime(text: string): string | undefined {
  return (
    when(text.length < 20, 'less than 20 characters long') ??
    when(text[10] !== 't' && text[10] !== 'T', '11th character must be t or T') ??
    within('date element', date(text.slice(0, 10))) ??
    within('time element', time(text.slice(11)))
  );
}

/** ISO 8601: `P1DT12H`. */
function duration(text: string): string | undefined {
  if (!text.startsWith('P')) return 'must start with P';
  if (text === 'P') return 'nothing after P';
  if (text.endsWith('W'))
    return when(text === 'PW', 'no number in week') ?? when(!/^P\d+W$/.test(text), 'invalid week');
  return firstProblem(text.slice(1).split('T'), (half, i) => {
    if (i > 0 && half === '') return 'no time elements';
    const units = ['YMD', 'HMS'][i];
    if (units === undefined) return 'more than one T';
    let last = -1;
    for (const [whole, digits, unit = ''] of half.matchAll(/(\d*)(\D?)/g)) {
      if (whole === '') break;
      if (digits === '' || unit === '') return digits === '' ? 'missing number' : 'missing unit';
      if (!units.includes(unit)) return `invalid unit '${unit}'`;
      if (units.indexOf(unit) <= last) return `unit '${unit}' out of order`;
      last = units.indexOf(unit);
    }
    return undefined;
  });
}

function uuid(text: string): string | undefined {
  const [groups, lengths] = [text.split('-'), [8, 4, 4, 4, 12]];
  if (groups.length !== lengths.length) return 'must have 5 elements';
  return firstProblem(
    groups,
    (group, i) =>
      when(group.length !== lengths[i], `element ${i + 1} must be ${lengths[i]} characters long`) ??
      stray(group, /[^\da-fA-F]/u, 'non-hex character'),
  );
}

function uri(text: string): string | undefined {
  return urlProblem(text) ?? when(!/^[a-z][a-z\d+.-]*:/i.test(text), 'relative url');
}

function uriReference(text: string): string | undefined {
  return when(text.includes('\\'), 'contains \\') ?? urlProblem(text);
}

function urlProblem(text: string): string | undefined {
  const address = /^[^/]*\/\/(?:[^/@]*@)?\[([^\]]*)\]/.exec(text)?.[1];
  return goUrlProblem(text) ?? (address === undefined ? undefined : within('ipv6 address', ipv6(address)));
}
