import type { ApiRequest, ApiResponse } from './wire/http.ts';

/** Observes a response before it's sent. Returns the same response, or a copy with a wrapped stream. */
export type Listener = (request: ApiRequest, response: ApiResponse, apiVersion: string) => ApiResponse;

let listener: Listener | undefined;

/**
 * Sets a hook that sees every API response, and returns the previous hook. Tests use it to validate responses against
 * Docker's API specification. It's global because tests create engines in many different ways.
 */
export function overhear(by: Listener | undefined): Listener | undefined {
	const before = listener;
	listener = by;
	return before;
}

/**
 * Passes a response through the hook, if one is set.
 * @param apiVersion the engine's API version
 */
export function heard(request: ApiRequest, response: ApiResponse, apiVersion: string): ApiResponse {
	return listener ? listener(request, response, apiVersion) : response;
}
