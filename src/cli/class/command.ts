import { createServer } from 'node:http';
import { networkInterfaces } from 'node:os';
import { renderUnicodeCompact } from 'uqr';
import { readPlan, relabel, writePlan } from '../../classroom/class-plan.ts';
import { LessonError } from '../../core/lesson/lesson-error.ts';
import { builtCourse } from '../../site/built-course.ts';
import { COURSE } from '../../site/built-page.ts';
import { listen, untilStopped } from '../../site/file-server.ts';
import { InputError } from '../../site/input-error.ts';
import { siteSteps } from '../../site/site-steps.ts';
import { parseOptions, type OptionRow } from '../arguments.ts';
import { UsageError } from '../usage-error.ts';
import { ClassFile, readClassFile } from './class-file.ts';
import { Classroom } from './classroom.ts';
import { LIMITS } from './limits.ts';
import { missingHandIns } from './saved-homework.ts';
import { chooseAddress, type ServerAddress } from './server-address.ts';
import { ClassSite } from './class-site.ts';
import { createClassHandler } from './server.ts';

const FILE = 'swarmlab-class.jsonl';

export const CLASS_OPTIONS: readonly OptionRow[] = [
	{ name: 'lan', text: 'let other computers in your network join (default: only this computer)' },
	{ name: 'name', value: 'TEXT', text: 'name of the class; you can also change it on the class page' },
	{ name: 'file', value: 'FILE', text: `keeps the class and its results (default ${FILE})` },
	{ name: 'course', text: "also include Swarmlab's own course, after your lessons" },
	{ name: 'address', value: 'HOST', text: "this computer's name or IPv4 address in the learners' link" },
	{ name: 'port', value: 'N', text: 'port of the site (default 8000)' }
];

/**
 * Runs `swarmlab class`: serves the site to learners and collects their results until interrupted.
 * @returns 0 after SIGINT or SIGTERM, or 1 if a lesson is invalid
 */
export async function classCommand(argv: readonly string[]): Promise<number> {
	const options = parseOptions(argv, CLASS_OPTIONS);
	const wanted = options.count('port', 8000);
	if (wanted > 65535) throw new UsageError(`${wanted} isn't a valid value for --port. The highest port is 65535`);
	const reach = chooseAddress(options.has('lan'), options.text('address', ''), networkInterfaces);
	const path = options.text('file', FILE);
	checkEarly(path);
	const server = createServer({ headersTimeout: 10_000, requestTimeout: 90_000, connectionsCheckingInterval: 5000 });
	server.maxConnections = LIMITS.connections;
	let file: ClassFile | undefined;
	try {
		const site = await siteWith(options.positionals, options.has('course'));
		const port = await listen(server, wanted, reach.host);
		file = new ClassFile(path);
		const room = new Classroom(file, siteSteps(site));
		const plan = readPlan(file.head.plan) ?? { name: 'Docker Swarm', lessons: [], size: 100 };
		room.setPlan(writePlan(relabel(plan, { name: options.text('name', '').trim() || plan.name })));
		const link = `http://${reach.name}:${port}/`;
		server.on('request', createClassHandler(room, new ClassSite(site, link, file.head.id), reach.name));
		const stopped = untilStopped();
		process.stdout.write(greeting(link, port, reach, file));
		await stopped;
		return 0;
	} catch (error) {
		if (!(error instanceof LessonError)) throw error;
		process.stderr.write(`${error.message}\n`);
		return 1;
	} finally {
		server.close();
		server.closeAllConnections();
		file?.close();
	}
}

/** Rejects a damaged or foreign class file before the site is prepared, which can be slow. @throws InputError */
function checkEarly(path: string): void {
	try {
		readClassFile(path);
	} catch (error) {
		// `ClassFile` creates a missing file, and explains an unreadable one.
		if (error instanceof InputError) throw error;
	}
}

/** Returns the files to serve. Loads the lesson parser and the simulation only if the build's files won't do. */
async function siteWith(own: readonly string[], hasCourse: boolean): Promise<Map<string, Uint8Array>> {
	const built = own.length === 0 && (await builtCourse());
	if (built) return built;
	const needsCourse = hasCourse || own.length === 0;
	const what = [own.length > 0 && 'your lessons', needsCourse && "Swarmlab's course"].filter(Boolean).join(' and ');
	process.stdout.write(`Preparing ${what}.${needsCourse ? ' This can take half a minute.' : ''}\n`);
	const { prepareSite } = await import('./prepare-site.ts');
	return prepareSite(needsCourse ? [...own, COURSE] : own);
}

function greeting(link: string, port: number, { host, others }: ServerAddress, file: ClassFile): string {
	const { path, head, seats } = file;
	const code = renderUnicodeCompact(link, { border: 2 });
	const paragraphs = [
		// Force white on black, because many scanners can't read an inverted QR code.
		process.stdout.isTTY ? code.replace(/^.+$/gm, '\x1b[97;40m$&\x1b[0m') : code,
		`Learners open:\n  ${link}`,
		host === '127.0.0.1' && 'Only this computer can reach the class. To let the room in, start it with --lan.',
		others.length > 0 && `If they can't reach it, try --address with ${others.join(' or ')}.`,
		`Your class page shows everybody's results, so keep this address off the projector:\n  http://127.0.0.1:${port}/#/class/teacher=${head.secret}`,
		missingHandIns(file),
		`Results are kept in ${path}${seats.size > 0 ? `, which has ${seats.size === 1 ? 'one learner' : `${seats.size} learners`} so far` : ''}. Press Ctrl-C to stop.`
	];
	return `${paragraphs.filter(Boolean).join('\n\n')}\n`;
}
