// Tells whether a docker command uses the computer that it runs on, and not just the engine that it talks to.
import { dockerCommand } from '../snapshot/programs.ts';
import { composeOptions } from './reading-programs.ts';

/** Matches the commands that work through the engine. The others, such as `login`, `cp` and plugins, can change the client's computer. */
const ENGINE_COMMANDS =
	/^docker (?:(?:config|network|node|secret|service|stack|swarm|system|volume) |(?:attach|build|commit|compose|create|diff|events|exec|export|help|history|images|import|info|inspect|kill|load|logs|pause|port|prune|ps|pull|push|rename|restart|rm|rmi|run|save|search|start|stats|stop|tag|top|unpause|update|version|wait)$)/;

/** Matches the verbs of `docker compose` that write no files on the client's computer, unless they're given an output. */
const COMPOSE_VERBS =
	/^(?:build|config|create|down|events|exec|images|kill|logs|ls|pause|port|ps|pull|push|restart|rm|run|scale|start|stats|stop|top|unpause|up|version|wait)$/;

const UPLOADS_FILE = /^docker (?:config|secret) create$/;
const WRITES_OUTPUT = /^docker (?:build|export|save)$/;

const isOutput = (word: string): boolean => /^(?:-[qD]*o|--(?:output|iidfile|metadata-file|cache-to))/.test(word);

/** Returns true if a path isn't in the working folder, where a lesson's files are. */
const leavesFolder = (path: string): boolean => /^[/~]|(?:^|\/)\.\.(?:\/|$)/.test(path);

/** Returns true if the docker client would choose another engine, change its own computer, or upload one of that computer's own files. */
export function usesClientMachine(words: readonly string[]): boolean {
	if (/^(?:\$|-(?!v$|-version|-help))/.test(words[0] ?? '')) return true;
	const isBuild = words[0] === 'buildx' && words[1] === 'build';
	const { name, args } = dockerCommand(words.slice(isBuild ? 1 : 0).filter((word) => word !== '--help'));
	if (!ENGINE_COMMANDS.test(name)) return !words.slice(1, 3).includes('--help');
	if (name === 'docker compose') {
		const options = composeOptions(args);
		const [verb = 'version', ...rest] = options.operands;
		const writes = !COMPOSE_VERBS.test(verb) || (verb === 'config' && rest.some(isOutput));
		return writes || options.errors.length > 0;
	}
	if (WRITES_OUTPUT.test(name) && args.some(isOutput)) return true;
	if (UPLOADS_FILE.test(name) && args.some(leavesFolder)) return true;
	return args.some((word, i) => {
		const [option, value = args[i + 1] ?? ''] = word.split('=');
		return (
			option === '--cidfile' || (/^--(?:env-file|label-file|ca-cert|ca-key)$/.test(option!) && leavesFolder(value))
		);
	});
}
