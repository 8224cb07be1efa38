import { httpDate, serveHttp, type HttpRequest, type HttpResponse } from '../../formats/http/server.ts';
import { ListenError, type ContainerSys } from '../../engine/runtime/program.ts';
import type { Process } from '../../sim/process.ts';

interface Poll {
	question: string;
	choices: readonly [string, string];
	colour: string;
}

/** The poll shown by each version. The v1 question matches the real image, and the v2 question is made up. */
const POLLS: Readonly<Record<'v1' | 'v2', Poll>> = {
	v1: { question: 'What do you call it?', choices: ['Football', 'Soccer'], colour: '#1d5c96' },
	v2: { question: 'What do you drink?', choices: ['Tea', 'Coffee'], colour: '#7a3b12' }
};

/**
 * Runs nigelpoulton/tu-demo, a web poll. Votes are kept in memory, so each replica has its own count, which an update
 * resets. Clients that don't request HTML, such as curl, get one line with the version and container name.
 */
export function* runTuDemo(sys: ContainerSys, version: 'v1' | 'v2'): Process<number> {
	yield* sys.stdout.write(`tu-demo ${version}\n`);
	const poll = POLLS[version];
	const votes = poll.choices.map(() => 0);
	try {
		sys.listen(80, (connection) => serveHttp(connection, (request) => respond(sys, version, poll, votes, request)));
	} catch (error) {
		if (!(error instanceof ListenError)) throw error;
		yield* sys.stderr.write(`bind: ${error.text}\n`);
		return 1;
	}
	yield* sys.stdout.write('listening on port 80\n');
	yield* sys.signal();
	yield* sys.stdout.write('stopping\n');
	return 0;
}

function respond(
	sys: ContainerSys,
	version: 'v1' | 'v2',
	poll: Poll,
	votes: number[],
	request: HttpRequest
): HttpResponse {
	if (request.method === 'POST') {
		const given = /(?:^|&)vote=([^&]*)/.exec(request.body)?.[1];
		const choice = poll.choices.findIndex((name) => name === given);
		if (choice >= 0) votes[choice] = votes[choice]! + 1;
	}
	const wantsPage = request.headers.get('accept')?.includes('text/html') ?? false;
	return {
		status: 200,
		headers: [
			['Date', httpDate(sys.machine.sim.wallMs)],
			['Content-Type', 'text/html']
		],
		body: wantsPage ? page(sys.hostname, version, poll, votes) : `tu-demo ${version} on ${sys.hostname}\n`
	};
}

function page(
	hostname: string,
	version: string,
	{ question, choices, colour }: Poll,
	votes: readonly number[]
): string {
	const button = (name: string, i: number): string =>
		`<p><button name="vote" value="${name}" style="min-width:9em;padding:.5em;font:inherit">${name}</button> <b>${votes[i]!}</b></p>`;
	return `<!DOCTYPE html>
<html lang="en">
<head><title>tu-demo ${version}</title></head>
<body style="border-top:.5em solid ${colour};padding-top:1em">
<h1 style="color:${colour}">${question}</h1>
<form method="post" action="/">
${choices.map(button).join('\n')}
</form>
<p><small>tu-demo ${version} on ${hostname}</small></p>
</body>
</html>
`;
}
