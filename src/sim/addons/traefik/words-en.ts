import type { Sentences } from '../../diagnosis/finding.ts';
import type { TraefikKinds } from './finding-kinds.ts';

export const english: Sentences<TraefikKinds> = {
  plainRouter: ({ subject, annotation }) =>
    `Traefik answers HTTPS for ${subject} with 404, because none of its entry points has TLS. Add the annotation ${annotation}=true.`,
  noMiddleware: ({ subject, middleware }) => `${subject} names ${middleware}, which does not exist.`,
  aliasRefused: ({ subject, service }) =>
    `Traefik skips a rule of ${subject}, because ${service} is an ExternalName Service.`,
};
