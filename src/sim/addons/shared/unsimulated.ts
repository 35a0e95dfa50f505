/** How a proxy tells of a setting that is not simulated: it refuses the requests that the setting would change. `reportLimit` adds a notice about the object that has it. */

import type { AppResponse } from '../../lib/network/http.ts';
import { steadyRegex } from '../../lib/regex/steady-regex.ts';

export function refusal(what: string): AppResponse {
  return { status: 501, headers: { 'Content-Type': 'text/plain; charset=utf-8' }, body: `not simulated: ${what}\n` };
}

/** @param names  separated by white space; `*` stands for any text */
export function namePattern(names: string): RegExp {
  const choices = names.trim().split(/\s+/);
  return steadyRegex(`^(${choices.join('|').replaceAll('.', '\\.').replaceAll('*', '.*')})$`);
}
