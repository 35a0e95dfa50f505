/** `dig` in a container. Unlike `nslookup`, it tries the search domains only with `+search`. */
import { reverseName } from '../../api/address.ts';
import { digBanner, digFailure, digSections, digShort } from '../../api/dig-text.ts';
import type { DnsType } from '../../api/dns.ts';
import { isAddress } from '../../kernel/resolver.ts';
import { write } from '../shell/streams.ts';
import type { Tool } from '../shell/tool.ts';
import type { Fetch } from './http-client.ts';
import type { AskDns } from './old-nslookup.ts';
import { notSimulated } from './options.ts';

interface Query {
  readonly args: readonly string[];
  readonly fetch: Fetch;
}

const TYPES: readonly DnsType[] = ['A', 'AAAA', 'CNAME', 'PTR', 'SRV', 'TXT', 'NS'];
const KNOWN_OPTIONS = /^(-[tx]|\+(short|search|tcp|time(out)?=\d+|tries=\d+))$/;

export function dig(ask: AskDns): Tool<Query> {
  return {
    start(run, args) {
      const typeOf = (word: string) => TYPES.find((type) => type === word.toUpperCase());
      const server = args.find((word) => word.startsWith('@'))?.slice(1) ?? '';
      const name = args.find((word) => !/^[-+@]|^IN$/.test(word) && typeOf(word) === undefined);
      const hasUnknown = args.some((word) => /^[-+]/.test(word) && !KNOWN_OPTIONS.test(word));
      const isReverse = args.includes('-x');
      if (hasUnknown || name === undefined || (server !== '' && !isAddress(server)) || (isReverse && !isAddress(name)))
        return notSimulated(run, `dig ${args.join(' ')}`);
      if (isReverse) return { args, fetch: ask(run, `${reverseName(name)}.`, 'PTR', server) };
      const asked = args.includes('+search') ? name : name.replace(/\.?$/, '.');
      return { args, fetch: ask(run, asked, args.map(typeOf).find(Boolean) ?? 'A', server) };
    },
    go(run, { args, fetch }) {
      if (fetch.result === undefined) return { k: 'fetch', fetch };
      const { nameserver, lastAnswer } = fetch;
      const isShort = args.includes('+short');
      if (!isShort) write(run, digBanner(args));
      if (lastAnswer === undefined) {
        write(run, digFailure(nameserver, 53, 'timed out'));
        return 9;
      }
      const { question, answer } = lastAnswer;
      const end = `\n;; SERVER: ${nameserver}#53(${nameserver}) (UDP)\n\n`;
      write(run, isShort ? digShort(answer) : digSections(question, answer, 1_000 + (run.io.now % 60_000)) + end);
      return 0;
    },
  };
}
