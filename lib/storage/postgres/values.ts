import { TypeOverrides, types } from 'pg';

/** PostgreSQL's text can't hold NUL. It is stored as two characters, in a way that keeps the order of texts. */
const ESCAPE = '\u0001';
const NUL = `${ESCAPE}0`;
const ITSELF = `${ESCAPE}1`;

/** A parameter of a statement, as it is sent. */
export const toStored = (value: unknown): unknown => {
  if (typeof value === 'string') return value.replaceAll(ESCAPE, ITSELF).replaceAll('\0', NUL);
  return Array.isArray(value) ? value.map(toStored) : value;
};

const parseBytes: (text: string) => Buffer = types.getTypeParser(types.builtins.BYTEA);

/** Gives results the types that they have with SQLite. */
export const PARSERS = new TypeOverrides();
PARSERS.setTypeParser(types.builtins.TEXT, (text) => text.replaceAll(NUL, '\0').replaceAll(ITSELF, ESCAPE));
PARSERS.setTypeParser(types.builtins.INT8, Number); // IDs and counts
PARSERS.setTypeParser(types.builtins.BYTEA, (text) => new Uint8Array(parseBytes(text)));
