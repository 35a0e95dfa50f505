/** Finds the response to a request in Apache's configuration. @source httpd server/request.c */

import { byteLength } from '../../lib/bytes.ts';
import { LimitError } from '../../lib/limit.ts';
import type { AppResponse } from '../../lib/network/http.ts';
import { parentOf } from '../../lib/paths.ts';
import {
  acceptsGzip,
  gzipped,
  headerOf,
  normalUri,
  pathAndQuery,
  refusalOf,
  withAddedHeader,
  withHeader,
} from '../shared/http-text.ts';
import { checkAccess } from './access.ts';
import { withHeaderRules } from './headers.ts';
import { limitOf, refuseLacking } from './lacking.ts';
import { ownPath, type Passing, type ProxyTarget, passing, proxyTarget } from './proxy.ts';
import { type Rewritten, rewrite, type Target } from './rewrite.ts';
import {
  blocksOf,
  directoriesFor,
  filesFor,
  isBelow,
  isOn,
  locationsFor,
  matches,
  proxiesFor,
  type Scopes,
  setting,
  withGroups,
} from './sections.ts';
import { documentRoot, fileFor, fromFiles, typeHeader } from './static-files.ts';
import { failure, page, type Resolution, redirect, type Visit } from './visit.ts';

export type ApacheAnswer = Resolution | Passing;

const MAX_REDIRECTS = 10;

export function answerApache(visit: Visit): ApacheAnswer {
  try {
    refuseLacking(visit.site, 'forwarded', ({ args: [name = ''] }) => headerOf(visit.request, name) !== undefined);
    if (!visit.request.path.startsWith('/')) refuseLacking(visit.site, 'otherHost');
    return resolve(visit, targetOf(visit), 0, true);
  } catch (error) {
    return { response: refusalOf(error) };
  }
}

/** Finishes the response of the server to which a request was passed, or httpd's page about its failure. */
export function answerProxied(visit: Visit, response: AppResponse, isOwnPage: boolean): AppResponse {
  const { path } = targetOf(visit);
  const own = ownPath(visit, path, headerOf(response, 'Location') ?? '');
  const location = own && redirect(visit, 302, own).response.headers?.['Location'];
  const headers = location ? withHeader(response.headers, 'Location', location) : response.headers;
  try {
    const scopes = [...visit.site, ...blocksOf(locationsFor(visit.site, path))];
    return finish(visit, scopes, { response: { ...response, headers } }, isOwnPage).response;
  } catch (error) {
    return refusalOf(error);
  }
}

function targetOf({ request }: Visit): Target {
  const [path, query] = pathAndQuery(request.path);
  return { path: normalUri(path), query };
}

/** Maps a path to a redirect, another server or a file. @param mayRewrite  false after the flag `END` */
function resolve(visit: Visit, asked: Target, redirects: number, mayRewrite: boolean): ApacheAnswer {
  const { site } = visit;
  const locations = blocksOf(locationsFor(site, asked.path));
  const outer = [...site, ...locations];
  if (redirects > MAX_REDIRECTS) {
    const text = `AH00124: Request exceeded the limit of ${MAX_REDIRECTS} internal redirects due to probable configuration error.`;
    return finish(visit, outer, failure(500, 'core', text));
  }
  refuseLacking(outer, 'any');
  // A virtual host does not inherit the rules of the main server.
  const rewritten = mayRewrite ? rewrite(visit, site.at(-1) ?? [], asked) : undefined;
  if (rewritten?.kind === 'answer') return finish(visit, outer, rewritten);
  if (rewritten?.kind === 'proxy') return pass(visit, locations, { url: rewritten.url, parameters: [] });
  const target = rewritten ?? asked;
  if (rewritten?.usesAliases === false) {
    const isOwnPath = visit.files.stat(`/${target.path.split('/')[1]}`) !== undefined && target.path !== '/';
    const file = isOwnPath ? target.path : documentRoot(site) + target.path;
    return atFile(
      visit,
      { ...target, path: target.path.endsWith('/') ? target.path : asked.path },
      { file },
      redirects,
      false,
    );
  }
  const proxied = proxyTarget(visit, target);
  if (proxied !== undefined) return pass(visit, blocksOf(locationsFor(site, target.path)), proxied);
  const moved = redirection(visit, site, target);
  return moved ? finish(visit, outer, moved) : atFile(visit, target, fileFor(site, target.path), redirects, mayRewrite);
}

function pass(visit: Visit, locations: Scopes, target: ProxyTarget): ApacheAnswer {
  const scopes = [...visit.site, ...blocksOf(proxiesFor(visit.site, target.url)), ...locations];
  refuseLacking(scopes, 'any');
  const refusal = checkAccess(visit, scopes, `proxy:${target.url}`);
  if (refusal !== undefined) return finish(visit, scopes, refusal);
  if (!target.url.startsWith('https:') || isOn(scopes, 'sslproxyengine')) return passing(visit, scopes, target);
  return finish(
    visit,
    scopes,
    failure(500, 'ssl', 'AH01961: failed to enable ssl support [Hint: if using mod_ssl, see SSLProxyEngine]'),
  );
}

function atFile(
  visit: Visit,
  target: Target,
  { file, isScript }: ReturnType<typeof fileFor>,
  redirects: number,
  mayRewrite: boolean,
): ApacheAnswer {
  const { site, files, request } = visit;
  const directories = blocksOf(directoriesFor(site, file));
  const sections = [
    ...directories,
    ...blocksOf(filesFor([...site, ...directories], file)),
    ...blocksOf(locationsFor(site, target.path)),
  ];
  const scopes = [...site, ...sections];
  refuseLacking(scopes, 'any');
  refuseAccessFiles(visit, file);
  const refusal = checkAccess(visit, scopes, file);
  if (refusal !== undefined) return finish(visit, scopes, refusal);
  const rewritten = mayRewrite ? rewriteInDirectory(visit, scopes, target, file) : undefined;
  if (rewritten?.kind === 'answer') return finish(visit, scopes, rewritten);
  if (rewritten?.kind === 'proxy') return passing(visit, scopes, { url: rewritten.url, parameters: [] });
  if (rewritten !== undefined && rewritten.path !== target.path)
    return resolve(visit, rewritten, redirects + 1, !rewritten.isFinal);
  const moved = redirection(visit, sections, target);
  if (moved !== undefined) return finish(visit, scopes, moved);
  refuseLacking(scopes, 'handler');
  if (isScript && files.read(file) !== undefined) throw new LimitError('CGI scripts');
  const size = byteLength(request.body ?? '');
  if (size > (Number(setting(scopes, 'limitrequestbody')?.[0]) || size)) return finish(visit, scopes, page(413));
  const found = fromFiles(visit, scopes, target, file);
  return typeof found === 'string'
    ? resolve(visit, { ...target, path: found }, redirects + 1, mayRewrite)
    : finish(visit, scopes, found);
}

/** @throws LimitError if a directory on the way has an `.htaccess` that httpd would read */
function refuseAccessFiles({ site, files }: Visit, file: string): void {
  const [name = '.htaccess'] = setting(site, 'accessfilename') ?? [];
  for (let directory = file.replace(/\/$/, ''); directory.length > 1; directory = parentOf(directory)) {
    const allowed = setting(blocksOf(directoriesFor(site, directory)), 'allowoverride')?.[0] ?? 'none';
    if (allowed.toLowerCase() !== 'none' && files.read(`${directory}/${name}`) !== undefined)
      throw new LimitError(`the file ${directory}/${name}`);
  }
}

/** Only the rules of the last section that has some apply. */
function rewriteInDirectory(visit: Visit, scopes: Scopes, target: Target, file: string): Rewritten | undefined {
  const block = scopes.slice(visit.site.length).findLast((each) => each.some(({ name }) => name === 'rewriterule'));
  const rule = block?.find(({ name }) => name === 'rewriterule');
  if (block === undefined || rule === undefined || !isOn(scopes, 'rewriteengine')) return undefined;
  const directory = directoriesFor(visit.site, file)
    .find((section) => section.block === block)
    ?.args[0]?.replace(/\/?$/, '/');
  if (directory === undefined || !`${file}/`.startsWith(directory)) throw limitOf(rule, 'in this kind of section');
  const subject = file.slice(directory.length);
  const base =
    setting(scopes, 'rewritebase')?.[0]?.replace(/\/?$/, '/') ??
    target.path.slice(0, target.path.length - subject.length);
  return rewrite(visit, block, target, { file, subject, base });
}

const STATUSES: Readonly<Record<string, number>> = { permanent: 301, temp: 302, seeother: 303, gone: 410 };

function redirection(visit: Visit, scopes: Scopes, { path, query }: Target): Resolution | undefined {
  for (const { name, args } of scopes.toReversed().flat()) {
    if (!/^redirect(match|permanent|temp)?$/.test(name)) continue;
    const hasStatus = /^(\d{3}|permanent|temp|seeother|gone)$/.test(args[0] ?? '');
    const word = name === 'redirectpermanent' ? 'permanent' : hasStatus ? args[0]! : 'temp';
    const status = STATUSES[word] ?? Number(word);
    const words = hasStatus ? args.slice(1) : args;
    // In a `<Location>`, the path may be left out.
    const [from = '', to = ''] = words.length < (status < 400 ? 2 : 1) ? [path, ...words] : words;
    const match = name === 'redirectmatch' ? matches(from, path) : null;
    if (name === 'redirectmatch' ? match === null : !isBelow(path, from)) continue;
    if (status >= 400) return page(status);
    const target = match === null ? to + path.slice(from.length) : withGroups(to, match);
    return redirect(visit, status, query === '' || target.includes('?') ? target : `${target}?${query}`);
  }
  return undefined;
}

/** Applies `ErrorDocument`, `Header` and compression. */
function finish(
  visit: Visit,
  scopes: Scopes,
  { response: found, problem }: Resolution,
  isOwnPage = found.status >= 300,
): Resolution {
  if (!isOwnPage) refuseLacking(scopes, 'success');
  const {
    status,
    headers: own,
    body,
    isFile,
  } = isOwnPage ? withErrorDocument(visit, scopes, found) : { ...found, isFile: false };
  const Server = headerOf({ headers: own }, 'Server') ?? serverName(visit);
  const response = {
    status,
    headers: withHeaderRules({ Server, ...own }, scopes, 'header', isOwnPage && !isFile),
    body,
  };
  return { response: isOwnPage ? response : compressed(visit, scopes, response), problem };
}

function serverName({ site, version }: Visit): string {
  const tokens = setting(site, 'servertokens')?.[0]?.toLowerCase() ?? 'full';
  if (tokens.startsWith('prod')) return 'Apache';
  const parts = ['major', 'minor', 'min', 'minimal'].indexOf(tokens) + 1;
  return parts === 0 ? `Apache/${version} (Unix)` : `Apache/${version.split('.').slice(0, parts).join('.')}`;
}

function withErrorDocument(
  visit: Visit,
  scopes: Scopes,
  response: AppResponse,
): AppResponse & { readonly isFile?: boolean } {
  const custom = scopes
    .flat()
    .findLast(({ name, args }) => name === 'errordocument' && Number(args[0]) === response.status)?.args[1];
  if (custom === undefined || custom === 'default') return response;
  if (/^https?:\S+$/.test(custom)) return page(302, custom).response;
  if (!custom.startsWith('/')) return { ...response, body: custom };
  const { file } = fileFor(visit.site, custom);
  const body = visit.files.read(file);
  return body === undefined
    ? response
    : { ...response, headers: { ...response.headers, ...typeHeader(scopes, file) }, body, isFile: true };
}

/** httpd does not compress a body that would only grow. */
const MIN_COMPRESSED_BYTES = 68;

function compressed({ request }: Visit, scopes: Scopes, response: AppResponse): AppResponse {
  const type = headerOf(response, 'Content-Type')?.split(';')[0] ?? '';
  const filters = scopes
    .flat()
    .filter(
      ({ name, args }) => name === 'setoutputfilter' || (name === 'addoutputfilterbytype' && args.includes(type)),
    );
  const other = filters.find(({ args }) => args[0]?.toUpperCase() !== 'DEFLATE');
  if (other !== undefined) throw limitOf(other, other.args[0]);
  const isPlain = typeof response.body === 'string' && headerOf(response, 'Content-Encoding') === undefined;
  if (filters.length === 0 || !isPlain || byteLength(response.body) <= MIN_COMPRESSED_BYTES) return response;
  const varying = { ...response, headers: withAddedHeader(response.headers, 'Vary', 'Accept-Encoding') };
  return acceptsGzip(request) ? gzipped(varying) : varying;
}
