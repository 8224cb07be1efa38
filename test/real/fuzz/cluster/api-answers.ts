import type { ResponseHook } from '../../../../src/core/api/response-hook.ts';
import type { ApiRequest, ApiResponse } from '../../../../src/core/api/wire/http.ts';
import { HAS_DESCRIPTION } from '../../api-description/description.ts';
import { describedVersion, judgeOf } from '../../api-description/judges.ts';
import { shapeOf } from '../../api-description/shape.ts';
import type { InvariantLog } from './invariants.ts';

/** Cached validation results by response shape: an error, '' if valid, or undefined if there's no schema. */
const judged = new Map<string, string | undefined>();

/** Returns a hook that validates engine responses against Docker's API description. */
export function listenToAnswers(findings: InvariantLog): ResponseHook {
	return (request, response, engineVersion) => {
		const wrong = response.stream || response.status === 0 ? undefined : whatIsWrong(request, response, engineVersion);
		if (wrong !== undefined)
			findings.check(
				'every API response is valid',
				wrong === '',
				() => `${request.method} ${request.path} got ${response.status} ${wrong}`
			);
		return response;
	};
}

function whatIsWrong(request: ApiRequest, { status, body }: ApiResponse, engineVersion: string): string | undefined {
	const { method } = request;
	const [, version = engineVersion, path = ''] = /^(?:\/v(\d[\d.]*))?(\/[^?]*)/.exec(request.path) ?? [];
	if (!HAS_DESCRIPTION || describedVersion(version) === undefined) return undefined;
	// Ignore the object's ID or name in the path, because it doesn't affect the response's schema.
	const route = path.replace(/^(\/\w+\/)(?!json$|create$|prune$|get$|df$|init$).+?(\/\w+)?$/, '$1*$2');
	const key = `${version} ${method} ${route} ${status} ${shapeOf(body)}`;
	if (!judged.has(key)) {
		const { isDescribed, violations } = judgeOf(version).judge({ method, path, status, body });
		const texts = violations.map(({ pointer, message }) => `with ${pointer || '/'}, which ${message}`);
		judged.set(key, isDescribed ? texts.join('; ') : undefined);
	}
	return judged.get(key);
}
