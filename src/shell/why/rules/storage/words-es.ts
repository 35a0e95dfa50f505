import type { Sentences } from '../../../../sim/diagnosis/finding.ts';
import type { StorageKinds } from './kinds.ts';

export const storageSpanish: Sentences<StorageKinds> = {
  volumeTaken: ({ subject, claim }) =>
    `${subject} pertenece al claim ${claim} (claimRef), y un volumen solo sirve a un claim.`,
  volumeNotSelected: ({ subject, selector }) =>
    `${subject} está libre, pero no coincide con el selector del claim, ${selector}.`,
  unbound: ({ subject, error }) => `${subject} no tiene volumen${error === '' ? '.' : `: ${error}`}`,
  volumeUnfit: ({ subject, problem }) => `${subject} está libre, pero no encaja: ${problem}.`,
  volumeReleased: ({ subject }) =>
    `${subject} está Released: ningún claim lo recibe hasta que se quite su spec.claimRef.`,
  notGrown: ({ subject, wanted, size, error }) => `${subject} pide ${wanted}, pero sigue teniendo ${size}: ${error}`,
  stillUses: ({ subject }) => `${subject} todavía lo usa.`,
  nfsRefuses: ({ subject, reason }) => `El servidor NFS ${subject} no entrega el directorio: ${reason}.`,
  driverMissing: ({ driver, node }) => `El driver de almacenamiento ${driver} no funciona en ${node}.`,
  notReclaimed: ({ subject, error }) =>
    `${subject} se ha quedado sin claim, pero no se ha borrado${error === '' ? '.' : `: ${error}`}`,
  dataNotKept: ({ subject, directory, claim, mountPath }) =>
    `${subject} escribe sus datos en ${directory}, pero ${mountPath === undefined ? `ningún contenedor monta ${claim}` : `${claim} está montado en ${mountPath}`}, así que un pod nuevo empieza sin ellos.`,
};
