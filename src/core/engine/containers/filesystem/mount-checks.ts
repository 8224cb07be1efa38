import { ApiError } from '../../../api/error.ts';
import type { ContainerCreateRequest } from '../../../api/wire/container.ts';
import type { Mount } from '../../../api/wire/service.ts';
import type { Era } from '../../../era/era.ts';

/**
 * The mode options of `-v`. At most one option from each group is allowed. Source: moby volume/mounts/linux_parser.go,
 * linuxValidMountMode.
 */
const MODES = [
	['rw', 'ro'],
	['z', 'Z'],
	['shared', 'rshared', 'slave', 'rslave', 'private', 'rprivate'],
	['nocopy'],
	['consistent', 'cached', 'delegated']
] as const;
const PROPAGATIONS: readonly string[] = MODES[2];

/** A parsed `-v source:target:mode` argument. */
export interface Bind {
	/** A host path or volume name, or '' for an anonymous volume. */
	source: string;
	target: string;
	mode: string;
}

/**
 * Parses a `-v` argument.
 * @throws ApiError if it's malformed, with status 500 as in Docker
 */
export function parseBind(text: string): Bind {
	const invalid = new ApiError('system', `invalid volume specification: '${text}'`);
	const parts = text.split(':');
	const [first = '', second = '', mode = ''] = parts;
	if (first === '' || parts.length > 3) throw invalid;
	if (parts.length === 1) return { source: '', target: first, mode: '' };
	if (parts.length === 2 && isMode(second)) throw invalid;
	if (parts.length === 3 && !isMode(mode)) throw new ApiError('system', `invalid mode: ${mode}`);
	return { source: first, target: second, mode };
}

export function isMode(text: string): boolean {
	const seen = new Set<number>();
	for (const option of text.split(',')) {
		const kind = MODES.findIndex((options) => (options as readonly string[]).includes(option));
		if (kind < 0 || seen.has(kind)) return false;
		seen.add(kind);
	}
	return true;
}

/**
 * Validates binds and mounts. The messages are from Docker 20.10 (test/support/data/real-engine), and their order from moby
 * volume/mounts/linux_parser.go.
 * @param exists checks whether a path exists on the host
 * @throws ApiError
 */
export function checkMounts(request: ContainerCreateRequest, exists: (path: string) => boolean, era: Era): void {
	const { Mounts, Binds, Tmpfs } = request.HostConfig ?? {};
	for (const mount of Mounts ?? []) {
		const error = validateMount(mount, exists, era);
		if (error !== undefined)
			throw new ApiError('invalid', `invalid mount config for type "${mount.Type ?? ''}": ${error}`);
	}
	for (const target of Object.keys((Tmpfs as Record<string, string> | null | undefined) ?? {})) {
		const error = validateTarget(target);
		if (error !== undefined) throw new ApiError('invalid', error);
	}
	const taken = new Set<string>();
	const take = (target: string): void => {
		if (taken.has(target)) throw new ApiError('invalid', `Duplicate mount point: ${target}`);
		taken.add(target);
	};
	for (const text of Binds ?? []) {
		const bind = parseBind(text);
		const error = validateBind(bind);
		if (error !== undefined) {
			const type = bind.source.startsWith('/') ? 'bind' : 'volume';
			throw new ApiError(
				'system',
				`invalid volume specification: '${text}': invalid mount config for type "${type}": ${error}`
			);
		}
		take(bind.target);
	}
	for (const { Target = '' } of Mounts ?? []) take(Target);
	for (const target of Object.keys((Tmpfs as Record<string, string> | null | undefined) ?? {})) take(target);
}

function validateMount(mount: Mount, exists: (path: string) => boolean, era: Era): string | undefined {
	const { Type: type, Source: source = '', Target: target = '' } = mount;
	const given = mount as unknown as Record<string, unknown>;
	const has = (field: string): boolean => given[field] !== undefined && given[field] !== null;
	if (target === '') return 'field Target must not be empty';
	const error = validateTarget(target);
	if (error !== undefined) return error;
	const unwanted = (...fields: string[]): string | undefined => {
		const field = fields.find(has);
		return field && `field ${field} must not be specified`;
	};
	switch (type) {
		case 'bind': {
			if (source === '') return 'field Source must not be empty';
			const propagation = (given['BindOptions'] as { Propagation?: string } | undefined)?.Propagation ?? '';
			if (propagation !== '' && !PROPAGATIONS.includes(propagation)) return `invalid propagation mode: ${propagation}`;
			if (has('VolumeOptions')) return unwanted('VolumeOptions');
			if (!source.startsWith('/')) return notAbsoluteError(source);
			return exists(source) ? undefined : `bind source path does not exist: ${source}`;
		}
		case 'volume':
			if (has('BindOptions')) return unwanted('BindOptions');
			return source === '' && mount.ReadOnly && !era.capabilities.readOnlyAnonymous
				? 'must not set ReadOnly mode when using anonymous volumes'
				: undefined;
		case 'tmpfs':
			return unwanted('BindOptions') ?? (source === '' ? undefined : 'field Source must not be specified');
		default:
			return 'mount type unknown';
	}
}

function validateBind({ source, target, mode }: Bind): string | undefined {
	const error = validateTarget(target);
	if (error !== undefined) return error;
	const options = mode.split(',');
	if (source.startsWith('/'))
		return options.includes('nocopy') ? 'field VolumeOptions must not be specified' : undefined;
	return options.some((option) => PROPAGATIONS.includes(option))
		? 'field BindOptions must not be specified'
		: undefined;
}

function validateTarget(target: string): string | undefined {
	if (/^\/+$/.test(target)) return "invalid specification: destination can't be '/'";
	return target.startsWith('/') ? undefined : notAbsoluteError(target);
}

const notAbsoluteError = (path: string): string => `invalid mount path: '${path}' mount path must be absolute`;
