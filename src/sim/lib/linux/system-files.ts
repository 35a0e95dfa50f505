/** Files that every machine has without storing them. */

const SSHD = '# not simulated: these settings. Root can always log in, without a key.\nPermitRootLogin yes\n';

export const USERS = `root:x:0:0:root:/root:/bin/bash
www-data:x:33:33:www-data:/var/www:/usr/sbin/nologin
nobody:x:65534:65534:nobody:/nonexistent:/usr/sbin/nologin
`;
export const GROUPS = 'root:x:0:\nwww-data:x:33:\nnogroup:x:65534:\n';

export const SYSTEM_FILES: ReadonlyMap<string, string> = new Map([
  ['/etc/debian_version', '13.1\n'],
  ['/etc/fstab', '/dev/vda1 / ext4 errors=remount-ro 0 1\n'],
  ['/etc/group', GROUPS],
  ['/etc/passwd', USERS],
  ['/etc/ssh/sshd_config', SSHD],
]);

export type SpecialKind = 'file' | 'socket file' | 'character device' | 'block device';

/** Files other than directories that a pod may mount, although their content is not simulated. */
export const SPECIAL_FILES: ReadonlyMap<string, SpecialKind> = new Map([
  ['/etc/localtime', 'file'],
  ['/dev/fuse', 'character device'],
  ['/dev/kmsg', 'character device'],
  ['/dev/net/tun', 'character device'],
  ['/dev/null', 'character device'],
  ['/dev/random', 'character device'],
  ['/dev/urandom', 'character device'],
  ['/dev/zero', 'character device'],
  ['/dev/vda', 'block device'],
  ['/dev/vda1', 'block device'],
  ['/run/containerd/containerd.sock', 'socket file'],
  ['/var/run/containerd/containerd.sock', 'socket file'],
  ['/var/lib/kubelet/device-plugins/kubelet.sock', 'socket file'],
  ['/var/lib/kubelet/pod-resources/kubelet.sock', 'socket file'],
]);
