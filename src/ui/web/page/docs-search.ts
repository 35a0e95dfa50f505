/** Entry point of the docs' only script: it answers their search field. The text to search is fetched when the field is first used. */
import { createDocsSearch, type DocsMatch } from '../frame/docs-search.ts';

/** This script is one folder below the site's root. */
const root = new URL('..', import.meta.url).href;
const field = document.querySelector<HTMLInputElement>('.docs-search input');
const results = document.querySelector<HTMLElement>('.docs-results');
if (field && results) listen(field, results);

// The index at the side may be longer than the window.
const current = document.querySelector<HTMLElement>('.docs-index [aria-current]');
if (current) current.closest('nav')?.scrollTo(0, current.offsetTop - innerHeight / 2);

function listen(field: HTMLInputElement, results: HTMLElement): void {
  let loading: Promise<(query: string) => DocsMatch[]> | undefined;
  const load = () => {
    loading ??= fetch(root + field.dataset['index'])
      .then(async (response) => createDocsSearch(await response.json(), document.documentElement.lang))
      .catch((error) => {
        loading = undefined;
        throw error;
      });
    return loading;
  };
  const show = async () => {
    const search = await load().catch(() => undefined);
    const query = field.value.trim();
    const links = search?.(query).map(linkTo) ?? [];
    const nothing = element('p', results.dataset[search ? 'none' : 'failed'] ?? '');
    results.replaceChildren(...(query === '' ? [] : links.length > 0 ? links : [nothing]));
  };
  const clear = () => {
    field.value = '';
    results.replaceChildren();
  };
  field.addEventListener('focus', show);
  field.addEventListener('input', show);
  field.addEventListener('keydown', async ({ key }) => {
    if (key === 'Escape') clear();
    if (key !== 'Enter') return;
    await show();
    results.querySelector('a')?.click();
  });
  // A result may be a section of this page, which the results hide.
  results.addEventListener('click', ({ ctrlKey, metaKey, target }) => {
    if (target instanceof Element && target.closest('a') && !ctrlKey && !metaKey) clear();
  });
  addEventListener('keydown', (event) => {
    if (event.key !== '/' || event.target === field) return;
    event.preventDefault();
    field.focus();
  });
}

function linkTo({ excerpt: [before, match, after], section: { address, heading, page } }: DocsMatch): HTMLElement {
  const title = element('strong', heading === '' ? page : `${page} › ${heading}`);
  const link = element('a', title, element('span', before, ...(match ? [element('mark', match)] : []), after));
  return Object.assign(link, { href: root + address, className: 'card' });
}

function element(tag: string, ...children: readonly (Node | string)[]): HTMLElement {
  const made = document.createElement(tag);
  made.append(...children);
  return made;
}
