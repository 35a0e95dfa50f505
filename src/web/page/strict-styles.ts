/**
 * xterm.js writes its colours and sizes into `<style>` elements, which a strict Content-Security-Policy forbids. The policy allows constructed style
 * sheets, so from now on the document creates those instead. Older browsers lack them, and show the tutor without colours.
 */
export function avoidInlineStyles(): void {
  if (!document.adoptedStyleSheets) return;
  const original = document.createElement.bind(document);
  document.createElement = (tag: string) => (tag === 'style' ? adoptedStyle(original('template')) : original(tag));
}

function adoptedStyle(placeholder: HTMLElement): HTMLElement {
  const sheet = new CSSStyleSheet();
  document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
  return Object.defineProperty(placeholder, 'textContent', { set: (rules: string) => sheet.replaceSync(rules) });
}
