import { spawn } from 'node:child_process';
import { singleQuoted } from '../../core/formats/shell-quote.ts';
import { parseAddress, sshArguments } from './address.ts';
import type { Endpoint } from './endpoint.ts';

export interface Ended {
	code: number;
	stdout: string;
	stderr: string;
}

/** A program that a command line runs, directly or through a loop, a pipe or a script. */
export interface ShellProgram {
	argv: string[];
	cwd: string;
	/** Its exit code, and with curl the HTTP status of each answer. */
	ended: Promise<{ code: number; statuses: number[] }>;
}

/** Somebody uses a program while it runs. */
export interface LineControl {
	write(text: string): void;
	/** There's nothing more to read. */
	end(): void;
	signal(name: 'INT' | 'HUP'): void;
}

/** What earlier lines have left behind in their shell: its folder and the variables that they've added. */
export interface ShellMemory {
	script: string;
}

/** The program and the arguments that run a bash script on a machine. */
export type ShellFor = (machine: string, script: string) => { argv: string[]; env?: Readonly<Record<string, string>> };

/**
 * On the machine itself if ssh leads there. Otherwise a shell on this computer, whose docker client talks to the machine's engine.
 */
export function shellAt({ host, env }: Endpoint, script: string): ReturnType<ShellFor> {
	const address = parseAddress(host);
	if (address.scheme !== 'ssh') return { argv: ['bash', '-c', `${engineScript(env)}${script}`], env };
	const engine = address.path === '' ? '' : engineScript({ DOCKER_HOST: `unix://${address.path}` });
	return { argv: ['ssh', ...sshArguments(address), `bash -c ${singleQuoted(`${engine}${script}`)}`] };
}

/** Points the docker client to the machine's engine again, after a file such as ~/.bashrc may have chosen another one. */
export const CHOOSE_ENGINE = 'eval "$SWARMLAB_ENGINE"';

/** It's part of the script, because neither ssh nor the bash of Windows' WSL passes variables on. */
function engineScript(env: Endpoint['env']): string {
	const lines = [
		'unset DOCKER_HOST DOCKER_CONTEXT DOCKER_TLS DOCKER_TLS_VERIFY DOCKER_CERT_PATH',
		...Object.entries(env).map(([name, value]) => `export ${name}=${singleQuoted(value)}`)
	];
	return `export SWARMLAB_ENGINE=${singleQuoted(lines.join('; '))}\n${CHOOSE_ENGINE}\n`;
}

const RECORD = '\x1e';

/**
 * The script that runs a program and writes its arguments and its exit code to the file `log` in `$d`. It comes first on the PATH under
 * the program's name.
 */
export const PROGRAM_SCRIPT = `cat > "$d/.program" <<'SWARMLAB'
#!/bin/sh
d=\${0%/*}
path=$PATH
PATH=\${PATH#"$d:"}
printf '\\036S %s %s\\n' $$ "$(printf '%s\\0' "$PWD" "$@" | base64 | tr -d '\\n')" > "$d/log"
PATH=$path
# After Ctrl-C, there's still the exit code to tell.
trap : INT TERM
if [ "\${1##*/}" = curl ]; then
	program=$1
	shift
	"$program" -D "$d/headers.$$" "$@"
else
	"$@"
fi
code=$?
PATH=\${PATH#"$d:"}
printf '\\036E %s %s %s\\n' $$ $code "$(sed -n 's/^HTTP[^ ]* \\([0-9]*\\).*/\\1/p' "$d/headers.$$" 2>/dev/null | tr '\\n' ,)" 2>/dev/null > "$d/log"
# Or else the shell goes on with the next command.
[ $code = 130 ] && trap - INT && kill -INT $$
exit $code
SWARMLAB
chmod +x "$d/.program"`;

/** When the shell ends, it tells what a `ShellMemory` keeps. */
const REMEMBER = `__known=" $(compgen -v | PATH=\${PATH#"$__swarmlab:"} tr '\\n' ' ')"
__remember() {
	for __name in $(compgen -v); do
		case $__name in __* | BASH* | FUNCNAME | PIPESTATUS) ;; *) [[ $__known == *" $__name "* ]] || declare -p $__name ;; esac
	done
	printf 'cd %q\\n' "$PWD"
}
trap 'PATH=\${PATH#"$__swarmlab:"}; printf "\\036M 0 %s\\n" "$(__remember | base64 | tr -d "\\n")" > "$__swarmlab/log"' EXIT`;

/**
 * Runs a line in bash and says which programs it runs: each word in the line may be the name of one. Shell scripts are called by their
 * path, so a function takes their place. Of the programs in them, it's docker and curl that goals read.
 */
function recorded(line: string, memory: ShellMemory | undefined): string {
	const scripts = [...new Set(line.match(/(?<![^\s;&|(])[\w.][\w.-]*(?:\/[\w.-]+)+\.sh\b/g) ?? [])];
	const words = [
		...new Set([...(line.match(/[A-Za-z][\w.+-]*/g) ?? []), ...(scripts.length > 0 ? ['docker', 'curl'] : [])])
	];
	const lines = [
		...scripts.map((path) => `${path}() { "$__swarmlab/.program" ${path} "$@"; }`),
		...(memory ? [REMEMBER, memory.script] : []),
		line
	];
	return `d=$(mktemp -d) || exit 1
mkfifo "$d/log"
cat "$d/log" >&2 &
exec 8<>"$d/log"
${PROGRAM_SCRIPT}
for word in ${words.join(' ')}; do
	program=$(type -P "$word") || continue
	printf '#!/bin/sh\\nexec %q %q "$@"\\n' "$d/.program" "$program" > "$d/$word"
	chmod +x "$d/$word"
done
set -m
# It would read ~/.bashrc if its input is a socket, and that file may choose another engine.
__swarmlab=$d PATH=$d:$PATH bash --norc -c ${singleQuoted(lines.join('\n'))} 8>&- <&0 &
printf '\\036P %s -\\n' $! >&8
# Bash would tell how its jobs end.
exec 2> /dev/null
wait $!
code=$?
exec 8>&-
rm -rf "$d"
exit $code`;
}

/**
 * Runs a command line as if somebody had typed it.
 * @param options.typed lines for the program that it starts; ^C interrupts it
 * @param options.onProgram is called as soon as a program starts
 * @param options.onOutput gets the output, which is then missing in the result
 */
export function runLine(
	machine: string,
	line: string,
	shell: ShellFor,
	options: {
		typed?: readonly string[];
		memory?: ShellMemory;
		patienceMs: number;
		onProgram: (program: ShellProgram) => void;
		onStart?: (control: LineControl) => void;
		onOutput?: (text: string) => void;
	}
): Promise<Ended> {
	const { argv, env } = shell(machine, recorded(line, options.memory));
	const child = spawn(argv[0]!, argv.slice(1), { stdio: ['pipe', 'pipe', 'pipe'], env: environmentFor(env) });
	const records = new Records(options.onProgram, (kind, value) => {
		if (kind === 'M' && options.memory) options.memory.script = Buffer.from(value, 'base64').toString();
	});
	let stdout = '';
	let stderr = '';
	child.stdout.setEncoding('utf8').on('data', (text: string) => {
		if (options.onOutput) options.onOutput(text);
		else stdout += text;
	});
	child.stderr.setEncoding('utf8').on('data', (text: string) => {
		const said = records.take(text);
		if (options.onOutput) options.onOutput(said);
		else stderr += said;
	});
	child.stdin.on('error', () => {});
	const signal = (name: string): void => {
		if (records.group === '') return void child.kill();
		const kill = shell(machine, `kill -${name} -- -${records.group}`);
		spawn(kill.argv[0]!, kill.argv.slice(1), { stdio: 'ignore' }).on('error', () => {});
	};
	const type = async (): Promise<void> => {
		for (const text of options.typed ?? []) {
			await new Promise((resolve) => setTimeout(resolve, 2000));
			if (text === '^C') signal('INT');
			else child.stdin.write(`${text}\n`);
		}
		child.stdin.end();
	};
	if (options.onStart)
		options.onStart({ write: (text) => child.stdin.write(text), end: () => child.stdin.end(), signal });
	else void type();
	return new Promise((resolve, reject) => {
		let isLate = false;
		const stop = (): void => {
			isLate = true;
			signal('KILL');
		};
		const timer = Number.isFinite(options.patienceMs) ? setTimeout(stop, options.patienceMs) : undefined;
		child.on('error', (error) => {
			clearTimeout(timer);
			reject(error);
		});
		child.on('exit', (code) => {
			clearTimeout(timer);
			// A daemon that it has started may keep the pipes open.
			const end = setTimeout(() => {
				child.stdout.destroy();
				child.stderr.destroy();
			}, 500);
			child.on('close', () => {
				clearTimeout(end);
				records.end();
				if (isLate) stderr += `swarmlab: stopped after ${options.patienceMs / 1000} s\n`;
				resolve({ code: isLate ? -1 : (code ?? 137), stdout, stderr });
			});
		});
	});
}

/** Of a shell on this computer. A variable for another engine would win over the machine's own. */
export function environmentFor(env: ReturnType<ShellFor>['env']): NodeJS.ProcessEnv {
	const own = Object.entries(process.env).filter(([name]) => !name.startsWith('DOCKER_'));
	return env ? { ...Object.fromEntries(own), ...env } : process.env;
}

/** Takes the records out of what a shell prints. */
export class Records {
	/** The line's process group; '' until it has started. */
	group = '';
	private rest = '';
	private readonly running = new Map<string, (end: { code: number; statuses: number[] }) => void>();

	/** @param onOther told about records that only some shells write */
	constructor(
		private readonly onProgram: (program: ShellProgram) => void,
		private readonly onOther: (kind: string, value: string) => void = () => {}
	) {}

	/** @returns the text without records */
	take(text: string): string {
		const all = this.rest + text;
		const open = all.lastIndexOf(RECORD);
		const isWhole = open < 0 || all.includes('\n', open);
		this.rest = isWhole ? '' : all.slice(open);
		return (isWhole ? all : all.slice(0, open)).replace(
			new RegExp(`${RECORD}([A-Z]) (\\d+) ([^ \\r\\n]*) ?([^\\r\\n]*)\\r*\\n`, 'g'),
			(_, kind: string, id: string, value: string, statuses: string) => {
				if (kind === 'P') this.group = id;
				else if (kind === 'S') this.start(id, value);
				else if (kind === 'E') this.stop(id, Number(value), statuses.split(',').map(Number).filter(Boolean));
				else this.onOther(kind, value);
				return '';
			}
		);
	}

	/** What hasn't told its end was killed. */
	end(): void {
		for (const id of this.running.keys()) this.stop(id, 137, []);
	}

	private start(id: string, value: string): void {
		const [cwd = '/', ...argv] = Buffer.from(value, 'base64').toString().split('\0').slice(0, -1);
		const ended = new Promise<{ code: number; statuses: number[] }>((resolve) => this.running.set(id, resolve));
		this.onProgram({ argv: withoutSudo(argv), cwd, ended });
	}

	private stop(id: string, code: number, statuses: number[]): void {
		this.running.get(id)?.({ code, statuses });
		this.running.delete(id);
	}
}

/** `sudo docker ps` is `docker ps`. */
function withoutSudo(argv: readonly string[]): string[] {
	if (!/(^|\/)sudo$/.test(argv[0] ?? '')) return [...argv];
	const program = argv.findIndex((word, i) => i > 0 && !word.startsWith('-'));
	return program < 0 ? [...argv] : argv.slice(program);
}
