/** A command and its recorded output. */
export interface RecordedCommand {
	command: string;
	lines: string[];
}

export function recordedCommands(text: string): RecordedCommand[] {
	const commands: RecordedCommand[] = [];
	for (const line of text.split('\n')) {
		if (line.startsWith('$ ')) commands.push({ command: line.slice(2), lines: [] });
		else if (/^[|!=]/.test(line)) commands.at(-1)!.lines.push(line);
	}
	return commands;
}

/** Formats output as in a recording: '| ' standard output, '! ' standard error, '= ' exit code. */
export function marked({ stdout, stderr, code }: { stdout: string; stderr: string; code: number }): string[] {
	const lines = (text: string, mark: string): string[] =>
		text === ''
			? []
			: [
					...text
						.replace(/\n$/, '')
						.split('\n')
						.map((line) => `${mark} ${line}`),
					...(text.endsWith('\n') ? [] : [`${mark}\\`])
				];
	return [...lines(stdout, '|'), ...lines(stderr, '!'), `= ${code}`];
}
