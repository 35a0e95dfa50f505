/** The content types that httpd and Python give to files. */

const TYPES = new Map(Object.entries({
  css: 'text/css', csv: 'text/csv', gif: 'image/gif', htm: 'text/html', html: 'text/html', jpeg: 'image/jpeg', jpg: 'image/jpeg', js: 'text/javascript',
  json: 'application/json', mjs: 'text/javascript', pdf: 'application/pdf', png: 'image/png', svg: 'image/svg+xml', tar: 'application/x-tar', txt: 'text/plain',
  xml: 'text/xml', zip: 'application/zip',
})); // biome-ignore format: a table reads best as running text

export function mimeTypeOf(file: string): string | undefined {
  return TYPES.get(/\.(\w+)$/.exec(file)?.[1]?.toLowerCase() ?? '');
}
