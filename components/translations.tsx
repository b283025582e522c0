'use client';

import { createContext, use, useCallback, useMemo, useSyncExternalStore } from 'react';

import type { TextDto } from '#lib/http/schema.ts';
import { catalogs, loadMessages } from '#lib/messages/in-browser.ts';
import type { Lang } from '#lib/messages/lang.ts';
import type { MessageCode, ParamsOf } from '#lib/messages/message.ts';
import { createTranslator } from '#lib/messages/translator.ts';
import type { Catalog, Translate } from '#lib/messages/translator.ts';
import { namesWithin } from '#lib/model/clusters/member-name.ts';
import { namesBy, NO_TITLES } from '#lib/model/titles.ts';
import type { NameOf, Titles } from '#lib/model/titles.ts';
import { localInput, zoneOffsetMs } from '#lib/view/format/time.ts';

interface Translations {
  readonly lang: Lang;
  /** Undefined: the browser's. */
  readonly timeZone: string | undefined;
  readonly nameOf: NameOf;
  readonly translate: Translate;
  /** Names the day of times on other days than the given one. */
  readonly translatorFor: (day: Date) => Translate;
  /** Translates the server's sentences again, in the user's calendar and time zone. */
  readonly write: (text: TextDto, nameOf?: NameOf) => string;
}

const TranslationsContext = createContext<Translations | null>(null);

const never = (): (() => void) => () => undefined;

/** Until hydration. The server and the browser agree on the day in that zone, except in the moment of midnight. */
const servedTranslator = (lang: Lang, catalog: Catalog, zone: string): Translate =>
  createTranslator(lang, catalog, new Date(), zone);

export const LangProvider = ({
  value: lang,
  timeZone,
  serverZone = timeZone,
  isOverview = false,
  children,
}: {
  value: Lang;
  /** Absent: the browser's. */
  timeZone?: string | undefined;
  /** Until hydration, sentences have the times of this zone. Absent: they are shown as the server sent them. */
  serverZone?: string | undefined;
  isOverview?: boolean;
  children: React.ReactNode;
}) => {
  for (const part of loadMessages(lang, isOverview)) use(part);
  const catalog = catalogs[lang];
  /** Null until hydration: the server doesn't know the user's day. */
  const today = useSyncExternalStore(
    never,
    () => localInput(new Date(), timeZone).slice(0, 10),
    () => null,
  );
  const translations = useMemo((): Translations => {
    const translatorFor = (day: Date): Translate => createTranslator(lang, catalog, day, timeZone);
    const early = serverZone === undefined ? null : servedTranslator(lang, catalog, serverZone);
    const noon = Date.parse(`${today}T12:00Z`);
    const translateToday =
      today === null ? early : translatorFor(new Date(noon - zoneOffsetMs(noon, timeZone)));
    return {
      lang,
      timeZone,
      nameOf: namesBy(NO_TITLES),
      translate:
        (today === null ? null : translateToday) ?? createTranslator(lang, catalog, undefined, timeZone),
      translatorFor,
      write: (text, nameOf) => translateToday?.(text, nameOf) ?? text.text,
    };
  }, [lang, catalog, today, timeZone, serverZone]);
  return <TranslationsContext value={translations}>{children}</TranslationsContext>;
};

const useContextTranslations = (): Translations => {
  const translations = use(TranslationsContext);
  if (translations === null) throw new Error('translations need a LangProvider');
  return translations;
};

/** Names things otherwise in all sentences below it. @param change must keep its identity while it means the same */
const Renamed = ({ change, children }: { change: (outer: NameOf) => NameOf; children: React.ReactNode }) => {
  const outer = useContextTranslations();
  const inner = useMemo((): Translations => {
    const nameOf = change(outer.nameOf);
    const named =
      (translate: Translate): Translate =>
      (text, given = nameOf) =>
        translate(text, given);
    return {
      lang: outer.lang,
      timeZone: outer.timeZone,
      nameOf,
      translate: named(outer.translate),
      translatorFor: (day) => named(outer.translatorFor(day)),
      write: (text, given = nameOf) => outer.write(text, given),
    };
  }, [outer, change]);
  return <TranslationsContext value={inner}>{children}</TranslationsContext>;
};

/** Shows titles instead of ids. */
export const TitlesProvider = ({ value, children }: { value: Titles; children: React.ReactNode }) => (
  <Renamed change={useCallback(() => namesBy(value), [value])}>{children}</Renamed>
);

/** For a page, panel or row about one cluster: its members are named without it. */
export const WithinCluster = ({
  id,
  members,
  children,
}: {
  id: string;
  members: readonly string[];
  children: React.ReactNode;
}) => {
  const joined = members.join('\n');
  const change = useCallback(
    (outer: NameOf): NameOf => namesWithin(outer, id, joined.split('\n')),
    [id, joined],
  );
  return <Renamed change={change}>{children}</Renamed>;
};

/** Returns a function that gives the text to show for an id. Messages do that by themselves. */
export const useNameOf = (): NameOf => useContextTranslations().nameOf;

/** The time zone that an embed was given; undefined: the browser's. */
export const useTimeZone = (): string | undefined => useContextTranslations().timeZone;

export const useLang = (): Lang => useContextTranslations().lang;

/** What stands between two sentences. */
export const useBetween = (): string => (useLang() === 'zh' ? '' : ' ');

/** Translates messages that other code has put together. */
export const useTranslate = (): Translate => useContextTranslations().translate;

/** Translates messages of the UI to the user's language. */
export const useTranslations = () => {
  const { translate } = useContextTranslations();
  return useMemo(
    () =>
      <K extends MessageCode>(code: K, ...[params]: ParamsOf<K>): string =>
        translate({ code, params: params ?? {} }),
    [translate],
  );
};

/** Renders the server's sentences in the user's calendar and time zone. */
export const useText = (): ((text: TextDto) => string) => {
  const { write } = useContextTranslations();
  return useCallback((text) => write(text), [write]);
};

/** The same, for a caller that writes the names itself. */
export const useTextWithNames = (): Translations['write'] => useContextTranslations().write;

/** For texts that aren't about today: names the day of times on other days than the given one. */
export const useTranslatorFor = (): Translations['translatorFor'] => useContextTranslations().translatorFor;
