import type { Sentences } from '../../../../sim/diagnosis/finding.ts';
import type { StorageKinds } from './kinds.ts';

export const storageEnglish: Sentences<StorageKinds> = {
  volumeTaken: ({ subject, claim }) =>
    `${subject} belongs to the claim ${claim} (claimRef), and a volume serves only one claim.`,
  volumeNotSelected: ({ subject, selector }) =>
    `${subject} is free, but does not match the claim's selector ${selector}.`,
  unbound: ({ subject, error }) => `${subject} has no volume${error === '' ? '.' : `: ${error}`}`,
  volumeUnfit: ({ subject, problem }) => `${subject} is free, but does not fit: ${problem}.`,
  volumeReleased: ({ subject }) => `${subject} is Released: no claim gets it until its spec.claimRef is removed.`,
  notGrown: ({ subject, wanted, size, error }) => `${subject} asks for ${wanted}, but still has ${size}: ${error}`,
  stillUses: ({ subject }) => `${subject} still uses it.`,
  nfsRefuses: ({ subject, reason }) => `The NFS server ${subject} refuses to mount the directory: ${reason}.`,
  driverMissing: ({ driver, node }) => `The storage driver ${driver} does not run on ${node}.`,
  notReclaimed: ({ subject, error }) =>
    `${subject} has lost its claim, but has not been deleted${error === '' ? '.' : `: ${error}`}`,
  dataNotKept: ({ subject, directory, claim, mountPath }) =>
    `${subject} writes its data to ${directory}, but ${mountPath === undefined ? `no container mounts ${claim}` : `${claim} is mounted at ${mountPath}`}, so a new pod starts without them.`,
};
