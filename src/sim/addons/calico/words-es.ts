import type { Sentences } from '../../diagnosis/finding.ts';
import type { CalicoKinds } from './finding-kinds.ts';

export const spanish: Sentences<CalicoKinds> = {
  operatorWaits: ({ error }) => `El operador de Tigera no instala Calico: ${error}`,
};
