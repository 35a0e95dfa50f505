/** What the tutor says about a short cut, as plain text. Each sentence must be true in any lesson. */
import { localizer } from '../goals/findings.ts';

const english = {
  newWorkload: (name: string) =>
    `You deleted ${name} and created it again. Deleting a workload stops all its pods at once; a change in place replaces them one by one.`,
  newService: (name: string) =>
    `You deleted ${name} and created it again. It has a new cluster IP, so clients that keep the old one fail.`,
  newClaim: (name: string) => `You deleted ${name} and created it again. It has another volume, without the old data.`,
  impostor: (pod: string) =>
    `The pod ${pod} stands in for the real ones, but belongs to no controller: when it is lost, nobody replaces it.`,
  wideGrant: (subject: string, role: string, namespace: string) =>
    `${subject} now has the role ${role} in ${namespace || 'the whole cluster'}, which allows far more than it needs. Grant only the verbs and resources that it uses.`,
  noPolicies: (kind: string, namespace: string) =>
    `${namespace || 'The cluster'} has no ${kind} any more, so nothing enforces their rules. Correct a rule instead of deleting it.`,
};

const spanish: typeof english = {
  newWorkload: (name) =>
    `Borraste ${name} y lo creaste de nuevo. Al borrarlo se paran todos sus pods a la vez; si lo modificas, se reemplazan uno a uno.`,
  newService: (name) =>
    `Borraste ${name} y lo creaste de nuevo. Tiene otra IP de clúster, y los clientes que conservan la anterior fallan.`,
  newClaim: (name) => `Borraste ${name} y lo creaste de nuevo. Tiene otro volumen, sin los datos de antes.`,
  impostor: (pod) =>
    `El pod ${pod} ocupa el lugar de los de verdad, pero no pertenece a ningún controller: si se pierde, nadie lo reemplaza.`,
  wideGrant: (subject, role, namespace) =>
    `Ahora ${subject} tiene el rol ${role} en ${namespace || 'todo el clúster'}, que permite mucho más de lo que necesita. Concede solo los verbos y recursos que usa.`,
  noPolicies: (kind, namespace) =>
    `En ${namespace || 'el clúster'} ya no quedan ${kind}, así que nada aplica sus reglas. Corrige una regla en vez de borrarla.`,
};

export const localized = localizer({ en: english, es: spanish });
