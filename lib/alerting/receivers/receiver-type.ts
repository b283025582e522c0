import { z } from 'zod';

import type { Lang } from '#lib/messages/lang.ts';
import { unseenIn } from '#lib/messages/visible.ts';
import type { HostPort } from '#lib/model/targets/host-port.ts';
import type { Ms } from '#lib/model/time.ts';

import { noticeIn } from '../notice/notice.ts';
import type { Notice } from '../notice/notice.ts';
import { dedupKeyOf } from '../notify/notification-log.ts';
import type { WebhookPayload } from '../notify/payload.ts';
import type { RateLimit } from '../notify/throttle.ts';
import { textsOf } from './text.ts';
import type { Texts } from './text.ts';
import { createWriter } from './writer.ts';
import type { Writer } from './writer.ts';

/** A setting that the form always shows. All others are options (`config/receiver-options.ts`). */
export interface SettingField {
  readonly name: string;
  readonly label: Readonly<Record<Lang, string>>;
  /** Shown while the field is empty. */
  readonly example: string;
  /**
   * - `url`: an address to connect to. Only its origin is ever shown, because the rest often contains a token.
   * - `secret`: never shown.
   * - `host`: the host that gets the secrets, if there is no `url`.
   */
  readonly input: 'url' | 'secret' | 'text' | 'host';
  /** The option with which it may be left empty. */
  readonly replacedBy?: string;
}

/** A message to send over SMTP. */
export interface MailRequest {
  readonly smarthost: HostPort;
  /** The name that we introduce ourselves with. */
  readonly hello: string;
  readonly user: {
    readonly name: string;
    readonly password: string;
    /** For CRAM-MD5; empty: none. */
    readonly secret: string;
    /** On whose behalf the user acts (RFC 4616); empty: the user's own. */
    readonly identity: string;
  } | null;
  readonly requireTls: boolean;
  /** Whether the connection begins with TLS; undefined: by its port. */
  readonly implicitTls: boolean | undefined;
  /** Lists of addresses for the server. Those in `mail` are only shown. */
  readonly envelope: { readonly from: string; readonly to: string };
  readonly mail: {
    readonly from: string;
    readonly to: string;
    readonly subject: string;
    readonly text: string | undefined;
    readonly html: string | undefined;
    readonly headers: Record<string, string>;
  };
}

/** HMAC-SHA-256 in Base64. */
export type Hmac = (key: string, text: string) => string;

/** Why a service didn't take a message, although it responded with a success status. */
export interface Rejection {
  readonly reason: string;
  /** Whether it may take the same message later. */
  readonly isTemporary: boolean;
}

/** What a message to a browser's push service needs besides its content. */
export interface PushDetails {
  /** The keys of the subscription (RFC 8291). */
  readonly p256dh: string;
  readonly auth: string;
  /** The headers `Topic` and `Urgency` (RFC 8030, section 5). */
  readonly topic: string;
  readonly urgency: 'normal' | 'high';
  /** Who sends it, as an `https:` or `mailto:` URL (RFC 8292, section 2.1). */
  readonly contact: string;
}

/** What differs from the request that sends a message as usual. */
type Differences = Partial<Pick<HttpRequest, 'method' | 'url' | 'body' | 'atSending'>>;

export type RequestChange = (usual: HttpRequest) => Differences;

/** How a service updates a post: by editing it, by replacing it, or with a reply in its thread. */
export interface Updates {
  /** The chat or topic of the post, if the address doesn't say. */
  readonly chat?: string | undefined;
  /** Needed if the service only responds with an id when it is asked to. */
  readonly create?: RequestChange;
  /** Finds the id of a new post in the JSON of the response. */
  readonly id: z.ZodType<string>;
  readonly update: (id: string) => RequestChange;
  /** Matches the error with which the service says that the post already has this content. */
  readonly unchanged?: RegExp;
}

/** The HTTP request that notifies a receiver. */
export interface HttpRequest {
  /** Absent: POST. */
  readonly method?: 'PATCH' | 'PUT';
  readonly url: string;
  /** The value of the `Authorization` header; absent: from the configuration. */
  readonly authorization?: string;
  /** Other headers with credentials, in lower case. A redirect to another origin doesn't get them. */
  readonly credentials?: Readonly<Record<string, string>>;
  /** Sent as JSON. */
  readonly body: object;
  /** Replaces address or body when the request is sent, for services that want the current time or a signature of it. */
  readonly atSending?: (at: Ms, hmac: Hmac) => { readonly url?: string; readonly body?: object };
  /** Set if the body is encrypted for a browser. */
  readonly push?: PushDetails;
  /** Reads the body of a successful response; null or absent: the message was accepted. */
  readonly rejectionIn?: (answer: string) => Rejection | null;
  /** What to do about an error, by its status. */
  readonly advice?: Readonly<Record<number, string>>;
  /** The message with a button for its signed link. If the service refuses that, it is sent without the button. */
  readonly withButton?: Differences | undefined;
  /** Sent if the service refuses what the user's template wrote. */
  readonly fallback?: Differences | undefined;
  /** Further requests of the same message, each sent when the one before was accepted. */
  readonly followUps?: readonly Differences[];
  /** The status with which the service limits our rate, besides 429. */
  readonly rateLimitStatus?: number;
  /** Used for the messages of incidents; absent: each one is a new post. */
  readonly updates?: Updates | undefined;
}

export type ReceiverRequest = HttpRequest | MailRequest;

type Settings = Readonly<Record<string, unknown>>;

/** How the entries of a receiver in Alertmanager's configuration format become settings. */
interface ConfigEntries<Key extends string> {
  /** The list of a receiver that holds them, as in `slack_configs`. An entry has the settings as its keys. */
  readonly key: Key;
  /** The default of `send_resolved`. */
  readonly sendResolved: boolean;
  /** Settings with a default in the `global` block, and its key there. */
  readonly globals: Readonly<Record<string, string>>;
  /** Keys of Alertmanager that have no effect here yet: accepted with a warning. */
  readonly withoutEffect: readonly string[];
  /** Settings outside the form that can be read from a file, as `NAME_file`. */
  readonly secrets?: readonly string[];
  /** Settings without which no message is sent if their template fails. */
  readonly essential?: readonly string[];
  /**
   * Decides between settings that replace each other. One of the entry that it removes is reported.
   * @param settings with those from files and from `global`
   * @param entry as it was written
   */
  readonly resolve?: (settings: Settings, entry: Settings) => Settings;
}

/** Where notifications can be sent: everything that differs between a webhook, Slack, PagerDuty and so on. */
export interface ReceiverType<Kind extends string = string, Key extends string = string> {
  /** Identifies the type in the API and the database. */
  readonly kind: Kind;
  readonly name: string;
  /** Settings have the names of Alertmanager's configuration. */
  readonly settings: z.ZodObject;
  /** In the order of the form. */
  readonly fields: readonly SettingField[];
  readonly config: ConfigEntries<Key>;
  /** It is an on-call service, which keeps one page for each `dedupKey` and notifies only when that opens. */
  readonly isPager?: true;
  /** It passes each alert on to a program, and has no text for people. */
  readonly isForPrograms?: true;
  /** It takes an alert for resolved unless that is sent again, so acknowledged ones are repeated too. */
  readonly needsRepeats?: true;
  /** What the service documents for one address. Without them, only its status 429 slows messages down. */
  readonly rateLimits?: readonly RateLimit[];
  /**
   * Renders a notification.
   * @param at when it is sent, for templates that say how long ago something was
   * @throws ZodError if the settings are invalid
   * @throws SettingError if they give no destination for this message
   */
  readonly request: (
    settings: unknown,
    message: WebhookPayload,
    at: Ms,
    context?: Context,
  ) => ReceiverRequest;
}

/** What is known of a message besides the fields of the webhook. */
interface Context {
  /** Absent: it is derived from those fields. */
  readonly notice?: Notice | undefined;
  /** The same for all messages of a group, or of one of its pages; absent: it is derived from them, too. */
  readonly dedupKey?: string | undefined;
  /** The receiver already knows the most severe alerts of the message. */
  readonly isLesser?: boolean | undefined;
}

/** What a type of receiver builds its request from. */
interface Outgoing {
  readonly message: WebhookPayload;
  readonly texts: Texts;
  readonly write: Writer;
  readonly at: Ms;
  readonly dedupKey: string;
  readonly isLesser: boolean;
}

/** What the configuration file adds to the settings of every type, and what many types have. */
const sharedSettings = z.object({
  templateFiles: z.array(z.string()).default([]),
  title: z.string().catch(''),
});

/** Defines a receiver type. `request` gets the settings that its schema describes. */
export const defineReceiverType = <
  const Kind extends string,
  const Key extends string,
  Shape extends z.ZodRawShape,
>(
  definition: Omit<ReceiverType<Kind, Key>, 'settings' | 'fields' | 'request'> & {
    readonly settings: z.ZodObject<Shape>;
    readonly fields: readonly (SettingField & { readonly name: keyof Shape })[];
    readonly request: (settings: z.output<z.ZodObject<Shape>>, outgoing: Outgoing) => ReceiverRequest;
  },
): ReceiverType<Kind, Key> => ({
  ...definition,
  request: (settings, message, at, { notice, dedupKey, isLesser = false } = {}) =>
    definition.request(definition.settings.parse(settings), {
      message,
      get texts() {
        return textsOf(notice ?? noticeIn(message), message, sharedSettings.parse(settings).title !== '');
      },
      write: createWriter(message, at, sharedSettings.parse(settings).templateFiles),
      at,
      dedupKey: dedupKey ?? dedupKeyOf(message.externalURL, message.groupKey),
      isLesser,
    }),
});

/** The schemas of the settings in the form, by name. */
export const formShape = ({ settings, fields }: ReceiverType): Record<string, z.ZodType> =>
  Object.fromEntries(
    fields.map(({ name, replacedBy }) => [
      name,
      replacedBy === undefined ? settings.shape[name] : settings.shape[name].or(z.literal('')).default(''),
    ]),
  );

/** An address that messages are posted to. */
export const httpUrl = z
  .url({ protocol: /^https?$/, error: 'isn’t a valid URL. Example: http://127.0.0.1:8080/hook' })
  .max(4000)
  .refine((text) => URL.parse(text)?.port !== '0', 'port 0 is not between 1 and 65535; correct the port');

/** An address with a query parameter set. */
export const withParameter = (address: string, name: string, value: string): string => {
  const url = new URL(address);
  url.searchParams.set(name, value);
  return url.href;
};

/** An address with a path appended to its own. Its query stays, because it may have credentials. */
export const withPath = (address: string, path: string): string => {
  const url = new URL(address);
  url.pathname = `${url.pathname.replace(/\/$/, '')}${path}`;
  return url.href;
};

/** A single line, such as a channel or a token. */
export const line = z
  .string()
  .max(1000)
  .refine((text) => unseenIn(text) === null, 'must not contain control characters');

/** A single line, or a template of any number of lines that gives one. */
export const lineTemplate = z
  .string()
  .max(4000)
  .refine((text) => text.includes('{{') || unseenIn(text) === null, 'must not contain control characters');

/** For lists that a request leaves out if they are empty. */
export const unlessEmpty = <T>(items: readonly T[]): readonly T[] | undefined =>
  items.length === 0 ? undefined : items;

/** A text of the configuration file for `expand`. Empty: the default text of the receiver type. */
export const template = z.string().default('');
