import { ValueError } from '../errors.ts';

/** The location of a Windows container's account credentials. Unused fields are sent as empty strings. */
export interface CredentialSpec {
	/** The name of a config. It must be replaced by the config's ID before the spec is sent. */
	Config: string;
	File: string;
	Registry: string;
}

const SCHEMES = [
	['config://', 'Config'],
	['file://', 'File'],
	['registry://', 'Registry']
] as const;

/**
 * Parses `--credential-spec`. An empty value removes the service's credential spec. Source: docker/cli service/opts.go.
 * @throws ValueError
 */
export function parseCredentialSpec(text: string): CredentialSpec {
	const spec: CredentialSpec = { Config: '', File: '', Registry: '' };
	if (text === '') return spec;
	const place = SCHEMES.find(([prefix]) => text.startsWith(prefix));
	if (!place) {
		throw new ValueError(
			'invalid credential spec: value must be prefixed with "config://", "file://", or "registry://"'
		);
	}
	return { ...spec, [place[1]]: text.slice(place[0].length) };
}
