import type { Sentences } from '../../diagnosis/finding.ts';
import type { CalicoKinds } from './finding-kinds.ts';

export const english: Sentences<CalicoKinds> = {
  operatorWaits: ({ error }) => `Tigera's operator does not install Calico: ${error}`,
};
