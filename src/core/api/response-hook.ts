import type { ApiRequest, ApiResponse } from './wire/http.ts';

/** Observes a response before it's sent. Returns the same response, or a copy with a wrapped stream. */
export type ResponseHook = (request: ApiRequest, response: ApiResponse, apiVersion: string) => ApiResponse;

let hook: ResponseHook | undefined;

/**
 * Sets a hook that sees every API response, and returns the previous hook. Tests use it to validate responses against
 * Docker's API specification. It's global because tests create engines in many different ways.
 */
export function setResponseHook(next: ResponseHook | undefined): ResponseHook | undefined {
	const before = hook;
	hook = next;
	return before;
}

/**
 * Passes a response through the hook, if one is set.
 * @param apiVersion the engine's API version
 */
export function applyResponseHook(request: ApiRequest, response: ApiResponse, apiVersion: string): ApiResponse {
	return hook ? hook(request, response, apiVersion) : response;
}
