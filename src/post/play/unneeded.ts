// Decides which parts of a command line are skipped. preparation.ts knows the single commands.
import { splitChain, type Pipeline } from './chain.ts';
import { isDockerPackage, preparationOf, type Preparation } from './preparation.ts';

/** Longer commands always run as written. */
const MAX_LENGTH = 10_000;
/** Matches the start of a command that runs its last words in another shell. */
const WRAPPER =
	/^(?:(?:ba)?sh -c|su -c|ssh [^\s-]\S*|(?:docker-machine|vagrant) ssh \S+(?: -c| --)?|multipass exec \S+ --) (?!ssh )/;
const DAEMON_SETTINGS = /^(?:sudo +)?(?:sed|echo|cat|tee|printf) [^]*\/(?:docker\.service|daemon\.json)/;
/** Settings of old installations, with which today's Docker doesn't start. */
const OBSOLETE_SETTING = /(?:--|")(?:graph|cluster-store|cluster-advertise)\b|devicemapper|override_kernel_check/;
const LACKS_FEATURE =
	/does(?: not|n't) simulate|Unable to locate package|no installation candidate|Module \S+ not found|No such file or directory|netfilter-persistent: command not found/;

/**
 * Returns what's left of a command without the parts that install Docker or prepare the machine: '' if that's all it
 * does, and undefined if it should run as written.
 * @param history the command lines that have run on the machine so far
 */
export function planUnneeded(text: string, history: readonly string[] = []): { run: string } | undefined {
	if (text.length > MAX_LENGTH) return undefined;
	const { pipelines, heredoc } = splitChain(withLoopValues(text));
	const rests = pipelines.map((pipeline, i) => {
		const earlier = [...history, ...pipelines.slice(0, i).map((one) => one.text)];
		return wouldHarm(pipeline, heredoc, earlier) || needsAccount(pipeline, earlier) ? '' : restOf(pipeline, earlier);
	});
	if (rests.every((rest) => rest === undefined)) return undefined;
	if (pipelines.every((pipeline, i) => rests[i] === '' || isIdle(pipeline))) return { run: '' };
	const kept = pipelines.map((pipeline, i) => ({ ...pipeline, text: rests[i] ?? pipeline.text }));
	// Dropping a command would break a loop, or change what `||` refers to, so `true` takes its place there.
	const isPlain = pipelines.every(({ opening, operator }) => !/[^\s\\]/.test(opening) && operator !== '||');
	const line = isPlain
		? kept
				.filter((one) => one.text !== '')
				.map((one, i, all) => one.text + (i < all.length - 1 || one.operator === '&' ? one.operator : ''))
				.join(' ')
		: kept.map((one, i) => one.opening + (rests[i] === '' ? 'true ' : one.text) + one.operator).join('');
	return { run: line.trim() + (line.includes('<<') ? heredoc : '') };
}

/** True if a command only prepares the machine, and has failed because the machine lacks what it prepares. */
export function isUnneededFailure(text: string, output: string): boolean {
	if (text.length > MAX_LENGTH || !LACKS_FEATURE.test(output)) return false;
	const { pipelines } = splitChain(text);
	const kinds = pipelines.filter((pipeline) => !isIdle(pipeline)).map(kindOf);
	// A rule that blocks traffic is an experiment, and the post relies on its effect.
	return (
		kinds.includes('optional') &&
		kinds.every((kind) => kind && kind !== 'filter') &&
		!/\b(?:DROP|REJECT|deny)\b/.test(text)
	);
}

/** Returns the kinds of preparation that a command line has. */
export const preparationsIn = (text: string): Preparation[] =>
	splitChain(withLoopValues(text.slice(0, MAX_LENGTH))).pipelines.flatMap((pipeline) => kindOf(pipeline) ?? []);

/** Writes the packages into `for pkg in docker.io runc; do apt-get remove $pkg; done`. */
function withLoopValues(text: string): string {
	const [, name, values = ''] = /^for (\w+) in ([^;\n]+)/.exec(text) ?? [];
	return values.split(' ').some(isDockerPackage) && / (?:remove|purge|install) /.test(text)
		? text.replace(new RegExp(`"?\\$\\{?${name!}\\b\\}?"?`, 'g'), () => values)
		: text;
}

function kindOf({ commands }: Pipeline): Preparation | undefined {
	const kinds = commands.map((words) => {
		const line = words.join(' ');
		const inner = line.replace(WRAPPER, '');
		if (inner === line || /^(?:\$\(|`)/.test(inner)) return preparationOf(words);
		return planUnneeded(inner)?.run === '' ? 'system' : undefined;
	});
	// A download that's piped into `apt-key add` or a keyring is a repository's key, wherever it comes from.
	if (/^(?:curl|wget)$/.test(commands[0]![0] ?? '') && kinds.includes('install')) kinds[0] = 'install';
	if (kinds.includes(undefined)) return undefined;
	return (['install', 'system', 'optional', 'filter'] as const).find((kind) => kinds.includes(kind));
}

/** True for keywords and messages, which aren't worth running by themselves. */
const isIdle = ({ commands, text }: Pipeline): boolean =>
	commands.length === 1 &&
	/^(?:for|done|fi|\}|true|sleep|echo|)$/.test(commands[0]![0] ?? '') &&
	!/>|\$\(docker /.test(text);

/** True for preparation that would work, but would leave the machine unfit for the rest of the post. */
function wouldHarm({ commands, text }: Pipeline, heredoc: string, history: readonly string[]): boolean {
	const line = commands.at(-1)!.join(' ');
	const hasRun = (pattern: RegExp): boolean => history.some((one) => pattern.test(one));
	// Authors flush the firewall before Docker is installed. Here, that would only remove Docker's own rules.
	if (/^iptables (?:-t \w+ )?(?:-[FX]|--flush)$/.test(line))
		return !hasRun(/\b(?:DROP|REJECT|iptables-restore|ufw|fault)\b/);
	if (/^(?:ufw (?:--force )?enable|iptables -P INPUT DROP)$/.test(line)) {
		const isOpen = hasRun(/allow from [\d./]+$/) || [/2377/, /7946/, /4789(?![\d,]{0,40}\/tcp)/].every(hasRun);
		// Once the post is using the swarm, closing its ports is an experiment.
		return !isOpen && !hasRun(/docker (?:swarm|node|service|stack) |deny (?:2377|7946|4789)/);
	}
	return DAEMON_SETTINGS.test(text) && OBSOLETE_SETTING.test(text + heredoc);
}

/** True for a `docker login` without the password. A registry that the post runs itself does need the login. */
function needsAccount({ commands, text }: Pipeline, history: readonly string[]): boolean {
	const line = commands.at(-1)!.join(' ');
	if (!/^docker login(?: (?:-[up]|--(?:username|password|password-stdin)|[^\s=-][^\s=]*)(?:=\S*)?)*$/.test(line))
		return false;
	if (/localhost|127\.0\.0\.1|:5000/.test(line) || history.some((one) => /htpasswd|\bregistry:[23]\b/.test(one)))
		return false;
	const hasPassword = / (?:-p|--password)[ =]/.test(line) || /^(?:echo|printf) /.test(text);
	return !hasPassword || /[$<]/.test(text);
}

/** Returns what runs in place of a pipeline, or undefined if it runs as written. */
function restOf(pipeline: Pipeline, history: readonly string[]): string | undefined {
	const words = pipeline.commands[0]!;
	const line = words.join(' ');
	const kind = kindOf(pipeline);
	if (kind !== 'install') return kind === 'system' ? '' : undefined;
	const isApt = /^apt(?:-get)? (?:-\S+ )*install /.test(line);
	if (!isApt && !/get[.-]docker/.test(line)) return '';
	const others = (isApt ? words.slice(words.indexOf('install') + 1) : []).filter(
		(word) => /^[a-z][\w.+-]*$/.test(word) && !isDockerPackage(word)
	);
	// Debian's package starts Docker, so a post that has stopped it for an upgrade needn't start it again.
	const lastControl = history.findLast((one) =>
		/\b(?:stop|(?:re)?start) docker|service docker (?:stop|start|restart)/.test(one)
	);
	return [
		...(lastControl?.includes('stop') ? ['systemctl start docker'] : []),
		...(others.length > 0 ? [`apt-get install -y ${others.join(' ')}`] : [])
	].join(' && ');
}
