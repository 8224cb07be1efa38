/**
 * Returns the content of the one-line stub file that represents an installed program. `bytes` is the size of the real
 * binary.
 */
export function installedProgram(name: string, bytes: number): string {
	return `#!swarmlab command ${name} ${bytes}\n`;
}

/** Returns the program's name if `content` is a stub created by `installedProgram`. */
export function programInFile(content: string): string | undefined {
	return /^#!swarmlab command (\S+) \d+\n$/.exec(content)?.[1];
}
