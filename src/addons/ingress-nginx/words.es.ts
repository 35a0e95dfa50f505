import type { english } from './words.en.ts';

export const spanish: typeof english = {
  bodyTooLarge: (ingress, bytes) =>
    `${ingress} ha respondido 413 a una subida de ${bytes} bytes. La anotación nginx.ingress.kubernetes.io/proxy-body-size fija el límite (1m por defecto).`,
};
