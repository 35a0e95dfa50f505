/**
 * Rewrites the links in a backend's answer, so that a browser stays within the proxy subresource.
 * @source staging/src/k8s.io/apimachinery/pkg/util/proxy/transport.go
 */

/** The attributes that hold a URL, each with the elements that have it. */
const ELEMENTS: ReadonlyMap<string, readonly string[]> = new Map(
  Object.entries({
    action: ['form'],
    background: ['body'],
    cite: ['blockquote', 'del', 'ins', 'q'],
    classid: ['object'],
    codebase: ['applet', 'object'],
    data: ['object'],
    formaction: ['button', 'input'],
    href: ['a', 'area', 'base', 'link'],
    icon: ['command'],
    longdesc: ['frame', 'iframe', 'img'],
    manifest: ['html'],
    poster: ['video'],
    profile: ['head'],
    src: ['audio', 'embed', 'frame', 'iframe', 'img', 'input', 'script', 'source', 'video'],
    usemap: ['img', 'input', 'object'],
  }),
);

export function withLinks(html: string, rewrite: (url: string) => string): string {
  return html.replace(/<([a-z]{1,10})\s[^<>]*>/gi, (tag, element: string) =>
    tag.replace(/(\s([a-z]{1,10})=["']?)([^\s"'>]+)/gi, (whole, start: string, name: string, url: string) =>
      ELEMENTS.get(name.toLowerCase())?.includes(element.toLowerCase()) ? start + rewrite(url) : whole,
    ),
  );
}

/**
 * Puts the proxy's path before an absolute path. Relative links and links to other hosts stay.
 * @param addresses  of the backend and of the API server: `10.244.1.3:80`
 */
export function throughProxy(url: string, prefix: string, addresses: readonly string[]): string {
  const [origin = '', host] = /^(?:https?:)?\/\/([^/?#]*)/.exec(url) ?? [];
  const path = url.slice(origin.length);
  const isElsewhere = host !== undefined && !addresses.includes(host) && !addresses.includes(`${host}:80`);
  if (isElsewhere || !path.startsWith('/')) return url;
  return path.startsWith(prefix) ? path : prefix + path;
}
