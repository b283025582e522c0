/** Why a panel shows no numbers: they would be wrong. */
export class Withheld extends Error {
  readonly reason:
    | 'variable'
    | 'several'
    | 'duration'
    | 'field'
    | 'truncated'
    | 'histogram'
    | 'unsigned'
    | 'gone';
  readonly detail: string;

  constructor(reason: Withheld['reason'], detail: string) {
    super(`${reason}: ${detail}`);
    this.reason = reason;
    this.detail = detail;
  }
}
