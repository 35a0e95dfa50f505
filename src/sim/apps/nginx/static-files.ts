/** Serves files: `root`, `alias`, `try_files`, `index` and `autoindex`. */

import { baseName, resolvePath } from '../../lib/paths.ts';
import { acceptsGzip, refuseConditions } from '../shared/http-text.ts';
import { inherited, named, refuseLacking, setting, settings } from './scopes.ts';
import { patternOf } from './servers.ts';
import { expand } from './variables.ts';
import { failure, type Outcome, page, redirect, type Visit, type Worker, withQuery } from './visit.ts';

/** An `alias` replaces the prefix of its location, or the whole path if the location is a regular expression. */
function pathOf(worker: Worker, visit: Visit, uri: string): string {
  const owner = visit.locations.findLast(({ block = [] }) => named(block, 'root')[0] ?? named(block, 'alias')[0]);
  const alias = named(owner?.block ?? [], 'alias')[0]?.args[0];
  const given = expand(worker, visit, alias ?? setting(visit.scopes, 'root') ?? 'html');
  const base = given.startsWith('/') ? given : resolvePath(worker.me.home, given);
  if (alias === undefined || owner === undefined) return base.replace(/\/$/, '') + uri;
  const { modifier, path } = patternOf(owner);
  return modifier.startsWith('~') ? base : base + uri.slice(path.length);
}

/** Makes the first file that exists the request's path. Inner blocks do not inherit the directive. @returns the fallback, if none exists */
export function tryFiles(worker: Worker, visit: Visit): Outcome | undefined {
  const given = named(visit.scopes.at(-1) ?? [], 'try_files')[0]?.args;
  if (given === undefined) return undefined;
  for (const each of given.slice(0, -1)) {
    const wantsDirectory = each.endsWith('/');
    const uri = expand(worker, visit, wantsDirectory ? each.slice(0, -1) : each);
    const path = pathOf(worker, visit, uri);
    if (wantsDirectory ? !worker.files.isDirectory(path) : worker.files.read(path) === undefined) continue;
    visit.uri = uri;
    return undefined;
  }
  const target = expand(worker, visit, given.at(-1) ?? '');
  return target.startsWith('=') ? { kind: 'status', status: Number(target.slice(1)) } : { kind: 'moves', target };
}

export function fromFiles(worker: Worker, visit: Visit): Outcome {
  const { files } = worker;
  const { uri, method, scopes, request } = visit;
  if (!['GET', 'HEAD', 'POST'].includes(method)) {
    refuseLacking(scopes, 'fileChange');
    return { kind: 'status', status: 405 };
  }
  refuseLacking(scopes, 'file');
  const path = pathOf(worker, visit, uri);
  if (uri.endsWith('/')) return fromDirectory(worker, visit, path);
  if (inherited(scopes, 'gzip_static').length > 0 && acceptsGzip(request) && files.read(`${path}.gz`) !== undefined)
    refuseLacking(scopes, 'compressedFile');
  const content = files.read(path);
  if (content === undefined)
    return files.isDirectory(path)
      ? redirect(301, withQuery(`${uri}/`, visit.args))
      : missing(worker, visit, `open() "${path}" failed`);
  if (files.isForbidden(path)) return failure(worker, visit, 403, `open() "${path}" failed (13: Permission denied)`);
  if (method === 'POST') return { kind: 'status', status: 405 };
  if (visit.errorPage === undefined) refuseConditions(request);
  return page(200, content, typeOf(visit));
}

function fromDirectory(worker: Worker, visit: Visit, path: string): Outcome {
  const { files } = worker;
  const { scopes, uri } = visit;
  refuseLacking(scopes, 'directory');
  const given = settings(scopes, 'index').map((name) => expand(worker, visit, name));
  const names = given.length > 0 ? given : ['index.html'];
  const index = names.find((name) => name.startsWith('/') || files.read(path + name) !== undefined);
  if (index !== undefined)
    return { kind: 'moves', target: withQuery(index.startsWith('/') ? index : uri + index, visit.args) };
  if (!files.isDirectory(path)) return missing(worker, visit, `"${path}${names[0]}" is not found`);
  if (setting(scopes, 'autoindex') !== 'on' || visit.method === 'POST')
    return failure(worker, visit, 403, `directory index of "${path}" is forbidden`);
  refuseLacking(scopes, 'listing');
  return listing(uri, files.match(`${path}*`), files.isDirectory);
}

function missing(worker: Worker, visit: Visit, what: string): Outcome {
  if (setting(visit.scopes, 'log_not_found') !== 'off')
    worker.logError(visit, `${what} (2: No such file or directory)`);
  return { kind: 'status', status: 404 };
}

function listing(uri: string, paths: readonly string[], isDirectory: (path: string) => boolean): Outcome {
  const links = paths.map((path) => baseName(path) + (isDirectory(path) ? '/' : '')).filter((name) => name[0] !== '.');
  const directoriesFirst = links.toSorted((a, b) => Number(b.endsWith('/')) - Number(a.endsWith('/')));
  const lines = directoriesFirst.map((name) => `<a href="${name}">${name}</a>\n`).join('');
  const title = `Index of ${uri}`;
  const head = `<html>\n<head><title>${title}</title></head>\n<body>\n<h1>${title}</h1><hr><pre><a href="../">../</a>\n`;
  return page(200, `${head}${lines}</pre><hr></body>\n</html>\n`, 'text/html');
}

/** What nginx knows without a block `types`. */
const BUILT_IN_TYPES = new Map(Object.entries({ html: 'text/html', gif: 'image/gif', jpg: 'image/jpeg' }));

/** The content type for the ending of the request's path. */
export function typeOf({ scopes, uri }: Visit): string {
  const ending = /\.([^./]+)$/.exec(uri)?.[1]?.toLowerCase() ?? '';
  const tables = inherited(scopes, 'types');
  const listed = tables.flatMap(({ block = [] }) => block).findLast(({ args }) => args.includes(ending))?.name;
  return (tables.length > 0 ? listed : BUILT_IN_TYPES.get(ending)) ?? setting(scopes, 'default_type') ?? 'text/plain';
}
