import { ANY_ARGS } from '../../command.ts';
import { CliError } from '../../errors.ts';
import { parseTimestamp } from '../../format/timestamp.ts';
import { containersOf, shortName } from '../containers.ts';
import { LogPrinter } from '../log-printer.ts';
import { Monitor } from '../monitor.ts';
import { Jobs } from '../parallel.ts';
import type { ComposeCommand } from '../session.ts';

export const logs: ComposeCommand = {
	path: 'logs',
	use: '[OPTIONS] [SERVICE...]',
	short: 'View output from containers',
	flags: [
		{ name: 'follow', short: 'f', type: 'bool', text: 'Follow log output' },
		{ name: 'index', type: 'int', text: 'index of the container if service has multiple replicas' },
		{ name: 'no-color', type: 'bool', text: 'Produce monochrome output' },
		{ name: 'no-log-prefix', type: 'bool', text: "Don't print prefix in logs" },
		{
			name: 'since',
			type: 'string',
			text: 'Show logs since timestamp (e.g. 2013-01-02T13:23:37Z) or relative (e.g. 42m for 42 minutes)'
		},
		{
			name: 'tail',
			short: 'n',
			type: 'string',
			def: 'all',
			text: 'Number of lines to show from the end of the logs for each container'
		},
		{ name: 'timestamps', short: 't', type: 'bool', text: 'Show timestamps' },
		{
			name: 'until',
			type: 'string',
			text: 'Show logs before a timestamp (e.g. 2013-01-02T13:23:37Z) or relative (e.g. 42m for 42 minutes)'
		}
	],
	args: ANY_ARGS,
	*run(session) {
		const { context, engine, flags, args } = session;
		const index = flags.number('index');
		if (index > 0 && args.length !== 1) throw new CliError('--index requires one service to be selected');
		const project = yield* session.runningProject(args);
		const services =
			args.length > 0 ? args : [...project.services].filter(([, { attach }]) => attach !== false).map(([name]) => name);
		const containers = (yield* containersOf(engine, project.name)).filter(
			({ service, number }) => services.includes(service) && (index <= 0 || number === index)
		);
		if (index > 0 && containers.length === 0)
			throw new CliError(`service "${args[0]}" is not running container #${index}`);
		const moment = (flag: string): string | undefined =>
			flags.string(flag) === '' ? undefined : parseTimestamp(flags.string(flag), context.nowMs, flag);
		const query = {
			tail: flags.string('tail'),
			since: moment('since'),
			until: moment('until'),
			timestamps: flags.bool('timestamps') ? '1' : undefined,
			follow: flags.bool('follow') ? '1' : undefined
		};
		const jobs = new Jobs();
		const monitor = new Monitor(session, new LogPrinter(session, false), jobs);
		try {
			for (const { id, name, summary } of containers)
				yield* jobs.add(monitor.printLogs(id, shortName(name, summary.Labels), query));
			if (flags.bool('follow')) yield* monitor.watch(project.name, services, containers);
			yield* jobs.wait();
			return 0;
		} finally {
			jobs.stop();
		}
	}
};
