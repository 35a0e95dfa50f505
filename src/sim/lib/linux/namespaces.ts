/** The kinds of Linux namespaces, by their names in /proc/PID/ns. */
export const NAMESPACE_KINDS = ['cgroup', 'ipc', 'mnt', 'net', 'pid', 'time', 'user', 'uts'] as const;

export type NamespaceKind = (typeof NAMESPACE_KINDS)[number];

/** The inode numbers of a process's namespaces. Two processes share a namespace if they have the same number. */
export type Namespaces = Readonly<Record<NamespaceKind, number>>;
