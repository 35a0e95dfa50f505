import type { Sentences } from '../../diagnosis/finding.ts';
import type { DashboardsKinds } from './finding-kinds.ts';

export const english: Sentences<DashboardsKinds> = {
  openDashboard: ({ subject, user, binding }) =>
    `Whoever reaches ${subject} may do everything: it asks for no token and acts as ${user}, which ${binding} makes cluster-admin.`,
};
