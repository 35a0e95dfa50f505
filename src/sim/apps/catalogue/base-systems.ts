/** Tools and files that images inherit from their base system. */
import { steadyRegex } from '../../lib/regex/steady-regex.ts';
import type { ImageFile } from '../../linux/containerd/images.ts';
import type { Base } from './image-data.ts';

/** Commands that are links to busybox in /bin. */
const BUSYBOX_NAMES = [
  '[', '[[', 'arch', 'ash', 'awk', 'base64', 'basename', 'bc', 'cat', 'chgrp', 'chmod', 'chown', 'chroot', 'cksum', 'clear', 'cmp', 'comm', 'cp', 'cut',
  'date', 'dd', 'df', 'diff', 'dirname', 'dmesg', 'dos2unix', 'du', 'echo', 'egrep', 'env', 'expand', 'exit', 'expr', 'factor', 'false', 'fgrep', 'find', 'fold',
  'free', 'getent', 'grep', 'groups', 'gunzip', 'gzip', 'head', 'hexdump', 'hostname', 'httpd', 'id', 'ifconfig', 'install', 'ip', 'kill',
  'killall', 'less', 'ln', 'logger', 'ls', 'md5sum', 'mkdir', 'mkfifo', 'mktemp', 'more', 'mount', 'mv', 'nc', 'netstat', 'nice', 'nl', 'nohup', 'nsenter',
  'nproc', 'nslookup', 'od', 'paste', 'pgrep', 'pidof', 'ping', 'pkill', 'printenv', 'printf', 'ps', 'pwd', 'readlink', 'realpath', 'reset',
  'rev', 'rm', 'rmdir', 'route', 'sed', 'seq', 'setsid', 'sh', 'sha1sum', 'sha256sum', 'sha512sum', 'shuf', 'sleep', 'sort', 'split', 'stat',
  'strings', 'stty', 'su', 'sync', 'sysctl', 'tac', 'tail', 'tar', 'tee', 'telnet', 'test', 'time', 'timeout', 'top', 'touch', 'tr', 'traceroute', 'true',
  'truncate', 'tty', 'umount', 'uname', 'unexpand', 'uniq', 'unix2dos', 'unlink', 'unshare', 'uptime', 'usleep', 'vi', 'watch', 'wc', 'wget', 'which', 'who',
  'whoami', 'xargs', 'xxd', 'yes', 'zcat',
]; // biome-ignore format: a list of names reads best as running text

/** Further busybox commands, mostly for whole machines. */
const MORE_BUSYBOX_NAMES = (
  'acpid add-shell addgroup adduser adjtimex arp arping ascii base32 beep blkdiscard blkid blockdev bootchartd brctl bunzip2 bzcat bzip2 cal ' +
  'chat chattr chpasswd chpst chrt chvt conspy cpio crc32 crond crontab cryptpw cttyhack dc deallocvt delgroup deluser depmod devmem ' +
  'dhcprelay dnsd dnsdomainname dpkg dpkg-deb dumpkmap dumpleases ed eject envdir envuidgid ether-wake fakeidentd fallocate fatattr ' +
  'fbset fbsplash fdflush fdformat fdisk fgconsole findfs flock freeramdisk fsck fsck.minix fsfreeze fstrim fsync ftpd ftpget ftpput fuser ' +
  'getopt getty halt hdparm hexedit hostid hush hwclock i2cdetect i2cdump i2cget i2cset i2ctransfer ifdown ifenslave ifplugd ifup inetd init ' +
  'insmod ionice iostat ipaddr ipcalc ipcrm ipcs iplink ipneigh iproute iprule iptunnel kbd_mode killall5 klogd last link linux32 linux64 ' +
  'linuxrc loadfont loadkmap login logname logread losetup lpd lpq lpr lsattr lsmod lsof lspci lsscsi lsusb lzcat lzma lzop makedevs makemime ' +
  'man mdev mesg microcom mim mkdosfs mke2fs mkfs.ext2 mkfs.minix mkfs.vfat mknod mkpasswd mkswap modinfo modprobe mountpoint mpstat mt ' +
  'nameif nanddump nandwrite nbd-client nmeter nologin ntpd openvt partprobe passwd patch ping6 pipe_progress pivot_root pmap ' +
  'popmaildir poweroff powertop pscan pstree pwdx raidautorun rdate rdev readahead readprofile reboot reformime remove-shell renice resize ' +
  'resume rmmod rpm rpm2cpio rtcwake run-init run-parts runlevel runsv runsvdir rx script scriptreplay seedrng sendmail setarch setconsole ' +
  'setfattr setfont setkeycodes setlogcons setpriv setserial setuidgid sha3sum showkey shred slattach smemcap softlimit ssl_client start- ' +
  'stop-daemon sulogin sum sv svc svlogd svok swapoff swapon switch_root sysctl syslogd taskset tcpsvd telnetd tftp tftpd traceroute6 tree ' +
  'ts tsort ttysize tunctl ubiattach ubidetach ubimkvol ubirename ubirmvol ubirsvol ubiupdatevol udhcpc udhcpc6 udhcpd udpsvd uevent unlzma ' +
  'unxz unzip users uudecode uuencode vconfig vlock volname w wall watchdog whois xz xzcat zcip'
).split(' ');

type Tools = Readonly<Record<string, string>>;
const BUSYBOX: Tools = Object.fromEntries(BUSYBOX_NAMES.map((name) => [name, 'busybox']));
/** Commands of busybox that Debian's images lack. */
const EXTRAS =
  'bc clear dos2unix httpd ifconfig ip less nc netstat nslookup ping route telnet traceroute unix2dos vi wget xxd'.split(
    ' ',
  );
const COREUTILS: Tools = Object.fromEntries(Object.entries(BUSYBOX).filter(([name]) => !EXTRAS.includes(name)));
const WHOLE_BUSYBOX: Tools = {
  ...BUSYBOX,
  ...Object.fromEntries(['hd', ...MORE_BUSYBOX_NAMES].map((name) => [name, 'busybox'])),
};
const GNU: Tools = {
  ...COREUTILS,
  bash: 'busybox',
  fallocate: 'busybox',
  whereis: 'busybox',
  join: 'busybox',
  lsns: 'busybox',
  sha224sum: 'busybox',
  sha384sum: 'busybox',
  stdbuf: 'busybox',
};
const UBUNTU: Tools = {
  ...GNU,
  ...Object.fromEntries(['apt', 'apt-cache', 'apt-get', 'apt-mark', 'dpkg'].map((name) => [name, 'busybox'])),
};
/** Commands of the packages procps and psmisc, which Debian's images lack. Most images built on them install these packages. */
export const PROCESS_TOOLS: Tools = Object.fromEntries(
  ['free', 'killall', 'pgrep', 'pkill', 'ps', 'sysctl', 'top', 'uptime', 'watch'].map((name) => [name, 'busybox']),
);
const DEBIAN: Tools = Object.fromEntries(
  Object.entries(UBUNTU).filter(([name]) => !Object.hasOwn(PROCESS_TOOLS, name)),
);

/** Base system → command → simulated program. */
export const toolsOf: Readonly<Record<Base, Tools>> = {
  alpine: { ...BUSYBOX, apk: 'busybox' },
  busybox: WHOLE_BUSYBOX,
  debian: DEBIAN,
  distroless: {},
  none: {},
  redhat: { ...GNU, curl: 'busybox' },
  ubuntu: UBUNTU,
};

/** @param tag  of the image; it may name a release: `1.27-alpine3.20`, `3.12-slim-bookworm` */
export function filesOf(base: Base, tag: string): Readonly<Record<string, ImageFile>> {
  switch (base) {
    case 'alpine':
      return { ...accounts('/bin/sh', 'nobody:x:65534:65534:nobody:/:/sbin/nologin', ALPINE_GROUPS), ...alpine(tag) };
    case 'busybox':
      return {
        ...accounts('/bin/sh', BUSYBOX_NOBODY, { wheel: 10 }),
        '/etc/passwd': `root:x:0:0:root:/root:/bin/sh\n${BUSYBOX_USERS}\n${BUSYBOX_NOBODY}\n`,
      };
    case 'debian':
      return { ...accounts('/bin/bash', DEBIAN_NOBODY), ...debian(tag) };
    case 'distroless':
      return {
        ...accounts('/sbin/nologin', 'nonroot:x:65532:65532:nonroot:/home/nonroot:/sbin/nologin'),
        ...debian('12'),
      };
    case 'redhat':
      return {
        ...accounts('/bin/bash', 'nobody:x:65534:65534:Kernel Overflow User:/:/sbin/nologin'),
        '/etc/os-release': osRelease('Red Hat Enterprise Linux', 'rhel', '9.7', 'Red Hat Enterprise Linux 9.7 (Plow)'),
      };
    case 'ubuntu':
      return { ...accounts('/bin/bash', DEBIAN_NOBODY), ...ubuntu(tag) };
    case 'none':
      return {};
  }
}

const BUSYBOX_NOBODY = 'nobody:x:65534:65534:nobody:/home:/bin/false';
/** @source buildroot system/skeleton/etc/passwd, from which busybox's image is made */
const BUSYBOX_USERS = `daemon:x:1:1:daemon:/usr/sbin:/bin/false
bin:x:2:2:bin:/bin:/bin/false
sys:x:3:3:sys:/dev:/bin/false
sync:x:4:100:sync:/bin:/bin/sync
mail:x:8:8:mail:/var/spool/mail:/bin/false
www-data:x:33:33:www-data:/var/www:/bin/false
operator:x:37:37:Operator:/var:/bin/false`;
const DEBIAN_NOBODY = 'nobody:x:65534:65534:nobody:/nonexistent:/usr/sbin/nologin';

const ALPINE_GROUPS = {
  bin: 1,
  daemon: 2,
  sys: 3,
  adm: 4,
  disk: 6,
  wheel: 10,
  floppy: 11,
  dialout: 20,
  tape: 26,
  video: 27,
};

/** @param ofRoot  the further groups of which root is a member */
function accounts(
  shell: string,
  other: string,
  ofRoot: Readonly<Record<string, number>> = {},
): Readonly<Record<string, ImageFile>> {
  const further = Object.entries(ofRoot).map(([group, id]) => `${group}:x:${id}:root\n`);
  const [name = '', , , group = ''] = other.split(':');
  return {
    '/etc/passwd': `root:x:0:0:root:/root:${shell}\n${other}\n`,
    '/etc/group': `root:x:0:\n${further.join('')}${name === 'nobody' ? 'nogroup' : name}:x:${group}:\n`,
    '/etc/shadow': { text: `root:*:20000:0:99999:7:::\n`, mode: 0o640 },
  };
}

function osRelease(name: string, id: string, version: string, pretty: string): string {
  return `PRETTY_NAME="${pretty}"\nNAME="${name}"\nVERSION_ID="${version}"\nID=${id}\n`;
}

function alpine(tag: string): Readonly<Record<string, ImageFile>> {
  const version = /^(3\.\d+(?:\.\d+)?)$|alpine(3\.\d+)/.exec(tag);
  const release = version?.[1] ?? version?.[2] ?? '3.23';
  const full = release.split('.').length > 2 ? release : `${release}.0`;
  return {
    '/etc/alpine-release': `${full}\n`,
    '/etc/os-release': osRelease('Alpine Linux', 'alpine', full, `Alpine Linux v${full.replace(/\.\d+$/, '')}`),
  };
}

const DEBIAN_RELEASES = { trixie: 13, bookworm: 12, bullseye: 11, buster: 10, stretch: 9, jessie: 8 };

function debian(tag: string): Readonly<Record<string, ImageFile>> {
  const named = Object.entries(DEBIAN_RELEASES).find(
    ([name, number]) => tag.includes(name) || steadyRegex(`^${number}\\b`).test(tag),
  );
  const [name, number] = named ?? ['trixie', 13];
  const pretty = `Debian GNU/Linux ${number} (${name})`;
  return {
    '/etc/debian_version': `${number}.0\n`,
    '/etc/os-release': `${osRelease('Debian GNU/Linux', 'debian', String(number), pretty)}VERSION_CODENAME=${name}\n`,
  };
}

const UBUNTU_RELEASES = { noble: '24.04', jammy: '22.04', focal: '20.04', bionic: '18.04' };

function ubuntu(tag: string): Readonly<Record<string, ImageFile>> {
  const named = Object.entries(UBUNTU_RELEASES).find(([name, number]) => tag.includes(name) || tag.startsWith(number));
  const [name, number] = named ?? ['noble', '24.04'];
  return {
    '/etc/debian_version': 'trixie/sid\n',
    '/etc/os-release': `${osRelease('Ubuntu', 'ubuntu', number, `Ubuntu ${number} LTS`)}VERSION_CODENAME=${name}\nID_LIKE=debian\n`,
  };
}

/** Alpine's packages bind-tools and netcat-openbsd, whose commands replace those of busybox. */
export const ALPINE_NETWORK_TOOLS: Readonly<Record<string, ImageFile>> = Object.freeze({
  '/usr/bin/dig': Object.freeze({ text: '', mode: 0o755 }),
  '/usr/bin/nc': Object.freeze({ text: '', mode: 0o755 }),
});
