import type { Sentences } from '../../diagnosis/finding.ts';
import type { IngressNginxKinds } from './finding-kinds.ts';

export const english: Sentences<IngressNginxKinds> = {
  bodyTooLarge: ({ subject, bytes }) =>
    `${subject} has answered 413 to an upload of ${bytes} bytes. The annotation nginx.ingress.kubernetes.io/proxy-body-size sets the limit (default 1m).`,
  headerTooLarge: ({ subject }) =>
    `${subject} has answered 502, because the headers of a response were too large. The annotation nginx.ingress.kubernetes.io/proxy-buffer-size sets the limit (default 4k).`,
  needsHttps: ({ subject, service }) =>
    `${subject} sends plain HTTP to ${service}, whose pods expect TLS. Add the annotation nginx.ingress.kubernetes.io/backend-protocol=HTTPS.`,
};
