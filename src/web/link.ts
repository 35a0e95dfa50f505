/** Links into the page: `#lesson=ID`, `#moment=TEXT`, `#saved=NAME`, each with an optional `lang`. Browsers do not send this part to the server. */
export interface Link {
  readonly lesson?: string | undefined;
  /** The text that `share` prints. */
  readonly moment?: string | undefined;
  /** Name of a moment that is saved in this browser. */
  readonly saved?: string | undefined;
  readonly lang?: string | undefined;
}

const fields = ['lesson', 'saved', 'lang', 'moment'] as const;

export function parseLink(hash: string): Link {
  const values = new URLSearchParams(hash.replace(/^#/, ''));
  return Object.fromEntries(fields.flatMap((field) => (values.get(field) ? [[field, values.get(field)]] : [])));
}

export function formatLink(link: Link): string {
  const values = new URLSearchParams();
  for (const field of fields) if (link[field]) values.set(field, link[field]);
  return `#${values}`;
}
