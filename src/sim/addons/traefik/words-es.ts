import type { Sentences } from '../../diagnosis/finding.ts';
import type { TraefikKinds } from './finding-kinds.ts';

export const spanish: Sentences<TraefikKinds> = {
  plainRouter: ({ subject, annotation }) =>
    `Traefik responde 404 al HTTPS de ${subject}, porque ninguno de sus entry points tiene TLS. Añade la anotación ${annotation}=true.`,
  noMiddleware: ({ subject, middleware }) => `${subject} nombra ${middleware}, que no existe.`,
  otherListener: ({ subject, route, listener, port, called }) =>
    `El listener ${listener} de ${subject} sirve ${route} en el puerto ${port}, pero la petición llegó a Traefik por el puerto ${called}.`,
  otherEntryPoint: ({ subject, entryPoint, port, called }) =>
    `Traefik sirve ${subject} en su entry point ${entryPoint}, puerto ${port}, pero la petición le llegó por el puerto ${called}.`,
  otherScheme: ({ subject, isTls }) =>
    `En este puerto, Traefik solo sirve ${subject} por ${isTls ? 'HTTPS' : 'HTTP sin TLS'}.`,
  asksMore: ({ subject, conditions, isOfListener }) =>
    `${subject} solo acepta peticiones que cumplan todo esto: ${conditions}.${isOfListener ? ' El host es el hostname del listener de su Gateway.' : ''}`,
  portPublished: ({ subject, port, isTls }) =>
    `Llama al puerto ${port} de ${subject} con ${isTls ? 'https' : 'http'}://, o sirve la ruta en el puerto al que llamaste.`,
  portUnpublished: ({ port }) =>
    `Ningún Service lleva al puerto ${port} de Traefik. Añádelo al Service de Traefik, o sirve la ruta en el puerto al que llamaste.`,
  noEntryPoint: ({ subject, listener, port, usable, isOfService }) =>
    `El listener ${listener} de ${subject} tiene el puerto ${port}${isOfService ? ', que es el del Service de Traefik' : ''}. Necesita el puerto de un entry point del pod de Traefik: ${usable || 'ninguno sirve'}.`,
  aliasRefused: ({ subject, service }) =>
    `Traefik omite una regla de ${subject}, porque ${service} es un Service ExternalName.`,
};
