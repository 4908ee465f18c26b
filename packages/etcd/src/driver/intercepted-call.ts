/** A call as seen by a gRPC interceptor. */
export interface InterceptedCall {
  start(metadata: object, listener: { onReceiveStatus(status: CallStatus): void }): void;
  cancelWithStatus(status: number, details: string): void;
}

interface CallStatus {
  readonly code: number;
  readonly details: string;
}

/** Two errors for a stale auth token. `Caller` handles both, but only `REFUSED_TOKEN` makes the driver log in again. */
const REFUSED_TOKEN = "etcdserver: invalid auth token";
const OLD_LOGIN = "etcdserver: revision of auth store is old";

/**
 * Hides a rejected token from the driver. The driver would start a login for every failed call and
 * discard the login in progress, so a hundred concurrent calls never completed after a server restart.
 */
export function withoutDriverLogin(
  call: InterceptedCall,
  onStatus?: (status: CallStatus) => void,
): InterceptedCall {
  const start = call.start.bind(call);
  call.start = (metadata, listener) => {
    const onReceiveStatus = (status: CallStatus): void => {
      onStatus?.(status);
      const isRefused = status.details === REFUSED_TOKEN;
      listener.onReceiveStatus(isRefused ? { ...status, details: OLD_LOGIN } : status);
    };
    start(metadata, { ...listener, onReceiveStatus });
  };
  return call;
}
