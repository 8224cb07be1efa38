import { ApiError } from '../../api/error.ts';
import { architectureOf, goArchitecture, isKnownArchitecture, isKnownSystem } from '../../api/wire/platform-names.ts';
import type { Era } from '../../era/era.ts';
import { jsonSyntaxError } from '../../formats/json-syntax.ts';
import type { ImageSource, Platform } from './source.ts';
import { parseJson } from '../../formats/lenient.ts';

/**
 * Parses a platform such as 'linux/arm64/v8'. Source: containerd/platforms, Parse.
 * @throws ApiError (400)
 */
export function parsePlatform(text: string, hostPlatform: Platform): Platform {
	const parts = text.split('/');
	const refuse = (why: string): ApiError =>
		new ApiError('invalid', `${JSON.stringify(text)}: ${why}: invalid argument`);
	if (parts.length > 3) throw refuse('cannot parse platform specifier');
	const words = parts.map((part) => part.toLowerCase());
	if (words.length === 1) {
		const system = words[0] === 'macos' ? 'darwin' : words[0]!;
		if (isKnownSystem(system)) return { ...hostPlatform, os: system };
		const { architecture, variant } = architectureOf(words[0]!);
		if (!isKnownArchitecture(architecture)) throw refuse('unknown operating system or architecture');
		return { os: 'linux', architecture, ...(variant === undefined ? {} : { variant }) };
	}
	const { architecture, variant: implied } = architectureOf(words[1]!);
	const variant = words[2] ?? implied;
	return { os: words[0] === 'macos' ? 'darwin' : words[0]!, architecture, ...(variant ? { variant } : {}) };
}

/**
 * Parses the JSON platform parameter of newer API routes. Source: moby api/server/httputils/form.go, DecodePlatform.
 * @throws ApiError (400)
 */
export function readPlatform(json: string): Platform | undefined {
	if (json === '') return undefined;
	const given = parseJson(json) as Partial<Platform> | undefined;
	if (given === undefined) {
		throw new ApiError(
			'invalid',
			`failed to parse platform: ${jsonSyntaxError(json) ?? 'unexpected end of JSON input'}`
		);
	}
	const { os = '', architecture = '', variant = '' } = given;
	if (os === '' && architecture === '' && variant !== '') {
		throw new ApiError('invalid', 'optional platform fields provided, but OS and Architecture are missing');
	}
	if (os === '' || architecture === '') throw new ApiError('invalid', 'both OS and Architecture must be provided');
	return { os, architecture, ...(variant === '' ? {} : { variant }) };
}

/** Formats a platform, such as 'linux/arm64'. */
export function platformText({ os, architecture, variant }: Platform): string {
	return [os, architecture, ...(variant ? [variant] : [])].join('/');
}

/**
 * True if two platforms match. A missing variant defaults to v8 for arm64 and v7 for arm. Source: containerd/platforms,
 * OnlyStrict.
 */
export function isForPlatform(image: Platform, wanted: Platform): boolean {
	if (image.os !== wanted.os || image.architecture !== wanted.architecture) return false;
	const variantOf = ({ architecture, variant }: Platform): string =>
		variant ?? (architecture === 'arm64' ? 'v8' : architecture === 'arm' ? 'v7' : '');
	return variantOf(image) === variantOf(wanted);
}

export function platformOfMachine({ hardware }: Era): Platform {
	return { os: 'linux', architecture: goArchitecture(hardware.architecture) };
}

/** Returns the image's platform that matches this machine, falling back to its first platform. */
export function platformOf(source: ImageSource, era: Era): Platform {
	const hostPlatform = goArchitecture(era.hardware.architecture);
	const platform = source.platforms.find(({ architecture }) => architecture === hostPlatform) ?? source.platforms[0];
	return platform ?? { architecture: hostPlatform, os: 'linux' };
}

/**
 * Returns an error message if an image doesn't match the requested platform. Source: moby v20.10.24 and v28.2.2,
 * daemon/images/image.go.
 */
export function platformMismatch(
	{ source }: { source: ImageSource },
	name: string,
	wanted: Platform,
	era: Era
): string | undefined {
	const platform = platformOf(source, era);
	if (isForPlatform(platform, wanted)) return undefined;
	const [actual, requested] = [platformText(platform), platformText(wanted)];
	const found = `image with reference ${name} was found but`;
	return era.capabilities.fullErrors
		? `${found} its platform (${actual}) does not match the specified platform (${requested})`
		: `${found} does not match the specified platform: wanted ${requested}, actual: ${actual}`;
}
