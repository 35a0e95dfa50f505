/**
 * The list of a published site's pages, for search engines.
 * @source https://www.sitemaps.org/protocol.html
 */
import { escaped } from '../../../sim/lib/schema/plain-text.ts';
import { generator, type Page } from './document.ts';

export const SITEMAP_PATH = 'sitemap.xml';

/** @param address  of the site, with its last slash */
export function sitemapOf(pages: readonly Page[], address: string): string {
  const paths = new Set(pages.flatMap(({ canonical }) => canonical ?? []));
  return `<?xml version="1.0" encoding="UTF-8"?>
<!-- ${generator} -->
<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">
${[...paths].map((path) => `<url><loc>${escaped(address + path)}</loc></url>`).join('\n')}
</urlset>
`;
}
