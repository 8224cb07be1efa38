import { InputError } from '../../site/input-error.ts';
import { parseOptions, type OptionRow } from '../arguments.ts';
import { readInput } from '../read-input.ts';
import { UsageError } from '../usage-error.ts';
import { reportText } from './report-text.ts';
import { planPage, reportOnSeries, type Page, type PostReport } from './report.ts';

export const POST_OPTIONS: readonly OptionRow[] = [
	{ name: 'series', text: 'run all files in order on one cluster, as if their tags named the same series' },
	{
		name: 'json',
		text: 'print one JSON object: {posts: [{file, machines, blocks, nodes, services, problems, warnings}]}'
	}
];

const MAX_CHARACTERS = 5_000_000;

/**
 * Runs `swarmlab post check`, which runs each post or series on a fresh simulated cluster.
 * @returns 2 if a file can't be read, 1 if a post has a problem, otherwise 0
 */
export function postCommand(argv: readonly string[]): number {
	const options = parseOptions(argv, POST_OPTIONS);
	const [verb, ...files] = options.positionals;
	if (verb !== 'check')
		throw new UsageError(
			`${verb === undefined ? 'a command is missing' : `unknown command ${verb}`}. Use: swarmlab post check FILE…`
		);
	if (files.length === 0) throw new UsageError('name a Markdown file or a built page, or - for standard input');
	const pages: Page[] = [];
	for (const file of files)
		try {
			const name = file === '-' ? 'standard input' : file;
			pages.push(planPage(name, readFile(file, name), pages, options.has('series') ? 'all' : undefined));
		} catch (error) {
			if (!(error instanceof InputError)) throw error;
			process.stderr.write(`swarmlab post: ${error.message}\n`);
		}
	const reports = new Map<Page, PostReport>();
	const posts = pages.map((page, n) => {
		if (!reports.has(page)) {
			const series = page.series === undefined ? [page] : pages.filter((one) => one.series === page.series);
			for (const [i, report] of reportOnSeries(series).entries()) reports.set(series[i]!, report);
		}
		const report = reports.get(page)!;
		if (!options.has('json')) process.stdout.write(`${n > 0 ? '\n' : ''}${reportText(report)}`);
		return report;
	});
	if (options.has('json')) process.stdout.write(`${JSON.stringify({ posts }, undefined, 2)}\n`);
	if (posts.length < files.length) return 2;
	return posts.some(({ problems }) => problems.length > 0) ? 1 : 0;
}

function readFile(file: string, name: string): string {
	if (/^https?:\/\//.test(file)) throw new InputError(`${file} isn't a file. Save the page first, and check that`);
	const text = readInput(file === '-' ? 0 : file);
	if (text.length > MAX_CHARACTERS)
		throw new InputError(`${name} has more than ${MAX_CHARACTERS / 1e6} million characters, which is Swarmlab's limit`);
	return text;
}
