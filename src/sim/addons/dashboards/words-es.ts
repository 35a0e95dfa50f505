import type { Sentences } from '../../diagnosis/finding.ts';
import type { DashboardsKinds } from './finding-kinds.ts';

export const spanish: Sentences<DashboardsKinds> = {
  openDashboard: ({ subject, user, binding }) =>
    `Quien llega a ${subject} puede hacerlo todo: no pide ningún token y actúa como ${user}, que es cluster-admin por ${binding}.`,
};
