/**
 * The filters of a list request: each key maps to a sorted list of values. Values are combined with OR, and keys with
 * AND. The JSON form is {"key":{"value":true}}, or {"key":["value"]} before Docker 1.10.
 */
export type Filters = Readonly<Record<string, readonly string[]>>;
