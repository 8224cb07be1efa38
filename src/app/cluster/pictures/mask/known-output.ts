import { forEachChild, parse, type Command, type SyntaxNode } from 'unbash';
import { MACHINE_TOOL } from '../../../../core/redaction/picture-redactor.ts';

/** Matches the docker commands that print names, states and errors, but no settings, logs or files. */
const DOCKER_REPORT =
	/^docker (?:(?:service|node|stack|swarm|network|secret|config|volume|container|image) )?(?:create|update|scale|rollback|rm|remove|ls|list|ps|services|deploy|init|join|join-token|leave|promote|demote|connect|disconnect|stop|kill|restart|pause|unpause|login|logout|pull|push|tag|images|prune|run(?= (?:-d|--detach) ))(?: |$)/;
const CLIENT = /^(?:curl|wget|ping|nc|dig|nslookup)$/;
/** Matches the programs that print a part of their input. */
const FILTER = /^(?:grep|head|tail|sort|uniq|wc|cut)$/;
/** Matches the programs that feed a pipe or a file. */
const SOURCE = /^(?:echo|printf|cat)$/;

/** Returns true if a line only prints Docker's reports and servers' replies. Any other output can be a file or a key. */
export function hasKnownOutput(line: string): boolean {
	const script = parse(line);
	return !script.errors?.length && isKnown(script);
}

function isKnown(node: SyntaxNode): boolean {
	if (node.type === 'Command') return isKnownCommand(node, false, false);
	if (node.type === 'Pipeline')
		return node.commands.every((one, i, all) =>
			one.type === 'Command' ? isKnownCommand(one, i > 0, i < all.length - 1 && !isFilter(all[i + 1]!)) : isKnown(one)
		);
	if (node.type === 'Word') return true;
	let areAllKnown = true;
	forEachChild(node, (child) => void (areAllKnown &&= isKnown(child)));
	return areAllKnown;
}

const isFilter = (node: SyntaxNode): boolean => node.type === 'Command' && FILTER.test(node.name?.value ?? '');

function isKnownCommand(command: Command, isFed: boolean, isConsumed: boolean): boolean {
	const { name, args, redirects } = command;
	if (!name) return true;
	const words = [name, ...args].map(({ text }) => text).slice(name.text === 'sudo' ? 1 : 0);
	const program = words[0] ?? '';
	if (program === 'export') return args.length > 0;
	// The terminal repeats what's typed into `docker secret create db -`.
	if (words.includes('-') && !isFed && !redirects.some(({ operator }) => operator.startsWith('<'))) return false;
	if (SOURCE.test(program)) return isConsumed || redirects.some(isToFile);
	if (FILTER.test(program)) return isFed;
	return MACHINE_TOOL.test(program) || CLIENT.test(program) || DOCKER_REPORT.test(words.join(' '));
}

const isToFile = (redirect: Command['redirects'][number]): boolean =>
	redirect.type === 'Redirect' &&
	/^>>?$/.test(redirect.operator) &&
	!redirect.descriptor &&
	!redirect.target?.value.startsWith('/dev/');
