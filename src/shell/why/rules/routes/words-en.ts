import type { Sentences } from '../../../../sim/diagnosis/finding.ts';
import type { RoutesKinds } from './kinds.ts';

export const routesEnglish: Sentences<RoutesKinds> = {
  behindGateway: ({ subject, gateway }) => `${subject} depends on ${gateway}, which has a fault.`,
  routeToNowhere: ({ subject, target, port }) =>
    `${subject} names ${target}, which ${port === undefined ? 'does not exist' : `has no port ${port}`}.`,
  gatewayIdle: ({ subject, name, controller }) =>
    `No controller serves ${subject}: its class ${name} names ${controller}, which has never answered.`,
  wrongCertificate: ({ subject, secret, error }) =>
    `Clients of ${subject} reject the certificate in ${secret}: ${error}`,
  noIngressClass: ({ subject, name, others }) =>
    `No controller serves ${subject}: ${name === '' ? 'it names no class' : `there is no IngressClass ${name}`}. The cluster has ${others || 'no IngressClass'}.`,
  classIdle: ({ subject, name }) => `No controller serves ${subject}: none runs for the class ${name}.`,
  onlyOwnNamespace: ({ subject, listener, own, namespace }) =>
    `The listener ${listener} of ${subject} allows only routes of the namespace ${own}. For those of ${namespace}, set its allowedRoutes.namespaces.from to Selector or All.`,
  namespaceNotSelected: ({ subject, listener, selector, namespace }) =>
    `The listener ${listener} of ${subject} allows only routes of namespaces with ${selector} (allowedRoutes). The labels of ${namespace} do not match.`,
  onlyOtherKinds: ({ subject, listener, kinds }) =>
    `The listener ${listener} of ${subject} allows only routes of the kind ${kinds} (allowedRoutes.kinds).`,
};
