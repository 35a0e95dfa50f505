import type { Sentences } from '../../../../sim/diagnosis/finding.ts';
import type { RoutesKinds } from './kinds.ts';

export const routesSpanish: Sentences<RoutesKinds> = {
  behindGateway: ({ subject, gateway }) => `${subject} depende de ${gateway}, que tiene un fallo.`,
  routeToNowhere: ({ subject, target, port }) =>
    `${subject} nombra ${target}, que no ${port === undefined ? 'existe' : `tiene el puerto ${port}`}.`,
  gatewayIdle: ({ subject, name, controller }) =>
    `Ningún controlador atiende ${subject}: su clase ${name} nombra a ${controller}, que nunca ha respondido.`,
  wrongCertificate: ({ subject, secret, error }) =>
    `Los clientes de ${subject} rechazan el certificado de ${secret}: ${error}`,
  noIngressClass: ({ subject, name, others }) =>
    `Ningún controlador sirve ${subject}: ${name === '' ? 'no nombra ninguna clase' : `no existe la IngressClass ${name}`}. El clúster ${others === '' ? 'no tiene ninguna IngressClass' : `tiene ${others}`}.`,
  classIdle: ({ subject, name }) =>
    `Ningún controlador sirve ${subject}: no hay ninguno en marcha para la clase ${name}.`,
  onlyOwnNamespace: ({ subject, listener, own, namespace }) =>
    `El listener ${listener} de ${subject} solo admite rutas del namespace ${own}. Para las de ${namespace}, pon Selector o All en su allowedRoutes.namespaces.from.`,
  namespaceNotSelected: ({ subject, listener, selector, namespace }) =>
    `El listener ${listener} de ${subject} solo admite rutas de namespaces con ${selector} (allowedRoutes). Las etiquetas de ${namespace} no coinciden.`,
  onlyOtherKinds: ({ subject, listener, kinds }) =>
    `El listener ${listener} de ${subject} solo admite rutas de tipo ${kinds} (allowedRoutes.kinds).`,
};
