/** Patterns that reveal a JavaScript bug when they appear in a simulated program's output. */
const TELLTALE: readonly (readonly [RegExp, string])[] = [
	[/\bundefined\b/, 'undefined'],
	[/\bNaN\b/, 'NaN'],
	[/\[object \w+\]/, 'an object printed as text'],
	[/\b(Type|Range|Reference|Syntax|Invariant)Error\b/, 'a JavaScript error'],
	[/^\s+at .+\(?.+:\d+:\d+\)?$/m, 'a stack trace'],
	[
		/Cannot read propert|is not a function|is not iterable|Unexpected token|of undefined|BigInt/,
		'a JavaScript error message'
	],
	[/function ?\*? ?\w*\([\w, ]*\) ?\{/, 'JavaScript source code']
];

/**
 * Searches output for the TELLTALE patterns, ignoring those that also occur in the input.
 * @returns what was found, or undefined
 */
export function telltale(text: string, asked: string): string | undefined {
	for (const [pattern, what] of TELLTALE) {
		const found = pattern.exec(text);
		if (found && !asked.includes(found[0].trim())) return `the output contains ${what}: ${around(text, found.index)}`;
	}
	return undefined;
}

function around(text: string, at: number): string {
	return JSON.stringify(text.slice(Math.max(0, at - 80), at + 120));
}

/** Formats an exception as one line, with the top stack frames from our own code. */
export function thrown(error: unknown): string {
	if (!(error instanceof Error)) return String(error);
	const places = (error.stack ?? '')
		.split('\n')
		.filter((line) => line.includes('/src/'))
		.slice(0, 4)
		.map((line) => line.replace(/^\s+at /, '').replace(/(file:\/\/)?\/[^\s(]*?\/src\//, 'src/'));
	return `${error.name}: ${error.message.slice(0, 200)} < ${places.join(' < ')}`;
}
