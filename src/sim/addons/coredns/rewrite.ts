/** CoreDNS's plugin `rewrite`, for the names of questions and answers. @source coredns:plugin/rewrite/name.go */
import type { DnsRecord } from '../../lib/network/dns.ts';
import { compileGoRegex } from '../../lib/regex/go-regex.ts';
import { type PluginConfig, plainName } from './corefile.ts';

const MATCHES = ['exact', 'prefix', 'suffix', 'substring', 'regex'] as const;

export interface Replacement {
  readonly match: (typeof MATCHES)[number];
  readonly from: string;
  readonly to: string;
}

export interface RewriteRule extends Replacement {
  /** Later rules apply too. */
  readonly continues: boolean;
  /** `auto` gives the records the name of the question. */
  readonly answer: 'auto' | Replacement | undefined;
}

/** `rewrite [stop|continue] name [MATCH] FROM TO [answer auto|answer name FROM TO]`; undefined for any other rule. */
export function rewriteRuleOf({ args, options }: PluginConfig): RewriteRule | undefined {
  const words = [...args, ...options.flat()];
  const mode = words[0] === 'stop' || words[0] === 'continue' ? words.shift() : 'stop';
  if (words.shift() !== 'name') return undefined;
  const [kind, from, to, ...rest] = words.length === 2 ? ['exact', ...words] : words;
  const match = MATCHES.find((known) => known === kind);
  if (match === undefined || from === undefined || to === undefined) return undefined;
  const rule = { match, from, to, continues: mode === 'continue' };
  if (rest.length === 0) return { ...rule, answer: match === 'exact' ? 'auto' : undefined };
  if (rest.join(' ') === 'answer auto') return { ...rule, answer: 'auto' };
  const [keyword, field, pattern = '', replacement = ''] = rest;
  if (rest.length !== 4 || keyword !== 'answer' || field !== 'name') return undefined;
  return { ...rule, answer: { match: 'regex', from: pattern, to: replacement } };
}

/** The name to look up, and what to replace in the names of the answer. */
export function rewriteName(
  configs: readonly PluginConfig[],
  asked: string,
): { readonly name: string; readonly reverts: readonly Replacement[] } {
  let name = asked;
  const reverts: Replacement[] = [];
  for (const rule of configs.flatMap((config) => rewriteRuleOf(config) ?? [])) {
    const next = replaced(rule, name);
    if (next === undefined) continue;
    if (rule.answer === 'auto') reverts.unshift({ match: 'exact', from: next, to: name });
    else if (rule.answer !== undefined) reverts.unshift(rule.answer);
    name = next;
    if (!rule.continues) break;
  }
  return { name, reverts };
}

export function reverted(record: DnsRecord, reverts: readonly Replacement[]): DnsRecord {
  return { ...record, name: reverts.reduce((name, revert) => replaced(revert, name) ?? name, record.name) };
}

/** Undefined if the name does not match. Rules see it with its final dot. */
function replaced({ match, from, to }: Replacement, name: string): string | undefined {
  const full = `${name}.`;
  switch (match) {
    case 'exact':
      return name === plainName(from) ? plainName(to) : undefined;
    case 'prefix':
      return full.startsWith(from) ? plainName(to + full.slice(from.length)) : undefined;
    case 'suffix':
      return name.endsWith(plainName(from))
        ? plainName(name.slice(0, name.length - plainName(from).length) + to)
        : undefined;
    case 'substring':
      return full.includes(from) ? plainName(full.split(from).join(to)) : undefined;
    case 'regex': {
      const regex = compileGoRegex(from);
      const groups = typeof regex === 'string' ? undefined : regex.find(full)?.groups;
      return groups && plainName(to.replace(/\{(\d+)\}/g, (all, index: string) => groups[Number(index)] ?? all));
    }
  }
}
