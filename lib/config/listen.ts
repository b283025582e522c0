const LOOPBACK = /^(localhost|127(\.\d+){3}|\[?::1\]?):\d+$/;

/** Whether only this machine can reach us at our listen address, `host:port`. */
export const isLoopbackListen = (listen: string): boolean => LOOPBACK.test(listen);
