/** Services, endpoints, ingresses and network policies. */
import type { Condition, LabelSelector, ObjectReference, Opt, StringMap, Typed } from './meta.ts';

export interface ServicePort {
  readonly name?: Opt<string>;
  readonly protocol?: Opt<string>;
  readonly appProtocol?: Opt<string>;
  readonly port: number;
  readonly targetPort?: Opt<number | string>;
  readonly nodePort?: Opt<number>;
}

export interface Service extends Typed<'Service'> {
  readonly spec: {
    readonly type?: Opt<string>;
    readonly ports?: Opt<readonly ServicePort[]>;
    readonly selector?: Opt<StringMap>;
    readonly clusterIP?: Opt<string>;
    readonly clusterIPs?: Opt<readonly string[]>;
    readonly externalIPs?: Opt<readonly string[]>;
    readonly externalName?: Opt<string>;
    readonly sessionAffinity?: Opt<string>;
    readonly sessionAffinityConfig?: Opt<{ readonly clientIP?: Opt<{ readonly timeoutSeconds?: Opt<number> }> }>;
    readonly externalTrafficPolicy?: Opt<string>;
    readonly internalTrafficPolicy?: Opt<string>;
    readonly trafficDistribution?: Opt<string>;
    readonly healthCheckNodePort?: Opt<number>;
    readonly publishNotReadyAddresses?: Opt<boolean>;
    readonly loadBalancerIP?: Opt<string>;
    readonly loadBalancerClass?: Opt<string>;
    readonly loadBalancerSourceRanges?: Opt<readonly string[]>;
    readonly allocateLoadBalancerNodePorts?: Opt<boolean>;
    readonly ipFamilies?: Opt<readonly string[]>;
    readonly ipFamilyPolicy?: Opt<string>;
    readonly [field: string]: unknown;
  };
  readonly status?: Opt<{
    readonly loadBalancer?: Opt<{
      readonly ingress?: Opt<
        readonly { readonly ip?: Opt<string>; readonly hostname?: Opt<string>; readonly ipMode?: Opt<string> }[]
      >;
    }>;
    readonly conditions?: Opt<readonly Condition[]>;
  }>;
}

export interface Endpoint {
  readonly deprecatedTopology?: unknown;
  readonly addresses: readonly string[];
  readonly conditions?: Opt<{
    readonly ready?: Opt<boolean>;
    readonly serving?: Opt<boolean>;
    readonly terminating?: Opt<boolean>;
  }>;
  readonly hostname?: Opt<string>;
  readonly targetRef?: Opt<ObjectReference>;
  readonly nodeName?: Opt<string>;
  readonly zone?: Opt<string>;
  readonly hints?: Opt<Readonly<Record<string, unknown>>>;
}

export interface EndpointSlice extends Typed<'EndpointSlice'> {
  readonly addressType: string;
  readonly endpoints?: Opt<readonly Endpoint[] | null>;
  readonly ports?: Opt<
    | readonly {
        readonly name?: Opt<string>;
        readonly protocol?: Opt<string>;
        readonly port?: Opt<number>;
        readonly appProtocol?: Opt<string>;
      }[]
    | null
  >;
}

export interface Endpoints extends Typed<'Endpoints'> {
  readonly subsets?: Opt<
    readonly {
      readonly addresses?: Opt<readonly EndpointAddress[]>;
      readonly notReadyAddresses?: Opt<readonly EndpointAddress[]>;
      readonly ports?: Opt<
        readonly {
          readonly name?: Opt<string>;
          readonly port: number;
          readonly protocol?: Opt<string>;
          readonly appProtocol?: Opt<string>;
        }[]
      >;
    }[]
  >;
}

export interface EndpointAddress {
  readonly ip: string;
  readonly hostname?: Opt<string>;
  readonly nodeName?: Opt<string>;
  readonly targetRef?: Opt<ObjectReference>;
}

export interface IngressBackend {
  readonly service?: Opt<{
    readonly name: string;
    readonly port?: Opt<{ readonly name?: Opt<string>; readonly number?: Opt<number> }>;
  }>;
  readonly resource?: Opt<{ readonly apiGroup?: Opt<string>; readonly kind: string; readonly name: string }>;
}

export interface Ingress extends Typed<'Ingress'> {
  readonly spec: {
    readonly ingressClassName?: Opt<string>;
    readonly defaultBackend?: Opt<IngressBackend>;
    readonly tls?: Opt<readonly { readonly hosts?: Opt<readonly string[]>; readonly secretName?: Opt<string> }[]>;
    readonly rules?: Opt<
      readonly {
        readonly host?: Opt<string>;
        readonly http?: Opt<{
          readonly paths: readonly {
            readonly path?: Opt<string>;
            readonly pathType?: Opt<string>;
            readonly backend: IngressBackend;
          }[];
        }>;
      }[]
    >;
  };
  readonly status?: Opt<{
    readonly loadBalancer?: Opt<{
      readonly ingress?: Opt<readonly { readonly ip?: Opt<string>; readonly hostname?: Opt<string> }[]>;
    }>;
  }>;
}

export interface NetworkPolicyPeer {
  readonly podSelector?: Opt<LabelSelector>;
  readonly namespaceSelector?: Opt<LabelSelector>;
  readonly ipBlock?: Opt<{ readonly cidr: string; readonly except?: Opt<readonly string[]> }>;
}

export interface NetworkPolicyPort {
  readonly protocol?: Opt<string>;
  readonly port?: Opt<number | string>;
  readonly endPort?: Opt<number>;
}

export interface NetworkPolicy extends Typed<'NetworkPolicy'> {
  readonly spec: {
    readonly podSelector?: Opt<LabelSelector>;
    readonly ingress?: Opt<
      readonly {
        readonly from?: Opt<readonly NetworkPolicyPeer[]>;
        readonly ports?: Opt<readonly NetworkPolicyPort[]>;
      }[]
    >;
    readonly egress?: Opt<
      readonly { readonly to?: Opt<readonly NetworkPolicyPeer[]>; readonly ports?: Opt<readonly NetworkPolicyPort[]> }[]
    >;
    readonly policyTypes?: Opt<readonly string[]>;
  };
}
