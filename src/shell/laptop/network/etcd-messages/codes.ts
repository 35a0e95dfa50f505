import type { GrpcCode } from '../../../../sim/k8s/api/protocols/etcd.ts';

/** An error as clients get it, from a member or from us. */
export interface GrpcError {
  readonly code: GrpcCode | 'Internal';
  readonly message: string;
}

/** gRPC's code numbers, and the HTTP status that the JSON gateway returns. @source grpc-gateway:runtime/errors.go */
export const GRPC_CODES: Readonly<Record<GrpcError['code'], { readonly number: number; readonly httpStatus: number }>> =
  {
    Canceled: { number: 1, httpStatus: 499 },
    Unknown: { number: 2, httpStatus: 500 },
    InvalidArgument: { number: 3, httpStatus: 400 },
    DeadlineExceeded: { number: 4, httpStatus: 504 },
    NotFound: { number: 5, httpStatus: 404 },
    PermissionDenied: { number: 7, httpStatus: 403 },
    ResourceExhausted: { number: 8, httpStatus: 429 },
    FailedPrecondition: { number: 9, httpStatus: 400 },
    OutOfRange: { number: 11, httpStatus: 400 },
    Unimplemented: { number: 12, httpStatus: 501 },
    Internal: { number: 13, httpStatus: 500 },
    Unavailable: { number: 14, httpStatus: 503 },
    DataLoss: { number: 15, httpStatus: 500 },
    Unauthenticated: { number: 16, httpStatus: 401 },
  };
