import type { Sentences } from '../../diagnosis/finding.ts';
import type { TraefikKinds } from './finding-kinds.ts';

export const english: Sentences<TraefikKinds> = {
  plainRouter: ({ subject, annotation }) =>
    `Traefik answers HTTPS for ${subject} with 404, because none of its entry points has TLS. Add the annotation ${annotation}=true.`,
  noMiddleware: ({ subject, middleware }) => `${subject} names ${middleware}, which does not exist.`,
  otherListener: ({ subject, route, listener, port, called }) =>
    `The listener ${listener} of ${subject} serves ${route} on port ${port}, but the request reached Traefik on port ${called}.`,
  otherEntryPoint: ({ subject, entryPoint, port, called }) =>
    `Traefik serves ${subject} on its entry point ${entryPoint}, port ${port}, but the request reached it on port ${called}.`,
  otherScheme: ({ subject, isTls }) =>
    `On this port, Traefik serves ${subject} only over ${isTls ? 'HTTPS' : 'plain HTTP'}.`,
  asksMore: ({ subject, conditions, isOfListener }) =>
    `${subject} takes only requests that match all of this: ${conditions}.${isOfListener ? " The host is the hostname of its Gateway's listener." : ''}`,
  portPublished: ({ subject, port, isTls }) =>
    `Call port ${port} of ${subject} with ${isTls ? 'https' : 'http'}://, or serve the route on the port that you called.`,
  portUnpublished: ({ port }) =>
    `No Service leads to Traefik's port ${port}. Add it to Traefik's Service, or serve the route on the port that you called.`,
  noEntryPoint: ({ subject, listener, port, usable, isOfService }) =>
    `The listener ${listener} of ${subject} has port ${port}${isOfService ? ", which is the port of Traefik's Service" : ''}. It needs the port of an entry point in Traefik's pod: ${usable || 'none fits'}.`,
  aliasRefused: ({ subject, service }) =>
    `Traefik skips a rule of ${subject}, because ${service} is an ExternalName Service.`,
};
