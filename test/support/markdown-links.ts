import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { marked } from 'marked';

export interface RelativeLink {
  readonly page: string;
  /** The target, relative to the root like `page`. */
  readonly path: string;
  readonly anchor: string | undefined;
}

/** The links and images of a Markdown page that lead to files. */
export function relativeLinks(root: string, page: string): RelativeLink[] {
  const links: RelativeLink[] = [];
  marked.walkTokens(marked.lexer(readFileSync(join(root, page), 'utf8')), (token) => {
    if ((token.type !== 'link' && token.type !== 'image') || /^[a-z]+:/.test(token.href)) return;
    const [file, anchor] = token.href.split('#');
    links.push({ page, path: file === '' ? page : posix.join(posix.dirname(page), file), anchor });
  });
  return links;
}

/** The anchors that GitHub and npm give to the headings of a page. */
export function anchorsIn(markdown: string): string[] {
  const anchors: string[] = [];
  marked.walkTokens(marked.lexer(markdown), (token) => {
    if (token.type === 'heading') anchors.push(headingAnchor(token.text, anchors));
  });
  return anchors;
}

/** A repeated heading gets a number: `limits`, `limits-1`. */
function headingAnchor(heading: string, taken: readonly string[]): string {
  const name = heading
    .toLowerCase()
    .replace(/[^\p{L}\d _-]/gu, '')
    .replaceAll(' ', '-');
  let anchor = name;
  for (let repeat = 1; taken.includes(anchor); repeat++) anchor = `${name}-${repeat}`;
  return anchor;
}
