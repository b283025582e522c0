import { compileMessageOrThrow } from '@lingui/message-utils/compileMessage';

type Tokens = ReturnType<typeof compileMessageOrThrow>;

/** What a parameter must be, by its format in a message. Any other format takes a text. */
const TYPES: Readonly<Record<string, string>> = {
  plural: 'number',
  number: 'number',
  duration: 'number | null',
  decimal: 'number | null',
  quantity: 'number | null',
  bytes: 'number | null',
  select: 'string',
};
const TEXT = 'string | null';

interface Param {
  readonly type: string;
  /** Whether the value itself is shown. A plural or a selection may only choose words by it. */
  readonly isShown: boolean;
}

const paramsIn = (tokens: Tokens): (readonly [string, Param])[] =>
  tokens.flatMap((token) => {
    if (typeof token === 'string') return [];
    const [name, format, cases] = token;
    const branches =
      typeof cases === 'object' && cases !== null
        ? Object.values(cases).flatMap((each) => (Array.isArray(each) ? [each as Tokens] : []))
        : [];
    const isShown =
      (format !== 'plural' && format !== 'select') || branches.some((branch) => branch.includes('#'));
    return [[name, { type: TYPES[format ?? ''] ?? TEXT, isShown }] as const, ...branches.flatMap(paramsIn)];
  });

/** The parameters of a message in the ICU message format, by name. Throws if its syntax is wrong. */
const paramsOf = (message: string): ReadonlyMap<string, Param> => {
  const params = new Map<string, Param>();
  for (const [name, { type, isShown }] of paramsIn(compileMessageOrThrow(message))) {
    const known = params.get(name);
    params.set(name, {
      type: known?.type === 'number' ? known.type : type,
      isShown: isShown || known?.isShown === true,
    });
  }
  return params;
};

const faultsOf = (code: string, message: string | undefined, english: string): string[] => {
  if (message === undefined || message.trim() === '') return [`${code}: no message`];
  try {
    const wanted = paramsOf(english);
    const given = paramsOf(message);
    return [
      ...[...wanted]
        .filter(([name, { isShown }]) => isShown && !given.has(name))
        .map(([name]) => `${code}: {${name}} is missing`),
      ...[...given.keys()].filter((name) => !wanted.has(name)).map((name) => `${code}: {${name}} is unknown`),
    ];
  } catch (cause) {
    return [`${code}: ${cause instanceof Error ? cause.message : String(cause)}`];
  }
};

/** What the messages of a language lack, compared with the English ones. */
export const faultsIn = (
  messages: Readonly<Record<string, string>>,
  english: Readonly<Record<string, string>>,
): string[] => [
  ...Object.entries(english).flatMap(([code, text]) => faultsOf(code, messages[code], text)),
  ...Object.keys(messages).flatMap((code) => (Object.hasOwn(english, code) ? [] : [`${code}: unknown code`])),
];

/** The source of `lib/messages/params.ts`: the parameters of every message, so that wrong calls don't compile. */
export const paramsSource = (english: Readonly<Record<string, string>>): string => {
  const lines = Object.entries(english).map(([code, text]) => {
    const params = [...paramsOf(text)].map(([name, { type }]) => `${name}: ${type}`).join('; ');
    return `  '${code}': ${params === '' ? 'NoParams' : `{ ${params} }`};`;
  });
  return [
    '// Written by `npm run types` from `en.json`.',
    '',
    'type NoParams = Readonly<Record<never, never>>;',
    '',
    '/** The parameters of each message. Times are ISO 8601 texts, durations are in milliseconds. */',
    'export interface MessageParams {',
    ...lines,
    '}',
    '',
  ].join('\n');
};
