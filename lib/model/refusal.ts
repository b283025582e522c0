/**
 * The error for a rejected request.
 * @param code an error code from `lib/http/problem.ts`; it crosses threads together with the message
 */
export const refusal = (code: string, message: string): Error => Object.assign(new Error(message), { code });
