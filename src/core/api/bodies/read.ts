import type { Era } from '../../era/era.ts';
import { firstJson } from '../../formats/json-syntax.ts';
import { copyJson } from '../compact.ts';
import { ApiError } from '../error.ts';
import { decodeBody, DecodeError } from './decode.ts';
import type { BodyName } from './shapes.ts';

/** For these request bodies, Docker 20.10 and older answer invalid JSON with status 500 instead of 400. */
const SERVER_ERROR_BODIES: readonly (BodyName | undefined)[] = [
	'ContainerConfigWrapper',
	'ContainerUpdate',
	'AuthConfig'
];
/** Docker 20.10 and older check the Content-Type only for these request bodies. Newer versions always check it. */
const CONTENT_TYPE_CHECKED: readonly (BodyName | undefined)[] = [
	'ContainerConfigWrapper',
	'ContainerUpdate',
	'ExecConfig',
	'ExecStartCheck',
	'NetworkCreateRequest',
	'ConnectOptions',
	'DisconnectOptions',
	'VolumeCreateBody'
];

/**
 * Parses and decodes a JSON request body. Sources of the error messages: a real Docker 20.10.24, and for newer
 * versions, ReadJSON in moby api/server/httputils/httputils.go.
 * @throws ApiError
 */
export function readBody(body: unknown, contentType: string, name: BodyName | undefined, era: Era): unknown {
	const { strictJson } = era.capabilities;
	const isServerError = SERVER_ERROR_BODIES.includes(name) && !strictJson;
	const bad = (message: string): ApiError =>
		new ApiError(isServerError ? 'system' : 'invalid', strictJson ? `invalid JSON: ${message}` : message);
	const isText = typeof body === 'string' && body !== '';
	if (isText && (strictJson || CONTENT_TYPE_CHECKED.includes(name)) && !/^application\/json *(;|$)/i.test(contentType))
		throw new ApiError('invalid', `Content-Type specified (${contentType}) must be 'application/json'`);
	if (body === undefined || body === '') throw bad(isServerError ? 'EOF' : 'got EOF while reading request body');
	let value: unknown;
	if (typeof body === 'string') {
		const { fault, end, after } = firstJson(body);
		if (fault !== undefined) throw bad(fault.replace('unexpected end of JSON input', 'unexpected EOF'));
		// Older engines ignore anything after the first JSON value.
		if (after !== undefined && strictJson) throw bad(after);
		value = JSON.parse(body.slice(0, end));
	} else value = copyJson(body);
	if (name === undefined) return value;
	try {
		return decodeBody(value, name);
	} catch (error) {
		throw error instanceof DecodeError ? bad(error.message) : error;
	}
}
