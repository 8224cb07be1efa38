import { FileError, type Files } from '../../sim/fs/files.ts';
import { absolutePath } from '../../sim/fs/paths.ts';
import { requireMemory } from '../../sim/limits/limits.ts';
import { spend, waitFor, type Process } from '../../sim/process.ts';
import { regexIfValid } from '../../formats/regex/regex.ts';
import type { ContainerSys } from '../../engine/runtime/program.ts';
import { DOCKER_DNS } from '../common/proxy/dns.ts';
import { singleQuoted } from '../../formats/shell-quote.ts';

const HOOKS = '/docker-entrypoint.d';
const ENVSUBST = '20-envsubst-on-templates.sh';

/**
 * Runs the official image's /docker-entrypoint.sh. It expands templates, runs the scripts in /docker-entrypoint.d, and
 * then execs its arguments.
 */
export function* runEntrypoint(sys: ContainerSys): Process {
	const argv = sys.argv.slice(1);
	if (argv[0] === 'nginx' || argv[0] === 'nginx-debug') {
		const hooks = filesUnder(sys.machine.files, HOOKS).filter((name) => name !== ENVSUBST);
		for (const name of [...hooks, ENVSUBST].sort((a, b) => parseInt(a) - parseInt(b) || (a < b ? -1 : 1))) {
			const code = name === ENVSUBST ? yield* expandTemplates(sys) : yield* runHook(sys, `${HOOKS}/${name}`);
			if (code !== 0) return code;
		}
		yield* log(sys, '/docker-entrypoint.sh: Configuration complete; ready for start up');
	}
	return yield* sys.exec(argv);
}

function* log(sys: ContainerSys, line: string): Process<void> {
	if (!sys.env.get('NGINX_ENTRYPOINT_QUIET_LOGS')) yield* sys.stdout.write(`${line}\n`);
}

function* runHook(sys: ContainerSys, path: string): Process {
	const { files, sim } = sys.machine;
	const isScript = /\.(env)?sh$/.test(path);
	if (!isScript || (files.stat(path).mode & 0o111) === 0) {
		yield* log(sys, `/docker-entrypoint.sh: Ignoring ${path}${isScript ? ', not executable' : ''}`);
		return 0;
	}
	if (path.endsWith('.envsh')) {
		sim.notes.ignored(`sourcing ${path} when nginx starts`);
		return 0;
	}
	yield* log(sys, `/docker-entrypoint.sh: Launching ${path}`);
	return yield* waitFor(sys.spawn(singleQuoted(path), {}));
}

/**
 * Substitutes environment variables into the configuration templates. Unset variables are left alone, so nginx
 * variables such as $host survive.
 */
function* expandTemplates(sys: ContainerSys): Process {
	const { files } = sys.machine;
	const env = new Map(sys.env);
	if (env.get('NGINX_ENTRYPOINT_LOCAL_RESOLVERS')) env.set('NGINX_LOCAL_RESOLVERS', DOCKER_DNS);
	const from = absolutePath(sys.cwd, env.get('NGINX_ENVSUBST_TEMPLATE_DIR') || '/etc/nginx/templates');
	const to = absolutePath(sys.cwd, env.get('NGINX_ENVSUBST_OUTPUT_DIR') || '/etc/nginx/conf.d');
	const suffix = env.get('NGINX_ENVSUBST_TEMPLATE_SUFFIX') || '.template';
	const filter = regexIfValid(env.get('NGINX_ENVSUBST_FILTER') ?? '');
	for (const name of filesUnder(files, from)) {
		if (name.endsWith('.stream-template')) sys.machine.sim.notes.ignored("nginx's directive stream");
		if (!name.endsWith(suffix)) continue;
		const output = `${to}/${name.slice(0, -suffix.length)}`;
		try {
			if (!files.isDirectory(to)) throw new FileError('ENOENT', to);
			let size = 0;
			const text = files
				.read(`${from}/${name}`)
				.replace(/\$(?:\{(\w+)\}|(\w+))/g, (whole, braced?: string, bare?: string) => {
					const value = (filter?.test(braced ?? bare!) ? env.get(braced ?? bare!) : undefined) ?? whole;
					requireMemory((size += value.length));
					return value;
				});
			files.mkdir(absolutePath(output, '..'), { parents: true });
			files.save(output, text);
		} catch (error) {
			if (!(error instanceof FileError)) throw error;
			yield* log(sys, `${ENVSUBST}: ERROR: ${from} exists, but ${to} is not writable`);
			return 0;
		}
		yield* log(sys, `${ENVSUBST}: Running envsubst on ${from}/${name} to ${output}`);
	}
	return 0;
}

/** Lists the files under a directory recursively, as relative paths. Symlinks to directories aren't followed. */
function filesUnder(files: Files, directory: string): string[] {
	const found: string[] = [];
	const folders = files.isDirectory(directory) ? [''] : [];
	for (const folder of folders) {
		for (const name of files.list(`${directory}/${folder}`)) {
			const path = `${directory}/${folder}${name}`;
			spend(1);
			if (files.stat(path, { follow: false }).kind === 'directory') folders.push(`${folder}${name}/`);
			else if (files.exists(path) && !files.isDirectory(path)) found.push(folder + name);
		}
	}
	return found;
}
