import type { EmbedPanelName } from '#lib/embeds/api/schema.ts';
import type { Unit } from '#lib/model/series/unit.ts';

/** The dialog's initial selection: the panel next to its button, and what that panel shows. */
export interface EmbedSubject {
  readonly panel: EmbedPanelName;
  readonly cluster?: string | null;
  readonly node?: string | null;
  readonly query?: string | null;
  readonly dashboard?: string;
  /** What is chosen for the dashboard's variables, as the query of a URL. */
  readonly variables?: string;
  readonly title?: string;
  readonly unit?: Unit | null;
}
