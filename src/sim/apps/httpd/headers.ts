/** `Header` and `RequestHeader`. @source https://httpd.apache.org/docs/2.4/mod/mod_headers.html */

import type { AppResponse } from '../../lib/network/http.ts';
import { headerOf, withAddedHeader, withHeader, withoutHeaders } from '../shared/http-text.ts';
import { limitOf } from './lacking.ts';
import type { Scopes } from './sections.ts';

/** @param isOwnPage  httpd has written the page itself, so only rules with `always` apply */
export function withHeaderRules(
  given: AppResponse['headers'],
  scopes: Scopes,
  kind: 'header' | 'requestheader',
  isOwnPage = false,
): Record<string, string> {
  let headers = { ...given };
  for (const rule of scopes.flat().filter(({ name }) => name === kind)) {
    if (isOwnPage && rule.args[0] !== 'always') continue;
    const words = rule.args.filter((word, index) =>
      index === 0 ? !/^(always|onsuccess)$/.test(word) : word !== 'early',
    );
    const [action = '', key = '', value = '', condition] = words;
    const name = key.replace(/:$/, '');
    const known = headerOf({ headers }, name);
    if (condition !== undefined || /%[^%]|^(expr|env)=/.test(value.replaceAll('%%', '')))
      throw limitOf(rule, words.join(' '));
    const text = value.replaceAll('%%', '%');
    switch (action.toLowerCase()) {
      case 'unset':
        headers = withoutHeaders(headers, [name]);
        break;
      case 'set':
        headers = withHeader(headers, name, text);
        break;
      case 'setifempty':
        headers = withHeader(headers, name, known ?? text);
        break;
      case 'add':
      case 'append':
      case 'merge':
        if (action !== 'merge' || !known?.split(', ').includes(text)) headers = withAddedHeader(headers, name, text);
        break;
      default:
        throw limitOf(rule, action);
    }
  }
  return headers;
}
