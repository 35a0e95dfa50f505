/** Types for authentication, authorization (RBAC) and certificates. */
import type { Condition, KubeObject, LabelSelector, ObjectReference, Opt, StringMap, Time, Typed } from './meta.ts';

export interface PolicyRule {
  readonly verbs: readonly string[];
  readonly apiGroups?: Opt<readonly string[]>;
  readonly resources?: Opt<readonly string[]>;
  readonly resourceNames?: Opt<readonly string[]>;
  readonly nonResourceURLs?: Opt<readonly string[]>;
}

export interface RbacSubject {
  readonly kind: string;
  readonly name: string;
  readonly namespace?: Opt<string>;
  readonly apiGroup?: Opt<string>;
}

export interface RoleRef {
  readonly apiGroup?: Opt<string>;
  readonly kind: string;
  readonly name: string;
}

export interface ServiceAccount extends Typed<'ServiceAccount'> {
  readonly secrets?: Opt<readonly ObjectReference[]>;
  readonly imagePullSecrets?: Opt<readonly { readonly name: string }[]>;
  readonly automountServiceAccountToken?: Opt<boolean>;
}

export interface RoleObject extends KubeObject {
  readonly rules?: Opt<readonly PolicyRule[] | null>;
  readonly aggregationRule?: Opt<{ readonly clusterRoleSelectors?: Opt<readonly LabelSelector[]> }>;
}

export interface RoleBindingObject extends KubeObject {
  readonly subjects?: Opt<readonly RbacSubject[]>;
  readonly roleRef: RoleRef;
}

export interface CertificateSigningRequest extends Typed<'CertificateSigningRequest'> {
  readonly spec: {
    /** PEM, base64-encoded. */
    readonly request: string;
    readonly signerName: string;
    readonly expirationSeconds?: Opt<number>;
    readonly usages?: Opt<readonly string[]>;
    readonly username?: Opt<string>;
    readonly uid?: Opt<string>;
    readonly groups?: Opt<readonly string[]>;
    readonly extra?: Opt<Readonly<Record<string, readonly string[]>>>;
  };
  readonly status?: Opt<{ readonly conditions?: Opt<readonly Condition[]>; readonly certificate?: Opt<string> }>;
}

export interface ClusterTrustBundle extends Typed<'ClusterTrustBundle'> {
  readonly spec: { readonly signerName?: Opt<string>; readonly trustBundle: string };
}

export interface PodCertificateRequest extends Typed<'PodCertificateRequest'> {
  readonly spec: {
    readonly signerName: string;
    readonly podName: string;
    readonly podUID: string;
    readonly serviceAccountName: string;
    readonly serviceAccountUID: string;
    readonly nodeName: string;
    readonly nodeUID: string;
    readonly maxExpirationSeconds?: Opt<number>;
    /** DER, base64-encoded. */
    readonly stubPKCS10Request: string | null;
    readonly unverifiedUserAnnotations?: Opt<StringMap>;
  };
  readonly status?: Opt<{
    readonly conditions?: Opt<readonly Condition[]>;
    /** PEM */
    readonly certificateChain?: Opt<string>;
    readonly notBefore?: Opt<Time>;
    readonly beginRefreshAt?: Opt<Time>;
    readonly notAfter?: Opt<Time>;
  }>;
}
