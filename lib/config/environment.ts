// Secrets from the environment: `password: !env NAME`. Prometheus takes `${NAME}` literally, so files may rely on that.
import { AsyncLocalStorage } from 'node:async_hooks';
import { existsSync, realpathSync } from 'node:fs';

import { visit } from 'yaml';
import type { Document, Scalar } from 'yaml';

import { pathOf } from './node-path.ts';

type Path = readonly (string | number)[];

export const ENV_TAG = '!env';

/** The paths of credentials. Other values appear in pages, labels and errors. */
const SECRETS = [
  /[._](?:username|password|credentials|client_id|secret|token|key)$/,
  /\.(?:(?:secrets|proxy_connect_header\.[^.]+)\.\d+|(?:headers|endpoint_params)\.[^.]+)$/,
  /(?:^|\.)(?:receivers\..*_configs\.\d+|global|heartbeat)\.(?:url|\w*(?:api|webhook)_url)$/,
];
const LABEL = /(?:labels|annotations|details|match|match_re)\.[^.]+$/;

const isSecret = (path: Path): boolean => {
  const text = path.join('.');
  return !LABEL.test(text) && SECRETS.some((pattern) => pattern.test(text));
};

const scalarsIn = (
  document: Document,
  isWanted: (node: Scalar) => boolean,
): { node: Scalar; path: Path }[] => {
  const found: { node: Scalar; path: Path }[] = [];
  visit(document, {
    Scalar: (key, node, parents) => {
      if (!isWanted(node)) return;
      found.push({ node, path: key === 'key' ? [] : pathOf(node, parents) });
    },
  });
  return found;
};

const hidden = new AsyncLocalStorage<true>();

/** Reads a configuration that somebody has submitted. In it and the files that it names, variables have made-up values. */
export const withoutEnvironment = <Result>(read: () => Result): Result => hidden.run(true, read);

/** Whether `withoutEnvironment` forbids reading a file, because it may hold the environment of a process. */
export const isHiddenFile = (file: string): boolean =>
  hidden.getStore() === true && existsSync(file) && realpathSync.native(file).startsWith('/proc/');

/** The value of a variable that a configuration names. @param standIn its value within `withoutEnvironment` */
export const variable = (name: string, standIn = name): string | undefined => {
  if (hidden.getStore()) return standIn;
  return Object.hasOwn(process.env, name) ? process.env[name] : undefined;
};

/** A value that is valid for the key, and differs between variables. */
const standInFor = (name: string, path: Path): string =>
  String(path.at(-1)).endsWith('url') ? `https://secret.invalid/${name}` : name.padEnd(32, '0');

/** @returns why it can't be replaced; null: it was */
const substitute = (node: Scalar, path: Path): string | null => {
  const name = String(node.value);
  if (!isSecret(path)) return '!env is only for credentials and the URLs of receivers; write this value out';
  if (!/^[a-z_]\w*$/i.test(name)) return '!env needs the name of a variable. Example: !env API_TOKEN';
  const value = variable(name, standInFor(name, path))?.trim();
  if (!value) return `the environment variable ${name} is empty or not set; set it where Quorate is started`;
  node.value = value;
  node.source = value;
  delete node.tag;
  return null;
};

/** Replaces each `!env NAME` with the value of the variable. @returns what is wrong with the others */
export const substituteSecrets = (document: Document): { offset: number; message: string }[] =>
  scalarsIn(document, ({ tag }) => tag === ENV_TAG).flatMap(({ node, path }) => {
    const message = substitute(node, path);
    return message === null ? [] : { offset: node.range?.[0] ?? 0, message };
  });

const REFERENCE = /\$\{[A-Za-z_]\w*(?::?[-?][^}]{0,200})?\}|^\$\(?[A-Z_][A-Z\d_]+\)?$|^!env /;

/** Warnings about secrets that look as if they named a variable. They don't quote it: it may be the secret after all. */
export const literalReferences = <Problem>(
  document: Document,
  at: (path: Path, message: string) => Problem,
): Problem[] =>
  scalarsIn(document, ({ value }) => typeof value === 'string' && REFERENCE.test(value))
    .filter(({ path }) => isSecret(path))
    .map(({ path }) =>
      at(
        path,
        'this secret is used as it is written; to read an environment variable, write !env NAME without quotes',
      ),
    );
