/** The beginning of the page that a visitor got. A page may print a Secret, so it is left out whenever it might. */

import { pageOf, type Way } from '../../../../sim/cluster/observe/requests/ways.ts';
import { storedObject } from '../../../../sim/cluster/observe/revisions.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import { clip, neutraliseLine } from '../../../words/line.ts';
import { valuesAt } from '../../subject/objects.ts';
import { withoutSecret } from '../secrets.ts';
import { lastLegOf } from './requests.ts';

const shortAnswer = 20;
const longestAnswer = 32;

const secretFields = [
  'spec.volumes.secret',
  'spec.volumes.projected.sources.secret',
  ...['containers', 'initContainers'].flatMap((list) => [
    `spec.${list}.envFrom.secretRef`,
    `spec.${list}.env.valueFrom.secretKeyRef`,
  ]),
];

export function answerOf(world: World, way: Way): string {
  const page = pageOf(world.kernel.state, way.id);
  if (page === '' || mayKnowSecret(world, way)) return '';
  return quoteOf(withoutSecret(world, page), lastLegOf(way).server?.pod?.name ?? '');
}

/** An image without pages answers with its own name and that of its pod. Only the end of that line tells the pods apart. */
export function quoteOf(page: string, pod: string): string {
  const line = page.trim();
  const [end] = /(?<=-)[a-z\d]{5}$/.exec(pod) ?? [];
  const isSigned = end !== undefined && /^\S+\/\S+ on /.test(line) && line.endsWith(` ${pod}`);
  return isSigned ? `…${end}` : headlineOf(page);
}

/** Whether a pod that has worked on the request has a Secret. It may print an old value, or a part of one, which no comparison finds. */
function mayKnowSecret(world: World, { asked, calls, route, server }: Way): boolean {
  if (calls.some((call) => mayKnowSecret(world, call))) return true;
  if (!server?.pod || route || asked.protocol === 'dns') return false;
  const pod = storedObject(world.kernel.state, `pod/${server.pod.namespace}/${server.pod.name}`)?.object;
  return pod === undefined || secretFields.some((field) => valuesAt(pod, field).length > 0);
}

/** The first line of text, which is the title of a web page. Of a long line, the first clause and `…`; of JSON, the first field. */
export function headlineOf(page: string): string {
  const [, name, value, next] = /^[\s[]*\{\s*"([^"]+)":\s*"?([^"{[,}\s][^",}\n]*)["\s}]*(,?)/.exec(page) ?? [];
  if (value) return clip(neutraliseLine(`${name}: ${value}${next ? '…' : ''}`), longestAnswer);
  const text = page.replace(/<(style|script)[^<]*|<[^>]*>?/g, '\n');
  const line = /.*[\p{L}\d].*/u.exec(text)?.[0].replace(/\s+/g, ' ').trim() ?? '';
  const clause = line.length > shortAnswer ? (/^.{6,}?(?=[:.,;] )/.exec(line)?.[0] ?? line) : line;
  const words = clause.length > longestAnswer ? clause.slice(0, longestAnswer).replace(/ \S*$/, '') : clause;
  return clip(neutraliseLine(words === line ? line : `${words}…`), longestAnswer);
}

/** A goal only knows that the page has this text somewhere. */
export function fragmentOf(text: string): string {
  const headline = headlineOf(text).replace(/…$/, '');
  return headline && `…${headline}…`;
}
