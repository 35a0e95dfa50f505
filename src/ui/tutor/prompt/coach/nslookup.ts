/** The two ways in which busybox's `nslookup` fails for a name that other programs resolve. */
import { nameOf } from '../../../../sim/lib/fields.ts';
import { type Remark, supplying } from './advice.ts';
import { code } from './evidence.ts';
import type { Situation } from './situation.ts';
import { coachWords } from './words.ts';

/** BIND's `nslookup` puts `#` before the port of the server. */
const OF_BUSYBOX = /^Address:\s+\S+:53$/m;

export function aboutNslookup({ cluster, hasFailed, language, output }: Situation): Remark | undefined {
  const unknown = /^\*\* server can't find (\S+): NXDOMAIN/m.exec(output)?.[1];
  if (!hasFailed || unknown === undefined || !OF_BUSYBOX.test(output)) return undefined;
  const words = coachWords[language];
  const found = /^Name:\s+(\S+)/m.exec(output)?.[1];
  if (found !== undefined) return words.nslookupAsksAll(code(found));
  const partial = unknown.replace(/\.svc$/, '');
  const isService = cluster
    .all('services')
    .some((service) => `.${partial}`.endsWith(`.${nameOf(service)}.${service.metadata.namespace}`));
  return isService ? supplying(words.nslookupAsksExactly, `nslookup ${partial}.svc.cluster.local`) : undefined;
}
