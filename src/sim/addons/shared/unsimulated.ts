/** How a proxy tells of a setting that is not simulated: with a notice about the object that has it, and by refusing the requests that it would change. */

import type { KubeObject } from '../../k8s/api/types.ts';
import type { Io } from '../../kernel/io.ts';
import type { AppResponse } from '../../lib/network/http.ts';
import { steadyRegex } from '../../lib/regex/steady-regex.ts';

/** The API server ends the limit when the object is edited, so call this after each change. @param what  follows `not simulated: ` */
export function reportLimit(io: Io, { kind, metadata }: KubeObject, what: string): void {
  const { namespace = '', name, uid = '' } = metadata;
  io.meetLimit(`not simulated: ${what}`, { object: { kind, namespace, name, uid } });
}

export function refusal(what: string): AppResponse {
  return { status: 501, headers: { 'Content-Type': 'text/plain; charset=utf-8' }, body: `not simulated: ${what}\n` };
}

/** @param names  separated by white space; `*` stands for any text */
export function namePattern(names: string): RegExp {
  const choices = names.trim().split(/\s+/);
  return steadyRegex(`^(${choices.join('|').replaceAll('.', '\\.').replaceAll('*', '.*')})$`);
}
