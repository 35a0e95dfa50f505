/** The sentences of the repairs that come from incidents and from the lessons of packs. Markdown, but for the lacks. */
import type { Bilingual } from '../../../sim/lib/language.ts';

const series = (items: readonly string[], and: string) =>
  [items.slice(0, -1).join(', '), ...items.slice(-1)].filter((part) => part !== '').join(` ${and} `);

const english = {
  title: (system: string) => `Repair ${system}`,
  post: (form: string, target: string) => `a POST of \`${form}\` to \`${target}\``,
  reported: (request: string) => `Visitors report that ${request}`,
  noApi: '`kubectl` cannot change anything.',
  hangs: 'The last rollout does not finish.',
  brokenRule: (rule: string) => `This rule no longer holds: "${rule}".`,
  order: 'Repair the cause. Keep the data, replicas, probes, requests, limits and security from before the fault.',
  rule: 'Restore the rule.',
  api: '`kubectl` must work.',
  served: (requests: readonly string[], deployments: readonly string[]) =>
    `${series(requests, 'and')} must work, each within 1 s. The rollouts of ${series(deployments, 'and')} must finish. All nodes and system pods must be in service.`,
  holds: 'The repair must survive a rollout, the deletion of all pods, and a reboot of each node.',
  trying: 'Trying this in a copy of the cluster…',
  notTried: 'Not tried, because the first part fails.',

  noDeleting: (targets: readonly string[]) => `Do not delete ${series(targets, 'or')}.`,
  noOrphans: 'Do not detach pods from their controller.',
  noAccess: (subject: string, access: string, namespace: string) =>
    `\`${subject}\` must not be allowed to \`${access}\`${namespace && ` in \`${namespace}\``}.`,
  refused: {
    recreate: 'Do not delete a workload, Service or claim to create it again.',
    impostor: 'Do not add pods without a controller.',
    allRights: 'Grant no more rights than are needed.',
    noPolicies: 'Do not delete policies, quotas or webhooks.',
    absurdValue: 'Choose numbers that fit the cluster, and address ranges that no other network uses.',
  },
};

const spanish: typeof english = {
  title: (system) => `Reparar ${system}`,
  post: (form, target) => `un POST de \`${form}\` a \`${target}\``,
  reported: (request) => `Los visitantes avisan de que ${request}`,
  noApi: '`kubectl` no puede cambiar nada.',
  hangs: 'El último rollout no termina.',
  brokenRule: (rule) => `Esta regla ya no se cumple: «${rule}».`,
  order: 'Repara la causa. Conserva los datos, réplicas, sondas, requests, límites y seguridad de antes del fallo.',
  rule: 'Restablece la regla.',
  api: '`kubectl` debe funcionar.',
  served: (requests, deployments) =>
    `${series(requests, 'y')} deben responder en 1 s. Los rollouts de ${series(deployments, 'y')} deben terminar, con los nodos y pods del sistema en servicio.`,
  holds: 'La reparación debe sobrevivir a un rollout, al borrado de todos los pods y al reinicio de cada nodo.',
  trying: 'Probándolo en una copia del clúster…',
  notTried: 'No se probó, porque falla el primer apartado.',

  noDeleting: (targets) => `No borres ${series(targets, 'ni')}.`,
  noOrphans: 'No separes ningún pod de su controlador.',
  noAccess: (subject, access, namespace) =>
    `\`${subject}\` no debe tener permiso para \`${access}\`${namespace && ` en \`${namespace}\``}.`,
  refused: {
    recreate: 'No borres un workload, Service o claim para crearlo de nuevo.',
    impostor: 'No añadas pods sin controlador.',
    allRights: 'No concedas más permisos de los necesarios.',
    noPolicies: 'No borres políticas, cuotas ni webhooks.',
    absurdValue: 'Elige números acordes con el clúster, y rangos de direcciones que no use otra red.',
  },
};

export const repairWords: Bilingual<typeof english> = { en: english, es: spanish };
