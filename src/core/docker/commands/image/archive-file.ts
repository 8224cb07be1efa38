import type { CommandContext } from '../../context.ts';
import { ConnectionError, CliError } from '../../errors.ts';
import { FileError } from '../../../sim/fs/files.ts';
import { absolutePath } from '../../../sim/fs/paths.ts';
import type { Process } from '../../../sim/process.ts';

/**
 * Validates `--output`, and returns a function that writes an archive to that file or to stdout. Source: docker/cli
 * cli/command/image/save.go, moby/sys/atomicwriter, and clients 28.2.2 and 20.10.24.
 * @param action describes the operation in error messages, such as 'save image'
 * @throws CliError
 */
export function archiveOutput(context: CommandContext, action: string): (archive: string) => Process<void> {
	const { sys, flags } = context;
	const path = flags.string('output');
	if (path === '') {
		if (context.isTerminal) {
			throw new CliError('cowardly refusing to save to a terminal. Use the -o flag or redirect');
		}
		return (archive) => sys.stdout.write(archive);
	}
	const { files } = sys.machine;
	const local = absolutePath(sys.cwd, path);
	const parent = absolutePath(local, '..');
	const { checksOutput } = context.era.capabilities;
	if (!files.isDirectory(parent)) {
		const shown = path.replace(/(?<!\/)\/+(?:[^/]+\/*)?$/, '') || '/';
		const why = checksOutput
			? `stat ${shown}: no such file or directory`
			: `directory ${JSON.stringify(shown)} does not exist`;
		throw new CliError(`failed to ${action}: invalid output path: ${why}`);
	}
	if (files.isDirectory(local) && checksOutput) throw new CliError(`failed to ${action}: cannot write to a directory`);
	return function* (archive) {
		if (files.isDirectory(local)) {
			const temporary = `${parent === '/' ? '' : parent}/.docker_temp_${sys.machine.rng.int(2 ** 31)}`;
			throw new CliError(`rename ${temporary} ${local}: file exists`);
		}
		files.write(local, archive, 0o600);
		files.chmod(local, 0o600);
	};
}

/**
 * Reads an archive file for upload to the engine.
 * @param request the request path to show in errors, such as '/images/load?quiet=1'
 * @throws CliError
 */
export function readArchiveFile(context: CommandContext, path: string, request: string): string {
	const { sys, engine } = context;
	try {
		return sys.machine.files.read(absolutePath(sys.cwd, path));
	} catch (error) {
		if (!(error instanceof FileError)) throw error;
		if (error.code !== 'EISDIR') throw new CliError(`open ${path}: ${error.text.toLowerCase()}`);
		// Go can open a directory, so the real client only fails later, while sending the request body.
		const host = encodeURIComponent(engine.host.replace(/^unix:\/\//, ''));
		const url = `http://${host}/v${engine.apiVersion}${request}`;
		throw new ConnectionError(`error during connect: Post "${url}": read ${path}: is a directory`);
	}
}
