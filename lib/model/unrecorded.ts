/** `T`, where the fields `K` are null if they aren't recorded. */
export type Unrecorded<T, K extends keyof T> = Omit<T, K> & { readonly [Key in K]: T[Key] | null };
