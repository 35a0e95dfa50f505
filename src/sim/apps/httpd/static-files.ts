/** Serves files and directories. */

import { LimitError } from '../../lib/limit.ts';
import { resolvePath } from '../../lib/paths.ts';
import type { ContainerFiles } from '../shared/container-files.ts';
import { refuseConditions } from '../shared/http-text.ts';
import { mimeTypeOf } from '../shared/mime-types.ts';
import { refuseLacking } from './lacking.ts';
import type { Target } from './rewrite.ts';
import { isBelow, matches, type Scopes, setting, withGroups } from './sections.ts';
import { DOCTYPE, failure, page, type Resolution, ROOT, redirect, type Visit } from './visit.ts';

export function documentRoot(site: Scopes): string {
  return resolvePath(ROOT, setting(site, 'documentroot')?.[0] ?? 'htdocs').replace(/\/$/, '');
}

/** The file for a path, below an `Alias` or the `DocumentRoot`. */
export function fileFor(site: Scopes, path: string): { readonly file: string; readonly isScript?: boolean } {
  for (const {
    name,
    args: [from = '', to = ''],
  } of site.toReversed().flat()) {
    if ((name === 'alias' || name === 'scriptalias') && isBelow(path, from))
      return { file: to + path.slice(from.length), isScript: name !== 'alias' };
    const match = name === 'aliasmatch' ? matches(from, path) : null;
    if (match !== null) return { file: withGroups(to, match) };
  }
  return { file: documentRoot(site) + path };
}

/** A list with signs changes the options of the sections before it; another replaces them. */
function hasOption(scopes: Scopes, wanted: string): boolean {
  let isSet = false;
  for (const { args } of scopes.flat().filter(({ name }) => name === 'options')) {
    const words = args.map((word) => word.toLowerCase().replace(/all$/, wanted === 'multiviews' ? '' : wanted));
    if (words.some((word) => !/^[+-]/.test(word)) || words.includes(`-${wanted}`)) isSet = false;
    if (words.includes(wanted) || words.includes(`+${wanted}`)) isSet = true;
  }
  return isSet;
}

/** @returns the path of another document, if that one answers in place of this one */
export function fromFiles(visit: Visit, scopes: Scopes, { path, query }: Target, file: string): Resolution | string {
  const { files, request } = visit;
  const kind = files.stat(file.replace(/(.)\/+$/, '$1'))?.kind;
  if (kind === 'directory' && !path.endsWith('/')) return redirect(visit, 301, `${path}/${query && `?${query}`}`);
  const directory = file.replace(/\/+$/, '');
  const indexes = setting(scopes, 'directoryindex') ?? ['index.html'];
  if (kind === 'directory') refuseLacking(scopes, 'directory');
  const placeOf = (name: string) => (name.startsWith('/') ? fileFor(visit.site, name).file : `${directory}/${name}`);
  const index = kind === 'directory' ? indexes.find((name) => files.read(placeOf(name)) !== undefined) : undefined;
  if (index !== undefined) return index.startsWith('/') ? index : path + index;
  const [fallback = 'disabled'] = setting(scopes, 'fallbackresource') ?? [];
  if (kind === undefined && fallback !== 'disabled') return resolvePath(path.replace(/[^/]*$/, ''), fallback);
  if (request.method === 'OPTIONS') return { response: { status: 200, headers: { Allow: METHODS }, body: '' } };
  if (request.method === 'TRACE') throw new LimitError('the method TRACE');
  if (!METHODS.split(',').includes(request.method)) return page(405, request.method);
  if (kind === undefined && hasOption(scopes, 'multiviews')) throw new LimitError('Options MultiViews');
  if (kind === undefined || (kind !== 'directory' && file.endsWith('/'))) return page(404);
  if (kind !== 'directory') return served(visit, scopes, file);
  if (hasOption(scopes, 'indexes')) return listing(path, directory, files);
  const text = `AH01276: Cannot serve directory ${directory}/: No matching DirectoryIndex (${indexes.join(',')}) found, and server-generated directory index forbidden by Options directive`;
  return failure(403, 'autoindex', text);
}

const METHODS = 'GET,POST,OPTIONS,HEAD,TRACE';

function served({ files, request }: Visit, scopes: Scopes, file: string): Resolution {
  if (files.isForbidden(file))
    return failure(403, 'core', `(13)Permission denied: AH00132: file permissions deny server access: ${file}`);
  refuseLacking(scopes, 'file', ({ args }) => isFor(args, file));
  refuseConditions(request);
  return {
    response: {
      status: 200,
      headers: { 'Accept-Ranges': 'bytes', ...typeHeader(scopes, file) },
      body: files.read(file) ?? '',
    },
  };
}

/** Whether a list of endings has that of a file. */
const isFor = (endings: readonly string[], file: string) =>
  endings.some((ending) => file.endsWith(ending.replace(/^\.?/, '.')));

export function typeHeader(scopes: Scopes, file: string): Record<string, string> {
  const added = scopes.flat().findLast(({ name, args }) => name === 'addtype' && isFor(args.slice(1), file));
  const type = setting(scopes, 'forcetype')?.[0] ?? added?.args[0] ?? mimeTypeOf(file);
  if (type === undefined) return {};
  const [charset = 'off'] = setting(scopes, 'adddefaultcharset') ?? [];
  const hasCharset = charset.toLowerCase() !== 'off' && /^text\/(html|plain)$/.test(type);
  return { 'Content-Type': hasCharset ? `${type}; charset=${charset.replace(/^on$/i, 'iso-8859-1')}` : type };
}

function listing(path: string, directory: string, files: ContainerFiles): Resolution {
  const names = files.names(directory).filter((name) => !name.startsWith('.'));
  const above = path.replace(/[^/]+\/$/, '');
  const links = names.map((name) => (files.stat(`${directory}/${name}`)?.kind === 'directory' ? `${name}/` : name));
  const rows = [...(path === '/' ? [] : [[above, 'Parent Directory']]), ...links.map((name) => [name, name])];
  const title = `Index of ${path.replace(/(.)\/$/, '$1')}`;
  const items = rows.map(([link, name]) => `<li><a href="${link}"> ${name}</a></li>\n`).join('');
  const body = `${DOCTYPE}<html>\n <head>\n  <title>${title}</title>\n </head>\n <body>\n<h1>${title}</h1>\n<ul>${items}</ul>\n</body></html>\n`;
  return { response: { status: 200, headers: { 'Content-Type': 'text/html;charset=ISO-8859-1' }, body } };
}
