import type { HostConfig, MountPoint } from '../../api/wire/container.ts';
import type { Mount } from '../../api/wire/service.ts';
import type { Process } from '../../sim/process.ts';
import { writeTar } from '../../formats/tar.ts';
import { CliError } from '../errors.ts';
import type { Container } from './containers.ts';
import type { FileObject, FileReference, Project, Service, ServiceVolume } from './project/project.ts';
import type { Session } from './session.ts';

/**
 * Builds the mounts for a service's volumes, secrets and configs. Outside a swarm, secrets and configs are bind-mounted
 * host files. Source: docker/compose pkg/compose/create.go, secrets.go.
 * @param inherited the anonymous volumes of the container being replaced
 * @throws CliError
 */
export function* mountsOf(
	session: Session,
	project: Project,
	service: Service,
	inherited: readonly MountPoint[]
): Process<Pick<HostConfig, 'Binds' | 'Mounts'>> {
	const all = new Map<string, Mount | string>();
	for (const file of filesOf(project, service)) {
		const source = yield* sourceOf(session, file);
		if (source !== undefined)
			all.set(file.target, { Type: 'bind', Source: source, Target: file.target, ReadOnly: true });
	}
	for (const { Name = '', Destination, RW } of inherited) {
		all.set(Destination, { Type: 'volume', Source: Name, Target: Destination, ReadOnly: !RW });
	}
	for (const volume of service.volumes ?? []) {
		if (volume.source || !all.has(volume.target)) all.set(volume.target, mountOf(project, volume));
	}
	const mounts = [...all.values()];
	return {
		Binds: mounts.filter((mount) => typeof mount === 'string'),
		Mounts: mounts.filter((mount) => typeof mount !== 'string')
	};
}

/**
 * Converts a volume to a `Binds` string if possible, and otherwise to a Mount. The engine only creates missing host
 * directories for `Binds`.
 */
function mountOf(
	project: Project,
	{ type, source = '', target, read_only, bind, volume, tmpfs }: ServiceVolume
): Mount | string {
	const from = type === 'volume' && source !== '' ? project.volumes.get(source)!.name : source;
	const isSimple =
		type === 'bind' ? bind?.create_host_path !== false : type === 'volume' && from !== '' && !volume?.subpath;
	if (isSimple) {
		const options = [read_only ? 'ro' : 'rw', bind?.selinux, bind?.propagation, volume?.nocopy && 'nocopy'];
		return `${from}:${target}:${options.filter(Boolean).join()}`;
	}
	return {
		Type: type,
		...(from === '' ? {} : { Source: from }),
		Target: target,
		...(read_only ? { ReadOnly: true } : {}),
		...(volume?.subpath ? { VolumeOptions: { Subpath: volume.subpath, NoCopy: volume.nocopy ?? false } } : {}),
		...(tmpfs ? { TmpfsOptions: { SizeBytes: tmpfs.size ?? 0, Mode: tmpfs.mode ?? 0 } } : {})
	};
}

interface ServiceFile {
	readonly kind: 'secret' | 'config';
	readonly reference: FileReference;
	readonly object: FileObject;
	readonly target: string;
}

function filesOf(project: Project, service: Service): ServiceFile[] {
	return (['secret', 'config'] as const).flatMap((kind) =>
		(service[`${kind}s`] ?? []).map((reference) => {
			const name = reference.target || reference.source;
			const target = name.startsWith('/') ? name : `${kind === 'secret' ? '/run/secrets' : ''}/${name}`;
			return { kind, reference, object: project[`${kind}s`].get(reference.source)!, target };
		})
	);
}

/** Returns the host file to mount for a secret or config, or undefined if `copyFiles` supplies the content instead. */
function* sourceOf(
	{ context, progress }: Session,
	{ kind, reference, object }: ServiceFile
): Process<string | undefined> {
	if (object.external) throw new CliError(`unsupported external ${kind} ${object.name}`);
	for (const key of ['driver', 'template_driver'] as const) {
		if (object[key]) throw new CliError(`Docker Compose does not support ${kind}s.*.${key}`);
	}
	if (object.file === undefined) return undefined;
	if (reference.uid || reference.gid || reference.mode !== undefined) {
		yield* progress.warn(
			`${kind === 'secret' ? 'secrets' : kind} \`uid\`, \`gid\` and \`mode\` are not supported, they will be ignored`
		);
	}
	if (kind === 'secret' && !context.sys.machine.files.exists(object.file)) {
		yield* progress.warn(`secret file ${object.name} does not exist`);
	}
	return object.file;
}

/** Copies the secrets and configs that come from `content` or `environment` into a container. @throws CliError */
export function* copyFiles({ context, engine }: Session, project: Project, container: Container): Process<void> {
	const service = project.services.get(container.service)!;
	for (const { kind, reference, object, target } of filesOf(project, service)) {
		const content = object.environment ? project.environment.get(object.environment) : (object.content ?? '');
		if (content === undefined) {
			throw new CliError(
				`environment variable "${object.environment}" required by ${kind} "${object.name}" is not set`
			);
		}
		if (content === '') continue;
		if (service.read_only) {
			throw new CliError(
				`cannot create ${kind} "${object.name}" in read-only service ${container.service}: \`file\` is the sole supported option`
			);
		}
		const { mode = 0o444, uid, gid } = reference;
		const owner = { uid: Number(uid) || 0, gid: Number(gid) || 0 };
		const entry = {
			name: target.slice(1),
			kind: 'file',
			mode,
			mtimeMs: context.nowMs,
			content,
			target: '',
			...owner
		} as const;
		yield* engine.request('PUT', `/containers/${container.id}/archive`, {
			query: { path: '/', noOverwriteDirNonDir: 'true' },
			body: writeTar([entry]),
			headers: { 'Content-Type': 'application/x-tar' }
		});
	}
}
