import { ApiError } from '../../api/error.ts';
import type { Owner } from '../../sim/fs/filesystem.ts';
import type { NodeAssignment } from '../../swarm/agent/controller.ts';
import type { Config, ContainerSpec, FileReference, Secret, Task } from '../../swarm/objects.ts';
import { fromBase64 } from '../../formats/base64.ts';
import { expandPayload, PlaceholderError, type Payloads } from '../../swarm/placeholders.ts';

export interface TaskFile {
	/** The ID of the secret or config. */
	id: string;
	path: string;
	content: string;
	mode: number;
	owner: Owner;
}

interface ResolvedReference {
	kind: 'secret' | 'config';
	reference: FileReference;
	/**
	 * The secret or config, or undefined if it has been deleted. `service rollback` can restore such a stale reference.
	 */
	object: Secret | Config | undefined;
	folder: string;
}

/**
 * Returns the files for a task's secrets and configs, with templates expanded. Relative targets go under /run/secrets
 * for secrets, and under / for configs.
 *
 * Source: moby daemon/container_operations_unix.go, setupSecretDir; swarmkit template/getter.go.
 * @throws ApiError if a secret or config is missing, or its template is invalid
 */
export function taskFiles(task: Task, spec: ContainerSpec, assignment: NodeAssignment): TaskFile[] {
	const secrets = resolveReferences('secret', spec.secrets, assignment.secrets, '/run/secrets/');
	const configs = resolveReferences('config', spec.configs, assignment.configs, '/');
	const textOf = (parts: readonly ResolvedReference[], target: string): string | undefined => {
		const object = parts.find(({ reference }) => reference.file.name === target)?.object;
		return object && fromBase64(object.spec.data ?? '');
	};
	const payloads: Payloads = {
		secret: (target) => textOf(secrets, target),
		config: (target) => textOf(configs, target),
		env: (name) => spec.env?.find((pair) => pair.startsWith(`${name}=`))?.slice(name.length + 1)
	};
	return [...secrets, ...configs].map((part) => {
		const { file } = part.reference;
		const content = contentOf(part, (text) => expandPayload(text, task, payloads));
		const path = file.name.startsWith('/') ? file.name : part.folder + file.name;
		return {
			id: part.reference.id,
			path,
			content,
			mode: file.mode,
			owner: { uid: idOf(file.uid), gid: idOf(file.gid) }
		};
	});
}

/** Parses a numeric UID or GID. Docker doesn't accept names here. */
function idOf(text: string): number {
	if (!/^\d*$/.test(text))
		throw new ApiError('system', `strconv.Atoi: parsing ${JSON.stringify(text)}: invalid syntax`);
	return Number(text);
}

function resolveReferences(
	kind: ResolvedReference['kind'],
	references: readonly FileReference[] = [],
	objects: readonly (Secret | Config)[],
	folder: string
): ResolvedReference[] {
	return references
		.filter(({ file }) => file.name !== '') // Skip runtime targets, such as credential specs.
		.map((reference) => ({ kind, reference, object: objects.find(({ id }) => id === reference.id), folder }));
}

function contentOf({ kind, reference: { id }, object }: ResolvedReference, expand: (text: string) => string): string {
	const fail = (why: string): never => {
		throw new ApiError('system', `unable to get ${kind} from ${kind} store: ${why}`);
	};
	if (!object) return fail(`${kind} ${id} not found`);
	const text = fromBase64(object.spec.data ?? '');
	const { templating } = object.spec;
	if (!templating) return text;
	if (templating.name !== 'golang') return fail(`failed to expand templated ${kind} ${id}: unrecognized template type`);
	try {
		return expand(text);
	} catch (error) {
		if (!(error instanceof PlaceholderError)) throw error;
		return fail(`failed to expand templated ${kind} ${id}: ${error.message}`);
	}
}
