/**
 * AppArmor profiles that are loaded on a node. The kernel lists them in a file, which containerd reads before it creates a container.
 * @source containerd internal/cri/sputil/apparmor_linux.go, man apparmor.d(5)
 */

import type { Io } from '../../kernel/io.ts';
import { globSource } from '../../lib/regex/glob.ts';
import { matchesGoRegex } from '../../lib/regex/go-regex.ts';
import { steadyRegex } from '../../lib/regex/steady-regex.ts';

/** `NAME (enforce)` in each line. */
export const LOADED = '/sys/kernel/security/apparmor/profiles';
/** Directory with the text of each loaded profile, which the real kernel keeps in a compiled form. */
export const POLICIES = '/sys/kernel/security/apparmor/policy/profiles';
export const DEFAULT_PROFILE = 'cri-containerd.apparmor.d';

/** Profiles of a new node. */
export const FRESH = `${DEFAULT_PROFILE} (enforce)\n/usr/bin/man (enforce)\nlsb_release (enforce)\n`;

type Disk = Pick<Io, 'readFile'>;

export type Mode = 'enforce' | 'complain';

export function loadedProfiles(disk: Disk): ReadonlyMap<string, Mode> {
  const rows = (disk.readFile(LOADED) ?? FRESH).matchAll(/^(.*) \((enforce|complain)\)$/gm);
  return new Map(Array.from(rows, ([, name = '', mode]) => [name, mode as Mode]));
}

export interface AppArmorRule {
  readonly isDenied: boolean;
  readonly isAudited: boolean;
  /** Source of a regular expression for paths. */
  readonly pattern: string;
  /** Letters such as `rwk`. */
  readonly access: string;
}

export interface AppArmorProfile {
  readonly name: string;
  readonly mode: Mode;
  readonly rules: readonly AppArmorRule[];
  /** Whether it allows capabilities, mounts and networks: the rules without paths. */
  readonly allows: readonly string[];
  /** Those of them that deny. */
  readonly denies?: readonly string[];
}

export function readProfile(disk: Disk, name: string): AppArmorProfile | undefined {
  const mode = loadedProfiles(disk).get(name);
  const text = disk.readFile(`${POLICIES}/${name.replaceAll('/', '.')}`);
  return mode === undefined || text === undefined ? undefined : { name, mode, ...rulesIn(text) };
}

/** A profile's name and the text between its braces. */
export interface ProfileText {
  readonly name: string;
  readonly mode: Mode;
  readonly text: string;
}

const PROFILE = steadyRegex(/^\s*(?:profile\s+)?("[^"]+"|[^\s{#,]+)([^{}\n]*)\{([\s\S]*?)^\s*\}/gm);
const END_OF_RULE = steadyRegex(/(,|#include.*|include .*)\s*(#.*)?$/);

/** Profiles in a file for apparmor_parser. @returns the error message for a file that it does not understand */
export function profilesIn(source: string): readonly ProfileText[] | string {
  const text = source.replace(/^\s*#(?!include).*$/gm, '');
  const found = [...text.matchAll(PROFILE)];
  if (found.length === 0) return text.trim() === '' ? [] : 'syntax error, unexpected $end, expecting TOK_OPEN';
  for (const [, , , body = ''] of found) {
    const wrong = body.split('\n').findIndex((line) => /\S/.test(line) && !END_OF_RULE.test(line));
    if (wrong >= 0) return `syntax error, unexpected TOK_CLOSE, expecting TOK_END_OF_RULE`;
  }
  return found.map(([, name = '', flags = '', body = '']) => ({
    name: name.replace(/^"|"$/g, ''),
    mode: flags.includes('complain') ? 'complain' : 'enforce',
    text: body,
  }));
}

function rulesIn(text: string): Pick<AppArmorProfile, 'rules' | 'allows' | 'denies'> {
  const rules: AppArmorRule[] = [];
  const allows: string[] = [];
  const denies: string[] = [];
  for (const line of text.split('\n')) {
    const rule = line.replace(/#.*/, '').trim().replace(/,$/, '');
    const [, kind = '', path = '', access = ''] =
      /^((?:audit |deny |allow |owner |file )*)"?([/@][^\s"]*)"?\s+(\w+)/.exec(rule) ?? [];
    if (path !== '')
      rules.push({
        isDenied: kind.includes('deny'),
        isAudited: kind.includes('audit'),
        pattern: patternOf(path),
        access,
      });
    else if (/^(allow )?file$/.test(rule))
      rules.push({ isDenied: false, isAudited: false, pattern: '', access: 'rwklmix' });
    else if (/^(audit )?deny /.test(rule)) denies.push(rule.replace(/^(audit )?deny /, ''));
    else if (rule !== '') allows.push(rule.replace(/^(audit )?(allow )?/, ''));
  }
  return { rules, allows, denies };
}

/**
 * @param when  whether a rule has to deny some use of the network, or it is enough that none allows TCP
 * @returns the limit of the simulator, if the profile restricts the network
 */
export function uncheckedNetwork(
  profile: AppArmorProfile | 'unconfined' | undefined,
  when: 'denied' | 'not allowed',
): string | undefined {
  if (typeof profile !== 'object' || profile.mode !== 'enforce') return undefined;
  const isAllowed = when === 'denied' || profile.allows.some((rule) => /^network( inet)?( tcp| stream)?$/.test(rule));
  const isDenied = profile.denies?.some((rule) => /^network\b(?! (raw|packet))/.test(rule)) === true;
  return isAllowed && !isDenied
    ? undefined
    : `not simulated: how the AppArmor profile ${profile.name} restricts the network`;
}

function patternOf(path: string): string {
  return globSource(path.replace('@{PROC}', '/proc').replace('@{HOME}', '/root'), true);
}

/** What a profile says about access to a file. `log` is the word in the kernel's log; undefined: nothing is logged. */
export interface AccessDecision {
  readonly isRefused: boolean;
  readonly log: 'DENIED' | 'ALLOWED' | 'AUDIT' | undefined;
}

/** Rules that deny take precedence, and are silent unless they start with `audit`. Without a rule, nothing is allowed. */
export function judgeFile({ mode, rules }: AppArmorProfile, path: string, access: 'r' | 'w' | 'x'): AccessDecision {
  const matching = rules.filter((rule) => rule.access.includes(access) && matchesGoRegex(rule.pattern, path));
  const denying = matching.filter(({ isDenied }) => isDenied);
  const isAllowed = denying.length === 0 && matching.length > 0;
  const isRefused = !isAllowed && mode === 'enforce';
  const deciding = denying.length > 0 ? denying : matching;
  if (deciding.length > 0 && !deciding.some(({ isAudited }) => isAudited)) return { isRefused, log: undefined };
  return { isRefused, log: isAllowed ? 'AUDIT' : isRefused ? 'DENIED' : 'ALLOWED' };
}
