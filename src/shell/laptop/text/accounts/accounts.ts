/** What each component of Kubernetes does, for `explain kubelet` and for the lessons that include the same text. */

export const COMPONENTS = [
  'etcd',
  'kubelet',
  'kube-proxy',
  'kube-apiserver',
  'kube-scheduler',
  'kube-controller-manager',
  'add-ons',
] as const;
export type Component = (typeof COMPONENTS)[number];

/** Its job, its main settings, and what stops and what goes on when it is down. */
export const ACCOUNT_PARTS = ['does', 'flags', 'without'] as const;

/** Markdown with paragraphs, lists, bold and code only. */
export type Accounts = Readonly<Record<Component, Readonly<Record<(typeof ACCOUNT_PARTS)[number], string>>>>;

const OTHER_NAMES: Readonly<Record<string, Component>> = {
  addon: 'add-ons',
  complementos: 'add-ons',
  controllers: 'kube-controller-manager',
  controladores: 'kube-controller-manager',
  kcm: 'kube-controller-manager',
  planificador: 'kube-scheduler',
};

/** Accepts `kube-apiserver`, `apiserver`, `api-server` and `API server` alike. */
export function componentCalled(name: string): Component | undefined {
  const plain = (text: string) => text.toLowerCase().replace(/^kube[\s_-]|(?<=\w)[\s_-]/g, '');
  const other = Object.entries(OTHER_NAMES).find(([each]) => each === plain(name));
  return other?.[1] ?? COMPONENTS.find((component) => plain(component) === plain(name));
}
