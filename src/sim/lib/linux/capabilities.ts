/** Linux capabilities: the parts into which root's power is divided. @source include/uapi/linux/capability.h */

/** In the order of their numbers. */
const ALL =
  'CHOWN DAC_OVERRIDE DAC_READ_SEARCH FOWNER FSETID KILL SETGID SETUID SETPCAP LINUX_IMMUTABLE NET_BIND_SERVICE NET_BROADCAST NET_ADMIN NET_RAW IPC_LOCK IPC_OWNER SYS_MODULE SYS_RAWIO SYS_CHROOT SYS_PTRACE SYS_PACCT SYS_ADMIN SYS_BOOT SYS_NICE SYS_RESOURCE SYS_TIME SYS_TTY_CONFIG MKNOD LEASE AUDIT_WRITE AUDIT_CONTROL SETFCAP MAC_OVERRIDE MAC_ADMIN SYSLOG WAKE_ALARM BLOCK_SUSPEND AUDIT_READ PERFMON BPF CHECKPOINT_RESTORE'.split(
    ' ',
  );

/** @source containerd pkg/oci/spec.go defaultUnixCaps */
const DEFAULT =
  'CHOWN DAC_OVERRIDE FSETID FOWNER MKNOD NET_RAW SETGID SETUID SETFCAP SETPCAP NET_BIND_SERVICE SYS_CHROOT KILL AUDIT_WRITE'.split(
    ' ',
  );

interface CapabilityRequest {
  readonly privileged?: boolean | undefined;
  readonly addCapabilities?: readonly string[] | undefined;
  readonly dropCapabilities?: readonly string[] | undefined;
}

/**
 * The bounding set: capabilities that root in the container has.
 * @returns undefined for the default ones
 * @source containerd internal/cri/server/container_create_linux.go: `drop: [ALL]` comes before `add`
 */
export function capabilitiesOf({
  privileged,
  addCapabilities = [],
  dropCapabilities = [],
}: CapabilityRequest): readonly string[] | undefined {
  if (privileged === true) return ALL;
  if (addCapabilities.length + dropCapabilities.length === 0) return undefined;
  const [added, dropped] = [addCapabilities, dropCapabilities].map((names) =>
    names.map((name) => name.toUpperCase().replace(/^CAP_/, '')),
  ) as [string[], string[]];
  const start = added.includes('ALL') ? ALL : dropped.includes('ALL') ? [] : DEFAULT;
  return ALL.filter((name) => (start.includes(name) && !dropped.includes(name)) || added.includes(name));
}

interface Credentials {
  readonly user?: { readonly uid: number };
  readonly confinement?: {
    readonly capabilities?: readonly string[];
    readonly appArmor?: 'unconfined' | CapabilityRules;
  };
}

/** Of an AppArmor profile: its rules without paths. */
export interface CapabilityRules {
  readonly mode: string;
  readonly allows: readonly string[];
  readonly denies?: readonly string[];
}

/** Whether a program of this container has a capability. Only root has any. */
export function hasCapability(credentials: Credentials | undefined, name: string): boolean {
  const { capabilities = DEFAULT, appArmor } = credentials?.confinement ?? {};
  const isHeld = (credentials?.user?.uid ?? 0) === 0 && capabilities.includes(name);
  return isHeld && (typeof appArmor !== 'object' || isGranted(appArmor, name));
}

/** A profile has to grant a capability, by its name or with all others. */
function isGranted({ mode, allows, denies = [] }: CapabilityRules, name: string): boolean {
  const covers = (rule: string) =>
    rule === 'capability' || (rule.startsWith('capability ') && rule.split(/\s+/).includes(name.toLowerCase()));
  return !denies.some(covers) && (mode !== 'enforce' || allows.some(covers));
}

/** As in /proc/PID/status: 16 hexadecimal digits. */
export function capabilityMask(names: readonly string[] = DEFAULT): string {
  const sum = names.reduce((total, name) => total + 2 ** ALL.indexOf(name), 0);
  return sum.toString(16).padStart(16, '0');
}

/** Names in a mask, in the order of their numbers; undefined if it is no hexadecimal number. */
export function capabilitiesIn(mask: string): readonly string[] | undefined {
  if (!/^(0x)?[\da-f]{1,16}$/i.test(mask)) return undefined;
  const bits = BigInt(`0x${mask.replace(/^0x/i, '')}`);
  return ALL.filter((_, number) => (bits >> BigInt(number)) % 2n === 1n);
}
