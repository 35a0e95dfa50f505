import type { Sentences } from '../../diagnosis/finding.ts';
import type { TraefikKinds } from './finding-kinds.ts';

export const spanish: Sentences<TraefikKinds> = {
  plainRouter: ({ subject, annotation }) =>
    `Traefik responde 404 al HTTPS de ${subject}, porque ninguno de sus entry points tiene TLS. Añade la anotación ${annotation}=true.`,
  noMiddleware: ({ subject, middleware }) => `${subject} nombra ${middleware}, que no existe.`,
  aliasRefused: ({ subject, service }) =>
    `Traefik omite una regla de ${subject}, porque ${service} es un Service ExternalName.`,
};
