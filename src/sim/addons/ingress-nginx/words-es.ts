import type { Sentences } from '../../diagnosis/finding.ts';
import type { IngressNginxKinds } from './finding-kinds.ts';

export const spanish: Sentences<IngressNginxKinds> = {
  bodyTooLarge: ({ subject, bytes }) =>
    `${subject} ha respondido 413 a una subida de ${bytes} bytes. La anotación nginx.ingress.kubernetes.io/proxy-body-size fija el límite (1m por defecto).`,
  headerTooLarge: ({ subject }) =>
    `${subject} respondió 502 porque las cabeceras de una respuesta eran demasiado grandes. La anotación nginx.ingress.kubernetes.io/proxy-buffer-size fija el límite (4k por defecto).`,
  needsHttps: ({ subject, service }) =>
    `${subject} envía HTTP sin cifrar a ${service}, cuyos pods esperan TLS. Añade la anotación nginx.ingress.kubernetes.io/backend-protocol=HTTPS.`,
};
